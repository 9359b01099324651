# What protects data, availability or access, for all charts. For a key without a counterpart,
# its table names the protection that is lost (`loses`). For other values that cannot be carried
# over, the key of this chart that they were for decides, and for a key that no table knows, the
# words in its name. The first protection that matches counts.
#   name:   of the protection, in tables
#   loss:   completes "You would lose:"
#   keys:   keys of this chart
#   words:  parts of names, in lower case
- name: encryption
  loss: encryption of connections
  words: [tls, ssl, certificate]
- name: network
  loss: the limits on who may connect
  keys: [networkPolicy.*, "{master,replica,cluster,sentinel}.service.loadBalancerSourceRanges"]
  words: [networkpolicy, sourceranges]
- name: users
  loss: the ACL rules of your users
  words: [acl, users]
- name: commands
  loss: the ban on some commands
- name: start
  loss: your own command for the server
- name: password
  loss: the password
  keys: ["auth.{enabled,password,existingSecret,existingSecretPasswordKey}"]
  words: [auth, password, secret]
- name: exposure
  loss: protection from clients outside the cluster
- name: volumes
  loss: persistent volumes
  keys: ["{master,replica,cluster}.persistence.*", persistence.*]
  words: [persist, storage, volumeclaim, hostpath]
- name: durability
  loss: the way writes are persisted
  keys: [persistenceMode, "{master,replica}.persistenceMode"]
  words: [appendonly, aof]
- name: copies
  loss: copies of the data
  keys: [replica.replicaCount, cluster.replicasPerShard]
  words: [replica, slave]
- name: failover
  loss: automatic failover
  keys: [sentinel.enabled]
  words: [sentinel, failover]
- name: spreading
  loss: pods on different nodes or in different zones
  keys: ["{master,replica}.{affinity,podAntiAffinityPreset,topologySpreadConstraints}", "{affinity,podAntiAffinityPreset,topologySpreadConstraints}"]
  words: [affinity, spread]
- name: placement
  loss: the choice of nodes
- name: reach
  loss: access from outside the cluster
- name: objects
  loss: your own objects, such as a NetworkPolicy
  keys: [extraDeploy]
- name: budget
  loss: pods that keep running during a node drain
  keys: ["{master,replica}.pdb.*", pdb.*]
  words: [pdb, disruption]
- name: memory
  loss: the memory limit
  keys: ["{master,replica}.resources.limits", resources.limits]
  words: [memory]
- name: alerts
  loss: your alert rules
  keys: [metrics.prometheusRule.rules]
  words: [prometheusrule, alert]
