{{- /* For the pods that test the release, back it up or empty shards, in a namespace that lets no pod connect by default. */}}
{{- if .Values.networkPolicy.enabled }}
{{- $policy := .Values.networkPolicy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (printf "%s-tasks" (include "valkey.fullname" .))) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: {{ .Release.Name | quote }}
      helm-valkey.github.io/fullname: {{ include "valkey.fullname" . | quote }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [archive, backup, shrink, test]}
  policyTypes: [Ingress, Egress]
  egress:
    {{- if $policy.allowExternalEgress }}
    - {}
    {{- else }}
    {{- include "valkey.nameEgress" . | nindent 4 }}
    # The release's pods
    - to:
        - podSelector:
            matchLabels:
              {{- include "valkey.selectorLabels" . | nindent 14 }}
    {{- if or (.Values.backup | default dict).enabled (include "valkey.archives" .) }}
    # The bucket
    - ports:
        - {port: {{ include "valkey.storePort" . }}, protocol: TCP}
    {{- end }}
    {{- with $policy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- end }}
{{- end }}
