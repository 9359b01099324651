{{/*
What the rules VK301 to VK306 in ../rules have in common. They compare .Old with .New: the StatefulSets by role,
and under "location" the Secret of _location.tpl. `helm valkey diff-check` evaluates the same rules, so this file
has only Sprig's functions and `include`.
*/}}

{{/* valkey.finding: list of an object, its field, what is wrong with that, and the fix → a line of JSON */}}
{{- define "valkey.finding" }}
{{ dict "kind" (first .).kind "name" (first .).metadata.name "namespace" (first .).metadata.namespace "field" (index . 1) "message" (index . 2) "fix" (index . 3) | toJson }}
{{- end -}}

{{/* valkey.kept: the roles whose StatefulSet keeps its name, by comma */}}
{{- define "valkey.kept" -}}
{{- $roles := list -}}
{{- range $role := list "master" "replica" "cluster" "sentinel" -}}
{{- $old := get $.Old $role | default dict -}}
{{- $new := get $.New $role | default dict -}}
{{- if and $old $new (eq (pick ($old.metadata | default dict) "name" "namespace" | toJson) (pick ($new.metadata | default dict) "name" "namespace" | toJson)) -}}
{{- $roles = append $roles $role -}}
{{- end -}}
{{- end -}}
{{- join "," $roles -}}
{{- end -}}

{{/* valkey.changes: list of two values → what differs, in words */}}
{{- define "valkey.changes" -}}
{{- $old := first . -}}
{{- $new := last . -}}
{{- if or (kindIs "map" $old) (kindIs "map" $new) -}}
{{- $changes := list -}}
{{- range $key := keys ($old | default dict) ($new | default dict) | uniq | sortAlpha -}}
{{- with include "valkey.changes" (list (get ($old | default dict) $key) (get ($new | default dict) $key)) -}}
{{- $changes = append $changes (printf "%s: %s" $key .) -}}
{{- end -}}
{{- end -}}
{{- join ", " $changes -}}
{{- else if and (or $old $new) (ne (toJson $old) (toJson $new)) -}}
{{- range $i, $value := . -}}
{{- eq $i 1 | ternary " → " "" -}}
{{- empty $value | ternary "nothing" (toJson $value | trunc 60) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* valkey.kubectl: an object → how a command about it begins */}}
{{- define "valkey.kubectl" -}}
kubectl{{ with .metadata.namespace }} --namespace {{ . }}{{ end }}
{{- end -}}

{{/* valkey.recreate: a StatefulSet → how to replace it while its pods go on. Those of all shards change together */}}
{{- define "valkey.recreate" -}}
{{- $labels := .metadata.labels | default dict -}}
{{- $which := .metadata.name -}}
{{- if eq (get $labels "app.kubernetes.io/component") "cluster" -}}
{{- $which = printf "--selector app.kubernetes.io/component=cluster,helm-valkey.github.io/fullname=%s" (get $labels "helm-valkey.github.io/fullname") -}}
{{- end -}}
recreate the StatefulSet, while its pods go on: {{ include "valkey.kubectl" . }} delete statefulset {{ $which }} --cascade=orphan, then upgrade
{{- end -}}

{{/* valkey.rendered: a StatefulSet → the checksums of valkey.statefulSetMetadata, as JSON */}}
{{- define "valkey.rendered" -}}
{{- get (.metadata.annotations | default dict) "helm-valkey.github.io/rendered" | default "{}" -}}
{{- end -}}

{{/* valkey.abandon: the Secret of _location.tpl → how to upgrade without the data. With namespaceOverride there are two */}}
{{- define "valkey.abandon" -}}
{{- $secret := .metadata.name -}}
{{- $there := .type | default "" | trimPrefix "helm-valkey.github.io/" | splitList "/" | first -}}
if there is no data, or you don't need it, run this first: {{ include "valkey.kubectl" . }} delete secret {{ $secret }}
{{- if and .metadata.namespace $there (ne $there .metadata.namespace) }}; kubectl --namespace {{ $there }} delete secret {{ $secret }}{{ end }}
{{- end -}}

