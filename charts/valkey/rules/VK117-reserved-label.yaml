id: VK117
title: A label that the chart sets itself
check: |
  {{- $reserved := list "app.kubernetes.io/component" "app.kubernetes.io/instance" "app.kubernetes.io/managed-by" "app.kubernetes.io/name" "app.kubernetes.io/version" "helm-valkey.github.io/architecture" "helm-valkey.github.io/fullname" "helm-valkey.github.io/shard" "helm-valkey.github.io/write-endpoint" "helm.sh/chart" }}
  {{- $maps := dict "commonLabels" .Values.commonLabels }}
  {{- range $role := splitList "," (include "valkey.roles" .) }}
  {{- $values := get $.Values $role | default dict }}
  {{- range list "labels" "podLabels" }}
  {{- $_ := set $maps (printf "%s.%s" $role .) (get $values .) }}
  {{- end }}
  {{- $_ := set $maps (printf "%s.service.labels" $role) (get (get $values "service" | default dict) "labels") }}
  {{- $_ := set $maps (printf "%s.persistence.labels" $role) (get (get $values "persistence" | default dict) "labels") }}
  {{- end }}
  {{- range $path, $labels := $maps }}
  {{- range $reserved }}
  {{- if hasKey ($labels | default dict) . }}
  {{ $path }}.{{ replace "." "\\." . }}: {{ . }} is a label that the chart sets itself
  {{- end }}
  {{- end }}
  {{- end }}
fix: choose another name for the label
doc: |
  Services, disruption budgets and StatefulSets find their pods by these labels.
bad:
  - |
    commonLabels:
      app.kubernetes.io/component: cache # <- here
  - |
    replica:
      podLabels:
        app.kubernetes.io/instance: other # <- here
  - |
    master:
      podLabels:
        helm-valkey.github.io/write-endpoint: "false" # <- here
good:
  - |
    commonLabels:
      app.kubernetes.io/part-of: shop
      team: "42"
