# What becomes of the values of the chart valkey of CloudPirates. The parts are
# explained in bitnami-redis.yaml.
title: cloudpirates/valkey
version: 0.25.5
source: https://github.com/CloudPirates-io/helm-charts/tree/983ec96e1b6a94e22169f1757d50d0658071c5f9/charts/valkey
words: [cloudpirates, valkey]
makes:
  name: valkey
  services:
    - {to: master, in: [standalone]}
    - {suffix: -master, to: master, in: [replication]}
    - {suffix: -sentinel, to: sentinel, in: [sentinel]}
    - {suffix: -master, to: master, in: [sentinel], if: [sentinel.masterProxy.enabled]}
    - {to: any, in: [replication, sentinel]}
  headless: -headless
  passwordKey: password
  volume: data
  folders: [/etc/valkey, /scripts]
  tlsPorts: {server: tls.port, default: 6380, services: true}
labels:
  app.kubernetes.io/name: [valkey]
  app.kubernetes.io/instance: ["*"]
same:
  - global.imagePullSecrets
  - "{clusterDomain,namespaceOverride,commonLabels,commonAnnotations}"
  - image.repository
  - architecture
  - auth.{enabled,existingSecret}
  - serviceAccount.{create,name,annotations}
  - metrics.enabled
  - metrics.service.{annotations,labels}
  - metrics.serviceMonitor.{namespace,interval,scrapeTimeout,annotations,honorLabels,relabelings,metricRelabelings}
  - sentinel.{quorum,downAfterMilliseconds,extraVolumeMounts}
  - sentinel.service.type
  - tls.enabled
