{{/*
valkey.environment: dict "root" "role" "values": the entrypoint's settings. Another order
of them would restart all pods.
*/}}
{{- define "valkey.environment" -}}
{{ include "valkey.podEnvironment" . }}
{{- if eq .role "sentinel" }}
- name: ENTRYPOINT_DATA_VOLUME
  value: {{ .values.persistence.enabled | quote }}
- name: ENTRYPOINT_BOOTSTRAP_WAIT
  value: {{ (.root.Values.timeouts | default dict).missingPods | default "30s" | quote }}
{{- else }}
{{ include "valkey.serverEnvironment" . }}
{{- end }}
{{- if include "valkey.sentinel" .root }}
{{ include "valkey.sentinelEnvironment" .root }}
{{- end }}
{{- if include "valkey.announceHostnames" . }}
- name: ENTRYPOINT_ANNOUNCE_HOST
  value: {{ printf "$(ENTRYPOINT_POD_NAME).%s" (include "valkey.announcedDomain" .) | quote }}
{{- end }}
- name: ENTRYPOINT_GRACE_PERIOD
  value: {{ include "valkey.gracePeriod" . | printf "%ss" | quote }}
- name: ENTRYPOINT_LOG_LEVEL
  value: {{ .root.Values.entrypoint.logLevel | default "info" | quote }}
{{- end -}}

{{/*
valkey.announceHostnames: dict "root" "role": `true` if clients are told the pods' names, not their
addresses, or nothing. Clients of shards compare them with the certificate.
*/}}
{{- define "valkey.announceHostnames" -}}
{{- $external := include "valkey.externalDomain" .root -}}
{{- if eq .role "cluster" -}}
{{- or (include "valkey.tls" .root) $external | empty | ternary "" "true" -}}
{{- else if and (include "valkey.sentinel" .root) (or .root.Values.sentinel.announceHostnames $external) -}}
true
{{- end -}}
{{- end -}}

{{/*
valkey.announcedDomain: dict "root" "role": what follows the pods' names in those that clients are told.
Sentinels are told of each other by the same names as clients, and stay inside.
*/}}
{{- define "valkey.announcedDomain" -}}
{{- $external := include "valkey.externalDomain" .root -}}
{{- if and $external (ne .role "sentinel") -}}
{{- $external -}}
{{- else -}}
{{- printf "%s.%s" (include "valkey.headlessName" .) (include "valkey.domain" .root) -}}
{{- end -}}
{{- end -}}

{{/* valkey.podEnvironment: dict "root" "role": who the pod is, and where it finds the others */}}
{{- define "valkey.podEnvironment" -}}
{{- $root := .root -}}
{{- $fullname := include "valkey.fullname" $root -}}
- name: ENTRYPOINT_POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: ENTRYPOINT_POD_IP
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
- name: ENTRYPOINT_ROLE
  value: {{ eq .role "cluster" | ternary "shard" .role }}
- name: ENTRYPOINT_CLUSTER_ID
  value: {{ printf "%s/%s" (include "valkey.namespace" $root) $fullname | quote }}
{{- if or (ne $root.Values.architecture "standalone") (eq .role "backup") }}
{{- $first := eq .role "cluster" | ternary (dict "role" "cluster" "shard" .shard) (dict "role" "master") }}
- name: ENTRYPOINT_MASTER
  value: {{ include "valkey.podDomainName" (merge (dict "root" $root "ordinal" 0) $first) | quote }}
{{- end }}
{{- if ne $root.Values.architecture "standalone" }}
- name: ENTRYPOINT_PEERS_FILE
  value: /etc/valkey/topology/peers
{{- end }}
{{- if and (ne $root.Values.architecture "standalone") (ne .role "backup") }}
- name: ENTRYPOINT_PEER_SERVICES
  value: {{ include "valkey.headlessServices" (dict "root" $root "roles" (eq .role "cluster" | ternary (list "cluster") (list "master" "replica"))) | quote }}
{{- end }}
{{- if ne ($root.Values.engine | default "auto") "auto" }}
- name: ENTRYPOINT_SERVER
  value: {{ printf "%s-server" $root.Values.engine | quote }}
{{- end }}
- name: ENTRYPOINT_PORT
  value: {{ int $root.Values.containerPorts.valkey | quote }}
{{- if eq .role "cluster" }}
- name: ENTRYPOINT_BUS_PORT
  value: {{ include "valkey.busPort" $root | quote }}
{{- end }}
- name: ENTRYPOINT_HTTP_ADDRESS
  value: {{ printf ":%d" (int $root.Values.containerPorts.http) | quote }}
{{- if and $root.Values.metrics.redisExporterNames (ne .role "sentinel") }}
- name: ENTRYPOINT_EXPORTER_NAMES
  value: "true"
{{- end }}
- name: ENTRYPOINT_CONTROL_ADDRESS
  value: {{ printf ":%d" (int $root.Values.containerPorts.control) | quote }}
