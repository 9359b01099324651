id: VK189
title: What keeps a release from growing into shards
check: |
  {{- if include "valkey.growing" . }}
  {{- $master := .Values.master | default dict }}
  {{- $fields := list "type" "ports" "nodePorts" "clusterIP" "loadBalancerIP" "loadBalancerClass" "loadBalancerSourceRanges" "externalTrafficPolicy" "internalTrafficPolicy" "annotations" }}
  {{- if not (include "valkey.failover" .) }}
  cluster.grow: the old pods and the first shard have to elect their master together. That needs architecture replication, failover and the write endpoint, and no externalMaster
  {{- else if include "valkey.sentinel" . }}
  sentinel.enabled: shards have no Sentinels. Send their clients to the write endpoint first
  {{- end }}
  {{- if not (dig "persistence" "enabled" true $master) }}
  master.persistence.enabled: if the first shard can't take over, only a volume keeps the data
  {{- end }}
  {{- $copies := include "valkey.copies" . | int }}
  {{- $confirms := div (add $copies 1 (int .Values.cluster.replicasPerShard)) 2 | int }}
  {{- if and (eq (toString .Values.durability) "replicated") (not (int .Values.minReplicasToWrite)) (gt $confirms $copies) }}
  minReplicasToWrite: with the first shard, {{ $confirms }} replicas would have to confirm each write, and only {{ $copies }} have the data at first. Set a number
  {{- end }}
  {{- if (.Values.restore | default dict).from }}
  restore.from: the new shards would begin with that backup
  {{- end }}
  {{- range $field := $fields }}
  {{- $now := dig "service" $field "" $master }}
  {{- if and $now (ne (toJson $now) (dig "service" $field "" $.Values.cluster | toJson)) }}
  master.service.{{ $field }}: with shards, the same Service gets this from cluster.service, which differs
  {{- end }}
  {{- end }}
  {{- end }}
  {{- if and (.Values.cluster | default dict).grow (eq (toString (.Values.failover | default dict).policy) "available") }}
  failover.policy: the old pods or the first shard could elect a master without the others, and without the data
  {{- end }}
fix: change the value in an upgrade of its own, before cluster.grow is set
doc: |
  With `cluster.grow`, the pods of the first shard become replicas of the master. When the old pods are removed, the master
  hands over to one of them, and clients keep their address.
bad:
  - |
    architecture: standalone
    cluster:
      grow: true # <- here
  - |
    cluster:
      grow: true
    sentinel:
      enabled: true # <- here
  - |
    cluster:
      grow: true
    master:
      service:
        type: NodePort # <- here
  - |
    cluster:
      grow: true
    failover:
      policy: available # <- here
good:
  - |
    cluster:
      grow: true
  - |
    cluster:
      grow: true
    service:
      type: NodePort
