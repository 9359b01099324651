{{/* Backups, and the store that they are in. */}}

{{/* valkey.store: the store as JSON, whichever it is: "kind" "bucket" "endpoint" "region" "prefix" "existingSecret" */}}
{{- define "valkey.store" -}}
{{- $backup := .Values.backup | default dict -}}
{{- $store := dict "kind" "s3" | merge (deepCopy ($backup.s3 | default dict)) -}}
{{- with $backup.gcs -}}
{{- if .bucket -}}
{{- $store = dict "kind" "gcs" | merge (deepCopy .) -}}
{{- end -}}
{{- end -}}
{{- with $backup.azure -}}
{{- if .container -}}
{{- $store = dict "kind" "azure" "bucket" .container | merge (deepCopy .) -}}
{{- end -}}
{{- end -}}
{{- toJson $store -}}
{{- end -}}

{{/* valkey.storePort: the port of the store */}}
{{- define "valkey.storePort" -}}
{{- $endpoint := (include "valkey.store" . | fromJson).endpoint | default "https://" -}}
{{- regexFind ":[0-9]+/?$" $endpoint | trimAll ":/" | default (hasPrefix "http:" $endpoint | ternary 80 443) -}}
{{- end -}}

{{/* valkey.storeEnvironment: the entrypoint's settings for the store */}}
{{- define "valkey.storeEnvironment" -}}
{{- $store := include "valkey.store" . | fromJson -}}
BACKUP_BUCKET: {{ $store.bucket | quote }}
BACKUP_STORE: {{ $store.kind | quote }}
BACKUP_ENDPOINT: {{ $store.endpoint | quote }}
BACKUP_REGION: {{ $store.region | quote }}
BACKUP_FOLDER: {{ $store.prefix | default "" | trimAll "/" | quote }}
{{- if $store.existingSecret }}
BACKUP_SECRET_DIR: /run/secrets/backup
{{- end }}
{{- end -}}

{{/* valkey.storeVolume: its Secret, which valkey.storeMount mounts. A pod starts without, and says what is missing when it needs it */}}
{{- define "valkey.storeVolume" -}}
{{- with (include "valkey.store" . | fromJson).existingSecret -}}
- name: backup-credentials
  secret:
    secretName: {{ tpl . $ | quote }}
    optional: true
{{- end -}}
{{- end -}}

{{- define "valkey.storeMount" -}}
{{- if (include "valkey.store" . | fromJson).existingSecret -}}
- {name: backup-credentials, mountPath: /run/secrets/backup, readOnly: true}
{{- end -}}
{{- end -}}

{{- define "valkey.backupVolumes" -}}
{{- if ne .Values.architecture "standalone" }}
- name: topology
  configMap:
    name: {{ include "valkey.topologyName" . | quote }}
{{- end }}
{{ include "valkey.storeVolume" . }}
{{- end -}}

{{- define "valkey.backupMounts" -}}
{{- if ne .Values.architecture "standalone" }}
- {name: topology, mountPath: /etc/valkey/topology, readOnly: true}
{{- end }}
{{ include "valkey.storeMount" . }}
{{- end -}}

{{- define "valkey.backupEnvironment" -}}
{{- include "valkey.podEnvironment" (dict "root" . "role" "backup") }}
{{ include "valkey.storeEnvironment" . }}
BACKUP_ENCRYPT: {{ .Values.backup.encrypt | quote }}
{{- end -}}

{{/* valkey.archives: `true` if the release has an archive for restores to a point in time, or nothing */}}
{{- define "valkey.archives" -}}
{{- if ((.Values.backup | default dict).archive | default dict).enabled -}}
true
{{- end -}}
{{- end -}}

{{- define "valkey.archiveEnvironment" -}}
{{- include "valkey.backupEnvironment" . }}
BACKUP_ARCHIVE_HOURS: {{ .Values.backup.archive.hours | default 24 | int | quote }}
{{- end -}}

{{/* valkey.jobEnvironment: dict "root" "role": the settings of the backup job. To test a backup, it runs a server like those of the role */}}
{{- define "valkey.jobEnvironment" -}}
{{- include "valkey.backupEnvironment" .root }}
BACKUP_KEEP: {{ int .root.Values.backup.keep | quote }}
{{- if .root.Values.backup.verify }}
BACKUP_VERIFY: "true"
CONFIG_FILES: {{ include "valkey.configFiles" . | quote }}
RUN_DIR: /data
{{- end }}
{{- end -}}
