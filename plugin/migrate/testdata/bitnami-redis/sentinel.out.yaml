# Migrated from bitnami/redis
sentinel:
  enabled: true
  masterSet: shop
  downAfterMilliseconds: 5000
  replicaCount: 4
master:
  service:
    # sentinel.masterService.enabled: the write endpoint is always there
    # enabled: true
    type: NodePort
    # To do: master.service.nodePorts.valkey: left out, because the old release uses it. Set
    # it again when that is uninstalled
    # nodePorts:
    #   valkey: 30079
  # Added: Bitnami's default limit since 2024. Raise or remove it if your old pods had
  # more
  resources:
    limits:
      memory: 192Mi
    requests:
      cpu: 100m
      memory: 128Mi
replica:
  # 4 pods before = 1 master and 3 replicas now
  replicaCount: 3
  # Added: Bitnami's default limit since 2024. Raise or remove it if your old pods had
  # more
  resources:
    limits:
      memory: 192Mi
    requests:
      cpu: 100m
      memory: 128Mi
  persistence:
    # Added: the old chart gave replicas volumes. You may turn this off, because replicas
    # copy from the master
    enabled: true
auth:
  existingSecret: redis-password
  # Added: the key of the password in the Secret
  existingSecretPasswordKey: redis-password
# pdb: {}
# master.podLabels: bitnami/redis does not read it with Sentinel: all servers have the
# values of replica
# podLabels:
#   release: "{{ .Release.Name }}"
# LOST: extraDeploy: your own objects, such as a NetworkPolicy: it uses templates of the
# old chart. Write out the result
# extraDeploy:
#   - apiVersion: v1
#     kind: ConfigMap
#     metadata:
#       name: '{{ include "common.names.fullname" . }}'
# To do: add the key valkey.conf to this ConfigMap. The keys redis.conf, master.conf and
# replica.conf are not read
existingConfigmap: "{{ .Release.Name }}-configuration"
image:
  # Added: Redis, as before. Valkey can't read the data of Redis 7.4 or later
  repository: library/redis
  # Added: set the version of Redis that you run, or a newer one
  tag: 8.10.0
