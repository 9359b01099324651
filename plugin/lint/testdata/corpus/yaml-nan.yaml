replica: {replicaCount: .nan}