{{/* valkey.grows: .Old or .New → `true` if it has one master and the pods of its future shards, or nothing */}}
{{- define "valkey.grows" -}}
{{- if dig "location" "metadata" "name" "" . | hasSuffix "-data-location-growing" -}}
true
{{- end -}}
{{- end -}}

{{/* valkey.claim: a StatefulSet → the template of the claims for its data, as JSON */}}
{{- define "valkey.claim" -}}
{{- $claim := dict -}}
{{- range (.spec | default dict).volumeClaimTemplates -}}
{{- if eq (.metadata | default dict).name "data" -}}
{{- $claim = . -}}
{{- end -}}
{{- end -}}
{{- toJson $claim -}}
{{- end -}}

{{/* valkey.claimSize: such a template → the size */}}
{{- define "valkey.claimSize" -}}
{{- with (((.spec | default dict).resources | default dict).requests | default dict).storage -}}
{{- . -}}
{{- end -}}
{{- end -}}

{{/* valkey.growth: list of two such templates → how much larger the second one is; nothing if that can't be told */}}
{{- define "valkey.growth" -}}
{{- $sizes := list -}}
{{- range . -}}
{{- with include "valkey.claimSize" . | include "valkey.quantity" -}}
{{- $sizes = append $sizes (float64 .) -}}
{{- end -}}
{{- end -}}
{{- if eq (len $sizes) 2 -}}
{{- subf (last $sizes) (first $sizes) -}}
{{- end -}}
{{- end -}}

{{/* valkey.podsIn: a StatefulSet, which may be missing → the number of its pods */}}
{{- define "valkey.podsIn" -}}
{{- if . -}}
{{- $count := get (.spec | default dict) "replicas" -}}
{{- kindIs "string" $count | ternary 1 $count | int -}}
{{- else -}}
0
{{- end -}}
{{- end -}}

{{/* valkey.copiesIn: .Old or .New → how many pods have the data besides the master: with shards, in each */}}
{{- define "valkey.copiesIn" -}}
{{- $pods := 0 -}}
{{- range $role := list "master" "replica" "cluster" -}}
{{- $pods = include "valkey.podsIn" (get $ $role) | int | add $pods -}}
{{- end -}}
{{- sub $pods 1 | max 0 -}}
{{- end -}}

{{/* valkey.serverOf: a StatefulSet → {"image", "env", "template"} of its pods as JSON. If they differ, pods restart */}}
{{- define "valkey.serverOf" -}}
{{- $server := dict "env" dict "template" (include "valkey.rendered" . | fromJson).template -}}
{{- range (((.spec | default dict).template | default dict).spec | default dict).containers -}}
{{- if eq .name "valkey" -}}
{{- $_ := set $server "image" .image -}}
{{- range .env -}}
{{- $_ := set $server.env .name (.value | default "") -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $server -}}
{{- end -}}

{{/* valkey.dataOn: a StatefulSet → what its pods keep their data on; nothing without a volume */}}
{{- define "valkey.dataOn" -}}
{{- if include "valkey.claim" . | fromJson -}}
a volume claim of each pod
{{- else -}}
{{- range (((.spec | default dict).template | default dict).spec | default dict).volumes -}}
{{- if and (eq .name "data") .persistentVolumeClaim -}}
claim {{ .persistentVolumeClaim.claimName }}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* valkey.durable: a StatefulSet, which may be missing → `true` if its data outlives the pods, or nothing */}}
{{- define "valkey.durable" -}}
{{- if . -}}
{{- if and (include "valkey.dataOn" .) (ne (include "valkey.serverOf" . | fromJson).env.ENTRYPOINT_PERSISTENCE "none") -}}
true
{{- end -}}
{{- end -}}
{{- end -}}
