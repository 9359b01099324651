# Migrated from dandydeveloper/redis-ha
## Redis for the shop
image:
  repository: mirror/redis
  registry: registry.example.org
  tag: "8.0"
replica:
  replicaCount: 4
  service:
    ports:
      # haproxy.readOnly.enabled: no counterpart: there is no HAProxy, the write endpoint of
      # every pod takes its place; reads go to the Service of the replicas
      # enabled: true
      valkey: 6380
  resources: {limits: {memory: 2Gi}}
  pdb:
    maxUnavailable: 1
  topologySpreadConstraints:
    - maxSkew: 2
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
  persistence:
    # added, the default of dandydeveloper/redis-ha: a replica gets its data from the
    # master's memory, and is ready sooner without a volume
    enabled: true
    # added, the default of dandydeveloper/redis-ha: its volumes
    size: 10Gi
sentinel:
  replicaCount: 5
  downAfterMilliseconds: 8000
  # sentinel.config.parallel-syncs: no counterpart: Sentinel takes no configuration of its
  # own
  # parallel-syncs: 2
  topologySpreadConstraints:
    - maxSkew: 2
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
  # added, the default of dandydeveloper/redis-ha: a Sentinel in each pod
  enabled: true
# LOST: affinity: pods will NOT be kept on different nodes or in different zones: it is
# a template: write the mapping that it renders
# affinity: |
#   podAntiAffinity: {}
auth:
  enabled: true
  existingSecret: redis
  # added, the default of dandydeveloper/redis-ha: the key of the password in the Secret
  existingSecretPasswordKey: auth
master:
  # haproxy.enabled: no counterpart: there is no HAProxy, the write endpoint of every pod
  # takes its place; reads go to the Service of the replicas
  # enabled: true
  service:
    type: LoadBalancer
    # master.service.loadBalancerIP: left out, because the old release has it while both
    # run. Set it here once that is removed
    # loadBalancerIP: 10.0.0.7
  resources: {limits: {memory: 2Gi}}
  pdb:
    maxUnavailable: 1
  topologySpreadConstraints:
    - maxSkew: 2
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
  persistence:
    # added, the default of dandydeveloper/redis-ha: its volumes
    size: 10Gi
# written by hand
commonConfiguration: |
  maxmemory 1gb
  # min-replicas-to-write 2 (not for the configuration: set minReplicasToWrite instead)
  save 900 1
  save 300 10
  rename-command FLUSHALL ""
  # added, the default of dandydeveloper/redis-ha: what is evicted when memory is full
  maxmemory-policy volatile-lru
minReplicasToWrite: 2
persistenceMode: rdb
