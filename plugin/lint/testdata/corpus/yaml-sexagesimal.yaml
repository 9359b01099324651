replica: {replicaCount: 1:30}
