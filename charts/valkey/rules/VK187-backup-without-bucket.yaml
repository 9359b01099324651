id: VK187
title: Backups without a bucket, or with two
check: |
  {{- $backup := .Values.backup | default dict }}
  {{- $stores := list }}
  {{- range $name, $bucket := dict "s3" "bucket" "gcs" "bucket" "azure" "container" }}
  {{- if get (get $backup $name | default dict) $bucket }}
  {{- $stores = append $stores (printf "backup.%s.%s" $name $bucket) }}
  {{- end }}
  {{- end }}
  {{- if not $stores }}
  {{- if $backup.enabled }}
  backup.enabled: backup.s3.bucket does not say where the backups go
  {{- end }}
  {{- if ($backup.archive | default dict).enabled }}
  backup.archive.enabled: backup.s3.bucket does not say where the archive goes
  {{- end }}
  {{- if (.Values.restore | default dict).from }}
  restore.from: backup.s3.bucket does not say where the backup is
  {{- end }}
  {{- else if rest $stores }}
  {{ last $stores }}: the backups are already in {{ first $stores }}
  {{- end }}
  {{- $azure := $backup.azure | default dict }}
  {{- if and $azure.container (not $azure.endpoint) }}
  backup.azure.container: backup.azure.endpoint does not name the storage account
  {{- end }}
fix: set one of backup.s3.bucket, backup.gcs.bucket and backup.azure.container, and mostly existingSecret beside it
doc: |
  Backups are kept in one bucket. See
  [backup.md](https://github.com/helm-valkey/helm-valkey/blob/main/docs/backup.md).
bad:
  - |
    backup:
      enabled: true # <- here
  - |
    backup:
      archive:
        enabled: true # <- here
  - |
    restore:
      from: latest # <- here
  - |
    backup:
      s3:
        bucket: backups # <- here
      gcs:
        bucket: backups
  - |
    backup:
      azure:
        container: backups # <- here
good:
  - |
    backup:
      enabled: true
      s3:
        bucket: backups
        existingSecret: bucket
  - |
    backup:
      enabled: true
      azure:
        endpoint: https://myaccount.blob.core.windows.net
        container: backups
