{{/*
A release grows from one master into shards in two upgrades: see docs/cluster.md. After the first one it has the pods of both
architectures. Those of the shards are rendered as they will be after the second one, so that it restarts none of them.
*/}}

{{/*
valkey.forShards: list of the root and the name of a template → what that renders with `architecture: cluster`; nothing if the
release has no shards. While it grows, .Replication is the real root.
*/}}
{{- define "valkey.forShards" -}}
{{- $root := first . -}}
{{- if eq $root.Values.architecture "cluster" -}}
{{- include (last .) $root -}}
{{- else if include "valkey.growing" $root -}}
{{- $shards := omit $root "Values" -}}
{{- $_ := set $shards "Values" (set (deepCopy $root.Values) "architecture" "cluster") -}}
{{- include (last .) (set $shards "Replication" $root) -}}
{{- end -}}
{{- end -}}
