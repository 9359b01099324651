---
# Source: valkey/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "kv-everything"
  namespace: "other"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "kv"
      helm-valkey.github.io/fullname: "kv-everything"
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [cluster, master, replica, sentinel]}
  policyTypes: [Ingress, Egress]
  ingress:
    # Clients, and replication
    - ports:
        - {port: 6379, protocol: TCP}
        - {port: 6380, protocol: TCP}
        - {port: 4143, protocol: TCP}
        - {port: 15008, protocol: TCP}
    # The pods ask each other
    - ports:
        - {port: 9122, protocol: TCP}
        - {port: 16379, protocol: TCP}
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "kv"
              helm-valkey.github.io/fullname: "kv-everything"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [cluster, master, replica, sentinel]}
    # Metrics
    - ports:
        - {port: 9121, protocol: TCP}
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "kv"
              helm-valkey.github.io/fullname: "kv-everything"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [cluster, master, replica, sentinel]}
        # The kubelet's probes: with Istio's ambient mode they come from these addresses
        - ipBlock:
            cidr: 169.254.7.127/32
        - ipBlock:
            cidr: fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128
  egress:
    - {}
---
# Source: valkey/templates/tasks-networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "kv-everything-tasks"
  namespace: "other"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: "rel"
      helm-valkey.github.io/fullname: "kv-everything"
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [archive, backup, shrink, test]}
  policyTypes: [Ingress, Egress]
  egress:
    - {}
---
# Source: valkey/templates/master-poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "kv-everything-master"
  namespace: "other"
  labels:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
spec:
  minAvailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/component: master
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "kv"
      helm-valkey.github.io/fullname: "kv-everything"
---
# Source: valkey/templates/replica-poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "kv-everything-replica"
  namespace: "other"
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
spec:
  maxUnavailable: "50%"
  selector:
    matchLabels:
      app.kubernetes.io/component: replica
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "kv"
      helm-valkey.github.io/fullname: "kv-everything"
---
# Source: valkey/templates/key-secret.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "kv-everything-key"
  namespace: "other"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
automountServiceAccountToken: false
---
# Source: valkey/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "robot"
  namespace: "other"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    example.org/number: "7"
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
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
    cost-center: "1000000"
    kubernetes.io/description: where the release's data is; delete it to leave the data
      behind
type: "helm-valkey.github.io/other/kv-everything-master"
data:
  "rel-valkey-data-location": "b3RoZXIva3YtZXZlcnl0aGluZy1tYXN0ZXI="
---
# Source: valkey/templates/data-location-secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: "rel-valkey-data-location"
  namespace: "other"
  labels:
    app.kubernetes.io/component: data-location
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    kubernetes.io/description: where the release's data is; delete it to leave the data
      behind
type: "helm-valkey.github.io/other/kv-everything-master"
data:
  "rel-valkey-data-location": "b3RoZXIva3YtZXZlcnl0aGluZy1tYXN0ZXI="
---
# Source: valkey/templates/key-secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: "kv-everything-key"
  namespace: "other"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    kubernetes.io/service-account.name: kv-everything-key
type: kubernetes.io/service-account-token
---
# Source: valkey/templates/secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: "kv-everything"
  namespace: "other"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
type: Opaque
data:
  "valkey-password": "cMOkc3MgIndvcmQiIHt7IG5vdCBhIHRlbXBsYXRlIH19"
---
# Source: valkey/templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: "kv-everything-configuration"
  namespace: "other"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
data:
  common.conf: |
    # {{ not a template }}
    maxmemory 1gb
  master.conf: |
    maxclients 20000
  replica.conf: |
    maxclients 20000
---
# Source: valkey/templates/extra-objects.yaml
apiVersion: v1
data:
  release: 'rel'
kind: ConfigMap
metadata:
  name: 'kv-everything-extra'
---
# Source: valkey/templates/extra-objects.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: rel-text
data:
  n: "1"
---
# Source: valkey/templates/topology-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: "kv-everything-topology"
  namespace: "other"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
data:
  peers: |
    kv-everything-master-0.kv-everything-master-headless.other.svc.cluster.example.org
    kv-everything-replica-0.kv-everything-replica-headless.other.svc.cluster.example.org
    kv-everything-replica-1.kv-everything-replica-headless.other.svc.cluster.example.org
---
# Source: valkey/templates/master-headless-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "kv-everything-master-headless"
  namespace: "other"
  labels:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    headless: "1"
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "kv"
    helm-valkey.github.io/fullname: "kv-everything"
  ports:
    - {name: valkey, port: 6379, targetPort: valkey, protocol: TCP}
    - {name: http, port: 9121, targetPort: http, protocol: TCP}
    - {name: control, port: 9122, targetPort: control, protocol: TCP}
