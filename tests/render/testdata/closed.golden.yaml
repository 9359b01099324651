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
        - {port: 6380, protocol: TCP}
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: shop
          podSelector:
            matchLabels:
              cache: "true"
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
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
    - from:
      - ipBlock:
          cidr: 10.0.0.0/8
      ports:
      - port: 6379
      - port: 6380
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
    - to:
      - ipBlock:
          cidr: 10.0.0.0/8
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
    - to:
      - ipBlock:
          cidr: 10.0.0.0/8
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
# Source: valkey/templates/master-serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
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
    example.org/role: writer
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
# Source: valkey/templates/users-secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: "rel-valkey-users"
  namespace: "space"
  labels:
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
type: Opaque
data:
  users.acl: "dXNlciBzaG9wIG9uIGZpbGU6L3J1bi9zZWNyZXRzL3VzZXJzL3Nob3AgcmVzZXRjaGFubmVscyB+c2hvcDoqICZzaG9wOiogK0BhbGwgY29uZmluZWQKdXNlciByZXBvcnRzIG9uIGZpbGU6L3J1bi9zZWNyZXRzL3VzZXJzL3JlcG9ydHMgZmlsZTovcnVuL3NlY3JldHMvdXNlcnMvcmVwb3J0cy0yMDI1IHJlc2V0Y2hhbm5lbHMgfiogK0ByZWFkIC1rZXlzICtjb25maWd8Z2V0CnVzZXIgaW5saW5lIG9uICM0MTA0ZDM2ZjhkYTJjMjU0MzQ5Zjg1ODM2NzkzZWJlMDI5ZTBjOTU3MDYzYTM0YzkxYzJlOTIwMzE4N2I1NjMxICVSfnNob3A6KiArZ2V0CnVzZXIgZGVmYXVsdCBvZmYgcmVzZXRjaGFubmVscyB+KiAmKiArQGFsbCAtQGFkbWlu"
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
  master.conf: ""
---
# Source: valkey/templates/metrics-dashboard.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: "rel-valkey-dashboard"
  namespace: "monitoring"
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    grafana_dashboard: "1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
  annotations:
    grafana_folder: Databases
