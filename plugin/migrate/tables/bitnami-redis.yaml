# What becomes of the values of the chart bitnami/redis.
# Same: the same key with the same meaning. Moved: another key, or another form
# (`as`: a conversion in convert*.go). Absent: what has no counterpart. Needless:
# nothing to do. Added: defaults of that chart that are written out.
# Makes: its objects, see old.go. Before: other defaults before a major version.
title: bitnami/redis
version: 23.1.1
source: https://github.com/bitnami/charts/tree/5165628ae06697f8f68a670bef7739d93c4b7f44/bitnami/redis
words: [bitnami, redis]
makes:
  name: redis
  services:
    - {suffix: -master, to: master, in: [standalone, replication]}
    - {suffix: -replicas, to: replica, in: [replication]}
    - {to: sentinel, in: [sentinel]}
    - {to: any, in: [sentinel]}
    - {suffix: -master, to: master, in: [sentinel], if: [sentinel.masterService.enabled]}
    - {suffix: -master, to: master, in: [sentinel], if: [sentinel.service.createMaster]}
  pod: -node
  headless: -headless
  passwordKey: redis-password
  volume: redis-data
  folders: [/opt/bitnami, /bitnami, /health, /scripts]
  clientLabel: true
  sentinelLogin: [auth.sentinel=false]
before:
  19: {master: {resourcesPreset: none}, replica: {resourcesPreset: none}, networkPolicy: {enabled: false}}
labels:
  app.kubernetes.io/name: [redis]
  app.kubernetes.io/instance: ["*"]
  app.kubernetes.io/managed-by: [Helm]
  app.kubernetes.io/version: ["*"]
  helm.sh/chart: ["*"]
  app.kubernetes.io/component: [master, replica, node]
together:
  if: [architecture!=standalone, sentinel.enabled]
  role: replica
  unread: master
  each: [configuration, disableCommands, extraFlags, containerPorts]
  never: [service]
  once: [replicaCount, pdb.minAvailable]
same:
  - global.imagePullSecrets
  - global.defaultStorageClass
  - global.compatibility.openshift.adaptSecurityContext
  - "{namespaceOverride,clusterDomain,commonLabels,commonAnnotations}"
  - image.{pullPolicy,pullSecrets}
  - architecture
  - auth.enabled
  - auth.existingSecret
  - "{master,replica}.{extraEnvVars,extraEnvVarsCM,extraEnvVarsSecret,podSecurityContext,containerSecurityContext}"
  - "{master,replica,sentinel}.{startupProbe,livenessProbe,readinessProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}"
  - "{master,replica}.{updateStrategy,priorityClassName,hostAliases,podLabels,podAnnotations}"
  - "{master,replica}.{schedulerName,nodeSelector,tolerations,lifecycleHooks}"
  - "{master,replica}.{extraVolumes,extraVolumeMounts,sidecars,initContainers}"
  - "{master,replica}.persistence.{enabled,accessModes,size,annotations,labels,selector,dataSource}"
  - "{master,replica}.service.{type,clusterIP,annotations,sessionAffinity,internalTrafficPolicy}"
  - "{master,replica}.pdb.create"
  - "{master,replica}.serviceAccount.{create,name,automountServiceAccountToken,annotations}"
  - sentinel.{masterSet,quorum,downAfterMilliseconds}
  - sentinel.{extraEnvVars,extraEnvVarsCM,extraEnvVarsSecret,containerSecurityContext,lifecycleHooks,extraVolumes,extraVolumeMounts}
  - sentinel.persistence.{enabled,storageClass,accessModes,size,annotations,labels,selector}
  - sentinel.service.{type,clusterIP,annotations,sessionAffinity}
  - sentinel.service.headless.annotations
  - metrics.enabled
  - metrics.service.ports.http
  - metrics.service.annotations
  - metrics.{serviceMonitor,podMonitor}.{namespace,interval,scrapeTimeout,relabelings,metricRelabelings,honorLabels,podTargetLabels}
  - networkPolicy.{enabled,extraIngress,extraEgress,ingressNSMatchLabels,ingressNSPodMatchLabels}
  - networkPolicy.metrics.{allowExternal,ingressNSMatchLabels,ingressNSPodMatchLabels}
  - serviceAccount.{create,name,automountServiceAccountToken,annotations}
  - tls.enabled
  - replica.autoscaling.enabled
