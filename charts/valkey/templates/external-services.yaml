{{- /* For clients outside that are told the pods' names. They find the same ports there as in the pods. */}}
{{- if include "valkey.externalDomain" . }}
{{- $endpoint := include "valkey.settings" (dict "root" . "role" (include "valkey.roles" . | splitList "," | first)) | fromJson }}
{{- range $role := without (include "valkey.roles" . | splitList ",") "sentinel" }}
{{- $values := include "valkey.settings" (dict "root" $ "role" $role) | fromJson }}
{{- $count := int $values.replicaCount }}
{{- if and (eq $role "replica") ($values.autoscaling | default dict).enabled }}
{{- $count = int $values.autoscaling.maxReplicas }}
{{- end }}
{{- range $shard := eq $role "cluster" | ternary (include "valkey.shards" $ | splitList ",") (list "") }}
{{- range $ordinal := until $count }}
{{- $set := dict "root" $ "role" $role "shard" $shard }}
{{- $pod := printf "%s-%d" (include "valkey.statefulSetName" $set) $ordinal }}
{{- $host := dict "external-dns.alpha.kubernetes.io/hostname" (printf "%s.%s" $pod (include "valkey.externalDomain" $)) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "valkey.metadata" (dict "root" $ "name" (printf "%s-external" $pod) "component" $role "labels" $endpoint.service.labels "annotations" (merge $host ($endpoint.service.annotations | default dict))) | nindent 2 }}
spec:
  type: LoadBalancer
  {{- with $endpoint.service.loadBalancerClass }}
  loadBalancerClass: {{ . | quote }}
  {{- end }}
  {{- with $endpoint.service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $endpoint.service.externalTrafficPolicy }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  {{- with include "valkey.ipFamilies" $endpoint.service | trim }}
  {{- . | nindent 2 }}
  {{- end }}
  selector:
    statefulset.kubernetes.io/pod-name: {{ $pod | quote }}
    {{- include "valkey.roleSelectorLabels" $set | nindent 4 }}
  ports:
    {{- if not (include "valkey.tlsOnly" $) }}
    - {name: valkey, port: {{ int $.Values.containerPorts.valkey }}, targetPort: valkey, protocol: TCP}
    {{- end }}
    {{- if include "valkey.tls" $ }}
    - {name: valkey-tls, port: {{ include "valkey.tlsPort" (dict "root" $ "role" $role) }}, targetPort: valkey-tls, protocol: TCP}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
