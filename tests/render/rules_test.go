//go:build render

package render

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"sigs.k8s.io/yaml"
)

type rule struct {
	ID    string   `json:"id"`
	Title string   `json:"title"`
	Check string   `json:"check"`
	Fix   string   `json:"fix"`
	Doc   string   `json:"doc"`
	Bad   []string `json:"bad"`
	Good  []string `json:"good"`
}

func rules(t *testing.T) []rule {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(chartDir, "rules", "VK1*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	var all []rule
	for _, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		var r rule
		require.NoError(t, yaml.UnmarshalStrict(data, &r), file)
		require.True(t, strings.HasPrefix(filepath.Base(file), r.ID+"-"), file)
		all = append(all, r)
	}
	return all
}

// TestRules runs the examples of every rule through Helm: the bad ones are
// refused with the rule's sentence, the good ones render. TestVerdictIsHelms of plugin/lint
// gives the same examples to Helm 3.
func TestRules(t *testing.T) {
	t.Parallel()
	for _, r := range rules(t) {
		t.Run(r.ID, func(t *testing.T) {
			t.Parallel()
			require.NotEmpty(t, r.Bad)
			require.NotEmpty(t, r.Good)
			require.NotEmpty(t, r.Title)
			require.NotEmpty(t, r.Doc)
			for _, values := range r.Bad {
				require.Contains(t, values, "# <- here")
				requireRefused(t, r, values)
			}
			for _, values := range r.Good {
				if all := (rendering{values: values}).objects(t); !strings.Contains(values, "grow: true") { // see TestGrowth
					requireSound(t, all)
				}
			}
		})
	}
}

// requireRefused fails unless Helm refuses the values with the rule's sentence,
// be it by the template or, in the same words, by the schema.
func requireRefused(t *testing.T, r rule, values string) {
	t.Helper()
	_, err := rendering{values: values}.try(t)
	require.Error(t, err, values)
	if strings.Contains(err.Error(), "["+r.ID+"]") {
		require.Contains(t, err.Error(), "(fix: "+strings.TrimSpace(r.Fix)+")")
		return
	}
	_, byTemplate := rendering{values: values, args: []string{"--skip-schema-validation"}}.try(t)
	require.Error(t, byTemplate, values)
	sentence := regexp.MustCompile(`(?m)^ +\S+: (.*) \(fix: .*\[` + r.ID + `\]$`).FindStringSubmatch(byTemplate.Error())
	require.NotNil(t, sentence, "%s: %v", values, byTemplate)
	require.ErrorContains(t, err, sentence[1], values)
}

// TestAllProblemsAtOnce mixes what many rules refuse.
func TestAllProblemsAtOnce(t *testing.T) {
	t.Parallel()
	values := `
master:
  replicaCount: 2
  terminationGracePeriodSeconds: 5
  pdb: {minAvailable: 2}
replica: {pdb: {maxUnavailable: 0}}
auth: {password: a, existingSecret: b}
minReplicasToWrite: 9
containerPorts: {http: 6379}
sentinel: {enabled: true, replicaCount: 2}
commonConfiguration: |
  port 1
  replicaof a 1
`
	_, err := rendering{values: values, args: []string{"--skip-schema-validation"}}.try(t)
	for _, want := range []string{"(8 to fix)", "[VK103]", "[VK104]", "[VK105]", "[VK107]", "commonConfiguration[0]: don't set port", "commonConfiguration[1]: don't set replicaof", "[VK111]"} {
		require.ErrorContains(t, err, want)
	}
}

// TestMessagesOfHelm: Helm names what the user wrote, once, and in words that they know.
func TestMessagesOfHelm(t *testing.T) {
	t.Parallel()
	for values, want := range map[string]string{
		"resources: {limits: {memory: 4GB}}":           "(1 to fix):\n  resources.limits.memory: ",
		"master: {resources: {limits: {memory: 4GB}}}": "(1 to fix):\n  master.resources.limits.memory: ",
		"nodeSelector: [disk: ssd]":                    "got array, want null or object",
		"tolerations: {key: a}":                        "got object, want null or array",
	} {
		_, err := rendering{values: values}.try(t)
		require.ErrorContains(t, err, want)
	}
}

