package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	helmyaml "sigs.k8s.io/yaml"
)

// at returns the value at a path such as "master.persistence.size".
func at(values map[string]any, path string) any {
	var value any = values
	for key := range strings.SplitSeq(path, ".") {
		table, _ := value.(map[string]any)
		value = table[key]
	}
	return value
}

// Values as users of other charts write them. What protected data, availability or
// access is still there afterwards.
func TestMigrateKeepsProtections(t *testing.T) {
	apart := map[string]any{"podAntiAffinity": map[string]any{
		"requiredDuringSchedulingIgnoredDuringExecution": []any{map[string]any{"topologyKey": "kubernetes.io/hostname"}},
	}}
	tests := []struct {
		name, from, values string
		want               map[string]any // nil: the chart's default stands
	}{
		{"volumes of all pods, Sentinel", "bitnami-redis", `
architecture: replication
auth: {existingSecret: redis}
master:
  persistence: {enabled: false} # not read with Sentinel
replica:
  replicaCount: 3
  persistence: {size: 20Gi, storageClass: fast}
sentinel: {enabled: true, quorum: 2}
`, map[string]any{
			"master.persistence.enabled":      nil,
			"master.persistence.size":         "20Gi",
			"master.persistence.storageClass": "fast",
			"replica.persistence.enabled":     true,
			"replica.persistence.size":        "20Gi",
			"replica.replicaCount":            2.0,
		}},
		{"required anti-affinity", "bitnami-redis", `
architecture: replication
replica:
  replicaCount: 2
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: redis
              app.kubernetes.io/instance: cache
`, map[string]any{
			"replica.affinity": apart,
		}},
		{"required anti-affinity with all labels, for Sentinels too", "bitnami-redis", `
architecture: replication
sentinel: {enabled: true}
replica:
  replicaCount: 3
  nodeSelector: {disk: ssd}
  tolerations: [{key: cache, operator: Exists}]
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: redis
              app.kubernetes.io/managed-by: Helm
`, map[string]any{
			"master.affinity":       apart,
			"sentinel.affinity":     apart,
			"sentinel.nodeSelector": map[string]any{"disk": "ssd"},
			"sentinel.tolerations":  []any{map[string]any{"key": "cache", "operator": "Exists"}},
		}},
		{"nodes of Sentinels", "cloudpirates", `
architecture: replication
sentinel: {enabled: true}
nodeSelector: {disk: ssd}
`, map[string]any{"master.nodeSelector": map[string]any{"disk": "ssd"}, "sentinel.nodeSelector": map[string]any{"disk": "ssd"}}},
		{"no Sentinels to place", "cloudpirates", `
architecture: replication
nodeSelector: {disk: ssd}
`, map[string]any{"sentinel": nil}},
		{"persistence of a ConfigMap", "bitnami-redis", `
architecture: replication
existingConfigmap: redis
commonConfiguration: maxmemory 800mb
`, map[string]any{"persistenceMode": nil, "existingConfigmap": "redis"}},
		{"one pod without a password, before bitnami/redis 14", "", `
cluster: {enabled: false}
usePassword: false
master:
  persistence: {size: 50Gi}
slave:
  persistence: {size: 50Gi}
`, map[string]any{"architecture": "standalone", "auth.enabled": false, "master.persistence.size": "50Gi"}},
		{"a Secret, before bitnami/redis 14", "", `
existingSecret: redis
existingSecretPasswordKey: password
cluster: {slaveCount: 1}
slave:
  persistence: {size: 50Gi}
`, map[string]any{
			"auth.existingSecret": "redis", "auth.existingSecretPasswordKey": "password",
			"replica.replicaCount": 1.0, "replica.persistence.size": "50Gi", "replica.persistence.enabled": true,
		}},
		{"names of the old release", "", `
fullnameOverride: redis
architecture: standalone
master: {count: 1}
`, map[string]any{"fullnameOverride": nil}},
		{"a registry without these images", "", `
global: {imageRegistry: public.ecr.aws}
architecture: standalone
master: {count: 1}
`, map[string]any{"global": nil, "image.registry": nil}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			stdout, stderr, code := execute(tt.values, "migrate", "--from="+tt.from, "-")
			require.Equal(t, Clean, code, stderr)
			var values map[string]any
			require.NoError(t, helmyaml.Unmarshal([]byte(stdout), &values))
			for path, want := range tt.want {
				require.Equal(t, want, at(values, path), "%s\n%s", path, stdout)
			}
		})
	}
}

