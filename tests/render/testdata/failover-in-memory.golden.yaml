---
# Source: valkey/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "rel-valkey"
  namespace: "space"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "valkey"
      helm-valkey.github.io/fullname: "rel-valkey"
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [cluster, master, replica, sentinel]}
  policyTypes: [Ingress, Egress]
  ingress:
    # Clients, and replication
    - ports:
        - {port: 6379, protocol: TCP}
        - {port: 7380, protocol: TCP}
        - {port: 4143, protocol: TCP}
        - {port: 15008, protocol: TCP}
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [cluster, master, replica, sentinel]}
        - podSelector:
            matchLabels:
              "rel-valkey-client": "true"
    # The pods ask each other
    - ports:
        - {port: 9122, protocol: TCP}
        - {port: 16379, protocol: TCP}
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [cluster, master, replica, sentinel]}
    # Metrics
    - ports:
        - {port: 9121, protocol: TCP}
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [cluster, master, replica, sentinel]}
        # The kubelet's probes: with Istio's ambient mode they come from these addresses
        - ipBlock:
            cidr: 169.254.7.127/32
        - ipBlock:
            cidr: fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128
  egress:
    # Names
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
        - {port: 5353, protocol: UDP}
        - {port: 5353, protocol: TCP}
        - {port: 8053, protocol: UDP}
        - {port: 8053, protocol: TCP}
    # Each other
    - ports:
        - {port: 6379, protocol: TCP}
        - {port: 9122, protocol: TCP}
        - {port: 16379, protocol: TCP}
        - {port: 4143, protocol: TCP}
        - {port: 15008, protocol: TCP}
      to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [cluster, master, replica, sentinel]}
---
# Source: valkey/templates/tasks-networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "rel-valkey-tasks"
  namespace: "space"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: "rel"
      helm-valkey.github.io/fullname: "rel-valkey"
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [archive, backup, shrink, test]}
  policyTypes: [Ingress, Egress]
  egress:
    # Names
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
        - {port: 5353, protocol: UDP}
        - {port: 5353, protocol: TCP}
        - {port: 8053, protocol: UDP}
        - {port: 8053, protocol: TCP}
    # The release's pods
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
---
# Source: valkey/templates/master-poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "rel-valkey-master"
  namespace: "space"
  labels:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: master
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "valkey"
      helm-valkey.github.io/fullname: "rel-valkey"
---
# Source: valkey/templates/replica-poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "rel-valkey-replica"
  namespace: "space"
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: replica
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "valkey"
      helm-valkey.github.io/fullname: "rel-valkey"
---
# Source: valkey/templates/key-secret.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "rel-valkey-key"
  namespace: "space"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
automountServiceAccountToken: false
---
# Source: valkey/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "rel-valkey"
  namespace: "space"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
automountServiceAccountToken: false
---
# Source: valkey/templates/data-location-secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: "rel-valkey-data-location"
  namespace: "space"
  labels:
    app.kubernetes.io/component: data-location
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
    kubernetes.io/description: where the release's data is; delete it to leave the data
      behind
type: "helm-valkey.github.io/space/rel-valkey-master"
data:
  "rel-valkey-data-location": "c3BhY2UvcmVsLXZhbGtleS1tYXN0ZXI="
---
# Source: valkey/templates/key-secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: "rel-valkey-key"
  namespace: "space"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
  annotations:
    kubernetes.io/service-account.name: rel-valkey-key
type: kubernetes.io/service-account-token
---
# Source: valkey/templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: "rel-valkey-configuration"
  namespace: "space"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
data:
  common.conf: ""
  master.conf: ""
  replica.conf: ""
---
# Source: valkey/templates/topology-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: "rel-valkey-topology"
  namespace: "space"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
data:
  peers: |
    rel-valkey-master-0.rel-valkey-master-headless.space.svc.cluster.local
    rel-valkey-replica-0.rel-valkey-replica-headless.space.svc.cluster.local
    rel-valkey-replica-1.rel-valkey-replica-headless.space.svc.cluster.local
---
# Source: valkey/templates/master-headless-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "rel-valkey-master-headless"
  namespace: "space"
  labels:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  ipFamilyPolicy: PreferDualStack
  selector:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "valkey"
    helm-valkey.github.io/fullname: "rel-valkey"
  ports:
    - {name: valkey, port: 6379, targetPort: valkey, protocol: TCP}
    - {name: http, port: 9121, targetPort: http, protocol: TCP}
    - {name: control, port: 9122, targetPort: control, protocol: TCP}
