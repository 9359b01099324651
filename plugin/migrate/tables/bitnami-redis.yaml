# What becomes of the values of the chart bitnami/redis.
# Same: the same key with the same meaning. Moved: another key, or another form
# (`as`: a conversion in convert*.go). Absent: what has no counterpart. Needless:
# nothing to do. Added: defaults of that chart that are written out.
title: bitnami/redis
version: 23.1.1
source: https://github.com/bitnami/charts/tree/5165628ae06697f8f68a670bef7739d93c4b7f44/bitnami/redis
words: [bitnami, redis]
differs:
  - >-
    Clients connect to `<release>-valkey-master` instead of `<release>-redis-master`, and to
    `<release>-valkey-replica` instead of `<release>-redis-replicas`.
  - >-
    If the old release generated the password, it is in its Secret `<release>-redis`, key `redis-password`: name
    it in `auth.existingSecret`, or set `auth.password`.
  - >-
    Pods without `resources` have no memory limit here. Since release 19 of the old chart it was 192 MiB.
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
  - "{master,replica}.persistence.{enabled,storageClass,accessModes,size,annotations,labels,selector,dataSource}"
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
  - networkPolicy.{enabled,allowExternal,allowExternalEgress,extraIngress,extraEgress,ingressNSMatchLabels,ingressNSPodMatchLabels}
  - networkPolicy.metrics.{allowExternal,ingressNSMatchLabels,ingressNSPodMatchLabels}
  - serviceAccount.{create,name,automountServiceAccountToken,annotations}
  - tls.enabled
  - replica.autoscaling.enabled
moved:
  replica.autoscaling.{maxReplicas,targetCPU}: {as: not-empty}
  serviceBindings.enabled: {as: not-empty, yields: [auth.existingSecret], note: "the Secret is <release>-valkey-svcbind"}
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
    note: the server reads the key valkey.conf of it (there it was redis.conf, master.conf and replica.conf)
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
    note: until the release is promoted; log in there with externalMaster.existingSecret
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
    note: its certificate needs the names of the new Services too, such as <release>-valkey-master
  tls.certificatesSecret:
    to: [tls.existingSecret]
    as: not-empty
    needs: [tls.enabled]
    yields: [tls.existingSecret]
  tls.{certFilename,certKeyFilename,certCAFilename}: {as: not-empty, needs: [tls.enabled]}
absent:
  - why: clients log in to Sentinels with the release's password
    needs: [auth.acl.enabled]
    keys: [auth.acl.sentinel]
  - why: the server is started by the entrypoint, which takes no other command and needs no shell
    keys:
      - "{master,replica,sentinel}.{command,args,preExecCmds,enableServiceLinks}"
      - diagnosticMode
  - why: a StatefulSet is the only kind
    keys: ["{master,replica}.kind"]
  - why: write the fields of the pod that the chart has values for; others can be set with a post-renderer
    keys:
      - "{master,replica}.{extraPodSpec,dnsPolicy,dnsConfig,shareProcessNamespace,minReadySeconds}"
      - sentinel.extraPodSpec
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
      - master.service.{portNames,externalIPs}
      - sentinel.service.{extraPorts,sessionAffinityConfig}
      - sentinel.service.headless.extraPorts
      - sentinel.masterService.{extraPorts,sessionAffinityConfig}
  - why: Sentinels watch this release's master, and can be switched on after the promotion
    keys: [sentinel.externalMaster]
  - why: each replica holds all data, so that more of them need no less memory
    keys: [replica.autoscaling.targetMemory]
  - why: the pods elect the master, and Sentinels only tell clients; it has no setting for that
    keys:
      - sentinel.{getMasterTimeout,automateClusterRecovery,redisShutdownWaitFailover,failoverTimeout,parallelSyncs,replicaSyncCheck,configuration}
  - why: name a domain in externalAccess.domain, in which each pod then has a host name and a load balancer
    keys: [sentinel.externalAccess]
  - why: Sentinels run the server's image
    keys: [sentinel.image]
  - why: the volume of a Sentinel starts empty
    keys: [sentinel.persistence.dataSource]
  - why: there is no exporter, every pod serves its metrics itself
    keys:
      - metrics.{image,containerPorts,startupProbe,livenessProbe,readinessProbe,customStartupProbe,customLivenessProbe}
      - metrics.{customReadinessProbe,command,redisTargetHost,extraArgs,extraEnvVars,containerSecurityContext}
      - metrics.{extraVolumes,extraVolumeMounts,resourcesPreset,resources,podLabels,podAnnotations}
  - why: the Service for metrics is inside of the cluster
    keys: ["metrics.service.{type,externalTrafficPolicy,extraPorts,loadBalancerIP,loadBalancerClass,loadBalancerSourceRanges,clusterIP}"]
  - why: it has no such field here; write a monitor of your own (extraDeploy)
    keys: ["metrics.{serviceMonitor,podMonitor}.{port,tlsConfig,targetLimit,additionalEndpoints}"]
  - why: put them into metrics.prometheusRule.rules
    loses: alerts
    needs: [metrics.enabled, metrics.prometheusRule.enabled]
    keys: [metrics.prometheusRule]
  - why: pods need no right at the Kubernetes API
    keys: [rbac, kubectl]
  - why: the fsGroup of master.podSecurityContext gives the volume to the server
    keys: [volumePermissions]
  - why: set the kernel's parameters on the node, or in podSecurityContext.sysctls
    keys: [sysctl]
  - why: it is not in this chart
    keys: [useExternalDNS, podSecurityPolicy, secretAnnotations]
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
    why: dashboards and alerts for redis_exporter go on working
  - key: image.repository
    value: library/redis
    unless: [image.repository]
    why: Redis, as before, because Valkey does not read what a newer Redis has written
  - key: image.tag
    value: "8.10.0"
    why: name the release of Redis that you run, or a newer one
  - key: auth.existingSecretPasswordKey
    value: redis-password
    if: [auth.existingSecret]
    unless: [auth.existingSecretPasswordKey]
    why: the key of the password in the Secret
  - key: tls.authClients
    value: true
    if: [tls.enabled]
    unless: [tls.authClients]
    why: clients needed a certificate
  - key: persistenceMode
    value: rdb
    if: [commonConfiguration]
    unless: [existingConfigmap]
    why: a configuration that says nothing of appendonly leaves it off
  - key: replica.persistence.enabled
    value: true
    if: [architecture!=standalone, replica.persistence.enabled!=false]
    why: a replica gets its data from the master's memory, and is ready sooner without a volume
  - key: replica.replicaCount
    value: 3
    if: [architecture!=standalone]
    unless: [replica.replicaCount, sentinel.enabled]
    why: three replicas beside the master (two by default here)
  - key: commonConfiguration
    value: ['rename-command FLUSHDB ""', 'rename-command FLUSHALL ""']
    if: ["master.disableCommands!=[]"]
    unless: [master.disableCommands, replica.disableCommands, existingConfigmap]
    why: clients could not run these two commands
  - key: sentinel.downAfterMilliseconds
    value: 60000
    if: [sentinel.enabled, architecture!=standalone]
    unless: [sentinel.downAfterMilliseconds]
    why: a minute until a failover; 1500, the default here, makes it seconds
  - key: sentinel.announceHostnames
    value: true
    if: [tls.enabled, sentinel.enabled, architecture!=standalone]
    why: clients compare the names of the servers with their certificate
