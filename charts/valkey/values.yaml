# Values of the valkey chart. The common ones come first, the rest under "Less common values".
# Unknown keys are refused: `helm valkey lint` shows the line and the fix.
# `make generate` copies the comments that start with "# --" to README.md and values.schema.json.

### Common values ######################################################################################################

# -- `replication` (a master with replicas), `standalone` (one server) or `cluster` (shards, each with replicas)
architecture: replication

# -- The server's image: Valkey, or Redis (`repository: library/redis`). An empty `tag` means the chart's appVersion.
# A `digest` takes precedence over it. `pullSecrets` are for the entrypoint's image too
image:
  registry: docker.io
  repository: valkey/valkey
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

auth:
  # -- Require a password from clients
  enabled: true
  # -- The password. Empty: one is generated and kept. With Argo CD or `helm template`, set this or `existingSecret`
  password: ""
  # -- Your own Secret with the password (may be a template). Running pods pick up changes
  existingSecret: ""
  # -- Key of the password in the Secret
  existingSecretPasswordKey: valkey-password
  rotation:
    # -- How long the old password stays valid after a change. `0s` revokes it at once, and closes its connections
    overlap: 1h
  acl:
    # -- More [users](https://github.com/helm-valkey/helm-valkey/blob/main/docs/users.md), or other rights for `default`
    users: []
    # -- Secret with the passwords of these users, and optionally an ACL file (may be a template)
    existingSecret: ""
    # -- Key of that ACL file
    existingSecretACLKey: users.acl
  # -- Pods authenticate to each other with the token of a service account without rights. Where such tokens are not
  # allowed: your own Secret with a random text under the key `token` (may be a template)
  existingKeySecret: ""

# -- Resources of the server's container. Empty: requests of 100m CPU and 256Mi. A memory limit also sets `maxmemory`
resources: {}
# -- Lines of valkey.conf for master and replicas. Directives that the chart sets itself are refused
commonConfiguration: ""
# -- What is written to disk: `aof` (every write, synced once a second), `rdb` (snapshots) or `none`.
# `master.persistenceMode` and `replica.persistenceMode` override it. Replicas without volumes have `none`
persistenceMode: aof

# -- The volume claims (merged). Also takes `labels`, `annotations` and `selector`, which can't be changed later.
# Pods without a claim get an `emptyDir` with `sizeLimit` and `medium`
persistence:
  # -- Size of each volume
  size: 8Gi
  # -- Storage class. `-`: none. Empty: `global.defaultStorageClass`, or the cluster's default
  storageClass: ""
  # -- Access modes of the claims
  accessModes: [ReadWriteOnce]
  # -- Size limit of the `emptyDir`. Empty: none
  sizeLimit: 8Gi

# The pod that starts as master. Settings for all pods, such as `resources`, can also be set for one role: under
# `master`, `replica`, `cluster` or `sentinel`. They replace the general ones, or add to them where it says "merged".
master:
  # -- Whether the data is on a volume. Also takes `existingClaim` (for one pod; may be a template) and `dataSource`
  persistence: {enabled: true}
  # -- Configuration of these pods, read after `commonConfiguration`
  configuration: ""
  service:
    # -- `proxy`: clients reach the current master through any pod, and don't notice restarts. `direct`: clients connect
    # to the first master pod; no failover, and no writes while it restarts. Standalone is always `direct`
    routing: proxy
  # -- Whether this pod becomes master again after a failover or restart: `auto` or `never`. Always `never` with
  # several such pods, and with failover but no volume
  failback: auto
  # -- Number of pods with these settings. Only one of them is master at a time. More than 1 needs `sentinel.enabled`
  replicaCount: 1

replica:
  # -- Number of replicas. Changing it restarts no pod
  replicaCount: 2
  # -- As `master.persistence`. Off by default, because a new replica copies the data from the master
  persistence: {enabled: false}
  # -- Configuration of these pods, read after `commonConfiguration`
  configuration: ""
  # -- Make a replica master only while no `master` pod has the data
  lastResort: false
  autoscaling:
    # -- Create a HorizontalPodAutoscaler, which scales between `replica.replicaCount` and `maxReplicas`
    enabled: false
    # -- Maximum number of replicas
    maxReplicas: 5
    # -- (int) Target CPU usage of each replica, in percent of its request
    targetCPU: ""
    # -- (int) Target operations per second of each replica. Needs `valkey_ops_per_second` in the custom metrics API
    targetOperations: ""

