# Migrated from bitnami/redis before 14
# from the days of stable/redis
image:
  # this chart needs Redis 7.0 or later; it reads the data of 6.2.1
  tag: "7.0"
  # Added: Redis, as before. Valkey can't read the data of Redis 7.4 or later
  repository: library/redis
architecture: replication
replica:
  replicaCount: 2
  persistence:
    size: 50Gi
    # Added: the old chart gave replicas volumes. You may turn this off, because replicas
    # copy from the master
    enabled: true
  # The labelSelector named the old pods. Without it, this chart selects its own
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
auth:
  existingSecret: sessions
  password: "" # see the secret
  # Added: the key of the password in the Secret
  existingSecretPasswordKey: redis-password
master:
  persistence:
    size: 50Gi
  resources:
    limits: {memory: 2Gi}
commonConfiguration: |
  maxmemory 1500mb
  # appendonly yes (now persistenceMode)
  # Added: FLUSHDB and FLUSHALL stay disabled, as before
  rename-command FLUSHDB ""
  rename-command FLUSHALL ""
persistenceMode: aof
metrics:
  enabled: true
  # Added: dashboards and alerts for redis_exporter keep working
  redisExporterNames: true
