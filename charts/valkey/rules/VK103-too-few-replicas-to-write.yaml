id: VK103
title: Writes need more replicas than there are
check: |
  {{- $need := int .Values.minReplicasToWrite }}
  {{- $have := int (include "valkey.copies" .) }}
  {{- if gt $need $have }}
  minReplicasToWrite: writes need {{ $need }} {{ eq $need 1 | ternary "replica" "replicas" }} in sync, and there {{ eq $have 1 | ternary "is" "are" }} {{ eq $have 0 | ternary "none" (toString $have) }}
  {{- end }}
fix: set minReplicasToWrite below the number of replicas, so that one may be away
doc: |
  With fewer in-sync replicas than `minReplicasToWrite`, writes fail. (With failover
  and `durability: async` they don't: the master waits only for replicas that are in sync.) If there are several masters, all but
  the one that accepts writes count as replicas.
bad:
  - |
    minReplicasToWrite: 3 # <- here
  - |
    architecture: standalone
    minReplicasToWrite: 1 # <- here
good:
  - |
    minReplicasToWrite: 1
  - |
    sentinel:
      enabled: true
    master:
      replicaCount: 3
    replica:
      replicaCount: 0
    minReplicasToWrite: 2
