{{/*
The entrypoint's settings. Helpers write them as `NAME: value`, and valkey.variables turns them into
environment variables.
*/}}

{{/*
valkey.defaultSettings: the entrypoint's own defaults, which need no variable. A test in entrypoint/settings
checks them. PERSISTENCE and TLS_PLAINTEXT are always set, because the checks of upgrades read them.
*/}}
{{- define "valkey.defaultSettings" }}
BACKUP_ARCHIVE_HOURS: "24"
BACKUP_ENCRYPT: "false"
BACKUP_KEEP: "7"
BACKUP_STORE: "s3"
BOOTSTRAP_WAIT: "30s"
BUS_PORT: "16379"
CONTROL_ADDRESS: ":9122"
DATA_VOLUME: "false"
DURABILITY: "async"
DURABILITY_TIMEOUT: "2s"
FAILBACK: "auto"
FAILBACK_AFTER: "60s"
FAILOVER_POLICY: "safe"
GRACE_PERIOD: "30s"
HTTP_ADDRESS: ":9121"
LOG_LEVEL: "info"
MAXMEMORY_PERCENT: "75"
MAX_LAG: "10s"
MIN_REPLICAS_TO_WRITE: "0"
PASSWORD_OVERLAP: "1h"
PORT: "6379"
PROXY_HOLD_TIMEOUT: "5s"
PROXY_MAX_CONNECTIONS: "10000"
REPLICA_VOLUMES: "false"
SENTINEL_DOWN_AFTER: "1500ms"
SENTINEL_NAME: "mymaster"
SENTINEL_PORT: "26379"
SENTINEL_QUORUM: "0"
SENTINEL_TLS_PORT: "26390"
TLS_CLIENTS: "no"
TLS_PORT: "6390"
{{ end -}}

