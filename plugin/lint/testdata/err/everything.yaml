# One of each kind.
architecture: ha
auth:
  password: 12345
  enabled: true
  enabled: yes please
master:
  replicaCount: 2
  persistance: # misspelt
    size: 8Gi
  persistence:
    size: lots
  service:
    ports:
      valkey: 70000
replica:
  replicaCount: "3"
  pdb:
    minAvailable: 5
  extraEnvVars:
    - nam: X
image: valkey:9
global:
  whatever: is left alone
serviceAccount: null
