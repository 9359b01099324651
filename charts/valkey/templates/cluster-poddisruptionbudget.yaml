{{- define "valkey.shardDisruptionBudgets" }}
{{- $values := include "valkey.settings" (dict "root" . "role" "cluster") | fromJson }}
{{- if $values.pdb.create }}
{{- range $shard := include "valkey.shards" . | splitList "," }}
{{- $set := dict "root" $ "role" "cluster" "values" $values "shard" $shard }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "valkey.metadata" (dict "root" $ "name" (include "valkey.statefulSetName" $set) "component" "cluster") | nindent 2 }}
spec:
  {{- include "valkey.disruptionBudget" $set | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
{{- include "valkey.forShards" (list . "valkey.shardDisruptionBudgets") }}
