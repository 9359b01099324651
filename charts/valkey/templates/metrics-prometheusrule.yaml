{{- $rule := .Values.metrics.prometheusRule | default dict }}
{{- if and .Values.metrics.enabled $rule.enabled (not .Values.hibernate) }}
{{- $release := printf "%s/%s" (include "valkey.namespace" .) (include "valkey.fullname" .) }}
{{- $alerts := (index (.Files.Get "monitoring/alerts.yaml" | fromYaml).groups 0).rules }}
{{- $thresholds := merge dict ($rule.thresholds | default dict) (dict "memory" 0.9 "certificateDays" 7 "backupHours" 48) }}
{{- $names := list }}
{{- range $alerts }}
{{- $names = append $names .alert }}
{{- end }}
{{- range $rule.disabled }}
{{- if not (has . $names) }}
{{- fail (printf "metrics.prometheusRule.disabled: there is no alert %q; there are %s" . (join ", " $names)) }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (include "valkey.fullname" .) "namespace" $rule.namespace "component" "metrics" "labels" $rule.labels) | nindent 2 }}
spec:
  groups:
    - name: {{ $release | quote }}
      rules:
        {{- range $alert := $alerts }}
        {{- if not (or (has $alert.alert $rule.disabled) (and (hasPrefix "ValkeyBackup" $alert.alert) (not ($.Values.backup | default dict).enabled)) (and (hasPrefix "ValkeyArchive" $alert.alert) (not (include "valkey.archives" $)))) }}
        {{- $_ := set $alert "expr" (include "valkey.scoped" (dict "root" $ "queries" $alert.expr)) }}
        {{- $text := toYaml $alert | replace "$release" $release }}
        {{- range $name, $value := $thresholds }}
        {{- $text = replace (printf "$%s" $name) (toString $value) $text }}
        {{- end }}
        -
          {{- $text | nindent 10 }}
        {{- end }}
        {{- end }}
        {{- with $rule.rules }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
