id: VK161
title: A promotion that would be forgotten
check: |
  {{- $master := eq .Values.architecture "cluster" | ternary .Values.cluster .Values.master | default dict }}
  {{- $persistence := $master.persistence | default dict }}
  {{- if and (include "valkey.external" .) (not (dig "enabled" true $persistence)) }}
  externalMaster.host: without a volume the master's pod would not know after a restart that the release was promoted, and could follow the old server again
  {{- end }}
fix: leave externalMaster out, if the old server is a cache whose data may go; or switch master.persistence.enabled on, or cluster.persistence.enabled
doc: |
  When a release is promoted, the master's pod records this on its volume before it accepts
  the first write. Without that record, a restarted pod follows the old server again, and
  replaces its data with that server's. To keep only the data itself off the volume, use
  `persistenceMode: none`.
bad:
  - |
    externalMaster:
      host: old-redis-master # <- here
    master:
      persistence:
        enabled: false
  - |
    architecture: cluster
    externalMaster:
      host: old-redis-master # <- here
    cluster:
      persistence:
        enabled: false
good:
  - |
    architecture: cluster
    externalMaster:
      host: old-redis-master
  - |
    externalMaster:
      host: old-redis-master
    persistenceMode: none
  - |
    master:
      persistence:
        enabled: false