- name: ENTRYPOINT_KEY_FILE
  value: /run/secrets/valkey/key
{{- if and $root.Values.auth.enabled (ne .role "backup") }}
- name: ENTRYPOINT_PASSWORD_FILE
  value: /run/secrets/valkey/password
- name: ENTRYPOINT_PASSWORD_OVERLAP
  value: {{ ($root.Values.auth.rotation | default dict).overlap | default "1h" | quote }}
- name: ENTRYPOINT_USERS_FILES
  value: {{ include "valkey.usersFiles" $root | quote }}
{{- end }}
{{- if include "valkey.tls" $root }}
{{ include "valkey.tlsEnvironment" $root }}
{{- end }}
{{- end -}}

{{/* valkey.serverEnvironment: dict "root" "role" "values": what a pod with data does with them */}}
{{- define "valkey.serverEnvironment" -}}
{{- $root := .root -}}
{{- $values := .values -}}
{{- $timeouts := $root.Values.timeouts | default dict -}}
- name: ENTRYPOINT_LOCATION_FILE
  value: {{ printf "/etc/valkey/location/%s" (include "valkey.locationName" $root) | quote }}
{{- if ne $root.Values.architecture "standalone" }}
- name: ENTRYPOINT_PREVIOUS_SERVICES
  value: {{ include "valkey.headlessServices" (dict "root" $root "roles" (eq .role "cluster" | ternary (list "master" "replica") (list "cluster"))) | quote }}
{{- end }}
- name: ENTRYPOINT_CONFIG_FILES
  value: {{ include "valkey.configFiles" . | quote }}
{{- if not (kindIs "invalid" $root.Values.maxmemoryPercent) }}
- name: ENTRYPOINT_MAXMEMORY_PERCENT
  value: {{ int $root.Values.maxmemoryPercent | quote }}
{{- end }}
- name: ENTRYPOINT_PERSISTENCE
  value: {{ include "valkey.persistenceMode" . | quote }}
- name: ENTRYPOINT_DATA_VOLUME
  value: {{ $values.persistence.enabled | quote }}
- name: ENTRYPOINT_REPLICA_VOLUMES
  value: {{ include "valkey.replicaVolumes" $root | quote }}
{{- if and (eq (toString ($root.Values.failover | default dict).policy) "available") (not (include "valkey.failover" $root)) }}
- name: ENTRYPOINT_EMPTY_MASTER
  value: start
{{- end }}
- name: ENTRYPOINT_BOOTSTRAP_WAIT
  value: {{ $timeouts.missingPods | default "30s" | quote }}
- name: ENTRYPOINT_MAX_LAG
  value: {{ $timeouts.replicaLag | default "10s" | quote }}
- name: ENTRYPOINT_MIN_REPLICAS_TO_WRITE
  value: {{ int $root.Values.minReplicasToWrite | quote }}
{{- if eq (include "valkey.routing" $root) "proxy" }}
{{ include "valkey.mastershipEnvironment" $root }}
{{- end }}
{{- if include "valkey.follows" . }}
{{ include "valkey.externalEnvironment" $root }}
{{- end }}
{{- with ($root.Values.restore | default dict).from }}
- name: ENTRYPOINT_RESTORE_FROM
  value: {{ . | quote }}
{{ include "valkey.storeEnvironment" $root }}
{{- end }}
{{- if and (eq .role "replica") (include "valkey.failover" $root) $values.lastResort }}
- name: ENTRYPOINT_PRIORITY
  value: "0"
{{- end }}
{{- end -}}

{{/* valkey.externalEnvironment: the server outside, for the pod that follows it */}}
{{- define "valkey.externalEnvironment" -}}
{{- $external := .Values.externalMaster -}}
{{- $host := contains ":" $external.host | ternary (printf "[%s]" $external.host) $external.host -}}
- name: ENTRYPOINT_EXTERNAL_MASTER
  value: {{ printf "%s:%d" $host ($external.port | default 6379 | int) | quote }}
{{- if gt (int $external.shards) 1 }}
- name: ENTRYPOINT_EXTERNAL_SHARDS
  value: {{ $external.shards | int | quote }}
{{- end }}
{{- with $external.username }}
- name: ENTRYPOINT_EXTERNAL_USERNAME
  value: {{ . | quote }}
{{- end }}
{{- if include "valkey.externalSecret" . }}
- name: ENTRYPOINT_EXTERNAL_PASSWORD_FILE
  value: /run/secrets/external/password
{{- end }}
{{- if include "valkey.externalTlsSecret" . }}
- name: ENTRYPOINT_EXTERNAL_CA_FILE
  value: {{ $external.tls.certCAFilename | default "ca.crt" | printf "/run/secrets/external-tls/%s" | quote }}
- name: ENTRYPOINT_EXTERNAL_TLS_NAMES
  value: {{ $external.tls.serverName | default (include "valkey.externalNames" .) | quote }}
{{- end }}
{{- end -}}

