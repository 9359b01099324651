# helm/charts#11565: NOREPLICAS for every write, because no replica was connected
# finds: VK103
architecture: replication
minReplicasToWrite: 1 # <- here
replica:
  replicaCount: 0
auth:
  password: somepassword
master:
  persistence:
    size: 8Gi
