# Migrated from bitnami/valkey
architecture: standalone
master:
  # no volume: a cache
  persistence:
    enabled: false
  # resourcesPreset is written out: this chart has no presets
  resources:
    limits:
      cpu: 750m
      memory: 768Mi
    requests:
      cpu: 500m
      memory: 512Mi
  configuration: |
    maxmemory 300mb
    maxmemory-policy allkeys-lru
    save ""
    # appendonly no (now persistenceMode)
  persistenceMode: none
auth:
  password: p
# auth.password: global.valkey.password wins over it
# password: q
# Added: FLUSHDB and FLUSHALL stay disabled, as before
commonConfiguration: |
  rename-command FLUSHDB ""
  rename-command FLUSHALL ""