{{/*
valkey.externalNames: the names of the server outside, by comma. Within the cluster a Service has a short name, and its
certificate often only the full one.
*/}}
{{- define "valkey.externalNames" -}}
{{- $host := .Values.externalMaster.host -}}
{{- $names := list $host -}}
{{- if not (regexMatch ":|^[0-9.]+$" $host) -}}
{{- $domain := .Values.clusterDomain | default "cluster.local" -}}
{{- range $search := list (include "valkey.domain" .) (printf "svc.%s" $domain) $domain -}}
{{- $names = append $names (printf "%s.%s" (trimSuffix "." $host) $search) -}}
{{- end -}}
{{- end -}}
{{- join "," $names -}}
{{- end -}}

{{/* valkey.replicaVolumes: whether a pod other than the one that begins as master has a volume: `true` or `false` */}}
{{- define "valkey.replicaVolumes" -}}
{{- if eq .Values.architecture "cluster" -}}
{{- .Values.cluster.persistence.enabled -}}
{{- else -}}
{{- $masters := and .Values.master.persistence.enabled (gt (int .Values.master.replicaCount) 1) -}}
{{- and (eq .Values.architecture "replication") (or $masters .Values.replica.persistence.enabled) | ternary "true" "false" -}}
{{- end -}}
{{- end -}}

{{/* valkey.mastershipEnvironment: the entrypoint's settings where mastership moves */}}
{{- define "valkey.mastershipEnvironment" -}}
{{- $proxy := .Values.proxy | default dict -}}
{{- $timeouts := .Values.timeouts | default dict -}}
{{- $failover := .Values.failover | default dict -}}
{{- $durability := .Values.durability | default "async" -}}
{{- $failback := include "valkey.failback" . -}}
- name: ENTRYPOINT_PROXY_ADDRESS
  value: {{ include "valkey.proxyPort" . | printf ":%s" | quote }}
- name: ENTRYPOINT_PROXY_HOLD_TIMEOUT
  value: {{ $timeouts.hold | default "5s" | quote }}
- name: ENTRYPOINT_PROXY_MAX_CONNECTIONS
  value: {{ int ($proxy.maxConnections | default 10000) | quote }}
{{- if eq ($proxy.readFrom | default "master") "replica" }}
- name: ENTRYPOINT_PROXY_MAX_STALENESS
  value: {{ $timeouts.staleReads | default "3s" | quote }}
{{- end }}
- name: ENTRYPOINT_DURABILITY
  value: {{ $durability }}
{{- if eq $durability "replicated" }}
- name: ENTRYPOINT_DURABILITY_TIMEOUT
  value: {{ $timeouts.durability | default "2s" | quote }}
{{- end }}
- name: ENTRYPOINT_FAILBACK
  value: {{ $failback }}
{{- if and (eq $failback "auto") (ne .Values.architecture "cluster") }}
- name: ENTRYPOINT_FAILBACK_AFTER
  value: {{ $timeouts.failback | default "60s" | quote }}
{{- end }}
{{- if include "valkey.failover" . }}
- name: ENTRYPOINT_FAILOVER
  value: "true"
- name: ENTRYPOINT_FAILOVER_POLICY
  value: {{ $failover.policy | default "safe" }}
{{- end }}
{{- end -}}

{{/* valkey.sentinelEnvironment: what all pods are told of the Sentinels */}}
{{- define "valkey.sentinelEnvironment" -}}
- name: ENTRYPOINT_SENTINELS_FILE
  value: /etc/valkey/topology/sentinels
- name: ENTRYPOINT_SENTINEL_PORT
  value: {{ include "valkey.sentinelPort" . | quote }}
{{- if include "valkey.tls" . }}
- name: ENTRYPOINT_SENTINEL_TLS_PORT
  value: {{ include "valkey.tlsPort" (dict "root" . "role" "sentinel") | quote }}
{{- end }}
- name: ENTRYPOINT_SENTINEL_NAME
  value: {{ .Values.sentinel.masterSet | default "mymaster" | quote }}
{{- /* Most is counted by the Sentinels themselves: another number of Sentinels restarts none. */}}
{{- with int (.Values.sentinel | default dict).quorum }}
- name: ENTRYPOINT_SENTINEL_QUORUM
  value: {{ . | quote }}
{{- end }}
- name: ENTRYPOINT_SENTINEL_DOWN_AFTER
  value: {{ printf "%dms" (.Values.sentinel.downAfterMilliseconds | default 1500 | int) | quote }}
{{- end -}}

{{/* valkey.extraEnvironment: the user's variables; a number or a boolean becomes a string */}}
{{- define "valkey.extraEnvironment" -}}
{{- $out := list -}}
{{- range . -}}
{{- if hasKey . "value" -}}
{{- $out = append $out (merge (dict "value" (include "valkey.string" .value)) .) -}}
{{- else -}}
{{- $out = append $out . -}}
{{- end -}}
{{- end -}}
{{- toYaml $out -}}
{{- end -}}