// notes renders NOTES.txt, which `helm template` does not show and `helm install`
// shows only with a cluster: with Helm 3's engine.
func notes(t *testing.T, values string) string {
	t.Helper()
	chart, err := loader.LoadDir(chartDir)
	require.NoError(t, err)
	given, err := chartutil.ReadValues([]byte(values))
	require.NoError(t, err)
	release := chartutil.ReleaseOptions{Name: "rel", Namespace: namespace, Revision: 1, IsInstall: true}
	input, err := chartutil.ToRenderValues(chart, given, release, chartutil.DefaultCapabilities)
	require.NoError(t, err, values)
	out, err := engine.Render(chart, input)
	require.NoError(t, err, values)
	return out["valkey/templates/NOTES.txt"]
}

func TestNotes(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		values    string
		want, not []string
	}{
		"defaults": {
			want: []string{
				"(always the current master):", "a replica takes over. Commands wait for it, up to 5s", "When the master is lost, the other pods elect a new one (failover.policy: safe).",
				"one master and 2 replicas", "rel-valkey-master.space.svc.cluster.local:6379", "rel-valkey-replica.space.svc.cluster.local:6379",
				"generated at the first installation", `jsonpath='{.data.valkey-password}'`, "helm test rel --namespace space",
			},
			not: []string{"NetworkPolicy", "A write is acknowledged", "There is no failover"},
		},
		"standalone": {
			values: "{architecture: standalone, auth: {password: abc}, master: {service: {ports: {valkey: 6380}}}}",
			want:   []string{"one master, no replicas", "(pod rel-valkey-master-0):", "There is no failover", "rel-valkey-master.space.svc.cluster.local:6380", "6379:6380"},
			not:    []string{"rel-valkey-replica", "generated", "abc"},
		},
		"direct": {
			values: "{master: {service: {routing: direct}}}",
			want:   []string{"(pod rel-valkey-master-0):", "There is no failover: while the master's pod restarts, there are no writes.", "one master and 2 replicas"},
			not:    []string{"current master", "failover."},
		},
		"nobody to move to": {
			values: "{replica: {replicaCount: 0}}",
			want:   []string{"always the current master", "There is no failover"},
			not:    []string{"failover."},
		},
		"one replica": {
			values: "{replica: {replicaCount: 1}}",
			want:   []string{"When the master's server crashes or hangs, the replica takes over.", "add a second replica"},
			not:    []string{"failover"},
		},
		"a fixed master": {
			values: "{failover: {enabled: false}}",
			want:   []string{"a replica takes over", "There is no failover (failover.enabled is false): when the master is lost"},
			not:    []string{"elect"},
		},
		"an external master": {
			values: "{externalMaster: {host: old}}",
			want:   []string{"It copies the data of old:6379", "Failover starts with the upgrade that removes externalMaster."},
			not:    []string{"elect", "failover.enabled"},
		},
		"reads from replicas": {
			values: "{proxy: {readFrom: replica}}",
			want:   []string{"Write and read (writes go to the current master, reads to a replica):"},
		},
		"writes that wait": {
			values: "{durability: replicated, timeouts: {hold: 7s}}",
			want:   []string{"up to 7s.", "A write is acknowledged when 1 replica has it too. After 2s the client gets an error."},
			not:    []string{"There is no failover"},
		},
		"Sentinel": {
			values: "{sentinel: {enabled: true}}",
			want: []string{
				"one master and 2 replicas; 3 Sentinels.", "    rel-valkey-sentinel.space.svc.cluster.local:26379, master name mymaster",
				"the other pods elect a new one", "The password for servers and Sentinels is in the Secret rel-valkey (generated",
				"    rel-valkey-master.space.svc.cluster.local:6379",
			},
		},
		"many masters": {
			values: "{master: {replicaCount: 3}, replica: {replicaCount: 1}, sentinel: {enabled: true, masterSet: shop, replicaCount: 5, quorum: 4, service: {ports: {sentinel: 80}}}, auth: {enabled: false}}",
			want:   []string{"3 master pods, one of which is the master, and 1 replica; 5 Sentinels.", "rel-valkey-sentinel.space.svc.cluster.local:80, master name shop"},
		},
		"many masters, no replica": {
			values: "{master: {replicaCount: 2}, replica: {replicaCount: 0}, sentinel: {enabled: true}}",
			want: []string{
				"2 master pods, one of which is the master, no other replicas; 3 Sentinels.", "a replica takes over",
				"Read from replicas (one of these pods is the master):\n    rel-valkey-replica.space.svc.cluster.local:6379\nClients that use Sentinel",
			},
			not: []string{"There is no failover"},
		},
		"one replica, no password, closed": {
			values: "{replica: {replicaCount: 1}, auth: {enabled: false}, networkPolicy: {allowExternal: false}}",
			want:   []string{"one master and 1 replica.", "There is no password", `rel-valkey-client: "true"`},
			not:    []string{"get secret"},
		},
		"own Secret, Redis, node port": {
			values: `{image: {repository: redis, tag: "8.0"}, engine: redis, auth: {existingSecret: "{{ .Release.Name }}-own", existingSecretPasswordKey: a.b}, master: {service: {type: NodePort}}}`,
			want:   []string{"Secret rel-own:", `{.data.a\.b}`, "redis-cli -p", ".nodePort"},
			not:    []string{"generated", "valkey-cli"},
		},
		"users": {
			values: "{auth: {acl: {users: [{name: app, password: a}, {name: default, enabled: false}]}}}",
			want:   []string{"The user default is switched off. Log in as another one: valkey-cli --user NAME --askpass"},
		},
		"TLS": {
			values: `{tls: {enabled: true, existingSecret: own, certCAFilename: root.crt, authClients: "yes"}}`,
			want: []string{
				"rel-valkey-master.space.svc.cluster.local:6379", "Connections are encrypted. The CA for clients:",
				`get secret --namespace space own -o jsonpath='{.data.root\.crt}'`, "-p 6379 --tls --cacert ca.crt --cert client.crt --key client.key ping",
			},
			not: []string{"plaintext"},
		},
		"TLS for some clients": {
			values: "{tls: {enabled: true, autoGenerated: true, plaintext: true}}",
			want:   []string{"rel-valkey-master.space.svc.cluster.local:6390", "Until tls.plaintext is false, port 6379 also works without TLS. The CA", " 6379:6390 &"},
			not:    []string{"client.crt"},
		},
		"shards": {
			values: "{architecture: cluster, cluster: {shards: 5}}",
			want: []string{
				"5 shards of 2 pods.", "Write and read (any client, for all keys):\n    rel-valkey-master.space.svc.cluster.local:6379",
				"Clients that know clusters, without a hop:\n    rel-valkey-cluster.space.svc.cluster.local:6379",
				"Before a master's pod stops", "When a master is lost, the other pods elect", "helm valkey status rel --namespace space",
			},
			not: []string{"replica.space", "add a second replica"},
		},
		"shards without replicas": {
			values: "{architecture: cluster, cluster: {replicasPerShard: 0, service: {type: LoadBalancer}}}",
			want:   []string{"3 shards of 1 pod.", "while a master's pod restarts, there are no writes to its shard.", ".status.loadBalancer.ingress"},
			not:    []string{"elect"},
		},
		"load balancer": {
			values: "{master: {service: {type: LoadBalancer}}}",
			want:   []string{".status.loadBalancer.ingress"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := notes(t, c.values)
			for _, want := range c.want {
				require.Contains(t, got, want)
			}
			for _, not := range c.not {
				require.NotContains(t, got, not)
			}
			for i, line := range strings.Split(got, "\n") {
				require.Equal(t, strings.TrimRight(line, " "), line, fmt.Sprint("line ", i+1))
			}
		})
	}
}
