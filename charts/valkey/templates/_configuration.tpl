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

{{/*
valkey.configurations: dict "root" "role": the files that the role's servers read, in this order, as a JSON list. Each
has a "file" name, and comes from the user's "existing" object of a "kind", or else has a "text".
*/}}
{{- define "valkey.configurations" -}}
{{- $values := .root.Values -}}
{{- $all := list (dict "file" "common.conf" "text" $values.commonConfiguration "kind" "configMap" "existing" $values.existingConfigmap) -}}
{{- if has .role (list "master" "replica") -}}
{{- $own := index $values .role -}}
{{- $all = append $all (dict "file" (printf "%s.conf" .role) "text" $own.configuration "kind" "configMap" "existing" $own.existingConfigmap) -}}
{{- end -}}
{{- with $values.existingConfigSecret -}}
{{- $all = append $all (dict "file" "secret.conf" "kind" "secret" "existing" .) -}}
{{- end -}}
{{- toJson $all -}}
{{- end -}}

{{/* valkey.configFiles: dict "root" "role": the paths of these files, by comma */}}
{{- define "valkey.configFiles" -}}
{{- range $i, $_ := include "valkey.configurations" . | fromJsonArray -}}
{{ if $i }},{{ end }}/etc/valkey/configuration/{{ .file }}
{{- end -}}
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
{{- $lines := "" -}}
{{- if ne .role "sentinel" -}}
{{- range include "valkey.configurations" . | fromJsonArray -}}
{{- $lines = print $lines (include "valkey.startLines" (dict "root" $.root "text" .text)) -}}
{{- end -}}
{{- end -}}
{{- with $lines }}
checksum/configuration: {{ sha256sum . | trunc 32 | quote }}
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