# Sentinels run in their own pods. You only need them for clients that ask Sentinels for the master.
sentinel:
  # -- Run Sentinels. Needs failover and a second server. With only two servers, the Sentinel pods vote too
  enabled: false
  # -- Name of the master that clients ask for
  masterSet: mymaster
  # -- Number of Sentinels
  replicaCount: 3
  # -- How many Sentinels `SENTINEL CKQUORUM` asks for. 0: a majority
  quorum: 0
  # -- Give clients host names instead of IP addresses, for clients that check certificates or remember addresses
  announceHostnames: false
  # -- Milliseconds without an answer until Sentinels report a server as down, at least 1500
  downAfterMilliseconds: 1500
  # -- Resources of Sentinel's container. Empty: requests of 20m CPU and 32Mi
  resources: {}
  # -- Volumes for the Sentinels' state. Without one, a new Sentinel learns it from the others
  persistence: {enabled: false, size: 64Mi, sizeLimit: 64Mi}

# -- The Services for clients (merged): `master.service` for writes, `replica.service` for reads, `sentinel.service`
# and `cluster.service`. Also takes these fields of a Service: `labels`, `clusterIP`, `loadBalancerIP`,
# `loadBalancerClass`, `loadBalancerSourceRanges`, `externalTrafficPolicy`, `internalTrafficPolicy`,
# `trafficDistribution`, `sessionAffinity`, `ipFamilyPolicy` and `ipFamilies`
service:
  # -- `ClusterIP`, `NodePort` or `LoadBalancer`. For clients outside the cluster, set only `master.service.type`
  type: ClusterIP
  # -- Ports of the Services
  ports: {valkey: 6379, sentinel: 26379}
  # -- Fixed node ports. Each Service needs its own, as in `master.service.nodePorts.valkey`
  nodePorts: {valkey: "", sentinel: ""}
  # -- Annotations of the Services
  annotations: {}
  # -- Annotations of the headless Services, which give the pods their host names
  headless: {annotations: {}}

metrics:
  # -- Create a Service for the metrics, and let Prometheus through the NetworkPolicy
  enabled: false
  # -- A ServiceMonitor. Prometheus finds it by `labels`. Also takes `namespace`, `annotations`, `scrapeTimeout`,
  # `jobLabel`, `honorLabels`, `targetLabels`, `relabelings`, `metricRelabelings` and `sampleLimit`
  serviceMonitor:
    enabled: false
    labels: {}
    interval: ""
    podTargetLabels: [app.kubernetes.io/component]
  # -- A PodMonitor instead. It has the settings of the ServiceMonitor, unless you set them here
  podMonitor: {enabled: false}
  prometheusRule:
    # -- Create [alerts with runbooks](https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#alerts)
    enabled: false
    # -- Namespace of the PrometheusRule. Empty: the release's namespace
    namespace: ""
    # -- Labels by which Prometheus finds it
    labels: {}
    # -- When to alert: memory as a fraction of `maxmemory`, days until a certificate expires, hours since a backup
    thresholds: {memory: 0.9, certificateDays: 7, backupHours: 48}
    # -- Names of alerts to disable, such as `ValkeyRestarted`
    disabled: []
    # -- More rules
    rules: []
  # -- A ConfigMap with a dashboard. Grafana's sidecar finds it by `labels`. Also takes `namespace` and `annotations`
  dashboard: {enabled: false, labels: {grafana_dashboard: "1"}}
  # -- The metrics Service. Also takes `labels`, `annotations`, `ipFamilyPolicy` and `ipFamilies`
  service: {ports: {http: 9121}}
  # -- Also export the metrics under redis_exporter's names, for existing dashboards and alerts
  redisExporterNames: false

# -- Labels of the nodes that may run the pods
nodeSelector: {}
# -- Taints that the pods tolerate
tolerations: []
# -- Keep the pods of a release or shard on different nodes: `soft`, `hard` or empty (off)
podAntiAffinityPreset: soft
# -- Affinity, instead of the preset. A `podAntiAffinity` term without `labelSelector` selects the release or shard
affinity: {}
# -- Priority class of the pods
priorityClassName: ""
# -- Labels of the pods (merged)
podLabels: {}
# -- Annotations of the pods (merged)
podAnnotations: {}
# -- Replaces `<release>-<chart>` in the names of all objects
fullnameOverride: ""

### Less common values #################################################################################################

## Shards, failover and durability
# With `architecture: cluster`. `master` and `replica` have no effect then.
cluster:
  # -- Number of shards: 3 or more, or 1. Each has a master and its share of the keys
  shards: 3
  # -- Number of replicas in each shard. Changing it restarts no pod
  replicasPerShard: 1
  # -- Whether the data is on volumes. Without one, a new pod copies it from its shard's master
  persistence: {enabled: true}
  # -- Move the data of a release with one master into shards: set this first, and `architecture` in the next upgrade
  grow: false
