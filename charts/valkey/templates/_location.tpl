{{/*
Where the data of the release is. Another architecture, name or namespace would start empty pods beside it.

Kubernetes never changes the type of a Secret. So an upgrade that would leave the data behind fails at this
one, even where the chart can't look into the cluster: with Argo CD, Flux, `helm rollback` and `kubectl apply`.
Argo CD applies it first, and nothing else if that fails. The pods read it too: after `kubectl apply`, which
goes on with the other objects, they don't start a new master while it names another place.

To leave the data behind on purpose, delete the Secret: the next upgrade creates it again.

While a release grows into shards, the Secret has another name. So the second upgrade can create the usual one anew.
*/}}

{{/* valkey.location: the StatefulSet with the data; of a release with shards, how their names begin */}}
{{- define "valkey.location" -}}
{{- printf "%s/%s-%s" (include "valkey.namespace" .) (include "valkey.fullname" .) (eq .Values.architecture "cluster" | ternary "shard" "master") -}}
{{- end -}}

{{/* valkey.locationName: the Secret's name. No value changes it, and each copy of the chart in an umbrella chart has its own */}}
{{- define "valkey.locationName" -}}
{{- $charts := .Template.BasePath | trimSuffix "/templates" | splitList "/charts/" -}}
{{- printf "%s-%s-data-location" .Release.Name (len $charts | eq 1 | ternary $charts (rest $charts) | join "-") -}}
{{- end -}}

{{/* valkey.locationSecret: dict "root" "namespace" */}}
{{- define "valkey.locationSecret" -}}
{{- $name := print (include "valkey.locationName" .root) (include "valkey.growing" .root | empty | ternary "" "-growing") -}}
{{- $annotations := dict "kubernetes.io/description" "where the release's data is; delete it to leave the data behind" -}}
{{- if eq .namespace .root.Release.Namespace -}}
{{- /* Before all others. Argo CD prunes in reverse order, so a Secret that goes with another namespace must not have a wave. */ -}}
{{- $wave := get (.root.Values.commonAnnotations | default dict) "argocd.argoproj.io/sync-wave" | default 0 | int -}}
{{- $_ := sub $wave 1 | toString | set $annotations "argocd.argoproj.io/sync-wave" -}}
{{- end -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "valkey.metadata" (dict "root" .root "name" $name "namespace" .namespace "component" "data-location" "annotations" $annotations) | nindent 2 }}
type: {{ printf "helm-valkey.github.io/%s" (include "valkey.location" .root) | quote }}
data:
  {{ include "valkey.locationName" .root | quote }}: {{ include "valkey.location" .root | b64enc | quote }}
{{- end -}}
