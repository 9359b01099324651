# Migrated from valkey-io/valkey-helm before 1.0
# four spaces
auth:
    enabled: true
    existingSecret: "{{ .Release.Name }}-users"
    acl:
        users:
          - name: reader
            rules: ~* -@all +@read
        existingSecret: '{{ .Release.Name }}-users'
    existingSecretPasswordKey: admin
architecture: replication
replica:
    replicaCount: 2
    persistence:
        size: 5Gi
        # added, the default of valkey-io/valkey-helm before 1.0: a replica gets its data from
        # the master's memory, and is ready sooner without a volume
        enabled: true
    resources:
        requests:
            cpu: 1
        limits:
            memory: 2Gi
    extraEnvVars:
      - name: NUMBER
        value: "1000000"
      - name: TEAM
        value: shop
    tolerations:
      - key: cache
        operator: Exists
minReplicasToWrite: 1
timeouts:
    replicaLag: 10s
master:
    persistence:
        size: 5Gi
    resources:
        requests:
            cpu: 1
        limits:
            memory: 2Gi
    # for the operators
    extraEnvVars:
      - name: NUMBER
        value: "1000000"
      - name: TEAM
        value: shop
    tolerations:
      - key: cache
        operator: Exists
# dataStorage.enabled: it has no effect with replica.enabled
# enabled: true # for the time without replicas
# dataStorage.requestedSize: it has no effect with replica.enabled
# requestedSize: 9Gi
# after the list
# LOST: networkPolicy: connections will NOT be restricted to the sources that were
# allowed: what the policy allows is said by allowExternal, extraIngress and extraEgress
# networkPolicy:
#   ingress:
#     - from: []
image:
    pullSecrets:
      - mirror
# added, the default of valkey-io/valkey-helm before 1.0: snapshots by the server's own
# times; aof loses a second of writes at most
persistenceMode: rdb
