id: VK316
title: A step to shards comes too early, or too late
check: |
  {{- $first := .Old.cluster | default dict }}
  {{- if and .Old.location .New.location (hasKey $first "status") }}
  {{- $ready := $first.status.readyReplicas | default 0 | int }}
  {{- $pods := include "valkey.podsIn" $first | int }}
  {{- if and (include "valkey.grows" .Old) (hasSuffix "-shard" .New.location.type) (lt $ready (max 1 $pods)) }}
  {{- include "valkey.finding" (list $first "status.readyReplicas"
    (printf "%d of %d pods of the first shard have the data, and the old pods would be removed" $ready $pods)
    "wait until they are ready. If that never happens, helm valkey status says why. If the release has grown already and was rolled back, go to that revision with helm rollback"
  ) }}
  {{- else if and (hasSuffix "-shard" .Old.location.type) (include "valkey.grows" .New) (gt $ready 0) }}
  {{- include "valkey.finding" (list $first "status.readyReplicas"
    "the shards have the data now, and clients would be sent to the old pods"
    "keep architecture: cluster"
  ) }}
  {{- end }}
  {{- end }}
doc: |
  With `cluster.grow`, the first shard copies the data of the master. The upgrade to `architecture: cluster` removes the old
  pods, which then have only their grace period to hand over. So the copy has to be complete before.

  Once the first shard has taken over, there is no way back to the old pods.
bad:
  - |
    kind: Secret
    metadata:
      name: demo-valkey-data-location-growing
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-master
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-shard-0
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: cluster}
    spec: {replicas: 2}
    status: {readyReplicas: 1}
    # upgraded to
    kind: Secret
    metadata:
      name: demo-valkey-data-location
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-shard
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-shard-0
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: cluster}
    spec: {replicas: 2}
  - |
    kind: Secret
    metadata:
      name: demo-valkey-data-location
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-shard
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-shard-0
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: cluster}
    spec: {replicas: 2}
    status: {readyReplicas: 2}
    # upgraded to
    kind: Secret
    metadata:
      name: demo-valkey-data-location-growing
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-master
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-shard-0
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: cluster}
    spec: {replicas: 2}
good:
  - |
    kind: Secret
    metadata:
      name: demo-valkey-data-location-growing
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-master
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-shard-0
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: cluster}
    spec: {replicas: 2}
    status: {readyReplicas: 2}
    # upgraded to
    kind: Secret
    metadata:
      name: demo-valkey-data-location
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-shard
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-shard-0
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: cluster}
    spec: {replicas: 2}
