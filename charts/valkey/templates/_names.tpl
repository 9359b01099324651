{{/* Names. All of them survive release names such as `off`, `1234`, `a.b` and of 53 characters. */}}

{{- define "valkey.name" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{/*
The base of every object's name: at most 42 characters, because a StatefulSet's name
goes into a label together with "-sentinel" and the hash of a revision. A name that is
cut keeps a hash of the whole, so that two long names stay different.
*/}}
{{- define "valkey.fullname" -}}
{{- $name := include "valkey.name" . -}}
{{- $full := printf "%s-%s" .Release.Name $name -}}
{{- if .Values.fullnameOverride -}}
{{- $full = .Values.fullnameOverride -}}
{{- else if contains $name .Release.Name -}}
{{- $full = .Release.Name -}}
{{- end -}}
{{- /* A Service's name starts with a letter and has no dots. */ -}}
{{- $full = $full | replace "." "-" -}}
{{- if regexMatch "^[0-9]" $full -}}
{{- $full = printf "v%s" $full -}}
{{- end -}}
{{- if gt (len $full) 42 -}}
{{- $full = printf "%s-%s" ($full | trunc 35 | trimSuffix "-") ($full | sha256sum | trunc 6) -}}
{{- end -}}
{{- $full | trimSuffix "-" -}}
{{- end -}}

{{- define "valkey.namespace" -}}
{{- .Values.namespaceOverride | default .Release.Namespace -}}
{{- end -}}

{{/* valkey.domain: what follows "<service>." in the name of a Service */}}
{{- define "valkey.domain" -}}
{{- printf "%s.svc.%s" (include "valkey.namespace" .) (.Values.clusterDomain | default "cluster.local") -}}
{{- end -}}

{{/* valkey.statefulSetName: dict "root" "role", and "shard" for the role `cluster` */}}
{{- define "valkey.statefulSetName" -}}
{{- printf "%s-%s" (include "valkey.fullname" .root) (empty .shard | ternary .role (printf "shard-%s" .shard)) -}}
{{- end -}}

{{/* valkey.headlessName: dict "root" "role": the Service that gives pods their names */}}
{{- define "valkey.headlessName" -}}
{{- printf "%s-%s-headless" (include "valkey.fullname" .root) .role -}}
{{- end -}}

{{/* valkey.headlessServices: dict "root" "roles": the host names of these Services, by comma */}}
{{- define "valkey.headlessServices" -}}
{{- $names := list -}}
{{- range .roles -}}
{{- $names = append $names (printf "%s.%s" (include "valkey.headlessName" (dict "root" $.root "role" .)) (include "valkey.domain" $.root)) -}}
{{- end -}}
{{- join "," $names -}}
{{- end -}}

{{/*
valkey.topologyName: the ConfigMap with the names of the pods. Each architecture has its own: pods of the other one
that still run would otherwise wait for these.
*/}}
{{- define "valkey.topologyName" -}}
{{- printf "%s-%s" (include "valkey.fullname" .) (eq .Values.architecture "cluster" | ternary "shards" "topology") -}}
{{- end -}}

{{/* valkey.podDomainName: dict "root" "role" "ordinal", and "shard" → the pod's name in DNS */}}
{{- define "valkey.podDomainName" -}}
{{- printf "%s-%d.%s.%s" (include "valkey.statefulSetName" .) (int .ordinal) (include "valkey.headlessName" .) (include "valkey.domain" .root) -}}
{{- end -}}

{{/* valkey.hosts: dict "root" "roles": the names of all expected pods of the roles, one a line */}}
{{- define "valkey.hosts" -}}
{{- range $role := .roles -}}
{{- $values := include "valkey.settings" (dict "root" $.root "role" $role) | fromJson -}}
{{- range $shard := eq $role "cluster" | ternary (include "valkey.shards" $.root | splitList ",") (list "") -}}
{{- range $ordinal := until (int $values.replicaCount) }}
{{ include "valkey.podDomainName" (dict "root" $.root "role" $role "shard" $shard "ordinal" $ordinal) }}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* valkey.shards: the names of all shards, `0` and so on, by comma */}}
{{- define "valkey.shards" -}}
{{- until (int (.Values.cluster | default dict).shards) | join "," -}}
{{- end -}}

{{- define "valkey.secretName" -}}
{{- with .Values.auth.existingSecret -}}
{{- tpl . $ -}}
{{- else -}}
{{- include "valkey.fullname" . -}}
{{- end -}}
{{- end -}}

{{- define "valkey.secretKey" -}}
{{- .Values.auth.existingSecretPasswordKey | default "valkey-password" -}}
{{- end -}}

{{/* valkey.keySecretName: the Secret with the key by which the release's pods know each other */}}
{{- define "valkey.keySecretName" -}}
{{- with .Values.auth.existingKeySecret -}}
{{- tpl . $ -}}
{{- else -}}
{{- printf "%s-key" (include "valkey.fullname" .) -}}
{{- end -}}
{{- end -}}

{{- define "valkey.usersSecretName" -}}
{{- printf "%s-users" (include "valkey.fullname" .) -}}
{{- end -}}

{{/* valkey.externalSecret: the Secret with the password of a server outside; empty: it asks for none */}}
{{- define "valkey.externalSecret" -}}
{{- $external := .Values.externalMaster | default dict -}}
{{- if include "valkey.external" . -}}
{{- if $external.existingSecret -}}
{{- tpl $external.existingSecret . -}}
{{- else if $external.password -}}
{{- printf "%s-external" (include "valkey.fullname" .) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "valkey.externalSecretKey" -}}
{{- $external := .Values.externalMaster | default dict -}}
{{- $external.existingSecretPasswordKey | default "password" -}}
{{- end -}}

{{/* valkey.tlsSecretName: the Secret with the release's certificate. Each source has its own, so that one can replace the other */}}
{{- define "valkey.tlsSecretName" -}}
{{- if .Values.tls.existingSecret -}}
{{- tpl .Values.tls.existingSecret . -}}
{{- else -}}
{{- printf "%s-%s" (include "valkey.fullname" .) (.Values.tls.autoGenerated | ternary "tls-generated" "tls") -}}
{{- end -}}
{{- end -}}

{{/* valkey.externalTlsSecret: the Secret with the CA of a server outside; empty: that server has no TLS */}}
{{- define "valkey.externalTlsSecret" -}}
{{- if include "valkey.external" . -}}
{{- with (.Values.externalMaster.tls | default dict).existingSecret -}}
{{- tpl . $ -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "valkey.configMapName" -}}
{{- printf "%s-configuration" (include "valkey.fullname" .) -}}
{{- end -}}

{{- define "valkey.serviceAccountName" -}}
{{- if .Values.serviceAccount.create -}}
{{- .Values.serviceAccount.name | default (include "valkey.fullname" .) -}}
{{- else -}}
{{- .Values.serviceAccount.name | default "default" -}}
{{- end -}}
{{- end -}}

{{/* valkey.roleServiceAccountName: dict "root" "role" */}}
{{- define "valkey.roleServiceAccountName" -}}
{{- $account := (index .root.Values .role).serviceAccount | default dict -}}
{{- if $account.create -}}
{{- $account.name | default (printf "%s-%s" (include "valkey.fullname" .root) .role) -}}
{{- else -}}
{{- $account.name | default (include "valkey.serviceAccountName" .root) -}}
{{- end -}}
{{- end -}}
