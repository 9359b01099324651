replica:
   replicaCount: 1
  configuration: 5
