durability: replicated
minReplicasToWrite: 2
timeouts: {durability: 500ms, hold: 10s, replicaLag: 5s, missingPods: 1m30s}
proxy: {maxConnections: 50000}
replica: {replicaCount: 3}
