# What is left empty asks for nothing: a list where a mapping would be, and the other way
# round. Numbers may be in quotes.
global: {imagePullSecrets: {}}
commonAnnotations: []
commonLabels: []
extraDeploy: {}
image: {pullSecrets: {}, pullPolicy: ""}
entrypoint: {image: {pullSecrets: {}, pullPolicy: ""}, resources: []}
auth: {existingSecretPasswordKey: ""}
tls: {enabled: false}
master:
  terminationGracePeriodSeconds: "700"
  extraEnvVars: {}
  hostAliases: {}
  initContainers: {}
  sidecars: {}
  extraVolumes: {}
  extraVolumeMounts: {}
  tolerations: {}
  topologySpreadConstraints: {}
  affinity: []
  annotations: []
  labels: []
  customLivenessProbe: []
  customReadinessProbe: []
  customStartupProbe: []
  lifecycleHooks: []
  nodeSelector: []
  podAnnotations: []
  podLabels: []
  resources: []
  service: {type: NodePort, annotations: [], labels: [], loadBalancerSourceRanges: {}, ipFamilies: {}, nodePorts: {valkey: '30306'}, headless: {annotations: []}}
  serviceAccount: {create: true, annotations: []}
  persistence: {enabled: true, annotations: [], labels: [], selector: [], dataSource: []}
replica:
  terminationGracePeriodSeconds: "700"
  extraEnvVars: {}
  hostAliases: {}
  initContainers: {}
  sidecars: {}
  extraVolumes: {}
  extraVolumeMounts: {}
  tolerations: {}
  topologySpreadConstraints: {}
  affinity: []
  annotations: []
  labels: []
  customLivenessProbe: []
  customReadinessProbe: []
  customStartupProbe: []
  lifecycleHooks: []
  nodeSelector: []
  podAnnotations: []
  podLabels: []
  resources: []
  service: {type: NodePort, annotations: [], labels: [], loadBalancerSourceRanges: {}, ipFamilies: {}, nodePorts: {valkey: '30307'}, headless: {annotations: []}}
  serviceAccount: {create: true, annotations: []}
  persistence: {enabled: true, annotations: [], labels: [], selector: [], dataSource: []}
sentinel:
  enabled: true
  terminationGracePeriodSeconds: "700"
  extraEnvVars: {}
  hostAliases: {}
  initContainers: {}
  sidecars: {}
  extraVolumes: {}
  extraVolumeMounts: {}
  tolerations: {}
  topologySpreadConstraints: {}
  affinity: []
  annotations: []
  labels: []
  customLivenessProbe: []
  customReadinessProbe: []
  customStartupProbe: []
  lifecycleHooks: []
  nodeSelector: []
  podAnnotations: []
  podLabels: []
  resources: []
  service: {type: NodePort, annotations: [], labels: [], loadBalancerSourceRanges: {}, ipFamilies: {}, nodePorts: {sentinel: '30308'}, headless: {annotations: []}}
  serviceAccount: {create: true, annotations: []}
  persistence: {enabled: true, annotations: [], labels: [], selector: []}
metrics:
  enabled: true
  service: {annotations: [], labels: [], ipFamilies: {}}
  serviceMonitor: {enabled: true, annotations: [], labels: [], relabelings: {}, metricRelabelings: {}, sampleLimit: "100"}
  podMonitor: {enabled: true, annotations: [], labels: [], relabelings: {}, metricRelabelings: {}}
networkPolicy: {ingressNSMatchLabels: [], ingressNSPodMatchLabels: [], extraIngress: {}, extraEgress: {}, metrics: {ingressNSMatchLabels: [], ingressNSPodMatchLabels: []}}
serviceAccount: {annotations: []}
