# What becomes of the values of bitnami/redis in the layout that it had before release 14, and
# that stable/redis had. The parts are explained in bitnami-redis.yaml.
title: bitnami/redis before 14
version: 13.0.2
source: https://github.com/bitnami/charts/tree/4600dcbf1f3bb10490d3381cf2269630b1dc2a4d/bitnami/redis
words: [bitnami, redis]
makes:
  name: redis
  services:
    - {suffix: -master, to: master, in: [standalone, replication]}
    - {suffix: -slave, to: replica, in: [replication]}
    - {to: sentinel, in: [sentinel]}
    - {to: any, in: [sentinel]}
  pod: -node
  headless: -headless
  passwordKey: redis-password
  volume: redis-data
  folders: [/opt/bitnami, /bitnami, /health, /scripts]
  clientLabel: true
  sentinelLogin: [sentinel.usePassword=false]
labels:
  app: [redis]
  release: ["*"]
  role: [master, slave, node]
  chart: ["*"]
together:
  if: [cluster.enabled!=false, sentinel.enabled]
  role: slave
  unread: master
  each: [configmap, disableCommands, extraFlags]
  never: [service, port]
same:
  - global.imagePullSecrets
  - clusterDomain
  - image.{pullPolicy,pullSecrets}
  - sentinel.{masterSet,quorum,downAfterMilliseconds}
  - sentinel.{livenessProbe,readinessProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}
  - sentinel.{extraEnvVars,extraVolumes,extraVolumeMounts}
  - sentinel.service.{type,annotations,labels}
  - serviceAccount.{create,name,annotations}
  - networkPolicy.{enabled,ingressNSMatchLabels,ingressNSPodMatchLabels}
  - metrics.enabled
  - metrics.service.{annotations,labels}
  - metrics.serviceMonitor.{namespace,interval,relabelings,metricRelabelings}
  - tls.enabled
