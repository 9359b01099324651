# Three masters with volumes, of which one takes the writes, a replica near the readers that
# is not to, and five Sentinels that keep what they know on volumes; only who has to gets in.
auth:
  existingSecret: sentinel-password
durability: replicated
minReplicasToWrite: 1
containerPorts:
  sentinel: 7379
master:
  replicaCount: 3
  persistence:
    size: 20Gi
replica:
  replicaCount: 1
  lastResort: true
sentinel:
  enabled: true
  replicaCount: 5
  quorum: 4
  masterSet: shop-cache
  announceHostnames: true
  downAfterMilliseconds: 3000
  extraEnvVars:
    - name: TZ
      value: UTC
  extraEnvVarsCM: "{{ .Release.Name }}-env"
  resources:
    limits:
      memory: 64Mi
  startupProbe:
    failureThreshold: 30
  persistence:
    enabled: true
    storageClass: fast
    labels:
      tier: 1
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Delete
  terminationGracePeriodSeconds: 20
  labels:
    watches: 1
  podLabels:
    watches: 1
  podAnnotations:
    watches: 1
  podAntiAffinityPreset: hard
  topologySpreadPreset: ""
  tolerations:
    - key: dedicated
      operator: Exists
  priorityClassName: high
  serviceAccount:
    create: true
    annotations:
      example.org/role: watcher
  service:
    ports:
      sentinel: 5000
    sessionAffinity: ClientIP
    trafficDistribution: PreferClose
    ipFamilyPolicy: PreferDualStack
    headless:
      annotations:
        headless: 1
  pdb:
    maxUnavailable: ""
    minAvailable: 60%
metrics:
  enabled: true
  podMonitor:
    enabled: true
networkPolicy:
  allowExternal: false
  allowExternalEgress: false