---
# Source: valkey/templates/master-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "kv-everything-master"
  namespace: "other"
  labels:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    endpoint: "1"
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    endpoint: "1"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "kv"
    helm-valkey.github.io/fullname: "kv-everything"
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
  name: "kv-everything-replica-headless"
  namespace: "other"
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    headless: "1"
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "kv"
    helm-valkey.github.io/fullname: "kv-everything"
  ports:
    - {name: valkey, port: 6379, targetPort: valkey, protocol: TCP}
    - {name: http, port: 9121, targetPort: http, protocol: TCP}
    - {name: control, port: 9122, targetPort: control, protocol: TCP}
---
# Source: valkey/templates/replica-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "kv-everything-replica"
  namespace: "other"
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    endpoint: "1"
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    endpoint: "1"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "kv"
    helm-valkey.github.io/fullname: "kv-everything"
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
  name: "kv-everything-master"
  namespace: "other"
  labels:
    app.kubernetes.io/component: master
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    statefulset: "1"
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    helm-valkey.github.io/rendered: '{"podManagementPolicy":"bb5593e7","selector":"5e533f1d","serviceName":"5f3425e4","template":"a578bcb6","volumeClaimTemplates":"2f6170b8"}'
    statefulset: "1"
spec:
  serviceName: "kv-everything-master-headless"
  replicas: 1
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/component: master
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "kv"
      helm-valkey.github.io/fullname: "kv-everything"
  template:
    metadata:
      labels:
        app.kubernetes.io/component: master
        app.kubernetes.io/instance: rel
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: kv
        app.kubernetes.io/version: 9.1.2
        helm-valkey.github.io/architecture: replication
        helm-valkey.github.io/fullname: kv-everything
        helm-valkey.github.io/write-endpoint: "true"
        pod: "1"
        team: "42"
        "true": "true"
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: entrypoint
        kubectl.kubernetes.io/default-container: valkey
        pod: "1.5"
    spec:
      serviceAccountName: "robot"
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
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: "rel"
                  app.kubernetes.io/name: "kv"
                  helm-valkey.github.io/fullname: "kv-everything"
                matchExpressions:
                  - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
      topologySpreadConstraints:
        - labelSelector:
            matchExpressions:
            - key: app.kubernetes.io/component
              operator: In
              values:
              - master
              - replica
            matchLabels:
              app.kubernetes.io/instance: rel
              app.kubernetes.io/name: kv
              helm-valkey.github.io/fullname: kv-everything
          maxSkew: 2
          topologyKey: topology.kubernetes.io/region
          whenUnsatisfiable: DoNotSchedule
      nodeSelector:
        disk: "1"
      tolerations:
        - effect: NoExecute
          key: dedicated
          operator: Exists
          tolerationSeconds: 3000000
      priorityClassName: "high"
      runtimeClassName: "gvisor"
      schedulerName: "default-scheduler"
      hostAliases:
        - hostnames:
          - a.example.org
          ip: 192.0.2.1
      initContainers:
        - name: entrypoint
          image: "mine/entrypoint:v1"
          imagePullPolicy: Always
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
        - image: example.org/wait:1
          name: wait
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
      containers:
        - name: valkey
          image: "docker.io/valkey/valkey@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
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
            - {name: ENTRYPOINT_CLUSTER_ID, value: "other/kv-everything"}
            - {name: ENTRYPOINT_CONFIG_FILES, value: "/etc/valkey/configuration/common.conf,/etc/valkey/configuration/master.conf"}
            - {name: ENTRYPOINT_DATA_VOLUME, value: "true"}
            - {name: ENTRYPOINT_FAILOVER, value: "true"}
            - {name: ENTRYPOINT_GRACE_PERIOD, value: "600s"}
            - {name: ENTRYPOINT_KEY_FILE, value: "/run/secrets/valkey/key"}
            - {name: ENTRYPOINT_LOCATION_FILE, value: "/etc/valkey/location/rel-valkey-data-location"}
            - {name: ENTRYPOINT_LOG_LEVEL, value: "debug"}
            - {name: ENTRYPOINT_MASTER, value: "kv-everything-master-0.kv-everything-master-headless.other.svc.cluster.example.org"}
            - {name: ENTRYPOINT_PASSWORD_FILE, value: "/run/secrets/valkey/password"}
            - {name: ENTRYPOINT_PEERS_FILE, value: "/etc/valkey/topology/peers"}
            - {name: ENTRYPOINT_PEER_SERVICES, value: "kv-everything-master-headless.other.svc.cluster.example.org,kv-everything-replica-headless.other.svc.cluster.example.org"}
            - {name: ENTRYPOINT_PERSISTENCE, value: "aof"}
            - {name: ENTRYPOINT_PREVIOUS_SERVICES, value: "kv-everything-cluster-headless.other.svc.cluster.example.org"}
            - {name: ENTRYPOINT_PROXY_ADDRESS, value: ":6380"}
            - {name: ENTRYPOINT_RELEASE, value: "rel"}
            - {name: ENTRYPOINT_ROLE, value: "master"}
            - {name: ENTRYPOINT_USERS_FILES, value: "/run/secrets/users/values/users.acl"}
            - name: NUMBER
              value: "1000000"
            - name: "YES"
              value: "true"
            - name: FIELD
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          envFrom:
            - configMapRef:
                name: "rel-env"
            - secretRef:
                name: "env"
          ports:
            - {name: valkey, containerPort: 6379, protocol: TCP}
            - {name: proxy, containerPort: 6380, protocol: TCP}
            - {name: http, containerPort: 9121, protocol: TCP}
            - {name: control, containerPort: 9122, protocol: TCP}
          readinessProbe:
            exec:
              command:
              - /opt/entrypoint/entrypoint
              - check
              - ready
          startupProbe:
            httpGet: {path: /startup, port: http}
            failureThreshold: 900
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              sleep:
                seconds: 1
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 1
              memory: 2Gi
          volumeMounts:
            - {name: entrypoint, mountPath: /opt/entrypoint, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: run, mountPath: /run/valkey}
            - {name: location, mountPath: /etc/valkey/location, readOnly: true}
            - {name: configuration, mountPath: /etc/valkey/configuration, readOnly: true}
            - {name: topology, mountPath: /etc/valkey/topology, readOnly: true}
            - {name: secrets, mountPath: /run/secrets/valkey, readOnly: true}
            - {name: users, mountPath: /run/secrets/users, readOnly: true}
            - mountPath: /scratch
              name: scratch
        - args:
          - '{{ not a template }}'
          image: example.org/log:1
          name: log
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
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
              - configMap: {name: "kv-everything-configuration"}
        - name: topology
          configMap: {name: "kv-everything-topology"}
        - name: secrets
          projected:
            sources:
              - secret:
                  name: "kv-everything-key"
                  items: [{key: token, path: key}]
              - secret:
                  name: "kv-everything"
                  items: [{key: "valkey-password", path: password}]
        - name: users
          projected:
            sources:
              - secret:
                  name: "kv-everything-users"
                  optional: true
                  items: [{key: users.acl, path: values/users.acl}]
        - emptyDir: {}
          name: scratch
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          app.kubernetes.io/component: master
          app.kubernetes.io/instance: rel
          app.kubernetes.io/name: kv
          helm-valkey.github.io/fullname: kv-everything
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: "8Gi"
        selector:
          matchLabels:
            disk: fast
