{{- define "valkey.shardStatefulSets" }}
{{- $values := include "valkey.settings" (dict "root" . "role" "cluster") | fromJson }}
{{- range $shard := include "valkey.shards" . | splitList "," }}
{{- $set := dict "root" $ "role" "cluster" "values" $values "shard" $shard }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "valkey.statefulSetMetadata" $set | nindent 2 }}
spec:
  {{- include "valkey.statefulSet" $set | nindent 2 }}
{{- end }}
{{- end }}
{{- include "valkey.forShards" (list . "valkey.shardStatefulSets") }}
