replica: {replicaCount: 12345678901234567890}
