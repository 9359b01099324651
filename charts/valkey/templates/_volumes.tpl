{{/* valkey.volumes: dict "root" "role" "values" */}}
{{- define "valkey.volumes" -}}
{{- $root := .root -}}
{{- $persistence := .values.persistence -}}
- name: entrypoint
  emptyDir: {}
- name: run
  emptyDir: {medium: Memory, sizeLimit: 16Mi}
{{- if ne .role "sentinel" }}
- name: location
  secret: {secretName: {{ include "valkey.locationName" $root | quote }}, optional: true}
{{ include "valkey.configurationVolume" . }}
{{- end }}
{{- if ne $root.Values.architecture "standalone" }}
- name: topology
  configMap: {name: {{ include "valkey.topologyName" $root | quote }}}
{{- end }}
{{ include "valkey.secretsVolume" (dict "root" $root "password" $root.Values.auth.enabled) }}
{{- if $root.Values.auth.enabled }}
- name: users
  projected:
    sources:
      - secret:
          name: {{ include "valkey.usersSecretName" $root | quote }}
          optional: true
          items: [{key: users.acl, path: values/users.acl}]
      {{- with ($root.Values.auth.acl | default dict).existingSecret }}
      - secret:
          name: {{ tpl . $root | quote }}
      {{- end }}
{{- end }}
{{- if and (include "valkey.follows" .) (include "valkey.externalSecret" $root) }}
- name: external-password
  secret:
    secretName: {{ include "valkey.externalSecret" $root | quote }}
    items: [{key: {{ include "valkey.externalSecretKey" $root | quote }}, path: password}]
{{- end }}
{{- if include "valkey.tls" $root }}
- name: certificate
  secret:
    secretName: {{ include "valkey.tlsSecretName" $root | quote }}
{{- end }}
{{- if and (include "valkey.follows" .) (include "valkey.externalTlsSecret" $root) }}
- name: external-certificate
  secret:
    secretName: {{ include "valkey.externalTlsSecret" $root | quote }}
{{- end }}
{{- if and (ne .role "sentinel") ($root.Values.restore | default dict).from }}
{{- with include "valkey.storeVolume" $root }}
{{ . }}
{{- end }}
{{- end }}
{{- if not $persistence.enabled }}
- name: data
  {{- $limits := dict }}
  {{- with $persistence.medium }}
  {{- $_ := set $limits "medium" . }}
  {{- end }}
  {{- with $persistence.sizeLimit }}
  {{- $_ := set $limits "sizeLimit" . }}
  {{- end }}
  emptyDir: {{- toYaml $limits | nindent 4 }}
{{- else if $persistence.existingClaim }}
- name: data
  persistentVolumeClaim:
    claimName: {{ tpl $persistence.existingClaim $root | quote }}
{{- end }}
{{- end -}}

{{/* valkey.secretsVolume: dict "root" "password": the release's key, and if wanted the password */}}
{{- define "valkey.secretsVolume" -}}
- name: secrets
  projected:
    sources:
      - secret:
          name: {{ include "valkey.keySecretName" .root | quote }}
          items: [{key: token, path: key}]
      {{- if .password }}
      - secret:
          name: {{ include "valkey.secretName" .root | quote }}
          items: [{key: {{ include "valkey.secretKey" .root | quote }}, path: password}]
      {{- end }}
{{- end -}}

{{/*
valkey.volumeClaimTemplates: dict "root" "role" "values". Kubernetes refuses any change
of them, so nothing here may depend on the chart's version or on common labels.
*/}}
{{- define "valkey.volumeClaimTemplates" -}}
{{- $persistence := .values.persistence -}}
{{- if and $persistence.enabled (not $persistence.existingClaim) -}}
volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      labels:
        {{- $own := include "valkey.roleSelectorLabels" . | fromYaml }}
        {{- include "valkey.stringMap" (list $own $persistence.labels) | nindent 8 }}
      {{- with include "valkey.stringMap" (list $persistence.annotations) }}
      annotations:
        {{- . | nindent 8 }}
      {{- end }}
    spec:
      accessModes:
        {{- toYaml $persistence.accessModes | nindent 8 }}
      {{- $global := .root.Values.global | default dict }}
      {{- with $persistence.storageClass | default $global.defaultStorageClass | default $global.storageClass }}
      storageClassName: {{ eq . "-" | ternary "" . | quote }}
      {{- end }}
      resources:
        requests:
          storage: {{ $persistence.size | quote }}
      {{- with $persistence.selector }}
      selector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $persistence.dataSource }}
      dataSource:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end -}}
{{- end -}}

{{/* valkey.configurationVolume: dict "root" "role" */}}
{{- define "valkey.configurationVolume" -}}
{{- $root := .root -}}
- name: configuration
  projected:
    sources:
      - configMap: {name: {{ include "valkey.configMapName" $root | quote }}}
      {{- range include "valkey.configurations" . | fromJsonArray }}
      {{- if .existing }}
      - {{ .kind }}:
          name: {{ tpl .existing $root | quote }}
          items: [{key: valkey.conf, path: {{ .file }}}]
      {{- end }}
      {{- end }}
{{- end -}}
