# Without a write endpoint, too, the pods have another port for TLS.
architecture: standalone
tls: {enabled: true, existingSecret: certificate}
networkPolicy:
  allowExternal: false
  extraIngress:
    - ports: [{port: 6379}]
