# A queue that must lose nothing.
durability: replicated
minReplicasToWrite: 1
commonConfiguration: |
  appendfsync always
