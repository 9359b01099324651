id: VK183
title: Too few shards
check: |
  {{- if and (eq .Values.architecture "cluster") (eq (int (dig "shards" 3 (.Values.cluster | default dict))) 2) }}
  cluster.shards: at least 3 are needed: if a master is lost, the others have to be a majority, or the whole cluster counts as down
  {{- end }}
fix: have 3 shards or more; or set architecture to replication, for one master with all data
doc: |
  The servers of a cluster agree by majority on whether the cluster is up. Each master has a
  vote, and each shard has one master. With two shards, the master that is left
  after a loss is no majority, so it refuses commands, too. One shard is a step on the way back to one server.

  If all data fits into one server, `architecture: replication` is simpler, and clients can
  use several keys in one command.
bad:
  - |
    architecture: cluster
    cluster:
      shards: 2 # <- here
good:
  - |
    architecture: cluster
  - |
    architecture: cluster
    cluster:
      shards: 1
  - |
    cluster:
      shards: 2