moved:
  networkPolicy.{allowExternal,allowExternalEgress}: {needs: [networkPolicy.enabled!=false]}
  "{master,replica}.persistence.storageClass": {yields: [global.storageClass]}
  replica.autoscaling.{maxReplicas,targetCPU}: {as: not-empty}
  serviceBindings.enabled: {as: not-empty, yields: [auth.existingSecret], todo: point your bindings to the Secret <new>-valkey-svcbind}
  replica.autoscaling.minReplicas: {to: [replica.replicaCount], as: nodes, needs: [replica.autoscaling.enabled]}
  "metrics.{serviceMonitor,podMonitor}.enabled": {needs: [metrics.enabled]}
  "{master,replica}.podAntiAffinityPreset": {as: apart}
  extraDeploy: {as: objects}
  sentinel.enabled: {as: with-replicas}
  global.imageRegistry: {to: [image.registry], as: registry}
  image.registry: {as: registry, yields: [global.imageRegistry]}
  "{nameOverride,fullnameOverride}": {as: beside}
  "{master,replica}.{affinity,topologySpreadConstraints}": {as: selectors}
  global.storageClass: global.defaultStorageClass
  global.redis.password: {to: [auth.password], yields: [auth.existingSecret]}
  image.repository: {as: repository}
  image.tag: {as: tag}
  image.digest: {as: digest}
  auth.password: {yields: [global.redis.password, auth.existingSecret]}
  auth.existingSecretPasswordKey: {as: not-empty}
  commonConfiguration: {as: configuration, yields: [existingConfigmap]}
  "{master,replica}.configuration": {as: configuration}
  "{master,replica}.disableCommands":
    to: [commonConfiguration]
    as: commands
    yields: [existingConfigmap]
    note: for both roles, because any pod may become master
  "{master,replica}.extraFlags": {to: ["{master,replica}.configuration"], as: flags}
  existingConfigmap:
    as: not-empty
    todo: add the key valkey.conf to this ConfigMap. The keys redis.conf, master.conf and replica.conf are not read
  master.count: master.replicaCount
  replica.replicaCount: {as: nodes, yields: [replica.autoscaling.enabled]}
  "{master,replica}.containerPorts.redis": {to: [containerPorts.valkey], note: both roles have the same port}
  sentinel.containerPorts.sentinel: containerPorts.sentinel
  "{master,replica}.{customStartupProbe,customLivenessProbe,customReadinessProbe}":
    as: probe
  sentinel.{customStartupProbe,customLivenessProbe,customReadinessProbe}:
    as: probe
  "{master,replica,sentinel}.resourcesPreset": {to: ["{master,replica,sentinel}.resources"], as: preset}
  "{master,replica,sentinel}.resources": "{master,replica,sentinel}.resources"
  "{master,replica}.automountServiceAccountToken": "{master,replica}.serviceAccount.automountServiceAccountToken"
  replica.externalMaster.{host,port}:
    to: ["externalMaster.{host,port}"]
    as: only-if-enabled
    todo: set externalMaster.existingSecret. The release follows this server until you promote it
  "{master,replica,sentinel}.annotations": "{master,replica,sentinel}.annotations"
  "{master,replica}.persistence.{medium,sizeLimit,existingClaim}": {as: not-empty}
  sentinel.persistence.{medium,sizeLimit}: {as: not-empty}
  "{master,replica,sentinel}.persistentVolumeClaimRetentionPolicy.whenScaled": {as: only-if-enabled}
  "{master,replica,sentinel}.persistentVolumeClaimRetentionPolicy.whenDeleted": {as: only-if-enabled}
  "{master,replica}.service.ports.redis": "{master,replica}.service.ports.valkey"
  "{master,replica}.service.nodePorts.redis": {to: ["{master,replica}.service.nodePorts.valkey"], as: outside}
  "{master,replica}.service.{externalTrafficPolicy,loadBalancerIP,loadBalancerClass,loadBalancerSourceRanges}": {as: outside}
  sentinel.service.ports.sentinel: sentinel.service.ports.sentinel
  sentinel.service.nodePorts.sentinel: {as: outside}
  sentinel.service.{externalTrafficPolicy,loadBalancerIP,loadBalancerClass,loadBalancerSourceRanges}: {as: outside}
  sentinel.masterService.ports.redis: master.service.ports.valkey
  sentinel.masterService.nodePorts.redis: {to: [master.service.nodePorts.valkey], as: outside}
  sentinel.masterService.{type,clusterIP,annotations,sessionAffinity}: master.service.{type,clusterIP,annotations,sessionAffinity}
  sentinel.masterService.{externalTrafficPolicy,loadBalancerIP,loadBalancerClass,loadBalancerSourceRanges}:
    to: ["master.service.{externalTrafficPolicy,loadBalancerIP,loadBalancerClass,loadBalancerSourceRanges}"]
    as: outside
  "{master,replica,sentinel}.terminationGracePeriodSeconds": {as: grace}
  "{master,replica}.pdb.{minAvailable,maxUnavailable}": {as: not-empty}
  pdb.create: {to: [master.pdb.create, replica.pdb.create]}
  pdb.minAvailable: {to: [replica.pdb.minAvailable], as: stay, needs: [pdb.create]}
  pdb.maxUnavailable: {to: [master.pdb.maxUnavailable, replica.pdb.maxUnavailable], as: not-empty}
  metrics.{serviceMonitor,podMonitor}.additionalLabels: metrics.{serviceMonitor,podMonitor}.labels
  metrics.{serviceMonitor,podMonitor}.relabellings: metrics.{serviceMonitor,podMonitor}.relabelings
  metrics.{serviceMonitor,podMonitor}.sampleLimit: {as: not-empty}
  auth.acl.users: {as: bitnami-users, needs: [auth.acl.enabled]}
  auth.acl.userSecret: {to: [auth.acl.existingSecret], needs: [auth.acl.enabled]}
  tls.authClients: {needs: [tls.enabled]}
  tls.autoGenerated: {needs: [tls.enabled], yields: [tls.existingSecret, tls.certificatesSecret]}
  tls.existingSecret:
    as: not-empty
    needs: [tls.enabled]
    todo: add the names of the new Services to the certificate, such as <new>-valkey-master
  tls.certificatesSecret:
    to: [tls.existingSecret]
    as: not-empty
    needs: [tls.enabled]
    yields: [tls.existingSecret]
  tls.{certFilename,certKeyFilename,certCAFilename}: {as: not-empty, needs: [tls.enabled]}
  metrics.prometheusRule.{enabled,namespace}: {needs: [metrics.enabled, metrics.prometheusRule.enabled]}
  metrics.prometheusRule.additionalLabels: {to: [metrics.prometheusRule.labels], as: not-empty, needs: [metrics.enabled, metrics.prometheusRule.enabled]}
  metrics.prometheusRule.rules: {as: alerts, needs: [metrics.enabled, metrics.prometheusRule.enabled]}
