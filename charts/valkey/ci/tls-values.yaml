# Everything is encrypted, also the backups, with a certificate of cert-manager. Clients need one, too,
# which says who they are.
auth:
  existingSecret: sessions
tls:
  enabled: true
  authClients: "yes"
  authClientsUser: CN
  certManager:
    enabled: true
    issuerRef:
      kind: ClusterIssuer
      name: internal
    duration: 720h
    renewBefore: 240h
    extraDnsNames:
      - sessions.example.org
sentinel:
  enabled: true
  announceHostnames: true
networkPolicy:
  allowExternalEgress: false
backup:
  verify: true
  archive: {enabled: true}
  enabled: true
  encrypt: true
  s3:
    endpoint: https://minio.example.org:9000
    bucket: backups
    existingSecret: backups
restore:
  from: latest
