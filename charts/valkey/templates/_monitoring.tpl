{{/* valkey.scrape: the values of a ServiceMonitor or a PodMonitor → one endpoint */}}
{{- define "valkey.scrape" -}}
port: http
path: /metrics
{{- with .interval }}
interval: {{ . | quote }}
{{- end }}
{{- with .scrapeTimeout }}
scrapeTimeout: {{ . | quote }}
{{- end }}
{{- if .honorLabels }}
honorLabels: true
{{- end }}
{{- with .relabelings }}
relabelings:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .metricRelabelings }}
metricRelabelings:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/*
valkey.scoped: dict "root" "queries" → the same text, in which each metric of this chart or of kube-state-metrics
is that of the release's pods. Both kinds of monitors give metrics these labels.
*/}}
{{- define "valkey.scoped" -}}
{{- $pods := printf "{namespace='%s',pod=~'%s-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}" (include "valkey.namespace" .root) (include "valkey.fullname" .root) -}}
{{- regexReplaceAll "\\b((valkey|kube_pod)_[a-z_]+)" .queries (printf "${1}%s" $pods) | replace "}{" "," -}}
{{- end -}}