absent:
  - why: clients log in to Sentinels with the release's password
    needs: [auth.acl.enabled]
    keys: [auth.acl.sentinel]
  - why: the server is started by the entrypoint, which takes no other command and needs no shell
    keys: ["sentinel.{command,args,preExecCmds}", diagnosticMode]
  - why: the entrypoint starts the server. Put its flags into commonConfiguration
    loses: start
    keys: ["{master,replica}.{command,args,preExecCmds}"]
  - why: a StatefulSet is the only kind
    keys: ["{master,replica}.kind"]
  - why: write the fields of the pod that the chart has values for; others can be set with a post-renderer
    keys:
      - "{master,replica}.{extraPodSpec,dnsPolicy,dnsConfig,shareProcessNamespace,minReadySeconds}"
      - sentinel.extraPodSpec
      - "{master,replica,sentinel}.enableServiceLinks"
  - why: write an affinity instead
    keys: ["{master,replica}.podAffinityPreset"]
  - why: write an affinity instead
    loses: placement
    keys: ["{master,replica}.nodeAffinityPreset"]
  - why: the data is in /data/valkey
    keys: ["{master,replica}.persistence.{path,subPath,subPathExpr}"]
  - why: a Service of your own can have it (extraDeploy)
    keys:
      - "{master,replica}.service.{extraPorts,sessionAffinityConfig}"
      - master.service.portNames
      - sentinel.service.{extraPorts,sessionAffinityConfig}
      - sentinel.service.headless.extraPorts
      - sentinel.masterService.{extraPorts,sessionAffinityConfig}
  - why: Sentinels watch this release's master, and can be switched on after the promotion
    keys: [sentinel.externalMaster]
  - why: each replica holds all data, so that more of them need no less memory
    keys: [replica.autoscaling.targetMemory]
  - why: not needed, because the pods elect the master themselves
    keys:
      - sentinel.{getMasterTimeout,automateClusterRecovery,redisShutdownWaitFailover,failoverTimeout,parallelSyncs,replicaSyncCheck,configuration}
  - why: name a domain in externalAccess.domain, in which each pod then has a host name and a load balancer
    loses: reach
    keys: [sentinel.externalAccess, useExternalDNS]
  - why: a Service of your own can have it (extraDeploy)
    loses: reach
    keys: [master.service.externalIPs]
  - why: Sentinels run the server's image
    keys: [sentinel.image]
  - why: the volume of a Sentinel starts empty
    keys: [sentinel.persistence.dataSource]
  - why: there is no exporter, every pod serves its metrics itself
    keys:
      - metrics.{image,containerPorts,startupProbe,livenessProbe,readinessProbe,customStartupProbe,customLivenessProbe}
      - metrics.{customReadinessProbe,command,redisTargetHost,extraArgs,extraEnvVars,containerSecurityContext}
      - metrics.{extraVolumes,extraVolumeMounts,resourcesPreset,resources,podLabels,podAnnotations}
  - why: the Service for metrics is always a ClusterIP
    keys: ["metrics.service.{type,externalTrafficPolicy,extraPorts,loadBalancerIP,loadBalancerClass,loadBalancerSourceRanges,clusterIP}"]
  - why: it has no such field here; write a monitor of your own (extraDeploy)
    keys: ["metrics.{serviceMonitor,podMonitor}.{port,tlsConfig,targetLimit,additionalEndpoints}"]
  - why: the pods don't use the Kubernetes API
    keys: [rbac, kubectl]
  - why: the fsGroup of master.podSecurityContext gives the volume to the server
    keys: [volumePermissions]
  - why: set the kernel's parameters on the node, or in podSecurityContext.sysctls
    keys: [sysctl]
  - why: it is not in this chart
    keys: [podSecurityPolicy, secretAnnotations]
  - why: names of pods are always used
    keys: [useHostnames, nameResolutionThreshold, nameResolutionTimeout]
