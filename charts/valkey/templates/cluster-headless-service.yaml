{{- define "valkey.shardHeadlessService" }}
{{- if not .Values.hibernate }}
{{- $values := include "valkey.settings" (dict "root" . "role" "cluster") | fromJson }}
apiVersion: v1
kind: Service
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (include "valkey.headlessName" (dict "root" . "role" "cluster")) "component" "cluster" "annotations" $values.service.headless.annotations) | nindent 2 }}
spec:
  {{- include "valkey.headlessService" (dict "root" . "role" "cluster" "values" $values) | nindent 2 }}
{{- end }}
{{- end }}
{{- include "valkey.forShards" (list . "valkey.shardHeadlessService") }}