failover:
  # -- Elect a new master when the master is lost. `false`: writes wait until its pod is back. Surviving the loss of a
  # node takes two replicas, or one and Sentinels. No effect with standalone, `routing: direct` or `externalMaster`
  enabled: true
  # -- If pods that may hold newer data don't answer: `safe` waits for them, `available` goes on after
  # `timeouts.missingPods`, even with an empty master. A network partition can then lead to two masters
  policy: safe
# -- When a write is acknowledged: `async` (the master has it) or `replicated` (replicas have it too, so it survives
# the loss of any one pod). `replicated` needs `master.service.routing: proxy`
durability: async
# -- With `durability: replicated`: how many replicas confirm each write (0: half of them, at least 1). Without
# failover: how many must be in sync for the master to accept writes
minReplicasToWrite: 0
# The write endpoint, in every pod.
proxy:
  # -- Which server answers reads: `master` or `replica`. A connection always sees its own writes
  readFrom: master
  # -- How many clients one pod serves at the same time
  maxConnections: 10000
timeouts:
  # -- How long a command waits for a master, and how long a stopping pod lets clients finish
  hold: 5s
  # -- With `durability: replicated`: how long a write waits for replicas before it gets an error
  durability: 2s
  # -- How long an election waits for pods that don't answer. With `failover.policy: safe` it may wait longer
  missingPods: 30s
  # -- With `master.failback: auto`: how long all pods must be in sync before mastership moves back
  failback: 60s
  # -- A replica that is further behind is not ready, and doesn't count as a copy of the data
  replicaLag: 10s
  # -- With `proxy.readFrom: replica`: a replica that is further behind answers no reads
  staleReads: 3s

## TLS and network
tls:
  # -- Encrypt connections. Needs `tls.certManager`, `tls.existingSecret` or `tls.autoGenerated`
  enabled: false
  # -- Get the certificate from cert-manager. `issuerRef` has `name`, `kind` and `group`. `extraDnsNames` are more names
  # of the servers, such as a load balancer's. Also takes `duration` (default: 90 days) and `renewBefore`
  certManager: {enabled: false, issuerRef: {}, extraDnsNames: []}
  # -- Generate a certificate for ten years. Argo CD and `helm template` can't keep it
  autoGenerated: false
  # -- Your own Secret with the certificate (may be a template)
  existingSecret: ""
  # -- Key of the certificate in that Secret
  certFilename: tls.crt
  # -- Key of the private key in that Secret
  certKeyFilename: tls.key
  # -- Key of the CA certificate in that Secret. It may be missing if `image` has that CA
  certCAFilename: ca.crt
  # -- Also accept connections without TLS, while clients change to port 6390 and TLS
  plaintext: false
  # -- Client certificates: `no`, `optional` (checked if a client has one) or `yes` (required)
  authClients: "no"
  # -- Field of a client certificate that names the user, who then needs no password: `CN` or `URI`. Empty: none
  authClientsUser: ""
networkPolicy:
  # -- Create NetworkPolicies. They keep other pods away from the control port, unless a service mesh tunnels it
  enabled: true
  # -- Let all pods connect as clients. `false`: only the release's, and those with `<fullname>-client: "true"`
  allowExternal: true
  # -- With `allowExternal: false`: also let pods in namespaces with these labels connect
  ingressNSMatchLabels: {}
  # -- With `allowExternal: false`: only these pods of those namespaces. Empty: all
  ingressNSPodMatchLabels: {}
  # -- Who may read the metrics. The keys mean the same as for clients. Probes always work
  metrics: {allowExternal: true, ingressNSMatchLabels: {}, ingressNSPodMatchLabels: {}}
  # -- Let the pods connect anywhere. `false`: only to DNS and to each other
  allowExternalEgress: true
  # -- More ingress rules
  extraIngress: []
  # -- More egress rules
  extraEgress: []
externalAccess:
  # -- Give each pod a load balancer and a host name in this domain, for Sentinel or cluster clients outside Kubernetes
  domain: ""
serviceBindings:
  # -- Create a Secret with host, port, user, password and URI (see [servicebinding.io](https://servicebinding.io))
  enabled: false
# -- Ports of the containers. `proxy` is the write endpoint, `http` serves probes and metrics, pods talk to each other
# on `control`, and servers of shards on `bus`. The two for TLS are also ports of the Services
containerPorts:
  valkey: 6379
  proxy: 6380
  http: 9121
  control: 9122
  sentinel: 26379
  bus: 16379
  valkeyTls: 6390
  sentinelTls: 26390

