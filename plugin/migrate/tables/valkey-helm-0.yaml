# What becomes of the values of the chart valkey of valkey-io/valkey-helm before release 1.0.
title: valkey-io/valkey-helm before 1.0
version: 0.11.0
source: https://github.com/valkey-io/valkey-helm/tree/dbcf6a6093cab69ef174ed0c1bb679ba92d0bf2d/valkey
words: [valkey-helm]
base:
  table: valkey-helm
  without: [persistence, extraConfig, extraEnv, networkPolicy, sentinel, haproxy, sentinel.downAfterMilliseconds, sentinel.announceHostnames, master.persistence.enabled]
makes:
  name: valkey
  services:
    - {to: master, in: [standalone, replication]}
    - {suffix: -read, to: replica, in: [replication]}
  volume: valkey-data
  folders: [/etc/valkey, /scripts, /valkey-users-secret, /valkey-auth-secret]
moved:
  dataStorage.enabled: {to: [master.persistence.enabled], as: alone}
  dataStorage.persistentVolumeClaimName: {to: [master.persistence.existingClaim], as: alone}
  dataStorage.requestedSize: {to: [master.persistence.size], as: alone}
  dataStorage.className: {to: [master.persistence.storageClass], as: alone}
  dataStorage.{accessModes,annotations,labels}: {to: ["master.persistence.{accessModes,annotations,labels}"], as: alone}
  valkeyConfig: {to: [commonConfiguration], as: configuration}
  env: {to: [master.extraEnvVars, replica.extraEnvVars], as: environment}
  replica.persistence.{size,storageClass,accessModes}:
    to: ["master.persistence.{size,storageClass,accessModes}", "replica.persistence.{size,storageClass,accessModes}"]
    as: not-empty
    needs: [replica.enabled]
    note: it was for the master's volume, too
  replica.replicas: replica.replicaCount
  metrics.service.extraLabels: metrics.service.labels
  metrics.{serviceMonitor,podMonitor}.extraLabels: metrics.{serviceMonitor,podMonitor}.labels
  metrics.{serviceMonitor,podMonitor}.additionalLabels: {to: ["metrics.{serviceMonitor,podMonitor}.labels"], as: not-empty}
  networkPolicy.ingress: {to: [networkPolicy.extraIngress], as: policy allowExternal}
  networkPolicy.egress: {to: [networkPolicy.extraEgress], as: policy allowExternalEgress}
absent:
  - why: use commonLabels and commonAnnotations
    keys: ["networkPolicy.{labels,annotations}"]
  - why: the data is in /data/valkey
    keys: [dataStorage.subPath]
  - why: a path on the node is no storage for a StatefulSet; use a local volume and its storage class
    loses: volumes
    keys: [dataStorage.hostPath]
  - why: write the volume and its mount (extraVolumes, extraVolumeMounts), or name a Secret with the key valkey.conf in existingConfigSecret
    keys: [extraValkeySecrets, extraValkeyConfigs, extraSecretValkeyConfigs]
needless:
  - why: the volume has a name of its own
    keys: [dataStorage.volumeName]
  - why: a claim of a StatefulSet stays when the release goes (master.persistentVolumeClaimRetentionPolicy)
    keys: [dataStorage.keepPvc]
added:
  - key: master.persistence.enabled
    value: false
    if: [replica.enabled!=true]
    unless: [dataStorage.enabled]
    why: no volume, as before
