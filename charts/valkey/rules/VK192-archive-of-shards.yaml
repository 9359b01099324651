id: VK192
title: An archive of a release with shards
check: |
  {{- if and ((.Values.backup | default dict).archive | default dict).enabled (eq .Values.architecture "cluster") }}
  backup.archive.enabled: a release with shards can't be restored to a point in time
  {{- end }}
fix: set backup.archive.enabled to false, and make backups more often with backup.schedule
doc: |
  Each shard has a replication stream of its own, and no stream says which shard owns a slot.
  Keys that move between shards could be restored twice, or not at all. See
  [backup.md](https://github.com/helm-valkey/helm-valkey/blob/main/docs/backup.md#restore-to-a-point-in-time).
bad:
  - |
    architecture: cluster
    backup:
      archive:
        enabled: true # <- here
      s3:
        bucket: backups
good:
  - |
    backup:
      archive:
        enabled: true
      s3:
        bucket: backups
