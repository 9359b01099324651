package migrate

import (
	"testing"

	"github.com/stretchr/testify/require"
	helmyaml "sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// migrated are the values that come out of a file.
func migrated(t *testing.T, chart, text string) (map[string]any, string) {
	t.Helper()
	c, err := Open(chart)
	require.NoError(t, err)
	results, err := c.Run([]File{{Name: "f", Text: []byte(text)}})
	require.NoError(t, err)
	var out map[string]any
	require.NoError(t, helmyaml.Unmarshal(results[0].Text, &out))
	return out, string(results[0].Text)
}

func TestConversions(t *testing.T) {
	tests := []struct {
		name, chart, text string
		path              string
		want              any // nil: not set
	}{
		{"append-only by default", "bitnami-redis", "auth: {}", "persistenceMode", nil},
		{"a configuration that says nothing", "bitnami-redis", "commonConfiguration: maxmemory 1gb", "persistenceMode", "rdb"},
		{"appendonly", "bitnami-redis", "commonConfiguration: \"save ''\\nAPPENDONLY 'yes'\"", "persistenceMode", "aof"},
		{"appendonly no", "bitnami-redis", "commonConfiguration: appendonly no", "persistenceMode", "rdb"},
		{"no snapshots", "bitnami-redis", "commonConfiguration: save \"\"", "persistenceMode", "none"},
		{"snapshots after none", "bitnami-redis", "commonConfiguration: \"save ''\\nsave 1 1\"", "persistenceMode", "rdb"},
		{"of one role, over the default", "bitnami-redis", "master: {configuration: save 1 1}", "master.persistenceMode", "aof"},
		{"of one role, over the common one", "bitnami-redis", "{commonConfiguration: appendonly no, master: {configuration: save ''}}", "master.persistenceMode", "none"},
		{"of one role that says nothing", "bitnami-redis", "master: {configuration: timeout 1}", "master.persistenceMode", nil},
		{"of a list after snapshots", "cloudpirates", "config: {save: 1 1, extraConfig: [appendonly yes]}", "persistenceMode", "aof"},
		{"snapshots by default", "cloudpirates", "architecture: replication", "commonConfiguration", "save 900 1 300 10 60 10000\n"},
		{"a policy without a limit", "cloudpirates", "config: {maxMemoryPolicy: noeviction, save: 1 1}", "commonConfiguration", "save 1 1\n"},
		{"a password in the configuration", "bitnami-redis", "commonConfiguration: requirepass s3cret", "auth.password", "s3cret"},
		{"a password there too", "bitnami-redis", "{commonConfiguration: requirepass s3cret, auth: {existingSecret: s, password: p}}", "auth.existingSecret", "s"},
		{"a directive that is a value", "bitnami-redis", "commonConfiguration: min-slaves-max-lag 7", "timeouts.replicaLag", "7s"},
		{"the number of pods", "cloudpirates", "{architecture: replication, replicaCount: 5}", "replica.replicaCount", 4.0},
		{"autoscaling", "bitnami-redis", "replica: {resourcesPreset: none, replicaCount: 7, autoscaling: {enabled: true, minReplicas: 2, maxReplicas: 9, targetCPU: 50, targetMemory: 50}}", "replica", map[string]any{
			"replicaCount": 2.0, "autoscaling": map[string]any{"enabled": true, "maxReplicas": 9.0, "targetCPU": 50.0}, "persistence": map[string]any{"enabled": true}}},
		{"autoscaling of bitnami/valkey", "bitnami-valkey", "replica: {autoscaling: {hpa: {enabled: true, maxReplicas: 9, targetCPU: 50}}}", "replica.autoscaling", map[string]any{"enabled": true, "maxReplicas": 9.0, "targetCPU": 50.0}},
		{"a binding", "bitnami-redis", "serviceBindings: {enabled: true}", "serviceBindings.enabled", true},
		{"a binding with one's own password", "bitnami-redis", "{serviceBindings: {enabled: true}, auth: {existingSecret: s}}", "serviceBindings", nil},
		{"the number of pods, alone", "cloudpirates", "replicaCount: 5", "replica.replicaCount", nil},
		{"the number of Sentinels", "redis-ha", "replicas: 5", "sentinel.replicaCount", 5.0},
		{"too few Sentinels", "redis-ha", "replicas: 2", "sentinel.replicaCount", nil},
		{"a registry in the repository", "redis-ha", "image: {repository: 'r.example.org:5000/a/redis'}", "image.registry", "r.example.org:5000"},
		{"a repository without one", "redis-ha", "image: {repository: a/redis}", "image.repository", "a/redis"},
		{"a probe with a script of the old image", "bitnami-redis", "replica: {customLivenessProbe: {exec: {command: [/health/ping_liveness_local.sh]}}}", "replica.customLivenessProbe", nil},
		{"a probe without", "bitnami-redis", "replica: {customLivenessProbe: {tcpSocket: {port: 6379}}}", "replica.customLivenessProbe.tcpSocket.port", 6379.0},
		{"a name that the old objects have", "bitnami-valkey", "nameOverride: cache", "nameOverride", nil},
		{"a tag of Bitnami's", "bitnami-valkey", "image: {tag: 8.1.3-debian-12-r3}", "image.tag", "8.1.3"},
		{"a tag that says nothing", "bitnami-valkey", "image: {tag: latest}", "image.tag", nil},
		{"a tag of another image", "bitnami-valkey", "image: {repository: mine/valkey, tag: 8.1.3-debian-12-r3}", "image.tag", "8.1.3-debian-12-r3"},
		{"a digest in the tag", "valkey-helm-0", "image: {tag: '9.1@sha256:x'}", "image.digest", "sha256:x"},
		{"limits and requests", "valkey-helm-0", "resources: {limits: {memory: 1Gi}, requests: {memory: 1Mi}}", "replica.resources.requests.memory", "1Mi"},
		{"a preset", "bitnami-redis", "master: {resourcesPreset: micro}", "master.resources.limits.memory", "384Mi"},
		{"a preset beside resources", "bitnami-redis", "master: {resourcesPreset: micro, resources: {limits: {memory: 1Gi}}}", "master.resources.limits.memory", "1Gi"},
		{"a short grace period", "bitnami-redis", "master: {terminationGracePeriodSeconds: 30}", "master.terminationGracePeriodSeconds", nil},
		{"a long one", "bitnami-redis", "master: {terminationGracePeriodSeconds: 90}", "master.terminationGracePeriodSeconds", 90.0},
		{"of two passwords", "bitnami-redis", "{auth: {password: a}, global: {redis: {password: b}}}", "auth.password", "b"},
		{"an empty one first", "bitnami-redis", "{global: {redis: {password: ''}}, auth: {password: a}}", "auth.password", "a"},
		{"a node port inside of the cluster", "bitnami-redis", "master: {service: {nodePorts: {redis: 30000}}}", "master.service.nodePorts", nil},
		{"the default user's password", "valkey-helm-0", "auth: {enabled: true, aclUsers: {default: {password: p}}}", "auth.password", "p"},
		{"the default user's key", "valkey-helm-0", "auth: {usersExistingSecret: s, aclUsers: {default: {permissions: x}}}", "auth.existingSecretPasswordKey", "default"},
		{"users of valkey-helm", "valkey-helm", "auth: {aclUsers: {default: {permissions: ~* &* +@all, password: p}, app: {permissions: ~a +get, password: q}}}", "auth.acl.users", []any{
			map[string]any{"name": "app", "password": "q", "rules": "~a +get"}}},
		{"… with passwords in a Secret", "valkey-helm", "auth: {usersExistingSecret: s, aclUsers: {default: {permissions: ~a +get}, app: {permissions: ~a +get, passwordKey: k}}}", "auth.acl", map[string]any{
			"existingSecret": "s", "users": []any{
				map[string]any{"name": "app", "passwordKeys": []any{"k"}, "rules": "~a +get"}, map[string]any{"name": "default", "rules": "~a +get"}}}},
		{"… in an ACL file", "valkey-helm", "auth: {aclConfig: \"user default off\\n\\nuser guest on nopass ~p:* +@read\\n\"}", "auth.acl.users", []any{
			map[string]any{"name": "default", "rules": "off"}, map[string]any{"name": "guest", "rules": "on nopass ~p:* +@read"}}},
		{"users of Bitnami", "bitnami-redis", "auth: {acl: {enabled: true, users: [{username: app, password: p, keys: '~a', commands: +get}, {username: b, enabled: 'off'}]}}", "auth.acl.users", []any{
			map[string]any{"name": "app", "password": "p", "rules": "~a &* +get"}, map[string]any{"name": "b", "enabled": false, "rules": "nopass ~* &* +@all"}}},
		{"… with passwords in a Secret", "bitnami-redis", "auth: {acl: {enabled: true, userSecret: s, users: [{username: app}]}}", "auth.acl", map[string]any{
			"existingSecret": "s", "users": []any{map[string]any{"name": "app", "rules": "~* &* +@all"}}}},
		{"… that are off", "bitnami-redis", "auth: {acl: {enabled: false, users: [{username: app}]}}", "auth.acl", nil},
		{"an ACL file in a Secret", "cloudpirates-redis", "auth: {acl: {enabled: true, existingSecret: s, existingSecretACLKey: k}}", "auth.acl", map[string]any{"existingSecret": "s", "existingSecretACLKey": "k"}},
		{"storage of replicas is the master's", "valkey-helm-0", "replica: {enabled: true, persistence: {size: 9Gi}}", "master.persistence.size", "9Gi"},
		{"a master outside", "cloudpirates", "externalReplica: {enabled: true, host: h, auth: {enabled: true, existingSecret: s}}", "externalMaster", map[string]any{"host": "h", "existingSecret": "s"}},
		{"a master outside that is off", "bitnami-redis", "replica: {externalMaster: {enabled: false, host: h}}", "externalMaster", nil},
		{"readiness stays", "valkey-helm-0", "readinessProbe: {enabled: false}", "master.readinessProbe", nil},
		{"a mapping as a template", "redis-ha", "affinity: '{{ x }}'", "master.affinity", nil},
		{"a mapping as a text", "redis-ha", "affinity: 'nodeAffinity: {a: b}'", "master.affinity.nodeAffinity.a", "b"},
		{"a merge key at the top", "bitnami-redis", "x: &d {architecture: standalone}\n<<: *d\n", "architecture", "standalone"},
		{"flags with a number and without a word", "bitnami-redis", "master: {extraFlags: [--maxmemory, 1000000, --save, '']}", "master.configuration", "maxmemory 1000000\nsave \"\"\n"},
		{"variables without a word", "valkey-helm-0", "env: {A: '', B: null, C: 1000000}", "master.extraEnvVars", []any{
			map[string]any{"name": "A", "value": ""}, map[string]any{"name": "B", "value": ""}, map[string]any{"name": "C", "value": "1000000"}}},
		{"no snapshots in a mapping", "redis-ha", "redis: {config: {save: ''}, disableCommands: [X]}", "commonConfiguration", "save \"\"\nrename-command X \"\"\n"},
		{"a directive that is null", "redis-ha", "redis: {config: {hz: null, save: 1 1}, disableCommands: [X]}", "commonConfiguration", "# hz: null: the server's default\nsave 1 1\nrename-command X \"\"\n"},
		{"no commands that are taken away", "redis-ha", "redis: {config: {save: 1 1}, disableCommands: []}", "commonConfiguration", "save 1 1\n"},
		{"the old name of a certificate's Secret", "bitnami-redis", "tls: {enabled: true, certificatesSecret: s}", "tls.existingSecret", "s"},
		{"clients that showed a certificate", "cloudpirates-redis", "tls: {enabled: true, existingSecret: s}", "tls.authClients", true},
		{"clients that showed none", "cloudpirates-redis", "tls: {enabled: true, existingSecret: s, authClients: false}", "tls.authClients", false},
		{"a certificate under its default name", "valkey-helm", "tls: {enabled: true, existingSecret: s}", "tls.certFilename", "server.crt"},
		{"a certificate under another name", "redis-ha", "{redis: {tlsPort: 6385}, tls: {secretName: s, certFile: c}}", "tls.certFilename", "c"},
		{"the pods of a cluster", "bitnami-redis-cluster", "cluster: {nodes: 9, replicas: 2}", "cluster", map[string]any{"shards": 3.0, "replicasPerShard": 2.0}},
		{"… of which there are six by default", "bitnami-valkey-cluster", "cluster: {replicas: 0}", "cluster", map[string]any{"shards": 6.0, "replicasPerShard": 0.0}},
		{"… of CloudPirates", "cloudpirates-redis", "{architecture: cluster, replicaCount: 8, clusterReplicaCount: 1}", "cluster", map[string]any{"shards": 4.0, "replicasPerShard": 1.0}},
		{"… without replicas", "cloudpirates-redis", "{architecture: cluster, replicaCount: 3}", "cluster", map[string]any{"shards": 3.0, "replicasPerShard": 0.0}},
		{"replicas of a cluster that is none", "cloudpirates-redis", "{architecture: replication, clusterReplicaCount: 1}", "cluster", nil},
		{"what is for all pods of a cluster", "cloudpirates-redis", "{architecture: cluster, resources: {limits: {memory: 1Gi}}}", "resources.limits.memory", "1Gi"},
		{"… and what only shards have", "cloudpirates-redis", "{architecture: cluster, persistence: {enabled: false}, service: {port: 80}}", "cluster", map[string]any{
			"persistence": map[string]any{"enabled": false}, "service": map[string]any{"ports": map[string]any{"valkey": 80.0}}, "replicasPerShard": 0.0}},
		{"no append-only file in a cluster", "bitnami-redis-cluster", "redis: {useAOFPersistence: 'no'}", "persistenceMode", "rdb"},
		{"commands that the pods need", "redis-ha", "redis: {disableCommands: [CONFIG], config: {save: 1 1}}", "commonConfiguration", "# rename-command CONFIG \"\" (pods need the command)\nsave 1 1\n"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			out, text := migrated(t, tt.chart, tt.text)
			require.Equal(t, tt.want, values.Find(out, tt.path), text)
		})
	}
}