---
# Source: valkey/templates/master-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "rel-valkey-master"
  namespace: "space"
  labels:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
spec:
  type: ClusterIP
  ipFamilyPolicy: PreferDualStack
  selector:
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "valkey"
    helm-valkey.github.io/fullname: "rel-valkey"
    helm-valkey.github.io/write-endpoint: "true"
  ports:
    - name: valkey
      port: 6379
      targetPort: proxy
      protocol: TCP
---
# Source: valkey/templates/replica-headless-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "rel-valkey-replica-headless"
  namespace: "space"
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "valkey"
    helm-valkey.github.io/fullname: "rel-valkey"
  ports:
    - {name: valkey, port: 6379, targetPort: valkey, protocol: TCP}
    - {name: http, port: 9121, targetPort: http, protocol: TCP}
    - {name: control, port: 9122, targetPort: control, protocol: TCP}
---
# Source: valkey/templates/replica-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "rel-valkey-replica"
  namespace: "space"
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "valkey"
    helm-valkey.github.io/fullname: "rel-valkey"
  ports:
    - name: valkey
      port: 6379
      targetPort: valkey
      protocol: TCP
---
# Source: valkey/templates/master-statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "rel-valkey-master"
  namespace: "space"
  labels:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
  annotations:
    helm-valkey.github.io/rendered: '{"podManagementPolicy":"bb5593e7","selector":"a58139c1","serviceName":"cf601551","template":"23ef3c6f","volumeClaimTemplates":"12ae32cb"}'
