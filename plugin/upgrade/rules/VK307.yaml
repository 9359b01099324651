title: Fewer replicas than writes need
doc: |
  If replicas have to confirm writes (`minReplicasToWrite`), every write fails while
  there are too few of them. The values are already checked for that. This rule also finds
  what was patched after rendering.
bad:
  - |
    kind: StatefulSet
    metadata:
      name: demo-valkey-master
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: master}
    spec: {template: {spec: {containers: [{name: valkey, env: [{name: ENTRYPOINT_MIN_REPLICAS_TO_WRITE, value: "1"}]}]}}}
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-replica
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: replica}
    spec: {replicas: 2}
    # upgraded to
    kind: StatefulSet
    metadata:
      name: demo-valkey-master
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: master}
    spec: {template: {spec: {containers: [{name: valkey, env: [{name: ENTRYPOINT_MIN_REPLICAS_TO_WRITE, value: "1"}]}]}}}
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-replica
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: replica}
    spec: {replicas: 0}
good:
  - |
    kind: StatefulSet
    metadata:
      name: demo-valkey-master
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: master}
    spec: {template: {spec: {containers: [{name: valkey, env: [{name: ENTRYPOINT_MIN_REPLICAS_TO_WRITE, value: "1"}]}]}}}
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-replica
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: replica}
    spec: {replicas: 2}
    # upgraded to
    kind: StatefulSet
    metadata:
      name: demo-valkey-master
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: master}
    spec: {template: {spec: {containers: [{name: valkey, env: [{name: ENTRYPOINT_MIN_REPLICAS_TO_WRITE, value: "1"}]}]}}}
    ---
    kind: StatefulSet
    metadata:
      name: demo-valkey-replica
      labels: {helm.sh/chart: valkey-0.1.0, app.kubernetes.io/component: replica}
    spec: {replicas: 1}
