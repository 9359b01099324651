{{/* Configuration and password: what the server reads, and what makes a role's pods restart. */}}

{{/* valkey.persistenceMode: dict "root" "role" */}}
{{- define "valkey.persistenceMode" -}}
{{- $values := index .root.Values .role -}}
{{- $mode := .root.Values.persistenceMode | default "aof" -}}
{{- if and (ne .role "master") (not $values.persistence.enabled) -}}
{{- $mode = "none" -}}
{{- end -}}
{{- $values.persistenceMode | default $mode -}}
{{- end -}}

{{/* valkey.roleConfiguration: dict "role": `true` if its pods read configuration of their own, or nothing */}}
{{- define "valkey.roleConfiguration" -}}
{{- if has .role (list "master" "replica") -}}
true
{{- end -}}
{{- end -}}

{{/* valkey.configFiles: dict "root" "role": the files for the server, in the order in which it reads them */}}
{{- define "valkey.configFiles" -}}
{{- $files := list "/etc/valkey/common/valkey.conf" -}}
{{- if include "valkey.roleConfiguration" . -}}
{{- $files = append $files "/etc/valkey/role/valkey.conf" -}}
{{- end -}}
{{- if .root.Values.existingConfigSecret -}}
{{- $files = append $files "/etc/valkey/secret/valkey.conf" -}}
{{- end -}}
{{- join "," $files -}}
{{- end -}}

{{/*
valkey.startLines: dict "root" "text": the lines of a configuration that count only when a server
starts. The entrypoint gives the others to running servers. Those that nobody knows are among the
first, so that a mistake stops at the first pod.
*/}}
{{- define "valkey.startLines" -}}
{{- $known := include "valkey.directives" .root -}}
{{- $start := include "valkey.startDirectives" .root | splitList "\n" -}}
{{- range .text | default "" | splitList "\n" -}}
{{- $directive := regexFind `^\s*[^\s#]+` . | trim | trimAll "\"'" | lower -}}
{{- if and $directive (or (has $directive $start) (not (contains (printf "\n%s " $directive) $known))) }}
{{ trim . }}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
valkey.checksums: dict "root" "role". Only over what this role's pods read and cannot
take in without a restart: not over the other role's configuration, not over the list
of peers, not over the password. That of an external master goes through scrypt, salted
with the release: an annotation is no place for a fast hash of it.
*/}}
{{- define "valkey.checksums" -}}
{{- $values := index .root.Values .role -}}
{{- $server := ne .role "sentinel" -}}
{{- if and $server (not .root.Values.existingConfigmap) }}
checksum/common-configuration: {{ include "valkey.startLines" (dict "root" .root "text" .root.Values.commonConfiguration) | sha256sum | trunc 32 | quote }}
{{- end }}
{{- if and (include "valkey.roleConfiguration" .) (not $values.existingConfigmap) }}
checksum/role-configuration: {{ include "valkey.startLines" (dict "root" .root "text" $values.configuration) | sha256sum | trunc 32 | quote }}
{{- end }}
{{- if and (include "valkey.follows" .) (include "valkey.externalSecret" .root) (not .root.Values.externalMaster.existingSecret) }}
checksum/external-password: {{ derivePassword 1 "maximum" (toString .root.Values.externalMaster.password) .root.Release.Name (include "valkey.namespace" .root) | sha256sum | trunc 32 | quote }}
{{- end }}
{{- end -}}

{{/* valkey.password: the password given, else the one that is there already, else a new one; base64 */}}
{{- define "valkey.password" -}}
{{- $key := include "valkey.secretKey" . -}}
{{- $current := lookup "v1" "Secret" (include "valkey.namespace" .) (include "valkey.fullname" .) | default dict -}}
{{- if .Values.auth.password -}}
{{- .Values.auth.password | toString | b64enc -}}
{{- else -}}
{{- index ($current.data | default dict) $key | default (randAlphaNum 32 | b64enc) -}}
{{- end -}}
{{- end -}}