// What cannot be kept is named first, and the exit code tells.
func TestMigrateNamesLossesFirst(t *testing.T) {
	const intact = "architecture: standalone\nmaster: {count: 1}\n"
	tests := []struct{ name, values, want string }{
		{"a misspelt or newer key", "useTLS: true\n", "useTLS: encryption"},
		{"commands", "replica: {disableCommands: [CONFIG, SHUTDOWN, DEBUG]}\n", "replica.disableCommands: the ban on some commands"},
		{"TLS by flags", "replica: {extraFlags: [--tls-port 6379, --port 0]}\n", "replica.extraFlags: encryption of connections"},
		{"users in a file", "commonConfiguration: aclfile /x/users.acl\n", "commonConfiguration: the ACL rules"},
		{"a policy for the old pods", "extraDeploy: [{kind: NetworkPolicy, spec: {podSelector: {matchLabels: {app.kubernetes.io/name: redis}}}}]\n", "extraDeploy: your own objects"},
		{"a policy as a template", `extraDeploy: ["{kind: NetworkPolicy, spec: {podSelector: {matchLabels: {app.kubernetes.io/instance: cache}}}}"]` + "\n", "extraDeploy: your own objects"},
		{"a policy that needs the other chart", `extraDeploy: ['{{ include "common.names.fullname" . }}']` + "\n", "extraDeploy: your own objects"},
		{"chosen nodes", "replica: {nodeAffinityPreset: {type: hard, key: disk, values: [ssd]}}\n", "replica.nodeAffinityPreset: the choice of nodes"},
		{"an old budget", "pdb: {create: true, minAvailable: 2}\n", "pdb.minAvailable: pods that keep running"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			stdout, stderr, code := execute(intact+tt.values, "migrate", "--from", "bitnami-redis", "-")
			require.Equal(t, Findings, code, stderr)
			lines := strings.Split(stderr, "\n")
			require.Contains(t, lines[0], "You would lose:")
			require.Contains(t, lines[1], tt.want)
			require.Contains(t, stdout, "# LOST: "+tt.want)
		})
	}
	_, stderr, _ := execute(intact+"replica: {disableCommands: [CONFIG, SHUTDOWN, DEBUG]}\n", "migrate", "--from", "bitnami-redis", "-")
	require.Contains(t, stderr, "some commands: rename-command CONFIG, rename-command SHUTDOWN\n", "all that are lost")
	harmlessValues := []string{
		"tls: {enabled: false, authClients: true}\n",
		"tls: {authClients: true}\n",
		"auth: {acl: {enabled: false}}\n",
		"replica: {imagePullPolicy: Always}\n",
		"metrics: {enabled: false, prometheusRule: {enabled: true}}\n",
		"commonConfiguration: tls-port 0\n",
		"extraDeploy: [{kind: ConfigMap, metadata: {labels: {app.kubernetes.io/name: redis}}}]\n",
		"extraDeploy: [{kind: NetworkPolicy, spec: {podSelector: {matchLabels: {app.kubernetes.io/instance: '{{ .Release.Name }}'}}}}]\n",
	}
	for _, harmless := range harmlessValues {
		_, stderr, code := execute(intact+harmless, "migrate", "--from", "bitnami-redis", "-")
		require.Equal(t, Clean, code, stderr)
		require.NotContains(t, stderr, "lose")
	}
}

