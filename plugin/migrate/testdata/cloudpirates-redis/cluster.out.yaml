# Migrated from cloudpirates/redis
architecture: cluster
cluster:
  # 6 pods before = 6 shards of 1 pods now
  shards: 6
  # Added: no replicas; with 1, a replica takes over when a master is lost
  replicasPerShard: 0
# networkPolicy.egressEnabled: it has no effect without networkPolicy.enabled
# egressEnabled: false
persistence:
  accessModes:
    - ReadWriteMany
commonConfiguration: |
  # bind * -::* (the pod listens on all its addresses; networkPolicy says who may reach it)
  maxmemory 1gb
image:
  # Added: Redis, as before. Valkey can't read the data of Redis 7.4 or later
  repository: library/redis
  # Added: set the version of Redis that you run, or a newer one
  tag: 8.10.0
# Added: snapshots, as before. With aof, a crash loses at most a second of writes
persistenceMode: rdb