data:
  space-rel-valkey.json: |
    {
      "uid": "fb3cbb0a30090e96",
      "title": "Valkey space/rel-valkey",
      "tags": ["valkey"],
      "schemaVersion": 39,
      "editable": true,
      "refresh": "30s",
      "time": {"from": "now-3h", "to": "now"},
      "annotations": {"list": [
        {
          "name": "Failovers", "enable": true, "iconColor": "red", "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "expr": "increase(valkey_failovers_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[2m]) > 0", "step": "1m",
          "titleFormat": "Failover", "textFormat": "{{pod}} became master. helm valkey history says why."
        }
      ]},
      "links": [
        {
          "type": "dashboards", "title": "Other releases", "tags": ["valkey"], "asDropdown": true, "keepTime": true,
          "icon": "external link", "tooltip": "", "targetBlank": false, "includeVars": false
        }
      ],
      "templating": {"list": [{"name": "datasource", "type": "datasource", "query": "prometheus", "label": "Data source"}]},
      "panels": [
        {
          "id": 1, "type": "stat", "title": "Masters",
          "description": "One, or one for each shard",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 0, "y": 0, "w": 4, "h": 4},
          "fieldConfig": {"defaults": {"unit": "short", "color": {"mode": "thresholds"}, "thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 1}]}}},
          "targets": [
            {"refId": "A", "expr": "count(valkey_role{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+',role='master'}) or vector(0)", "legendFormat": "", "instant": true, "range": false}
          ]
        },
        {
          "id": 2, "type": "stat", "title": "Pods not ready",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 4, "y": 0, "w": 4, "h": 4},
          "fieldConfig": {"defaults": {"unit": "short", "color": {"mode": "thresholds"}, "thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "red", "value": 1}]}}},
          "targets": [
            {"refId": "A", "expr": "count(valkey_ready{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'} == 0) or vector(0)", "legendFormat": "", "instant": true, "range": false}
          ]
        },
        {
          "id": 3, "type": "stat", "title": "Missing copies",
          "description": "Replicas that are not in sync",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 8, "y": 0, "w": 4, "h": 4},
          "fieldConfig": {"defaults": {"unit": "short", "color": {"mode": "thresholds"}, "thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "red", "value": 1}]}}},
          "targets": [
            {"refId": "A", "expr": "sum(valkey_underreplicated{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'})", "legendFormat": "", "instant": true, "range": false}
          ]
        },
        {
          "id": 4, "type": "stat", "title": "Commands a second",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 12, "y": 0, "w": 4, "h": 4},
          "fieldConfig": {"defaults": {"unit": "ops"}},
          "targets": [
            {"refId": "A", "expr": "sum(rate(valkey_commands_processed_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval]))", "legendFormat": "", "instant": true, "range": false}
          ]
        },
        {
          "id": 5, "type": "stat", "title": "Keys",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 16, "y": 0, "w": 4, "h": 4},
          "fieldConfig": {"defaults": {"unit": "short"}},
          "targets": [
            {"refId": "A", "expr": "sum(valkey_db_keys{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'} and on (namespace, pod) valkey_role{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+',role='master'})", "legendFormat": "", "instant": true, "range": false}
          ]
        },
        {
          "id": 6, "type": "stat", "title": "Uptime",
          "description": "Of the server that was started last",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 20, "y": 0, "w": 4, "h": 4},
          "fieldConfig": {"defaults": {"unit": "s"}},
          "targets": [
            {"refId": "A", "expr": "min(valkey_uptime_seconds{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'})", "legendFormat": "", "instant": true, "range": false}
          ]
        },
        {
          "id": 7, "type": "state-timeline", "title": "Master",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 0, "y": 4, "w": 24, "h": 5},
          "fieldConfig": {"defaults": {"unit": "short", "mappings": [{"type": "value", "options": {"1": {"text": "master", "color": "green"}}}]}},
          "targets": [
            {"refId": "A", "expr": "valkey_role{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+',role='master'}", "legendFormat": "{{pod}}"}
          ]
        },
        {
          "id": 8, "type": "timeseries", "title": "Commands by pod",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 0, "y": 9, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "ops"}},
          "targets": [
            {"refId": "A", "expr": "sum by (pod) (rate(valkey_commands_processed_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval]))", "legendFormat": "{{pod}}"}
          ]
        },
        {
          "id": 9, "type": "timeseries", "title": "Commands by name",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 8, "y": 9, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "ops"}},
          "targets": [
            {"refId": "A", "expr": "topk(10, sum by (command) (rate(valkey_commands_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])))", "legendFormat": "{{command}}"}
          ]
        },
        {
          "id": 10, "type": "timeseries", "title": "Mean time of a command",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 16, "y": 9, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "s"}},
          "targets": [
            {"refId": "A", "expr": "sum by (command) (rate(valkey_commands_duration_seconds_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])) / (sum by (command) (rate(valkey_commands_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])) > 0)", "legendFormat": "{{command}}"}
          ]
        },
        {
          "id": 11, "type": "timeseries", "title": "Clients",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 0, "y": 17, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "short"}},
          "targets": [
            {"refId": "A", "expr": "valkey_connected_clients{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{pod}}"},
            {"refId": "B", "expr": "valkey_endpoint_connections{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{pod}}, write endpoint"},
            {"refId": "C", "expr": "valkey_endpoint_waiting{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{pod}}, waiting for a master"}
          ]
        },
        {
          "id": 12, "type": "timeseries", "title": "Errors",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 8, "y": 17, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "ops"}},
          "targets": [
            {"refId": "A", "expr": "rate(valkey_error_replies_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])", "legendFormat": "{{pod}}"},
            {"refId": "B", "expr": "rate(valkey_endpoint_hold_timeouts_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])", "legendFormat": "{{pod}}, no master in time"}
          ]
        },
        {
          "id": 13, "type": "timeseries", "title": "Hit ratio",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 16, "y": 17, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "percentunit", "min": 0, "max": 1}},
          "targets": [
            {"refId": "A", "expr": "rate(valkey_keyspace_hits_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval]) / (rate(valkey_keyspace_hits_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval]) + rate(valkey_keyspace_misses_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval]) > 0)", "legendFormat": "{{pod}}"}
          ]
        },
        {
          "id": 14, "type": "timeseries", "title": "Memory",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 0, "y": 25, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "bytes"}},
          "targets": [
            {"refId": "A", "expr": "valkey_memory_used_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{pod}}"},
            {"refId": "B", "expr": "valkey_memory_rss_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{pod}}, resident"},
            {"refId": "C", "expr": "max(valkey_memory_max_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'} > 0)", "legendFormat": "maxmemory"}
          ]
        },
        {
          "id": 15, "type": "timeseries", "title": "Keys by pod",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 8, "y": 25, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "short"}},
          "targets": [
            {"refId": "A", "expr": "sum by (pod) (valkey_db_keys{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'})", "legendFormat": "{{pod}}"},
            {"refId": "B", "expr": "sum by (pod) (valkey_db_expiring_keys{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'})", "legendFormat": "{{pod}}, with an expiry"}
          ]
        },
        {
          "id": 16, "type": "timeseries", "title": "Evicted and expired keys",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 16, "y": 25, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "ops"}},
          "targets": [
            {"refId": "A", "expr": "rate(valkey_evicted_keys_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])", "legendFormat": "{{pod}}, evicted"},
            {"refId": "B", "expr": "rate(valkey_expired_keys_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])", "legendFormat": "{{pod}}, expired"}
          ]
        },
        {
          "id": 17, "type": "timeseries", "title": "Replicas behind their master",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 0, "y": 33, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "s"}},
          "targets": [
            {"refId": "A", "expr": "valkey_master_lag_seconds{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{pod}}"}
          ]
        },
        {
          "id": 18, "type": "timeseries", "title": "Data not yet acknowledged by replicas",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 8, "y": 33, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "bytes"}},
          "targets": [
            {"refId": "A", "expr": "valkey_replica_lag_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{replica}}"}
          ]
        },
        {
          "id": 19, "type": "timeseries", "title": "Network",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 16, "y": 33, "w": 8, "h": 8},
          "fieldConfig": {"defaults": {"unit": "Bps"}},
          "targets": [
            {"refId": "A", "expr": "rate(valkey_net_input_bytes_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])", "legendFormat": "{{pod}}, in"},
            {"refId": "B", "expr": "rate(valkey_net_output_bytes_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])", "legendFormat": "{{pod}}, out"}
          ]
        },
        {
          "id": 20, "type": "timeseries", "title": "Slow commands",
          "description": "Slower than slowlog-log-slower-than, 10 ms by default. SLOWLOG GET shows them.",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 0, "y": 41, "w": 6, "h": 8},
          "fieldConfig": {"defaults": {"unit": "ops"}},
          "targets": [
            {"refId": "A", "expr": "rate(valkey_slow_commands_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[$__rate_interval])", "legendFormat": "{{pod}}"}
          ]
        },
        {
          "id": 21, "type": "timeseries", "title": "Volumes",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 6, "y": 41, "w": 6, "h": 8},
          "fieldConfig": {"defaults": {"unit": "percentunit", "min": 0, "max": 1}},
          "targets": [
            {"refId": "A", "expr": "valkey_volume_used_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'} / valkey_volume_size_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{pod}}"}
          ]
        },
        {
          "id": 22, "type": "timeseries", "title": "Age of the last backup",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 12, "y": 41, "w": 6, "h": 8},
          "fieldConfig": {"defaults": {"unit": "s", "min": 0, "noValue": "no backup"}},
          "targets": [
            {"refId": "A", "expr": "time() - max(valkey_backup_last_success_timestamp_seconds{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'} > 0)", "legendFormat": "backup"}
          ]
        },
        {
          "id": 23, "type": "timeseries", "title": "Certificates expire in",
          "datasource": {"type": "prometheus", "uid": "${datasource}"}, "gridPos": {"x": 18, "y": 41, "w": 6, "h": 8},
          "fieldConfig": {"defaults": {"unit": "s", "noValue": "no TLS"}},
          "targets": [
            {"refId": "A", "expr": "valkey_certificate_expiry_seconds{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}", "legendFormat": "{{pod}}"}
          ]
        }
      ]
    }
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
# Source: valkey/templates/metrics-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "rel-valkey-metrics"
  namespace: "space"
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
  annotations:
    prometheus.io/scrape: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: "rel"
    app.kubernetes.io/name: "valkey"
    helm-valkey.github.io/fullname: "rel-valkey"
  ports:
    - {name: http, port: 9100, targetPort: http, protocol: TCP}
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
    helm-valkey.github.io/rendered: '{"podManagementPolicy":"bb5593e7","selector":"a58139c1","serviceName":"cf601551","template":"76f9f126","volumeClaimTemplates":"8a127dfb"}'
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
      serviceAccountName: "rel-valkey-master"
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
            - {name: ENTRYPOINT_CONFIG_FILES, value: "/etc/valkey/configuration/common.conf,/etc/valkey/configuration/master.conf,/etc/valkey/configuration/secret.conf"}
            - {name: ENTRYPOINT_DATA_VOLUME, value: "true"}
            - {name: ENTRYPOINT_EXPORTER_NAMES, value: "true"}
            - {name: ENTRYPOINT_FAILOVER, value: "true"}
            - {name: ENTRYPOINT_GRACE_PERIOD, value: "600s"}
            - {name: ENTRYPOINT_KEY_FILE, value: "/run/secrets/valkey/key"}
            - {name: ENTRYPOINT_LOCATION_FILE, value: "/etc/valkey/location/rel-valkey-data-location"}
            - {name: ENTRYPOINT_MASTER, value: "rel-valkey-master-0.rel-valkey-master-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PASSWORD_FILE, value: "/run/secrets/valkey/password"}
            - {name: ENTRYPOINT_PEERS_FILE, value: "/etc/valkey/topology/peers"}
            - {name: ENTRYPOINT_PEER_SERVICES, value: "rel-valkey-master-headless.space.svc.cluster.local,rel-valkey-replica-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PERSISTENCE, value: "aof"}
            - {name: ENTRYPOINT_PREVIOUS_SERVICES, value: "rel-valkey-cluster-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PROXY_ADDRESS, value: ":6380"}
            - {name: ENTRYPOINT_RELEASE, value: "rel"}
            - {name: ENTRYPOINT_ROLE, value: "master"}
            - {name: ENTRYPOINT_USERS_FILES, value: "/run/secrets/users/values/users.acl,/run/secrets/users/more.acl"}
          ports:
            - {name: valkey, containerPort: 6379, protocol: TCP}
            - {name: proxy, containerPort: 6380, protocol: TCP}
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
              - configMap:
                  name: "common"
                  items: [{key: valkey.conf, path: common.conf}]
              - secret:
                  name: "acl"
                  items: [{key: valkey.conf, path: secret.conf}]
        - name: topology
          configMap: {name: "rel-valkey-topology"}
        - name: secrets
          projected:
            sources:
              - secret:
                  name: "rel-valkey-key"
                  items: [{key: token, path: key}]
              - secret:
                  name: "rel-password"
                  items: [{key: "valkey-password", path: password}]
        - name: users
          projected:
            sources:
              - secret:
                  name: "rel-valkey-users"
                  optional: true
                  items: [{key: users.acl, path: values/users.acl}]
              - secret:
                  name: "rel-users"
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          app.kubernetes.io/component: master
          app.kubernetes.io/instance: rel
          app.kubernetes.io/name: valkey
          helm-valkey.github.io/fullname: rel-valkey
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: "8Gi"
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
    helm-valkey.github.io/rendered: '{"podManagementPolicy":"bb5593e7","selector":"9c813cc1","serviceName":"194549f1","template":"40a68b16","volumeClaimTemplates":"12ae32cb"}'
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
      serviceAccountName: "somebody"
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
            - {name: ENTRYPOINT_CONFIG_FILES, value: "/etc/valkey/configuration/common.conf,/etc/valkey/configuration/replica.conf,/etc/valkey/configuration/secret.conf"}
            - {name: ENTRYPOINT_EXPORTER_NAMES, value: "true"}
            - {name: ENTRYPOINT_FAILOVER, value: "true"}
            - {name: ENTRYPOINT_GRACE_PERIOD, value: "600s"}
            - {name: ENTRYPOINT_KEY_FILE, value: "/run/secrets/valkey/key"}
            - {name: ENTRYPOINT_LOCATION_FILE, value: "/etc/valkey/location/rel-valkey-data-location"}
            - {name: ENTRYPOINT_MASTER, value: "rel-valkey-master-0.rel-valkey-master-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PASSWORD_FILE, value: "/run/secrets/valkey/password"}
            - {name: ENTRYPOINT_PEERS_FILE, value: "/etc/valkey/topology/peers"}
            - {name: ENTRYPOINT_PEER_SERVICES, value: "rel-valkey-master-headless.space.svc.cluster.local,rel-valkey-replica-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PERSISTENCE, value: "none"}
            - {name: ENTRYPOINT_PREVIOUS_SERVICES, value: "rel-valkey-cluster-headless.space.svc.cluster.local"}
            - {name: ENTRYPOINT_PROXY_ADDRESS, value: ":6380"}
            - {name: ENTRYPOINT_RELEASE, value: "rel"}
            - {name: ENTRYPOINT_ROLE, value: "replica"}
            - {name: ENTRYPOINT_USERS_FILES, value: "/run/secrets/users/values/users.acl,/run/secrets/users/more.acl"}
          ports:
            - {name: valkey, containerPort: 6379, protocol: TCP}
            - {name: proxy, containerPort: 6380, protocol: TCP}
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
              - configMap:
                  name: "common"
                  items: [{key: valkey.conf, path: common.conf}]
              - configMap:
                  name: "rel-replica"
                  items: [{key: valkey.conf, path: replica.conf}]
              - secret:
                  name: "acl"
                  items: [{key: valkey.conf, path: secret.conf}]
        - name: topology
          configMap: {name: "rel-valkey-topology"}
        - name: secrets
          projected:
            sources:
              - secret:
                  name: "rel-valkey-key"
                  items: [{key: token, path: key}]
              - secret:
                  name: "rel-password"
                  items: [{key: "valkey-password", path: password}]
        - name: users
          projected:
            sources:
              - secret:
                  name: "rel-valkey-users"
                  optional: true
                  items: [{key: users.acl, path: values/users.acl}]
              - secret:
                  name: "rel-users"
        - name: data
          emptyDir:
            sizeLimit: 8Gi
---
# Source: valkey/templates/metrics-podmonitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: "rel-valkey"
  namespace: "monitoring"
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
    release: prometheus
spec:
  jobLabel: "app.kubernetes.io/name"
  podTargetLabels:
    - app.kubernetes.io/component
  sampleLimit: 5000
  namespaceSelector:
    matchNames:
      - "space"
  selector:
    matchLabels:
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "valkey"
      helm-valkey.github.io/fullname: "rel-valkey"
  podMetricsEndpoints:
    -
      port: http
      path: /metrics
      interval: "1m"
      scrapeTimeout: "10s"
      honorLabels: true
      relabelings:
        - sourceLabels:
          - __meta_kubernetes_pod_name
          targetLabel: pod
      metricRelabelings:
        - action: labeldrop
          regex: pod
---
# Source: valkey/templates/metrics-prometheusrule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: "rel-valkey"
  namespace: "monitoring"
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
    release: prometheus
spec:
  groups:
    - name: "space/rel-valkey"
      rules:
        -
          alert: ValkeyNoMaster
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#there-is-no-master
            summary: '{{ $labels.pod }} has no master to send writes to'
          expr: valkey_holding{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            == 1
          for: 1m
          labels:
            severity: critical
        -
          alert: ValkeyWritesTimedOut
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-master-has-changed
            summary: Commands failed at {{ $labels.pod }} because no master was there in time
          expr: increase(valkey_endpoint_hold_timeouts_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[5m])
            > 0
          labels:
            severity: warning
        -
          alert: ValkeyFenced
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-pod-is-cut-off
            summary: The master {{ $labels.pod }} refuses writes because most other pods do
              not answer it
          expr: valkey_fenced{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            == 1
          for: 1m
          labels:
            severity: critical
        -
          alert: ValkeyDown
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-server-crashes
            summary: The server in {{ $labels.pod }} does not answer
          expr: valkey_up{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            == 0
          for: 2m
          labels:
            severity: critical
        -
          alert: ValkeyGone
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-server-crashes
            summary: No pod of space/rel-valkey runs
          expr: absent(valkey_up{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'})
          for: 2m
          labels:
            severity: critical
        -
          alert: ValkeyDiskFailing
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-disk-fails-or-is-full
            summary: '{{ $labels.pod }} can''t write its data to disk'
          expr: valkey_rdb_last_bgsave_ok{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            == 0 or valkey_aof_last_write_ok{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            == 0
          for: 1m
          labels:
            severity: critical
        -
          alert: ValkeyVolumeAlmostFull
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-disk-fails-or-is-full
            summary: The volume of {{ $labels.pod }} is {{ $value | humanizePercentage }} full
          expr: valkey_volume_used_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            / valkey_volume_size_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            > 0.8
          for: 10m
          labels:
            severity: warning
        -
          alert: ValkeyFailoversRepeat
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-master-has-changed
            summary: space/rel-valkey has had three failovers or more in an hour
          expr: max by (namespace) (sum by (namespace, shard) (label_replace(increase(valkey_failovers_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[1h]),
            "shard", "$1", "pod", ".*-shard-([0-9]+)-[0-9]+"))) > 2.5
          labels:
            severity: warning
        -
          alert: ValkeyFullSyncsFail
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#replicas-are-missing
            summary: '{{ $labels.pod }} fails again and again to copy the data of its master'
          expr: increase(valkey_failed_full_syncs_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[30m])
            > 2.5
          labels:
            severity: warning
        -
          alert: ValkeyFullSyncsRepeat
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-replica-cant-keep-up
            summary: Replicas copy all data of {{ $labels.pod }} again and again
          expr: increase(valkey_full_resyncs_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[10m])
            > 2.5
          for: 30m
          labels:
            severity: warning
        -
          alert: ValkeyReplicaLags
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-replica-cant-keep-up
            summary: '{{ $labels.pod }} is {{ $value | humanizeDuration }} behind its master'
          expr: valkey_master_lag_seconds{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            > 10 and valkey_master_link_up{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            == 1
          for: 5m
          labels:
            severity: warning
        -
          alert: ValkeyClientsNearLimit
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#connections-are-refused
            summary: The server in {{ $labels.pod }} has {{ $value | humanizePercentage }} of
              its connections
          expr: valkey_connected_clients{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            / valkey_max_clients{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            > 0.9
          for: 5m
          labels:
            severity: warning
        -
          alert: ValkeyWritesUnconfirmed
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#writes-are-not-confirmed
            summary: Too few replicas confirmed writes that came through {{ $labels.pod }}
          expr: increase(valkey_endpoint_unconfirmed_writes_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[5m])
            > 0
          labels:
            severity: warning
        -
          alert: ValkeyReplicasMissing
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#replicas-are-missing
            summary: The master {{ $labels.pod }} lacks {{ $value }} replicas in sync
          expr: valkey_underreplicated{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            > 0
          for: 10m
          labels:
            severity: warning
        -
          alert: ValkeyKilledForMemory
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#memory-is-almost-full
            summary: '{{ $labels.pod }} exceeded its memory limit and was killed'
          expr: max by (namespace, pod) (increase(kube_pod_container_status_restarts_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[1h])
            > 0 and on (namespace, pod, container) kube_pod_container_status_last_terminated_reason{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+',reason='OOMKilled'}
            == 1)
          labels:
            severity: warning
        -
          alert: ValkeyMemoryAlmostFull
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#memory-is-almost-full
            summary: '{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its maxmemory'
          expr: valkey_memory_used_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            / (valkey_memory_max_bytes{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            > 0) > 0.75 unless increase(valkey_evicted_keys_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[1h])
            > 0
          for: 5m
          labels:
            severity: warning
        -
          alert: ValkeyConnectionsRefused
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#connections-are-refused
            summary: '{{ $labels.pod }} refused connections because a limit was reached'
          expr: increase(valkey_endpoint_rejected_connections_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[5m])
            > 0 or increase(valkey_rejected_connections_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}[5m])
            > 0
          labels:
            severity: warning
        -
          alert: ValkeyUnreplicatedWritesSaved
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#unreplicated-writes-were-saved
            summary: '{{ $labels.pod }} saved writes that no other pod had to a file'
          expr: valkey_divergences_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            > (valkey_divergences_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            offset 1d or valkey_divergences_total{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            * 0)
          labels:
            severity: warning
        -
          alert: ValkeyWritesLost
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#writes-are-lost
            summary: '{{ $labels.pod }} became master although the writes of a later master
              are lost'
          expr: time() - valkey_writes_lost_timestamp_seconds{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            < 3600
          labels:
            severity: warning
        -
          alert: ValkeyCertificateExpires
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-certificate-expires
            summary: The certificate of {{ $labels.pod }} expires in {{ $value | humanizeDuration
              }}
          expr: valkey_certificate_expiry_seconds{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            < 7 * 86400
          for: 10m
          labels:
            severity: warning
        -
          alert: ValkeyExternalMasterUnreachable
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-old-server-cant-be-reached
            summary: '{{ $labels.pod }} has lost contact with the server whose data it copies'
          expr: valkey_external_master_link_up{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            == 0
          for: 5m
          labels:
            severity: warning
        -
          alert: ValkeySlotsMissing
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#there-is-no-master
            summary: '{{ $labels.pod }} knows a master for only {{ $value }} of 16384 slots'
          expr: valkey_cluster_slots_covered{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            < 16384
          for: 2m
          labels:
            severity: critical
        -
          alert: ValkeySentinelUnready
          annotations:
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-sentinel-doesnt-know-the-master
            summary: The Sentinel {{ $labels.pod }} can't tell clients where the master is
          expr: valkey_sentinel_ready{namespace='space',pod=~'rel-valkey-(master|replica|sentinel|shard-[0-9]+)-[0-9]+'}
            == 0
          for: 5m
          labels:
            severity: warning
        - expr: sum(rate(valkey_commands_processed_total[5m]))
          record: valkey:operations:rate5m
---
# Source: valkey/templates/metrics-servicemonitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: "rel-valkey"
  namespace: "monitoring"
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rel
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1"
    helm-valkey.github.io/fullname: rel-valkey
    helm.sh/chart: valkey-0.1.0
    release: prometheus
spec:
  jobLabel: "app.kubernetes.io/name"
  targetLabels:
    - app.kubernetes.io/instance
  podTargetLabels:
    - app.kubernetes.io/component
  sampleLimit: 5000
  namespaceSelector:
    matchNames:
      - "space"
  selector:
    matchLabels:
      app.kubernetes.io/instance: "rel"
      app.kubernetes.io/name: "valkey"
      helm-valkey.github.io/fullname: "rel-valkey"
      app.kubernetes.io/component: metrics
  endpoints:
    -
      port: http
      path: /metrics
      interval: "15s"
      scrapeTimeout: "10s"
      honorLabels: true
      relabelings:
        - sourceLabels:
          - __meta_kubernetes_pod_node_name
          targetLabel: node
      metricRelabelings:
        - action: labeldrop
          regex: pod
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