---
# Source: valkey/templates/replica-statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "kv-everything-replica"
  namespace: "other"
  labels:
    app.kubernetes.io/component: replica
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    statefulset: "1"
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
    helm-valkey.github.io/rendered: '{"podManagementPolicy":"bb5593e7","selector":"a422bdd3","serviceName":"b6e9b353","template":"16309dc6","volumeClaimTemplates":"12ae32cb"}'
    statefulset: "1"
spec:
  serviceName: "kv-everything-replica-headless"
  replicas: 2
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/component: replica
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "kv"
      helm-valkey.github.io/fullname: "kv-everything"
  template:
    metadata:
      labels:
        app.kubernetes.io/component: replica
        app.kubernetes.io/instance: rel
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: kv
        app.kubernetes.io/version: 9.1.2
        helm-valkey.github.io/architecture: replication
        helm-valkey.github.io/fullname: kv-everything
        helm-valkey.github.io/write-endpoint: "true"
        pod: "1"
        team: "42"
        "true": "true"
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: entrypoint,data
        kubectl.kubernetes.io/default-container: valkey
        pod: "1.5"
    spec:
      serviceAccountName: "robot"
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
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: disk
                operator: Exists
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "kv"
              helm-valkey.github.io/fullname: "kv-everything"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: "rel"
              app.kubernetes.io/name: "kv"
              helm-valkey.github.io/fullname: "kv-everything"
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [master, replica]}
      nodeSelector:
        disk: "1"
      tolerations:
        - effect: NoExecute
          key: dedicated
          operator: Exists
          tolerationSeconds: 3000000
      priorityClassName: "high"
      runtimeClassName: "gvisor"
      schedulerName: "default-scheduler"
      hostAliases:
        - hostnames:
          - a.example.org
          ip: 192.0.2.1
      initContainers:
        - name: entrypoint
          image: "mine/entrypoint:v1"
          imagePullPolicy: Always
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
        - image: example.org/wait:1
          name: wait
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
      containers:
        - name: valkey
          image: "docker.io/valkey/valkey@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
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
            - {name: ENTRYPOINT_CLUSTER_ID, value: "other/kv-everything"}
            - {name: ENTRYPOINT_CONFIG_FILES, value: "/etc/valkey/configuration/common.conf,/etc/valkey/configuration/replica.conf"}
            - {name: ENTRYPOINT_FAILOVER, value: "true"}
            - {name: ENTRYPOINT_GRACE_PERIOD, value: "600s"}
            - {name: ENTRYPOINT_KEY_FILE, value: "/run/secrets/valkey/key"}
            - {name: ENTRYPOINT_LOCATION_FILE, value: "/etc/valkey/location/rel-valkey-data-location"}
            - {name: ENTRYPOINT_LOG_LEVEL, value: "debug"}
            - {name: ENTRYPOINT_MASTER, value: "kv-everything-master-0.kv-everything-master-headless.other.svc.cluster.example.org"}
            - {name: ENTRYPOINT_PASSWORD_FILE, value: "/run/secrets/valkey/password"}
            - {name: ENTRYPOINT_PEERS_FILE, value: "/etc/valkey/topology/peers"}
            - {name: ENTRYPOINT_PEER_SERVICES, value: "kv-everything-master-headless.other.svc.cluster.example.org,kv-everything-replica-headless.other.svc.cluster.example.org"}
            - {name: ENTRYPOINT_PERSISTENCE, value: "rdb"}
            - {name: ENTRYPOINT_PREVIOUS_SERVICES, value: "kv-everything-cluster-headless.other.svc.cluster.example.org"}
            - {name: ENTRYPOINT_PROXY_ADDRESS, value: ":6380"}
            - {name: ENTRYPOINT_RELEASE, value: "rel"}
            - {name: ENTRYPOINT_ROLE, value: "replica"}
            - {name: ENTRYPOINT_USERS_FILES, value: "/run/secrets/users/values/users.acl"}
            - name: NUMBER
              value: "1000000"
            - name: "YES"
              value: "true"
            - name: FIELD
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          envFrom:
            - configMapRef:
                name: "rel-env"
            - secretRef:
                name: "env"
          ports:
            - {name: valkey, containerPort: 6379, protocol: TCP}
            - {name: proxy, containerPort: 6380, protocol: TCP}
            - {name: http, containerPort: 9121, protocol: TCP}
            - {name: control, containerPort: 9122, protocol: TCP}
          readinessProbe:
            exec:
              command:
              - /opt/entrypoint/entrypoint
              - check
              - ready
          startupProbe:
            httpGet: {path: /startup, port: http}
            failureThreshold: 900
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              sleep:
                seconds: 1
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 1
              memory: 2Gi
          volumeMounts:
            - {name: entrypoint, mountPath: /opt/entrypoint, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: run, mountPath: /run/valkey}
            - {name: location, mountPath: /etc/valkey/location, readOnly: true}
            - {name: configuration, mountPath: /etc/valkey/configuration, readOnly: true}
            - {name: topology, mountPath: /etc/valkey/topology, readOnly: true}
            - {name: secrets, mountPath: /run/secrets/valkey, readOnly: true}
            - {name: users, mountPath: /run/secrets/users, readOnly: true}
            - mountPath: /scratch
              name: scratch
        - args:
          - '{{ not a template }}'
          image: example.org/log:1
          name: log
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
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
              - configMap: {name: "kv-everything-configuration"}
        - name: topology
          configMap: {name: "kv-everything-topology"}
        - name: secrets
          projected:
            sources:
              - secret:
                  name: "kv-everything-key"
                  items: [{key: token, path: key}]
              - secret:
                  name: "kv-everything"
                  items: [{key: "valkey-password", path: password}]
        - name: users
          projected:
            sources:
              - secret:
                  name: "kv-everything-users"
                  optional: true
                  items: [{key: users.acl, path: values/users.acl}]
        - name: data
          emptyDir:
            sizeLimit: 8Gi
        - emptyDir: {}
          name: scratch
---
# Source: valkey/templates/test-pod.yaml
apiVersion: v1
kind: Pod
metadata:
  name: "kv-everything-test"
  namespace: "other"
  labels:
    app.kubernetes.io/component: test
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: kv-test
    app.kubernetes.io/version: 9.1.2
    helm-valkey.github.io/fullname: kv-everything
    helm.sh/chart: valkey-0.1.0
    kv-everything-client: "true"
    team: "42"
    "true": "true"
  annotations:
    cost-center: "1000000"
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
  nodeSelector:
    disk: "1"
  tolerations:
    - effect: NoExecute
      key: dedicated
      operator: Exists
      tolerationSeconds: 3000000
  containers:
    - name: verify
      image: "mine/entrypoint:v1"
      imagePullPolicy: Always
      command:
        - /entrypoint
        - verify
        - --write
        - "kv-everything-master.other.svc.cluster.example.org:6379"
        - --read
        - "kv-everything-replica.other.svc.cluster.example.org:6379"
        - --cluster-id
        - "other/kv-everything"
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
              name: "kv-everything-key"
              items: [{key: token, path: key}]
