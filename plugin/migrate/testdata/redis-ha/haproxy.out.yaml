# Migrated from dandydeveloper/redis-ha
## Redis for the shop
image:
  repository: mirror/redis
  registry: registry.example.org
  tag: "8.0"
replica:
  # 5 pods before = 1 master and 4 replicas now
  replicaCount: 4
  service:
    ports:
      # haproxy.readOnly.enabled: there is no HAProxy, the write endpoint of every pod takes
      # its place; reads go to the Service of the replicas
      # enabled: true
      valkey: 6380
  resources: {limits: {memory: 2Gi}}
  affinity:
    podAntiAffinity: {}
  pdb:
    maxUnavailable: 1
  topologySpreadConstraints:
    - maxSkew: 2
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
  persistence:
    # Added: the old chart gave replicas volumes. You may turn this off, because replicas
    # copy from the master
    enabled: true
    # Added: the old default size was 10Gi
    size: 10Gi
sentinel:
  replicaCount: 5
  downAfterMilliseconds: 8000
  # sentinel.config.parallel-syncs: Sentinel takes no configuration of its own
  # parallel-syncs: 2
  affinity:
    podAntiAffinity: {}
  topologySpreadConstraints:
    - maxSkew: 2
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
  # Added: the old chart had Sentinels. Turn this off if no client asks them
  enabled: true
auth:
  enabled: true
  existingSecret: redis
  # Added: the key of the password in the Secret
  existingSecretPasswordKey: auth
master:
  # haproxy.enabled: there is no HAProxy, the write endpoint of every pod takes its place;
  # reads go to the Service of the replicas
  # enabled: true
  service:
    type: LoadBalancer
    # To do: master.service.loadBalancerIP: left out, because the old release uses it. Set
    # it again when that is uninstalled
    # loadBalancerIP: 10.0.0.7
  resources: {limits: {memory: 2Gi}}
  affinity:
    podAntiAffinity: {}
  pdb:
    maxUnavailable: 1
  topologySpreadConstraints:
    - maxSkew: 2
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
  persistence:
    # Added: the old default size was 10Gi
    size: 10Gi
# written by hand
commonConfiguration: |
  maxmemory 1gb
  # min-replicas-to-write 2 (set minReplicasToWrite instead)
  save 900 1
  save 300 10
  rename-command FLUSHALL ""
  # Added: what is evicted when memory is full
  maxmemory-policy volatile-lru
minReplicasToWrite: 2
persistenceMode: rdb
