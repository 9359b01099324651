{{- /*
Renders nothing, and refuses values that cannot work, all of them at once. Helm renders
templates in the reverse order of their names, so this one comes first.
*/}}
{{- with include "valkey.findings" . | fromJsonArray }}
{{- fail (printf "the values cannot work (%d to fix):\n  %s" (len .) (join "\n  " .)) }}
{{- end }}
{{- if include "valkey.growing" . }}
{{- with include "valkey.forShards" (list . "valkey.findings") | fromJsonArray }}
{{- fail (printf "the values cannot work with shards (%d to fix):\n  %s" (len .) (join "\n  " .)) }}
{{- end }}
{{- end }}
{{- with include "valkey.upgradeFindings" . | fromJsonArray }}
{{- fail (printf "this upgrade is refused, and nothing has changed (%d to fix):\n  %s" (len .) (join "\n  " .)) }}
{{- end }}