{{/* valkey.variables: settings → a container's `env`, sorted, without those that are empty or the default */}}
{{- define "valkey.variables" -}}
{{- $defaults := include "valkey.defaultSettings" . | fromYaml -}}
- {name: ENTRYPOINT_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
- {name: ENTRYPOINT_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
{{- range $name, $value := fromYaml . }}
{{- if and $value (ne $value (get $defaults $name)) }}
- {name: ENTRYPOINT_{{ $name }}, value: {{ quote $value }}}
{{- end }}
{{- end }}
{{- end -}}

{{/* valkey.environment: dict "root" "role" "values": the settings of a role's pods */}}
{{- define "valkey.environment" -}}
{{ include "valkey.podEnvironment" . }}
{{- if eq .role "sentinel" }}
DATA_VOLUME: {{ .values.persistence.enabled | quote }}
BOOTSTRAP_WAIT: {{ (.root.Values.timeouts | default dict).missingPods | quote }}
{{- else }}
{{ include "valkey.serverEnvironment" . }}
{{- end }}
{{- if include "valkey.sentinel" .root }}
{{ include "valkey.sentinelEnvironment" .root }}
{{- end }}
{{- if include "valkey.announceHostnames" . }}
ANNOUNCE_HOST: {{ printf "$(ENTRYPOINT_POD_NAME).%s" (include "valkey.announcedDomain" .) | quote }}
{{- end }}
GRACE_PERIOD: {{ include "valkey.gracePeriod" . | printf "%ss" | quote }}
LOG_LEVEL: {{ .root.Values.entrypoint.logLevel | quote }}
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
ROLE: {{ eq .role "cluster" | ternary "shard" .role }}
CLUSTER_ID: {{ printf "%s/%s" (include "valkey.namespace" $root) $fullname | quote }}
{{- if ne .role "backup" }}
RELEASE: {{ $root.Release.Name | quote }}
{{- end }}
{{- if or (ne $root.Values.architecture "standalone") (eq .role "backup") }}
{{- $first := eq .role "cluster" | ternary (dict "role" "cluster" "shard" .shard) (dict "role" "master") }}
MASTER: {{ include "valkey.podDomainName" (merge (dict "root" $root "ordinal" 0) $first) | quote }}
{{- end }}
{{- if ne $root.Values.architecture "standalone" }}
PEERS_FILE: /etc/valkey/topology/peers
{{- end }}
{{- if and (ne $root.Values.architecture "standalone") (ne .role "backup") }}
PEER_SERVICES: {{ include "valkey.headlessServices" (dict "root" $root "roles" (eq .role "cluster" | ternary (list "cluster") (list "master" "replica"))) | quote }}
{{- end }}
{{- if ne ($root.Values.engine | default "auto") "auto" }}
SERVER: {{ printf "%s-server" $root.Values.engine | quote }}
{{- end }}
PORT: {{ int $root.Values.containerPorts.valkey | quote }}
{{- if eq .role "cluster" }}
BUS_PORT: {{ include "valkey.busPort" $root | quote }}
{{- end }}
HTTP_ADDRESS: {{ printf ":%d" (int $root.Values.containerPorts.http) | quote }}
{{- if and $root.Values.metrics.redisExporterNames (ne .role "sentinel") }}
EXPORTER_NAMES: "true"
{{- end }}
CONTROL_ADDRESS: {{ printf ":%d" (int $root.Values.containerPorts.control) | quote }}
KEY_FILE: /run/secrets/valkey/key
{{- if and $root.Values.auth.enabled (ne .role "backup") }}
PASSWORD_FILE: /run/secrets/valkey/password
PASSWORD_OVERLAP: {{ ($root.Values.auth.rotation | default dict).overlap | quote }}
USERS_FILES: {{ include "valkey.usersFiles" $root | quote }}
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
LOCATION_FILE: {{ printf "/etc/valkey/location/%s" (include "valkey.locationName" $root) | quote }}
{{- if ne $root.Values.architecture "standalone" }}
PREVIOUS_SERVICES: {{ include "valkey.headlessServices" (dict "root" $root "roles" (eq .role "cluster" | ternary (list "master" "replica") (list "cluster"))) | quote }}
{{- end }}
CONFIG_FILES: {{ include "valkey.configFiles" . | quote }}
{{- if not (kindIs "invalid" $root.Values.maxmemoryPercent) }}
MAXMEMORY_PERCENT: {{ int $root.Values.maxmemoryPercent | quote }}
{{- end }}
PERSISTENCE: {{ include "valkey.persistenceMode" . | quote }}
DATA_VOLUME: {{ $values.persistence.enabled | quote }}
REPLICA_VOLUMES: {{ include "valkey.replicaVolumes" $root | quote }}
{{- if and (eq (toString ($root.Values.failover | default dict).policy) "available") (not (include "valkey.failover" $root)) }}
EMPTY_MASTER: start
{{- end }}
BOOTSTRAP_WAIT: {{ $timeouts.missingPods | quote }}
MAX_LAG: {{ $timeouts.replicaLag | quote }}
MIN_REPLICAS_TO_WRITE: {{ int $root.Values.minReplicasToWrite | quote }}
{{- if eq (include "valkey.routing" $root) "proxy" }}
{{ include "valkey.mastershipEnvironment" $root }}
{{- end }}
{{- if include "valkey.follows" . }}
{{ include "valkey.externalEnvironment" $root }}
{{- end }}
{{- with ($root.Values.restore | default dict).from }}
RESTORE_FROM: {{ . | quote }}
{{ include "valkey.storeEnvironment" $root }}
{{- end }}
{{- if and (eq .role "replica") (include "valkey.failover" $root) $values.lastResort }}
PRIORITY: "0"
{{- end }}
{{- end -}}

{{/* valkey.externalEnvironment: the server outside, for the pod that follows it */}}
{{- define "valkey.externalEnvironment" -}}
{{- $external := .Values.externalMaster -}}
{{- $host := contains ":" $external.host | ternary (printf "[%s]" $external.host) $external.host -}}
EXTERNAL_MASTER: {{ printf "%s:%d" $host ($external.port | default 6379 | int) | quote }}
{{- if gt (int $external.shards) 1 }}
EXTERNAL_SHARDS: {{ $external.shards | int | quote }}
{{- end }}
EXTERNAL_USERNAME: {{ $external.username | quote }}
{{- if include "valkey.externalSecret" . }}
EXTERNAL_PASSWORD_FILE: /run/secrets/external/password
{{- end }}
{{- if include "valkey.externalTlsSecret" . }}
EXTERNAL_CA_FILE: {{ $external.tls.certCAFilename | default "ca.crt" | printf "/run/secrets/external-tls/%s" | quote }}
EXTERNAL_TLS_NAMES: {{ $external.tls.serverName | default (include "valkey.externalNames" .) | quote }}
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
PROXY_ADDRESS: {{ include "valkey.proxyPort" . | printf ":%s" | quote }}
PROXY_HOLD_TIMEOUT: {{ $timeouts.hold | quote }}
PROXY_MAX_CONNECTIONS: {{ int ($proxy.maxConnections | default 10000) | quote }}
{{- if eq ($proxy.readFrom | default "master") "replica" }}
PROXY_MAX_STALENESS: {{ $timeouts.staleReads | default "3s" | quote }}
{{- end }}
DURABILITY: {{ $durability }}
{{- if eq $durability "replicated" }}
DURABILITY_TIMEOUT: {{ $timeouts.durability | quote }}
{{- end }}
FAILBACK: {{ $failback }}
{{- if and (eq $failback "auto") (ne .Values.architecture "cluster") }}
FAILBACK_AFTER: {{ $timeouts.failback | quote }}
{{- end }}
{{- if include "valkey.failover" . }}
FAILOVER: "true"
FAILOVER_POLICY: {{ $failover.policy | quote }}
{{- end }}
{{- end -}}

{{/* valkey.sentinelEnvironment: what all pods are told of the Sentinels */}}
{{- define "valkey.sentinelEnvironment" -}}
SENTINELS_FILE: /etc/valkey/topology/sentinels
SENTINEL_PORT: {{ include "valkey.sentinelPort" . | quote }}
{{- if include "valkey.tls" . }}
SENTINEL_TLS_PORT: {{ include "valkey.tlsPort" (dict "root" . "role" "sentinel") | quote }}
{{- end }}
SENTINEL_NAME: {{ .Values.sentinel.masterSet | quote }}
{{- /* With 0 the Sentinels compute the majority themselves, so that changing their number restarts none. */}}
SENTINEL_QUORUM: {{ int .Values.sentinel.quorum | quote }}
SENTINEL_DOWN_AFTER: {{ printf "%dms" (.Values.sentinel.downAfterMilliseconds | default 1500 | int) | quote }}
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
