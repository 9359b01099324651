{{/*
valkey.statefulSetMetadata: dict "root" "role" "values", and "shard". An annotation has a checksum for each field that
matters in an upgrade. So the next one knows what the values change, whatever others have changed in the cluster.
*/}}
{{- define "valkey.statefulSetMetadata" -}}
{{- $spec := include "valkey.statefulSet" . | fromYaml -}}
{{- $sums := dict -}}
{{- range $field := list "podManagementPolicy" "selector" "serviceName" "template" "volumeClaimTemplates" -}}
{{- $_ := get $spec $field | toJson | sha256sum | trunc 8 | set $sums $field -}}
{{- end -}}
{{- $annotations := merge (dict "helm-valkey.github.io/rendered" (toJson $sums)) (.values.annotations | default dict) -}}
{{- include "valkey.metadata" (dict "root" .root "name" (include "valkey.statefulSetName" .) "component" .role "labels" .values.labels "annotations" $annotations) -}}
{{- end -}}

{{/*
valkey.statefulSet: dict "root" "role" "values", and "shard": the spec of a StatefulSet.
Pods start in parallel: one only becomes ready once there is a master, and for that most of them have to be up.
*/}}
{{- define "valkey.statefulSet" -}}
serviceName: {{ include "valkey.headlessName" . | quote }}
{{- with include "valkey.podCount" . }}
replicas: {{ . }}
{{- end }}
podManagementPolicy: Parallel
{{- with .values.updateStrategy }}
updateStrategy:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .values.persistentVolumeClaimRetentionPolicy }}
persistentVolumeClaimRetentionPolicy:
  {{- merge ($.root.Values.hibernate | empty | ternary dict (dict "whenScaled" "Retain")) . | toYaml | nindent 2 }}
{{- end }}
selector:
  matchLabels:
    {{- include "valkey.roleSelectorLabels" . | nindent 4 }}
template:
  {{- include "valkey.podTemplate" . | nindent 2 }}
{{- with include "valkey.volumeClaimTemplates" . }}
{{ . }}
{{- end }}
{{- end -}}

{{/*
valkey.podCount: dict "root" "role" "values", and "shard": the number of pods; nothing if it is left to
the autoscaler. An upgrade that left it out where it was set before would make it 1.
*/}}
{{- define "valkey.podCount" -}}
{{- $count := int .values.replicaCount -}}
{{- if .root.Values.hibernate -}}
0
{{- else if and (eq .role "replica") (.values.autoscaling | default dict).enabled -}}
{{- with lookup "apps/v1" "StatefulSet" (include "valkey.namespace" .root) (include "valkey.statefulSetName" .) -}}
{{- max $count (int .spec.replicas) -}}
{{- end -}}
{{- else -}}
{{- $count -}}
{{- end -}}
{{- end -}}
