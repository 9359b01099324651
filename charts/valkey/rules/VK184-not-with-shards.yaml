id: VK184
title: What a release with shards cannot have
check: |
  {{- if eq .Values.architecture "cluster" }}
  {{- $master := .Values.master | default dict }}
  {{- if (.Values.sentinel | default dict).enabled }}
  sentinel.enabled: Sentinels tell clients which pod is the master, and each shard has a master of its own
  {{- end }}
  {{- if gt (int $master.replicaCount) 1 }}
  master.replicaCount: each shard has one master, and cluster.shards says how many shards there are
  {{- end }}
  {{- if eq (toString ($master.service | default dict).routing) "direct" }}
  master.service.routing: there is no single pod that has all keys, to which direct could lead
  {{- end }}
  {{- if eq (toString (.Values.proxy | default dict).readFrom) "replica" }}
  proxy.readFrom: the proxy cannot tell yet which replica of a shard is up to date. Cluster clients can read from them
  {{- end }}
  {{- if eq (toString (.Values.failover | default dict).enabled) "false" }}
  failover.enabled: the pods of a shard elect its master, the first one too
  {{- end }}
  {{- end }}
fix: take the value out; or set architecture to replication
doc: |
  With `architecture: cluster`, the keys are spread over several shards. The pods of each
  shard elect its master. Clients find the masters by themselves, or use the write endpoint,
  which finds them for any client.
bad:
  - |
    architecture: cluster
    sentinel:
      enabled: true # <- here
  - |
    architecture: cluster
    master:
      replicaCount: 3 # <- here
  - |
    architecture: cluster
    master:
      service:
        routing: direct # <- here
  - |
    architecture: cluster
    proxy:
      readFrom: replica # <- here
  - |
    architecture: cluster
    failover:
      enabled: false # <- here
good:
  - |
    architecture: cluster
    failover:
      policy: available
