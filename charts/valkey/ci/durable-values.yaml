# Volumes everywhere, and writes only with a replica in sync.
global:
  defaultStorageClass: fast
auth:
  password: "1234"
minReplicasToWrite: 1
timeouts:
  replicaLag: 5s
  missingPods: 1m30s
master:
  persistence:
    existingClaim: "{{ .Release.Name }}-data"
  terminationGracePeriodSeconds: 300
replica:
  replicaCount: 3
  persistence:
    enabled: true
    storageClass: "-"
    size: 20Gi
    annotations:
      backup: true
    labels:
      tier: 1
    dataSource:
      apiGroup: snapshot.storage.k8s.io
      kind: VolumeSnapshot
      name: last
  persistentVolumeClaimRetentionPolicy:
    whenScaled: Delete
  pdb:
    minAvailable: 2
    unhealthyPodEvictionPolicy: AlwaysAllow
