title: No spare replica to confirm writes
doc: |
  With `durability: replicated`, a write fails if too few replicas confirm it in time. With
  one replica more than needed, writes continue while a pod restarts or is lost.
bad:
  - |
    durability: replicated
    replica:
      replicaCount: 1 # <- here
  - |
    durability: replicated
    minReplicasToWrite: 2 # <- here
good:
  - |
    durability: replicated
  - |
    durability: replicated
    minReplicasToWrite: 2
    replica:
      replicaCount: 3
  - |
    replica:
      replicaCount: 1
