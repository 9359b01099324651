# What a client was told is written is in a replica too; mastership stays where it went.
auth:
  existingSecret: replicated-password
durability: replicated
minReplicasToWrite: 1
timeouts:
  durability: 500ms
  hold: 1m30s
proxy:
  maxConnections: 50000
master:
  failback: never
  service:
    internalTrafficPolicy: Local
replica:
  terminationGracePeriodSeconds: 600
  # Without a selector, or with an empty value, both are about the release's pods with data.
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 10
          podAffinityTerm:
            topologyKey: topology.kubernetes.io/zone
            labelSelector: # null
