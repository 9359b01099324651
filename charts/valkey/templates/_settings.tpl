{{/*
The effective settings of a role's pods. Like _mastership.tpl, this file uses only .Values,
Sprig's functions and `include`, because the rules in ../rules and the plugin run it too.
*/}}

{{/*
valkey.settings: dict "root" "role": the role's effective settings as JSON: its own, and the
top-level ones for those that it does not set. All pods of shards have the role `cluster`. Keys in the first list are replaced as a whole,
mappings in the second list are merged.
*/}}
{{- define "valkey.settings" -}}
{{- $settings := deepCopy (index .root.Values .role | default dict) -}}
{{- if eq .role "cluster" -}}
{{- $_ := set $settings "replicaCount" (add 1 (int $settings.replicasPerShard)) -}}
{{- end -}}
{{- range $key := list
  "affinity" "customLivenessProbe" "customReadinessProbe" "customStartupProbe" "extraEnvVars" "extraEnvVarsCM" "extraEnvVarsSecret"
  "extraVolumeMounts" "extraVolumes" "hostAliases" "initContainers" "lifecycleHooks" "nodeSelector" "podAntiAffinityPreset"
  "priorityClassName" "resources" "runtimeClassName" "schedulerName" "sidecars" "terminationGracePeriodSeconds" "tolerations"
  "topologySpreadConstraints" "topologySpreadPreset" "updateStrategy"
-}}
{{- if kindIs "invalid" (index $settings $key) -}}
{{- $_ := set $settings $key (index $.root.Values $key) -}}
{{- end -}}
{{- end -}}
{{- range $key := list
  "annotations" "containerSecurityContext" "labels" "livenessProbe" "pdb" "persistence" "persistentVolumeClaimRetentionPolicy" "podAnnotations"
  "podLabels" "podSecurityContext" "readinessProbe" "service" "startupProbe"
-}}
{{- $_ := set $settings $key (include "valkey.merged" (list (index $settings $key) (index $.root.Values $key)) | fromJson) -}}
{{- end -}}
{{- toJson $settings -}}
{{- end -}}

{{/*
valkey.allSettings: the effective settings of every role as JSON. Rules see these instead of the
roles' own values. `persistence` stays null if the role sets it to null, so that rule VK100 can
refuse that.
*/}}
{{- define "valkey.allSettings" -}}
{{- $all := dict -}}
{{- range $role := list "master" "replica" "sentinel" "cluster" -}}
{{- if index $.Values $role -}}
{{- $settings := include "valkey.settings" (dict "root" $ "role" $role) | fromJson -}}
{{- if kindIs "invalid" (index $.Values $role "persistence") -}}
{{- $_ := set $settings "persistence" nil -}}
{{- end -}}
{{- $_ := set $all $role $settings -}}
{{- end -}}
{{- end -}}
{{- toJson $all -}}
{{- end -}}

{{/*
valkey.merged: list of mappings: all their keys as JSON; the first with a key wins. Sprig's
merge takes `false` for a key that is not set.
*/}}
{{- define "valkey.merged" -}}
{{- $out := dict -}}
{{- range $map := . -}}
{{- range $key, $value := $map -}}
{{- $before := index $out $key -}}
{{- if kindIs "invalid" $before -}}
{{- $_ := set $out $key $value -}}
{{- else if and (kindIs "map" $before) (kindIs "map" $value) -}}
{{- $_ := set $out $key (include "valkey.merged" (list $before $value) | fromJson) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $out -}}
{{- end -}}