needless:
  - why: pods start at the same time
    keys: [replica.podManagementPolicy]
  - why: users are there as soon as they are named
    keys: [auth.acl.enabled]
  - why: keys are exchanged by elliptic curves
    keys: [tls.dhParamsFilename]
  - why: externalMaster.host says so
    keys: [replica.externalMaster.enabled]
  - why: any image is allowed here
    keys: [global.security]
  - why: Helm knows the version
    keys: [kubeVersion]
  - why: pods are restarted by a change of what they read at start
    keys: [configmapChecksumAnnotations, secretChecksumAnnotations]
  - why: images have no switch for that; see entrypoint.logLevel
    keys: [image.debug]
  - why: Sentinels ask for the password where the servers do
    keys: [auth.sentinel]
  - why: passwords are files always
    keys: [auth.usePasswordFiles, auth.usePasswordFileFromSecret]
  - why: Kubernetes keeps ten
    keys: ["{master,replica}.revisionHistoryLimit"]
  - why: the policy is always written
    keys: ["{master,replica,sentinel}.persistentVolumeClaimRetentionPolicy.enabled"]
  - why: Sentinel's Service leads to Sentinels only
    keys: [sentinel.service.ports.redis, sentinel.service.nodePorts.redis]
  - why: the write endpoint is always there
    keys: [sentinel.service.createMaster, sentinel.masterService.enabled]
  - why: the Service is there with metrics.enabled
    keys: [metrics.service.enabled]
