{{/*
Where mastership can be, and what follows from that. The rules in ../rules include these
helpers too, and the plugin evaluates rules without Helm: here is nothing but Sprig's
functions and `include`, over .Values alone. Any value may be null, and the new ones are
when somebody upgrades with `--reuse-values`.
*/}}

{{/* valkey.routing: `proxy` if mastership moves between pods, otherwise `direct` */}}
{{- define "valkey.routing" -}}
{{- $master := .Values.master | default dict -}}
{{- $service := $master.service | default dict -}}
{{- if eq .Values.architecture "standalone" -}}
direct
{{- else if eq .Values.architecture "cluster" -}}
proxy
{{- else -}}
{{- $service.routing | default "proxy" -}}
{{- end -}}
{{- end -}}

{{/* valkey.proxyPort: the port of the write endpoint */}}
{{- define "valkey.proxyPort" -}}
{{- $ports := .Values.containerPorts | default dict -}}
{{- $ports.proxy | default 6380 | int -}}
{{- end -}}

{{/* valkey.busPort: the port on which the servers of a sharded release talk to each other */}}
{{- define "valkey.busPort" -}}
{{- $ports := .Values.containerPorts | default dict -}}
{{- $ports.bus | default 16379 | int -}}
{{- end -}}

{{/* valkey.sentinelPort */}}
{{- define "valkey.sentinelPort" -}}
{{- $ports := .Values.containerPorts | default dict -}}
{{- $ports.sentinel | default 26379 | int -}}
{{- end -}}

{{/* valkey.sentinel: `true`, or nothing. Before the promotion there is no master to tell of */}}
{{- define "valkey.sentinel" -}}
{{- $sentinel := .Values.sentinel | default dict -}}
{{- if and $sentinel.enabled (eq .Values.architecture "replication") (not (include "valkey.external" .)) -}}
true
{{- end -}}
{{- end -}}

{{/* valkey.roles: the roles that have pods, by comma */}}
{{- define "valkey.roles" -}}
{{- if eq .Values.architecture "cluster" -}}
cluster
{{- else -}}
master
{{- if ne .Values.architecture "standalone" -}}
,replica
{{- end -}}
{{- end -}}
{{- if include "valkey.sentinel" . -}}
,sentinel
{{- end -}}
{{- end -}}

{{/* valkey.copies: how many pods there are for replicas: all but the one that is master, in each shard */}}
{{- define "valkey.copies" -}}
{{- $master := .Values.master | default dict -}}
{{- $replica := .Values.replica | default dict -}}
{{- if eq .Values.architecture "standalone" -}}
0
{{- else if eq .Values.architecture "cluster" -}}
{{- int (.Values.cluster | default dict).replicasPerShard -}}
{{- else -}}
{{- max 0 (sub (add (int $master.replicaCount) (int $replica.replicaCount)) 1) -}}
{{- end -}}
{{- end -}}

{{/*
valkey.failover: `true` if the pods elect another master when it is lost, or nothing. The
number of pods is no part of it: another one would restart all of them. Null means yes.
*/}}
{{- define "valkey.failover" -}}
{{- $failover := .Values.failover | default dict -}}
{{- if and (ne (toString $failover.enabled) "false") (eq (include "valkey.routing" .) "proxy") (or (eq .Values.architecture "cluster") (not (include "valkey.external" .))) -}}
true
{{- end -}}
{{- end -}}

{{/*
valkey.readers: the role whose pods the read Service leads to. Without pods of `replica`
the masters are the replicas, all but one, which no label tells from the others: it stays
among them, as a replica's pod does that has become master.
*/}}
{{- define "valkey.readers" -}}
{{- $master := .Values.master | default dict -}}
{{- $replica := .Values.replica | default dict -}}
{{- and (gt (int $master.replicaCount) 1) (eq (int $replica.replicaCount) 0) | ternary "master" "replica" -}}
{{- end -}}

{{/* valkey.externalDomain: the domain in which pods have names outside the cluster; empty: they have none */}}
{{- define "valkey.externalDomain" -}}
{{- (.Values.externalAccess | default dict).domain | default "" -}}
{{- end -}}

{{/* valkey.external: `true` if the release takes over the data of a server outside, or nothing */}}
{{- define "valkey.external" -}}
{{- $external := .Values.externalMaster | default dict -}}
{{- if $external.host -}}
true
{{- end -}}
{{- end -}}

