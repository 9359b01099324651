# What becomes of the values of the chart bitnami/valkey: that of bitnami/redis with other names.
title: bitnami/valkey
version: 4.0.2
source: https://github.com/bitnami/charts/tree/5165628ae06697f8f68a670bef7739d93c4b7f44/bitnami/valkey
words: [bitnami, valkey]
base:
  table: bitnami-redis
  names: {master: primary, Master: Primary, redis: valkey}
  without: [image.repository, image.tag, auth.acl, replica.autoscaling.targetCPU, replica.autoscaling.maxReplicas, replica.autoscaling]
moved:
  image.repository: {as: repository}
  image.tag: {as: tag}
  primary.replicaCount: master.replicaCount
  replica.replicaCount: {as: nodes, yields: [replica.autoscaling.hpa.enabled]}
  replica.autoscaling.hpa.enabled: replica.autoscaling.enabled
  replica.autoscaling.hpa.{maxReplicas,targetCPU}: {to: ["replica.autoscaling.{maxReplicas,targetCPU}"], as: not-empty}
  replica.autoscaling.hpa.minReplicas: {to: [replica.replicaCount], as: nodes, needs: [replica.autoscaling.hpa.enabled]}
absent:
  - why: each replica holds all data, so that more of them need no less memory
    keys: [replica.autoscaling.hpa.targetMemory]
  - why: a VerticalPodAutoscaler can be written for the StatefulSets (extraDeploy); maxmemory follows the memory limit
    keys: [replica.autoscaling.vpa]
needless:
  - why: Helm knows the version
    keys: [apiVersions]
added:
  - key: sentinel.masterSet
    value: myprimary
    if: [sentinel.enabled, architecture!=standalone]
    why: clients ask Sentinels for this name
  - key: replica.autoscaling.targetCPU
    value: 80
    if: [replica.autoscaling.hpa.enabled]
    unless: [replica.autoscaling.hpa.targetCPU]
    why: Kubernetes' target where the values have none
  - key: replica.autoscaling.maxReplicas
    value: 11
    if: [replica.autoscaling.hpa.enabled]
    unless: [replica.autoscaling.hpa.maxReplicas]
    why: it was the limit