moved:
  "metrics.serviceMonitor.enabled": {needs: [metrics.enabled]}
  pdb.minAvailable: {to: [replica.pdb.minAvailable], as: stay, needs: [pdb.enabled]}
  sentinel.enabled: {as: with-replicas}
  global.imageRegistry: {to: [image.registry], as: registry}
  image.registry: {as: registry, yields: [global.imageRegistry]}
  "{nameOverride,fullnameOverride}": {as: beside}
  image.tag: {as: tag}
  image.imagePullPolicy: image.pullPolicy
  auth.password: {yields: [auth.existingSecret]}
  auth.existingSecretPasswordKey: {as: not-empty}
  replicaCount: {to: [replica.replicaCount], as: one-less}
  podAnnotations: {to: [master.podAnnotations, replica.podAnnotations]}
  podLabels: {to: [master.podLabels, replica.podLabels]}
  podSecurityContext: {to: [master.podSecurityContext, replica.podSecurityContext]}
  containerSecurityContext: {to: [master.containerSecurityContext, replica.containerSecurityContext]}
  priorityClassName: {to: [master.priorityClassName, replica.priorityClassName]}
  config.maxMemory: {to: [commonConfiguration], as: directive maxmemory, yields: [config.existingConfigmap]}
  config.maxMemoryPolicy: {to: [commonConfiguration], as: directive maxmemory-policy, needs: [config.maxMemory], yields: [config.existingConfigmap]}
  config.save: {to: [commonConfiguration], as: directive save, yields: [config.existingConfigmap]}
  config.extraConfig: {to: [commonConfiguration], as: directive, yields: [config.existingConfigmap]}
  config.existingConfigmap: {to: [existingConfigmap], as: not-empty, todo: add the key valkey.conf to this ConfigMap}
  externalReplica.{host,port}: {to: ["externalMaster.{host,port}"], as: only-if-enabled, note: until the release is promoted}
  externalReplica.auth.{existingSecret,existingSecretPasswordKey}:
    to: ["externalMaster.{existingSecret,existingSecretPasswordKey}"]
    as: only-if-enabled
    needs: [externalReplica.enabled]
  service.type: master.service.type
  service.annotations: {to: [master.service.annotations, replica.service.annotations]}
  service.port: {to: [master.service.ports.valkey, replica.service.ports.valkey]}
  service.targetPort: containerPorts.valkey
  serviceAccount.automountToken: serviceAccount.automountServiceAccountToken
  resources: {to: [master.resources, replica.resources]}
  pdb.enabled: {to: [master.pdb.create, replica.pdb.create]}
  pdb.maxUnavailable: {to: [master.pdb.maxUnavailable, replica.pdb.maxUnavailable], as: not-empty}
  persistence.{enabled,storageClass,annotations,labels,size,accessModes}:
    to:
      - master.persistence.{enabled,storageClass,annotations,labels,size,accessModes}
      - replica.persistence.{enabled,storageClass,annotations,labels,size,accessModes}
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
  hostAliases: {to: [master.hostAliases, replica.hostAliases]}
  extraEnvVars: {to: [master.extraEnvVars, replica.extraEnvVars]}
  extraObjects: {to: [extraDeploy], as: objects}
  metrics.service.port: metrics.service.ports.http
  metrics.serviceMonitor.selector: {to: [metrics.serviceMonitor.labels], as: not-empty, note: it was put among the monitor's labels}
  sentinel.config.announceHostnames: sentinel.announceHostnames
  sentinel.masterName: sentinel.masterSet
  sentinel.port: containerPorts.sentinel
  sentinel.service.port: sentinel.service.ports.sentinel
  sentinel.resources: sentinel.resources
  sentinel.masterProxy.containerPort: {to: [containerPorts.proxy], as: only-if-enabled}
  sentinel.masterProxy.service.type: {to: [master.service.type], as: not-empty}
  sentinel.masterProxy.service.annotations: {to: [master.service.annotations], as: not-empty}
  initContainer.resources: {to: [entrypoint.resources], as: not-empty}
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
  - why: addresses are what the pods have; see master.service.ipFamilies
    keys: [ipFamily]
  - why: write the object (extraDeploy)
    loses: reach
    keys: [gatewayAPI]
  - why: an Ingress carries only HTTP
    keys: [ingress]
  - why: there is no exporter, every pod serves its metrics itself
    keys: [metrics.image, metrics.resources, metrics.extraEnvVars]
  - why: monitors look into the release's namespace
    keys: [metrics.serviceMonitor.namespaceSelector]
  - why: Sentinels run the server's image
    keys: [sentinel.image]
  - why: not needed, because the pods elect the master themselves
    keys: [sentinel.failoverTimeout, sentinel.parallelSyncs]
  - why: the write endpoint of every pod takes the proxy's place
    keys: ["sentinel.masterProxy.{image,checkInterval,checkRise,checkFall,resources}"]
needless:
  - why: externalMaster.host says so
    keys: [externalReplica.enabled, externalReplica.auth.enabled]
  - why: Kubernetes keeps ten
    keys: [revisionHistoryLimit]
  - why: the configuration has a place of its own
    keys: [config.mountPath]
  - why: the policy is always written
    keys: [persistentVolumeClaimRetentionPolicy.enabled]
  - why: a pod that stops always hands mastership over
    keys: [sentinel.valkeyShutdownWaitFailover, sentinel.preStop]
  - why: the write endpoint is always there
    keys: [sentinel.masterProxy.enabled]
added:
  - key: metrics.redisExporterNames
    value: true
    if: [metrics.enabled]
    why: dashboards and alerts for redis_exporter keep working
  - key: architecture
    value: standalone
    unless: [architecture]
    why: one server, as before
  - key: auth.existingSecretPasswordKey
    value: password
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
  - key: commonConfiguration
    value: ["save 900 1 300 10 60 10000"]
    if: [config.save!=]
    unless: [config.save, config.existingConfigmap]
    why: the old schedule of snapshots
  - key: replica.persistence.enabled
    value: true
    if: [architecture=replication, persistence.enabled!=false]
    why: the old chart gave replicas volumes. You may turn this off, because replicas copy from the master
  - key: sentinel.announceHostnames
    value: true
    if: [sentinel.enabled, architecture=replication]
    why: Sentinels gave clients host names; this keeps it