{{/* valkey.growing: `true` if the release has one master, and the pods of its future shards, or nothing */}}
{{- define "valkey.growing" -}}
{{- if and (.Values.cluster | default dict).grow (ne .Values.architecture "cluster") -}}
true
{{- end -}}
{{- end -}}

{{/* valkey.follows: dict "root" "role", and "shard": `true` if these pods are told of the server outside, or nothing */}}
{{- define "valkey.follows" -}}
{{- $shards := (.root.Values.externalMaster | default dict).shards | default 1 | int -}}
{{- if or (eq .role "master") (and (eq .role "cluster") (lt (int .shard) $shards)) -}}
{{- include "valkey.external" .root -}}
{{- end -}}
{{- end -}}

{{/*
valkey.confirms: how many replicas confirm a write with `durability: replicated`. The
entrypoint counts them in the same way.
*/}}
{{- define "valkey.confirms" -}}
{{- int .Values.minReplicasToWrite | default (max 1 (div (int (include "valkey.copies" .)) 2)) -}}
{{- end -}}

{{/*
valkey.failback: one of several masters is no better than the others; nor is the master's pod
with failover, unless it has a volume.
*/}}
{{- define "valkey.failback" -}}
{{- $master := eq .Values.architecture "cluster" | ternary .Values.cluster .Values.master | default dict -}}
{{- $persistence := $master.persistence | default dict -}}
{{- if and (include "valkey.failover" .) (not $persistence.enabled) -}}
never
{{- else if and (include "valkey.sentinel" .) (gt (int $master.replicaCount) 1) -}}
never
{{- else -}}
{{- $master.failback | default "auto" -}}
{{- end -}}
{{- end -}}

{{/* valkey.milliseconds: a duration as Go writes it → its milliseconds. Of Sprig's functions only dateModify reads one */}}
{{- define "valkey.milliseconds" -}}
{{- $start := toDate "2006-01-02" "2000-01-01" -}}
{{- $span := (dateModify . $start).Sub $start -}}
{{- $span.Milliseconds -}}
{{- end -}}

{{/* valkey.seconds: a duration as Go writes it → its seconds, rounded up */}}
{{- define "valkey.seconds" -}}
{{- div (add (include "valkey.milliseconds" . | int64) 999) 1000 -}}
{{- end -}}

{{/*
valkey.stopNeeds: dict "root" "role": what a stop of any pod of the role takes at most →
{"seconds": …, "parts": …} as JSON, where the parts are a sentence's. The number of
replicas is no part of it: another one would restart all pods.
*/}}
{{- define "valkey.stopNeeds" -}}
{{- $parts := list -}}
{{- $end := list 15 "to save" -}}
{{- if eq .role "sentinel" -}}
{{- $end = list 5 "to end" -}}
{{- else if eq (include "valkey.routing" .root) "proxy" -}}
{{- $timeouts := .root.Values.timeouts | default dict -}}
{{- $parts = list
  (list 15 "to hand over")
  (list 2 "until clients find other pods")
  (list (include "valkey.seconds" ($timeouts.hold | default "5s")) "for what they began (timeouts.hold)")
-}}
{{- else if ne .root.Values.architecture "standalone" -}}
{{- $parts = list (list 10 "for replicas to catch up") -}}
{{- end -}}
{{- $parts = concat $parts (list $end (list 5 "to spare")) -}}
{{- $seconds := 0 -}}
{{- $words := list -}}
{{- range $parts -}}
{{- $seconds = add $seconds (index . 0 | int) -}}
{{- $words = append $words (printf "%v %s" (index . 0) (index . 1)) -}}
{{- end -}}
{{- dict "seconds" $seconds "parts" (printf "%s and %s" (initial $words | join ", ") (last $words)) | toJson -}}
{{- end -}}

{{/*
valkey.gracePeriod: dict "root" "role" "values": seconds, as given, or as many as pay off: a pod whose
mastership can move stays while others are missing (rules/VK105-grace-period-too-short.yaml).
*/}}
{{- define "valkey.gracePeriod" -}}
{{- $given := .values.terminationGracePeriodSeconds -}}
{{- if not (has (toString $given) (list "" "<nil>")) -}}
{{- int $given -}}
{{- else if eq .role "sentinel" -}}
30
{{- else if eq (include "valkey.routing" .root) "proxy" -}}
{{- max 600 (int (include "valkey.stopNeeds" . | fromJson).seconds) -}}
{{- else -}}
60
{{- end -}}
{{- end -}}
