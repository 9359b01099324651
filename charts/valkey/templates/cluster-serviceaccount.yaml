{{- define "valkey.shardServiceAccount" }}
{{- $account := (.Values.cluster | default dict).serviceAccount | default dict }}
{{- if $account.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (include "valkey.roleServiceAccountName" (dict "root" . "role" "cluster")) "component" "cluster" "annotations" $account.annotations) | nindent 2 }}
automountServiceAccountToken: {{ $account.automountServiceAccountToken | default false }}
{{- end }}
{{- end }}
{{- include "valkey.forShards" (list . "valkey.shardServiceAccount") }}
