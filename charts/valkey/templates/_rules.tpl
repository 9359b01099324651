{{/*
Checks that a JSON schema can't express. Each is a file in ../rules, which the plugin uses too.
A check is a template. It gets plain values (JSON types, no methods) and the lines of the server's
configuration, and may use Sprig's functions and the helpers of _settings.tpl, _mastership.tpl,
_server.tpl, _directives.tpl, _tls.tpl and _users.tpl. Every line that it prints is a finding.
*/}}

{{/* valkey.findings: what is wrong with the values, as a JSON list of strings */}}
{{- define "valkey.findings" -}}
{{- $input := dict
  "Values" (.Values | toJson | fromJson)
  "Chart" (dict "Name" .Chart.Name "Version" .Chart.Version "AppVersion" .Chart.AppVersion)
-}}
{{- range $role, $settings := include "valkey.allSettings" $input | fromJson -}}
{{- $_ := set $input.Values $role $settings -}}
{{- end -}}
{{- $_ := set $input "Configuration" (include "valkey.configurationLines" $input | fromJson).lines -}}
{{- $comma := "" -}}
[
{{- range $path, $_ := .Files.Glob "rules/VK1*.yaml" -}}
{{- $rule := $.Files.Get $path | fromYaml -}}
{{- $seen := dict -}}
{{- range splitList "\n" (tpl $rule.check $input) -}}
{{- with trim . -}}
{{- $finding := include "valkey.asWritten" (list $.Values .) -}}
{{- if not (hasKey $seen $finding) -}}
{{- $_ := set $seen $finding true -}}
{{- $comma -}}
{{- printf "%s (fix: %s) [%s]" $finding (trim $rule.fix) $rule.id | toJson -}}
{{- $comma = "," -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
]
{{- end -}}

{{/*
valkey.asWritten: list of the values and a finding → the finding, without the role at the start of its path if
the setting was made for all pods: `resources.limits`, not `master.resources.limits`.
*/}}
{{- define "valkey.asWritten" -}}
{{- $path := regexFind `^(master|replica|sentinel|cluster)[.][^:\[]+` (last .) | splitList "." -}}
{{- $own := get (first .) (first $path) -}}
{{- $general := first . -}}
{{- range rest $path -}}
{{- $own = index (kindIs "map" $own | ternary $own dict) . -}}
{{- $general = index (kindIs "map" $general | ternary $general dict) . -}}
{{- end -}}
{{- if and (rest $path) (kindIs "invalid" $own) (not (kindIs "invalid" $general)) -}}
{{- last . | trimPrefix (print (first $path) ".") -}}
{{- else -}}
{{- last . -}}
{{- end -}}
{{- end -}}

{{/*
valkey.postRendered: dict "set" (as for valkey.statefulSet) and "old", the StatefulSet in the cluster → the new one
as JSON. A post-renderer, such as Kustomize, may have changed fields of the old one that Kubernetes keeps as they are,
and will do so again. So only what the values change in them counts.
*/}}
{{- define "valkey.postRendered" -}}
{{- $metadata := include "valkey.statefulSetMetadata" .set | fromYaml -}}
{{- $spec := include "valkey.statefulSet" .set | fromYaml -}}
{{- $there := .old.spec -}}
{{- $was := include "valkey.rendered" .old | fromJson -}}
{{- $is := include "valkey.rendered" (dict "metadata" $metadata) | fromJson -}}
{{- range $field := list "podManagementPolicy" "selector" "serviceName" "volumeClaimTemplates" -}}
{{- if and (hasKey $there $field) (eq (get $was $field) (get $is $field)) -}}
{{- $_ := get $there $field | set $spec $field -}}
{{- end -}}
{{- end -}}
{{- range $i, $claim := $spec.volumeClaimTemplates | default list -}}
{{- if lt $i (len ($there.volumeClaimTemplates | default list)) -}}
{{- $_ := index $there.volumeClaimTemplates $i | merge $claim -}}
{{- end -}}
{{- end -}}
{{- dict "metadata" $metadata "spec" $spec | toJson -}}
{{- end -}}

{{/*
valkey.upgradeFindings: what an upgrade would leave behind, and what Kubernetes would refuse, as a JSON list of
strings. Nothing where Helm does not look into the cluster.
*/}}
{{- define "valkey.upgradeFindings" -}}
{{- $old := dict -}}
{{- $new := dict "location" (include "valkey.locationSecret" (dict "root" . "namespace" .Release.Namespace) | fromYaml) -}}
{{- range $suffix := list "" "-growing" -}}
{{- with lookup "v1" "Secret" $.Release.Namespace (print (include "valkey.locationName" $) $suffix) -}}
{{- $_ := set $old "location" . -}}
{{- end -}}
{{- end -}}
{{- $roles := include "valkey.growing" . | empty | ternary (list "master" "replica" "sentinel") (list "master" "replica" "cluster") -}}
{{- range $role := eq .Values.architecture "cluster" | ternary (list "cluster") $roles -}}
{{- $values := include "valkey.settings" (dict "root" $ "role" $role) | fromJson -}}
{{- /* All shards change in the same way, so one of them will do. Some may have been deleted, to be recreated. */ -}}
{{- range $shard := eq $role "cluster" | ternary (int ($.Values.cluster | default dict).shards | until) (list "") -}}
{{- $set := dict "root" $ "role" $role "values" $values "shard" (toString $shard) -}}
{{- with hasKey $old $role | ternary nil (lookup "apps/v1" "StatefulSet" (include "valkey.namespace" $) (include "valkey.statefulSetName" $set)) -}}
{{- $_ := set $old $role . -}}
{{- if has $role (include "valkey.roles" $ | splitList ",") -}}
{{- $_ := include "valkey.postRendered" (dict "set" $set "old" .) | fromJson | set $new $role -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $found := list -}}
{{- range $path, $_ := .Files.Glob "rules/VK3*.yaml" -}}
{{- $rule := $.Files.Get $path | fromYaml -}}
{{- range tpl $rule.check (dict "Old" $old "New" $new) | splitList "\n" | compact -}}
{{- $finding := fromJson . -}}
{{- $where := eq $finding.kind "StatefulSet" | ternary (printf "%s: %s: " $finding.name $finding.field) "" -}}
{{- $found = append $found (printf "%s%s (fix: %s) [%s]" $where $finding.message $finding.fix $rule.id) -}}
{{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end -}}
