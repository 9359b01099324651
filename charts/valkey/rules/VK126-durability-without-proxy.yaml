id: VK126
title: Replicated durability without the proxy
check: |
  {{- if and (eq (toString .Values.durability) "replicated") (eq (include "valkey.routing" .) "direct") }}
  {{- if eq .Values.architecture "standalone" }}
  durability: standalone has no replica that could have a write too
  {{- else }}
  durability: the proxy waits for the replicas, and master.service.routing is direct
  {{- end }}
  {{- end }}
fix: keep architecture replication and master.service.routing proxy; or set durability to async
doc: |
  A server acknowledges a write without waiting for its replicas. It is the proxy at the
  write endpoint that asks whether the replicas have the write too, and holds the reply back
  until they do.
bad:
  - |
    durability: replicated # <- here
    architecture: standalone
  - |
    durability: replicated # <- here
    minReplicasToWrite: 1
    master:
      service:
        routing: direct
good:
  - |
    durability: async
    master:
      service:
        routing: direct
  - |
    durability: replicated
    minReplicasToWrite: 1