moved:
  networkPolicy.allowExternal: {needs: [networkPolicy.enabled]}
  "metrics.serviceMonitor.enabled": {needs: [metrics.enabled]}
  podDisruptionBudget.minAvailable: {to: [replica.pdb.minAvailable], as: stay, needs: [podDisruptionBudget.enabled]}
  sentinel.enabled: {as: with-replicas}
  global.imageRegistry: {to: [image.registry], as: registry}
  global.storageClass: global.defaultStorageClass
  global.redis.password: {to: [auth.password], yields: [existingSecret]}
  "{nameOverride,fullnameOverride}": {as: beside}
  image.registry: {as: registry, yields: [global.imageRegistry]}
  image.repository: {as: repository}
  image.tag: {as: tag}
  cluster.enabled: {to: [architecture], words: {true: replication, false: standalone}}
  cluster.slaveCount:
    to: [replica.replicaCount]
    as: nodes add 1 if your chart is older than version 11, where the master had a pod of its own
  usePassword: auth.enabled
  password: {to: [auth.password], yields: [global.redis.password, existingSecret]}
  existingSecret: {to: [auth.existingSecret], as: not-empty}
  existingSecretPasswordKey: {to: [auth.existingSecretPasswordKey], as: not-empty}
  redisPort: containerPorts.valkey
  persistence.existingClaim: {to: [master.persistence.existingClaim], as: not-empty}
  configmap: {to: [commonConfiguration], as: configuration}
  "{master,slave}.configmap": {to: ["{master,replica}.configuration"], as: configuration}
  "{master,slave}.disableCommands": {to: [commonConfiguration], as: commands, note: "for both roles, because any pod may become master"}
  "{master,slave}.extraFlags": {to: ["{master,replica}.configuration"], as: flags}
  securityContext: {to: [master.podSecurityContext, replica.podSecurityContext]}
  containerSecurityContext: {to: [master.containerSecurityContext, replica.containerSecurityContext]}
  "{master,slave}.{hostAliases,podLabels,podAnnotations,nodeSelector,tolerations,extraEnvVars,extraVolumes,extraVolumeMounts}":
    "{master,replica}.{hostAliases,podLabels,podAnnotations,nodeSelector,tolerations,extraEnvVars,extraVolumes,extraVolumeMounts}"
  "{master,slave}.{schedulerName,priorityClassName,extraEnvVarsCM,extraEnvVarsSecret}":
    to: ["{master,replica}.{schedulerName,priorityClassName,extraEnvVarsCM,extraEnvVarsSecret}"]
    as: not-empty
  "{master,slave}.affinity": {to: ["{master,replica}.affinity"], as: selectors}
  "{master,slave}.spreadConstraints":
    to: ["{master,replica}.topologySpreadConstraints"]
    as: selectors
  "{master,slave}.{livenessProbe,readinessProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}":
    "{master,replica}.{livenessProbe,readinessProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}"
  "{master,slave}.{customLivenessProbe,customReadinessProbe}":
    to: ["{master,replica}.{customLivenessProbe,customReadinessProbe}"]
    as: probe
  sentinel.{customLivenessProbe,customReadinessProbe}:
    as: probe
  sentinel.{extraEnvVarsCM,extraEnvVarsSecret}: {as: not-empty}
  "{master,slave,sentinel}.resources": "{master,replica,sentinel}.resources"
  "{master,slave}.persistence.{enabled,accessModes,size}": "{master,replica}.persistence.{enabled,accessModes,size}"
  "{master,slave}.persistence.storageClass": {to: ["{master,replica}.persistence.storageClass"], as: not-empty, yields: [global.storageClass]}
  "{master,slave}.persistence.{matchLabels,matchExpressions}":
    to: ["{master,replica}.persistence.selector.{matchLabels,matchExpressions}"]
    as: not-empty
  "{master,slave}.statefulset.{labels,annotations}": "{master,replica}.{labels,annotations}"
  "{master,slave}.statefulset.updateStrategy": "{master,replica}.updateStrategy.type"
  "{master,slave}.statefulset.volumeClaimTemplates.{labels,annotations}": "{master,replica}.persistence.{labels,annotations}"
  "{master,slave}.service.{type,annotations,labels}": "{master,replica}.service.{type,annotations,labels}"
  "{master,slave}.service.port": "{master,replica}.service.ports.valkey"
  "{master,slave}.service.nodePort": {to: ["{master,replica}.service.nodePorts.valkey"], as: outside}
  "{master,slave}.service.{externalTrafficPolicy,loadBalancerIP,loadBalancerSourceRanges}":
    to: ["{master,replica}.service.{externalTrafficPolicy,loadBalancerIP,loadBalancerSourceRanges}"]
    as: outside
  sentinel.port: containerPorts.sentinel
  sentinel.service.sentinelPort: sentinel.service.ports.sentinel
  sentinel.service.sentinelNodePort: {to: [sentinel.service.nodePorts.sentinel], as: outside}
  sentinel.service.{externalTrafficPolicy,loadBalancerIP}: {as: outside}
  podDisruptionBudget.enabled: {to: [master.pdb.create, replica.pdb.create]}
  podDisruptionBudget.maxUnavailable: {to: [master.pdb.maxUnavailable, replica.pdb.maxUnavailable], as: not-empty}
  metrics.serviceMonitor.selector: {to: [metrics.serviceMonitor.labels], as: not-empty}
  tls.authClients: {needs: [tls.enabled]}
  tls.certificatesSecret:
    to: [tls.existingSecret]
    as: not-empty
    needs: [tls.enabled]
    todo: add the names of the new Services to the certificate, such as <new>-valkey-master
  tls.{certFilename,certKeyFilename,certCAFilename}: {as: not-empty, needs: [tls.enabled]}
  metrics.prometheusRule.{enabled,namespace}: {needs: [metrics.enabled, metrics.prometheusRule.enabled]}
  metrics.prometheusRule.additionalLabels: {to: [metrics.prometheusRule.labels], as: not-empty, needs: [metrics.enabled, metrics.prometheusRule.enabled]}
  metrics.prometheusRule.rules: {as: alerts, needs: [metrics.enabled, metrics.prometheusRule.enabled]}
