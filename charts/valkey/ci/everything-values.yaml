# Every other field of a role at least once, with numbers and booleans as strings.
nameOverride: kv
fullnameOverride: kv-everything
namespaceOverride: other
clusterDomain: cluster.example.org
commonLabels:
  team: 42
  # valkey-lint: ignore=VK017 because the chart has to quote such labels
  on: true
commonAnnotations:
  cost-center: 1000000
image:
  digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
  tag: 9.1.2
entrypoint:
  image:
    registry: ""
    repository: mine/entrypoint
    tag: v1
    pullPolicy: Always
  logLevel: debug
auth:
  password: "päss \"word\" {{ not a template }}"
commonConfiguration: |
  # {{ not a template }}
  maxmemory 1gb
master: &role
  configuration: |
    maxclients 20000
  extraEnvVars:
    - name: NUMBER
      value: 1000000
    - name: "YES"
      value: true
    - name: FIELD
      valueFrom:
        fieldRef:
          fieldPath: spec.nodeName
  extraEnvVarsCM: "{{ .Release.Name }}-env"
  extraEnvVarsSecret: env
  resources:
    requests:
      cpu: 1
      memory: 2Gi
    limits:
      memory: 2Gi
  startupProbe:
    failureThreshold: 900
  livenessProbe:
    enabled: false
  customReadinessProbe:
    exec:
      command: [/opt/entrypoint/entrypoint, check, ready]
  lifecycleHooks:
    preStop:
      sleep:
        seconds: 1
  persistence:
    # valkey-lint: ignore=VK150 because everything is given here, what is switched off as well
    selector:
      matchLabels:
        disk: fast
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  labels:
    statefulset: 1
  annotations:
    statefulset: 1
  podLabels:
    pod: 1
  podAnnotations:
    pod: 1.5
  podAntiAffinityPreset: hard
  topologySpreadConstraints:
    - maxSkew: 2
      topologyKey: topology.kubernetes.io/region
      whenUnsatisfiable: DoNotSchedule
  nodeSelector:
    disk: 1
  tolerations:
    - key: dedicated
      operator: Exists
      tolerationSeconds: 3000000
      effect: NoExecute
  priorityClassName: high
  runtimeClassName: gvisor
  schedulerName: default-scheduler
  hostAliases:
    - ip: 192.0.2.1
      hostnames: [a.example.org]
  initContainers:
    - name: wait
      image: example.org/wait:1
      securityContext: &restricted
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
  sidecars:
    - name: log
      image: example.org/log:1
      args: ["{{ not a template }}"]
      securityContext: *restricted
  extraVolumes:
    - name: scratch
      emptyDir: {}
  extraVolumeMounts:
    - name: scratch
      mountPath: /scratch
  service:
    labels:
      endpoint: 1
    annotations:
      endpoint: 1
    headless:
      annotations:
        headless: 1
  pdb:
    minAvailable: "0"
replica:
  <<: *role
  replicaCount: 2
  persistenceMode: rdb
  podAntiAffinityPreset: soft
  topologySpreadConstraints: []
  topologySpreadPreset: hard
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: disk
                operator: Exists
  pdb:
    maxUnavailable: 50%
serviceAccount:
  name: robot
  annotations:
    example.org/number: 7
extraDeploy:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: '{{ include "valkey.fullname" . }}-extra'
    data:
      release: "{{ .Release.Name }}"
  - |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: {{ .Release.Name }}-text
    data:
      n: "1"
