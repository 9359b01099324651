# What becomes of the values of the chart redis-ha of DandyDeveloper. The parts
# are explained in bitnami-redis.yaml.
title: dandydeveloper/redis-ha
version: 4.39.0
source: https://github.com/DandyDeveloper/charts/tree/6224454507be15acba7a619c33fa6148a06bcf85/charts/redis-ha
words: [redis-ha]
makes:
  name: redis-ha
  services:
    - {to: sentinel, in: [sentinel]}
    - {suffix: -haproxy, to: master, in: [sentinel], if: [haproxy.enabled]}
  pod: -server
  volume: data
  folders: [/readonly-config, /health, /data/conf]
  sentinelLogin: [auth]
  tlsPorts: {server: redis.tlsPort, sentinel: sentinel.tlsPort}
labels:
  app: [redis-ha]
  release: ["*"]
same:
  - global.compatibility.openshift.adaptSecurityContext
  - image.pullPolicy
  - serviceAccount.{create,name,annotations}
  - networkPolicy.enabled
  - sentinel.{livenessProbe,readinessProbe,startupProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,successThreshold,failureThreshold}
  - sentinel.extraVolumeMounts
moved:
  podDisruptionBudget.minAvailable: {to: [replica.pdb.minAvailable], as: stay}
  "{nameOverride,fullnameOverride}": {as: beside}
  global.priorityClassName: {to: [master.priorityClassName, replica.priorityClassName], as: not-empty, yields: [priorityClassName]}
  image.repository: {as: repository}
  image.tag: {as: tag}
  imagePullSecrets: {to: [image.pullSecrets], as: names}
  replicas: {to: [replica.replicaCount], as: one-less}
  priorityClassName: {to: [master.priorityClassName, replica.priorityClassName]}
  labels: {to: [master.podLabels, replica.podLabels]}
  serviceLabels: {to: [master.service.labels, replica.service.labels]}
  serviceAccount.automountToken: serviceAccount.automountServiceAccountToken
  schedulerName: {to: [master.schedulerName, replica.schedulerName]}
  haproxy.servicePort: master.service.ports.valkey
  haproxy.readOnly.port: {to: [replica.service.ports.valkey], as: only-if-enabled}
  haproxy.service.{type,clusterIP,labels}: {to: ["master.service.{type,clusterIP,labels}"], as: not-empty}
  haproxy.service.annotations: {to: [master.service.annotations], as: not-empty}
  haproxy.service.nodePort: {to: [master.service.nodePorts.valkey], as: outside}
  haproxy.service.{loadBalancerIP,externalTrafficPolicy,loadBalancerSourceRanges}:
    to: ["master.service.{loadBalancerIP,externalTrafficPolicy,loadBalancerSourceRanges}"]
    as: outside
  haproxy.service.{ipFamilyPolicy,ipFamilies}: {to: ["master.service.{ipFamilyPolicy,ipFamilies}"], as: not-empty}
  redis.port: {to: [containerPorts.valkey], as: not-empty}
  redis.masterGroupName: sentinel.masterSet
  redis.terminationGracePeriodSeconds: {to: [master.terminationGracePeriodSeconds, replica.terminationGracePeriodSeconds], as: grace}
  redis.{livenessProbe,readinessProbe,startupProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,successThreshold,failureThreshold}:
    to:
      - master.{livenessProbe,readinessProbe,startupProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,successThreshold,failureThreshold}
      - replica.{livenessProbe,readinessProbe,startupProbe}.{enabled,initialDelaySeconds,periodSeconds,timeoutSeconds,successThreshold,failureThreshold}
  redis.disableCommands: {to: [commonConfiguration], as: commands, yields: [redis.customConfig]}
  redis.config: {to: [commonConfiguration], as: directives, yields: [redis.customConfig]}
  redis.customConfig: {to: [commonConfiguration], as: configuration, note: there it was the whole configuration}
  redis.resources: {to: [master.resources, replica.resources]}
  redis.annotations: {to: [master.annotations, replica.annotations]}
  redis.podAnnotations: {to: [master.podAnnotations, replica.podAnnotations]}
  redis.updateStrategy: {to: [master.updateStrategy, replica.updateStrategy]}
  redis.extraVolumeMounts: {to: [master.extraVolumeMounts, replica.extraVolumeMounts]}
  sentinel.port: {to: [containerPorts.sentinel], as: not-empty}
  sentinel.announceHostnames: {as: not-empty}
  sentinel.quorum: sentinel.quorum
  sentinel.config.down-after-milliseconds: sentinel.downAfterMilliseconds
  sentinel.resources: sentinel.resources
  sentinel.lifecycle: sentinel.lifecycleHooks
  securityContext: {to: [master.podSecurityContext, replica.podSecurityContext, sentinel.podSecurityContext]}
  containerSecurityContext: {to: [master.containerSecurityContext, replica.containerSecurityContext, sentinel.containerSecurityContext]}
  nodeSelector: {to: [master.nodeSelector, replica.nodeSelector, sentinel.nodeSelector]}
  tolerations: {to: [master.tolerations, replica.tolerations, sentinel.tolerations]}
  hardAntiAffinity:
    to: [master.podAntiAffinityPreset, replica.podAntiAffinityPreset, sentinel.podAntiAffinityPreset]
    words: {true: hard, false: soft}
  additionalAffinities:
    to: [master.affinity, replica.affinity]
    as: beside-hard
  affinity: {to: [master.affinity, replica.affinity], as: mapping}
  topologySpreadConstraints: {to: [master.topologySpreadConstraints, replica.topologySpreadConstraints], as: spread}
  exporter.enabled: metrics.enabled
  exporter.port: containerPorts.http
  exporter.serviceMonitor.enabled: {to: [metrics.serviceMonitor.enabled], needs: [exporter.enabled]}
  exporter.serviceMonitor.{namespace,interval,labels,relabelings,metricRelabelings}: metrics.serviceMonitor.{namespace,interval,labels,relabelings,metricRelabelings}
  exporter.serviceMonitor.timeout: metrics.serviceMonitor.scrapeTimeout
  podDisruptionBudget.maxUnavailable: {to: [master.pdb.maxUnavailable, replica.pdb.maxUnavailable]}
  auth: auth.enabled
  redisPassword: {to: [auth.password], yields: [existingSecret]}
  existingSecret: {to: [auth.existingSecret], as: not-empty}
  authKey: auth.existingSecretPasswordKey
  persistentVolume.{enabled,storageClass,accessModes,size,annotations,labels}:
    to:
      - master.persistence.{enabled,storageClass,accessModes,size,annotations,labels}
      - replica.persistence.{enabled,storageClass,accessModes,size,annotations,labels}
  init.resources: {to: [entrypoint.resources], as: not-empty}
  emptyDir.{medium,sizeLimit}: {to: ["master.persistence.{medium,sizeLimit}", "replica.persistence.{medium,sizeLimit}"]}
  extraInitContainers: {to: [master.initContainers, replica.initContainers]}
  extraContainers: {to: [master.sidecars, replica.sidecars]}
  extraVolumes: {to: [master.extraVolumes, replica.extraVolumes]}
  extraLabels: commonLabels
  redis.tlsPort: {to: [tls.enabled], as: set}
  sentinel.tlsPort: {to: [tls.enabled], as: set, yields: [redis.tlsPort]}
  redis.authClients: {to: [tls.authClients], as: not-empty, needs: [redis.tlsPort]}
  tls.secretName:
    to: [tls.existingSecret]
    as: not-empty
    needs: [redis.tlsPort]
    todo: add the names of the new Services to the certificate, such as <new>-valkey-master
  tls.{certFile,keyFile,caCertFile}: {to: ["tls.{certFilename,certKeyFilename,certCAFilename}"], as: not-empty, needs: [redis.tlsPort]}
  prometheusRule.{enabled,namespace}: {to: ["metrics.prometheusRule.{enabled,namespace}"], as: not-empty, needs: [exporter.enabled, prometheusRule.enabled]}
  prometheusRule.additionalLabels: {to: [metrics.prometheusRule.labels], as: not-empty, needs: [exporter.enabled, prometheusRule.enabled]}
  prometheusRule.rules: {to: [metrics.prometheusRule.rules], as: alerts, needs: [exporter.enabled, prometheusRule.enabled]}
  networkPolicy.ingressRules: {to: [networkPolicy.extraIngress], as: policy allowExternal, needs: [networkPolicy.enabled]}
  networkPolicy.egressRules: {to: [networkPolicy.extraEgress], as: policy allowExternalEgress, needs: [networkPolicy.enabled]}
