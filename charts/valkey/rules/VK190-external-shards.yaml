id: VK190
title: Too few shards for the old cluster
check: |
  {{- $masters := (.Values.externalMaster | default dict).shards | default 1 | int }}
  {{- if and (include "valkey.external" .) (gt $masters 1) }}
  {{- if ne .Values.architecture "cluster" }}
  externalMaster.shards: a release without shards can only copy one master
  {{- else if lt (int (.Values.cluster | default dict).shards) $masters }}
  externalMaster.shards: each of the old masters needs a shard that copies it
  {{- end }}
  {{- end }}
fix: set architecture to cluster, and cluster.shards to that number or more
doc: |
  Each shard copies one master of the old cluster. You can remove shards after the promotion.
bad:
  - |
    externalMaster:
      host: old-redis-cluster
      shards: 3 # <- here
  - |
    architecture: cluster
    externalMaster:
      host: old-redis-cluster
      shards: 4 # <- here
good:
  - |
    architecture: cluster
    externalMaster:
      host: old-redis-cluster
      shards: 3
