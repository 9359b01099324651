# What becomes of the values of the chart redis of CloudPirates. The parts are
# explained in bitnami-redis.yaml.
title: cloudpirates/redis
version: 0.34.18
source: https://github.com/CloudPirates-io/helm-charts/tree/983ec96e1b6a94e22169f1757d50d0658071c5f9/charts/redis
words: [cloudpirates, redis]
makes:
  name: redis
  services:
    - {to: master, in: [standalone]}
    - {suffix: -master, to: master, in: [replication]}
    - {suffix: -sentinel, to: sentinel, in: [sentinel]}
    - {suffix: -master, to: master, in: [sentinel], if: [sentinel.masterService.enabled]}
    - {to: any, in: [replication, sentinel]}
    - {to: cluster, in: [cluster]}
  headless: -headless
  passwordKey: redis-password
  volume: data
  folders: [/usr/local/etc/redis, /scripts]
  sentinelLogin: [auth.sentinel=false]
  tlsPorts: {server: tls.port, default: 6380}
labels:
  app.kubernetes.io/name: [redis]
  app.kubernetes.io/instance: ["*"]
same:
  - architecture
  - global.imagePullSecrets
  - "{clusterDomain,namespaceOverride,commonLabels,commonAnnotations}"
  - image.{repository,pullPolicy}
  - auth.{enabled,existingSecret}
  - serviceAccount.{create,name,annotations,automountServiceAccountToken}
  - metrics.enabled
  - metrics.service.{annotations,ipFamilies,ipFamilyPolicy}
  - metrics.serviceMonitor.{namespace,interval,scrapeTimeout,annotations,honorLabels,relabelings,metricRelabelings}
  - sentinel.{quorum,downAfterMilliseconds,extraVolumeMounts}
  - sentinel.{livenessProbe,readinessProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}
  - sentinel.service.{type,ipFamilies,ipFamilyPolicy}
  - networkPolicy.{enabled,extraIngress,extraEgress}
  - tls.enabled