// Values that restrict users and encrypt connections do both afterwards.
func TestUsersWithTLS(t *testing.T) {
	for chart, tt := range map[string]struct{ text, want string }{
		"bitnami-redis": {`
auth: {existingSecret: p, acl: {enabled: true, userSecret: u, users: [{username: app, keys: '~a', commands: +get}]}}
tls: {enabled: true, authClients: false, existingSecret: c}`, `
acl: {existingSecret: u, users: [{name: app, rules: "~a &* +get"}]}
tls: {enabled: true, authClients: false, existingSecret: c}`},
		"cloudpirates-redis": {`
auth: {existingSecret: p, acl: {enabled: true, existingSecret: u}}
tls: {enabled: true, existingSecret: c}`, `
acl: {existingSecret: u}
tls: {enabled: true, authClients: true, existingSecret: c}`},
		"valkey-helm": {`
auth: {enabled: true, usersExistingSecret: u, aclUsers: {default: {permissions: ~* &* +@all}, app: {permissions: ~a +get}}}
tls: {enabled: true, existingSecret: c, requireClientCertificate: true}`, `
acl: {existingSecret: u, users: [{name: app, rules: "~a +get"}]}
tls: {enabled: true, authClients: true, existingSecret: c, certFilename: server.crt, certKeyFilename: server.key}`},
	} {
		t.Run(chart, func(t *testing.T) {
			var want map[string]any
			require.NoError(t, helmyaml.Unmarshal([]byte(tt.want), &want))
			out, text := migrated(t, chart, tt.text)
			require.Equal(t, want, map[string]any{"acl": values.Find(out, "auth.acl"), "tls": out["tls"]}, text)
		})
	}
}

