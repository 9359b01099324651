title: A ConfigMap holds a secret
doc: |
  Anyone who can read ConfigMaps can read the password. It also ends up in
  `kubectl describe`, in backups and in Git. Put it into a Secret: that of
  `auth.existingSecret`, or of `auth.acl.existingSecret` for the passwords of users. A private
  key goes into that of `tls.existingSecret`.
bad:
  - |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: demo-valkey-configuration
      labels: {helm.sh/chart: valkey-0.1.0}
    data:
      common.conf: |
        requirepass hunter2
good:
  - |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: demo-valkey-configuration
      labels: {helm.sh/chart: valkey-0.1.0}
    data:
      common.conf: |
        maxmemory 1gb
