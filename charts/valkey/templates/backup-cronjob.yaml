{{- if (.Values.backup | default dict).enabled }}
{{- $fullname := include "valkey.fullname" . }}
{{- $role := include "valkey.roles" . | splitList "," | first }}
{{- $values := include "valkey.settings" (dict "root" . "role" $role) | fromJson }}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (printf "%s-backup" $fullname) "component" "backup") | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  {{- if .Values.hibernate }}
  suspend: true
  {{- end }}
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 43200
      # A node that is drained costs no backup
      podFailurePolicy:
        rules:
          - action: Ignore
            onPodConditions:
              - type: DisruptionTarget
                status: "True"
      template:
        metadata:
          labels:
            {{- $own := include "valkey.taskLabels" (dict "root" . "task" "backup") | fromYaml | merge (dict (printf "%s-client" $fullname) "true") }}
            {{- include "valkey.stringMap" (list $own .Values.commonLabels) | nindent 12 }}
        spec:
          {{- $task := dict "root" . "values" $values "name" "backup" "command" "- /entrypoint\n- backup" "tls" (include "valkey.tls" .) }}
          {{- $more := dict "account" (include "valkey.serviceAccountName" .) "grace" 30 "resources" .Values.backup.resources }}
          {{- $own := dict "environment" (include "valkey.jobEnvironment" (dict "root" . "role" $role) | include "valkey.variables") "mounts" (include "valkey.backupMounts" .) "volumes" (include "valkey.backupVolumes" .) }}
          {{- if .Values.backup.verify }}
          {{- $task = merge (dict "server" $role "command" "- /opt/entrypoint/entrypoint\n- backup") $task }}
          {{- $_ := set $more "resources" ($values.resources | default $more.resources) }}
          {{- end }}
          {{- include "valkey.task" (merge $task $more $own) | nindent 10 }}
{{- end }}
