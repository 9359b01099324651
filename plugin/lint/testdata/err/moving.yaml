# Warnings and errors of a master that moves.
durability: replicated
replica:
  replicaCount: 1
  terminationGracePeriodSeconds: 60
timeouts:
  hold: 1m
containerPorts:
  http: 6380