added:
  - key: master.resources
    value: &limit {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 192Mi}}
    if: [architecture!=standalone, sentinel.enabled]
    unless: [replica.resources, replica.resourcesPreset]
    why: &nano Bitnami's default limit since 2024. Raise or remove it if your old pods had more
    todo: true
  - key: master.resources
    value: *limit
    if: [architecture=standalone]
    unless: [master.resourcesPreset]
    why: *nano
    todo: true
  - key: master.resources
    value: *limit
    unless: [sentinel.enabled, master.resourcesPreset]
    why: *nano
    todo: true
  - key: replica.resources
    value: *limit
    if: [architecture!=standalone]
    unless: [replica.resourcesPreset]
    why: *nano
    todo: true
  - key: replica.autoscaling.targetCPU
    value: 80
    if: [replica.autoscaling.enabled]
    unless: [replica.autoscaling.targetCPU]
    why: Kubernetes' target where the values have none
  - key: replica.autoscaling.maxReplicas
    value: 11
    if: [replica.autoscaling.enabled]
    unless: [replica.autoscaling.maxReplicas]
    why: it was the limit
  - key: metrics.redisExporterNames
    value: true
    if: [metrics.enabled]
    why: dashboards and alerts for redis_exporter keep working
  - key: image.repository
    value: library/redis
    unless: [image.repository]
    why: Redis, as before. Valkey can't read the data of Redis 7.4 or later
  - key: image.tag
    value: "8.10.0"
    why: set the version of Redis that you run, or a newer one
  - key: auth.existingSecretPasswordKey
    value: redis-password
    if: [auth.existingSecret]
    unless: [auth.existingSecretPasswordKey]
    why: the key of the password in the Secret
  - key: tls.authClients
    value: true
    if: [tls.enabled]
    unless: [tls.authClients]
    why: clients need a certificate, as before
  - key: persistenceMode
    value: rdb
    if: [commonConfiguration]
    unless: [existingConfigmap]
    why: your configuration did not turn appendonly on
  - key: replica.persistence.enabled
    value: true
    if: [architecture!=standalone, replica.persistence.enabled!=false]
    why: the old chart gave replicas volumes. You may turn this off, because replicas copy from the master
  - key: replica.replicaCount
    value: 3
    if: [architecture!=standalone]
    unless: [replica.replicaCount, sentinel.enabled]
    why: three replicas, as before. The default here is two
  - key: commonConfiguration
    value: ['rename-command FLUSHDB ""', 'rename-command FLUSHALL ""']
    if: ["master.disableCommands!=[]"]
    unless: [master.disableCommands, replica.disableCommands, existingConfigmap]
    why: FLUSHDB and FLUSHALL stay disabled, as before
  - key: sentinel.downAfterMilliseconds
    value: 60000
    if: [sentinel.enabled, architecture!=standalone]
    unless: [sentinel.downAfterMilliseconds]
    why: a failover takes a minute, as before. Remove this, and it takes seconds
  - key: sentinel.announceHostnames
    value: true
    if: [tls.enabled, sentinel.enabled, architecture!=standalone]
    why: clients compare the names of the servers with their certificate
