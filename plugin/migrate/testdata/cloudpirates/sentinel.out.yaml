# Migrated from cloudpirates/valkey
architecture: replication
replica:
  # 4 pods before = 1 master and 3 replicas now
  replicaCount: 3
  pdb:
    create: true
  persistence:
    # Added: the old chart gave replicas volumes. You may turn this off, because replicas
    # copy from the master
    enabled: true
sentinel:
  replicaCount: 4
  enabled: true
  masterSet: shop
  # Added: Sentinels gave clients host names; this keeps it
  announceHostnames: true
# of 1Gi
commonConfiguration: |
  maxmemory 800mb
  # evict what is old
  maxmemory-policy volatile-lru
  save ""
  # the exporter's
  timeout 300
  latency-tracking no
persistenceMode: none
containerPorts:
  # sentinel.masterProxy.enabled: the write endpoint is always there
  # enabled: true
  proxy: 6390
master:
  service:
    type: LoadBalancer
  # LOST: master.persistence.existingClaim: the data on this volume, unless you copy it:
  # the old server still writes there, so the new release gets its own volume
  # persistence:
  #   existingClaim: data
  pdb:
    create: true
  # pdb.minAvailable: as many stay here: one pod of each role is evicted at a time
  # minAvailable: 2
# ingress: an Ingress carries only HTTP
# ingress:
#   enabled: true
image:
  tag: 9.1.0-alpine3.23
  digest: sha256:c9b77919daeba2c02ad954d0c844cc4e7142069d177b89c5fd771f405daf9e02
  pullPolicy: Always
