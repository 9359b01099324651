# Migrated from bitnami/redis
# Redis for the shop, three nodes
# fullnameOverride: left out, because the old release's objects have these names
# fullnameOverride: redis
# To do: copy the server's and the entrypoint's image to mirror.example.org, then set
# global.imageRegistry
# global.imageRegistry: left out
# imageRegistry: mirror.example.org
architecture: replication
auth:
  # To do: auth.existingSecret: if redis belongs to the old release, name a copy: it is
  # deleted with that release
  existingSecret: redis
  existingSecretPasswordKey: redis-password
tls:
  enabled: true
  # To do: add the names of the new Services to the certificate, such as
  # <new>-valkey-master
  existingSecret: redis-tls
  certFilename: tls.crt
  certKeyFilename: tls.key
  # Added: clients need a certificate, as before
  authClients: true
sentinel:
  enabled: true
  quorum: 2
  replicaCount: 3
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
  # Added: a failover takes a minute, as before. Remove this, and it takes seconds
  downAfterMilliseconds: 60000
  # Added: clients compare the names of the servers with their certificate
  announceHostnames: true
# master.persistence.enabled: bitnami/redis does not read it with Sentinel: all servers
# have the values of replica
# enabled: false # a leftover from the time before Sentinel
replica:
  # 3 pods before = 1 master and 2 replicas now
  replicaCount: 2
  persistence:
    size: 20Gi
    # Added: the old chart gave replicas volumes. You may turn this off, because replicas
    # copy from the master
    enabled: true
  # never two on a node
  # The labelSelector named the old pods. Without it, this chart selects its own
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
  # Added: Bitnami's default limit since 2024. Raise or remove it if your old pods had
  # more
  resources:
    limits:
      memory: 192Mi
    requests:
      cpu: 100m
      memory: 128Mi
master:
  persistence:
    size: 20Gi
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
  # Added: Bitnami's default limit since 2024. Raise or remove it if your old pods had
  # more
  resources:
    limits:
      memory: 192Mi
    requests:
      cpu: 100m
      memory: 128Mi
networkPolicy:
  enabled: true
  allowExternal: false
image:
  # Added: Redis, as before. Valkey can't read the data of Redis 7.4 or later
  repository: library/redis
  # Added: set the version of Redis that you run, or a newer one
  tag: 8.10.0
# Added: FLUSHDB and FLUSHALL stay disabled, as before
commonConfiguration: |
  rename-command FLUSHDB ""
  rename-command FLUSHALL ""
