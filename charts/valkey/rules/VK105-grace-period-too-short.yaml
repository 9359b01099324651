id: VK105
title: The grace period is too short
check: |
  {{- range $role := splitList "," (include "valkey.roles" .) }}
  {{- $needs := include "valkey.stopNeeds" (dict "root" $ "role" $role) | fromJson }}
  {{- $given := get (get $.Values $role | default dict) "terminationGracePeriodSeconds" }}
  {{- if has (toString $given) (list "" "<nil>") }}
  {{- else if lt (int $given) (int $needs.seconds) }}
  {{ $role }}.terminationGracePeriodSeconds: a stop needs {{ int $needs.seconds }} seconds, not {{ int $given }}: {{ $needs.parts }}
  {{- end }}
  {{- end }}
fix: leave it empty; or give more, for large data sets
doc: |
  After the grace period, the kubelet kills whatever is still running. Until then, a pod
  that is master hands over, keeps serving until clients have found other pods, and stops.
  The server saves its data. If there is too little time, clients see errors, acknowledged
  writes may be lost, and the next start has to repair the files.

  The default is 600 seconds. Usually a pod stops within a few seconds, as soon as the
  others are in sync. It only takes longer while another pod is missing. So if a new version
  cannot start, one pod is down and the others keep running, for longer than the 5 minutes
  after which `helm upgrade` gives up by default.

  With `master.service.routing: direct` or `architecture: standalone`, the default is 60
  seconds, because writes wait for that very pod. For Sentinels, which have nothing to hand
  over, it is 30 seconds.
bad:
  - |
    master:
      terminationGracePeriodSeconds: 10 # <- here
  - |
    replica:
      terminationGracePeriodSeconds: 0 # <- here
  - |
    timeouts:
      hold: 1m1500ms
    replica:
      terminationGracePeriodSeconds: 98 # <- here
  - |
    master:
      terminationGracePeriodSeconds: 29 # <- here
      service:
        routing: direct
  - |
    architecture: standalone
    master:
      terminationGracePeriodSeconds: 19 # <- here
  - |
    sentinel:
      enabled: true
      terminationGracePeriodSeconds: 9 # <- here
good:
  - |
    timeouts:
      hold: 1m1500ms
    replica:
      terminationGracePeriodSeconds: 99
  - |
    master:
      terminationGracePeriodSeconds: 300
    replica:
      terminationGracePeriodSeconds: 42
  - |
    master:
      terminationGracePeriodSeconds: 30
      service:
        routing: direct
  - |
    architecture: standalone
    master:
      terminationGracePeriodSeconds: 20
    replica:
      terminationGracePeriodSeconds: 0
  - |
    sentinel:
      enabled: true
      terminationGracePeriodSeconds: 10
