id: VK306
title: The data stays behind
check: |
  {{- if and .Old.location .New.location }}
  {{- $from := trimPrefix "helm-valkey.github.io/" .Old.location.type }}
  {{- $to := trimPrefix "helm-valkey.github.io/" .New.location.type }}
  {{- $grows := or (include "valkey.grows" .Old) (include "valkey.grows" .New) }}
  {{- $pattern := $grows | empty | ternary "^$" "-(master|shard)$" }}
  {{- if ne (regexReplaceAll $pattern $from "") (regexReplaceAll $pattern $to "") }}
  {{- $fix := "keep architecture, fullnameOverride, nameOverride and namespaceOverride; or install a second release, and copy the data there" }}
  {{- if eq (trimSuffix "-master" $from) (trimSuffix "-shard" $to) }}
  {{- $fix = "take the data along in two upgrades: first keep architecture, and set cluster.grow to true" }}
  {{- end }}
  {{- include "valkey.finding" (list .Old.location "type"
    (printf "the data of this release is in %s, and would stay there: %s starts empty" $from $to)
    (printf "%s; %s" $fix (include "valkey.abandon" .Old.location))
  ) }}
  {{- end }}
  {{- end }}
doc: |
  Pods and volume claims are named after their StatefulSet. With another architecture, another name or in another
  namespace, new pods start with empty volumes. The old pods are removed, with the data in their memory. The old claims
  remain, but no pod uses them.

  Each release has a Secret that names the StatefulSet with its data. Kubernetes refuses to change it, so such an upgrade
  fails with Argo CD and Flux, too. Another number of shards is fine: their keys move. So is
  `architecture: cluster` after an upgrade with `cluster.grow`.
bad:
  - |
    kind: Secret
    metadata:
      name: demo-valkey-data-location
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-master
    # upgraded to
    kind: Secret
    metadata:
      name: demo-valkey-data-location
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-shard
good:
  - |
    kind: Secret
    metadata:
      name: demo-valkey-data-location
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-master
    # upgraded to
    kind: Secret
    metadata:
      name: demo-valkey-data-location
      labels: {helm.sh/chart: valkey-0.2.0, app.kubernetes.io/component: data-location}
    type: helm-valkey.github.io/space/demo-valkey-master
