# What becomes of the values of the chart bitnami/valkey-cluster: that of bitnami/redis-cluster with
# other names.
title: bitnami/valkey-cluster
version: 3.0.25
source: https://github.com/bitnami/charts/tree/5165628ae06697f8f68a670bef7739d93c4b7f44/bitnami/valkey-cluster
words: [bitnami, valkey-cluster]
base:
  table: bitnami-redis-cluster
  names: {redis: valkey}
  without: [image.repository, image.tag]
moved:
  image.repository: {as: repository}
  image.tag: {as: tag}
