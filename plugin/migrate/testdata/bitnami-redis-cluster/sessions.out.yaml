# Migrated from bitnami/redis-cluster
# Sessions of the shop
auth:
  password: s3cret # rotated every year
cluster:
  # three masters
  # 6 pods before = 3 shards of 2 pods now
  shards: 3
  replicasPerShard: 1
  # LOST: cluster.externalAccess: access from outside the cluster: name a domain in
  # externalAccess.domain, in which each pod then has a host name and a load balancer; or
  # let clients use the write endpoint, with cluster.service.type LoadBalancer
  # externalAccess:
  #   enabled: true
  #   service:
  #     type: LoadBalancer
# Leave room for snapshots.
commonConfiguration: |
  maxmemory 3gb
  maxmemory-policy allkeys-lru
  # cluster-node-timeout 15000 (the pods of a shard notice by themselves that its master is lost)
resources:
  limits:
    memory: 4Gi
# The labelSelector named the old pods. Without it, this chart selects its own
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
persistence:
  size: 20Gi
# pdb.minAvailable: as many stay here: one pod of each shard is evicted at a time
# minAvailable: 3
metrics:
  enabled: true
  prometheusRule:
    enabled: true
    # To do: check that these rules select the new release's metrics
    rules:
      - alert: RedisDown
        expr: redis_up == 0
  # Added: dashboards and alerts for redis_exporter keep working
  redisExporterNames: true
# Added: keys are spread over several masters
architecture: cluster
image:
  # Added: Redis, as before. Valkey can't read the data of Redis 7.4 or later
  repository: library/redis
  # Added: set the version of Redis that you run, or a newer one
  tag: 8.10.0