## Backups and migration
backup:
  # -- Create a CronJob that backs up the data. `helm valkey backup` runs it at any time
  enabled: false
  # -- Cron schedule, in the time zone of the cluster (usually UTC)
  schedule: 0 3 * * *
  # -- How many backups to keep. 0: all
  keep: 7
  # -- Fail if the Secret has no `BACKUP_PASSPHRASE`. If it has that key, backups are always encrypted
  encrypt: false
  # -- Test each backup: the job loads it into a throw-away server. It then gets the `resources` of a server
  verify: false
  # -- Copy every write to the bucket, to restore any second of the last `hours`. Adds one pod. Not with shards
  archive: {enabled: false, hours: 24, resources: {requests: {cpu: 50m, memory: 128Mi}}}
  s3:
    # -- Name of the bucket
    bucket: ""
    # -- URL of the S3 endpoint, such as `https://minio.example.com:9000`. Empty: AWS
    endpoint: ""
    # -- Region of the bucket. Empty: `us-east-1`
    region: ""
    # -- Folder in the bucket. Each release needs its own. Empty: `<namespace>/<fullname>`
    prefix: ""
    # -- Secret with `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY` (may be a template). Empty: Workload Identity
    existingSecret: ""
  # -- Google Cloud Storage instead, with keys as for `s3`. The Secret holds an HMAC key
  gcs: {bucket: "", prefix: "", existingSecret: ""}
  # -- Azure Blob Storage instead. `endpoint` is the URL of the storage account. The Secret holds `AZURE_STORAGE_KEY`
  azure: {endpoint: "", container: "", prefix: "", existingSecret: ""}
  # -- Resources of the container that makes a backup
  resources: {requests: {cpu: 100m, memory: 64Mi}}
restore:
  # -- Backup to restore if no pod has data: `latest`, a name or a time. From another release: `<namespace>/<fullname>/latest`
  from: ""
# Copy the data of a server outside this release. The release accepts no writes until `helm valkey promote`. Remove
# these values in the first upgrade after that: failover starts then. A release with its own data never copies.
externalMaster:
  # -- Host name or address of the server to take over from. Empty: none
  host: ""
  # -- Port of that server
  port: 6379
  # -- If that server is in a cluster: the number of its masters
  shards: 1
  # -- User to log in as. It needs `PSYNC`, `REPLCONF`, `PING`, `INFO`, `CONFIG`, `CLIENT`, `PUBSUB NUMSUB` and
  # `CLUSTER NODES`. Empty: the default user
  username: ""
  # -- Password of that server. Empty: none
  password: ""
  # -- Secret with the password, instead of `externalMaster.password` (may be a template)
  existingSecret: ""
  # -- Key of the password in that Secret
  existingSecretPasswordKey: password
  tls:
    # -- Secret with the CA of that server, if it uses TLS (may be a template). Needs `tls.enabled`
    existingSecret: ""
    # -- Key of the CA certificate in that Secret
    certCAFilename: ca.crt
    # -- Name or IP address in its certificate. Empty: `host`. `*`: any server with a certificate of that CA is trusted
    serverName: ""

## Server
# -- Which server is in the image: `auto` (detect it), `valkey` or `redis`
engine: auto
# -- `maxmemory` in percent of the memory limit, unless your configuration sets it. The rest is for buffers. 0: none
maxmemoryPercent: 75
# -- ConfigMap with the key `valkey.conf`, instead of `commonConfiguration` (may be a template).
# `master.existingConfigmap` and `replica.existingConfigmap` replace these roles' `configuration`
existingConfigmap: ""
# -- Secret with the key `valkey.conf`, read after all other configuration (may be a template)
existingConfigSecret: ""
# -- Stop all pods and keep their volumes, until this is `false` again. Refused if the data is only in memory
hibernate: false
# The chart's own program, and the first process in each pod. An init container copies it there.
entrypoint:
  # -- The entrypoint's image. An empty `tag` means the chart's version. A `digest` takes precedence over it
  image:
    registry: ghcr.io
    repository: helm-valkey/entrypoint
    tag: ""
    digest: ""
    pullPolicy: IfNotPresent
  # -- Resources of the init container
  resources: {requests: {cpu: 10m, memory: 16Mi}}
  # -- Log level: `debug`, `info`, `warn` or `error`
  logLevel: info

