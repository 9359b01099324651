# Migrated from bitnami/redis
# The shop's sessions.

architecture: replication # master and replicas

auth:
  # password: "" # see auth
  # rotated in May
  password: "s3cret" # quoted on purpose
image:
  # Bitnami's images don't work here. This uses the official image
  repository: library/redis
  tag: 7.2.4

master:
  # The volume.
  persistence:
    size: 20Gi # big enough
    storageClass: fast

  resources:
    limits:
      memory: 1Gi
      # more below
  # evict
  configuration: |
    maxmemory-policy allkeys-lru
  service:
    type: LoadBalancer
    externalTrafficPolicy: Local
    ports:
      valkey: 6380
  # master.kind: a StatefulSet is the only kind
  # kind: StatefulSet
  # master.replicas: bitnami/redis has no such key in 23.1.1
  # replicas: 2
# for both roles, because any pod may become master
commonConfiguration: |
  rename-command FLUSHALL ""
  # tuned
  maxmemory 512mb
    # indented
  # appendonly no (now persistenceMode)
  save 600 1

replica:
  replicaCount: 2
  persistence:
    size: 20Gi # big enough
    storageClass: fast
    # Added: the old chart gave replicas volumes. You may turn this off, because replicas
    # copy from the master
    enabled: true
  # replica.terminationGracePeriodSeconds: handing over and saving may take 60 seconds,
  # which is the least here
  # terminationGracePeriodSeconds: 30
  # Added: Bitnami's default limit since 2024. Raise or remove it if your old pods had
  # more
  resources:
    limits:
      memory: 192Mi
    requests:
      cpu: 100m
      memory: 128Mi
persistenceMode: rdb

metrics:
  enabled: true
  serviceMonitor:
    enabled: true
    labels: {release: prom}
  # metrics.image: there is no exporter, every pod serves its metrics itself
  # image:
  #   # mirrored
  #   registry: registry.example.org
  # Added: dashboards and alerts for redis_exporter keep working
  redisExporterNames: true

tls:
  enabled: true
  # To do: add the names of the new Services to the certificate, such as
  # <new>-valkey-master
  existingSecret: redis-tls
  # Added: clients need a certificate, as before
  authClients: true
# extraDploy: bitnami/redis has no such key in 23.1.1; did you mean "extraDeploy"?
# extraDploy: [] # a slip of the pen
# The end.
