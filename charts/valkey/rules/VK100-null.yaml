id: VK100
title: A value that cannot be null
check: |
  {{- $paths := list
    "architecture" "auth" "auth.enabled" "containerPorts" "engine" "entrypoint" "entrypoint.image" "entrypoint.image.repository"
    "image" "image.repository" "master" "metrics" "metrics.podMonitor" "metrics.service" "metrics.service.ports"
    "metrics.service.ports.http" "metrics.serviceMonitor" "networkPolicy" "networkPolicy.enabled" "networkPolicy.metrics"
    "pdb" "persistence" "persistence.accessModes" "persistence.size" "replica" "sentinel" "service" "service.headless"
    "service.nodePorts" "service.ports" "service.ports.sentinel" "service.ports.valkey" "service.type" "serviceAccount"
  }}
  {{- range $role := splitList "," (include "valkey.roles" .) }}
  {{- range list "persistence" "persistence.enabled" (eq $role "cluster" | ternary "replicasPerShard" "replicaCount") }}
  {{- $paths = append $paths (printf "%s.%s" $role .) }}
  {{- end }}
  {{- end }}
  {{- if eq (toString .Values.architecture) "cluster" }}
  {{- $paths = append $paths "cluster.shards" }}
  {{- end }}
  {{- $null := list }}
  {{- range $path := $paths }}
  {{- $at := $.Values }}
  {{- range $key := splitList "." $path }}
  {{- $at = kindIs "map" $at | ternary (dig $key nil (kindIs "map" $at | ternary $at dict)) nil }}
  {{- end }}
  {{- if kindIs "invalid" $at }}
  {{- if not (has (regexReplaceAll "[.][^.]*$" $path "") $null) }}
  {{ $path }}: it cannot be null
  {{- end }}
  {{- $null = append $null $path }}
  {{- end }}
  {{- end }}
fix: leave the key out to keep the chart's value
doc: |
  `null` removes a key from the values, with everything below it. Some keys must have a
  value, because without it the chart makes no sense (ports, a size) or does something
  unexpected (no password, no volume). If you want the latter, say so explicitly.
bad:
  - |
    image: null # <- here
  - |
    service:
      type: null # <- here
  - |
    replica: null # <- here
  - |
    persistence:
      size: null # <- here
  - |
    auth:
      enabled: null # <- here
  - |
    architecture: cluster
    cluster:
      shards: null # <- here
  - |
    sentinel:
      enabled: true
      replicaCount: null # <- here
good:
  - |
    master:
      resources: null
      service: null
      podAnnotations: null
  - |
    sentinel:
      replicaCount: null
