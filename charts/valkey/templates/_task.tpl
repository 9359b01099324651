{{/*
valkey.task: the spec of a pod that runs a command of the entrypoint. dict "root" "values" "name"
"command", a list in YAML, and what not every one needs: "tls", the certificate; "account", a service account; "grace", the seconds to stop in;
"resources"; "environment", "mounts" and "volumes", more of them in YAML; "restart", a policy; "server", a role: the command runs in
the image of its servers, with their configuration and an empty /data.
*/}}
{{- define "valkey.task" -}}
{{- $root := .root -}}
restartPolicy: {{ .restart | default "Never" }}
{{- with .account }}
serviceAccountName: {{ . | quote }}
{{- end }}
automountServiceAccountToken: false
enableServiceLinks: false
terminationGracePeriodSeconds: {{ .grace | default 0 }}
{{- with include "valkey.imagePullSecrets" $root }}
{{ . }}
{{- end }}
{{- with include "valkey.securityContext" (dict "root" $root "context" .values.podSecurityContext) }}
{{ . }}
{{- end }}
{{- with include "valkey.stringMap" (list .values.nodeSelector) }}
nodeSelector:
  {{- . | nindent 2 }}
{{- end }}
{{- with .values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- if .server }}
initContainers:
  {{- include "valkey.installer" . | nindent 2 }}
{{- end }}
containers:
  - name: {{ .name }}
    image: {{ include (empty .server | ternary "valkey.entrypointImage" "valkey.image") $root | quote }}
    imagePullPolicy: {{ (empty .server | ternary $root.Values.entrypoint $root.Values).image.pullPolicy }}
    command:
      {{- .command | trim | nindent 6 }}
    {{- with .environment }}
    env:
      {{- . | trim | nindent 6 }}
    {{- end }}
    {{- with include "valkey.securityContext" (dict "root" $root "context" .values.containerSecurityContext) }}
    {{- . | nindent 4 }}
    {{- end }}
    {{- with .resources | default $root.Values.entrypoint.resources }}
    resources:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    terminationMessagePolicy: FallbackToLogsOnError
    {{- with printf "%s\n%s" (include "valkey.clientMounts" .) (.mounts | default "" | trim) | trim }}
    volumeMounts:
      {{- . | nindent 6 }}
    {{- end }}
      {{- if .server }}
      - {name: entrypoint, mountPath: /opt/entrypoint, readOnly: true}
      - {name: configuration, mountPath: /etc/valkey/configuration, readOnly: true}
      - {name: data, mountPath: /data}
      {{- end }}
{{- with printf "%s\n%s" (include "valkey.clientVolumes" .) (.volumes | default "" | trim) | trim }}
volumes:
  {{- . | nindent 2 }}
{{- end }}
  {{- with .server }}
  - name: entrypoint
    emptyDir: {}
  - name: data
    emptyDir: {}
  {{- include "valkey.configurationVolume" (dict "root" $root "role" .) | nindent 2 }}
  {{- end }}
{{- end -}}

{{/* valkey.clientVolumes: what a pod needs that connects to the servers; valkey.clientMounts mounts it */}}
{{- define "valkey.clientVolumes" -}}
{{ include "valkey.secretsVolume" . }}
{{- if .tls }}
- name: certificate
  secret:
    secretName: {{ include "valkey.tlsSecretName" .root | quote }}
{{- end }}
{{- end -}}

{{- define "valkey.clientMounts" -}}
- {name: secrets, mountPath: /run/secrets/valkey, readOnly: true}
{{- if .tls }}
- {name: certificate, mountPath: /run/secrets/tls, readOnly: true}
{{- end }}
{{- end -}}
