{{- if include "valkey.archives" . }}
{{- $fullname := include "valkey.fullname" . }}
{{- $role := include "valkey.roles" . | splitList "," | first }}
{{- $values := include "valkey.settings" (dict "root" . "role" $role) | fromJson }}
{{- $labels := include "valkey.taskLabels" (dict "root" . "task" "archive") }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (printf "%s-archive" $fullname) "component" "archive") | nindent 2 }}
spec:
  replicas: {{ .Values.hibernate | default false | ternary 0 1 }}
  # The old pod goes on until the new one follows the stream, so an upgrade leaves no gap
  minReadySeconds: 5
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "valkey.stringMap" (list (fromYaml $labels) (dict (printf "%s-client" $fullname) "true") .Values.commonLabels) | nindent 8 }}
    spec:
      {{- $task := dict "root" . "values" $values "name" "archive" "command" "- /entrypoint\n- archive" "tls" (include "valkey.tls" .) "restart" "Always" }}
      {{- $more := dict "account" (include "valkey.serviceAccountName" .) "grace" 30 "resources" .Values.backup.archive.resources }}
      {{- $own := dict "environment" (include "valkey.archiveEnvironment" . | include "valkey.variables") "mounts" (include "valkey.backupMounts" .) "volumes" (include "valkey.backupVolumes" .) }}
      {{- include "valkey.task" (merge $task $more $own) | nindent 6 }}
{{- end }}