absent:
  - why: set tls.enabled, and name a Secret with the certificate in tls.existingSecret
    loses: encryption
    keys: [haproxy.tls]
  - why: there is no HAProxy, the write endpoint of every pod takes its place; reads go to the Service of the replicas
    keys:
      - haproxy.{enabled,containerPort,additionalPorts,replicas,deploymentStrategy,image,labels,imagePullSecrets,annotations}
      - haproxy.{deploymentAnnotations,podAnnotations,resources,emptyDir,podDisruptionBudget,stickyBalancing,priorityClassName}
      - haproxy.{serviceAccountName,serviceAccount,metrics,init,timeout,checkInterval,checkFall,securityContext}
      - haproxy.{containerSecurityContext,hardAntiAffinity,additionalAffinities,affinity,customConfig,extraConfig,lifecycle}
      - haproxy.{tests,IPv6}
      - haproxy.readOnly.enabled
  - why: with a replica that is never master there is replica.lastResort, for all of them
    keys: [ro_replicas]
  - why: the server is started by the entrypoint, which takes no other command and needs no shell
    keys: [sentinel.customCommand, sentinel.customArgs, redis.lifecycle]
  - why: the entrypoint starts the server. Put its flags into commonConfiguration
    loses: start
    keys: [redis.customCommand, redis.customArgs]
  - why: a Service of your own can have it (extraDeploy)
    loses: reach
    needs: [haproxy.enabled]
    keys: [haproxy.service.externalIPs]
  - why: name ConfigMaps and Secrets in master.extraEnvVarsCM and master.extraEnvVarsSecret, and those of replica
    keys: [redis.envFrom]
  - why: set the field with a post-renderer
    keys: [redis.minReadySeconds]
  - why: Sentinel takes no configuration of its own
    keys: [sentinel.bind, sentinel.customConfig, sentinel.config.parallel-syncs, sentinel.config.failover-timeout, sentinel.config.maxclients, sentinel.resolveHostnames]
  - why: Sentinels have the servers' password
    keys: [sentinel.auth, sentinel.password, sentinel.existingSecret, sentinel.authKey]
  - why: the chart makes its Secret without annotations of its own (commonAnnotations are for all objects)
    keys: [authSecretAnnotations]
  - why: a path on the node is no storage for a StatefulSet; use a local volume and its storage class
    loses: volumes
    needs: [hostPath.path]
    keys: [hostPath]
  - why: copy data as the guide says (docs/migrate.md)
    keys: [restore]
  - why: Prometheus' own interval applies
    keys: [prometheusRule.interval]
  - why: there is no HAProxy. Write the rules in networkPolicy.extraIngress
    loses: network
    needs: [haproxy.enabled]
    keys: [haproxy.networkPolicy]
  - why: it is not in this chart (commonLabels and commonAnnotations are for all objects)
    keys: [networkPolicy.annotations, networkPolicy.labels, configmap, configmapTest]
  - why: set the kernel's parameters on the node, or in podSecurityContext.sysctls
    keys: [sysctlImage]
  - why: there is no exporter, every pod serves its metrics itself
    keys: ["exporter.{image,tag,pullPolicy,portName,scrapePath,address,resources,extraArgs,script,livenessProbe,readinessProbe}"]
  - why: it has no such field here; write a monitor of your own (extraDeploy)
    keys: ["exporter.serviceMonitor.{telemetryPath,endpointAdditionalProperties,disableAPICheck}"]
  - why: the pods don't use the Kubernetes API
    keys: [rbac]
