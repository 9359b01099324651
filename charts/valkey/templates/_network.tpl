{{/* valkey.networkPeer: values with ingressNSMatchLabels and ingressNSPodMatchLabels → one peer of a NetworkPolicy */}}
{{- define "valkey.networkPeer" -}}
{{- with include "valkey.stringMap" (list .ingressNSMatchLabels) -}}
namespaceSelector:
  matchLabels:
    {{- . | nindent 4 }}
{{ end -}}
{{- with include "valkey.stringMap" (list .ingressNSPodMatchLabels) -}}
podSelector:
  matchLabels:
    {{- . | nindent 4 }}
{{- end -}}
{{- end -}}

{{/* valkey.nameEgress: the egress rule for DNS. Policies see the port of its pods: 5353 on OpenShift, 8053 on Gardener */}}
{{- define "valkey.nameEgress" -}}
# Names
- ports:
    {{- range $port := list 53 5353 8053 }}
    {{- range list "UDP" "TCP" }}
    - {port: {{ $port }}, protocol: {{ . }}}
    {{- end }}
    {{- end }}
{{- end -}}
