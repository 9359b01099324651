# Migrated from valkey-io/valkey-helm before 1.0
commonConfiguration: |
  maxmemory 100mb
  maxmemory-policy allkeys-lru
# Added: one server, as before
architecture: standalone
auth:
  # Added: no password, as before
  enabled: false
# Added: snapshots by the server's own times; aof loses a second of writes at most
persistenceMode: rdb
master:
  persistence:
    # Added: no volume, as before
    enabled: false