spec:
  serviceName: "rel-valkey-master-headless"
  replicas: 1
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/component: master
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "valkey"
      helm-valkey.github.io/fullname: "rel-valkey"
  template:
    metadata:
      labels:
        app.kubernetes.io/component: master
        app.kubernetes.io/instance: rel
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: valkey
        app.kubernetes.io/version: "9.1"
        helm-valkey.github.io/architecture: replication
        helm-valkey.github.io/fullname: rel-valkey
        helm-valkey.github.io/write-endpoint: "true"
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: entrypoint
        kubectl.kubernetes.io/default-container: valkey
    spec:
      serviceAccountName: "rel-valkey"
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 600
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: "rel"
                    app.kubernetes.io/name: "valkey"
                    helm-valkey.github.io/fullname: "rel-valkey"
                  matchExpressions:
                    - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
      initContainers:
        - name: entrypoint
          image: "ghcr.io/helm-valkey/entrypoint:0.1.0"
          imagePullPolicy: IfNotPresent
          command: ["/entrypoint", "install", "/opt/entrypoint"]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            privileged: false
            readOnlyRootFilesystem: true
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
          volumeMounts:
            - {name: entrypoint, mountPath: /opt/entrypoint}
      containers:
        - name: valkey
          image: "docker.io/valkey/valkey:9.1"
          imagePullPolicy: IfNotPresent
          command: ["/opt/entrypoint/entrypoint", "run"]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            privileged: false
            readOnlyRootFilesystem: true
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
          env:
            - {name: ENTRYPOINT_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: ENTRYPOINT_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: ENTRYPOINT_CLUSTER_ID, value: "space/rel-valkey"}
            - {name: ENTRYPOINT_CONFIG_FILES, value: "/etc/valkey/configuration/common.conf,/etc/valkey/configuration/master.conf"}
            - {name: ENTRYPOINT_FAILBACK, value: "never"}
            - {name: ENTRYPOINT_FAILOVER, value: "true"}
            - {name: ENTRYPOINT_FAILOVER_POLICY, value: "available"}
            - {name: ENTRYPOINT_GRACE_PERIOD, value: "600s"}
            - {name: ENTRYPOINT_KEY_FILE, value: "/run/secrets/valkey/key"}
            - {name: ENTRYPOINT_LOCATION_FILE, value: "/etc/valkey/location/rel-valkey-data-location"}
            - {name: ENTRYPOINT_MASTER, value: "rel-valkey-master-0.rel-valkey-master-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PASSWORD_FILE, value: "/run/secrets/valkey/password"}
            - {name: ENTRYPOINT_PEERS_FILE, value: "/etc/valkey/topology/peers"}
            - {name: ENTRYPOINT_PEER_SERVICES, value: "rel-valkey-master-headless.space.svc.cluster.local,rel-valkey-replica-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PERSISTENCE, value: "none"}
            - {name: ENTRYPOINT_PREVIOUS_SERVICES, value: "rel-valkey-cluster-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PROXY_ADDRESS, value: ":7380"}
            - {name: ENTRYPOINT_RELEASE, value: "rel"}
            - {name: ENTRYPOINT_ROLE, value: "master"}
            - {name: ENTRYPOINT_USERS_FILES, value: "/run/secrets/users/values/users.acl"}
          ports:
            - {name: valkey, containerPort: 6379, protocol: TCP}
            - {name: proxy, containerPort: 7380, protocol: TCP}
            - {name: http, containerPort: 9121, protocol: TCP}
            - {name: control, containerPort: 9122, protocol: TCP}
          livenessProbe:
            httpGet: {path: /live, port: http}
            failureThreshold: 3
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /ready, port: http}
            failureThreshold: 2
            periodSeconds: 1
            timeoutSeconds: 2
          startupProbe:
            httpGet: {path: /startup, port: http}
            failureThreshold: 180
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - {name: entrypoint, mountPath: /opt/entrypoint, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: run, mountPath: /run/valkey}
            - {name: location, mountPath: /etc/valkey/location, readOnly: true}
            - {name: configuration, mountPath: /etc/valkey/configuration, readOnly: true}
            - {name: topology, mountPath: /etc/valkey/topology, readOnly: true}
            - {name: secrets, mountPath: /run/secrets/valkey, readOnly: true}
            - {name: users, mountPath: /run/secrets/users, readOnly: true}
      volumes:
        - name: entrypoint
          emptyDir: {}
        - name: run
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
        - name: location
          secret: {secretName: "rel-valkey-data-location", optional: true}
        - name: configuration
          projected:
            sources:
              - configMap: {name: "rel-valkey-configuration"}
        - name: topology
          configMap: {name: "rel-valkey-topology"}
        - name: secrets
          projected:
            sources:
              - secret:
                  name: "rel-valkey-key"
                  items: [{key: token, path: key}]
              - secret:
                  name: "failover-password"
                  items: [{key: "valkey-password", path: password}]
        - name: users
          projected:
            sources:
              - secret:
                  name: "rel-valkey-users"
                  optional: true
                  items: [{key: users.acl, path: values/users.acl}]
        - name: data
          emptyDir:
            medium: Memory
            sizeLimit: 8Gi
---
# Source: valkey/templates/replica-statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "rel-valkey-replica"
  namespace: "space"
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
  annotations:
    helm-valkey.github.io/rendered: '{"podManagementPolicy":"bb5593e7","selector":"9c813cc1","serviceName":"194549f1","template":"605561ab","volumeClaimTemplates":"12ae32cb"}'
spec:
  serviceName: "rel-valkey-replica-headless"
  replicas: 2
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/component: replica
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "valkey"
      helm-valkey.github.io/fullname: "rel-valkey"
  template:
    metadata:
      labels:
        app.kubernetes.io/component: replica
        app.kubernetes.io/instance: rel
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: valkey
        app.kubernetes.io/version: "9.1"
        helm-valkey.github.io/architecture: replication
        helm-valkey.github.io/fullname: rel-valkey
        helm-valkey.github.io/write-endpoint: "true"
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: entrypoint,data
        kubectl.kubernetes.io/default-container: valkey
    spec:
      serviceAccountName: "rel-valkey"
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 600
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: "rel"
                    app.kubernetes.io/name: "valkey"
                    helm-valkey.github.io/fullname: "rel-valkey"
                  matchExpressions:
                    - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "valkey"
              helm-valkey.github.io/fullname: "rel-valkey"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
      initContainers:
        - name: entrypoint
          image: "ghcr.io/helm-valkey/entrypoint:0.1.0"
          imagePullPolicy: IfNotPresent
          command: ["/entrypoint", "install", "/opt/entrypoint"]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            privileged: false
            readOnlyRootFilesystem: true
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
          volumeMounts:
            - {name: entrypoint, mountPath: /opt/entrypoint}
      containers:
        - name: valkey
          image: "docker.io/valkey/valkey:9.1"
          imagePullPolicy: IfNotPresent
          command: ["/opt/entrypoint/entrypoint", "run"]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            privileged: false
            readOnlyRootFilesystem: true
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
          env:
            - {name: ENTRYPOINT_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: ENTRYPOINT_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: ENTRYPOINT_CLUSTER_ID, value: "space/rel-valkey"}
            - {name: ENTRYPOINT_CONFIG_FILES, value: "/etc/valkey/configuration/common.conf,/etc/valkey/configuration/replica.conf"}
            - {name: ENTRYPOINT_FAILBACK, value: "never"}
            - {name: ENTRYPOINT_FAILOVER, value: "true"}
            - {name: ENTRYPOINT_FAILOVER_POLICY, value: "available"}
            - {name: ENTRYPOINT_GRACE_PERIOD, value: "600s"}
            - {name: ENTRYPOINT_KEY_FILE, value: "/run/secrets/valkey/key"}
            - {name: ENTRYPOINT_LOCATION_FILE, value: "/etc/valkey/location/rel-valkey-data-location"}
            - {name: ENTRYPOINT_MASTER, value: "rel-valkey-master-0.rel-valkey-master-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PASSWORD_FILE, value: "/run/secrets/valkey/password"}
            - {name: ENTRYPOINT_PEERS_FILE, value: "/etc/valkey/topology/peers"}
            - {name: ENTRYPOINT_PEER_SERVICES, value: "rel-valkey-master-headless.space.svc.cluster.local,rel-valkey-replica-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PERSISTENCE, value: "none"}
            - {name: ENTRYPOINT_PREVIOUS_SERVICES, value: "rel-valkey-cluster-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PROXY_ADDRESS, value: ":7380"}
            - {name: ENTRYPOINT_RELEASE, value: "rel"}
            - {name: ENTRYPOINT_ROLE, value: "replica"}
            - {name: ENTRYPOINT_USERS_FILES, value: "/run/secrets/users/values/users.acl"}
          ports:
            - {name: valkey, containerPort: 6379, protocol: TCP}
            - {name: proxy, containerPort: 7380, protocol: TCP}
            - {name: http, containerPort: 9121, protocol: TCP}
            - {name: control, containerPort: 9122, protocol: TCP}
          livenessProbe:
            httpGet: {path: /live, port: http}
            failureThreshold: 3
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /ready, port: http}
            failureThreshold: 2
            periodSeconds: 1
            timeoutSeconds: 2
          startupProbe:
            httpGet: {path: /startup, port: http}
            failureThreshold: 180
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - {name: entrypoint, mountPath: /opt/entrypoint, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: run, mountPath: /run/valkey}
            - {name: location, mountPath: /etc/valkey/location, readOnly: true}
            - {name: configuration, mountPath: /etc/valkey/configuration, readOnly: true}
            - {name: topology, mountPath: /etc/valkey/topology, readOnly: true}
            - {name: secrets, mountPath: /run/secrets/valkey, readOnly: true}
            - {name: users, mountPath: /run/secrets/users, readOnly: true}
      volumes:
        - name: entrypoint
          emptyDir: {}
        - name: run
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
        - name: location
          secret: {secretName: "rel-valkey-data-location", optional: true}
        - name: configuration
          projected:
            sources:
              - configMap: {name: "rel-valkey-configuration"}
        - name: topology
          configMap: {name: "rel-valkey-topology"}
        - name: secrets
          projected:
            sources:
              - secret:
                  name: "rel-valkey-key"
                  items: [{key: token, path: key}]
              - secret:
                  name: "failover-password"
                  items: [{key: "valkey-password", path: password}]
        - name: users
          projected:
            sources:
              - secret:
                  name: "rel-valkey-users"
                  optional: true
                  items: [{key: users.acl, path: values/users.acl}]
        - name: data
          emptyDir:
            sizeLimit: 8Gi
---
# Source: valkey/templates/test-pod.yaml
apiVersion: v1
kind: Pod
metadata:
  name: "rel-valkey-test"
  namespace: "space"
  labels:
    app.kubernetes.io/component: test
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey-test
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
    rel-valkey-client: "true"
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 0
  securityContext:
    fsGroup: 999
    fsGroupChangePolicy: OnRootMismatch
    runAsGroup: 999
    runAsNonRoot: true
    runAsUser: 999
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: verify
      image: "ghcr.io/helm-valkey/entrypoint:0.1.0"
      imagePullPolicy: IfNotPresent
      command:
        - /entrypoint
        - verify
        - --write
        - "rel-valkey-master.space.svc.cluster.local:6379"
        - --read
        - "rel-valkey-replica.space.svc.cluster.local:6379"
        - --cluster-id
        - "space/rel-valkey"
        - --release-key-file
        - /run/secrets/valkey/key
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
          - ALL
        privileged: false
        readOnlyRootFilesystem: true
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      resources:
        requests:
          cpu: 10m
          memory: 16Mi
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
        - {name: secrets, mountPath: /run/secrets/valkey, readOnly: true}
  volumes:
    - name: secrets
      projected:
        sources:
          - secret:
              name: "rel-valkey-key"
              items: [{key: token, path: key}]