moved:
  networkPolicy.allowExternal: {needs: [networkPolicy.enabled]}
  "metrics.serviceMonitor.enabled": {needs: [metrics.enabled]}
  pdb.minAvailable: {to: [replica.pdb.minAvailable], as: stay, needs: [pdb.enabled]}
  sentinel.enabled: {as: with-replicas}
  global.imageRegistry: {to: [image.registry], as: registry redis}
  image.registry: {as: registry redis, yields: [global.imageRegistry]}
  "{nameOverride,fullnameOverride}": {as: beside}
  image.tag: {as: tag}
  auth.password: {yields: [auth.existingSecret]}
  auth.existingSecretPasswordKey: {as: not-empty}
  replicaCount: {to: [replica.replicaCount], as: one-less}
  clusterReplicaCount: {to: [cluster.replicasPerShard], as: per-shard}
  service.clusterPort: containerPorts.bus
  updateStrategy.type: {to: [master.updateStrategy.type, replica.updateStrategy.type]}
  podAnnotations: {to: [master.podAnnotations, replica.podAnnotations]}
  podLabels: {to: [master.podLabels, replica.podLabels]}
  podSecurityContext: {to: [master.podSecurityContext, replica.podSecurityContext]}
  containerSecurityContext: {to: [master.containerSecurityContext, replica.containerSecurityContext]}
  priorityClassName: {to: [master.priorityClassName, replica.priorityClassName]}
  config.content: {to: [commonConfiguration], as: configuration, yields: [config.existingConfigmap]}
  config.existingConfigmap: {to: [existingConfigmap], as: not-empty, todo: add the key valkey.conf to this ConfigMap}
  extraConfig:
    to: [commonConfiguration]
    as: configuration
    yields: [config.existingConfigmap]
  extraFlags: {to: [commonConfiguration], as: flags, yields: [config.existingConfigmap]}
  externalMaster.{host,port}:
    as: only-if-enabled
    todo: set externalMaster.existingSecret. The release follows this server until you promote it
  service.type: master.service.type
  service.annotations: {to: [master.service.annotations, replica.service.annotations]}
  service.port: {to: [master.service.ports.valkey, replica.service.ports.valkey]}
  service.nodePort: {to: [master.service.nodePorts.valkey], as: outside}
  service.{ipFamilies,ipFamilyPolicy}: {to: ["master.service.{ipFamilies,ipFamilyPolicy}", "replica.service.{ipFamilies,ipFamilyPolicy}"]}
  service.headless.annotations: {to: [master.service.headless.annotations, replica.service.headless.annotations]}
  resources: {to: [master.resources, replica.resources]}
  pdb.enabled: {to: [master.pdb.create, replica.pdb.create]}
  pdb.maxUnavailable: {to: [master.pdb.maxUnavailable, replica.pdb.maxUnavailable], as: not-empty}
  persistence.{enabled,storageClass,annotations,labels,size}:
    to:
      - master.persistence.{enabled,storageClass,annotations,labels,size}
      - replica.persistence.{enabled,storageClass,annotations,labels,size}
  persistence.accessMode: {to: [master.persistence.accessModes, replica.persistence.accessModes], as: list}
  persistence.existingClaim: {to: [master.persistence.existingClaim], as: not-empty}
  persistentVolumeClaimRetentionPolicy.{whenScaled,whenDeleted}:
    to:
      - master.persistentVolumeClaimRetentionPolicy.{whenScaled,whenDeleted}
      - replica.persistentVolumeClaimRetentionPolicy.{whenScaled,whenDeleted}
    as: only-if-enabled
  "{startupProbe,livenessProbe,readinessProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}":
    to:
      - master.{startupProbe,livenessProbe,readinessProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}
      - replica.{startupProbe,livenessProbe,readinessProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}
  terminationGracePeriodSeconds: {to: [master.terminationGracePeriodSeconds, replica.terminationGracePeriodSeconds], as: grace}
  nodeSelector: {to: [master.nodeSelector, replica.nodeSelector]}
  tolerations: {to: [master.tolerations, replica.tolerations]}
  affinity: {to: [master.affinity, replica.affinity], as: selectors}
  topologySpreadConstraints: {to: [master.topologySpreadConstraints, replica.topologySpreadConstraints], as: selectors}
  extraEnvVars: {to: [master.extraEnvVars, replica.extraEnvVars]}
  extraVolumes: {to: [master.extraVolumes, replica.extraVolumes]}
  extraVolumeMounts: {to: [master.extraVolumeMounts, replica.extraVolumeMounts]}
  extraObjects: {to: [extraDeploy], as: objects}
  metrics.service.port: metrics.service.ports.http
  metrics.serviceMonitor.selector: {to: [metrics.serviceMonitor.labels], as: not-empty, note: it was put among the monitor's labels}
  sentinel.config.announceHostnames: sentinel.announceHostnames
  sentinel.masterName: sentinel.masterSet
  sentinel.port: containerPorts.sentinel
  sentinel.service.port: sentinel.service.ports.sentinel
  sentinel.resources: sentinel.resources
  sentinel.masterService.type: {to: [master.service.type], as: not-empty}
  sentinel.masterService.{annotations,ipFamilies,ipFamilyPolicy}: {to: ["master.service.{annotations,ipFamilies,ipFamilyPolicy}"], as: not-empty}
  networkPolicy.egressEnabled: {to: [networkPolicy.allowExternalEgress], words: {true: false, false: true}, needs: [networkPolicy.enabled]}
  initContainer.resources: {to: [entrypoint.resources], as: not-empty}
  auth.acl.{existingSecret,existingSecretACLKey}: {as: not-empty, needs: [auth.acl.enabled]}
  tls.authClients: {needs: [tls.enabled]}
  tls.existingSecret:
    as: not-empty
    needs: [tls.enabled]
    todo: add the names of the new Services to the certificate, such as <new>-valkey-master
  tls.{certFilename,certKeyFilename,certCAFilename}: {as: not-empty, needs: [tls.enabled]}
absent:
  - why: with TLS, the port of every Service is for TLS
    needs: [tls.enabled]
    keys: [tls.port]
  - why: metrics are not encrypted
    needs: [metrics.enabled]
    keys: [metrics.tls]
  - why: name a domain in externalAccess.domain, in which each pod then has a host name and a load balancer; or let clients use the write endpoint, with cluster.service.type LoadBalancer
    loses: reach
    needs: [cluster.externalAccess.enabled]
    keys: [cluster.externalAccess]
  - why: pods announce their own names and addresses
    keys: ["cluster.{announceHostnamesOverride,announceIpsOverride}"]
  - why: a shard that is lost does not stop the others, and the pods of a shard notice by themselves that its master is lost
    keys: [cluster.config]
  - why: put the ACL file into a Secret, and name that in auth.acl.existingSecret
    loses: users
    needs: [auth.acl.enabled]
    keys: [auth.acl.existingFilePath]
  - why: addresses are what the pods have; see master.service.ipFamilies
    keys: [ipFamily]
  - why: the headless Service has the families of the other one
    keys: [service.headless.ipFamilies, service.headless.ipFamilyPolicy]
  - why: a StatefulSet is the only kind, and replaces one pod at a time
    keys: [useDeployment, updateStrategy.rollingUpdate]
  - why: a Service of your own can have it (extraDeploy)
    keys: [extraPorts]
  - why: the data is in /data/valkey
    keys: [persistence.mountPath, persistence.subPath]
  - why: the fsGroup of master.podSecurityContext gives the volume to the server
    keys: [volumePermissions]
  - why: a hook that runs a shell has none in the pod; see master.lifecycleHooks
    keys: [customScripts]
  - why: there is no exporter, every pod serves its metrics itself
    keys: [metrics.image, metrics.resources, metrics.port, metrics.extraArgs, auth.metrics]
  - why: the Service for metrics is always a ClusterIP
    keys: ["metrics.service.{type,name,loadBalancerIP,loadBalancerSourceRanges,clusterIP,nodePort}"]
  - why: monitors look into the release's namespace
    keys: [metrics.serviceMonitor.namespaceSelector]
  - why: Sentinels run the server's image
    keys: [sentinel.image]
  - why: not needed, because the pods elect the master themselves
    keys: [sentinel.config.loglevel, sentinel.monitorTarget, sentinel.failoverTimeout, sentinel.parallelSyncs, sentinel.discoveryTimeout]
  - why: the write endpoint of every pod takes its place
    keys: ["sentinel.masterService.{checkInterval,image,resources,verbose,affinity}"]
needless:
  - why: the pods form the cluster by themselves
    keys: [clusterInitJob, cluster.startupSleepTime]
  - why: clients are told names with TLS, and addresses without
    keys: [cluster.announceHostnames]
  - why: users are there as soon as they are named
    keys: [auth.acl.enabled]
  - why: probes need no certificate
    keys: [tls.client]
  - why: externalMaster.host says so
    keys: [externalMaster.enabled]
  - why: Kubernetes keeps ten
    keys: [revisionHistoryLimit]
  - why: the configuration has a place of its own
    keys: [config.mountPath, config.existingConfigmapKey]
  - why: the policy is always written
    keys: [persistentVolumeClaimRetentionPolicy.enabled]
  - why: Sentinels ask for the password where the servers do
    keys: [auth.sentinel]
  - why: the Service is there with metrics.enabled
    keys: [metrics.service.enabled]
  - why: a pod that stops always hands mastership over
    keys: [sentinel.redisShutdownWaitFailover, sentinel.preStop]
  - why: the write endpoint is always there
    keys: [sentinel.masterService.enabled]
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
    value: "8.10.0"
    why: set the version of Redis that you run, or a newer one
  - key: architecture
    value: standalone
    unless: [architecture]
    why: one server, as before
  - key: cluster.replicasPerShard
    value: 0
    if: [architecture=cluster]
    unless: [clusterReplicaCount]
    why: no replicas; with 1, a replica takes over when a master is lost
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
    why: snapshots, as before. With aof, a crash loses at most a second of writes
  - key: replica.persistence.enabled
    value: true
    if: [architecture=replication, persistence.enabled!=false]
    why: the old chart gave replicas volumes. You may turn this off, because replicas copy from the master
  - key: sentinel.announceHostnames
    value: true
    if: [sentinel.enabled, architecture=replication]
    why: Sentinels gave clients host names; this keeps it