// Neither notes nor the configuration, which is in a ConfigMap, tell a secret.
func TestSecretsStayWhereTheyAre(t *testing.T) {
	c, err := Open("bitnami-redis")
	require.NoError(t, err)
	text := "commonConfiguration: |\n  requirepass s3cret\n  masterauth s3cret\nauth: {pasword: s3cret}\ntls: s3cret\n"
	results, err := c.Run([]File{{Name: "f", Text: []byte(text)}})
	require.NoError(t, err)
	for _, n := range results[0].Notes {
		require.NotContains(t, n.Text+n.Path, "s3cret")
	}
	out, _ := migrated(t, "bitnami-redis", text)
	require.NotContains(t, out["commonConfiguration"], "s3cret")
}

func TestLayers(t *testing.T) {
	c, err := Open("cloudpirates")
	require.NoError(t, err)
	results, err := c.Run([]File{
		{Name: "base", Text: []byte("replicaCount: 4\nauth: {existingSecret: s}\n")},
		{Name: "prod", Text: []byte("architecture: replication # three\n")},
	})
	require.NoError(t, err)
	require.Contains(t, string(results[0].Text), "replicaCount: 3\n", "the other layer says that there are replicas")
	require.Contains(t, string(results[0].Text), "existingSecretPasswordKey: password\n")
	require.NotContains(t, string(results[0].Text), "architecture")
	require.Equal(t, "# Migrated from cloudpirates/valkey\narchitecture: replication # three\n", string(results[1].Text))
}

// Lines are those of the file, also where it has to be written anew to be divided.
func TestLinesOfNotes(t *testing.T) {
	c, err := Open("bitnami-redis")
	require.NoError(t, err)
	for _, top := range []string{"x: &d\n  z: 1\n\n<<: *d\n", "x: {\n\n  z: 1}\n\n"} {
		results, err := c.Run([]File{{Name: "f", Text: []byte(top + "auth: {\n  pasword: s}\n")}})
		require.NoError(t, err)
		lines := map[string]int{}
		for _, n := range results[0].Notes {
			lines[n.Path] = n.Line
		}
		require.Equal(t, 1, lines["x"])
		require.Equal(t, 6, lines["auth.pasword"])
	}
}

func TestLineBreaksStay(t *testing.T) {
	_, text := migrated(t, "bitnami-valkey", "\ufeff# a\r\nprimary:\r\n  configuration: |\r\n    timeout 1\r\n")
	require.Contains(t, text, "# a\r\nmaster:\r\n  configuration: |\r\n    timeout 1\r\n")
	require.NotContains(t, text, "\n\n")
}
