# A cache: no password, nothing on disk, in memory only.
auth:
  enabled: false
persistenceMode: none
failover:
  policy: available
commonConfiguration: |
  maxmemory 256mb
  maxmemory-policy allkeys-lru
master:
  persistence:
    # valkey-lint: ignore=VK113 because a cache may be empty after a restart
    enabled: false
    medium: Memory
    sizeLimit: 64Mi
replica:
  replicaCount: 0