absent:
  - why: the server is started by the entrypoint, which takes no other command and needs no shell
    keys: ["{master,slave}.{command,preExecCmds}", sentinel.preExecCmds]
  - why: others can be set with a post-renderer
    keys: ["{master,slave}.shareProcessNamespace"]
  - why: the data is in /data/valkey
    keys: ["{master,slave}.persistence.{path,subPath}"]
  - why: the new release begins with volumes of its own; copy the data there
    loses: volumes
    keys: [master.persistence.volumes]
  - why: pods are replaced in an order of their own
    keys: ["{master,slave}.statefulset.rollingUpdatePartition", slave.updateStrategy]
  - why: not needed, because the pods elect the master themselves
    keys: ["sentinel.{initialCheckTimeout,failoverTimeout,parallelSyncs,cleanDelaySeconds,configmap,staticID}"]
  - why: Sentinels run the server's image
    keys: [sentinel.image]
  - why: there is no exporter, every pod serves its metrics itself
    keys:
      - metrics.{image,resources,extraArgs,redisTargetHost,podAnnotations,podLabels,priorityClassName}
      - sentinel.metrics
  - why: the Service for metrics is always a ClusterIP
    keys: ["metrics.service.{type,externalTrafficPolicy,loadBalancerIP}"]
  - why: the pods don't use the Kubernetes API
    keys: [rbac, podSecurityPolicy]
  - why: the fsGroup of master.podSecurityContext gives the volume to the server
    keys: [volumePermissions]
  - why: set the kernel's parameters on the node, or in podSecurityContext.sysctls
    keys: [sysctlImage]
needless:
  - why: keys are exchanged by elliptic curves
    keys: [tls.dhParamsFilename]
  - why: Sentinels ask for the password where the servers do
    keys: [sentinel.usePassword]
  - why: passwords are files always
    keys: [usePasswordFile]
  - why: both roles have the port of containerPorts.valkey
    keys: [slave.port]
  - why: Sentinel's Service leads to Sentinels only
    keys: [sentinel.service.redisPort, sentinel.service.redisNodePort]
added:
  - key: metrics.redisExporterNames
    value: true
    if: [metrics.enabled]
    why: dashboards and alerts for redis_exporter keep working
  - key: image.repository
    value: library/redis
    unless: [image.repository]
    why: Redis, as before. Valkey can't read the data of Redis 7.4 or later
  - key: image.tag
    value: "7.0"
    why: set the version of Redis that you run, or a newer one
  - key: auth.existingSecretPasswordKey
    value: redis-password
    if: [existingSecret]
    unless: [existingSecretPasswordKey]
    why: the key of the password in the Secret
  - key: tls.authClients
    value: true
    if: [tls.enabled]
    unless: [tls.authClients]
    why: clients need a certificate, as before
  - key: persistenceMode
    value: rdb
    if: [configmap]
    why: your configuration did not turn appendonly on
  - key: replica.persistence.enabled
    value: true
    if: [cluster.enabled!=false, slave.persistence.enabled!=false]
    why: the old chart gave replicas volumes. You may turn this off, because replicas copy from the master
  - key: replica.replicaCount
    value: 1
    if: [cluster.enabled!=false, sentinel.enabled]
    unless: [cluster.slaveCount]
    why: two pods with data, one of them the master
  - key: commonConfiguration
    value: ['rename-command FLUSHDB ""', 'rename-command FLUSHALL ""']
    if: ["master.disableCommands!=[]"]
    unless: [master.disableCommands, slave.disableCommands]
    why: FLUSHDB and FLUSHALL stay disabled, as before
  - key: sentinel.downAfterMilliseconds
    value: 20000
    if: [sentinel.enabled, cluster.enabled!=false]
    unless: [sentinel.downAfterMilliseconds]
    why: 1500, the default here, makes a failover faster
  - key: sentinel.announceHostnames
    value: true
    if: [tls.enabled, sentinel.enabled, cluster.enabled!=false]
    why: clients compare the names of the servers with their certificate