## Pods
# Each of these can also be set under `master`, `replica`, `cluster` or `sentinel`.
# -- Spread the pods evenly over nodes and zones: `soft`, `hard` or empty (off)
topologySpreadPreset: soft
# -- Topology spread constraints, instead of the preset. One without `labelSelector` selects the release or shard
topologySpreadConstraints: []
# -- Runtime class of the pods
runtimeClassName: ""
# -- Scheduler of the pods
schedulerName: ""
# -- A PodDisruptionBudget for each StatefulSet (merged). `minAvailable` replaces `maxUnavailable`; both take a number
# or a percentage. Also takes `unhealthyPodEvictionPolicy`
pdb: {create: true, maxUnavailable: 1, minAvailable: ""}
# -- Security context of the pods (merged). `enabled: false` leaves it out
podSecurityContext:
  enabled: true
  runAsNonRoot: true
  runAsUser: 999
  runAsGroup: 999
  fsGroup: 999
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
# -- Security context of the chart's containers (merged). `enabled: false` leaves it out
containerSecurityContext:
  enabled: true
  allowPrivilegeEscalation: false
  privileged: false
  readOnlyRootFilesystem: true
  runAsNonRoot: true
  runAsUser: 999
  runAsGroup: 999
  capabilities: {drop: [ALL]}
  seccompProfile: {type: RuntimeDefault}
serviceAccount:
  # -- Create a service account. With `master.serviceAccount.create` the master's pods get their own
  create: true
  # -- Its name. Empty: generated if `create` is set, otherwise `default`
  name: ""
  # -- Its annotations
  annotations: {}
  # -- Mount its token into the pods. The chart doesn't need it
  automountServiceAccountToken: false
# -- More environment variables of the server's container
extraEnvVars: []
# -- ConfigMap whose entries become environment variables (may be a template)
extraEnvVarsCM: ""
# -- Secret whose entries become environment variables (may be a template)
extraEnvVarsSecret: ""
# -- More volumes of the pods
extraVolumes: []
# -- More mounts of the server's container
extraVolumeMounts: []
# -- More init containers, after the entrypoint's
initContainers: []
# -- More containers
sidecars: []
# -- Lifecycle hooks of the server's container
lifecycleHooks: {}
# -- Entries for the pods' /etc/hosts
hostAliases: []
# -- Wait for the server to start (merged). It has `periodSeconds` × `failureThreshold` to load its data
startupProbe: {enabled: true, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 180}
# -- Restart the server if it hangs (merged). Problems with replication never cause a restart
livenessProbe: {enabled: true, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 3}
# -- Send clients to a pod only while it can serve them (merged). A replica has to be within `timeouts.replicaLag`
readinessProbe: {enabled: true, periodSeconds: 1, timeoutSeconds: 2, failureThreshold: 2}
# -- Your own probe, instead of `startupProbe`
customStartupProbe: {}
# -- Your own probe, instead of `livenessProbe`
customLivenessProbe: {}
# -- Your own probe, instead of `readinessProbe`
customReadinessProbe: {}
# -- (int) Seconds that a pod has to stop. Empty: 600 (60 without the proxy, 30 for Sentinels). A pod usually stops
# within seconds. It only stays longer while another pod is missing, so that a broken rollout costs you one pod
terminationGracePeriodSeconds: ""
# -- Labels of the StatefulSets (merged)
labels: {}
# -- Annotations of the StatefulSets (merged)
annotations: {}
# -- How the StatefulSets replace their pods
updateStrategy: {type: RollingUpdate}
# -- `Retain` or `Delete` the claims when a StatefulSet is deleted or scaled down (merged)
persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}

## Names, labels and umbrella charts
# -- Replaces the chart's name in the names of all objects
nameOverride: ""
# -- Namespace of all objects. Empty: the release's namespace
namespaceOverride: ""
# -- DNS domain of the cluster, for the names that clients are told. Pods find each other without it
clusterDomain: cluster.local
# -- Labels on every object and pod
commonLabels: {}
# -- Annotations on every object except pods, which would restart
commonAnnotations: {}
# -- More objects to create: a list of objects, or of strings, which are rendered as templates
extraDeploy: []
# -- For umbrella charts: their `Chart.yaml` can name it as the `condition` of this dependency
enabled: true
global:
  # -- Registry to use instead of `image.registry` and `entrypoint.image.registry`
  imageRegistry: ""
  # -- Names of image pull Secrets, in addition to `image.pullSecrets`
  imagePullSecrets: []
  # -- Storage class of every volume claim that doesn't set its own. Bitnami's `global.storageClass` works too
  defaultStorageClass: ""
  compatibility:
    openshift:
      # -- Let the platform choose user and groups: `auto` (on OpenShift), `force` or `disabled`
      adaptSecurityContext: auto
