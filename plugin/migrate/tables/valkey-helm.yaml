# What becomes of the values of the chart valkey of valkey-io/valkey-helm. The
# parts are explained in bitnami-redis.yaml.
title: valkey-io/valkey-helm
version: 1.0.0
source: https://github.com/valkey-io/valkey-helm/blob/03c4e55c5d16d3e97760c1da6288e7cc2fe6c6f2/valkey/values.yaml
words: [valkey-helm]
makes:
  name: valkey
  services:
    - {to: master, in: [standalone, replication]}
    - {suffix: -sentinel, to: sentinel, in: [sentinel]}
    - {suffix: -haproxy, to: master, in: [sentinel], if: [haproxy.enabled]}
    - {suffix: -read, to: replica, in: [replication, sentinel]}
  headless: -headless
  volume: valkey-data
  folders: [/etc/valkey, /scripts, /valkey-users-secret, /valkey-auth-secret]
  sentinelLogin: [auth.enabled]
labels:
  app.kubernetes.io/name: [valkey]
  app.kubernetes.io/instance: ["*"]
same:
  - global.imagePullSecrets
  - image.{repository,pullPolicy}
  - "{clusterDomain,commonLabels}"
  - serviceAccount.{create,annotations,name}
  - auth.enabled
  - metrics.enabled
  - metrics.service.ports.http
  - metrics.service.annotations
  - metrics.{serviceMonitor,podMonitor}.{annotations,interval,scrapeTimeout,relabelings,metricRelabelings,honorLabels,podTargetLabels}
  - replica.service.{type,clusterIP,annotations}
  - networkPolicy.{enabled,ingressNSMatchLabels,ingressNSPodMatchLabels,extraIngress,extraEgress}
  - sentinel.{enabled,masterSet,quorum,downAfterMilliseconds,podLabels,podAnnotations,nodeSelector,tolerations}
  - sentinel.persistence.{enabled,size,storageClass,accessModes}
  - sentinel.persistentVolumeClaimRetentionPolicy.{whenDeleted,whenScaled}
  - sentinel.service.{type,clusterIP,annotations}
  - tls.enabled
