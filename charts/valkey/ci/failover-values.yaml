# Many replicas, two of which confirm each write. When the master is lost, the other pods elect
# another one; the master's pod, which has a volume, takes mastership back later.
auth:
  existingSecret: failover-password
durability: replicated
minReplicasToWrite: 2
replica:
  replicaCount: 4
timeouts:
  failback: 5m
