id: VK139
title: Resources that cannot work
check: |
  {{- $all := dict "backup" .Values.backup "backup.archive" (.Values.backup | default dict).archive "entrypoint" .Values.entrypoint }}
  {{- range $role := splitList "," (include "valkey.roles" .) }}
  {{- $_ := set $all $role (get $.Values $role) }}
  {{- end }}
  {{- range $where, $values := $all }}
  {{- $resources := ($values | default dict).resources | default dict }}
  {{- $limits := kindIs "map" $resources.limits | ternary $resources.limits dict }}
  {{- range $name, $given := kindIs "map" $resources.requests | ternary $resources.requests dict }}
  {{- $asked := include "valkey.quantity" $given }}
  {{- $limit := get $limits $name | toString }}
  {{- $most := empty $limit | ternary "" (include "valkey.quantity" $limit) }}
  {{- if and (empty $asked) (ne (toString $given) "") }}
  {{ include "valkey.below" (list (print $where ".resources.requests") $name) }}: {{ quote $given }} is no quantity
  {{- else if and $asked $most }}
  {{- if gt (float64 $asked) (float64 $most) }}
  {{ include "valkey.below" (list (print $where ".resources.requests") $name) }}: the request, {{ $given }}, is above the limit, {{ $limit }}
  {{- end }}
  {{- end }}
  {{- end }}
  {{- range $name, $given := $limits }}
  {{- if and (empty (include "valkey.quantity" $given)) (not (has (toString $given) (list "" "<nil>"))) }}
  {{ include "valkey.below" (list (print $where ".resources.limits") $name) }}: {{ quote $given }} is no quantity
  {{- end }}
  {{- end }}
  {{- $sizes := dict "persistence.size" (($values | default dict).persistence | default dict).size }}
  {{- range $kind := list "limits" "requests" }}
  {{- range $name, $given := kindIs "map" (get $resources $kind) | ternary (get $resources $kind) dict }}
  {{- if has $name (list "memory" "ephemeral-storage") }}
  {{- $_ := set $sizes (printf "resources.%s.%s" $kind $name) $given }}
  {{- end }}
  {{- end }}
  {{- end }}
  {{- range $path, $given := $sizes }}
  {{- $bytes := include "valkey.quantity" $given | float64 }}
  {{- if and (gt $bytes 0.0) (lt $bytes 1e6) }}
  {{ $where }}.{{ $path }}: {{ $given }} is only {{ $bytes }} bytes{{ if hasSuffix "m" (toString $given) }}, because m means thousandths{{ end }}
  {{- end }}
  {{- end }}
  {{- end }}
fix: write sizes as 512Mi or 2Gi and CPUs as 500m or 2, with no request above its limit
doc: |
  Kubernetes accepts suffixes such as `Ki`, `Mi`, `Gi` and `k`, `M`, `G`. A number without a
  suffix is in bytes. `m` means one thousandth: `500m` is half a CPU, but also half a byte.
  `MB` and `gb` are not valid. Sizes below one megabyte are refused.

  A request is what is reserved for the
  container, and a limit is what it may use at most. If a request is above its limit, the
  API refuses the StatefulSet. If you only set a limit, the request is the same.
bad:
  - |
    master:
      resources:
        limits:
          memory: 2GB # <- here
    commonConfiguration: maxmemory 1gb
  - |
    replica:
      resources:
        requests:
          cpu: "2" # <- here
        limits:
          cpu: 1500m
  - |
    master:
      resources:
        requests:
          memory: 1gb # <- here
  - |
    entrypoint:
      resources:
        limits:
          memory: 8Mi # the chart requests 16Mi by default
        requests:
          memory: 16Mi # <- here
  - |
    resources:
      limits:
        memory: 512 # <- here
  - |
    resources:
      requests:
        memory: 512m # <- here
  - |
    persistence:
      size: 20 # <- here
good:
  - |
    commonConfiguration: maxmemory 600mb
    master:
      resources:
        requests:
          cpu: 0.5
          memory: 1e9
        limits:
          cpu: 500m
          memory: 1Gi
    entrypoint:
      resources:
        limits:
          memory: 32Mi
  - |
    commonConfiguration: maxmemory 96mb
    master:
      resources:
        limits:
          memory: 128Mi
  - |
    sentinel:
      resources:
        limits:
          memory: lots