moved:
  networkPolicy.{allowExternal,allowExternalEgress}: {needs: [networkPolicy.enabled]}
  "metrics.{serviceMonitor,podMonitor}.enabled": {needs: [metrics.enabled]}
  terminationGracePeriodSeconds: {to: [master.terminationGracePeriodSeconds, replica.terminationGracePeriodSeconds], as: grace}
  sentinel.replicas: sentinel.replicaCount
  sentinel.port: containerPorts.sentinel
  sentinel.resources: sentinel.resources
  sentinel.securityContext: {to: [sentinel.containerSecurityContext], as: not-empty}
  sentinel.service.port: sentinel.service.ports.sentinel
  sentinel.service.nodePort: {to: [sentinel.service.nodePorts.sentinel], as: outside}
  sentinel.service.{loadBalancerClass,loadBalancerSourceRanges}: {as: outside}
  sentinel.{affinity,topologySpreadConstraints}: {as: selectors}
  sentinel.podDisruptionBudget.enabled: sentinel.pdb.create
  sentinel.podDisruptionBudget.{minAvailable,maxUnavailable,unhealthyPodEvictionPolicy}: {to: ["sentinel.pdb.{minAvailable,maxUnavailable,unhealthyPodEvictionPolicy}"], as: not-empty}
  haproxy.service.port: {to: [master.service.ports.valkey], needs: [haproxy.enabled]}
  haproxy.service.{type,annotations,clusterIP}: {to: ["master.service.{type,annotations,clusterIP}"], needs: [haproxy.enabled], as: not-empty}
  haproxy.service.nodePort: {to: [master.service.nodePorts.valkey], needs: [haproxy.enabled], as: outside}
  haproxy.service.{loadBalancerClass,loadBalancerSourceRanges}:
    to: ["master.service.{loadBalancerClass,loadBalancerSourceRanges}"]
    needs: [haproxy.enabled]
    as: outside
  podDisruptionBudget.minAvailable: {to: [replica.pdb.minAvailable], as: stay, needs: [podDisruptionBudget.enabled]}
  global.imageRegistry: {to: [image.registry], as: registry}
  image.registry: {as: registry, yields: [global.imageRegistry]}
  "{nameOverride,fullnameOverride}": {as: beside}
  image.tag: {as: tag}
  imagePullSecrets: {to: [image.pullSecrets], as: names}
  serviceAccount.automount: serviceAccount.automountServiceAccountToken
  podAnnotations: {to: [master.podAnnotations, replica.podAnnotations]}
  podLabels: {to: [master.podLabels, replica.podLabels]}
  workloadAnnotations: {to: [master.annotations, replica.annotations]}
  podSecurityContext: {to: [master.podSecurityContext, replica.podSecurityContext]}
  securityContext: {to: [master.containerSecurityContext, replica.containerSecurityContext]}
  priorityClassName: {to: [master.priorityClassName, replica.priorityClassName]}
  runtimeClassName: {to: [master.runtimeClassName, replica.runtimeClassName]}
  nodeSelector: {to: [master.nodeSelector, replica.nodeSelector]}
  tolerations: {to: [master.tolerations, replica.tolerations]}
  affinity: {to: [master.affinity, replica.affinity], as: selectors}
  topologySpreadConstraints: {to: [master.topologySpreadConstraints, replica.topologySpreadConstraints], as: selectors}
  resources: {to: [master.resources, replica.resources]}
  initResources: entrypoint.resources
  service.{type,clusterIP,annotations}: master.service.{type,clusterIP,annotations}
  service.port: master.service.ports.valkey
  service.nodePort: {to: [master.service.nodePorts.valkey], as: outside}
  service.{loadBalancerClass,loadBalancerSourceRanges}:
    to: ["master.service.{loadBalancerClass,loadBalancerSourceRanges}"]
    as: outside
  replica.service.port: replica.service.ports.valkey
  replica.service.nodePort: {to: [replica.service.nodePorts.valkey], as: outside}
  replica.service.{loadBalancerClass,loadBalancerSourceRanges}: {as: outside}
  "{startupProbe,livenessProbe}.enabled": {to: ["master.{startupProbe,livenessProbe}.enabled", "replica.{startupProbe,livenessProbe}.enabled"]}
  readinessProbe.enabled: {to: [master.readinessProbe.enabled, replica.readinessProbe.enabled], as: on}
  "{startupProbe,livenessProbe,readinessProbe}.{initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}":
    to:
      - master.{startupProbe,livenessProbe,readinessProbe}.{initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}
      - replica.{startupProbe,livenessProbe,readinessProbe}.{initialDelaySeconds,periodSeconds,timeoutSeconds,failureThreshold,successThreshold}
  "{startupProbe,livenessProbe,readinessProbe}.customProbe":
    to:
      - master.{customStartupProbe,customLivenessProbe,customReadinessProbe}
      - replica.{customStartupProbe,customLivenessProbe,customReadinessProbe}
    as: probe
  extraInitContainers: {to: [master.initContainers, replica.initContainers]}
  extraContainers: {to: [master.sidecars, replica.sidecars]}
  extraVolumes: {to: [master.extraVolumes, replica.extraVolumes]}
  extraVolumeMounts: {to: [master.extraVolumeMounts, replica.extraVolumeMounts]}
  persistence.{enabled,size,storageClass,accessModes,labels,annotations}:
    to:
      - master.persistence.{enabled,size,storageClass,accessModes,labels,annotations}
      - replica.persistence.{enabled,size,storageClass,accessModes,labels,annotations}
    as: not-empty
  persistence.existingClaim: {to: [master.persistence.existingClaim], as: not-empty}
  extraConfig: {to: [commonConfiguration], as: configuration}
  valkeyLogLevel: {to: [commonConfiguration], as: directive loglevel}
  extraEnv: {to: [master.extraEnvVars, replica.extraEnvVars]}
  auth.usersExistingSecret: auth.existingSecret
  auth.aclUsers: {to: [auth.acl.users], as: users}
  auth.aclConfig: {to: [auth.acl.users], as: acl-file}
  replica.enabled: {to: [architecture], words: {true: replication, false: standalone}}
  replica.replicas: {to: [replica.replicaCount], as: one-less}
  replica.minReplicasToWrite: {to: [minReplicasToWrite], needs: [replica.enabled]}
  replica.minReplicasMaxLag: {to: [timeouts.replicaLag], as: seconds, needs: [replica.minReplicasToWrite]}
  replica.persistentVolumeClaimRetentionPolicy.{whenDeleted,whenScaled}:
    to:
      - master.persistentVolumeClaimRetentionPolicy.{whenDeleted,whenScaled}
      - replica.persistentVolumeClaimRetentionPolicy.{whenDeleted,whenScaled}
  podDisruptionBudget.enabled: {to: [master.pdb.create, replica.pdb.create]}
  podDisruptionBudget.maxUnavailable: {to: [master.pdb.maxUnavailable, replica.pdb.maxUnavailable]}
  podDisruptionBudget.unhealthyPodEvictionPolicy: {to: [master.pdb.unhealthyPodEvictionPolicy, replica.pdb.unhealthyPodEvictionPolicy]}
  metrics.service.labels: metrics.service.labels
  metrics.{serviceMonitor,podMonitor}.labels: metrics.{serviceMonitor,podMonitor}.labels
  metrics.{serviceMonitor,podMonitor}.sampleLimit: {as: not-empty}
  tls.existingSecret:
    as: not-empty
    needs: [tls.enabled]
    todo: add the names of the new Services to the certificate, such as <new>-valkey-master
  tls.{serverPublicKey,serverKey,caPublicKey}: {to: ["tls.{certFilename,certKeyFilename,certCAFilename}"], as: not-empty, needs: [tls.enabled]}
  tls.requireClientCertificate: {to: [tls.authClients], needs: [tls.enabled]}
  metrics.prometheusRule.{enabled,namespace}: {needs: [metrics.enabled, metrics.prometheusRule.enabled]}
  metrics.prometheusRule.{labels,extraLabels}: {to: [metrics.prometheusRule.labels], as: not-empty, needs: [metrics.enabled, metrics.prometheusRule.enabled]}
  metrics.prometheusRule.rules: {as: alerts, needs: [metrics.enabled, metrics.prometheusRule.enabled]}
