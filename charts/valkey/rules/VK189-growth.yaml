id: VK189
title: What keeps a release from growing into shards
check: |
  {{- if include "valkey.growing" . }}
  {{- $master := .Values.master | default dict }}
  {{- $fields := list "type" "ports" "nodePorts" "clusterIP" "loadBalancerIP" "annotations" }}
  {{- if not (include "valkey.failover" .) }}
  cluster.grow: the old pods and the first shard have to elect their master together. That needs architecture replication, failover and the write endpoint, and no externalMaster
  {{- else if include "valkey.sentinel" . }}
  sentinel.enabled: shards have no Sentinels. Send their clients to the write endpoint first
  {{- end }}
  {{- if not (dig "persistence" "enabled" true $master) }}
  master.persistence.enabled: if the first shard can't take over, only a volume keeps the data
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
good:
  - |
    cluster:
      grow: true
  - |
    cluster:
      grow: true
    service:
      type: NodePort
