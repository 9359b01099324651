{{- if .Values.networkPolicy.enabled }}
{{- $policy := .Values.networkPolicy }}
{{- /* Of every architecture: while an upgrade is under way, or was refused, pods of another one still run. */}}
{{- $roles := list "cluster" "master" "replica" "sentinel" }}
{{- $own := list (int .Values.containerPorts.control) (include "valkey.busPort" .) }}
{{- /* Linkerd and Istio's ambient mode send connections to any port through one of these. */}}
{{- $tunnels := list 4143 15008 }}
{{- $tlsPorts := list }}
{{- if include "valkey.tls" . }}
{{- range $role := include "valkey.sentinel" . | empty | ternary (list "master") (list "master" "sentinel") }}
{{- $tlsPorts = append $tlsPorts (include "valkey.tlsPort" (dict "root" $ "role" $role)) }}
{{- end }}
{{- end }}
{{- $pods := include "valkey.podSelector" (dict "root" . "roles" $roles) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (include "valkey.fullname" .)) | nindent 2 }}
spec:
  podSelector:
    {{- $pods | nindent 4 }}
  policyTypes: [Ingress, Egress]
  ingress:
    # Clients, and replication
    - ports:
        - {port: {{ int .Values.containerPorts.valkey }}, protocol: TCP}
        {{- if eq (include "valkey.routing" .) "proxy" }}
        - {port: {{ include "valkey.proxyPort" . }}, protocol: TCP}
        {{- end }}
        {{- if include "valkey.sentinel" . }}
        - {port: {{ include "valkey.sentinelPort" . }}, protocol: TCP}
        {{- end }}
        {{- range concat $tlsPorts $tunnels }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
      {{- if not $policy.allowExternal }}
      from:
        - podSelector:
            {{- $pods | nindent 12 }}
        - podSelector:
            matchLabels:
              {{ printf "%s-client" (include "valkey.fullname" .) | quote }}: "true"
        {{- with include "valkey.networkPeer" $policy }}
        - {{ . | indent 10 | trim }}
        {{- end }}
      {{- end }}
    # The pods ask each other
    - ports:
        {{- range $own }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
      from:
        - podSelector:
            {{- $pods | nindent 12 }}
        {{- if eq .Values.architecture "cluster" }}
        - podSelector:
            matchLabels:
              {{- include "valkey.taskLabels" (dict "root" . "task" "shrink") | nindent 14 }}
        {{- end }}
        {{- if (.Values.backup | default dict).enabled }}
        - podSelector:
            matchLabels:
              {{- include "valkey.taskLabels" (dict "root" . "task" "backup") | nindent 14 }}
        {{- end }}
        {{- if include "valkey.archives" . }}
        - podSelector:
            matchLabels:
              {{- include "valkey.taskLabels" (dict "root" . "task" "archive") | nindent 14 }}
        {{- end }}
    # Metrics
    - ports:
        - {port: {{ int .Values.containerPorts.http }}, protocol: TCP}
      {{- if not (and .Values.metrics.enabled $policy.metrics.allowExternal) }}
      from:
        - podSelector:
            {{- $pods | nindent 12 }}
        # The kubelet's probes: with Istio's ambient mode they come from these addresses
        - ipBlock:
            cidr: 169.254.7.127/32
        - ipBlock:
            cidr: fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128
        {{- if .Values.metrics.enabled }}
        {{- with include "valkey.networkPeer" $policy.metrics }}
        - {{ . | indent 10 | trim }}
        {{- end }}
        {{- end }}
      {{- end }}
    {{- with $policy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  egress:
    {{- if $policy.allowExternalEgress }}
    - {}
    {{- else }}
    {{- include "valkey.nameEgress" . | nindent 4 }}
    # Each other
    - ports:
        - {port: {{ int .Values.containerPorts.valkey }}, protocol: TCP}
        {{- range $own }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
        {{- if include "valkey.sentinel" . }}
        - {port: {{ include "valkey.sentinelPort" . }}, protocol: TCP}
        {{- end }}
        {{- range concat $tlsPorts $tunnels }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
      to:
        - podSelector:
            {{- $pods | nindent 12 }}
    {{- if include "valkey.external" . }}
    # The server whose data this release takes over
    - ports:
        - {port: {{ .Values.externalMaster.port | default 6379 | int }}, protocol: TCP}
    {{- end }}
    {{- if (.Values.restore | default dict).from }}
    # The bucket with the backup to begin with
    - ports:
        - {port: {{ include "valkey.storePort" . }}, protocol: TCP}
    {{- end }}
    {{- with $policy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- end }}
{{- end }}
