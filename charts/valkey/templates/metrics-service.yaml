{{- if .Values.metrics.enabled }}
apiVersion: v1
kind: Service
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (printf "%s-metrics" (include "valkey.fullname" .)) "component" "metrics" "labels" .Values.metrics.service.labels "annotations" .Values.metrics.service.annotations) | nindent 2 }}
spec:
  type: ClusterIP
  {{- with include "valkey.ipFamilies" (include "valkey.merged" (list .Values.metrics.service .Values.service) | fromJson) | trim }}
  {{- . | nindent 2 }}
  {{- end }}
  selector:
    {{- include "valkey.selectorLabels" . | nindent 4 }}
  ports:
    - {name: http, port: {{ int .Values.metrics.service.ports.http }}, targetPort: http, protocol: TCP}
{{- end }}