// A budget for all pods is no loss where the budgets of the roles leave as many pods running.
func TestMigrateCountsBudgets(t *testing.T) {
	const pods = "architecture: replication\nreplicaCount: 3\nauth: {existingSecret: s}\n"
	for n, want := range map[string]int{"1": Clean, "2": Findings} {
		_, stderr, code := execute(pods+"pdb: {enabled: true, minAvailable: "+n+"}\n", "migrate", "--from", "cloudpirates", "-")
		require.Equal(t, want, code, stderr)
	}
}

// A later file's configuration replaces lines that came from another key of an earlier one.
func TestMigrateComparesLayers(t *testing.T) {
	folder := t.TempDir()
	base := fileWith(t, filepath.Join(folder, "base.yaml"), "architecture: standalone\ncommonConfiguration: |\n  appendonly yes\n  maxmemory 800mb\n")
	over := fileWith(t, filepath.Join(folder, "over.yaml"), "master: {disableCommands: [KEYS]}\n")
	_, stderr, code := execute("", "migrate", "--from", "bitnami-redis", "-f", base, "-f", over, "-o", filepath.Join(folder, "new"))
	require.Equal(t, Findings, code, stderr)
	require.Contains(t, stderr, "commonConfiguration: maxmemory: a later file replaces the text")

	over = fileWith(t, filepath.Join(folder, "over.yaml"), "commonConfiguration: maxmemory 900mb\n")
	_, stderr, code = execute("", "migrate", "--from", "bitnami-redis", "-f", base, "-f", over, "-o", filepath.Join(folder, "newer"))
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, contents(t, filepath.Join(folder, "newer", "over.yaml")), "rename-command FLUSHALL", "the default that it would replace")
}

// The replicas that an autoscaler kept count, not those of a key that it overrides.
func TestMigrateCountsReplicasOfAutoscalers(t *testing.T) {
	stdout, stderr, code := execute("replica: {replicaCount: 2, autoscaling: {enabled: true, minReplicas: 5, targetCPU: 50}}\n", "migrate", "--from", "bitnami-redis", "-")
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, stdout, "\n  replicaCount: 5\n")
}

// A preset for one role keeps the servers of both apart here, which takes more nodes.
func TestMigrateCountsNodes(t *testing.T) {
	for values, want := range map[string]bool{
		"replica: {replicaCount: 3, podAntiAffinityPreset: hard}\n":                            true,
		"replica: {replicaCount: 3, podAntiAffinityPreset: soft}\n":                            false,
		"replica: {replicaCount: 4, podAntiAffinityPreset: hard}\nsentinel: {enabled: true}\n": false, // they were one StatefulSet
	} {
		_, stderr, code := execute("architecture: replication\n"+values, "migrate", "--from", "bitnami-redis", "-")
		require.Equal(t, Clean, code, stderr)
		require.Equal(t, want, strings.Contains(stderr, "replica.podAntiAffinityPreset: check that you have 4 nodes"), stderr)
	}
}

// Values for a cluster are not taken for those of another chart, and protect as much afterwards.
func TestMigrateClusters(t *testing.T) {
	stdout, stderr, code := execute(`
image: {repository: bitnami/redis-cluster, tag: 6.0.10-debian-10-r5}
password: secret
persistence: {size: 8Gi}
cluster: {nodes: 6, replicas: 1}
redis: {configmap: "maxmemory 1gb"}
`, "migrate", "-")
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, stdout, "architecture: cluster")
	require.Contains(t, stdout, "shards: 3")
	require.Contains(t, stderr, "values for bitnami/redis-cluster")
	require.Contains(t, stderr, "migrate.md#clusters")
}

// The nearest chart is none, if it does not know most of the keys either.
func TestMigrateNeedsMostKeys(t *testing.T) {
	_, stderr, code := execute("replicaCount: 2\nconfig: {maxMemory: 1gb}\napp: {port: 80, host: x}\ndatabase: {url: x}\n", "migrate", "-")
	require.Equal(t, Usage, code)
	require.Contains(t, stderr, "cannot tell which chart it is for")
}
