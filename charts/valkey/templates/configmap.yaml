{{- /*
It exists even without any configuration, so that adding the first line restarts no pod. It has the files of both
roles in every architecture: while an upgrade is under way, or was refused, pods of another one still run. For the same
reason, a file stays as it is when one of the user's replaces it.
*/}}
{{- $before := (lookup "v1" "ConfigMap" (include "valkey.namespace" .) (include "valkey.configMapName" .) | default dict).data | default dict }}
{{- $files := dict }}
{{- range $role := list "master" "replica" }}
{{- range include "valkey.configurations" (dict "root" $ "role" $role) | fromJsonArray }}
{{- if not .existing }}
{{- $_ := set $files .file (.text | default "") }}
{{- else if hasKey $before .file }}
{{- $_ := set $files .file (index $before .file) }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "valkey.metadata" (dict "root" . "name" (include "valkey.configMapName" .)) | nindent 2 }}
data:
  {{- toYaml $files | nindent 2 }}
