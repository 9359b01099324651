{{- /* As topology-configmap.yaml, for shards. */}}
{{- define "valkey.shardTopology" }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (include "valkey.topologyName" .)) | nindent 2 }}
data:
  peers: |
    {{- include "valkey.hosts" (dict "root" . "roles" (list "cluster")) | trim | nindent 4 }}
  {{- if .Replication }}
  growth: |
    {{- include "valkey.hosts" (dict "root" .Replication "roles" (list "master" "replica")) | trim | nindent 4 }}
  {{- else if .Values.cluster.grow }}
  growth: ""
  {{- end }}
{{- end }}
{{- include "valkey.forShards" (list . "valkey.shardTopology") }}
