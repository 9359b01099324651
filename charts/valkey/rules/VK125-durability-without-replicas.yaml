id: VK125
title: Replicated durability without replicas
check: |
  {{- if and (eq (toString .Values.durability) "replicated") (eq (include "valkey.routing" .) "proxy") (eq (include "valkey.copies" .) "0") }}
  durability: a replica has to confirm each write, and there is none
  {{- end }}
fix: have two replicas or more, or set durability to async
doc: |
  With `durability: replicated`, a write is acknowledged once `minReplicasToWrite`
  replicas have it. If that is 0, half of the replicas must have it, and at least one.
  Without a replica, every write would fail.
bad:
  - |
    durability: replicated # <- here
    replica:
      replicaCount: 0
good:
  - |
    durability: replicated
  - |
    durability: replicated
    minReplicasToWrite: 1
