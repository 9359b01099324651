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
        # Added: the old chart gave replicas volumes. You may turn this off, because replicas
        # copy from the master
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
        # it was for the master's volume, too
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
image:
    pullSecrets:
      - mirror
# after the list
networkPolicy:
    extraIngress:
      - from: []
    allowExternal: false
# Added: snapshots by the server's own times; aof loses a second of writes at most
persistenceMode: rdb