absent:
  - why: name a Secret with the certificate in tls.existingSecret
    needs: [tls.enabled]
    keys: [tls.volume]
  - why: replicas log in as a user of their own
    keys: [replica.replicationUser]
  - why: a Service has no such field here
    keys: ["{service,replica.service,sentinel.service}.appProtocol"]
  - why: it is not in this chart (commonLabels and commonAnnotations are for all objects)
    keys: [networkPolicy.labels, networkPolicy.annotations, "metrics.prometheusRule.{annotations,extraAnnotations}"]
  - why: Sentinels ask for the password where the servers do, as the default user
    keys: ["sentinel.{auth,password,existingSecret,passwordKey,monitorUser}"]
  - why: not needed, because the pods elect the master themselves
    keys: ["sentinel.{failoverTimeout,parallelSyncs,extraConfig,preStopFailover,preStopFailoverTimeoutSeconds,minReadySeconds,startupTimeoutSeconds}", "sentinel.{initialTopologyWaitSeconds,masterRecordRefreshSeconds,orphanCheckSeconds}"]
  - why: there is no HAProxy, the write endpoint of every pod takes its place
    keys:
      - haproxy.{enabled,replicas,image,checkUser,config,tls,podDisruptionBudget,resources,podSecurityContext,securityContext}
      - haproxy.{podLabels,podAnnotations,nodeSelector,affinity,tolerations,topologySpreadConstraints,extraInitContainers,extraVolumes,extraVolumeMounts}
  - why: the data is in /data/valkey
    keys: [persistence.subPath]
  - why: a path on the node is no storage for a StatefulSet; use a local volume and its storage class
    loses: volumes
    keys: [persistence.hostPath]
  - why: there is no exporter, every pod serves its metrics itself
    keys: [metrics.exporter]
  - why: the Service for metrics is always a ClusterIP, and has no such field
    keys: [metrics.service.type, metrics.service.appProtocol]
  - why: it has no such field here; write a monitor of your own (extraDeploy)
    keys: ["metrics.{serviceMonitor,podMonitor}.{port,targetLimit}"]
needless:
  - why: keys are exchanged by elliptic curves
    keys: [tls.dhParamKey]
  - why: a claim of a StatefulSet stays when the release goes (master.persistentVolumeClaimRetentionPolicy)
    keys: [persistence.keepOnUninstall]
  - why: the master is a StatefulSet, which replaces its pod before it starts another
    keys: [deploymentStrategy]
  - why: data are always sent from memory to memory
    keys: [replica.disklessSync]
  - why: the Service is there with metrics.enabled
    keys: [metrics.service.enabled]
  - why: the read Service is there with replicas
    keys: [replica.service.enabled, sentinel.service.enabled]
added:
  - key: metrics.redisExporterNames
    value: true
    if: [metrics.enabled]
    why: dashboards and alerts for redis_exporter keep working
  - key: architecture
    value: standalone
    unless: [replica.enabled]
    why: one server, as before
  - key: auth.enabled
    value: false
    unless: [auth.enabled]
    why: no password, as before
  - key: auth.existingSecretPasswordKey
    value: default
    if: [auth.usersExistingSecret]
    unless: [auth.aclUsers.default.passwordKey]
    why: the key of the password in the Secret was the user's name
  - key: tls.certFilename
    value: server.crt
    if: [tls.enabled]
    unless: [tls.serverPublicKey]
    why: the key of the certificate in the Secret
  - key: tls.certKeyFilename
    value: server.key
    if: [tls.enabled]
    unless: [tls.serverKey]
    why: the key of the private key in the Secret
  - key: persistenceMode
    value: rdb
    why: snapshots by the server's own times; aof loses a second of writes at most
  - key: master.persistence.enabled
    value: false
    if: [replica.enabled!=true]
    unless: [persistence.enabled]
    why: no volume, as before
  - key: sentinel.downAfterMilliseconds
    value: 5000
    if: [sentinel.enabled, replica.enabled]
    unless: [sentinel.downAfterMilliseconds]
    why: 1500, the default here, makes a failover faster
  - key: replica.persistence.enabled
    value: true
    if: [replica.enabled=true]
    why: the old chart gave replicas volumes. You may turn this off, because replicas copy from the master
  - key: sentinel.announceHostnames
    value: true
    if: [tls.enabled, sentinel.enabled, replica.enabled]
    why: clients compare the names of the servers with their certificate
