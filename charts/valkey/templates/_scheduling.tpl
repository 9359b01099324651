{{/* Where pods go. */}}

{{/*
valkey.neighbours: dict "root" "role" "shard": what selects the pods that avoid each other: those of
a shard, those with data of both StatefulSets, and the Sentinels.
*/}}
{{- define "valkey.neighbours" -}}
{{- if eq .role "cluster" -}}
matchLabels:
  {{- include "valkey.roleSelectorLabels" . | nindent 2 }}
{{- else -}}
{{- $roles := eq .role "sentinel" | ternary (list "sentinel") (list "master" "replica") -}}
{{- include "valkey.podSelector" (dict "root" .root "roles" $roles) -}}
{{- end -}}
{{- end -}}

{{/*
valkey.affinity: dict "root" "role" "values". A term of the anti-affinity without a selector, which
Kubernetes takes for "no pods", selects the release's own.
*/}}
{{- define "valkey.affinity" -}}
{{- if .values.affinity -}}
{{- $affinity := deepCopy .values.affinity -}}
{{- $apart := get $affinity "podAntiAffinity" | default dict -}}
{{- $terms := get $apart "requiredDuringSchedulingIgnoredDuringExecution" | default list -}}
{{- range get $apart "preferredDuringSchedulingIgnoredDuringExecution" | default list -}}
{{- with .podAffinityTerm -}}
{{- $terms = append $terms . -}}
{{- end -}}
{{- end -}}
{{- range $terms -}}
{{- if not (kindIs "map" (get . "labelSelector")) -}}
{{- $_ := set . "labelSelector" (include "valkey.neighbours" $ | fromYaml) -}}
{{- end -}}
{{- end -}}
affinity:
  {{- toYaml $affinity | nindent 2 }}
{{- else if eq (.values.podAntiAffinityPreset | default "") "soft" -}}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            {{- include "valkey.neighbours" . | nindent 12 }}
{{- else if eq (.values.podAntiAffinityPreset | default "") "hard" -}}
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          {{- include "valkey.neighbours" . | nindent 10 }}
{{- end -}}
{{- end -}}

{{/*
valkey.topologySpread: dict "root" "role" "values" "shard". Pods of a sharded release also spread
over the nodes by their number: each node gets as many of the first pods, which are masters, as any
other. That is never a must: together with that for the shard, it could leave a pod no node.
*/}}
{{- define "valkey.topologySpread" -}}
{{- $selector := include "valkey.neighbours" . -}}
{{- if .values.topologySpreadConstraints -}}
topologySpreadConstraints:
  {{- range .values.topologySpreadConstraints }}
  {{- merge (dict) . (dict "labelSelector" ($selector | fromYaml)) | list | toYaml | nindent 2 }}
  {{- end }}
{{- else if .values.topologySpreadPreset -}}
{{- $when := eq .values.topologySpreadPreset "hard" | ternary "DoNotSchedule" "ScheduleAnyway" -}}
{{- $keys := list "topology.kubernetes.io/zone" "kubernetes.io/hostname" -}}
{{- if and (eq .role "cluster") (eq $when "ScheduleAnyway") -}}
{{- /* Kubernetes takes one such constraint for each key, and a shard's pods avoid each other anyway. */ -}}
{{- $keys = list "topology.kubernetes.io/zone" -}}
{{- end -}}
topologySpreadConstraints:
  {{- range $keys }}
  - topologyKey: {{ . }}
    maxSkew: 1
    whenUnsatisfiable: {{ $when }}
    labelSelector:
      {{- $selector | nindent 6 }}
  {{- end }}
  {{- if eq .role "cluster" }}
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    matchLabelKeys: [apps.kubernetes.io/pod-index]
    labelSelector:
      matchLabels:
        {{- include "valkey.roleSelectorLabels" (omit . "shard") | nindent 8 }}
  {{- end }}
{{- end -}}
{{- end -}}