needless:
  - why: keys are exchanged by elliptic curves
    keys: [tls.dhParamsFile]
  - why: Sentinels and replicas use TLS where the servers do
    keys: [redis.tlsReplication, sentinel.tlsReplication, sentinel.authClients]
  - why: the master's pod never waits for others, so that they start in parallel
    keys: [podManagementPolicy]
  - why: no pod becomes master before it has asked the others, and a cut-off one refuses writes
    keys: [splitBrainDetection]
added:
  - key: networkPolicy.allowExternal
    value: false
    if: [networkPolicy.enabled]
    unless: [haproxy.enabled]
    why: the old NetworkPolicy let no other pods in
  - key: metrics.redisExporterNames
    value: true
    if: [exporter.enabled]
    why: dashboards and alerts for redis_exporter keep working
  - key: image.repository
    value: library/redis
    unless: [image.repository]
    why: Redis, as before. Valkey can't read the data of Redis 7.4 or later
  - key: image.tag
    value: 8.8.0-alpine
    why: set the version of Redis that you run, or a newer one
  - key: sentinel.enabled
    value: true
    why: the old chart had Sentinels. Turn this off if no client asks them
  - key: sentinel.downAfterMilliseconds
    value: 10000
    unless: [sentinel.config.down-after-milliseconds]
    why: 1500, the default here, makes a failover faster
  - key: auth.enabled
    value: false
    unless: [auth]
    why: no password, as before
  - key: auth.existingSecretPasswordKey
    value: auth
    if: [existingSecret]
    unless: [authKey]
    why: the key of the password in the Secret
  - key: tls.certFilename
    value: redis.crt
    if: [redis.tlsPort]
    unless: [tls.certFile]
    why: the key of the certificate in the Secret
  - key: tls.certKeyFilename
    value: redis.key
    if: [redis.tlsPort]
    unless: [tls.keyFile]
    why: the key of the private key in the Secret
  - key: tls.authClients
    value: true
    if: [redis.tlsPort]
    unless: [redis.authClients]
    why: clients need a certificate, as before
  - key: persistenceMode
    value: rdb
    why: snapshots, as before. With aof, a crash loses at most a second of writes
  - key: commonConfiguration
    value: [maxmemory-policy volatile-lru]
    if: [redis.config.maxmemory]
    unless: [redis.config.maxmemory-policy, redis.customConfig]
    why: what is evicted when memory is full
  - key: commonConfiguration
    value: [save 900 1]
    if: [redis.config.save!=]
    unless: [redis.config.save, redis.customConfig]
    why: the old schedule of snapshots
  - key: commonConfiguration
    value: ['rename-command FLUSHDB ""', 'rename-command FLUSHALL ""']
    if: ["redis.disableCommands!=[]"]
    unless: [redis.disableCommands, redis.customConfig]
    why: FLUSHDB and FLUSHALL stay disabled, as before
  - key: minReplicasToWrite
    value: 1
    unless: [redis.config.min-replicas-to-write, redis.customConfig]
    why: a master without a replica refused writes
  - key: master.podAntiAffinityPreset
    value: hard
    unless: [hardAntiAffinity, affinity, additionalAffinities]
    if: [hardAntiAffinity!=false]
    why: one pod per node, as before
  - key: master.persistence.size
    value: 10Gi
    unless: [persistentVolume.size]
    if: [persistentVolume.enabled!=false]
    why: the old default size was 10Gi
  - key: replica.podAntiAffinityPreset
    value: hard
    unless: [hardAntiAffinity, affinity, additionalAffinities]
    if: [hardAntiAffinity!=false]
    why: one pod per node, as before
  - key: replica.persistence.enabled
    value: true
    if: [persistentVolume.enabled!=false]
    why: the old chart gave replicas volumes. You may turn this off, because replicas copy from the master
  - key: replica.persistence.size
    value: 10Gi
    unless: [persistentVolume.size]
    if: [persistentVolume.enabled!=false]
    why: the old default size was 10Gi
  - key: sentinel.announceHostnames
    value: true
    if: [redis.tlsPort]
    why: clients compare the names of the servers with their certificate
