id: VK127
title: A duration that is too short
check: |
  {{- $least := dict "replicaLag" "1s" }}
  {{- if eq (include "valkey.routing" .) "proxy" }}
  {{- $least = merge $least (dict "hold" "100ms" "staleReads" "100ms" "durability" "10ms") }}
  {{- end }}
  {{- range $key, $shortest := $least }}
  {{- with get ($.Values.timeouts | default dict) $key }}
  {{- if lt (int64 (include "valkey.milliseconds" .)) (int64 (include "valkey.milliseconds" $shortest)) }}
  timeouts.{{ $key }}: {{ . }} is shorter than the minimum of {{ $shortest }}
  {{- end }}
  {{- end }}
  {{- end }}
fix: give it more time
doc: |
  Replicas report once a second, and a network probe takes time. With a shorter duration,
  the pods would consider a running master dead, or turn clients away for no reason.
bad:
  - |
    timeouts:
      hold: 0s # <- here
  - |
    timeouts:
      replicaLag: 500ms # <- here
good:
  - |
    timeouts:
      hold: 250ms
  - |
    architecture: standalone
    timeouts:
      hold: 10ms
