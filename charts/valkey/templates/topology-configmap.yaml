{{- if eq .Values.architecture "replication" }}
{{- /* In no checksum: the entrypoint reads it again when it changes, so that scaling restarts no pod. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (include "valkey.topologyName" .)) | nindent 2 }}
data:
  peers: |
    {{- include "valkey.hosts" (dict "root" . "roles" (list "master" "replica")) | trim | nindent 4 }}
  {{- if include "valkey.growing" . }}
  growth: |
    {{- range $ordinal := add 1 (int .Values.cluster.replicasPerShard) | int | until }}
    {{ include "valkey.podDomainName" (dict "root" $ "role" "cluster" "shard" "0" "ordinal" $ordinal) }}
    {{- end }}
  {{- end }}
  {{- if include "valkey.sentinel" . }}
  sentinels: |
    {{- include "valkey.hosts" (dict "root" . "roles" (list "sentinel")) | trim | nindent 4 }}
  {{- end }}
{{- end }}
