package migrate

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// What tables lead to is there in the chart.
func TestTargetsAreKeysOfTheChart(t *testing.T) {
	for _, name := range names {
		c, err := Open(name)
		require.NoError(t, err)
		c.root.walk(nil, func(path []string, r *rule) {
			for _, to := range r.to {
				require.True(t, isSetting(to), "%s: %s leads to %s", name, dotted(path), dotted(to))
			}
			require.Equal(t, r.kind == Differs, len(r.to) > 0)
		})
		for _, a := range c.added {
			require.True(t, isSetting(split(a.Key)), "%s: %s", name, a.Key)
		}
	}
}

// What additions ask for are keys of the other chart.
func TestConditionsAreKeysOfTheOtherChart(t *testing.T) {
	for _, name := range names {
		c, err := Open(name)
		require.NoError(t, err)
		knows := func(path string) bool {
			at := c.root
			for _, key := range split(path) {
				if at.rule != nil && at.below == nil {
					return true
				}
				if at = at.below[key]; at == nil {
					return false
				}
			}
			return true
		}
		for _, a := range c.added {
			for _, key := range a.Unless {
				require.True(t, knows(key), "%s: %s", name, key)
			}
			for _, condition := range a.If {
				key, _, _ := strings.Cut(condition, "=")
				require.True(t, knows(strings.TrimSuffix(key, "!")), "%s: %s", name, condition)
			}
		}
		for _, s := range append(c.makes.Services, service{If: c.makes.SentinelLogin}) {
			for _, condition := range s.If {
				require.True(t, knows(strings.TrimSuffix(condition, "=false")), "%s: %s", name, condition)
			}
		}
		c.root.walk(nil, func(_ []string, r *rule) {
			for _, key := range slices.Concat(r.yields, r.needs) {
				require.True(t, key == "" || knows(strings.TrimSuffix(key, "!=false")), "%s: %s", name, key)
			}
		})
	}
}

// Rule VK109 keeps the names of the same commands.
func TestSpokenCommandsAreThoseOfTheRule(t *testing.T) {
	owned := ownedDirectives()
	require.Greater(t, len(owned), 30)
	data, err := os.ReadFile("../../charts/valkey/rules/VK109-owned-directive.yaml")
	require.NoError(t, err)
	m := regexp.MustCompile(`\$spoken := list (.*?) }}`).FindSubmatch(data)
	require.NotNil(t, m)
	for _, name := range regexp.MustCompile(`"([a-z]+)"`).FindAllSubmatch(m[1], -1) {
		require.Contains(t, spoken, string(name[1]))
	}
}

func TestSpread(t *testing.T) {
	require.Equal(t, []string{"a"}, spread("a"))
	require.Equal(t, []string{"a.b.x", "a.b.y", "a.c.x", "a.c.y"}, spread("a.{b,c}.{x, y}"))
}

func TestGuessChart(t *testing.T) {
	for _, name := range names {
		data, err := os.ReadFile("testdata/peers/" + name + ".yaml")
		require.NoError(t, err)
		g := GuessChart(valuesOf(t, string(data)), "", false)
		require.Equal(t, name, g.Charts[0].Name)
		require.True(t, g.IsClear())
	}
	for _, tt := range []struct {
		text, said string
		certain    bool
		want       string // empty: none
	}{
		{text: "{architecture: standalone, auth: {enabled: false}}", want: "bitnami-redis"},
		{text: "{architecture: standalone, auth: {enabled: false}}", said: "valkey.yaml", want: "bitnami-valkey"},
		{text: "{architecture: standalone, auth: {enabled: false}}", said: "oci://registry-1.docker.io/cloudpirates/valkey", certain: true, want: "cloudpirates"},
		{text: "{architecture: replication, replicaCount: 3}", want: "cloudpirates-redis"},
		{text: "{architecture: replication, replicaCount: 3}", said: "redis bitnami 20.1.0", certain: true, want: "bitnami-redis"},
		{text: "{replicaCount: 1, image: {repository: bitnamilegacy/redis}}", want: "cloudpirates-redis"},
		{text: "{cluster: {enabled: false}, usePassword: false}", want: "bitnami-redis-13"},
		{text: "{cluster: {nodes: 6}, password: x}", want: "bitnami-redis-cluster"},
		{text: "{primary: {replicaCount: 1}}", want: "bitnami-valkey"},
		{text: "{master: {count: 1}, replica: {replicaCount: 2}}", want: "bitnami-redis"},
		{text: "{dataStorage: {enabled: true}}", want: "valkey-helm-0"},
		{text: "{replica: {enabled: true, replicas: 2, persistence: {size: 1Gi}}}", want: "valkey-helm-0"},
		{text: "{replica: {enabled: true, replicas: 3}, persistence: {enabled: true, size: 1Gi}}", want: "valkey-helm"},
		{text: "{haproxy: {enabled: true, hardAntiAffinity: true}}", want: "redis-ha"},
		{text: "{replicaCount: 3, config: {maxMemory: 1gb}}", want: "cloudpirates"},
		{text: "{master: {count: 1, persistence: {enabled: true, size: 1Gi}}, replica: {replicaCount: 3, pdb: {create: true}}, annotations: {a: b}, usePassword: true}", want: "bitnami-redis"},
		{text: "{persistence: {enabled: true}, replica: {replicaCount: 1, resources: {}}, auth: {enabled: false}}", said: "redis.yaml", want: "bitnami-redis"},
		{text: "{enabled: true, replica: {replicaCount: 0}}", want: "bitnami-redis"},
		{text: "{enabled: true}", said: "redis-ha", want: "redis-ha"},
		{text: "{master: {persistence: {size: 1Gi}}, replica: {replicaCount: 0}, sentinel: {enabled: false}}", said: "valkey/values.yaml", want: "bitnami-valkey"},
		{text: "{master: {persistence: {size: 1Gi}}, replica: {replicaCount: 0}, sentinel: {enabled: false}}", said: "cache/values.yaml", want: "bitnami-redis"},
		{text: "{haproxy: {enabled: true}}", said: "redis/values.yaml", want: "redis-ha"},
		{text: `{architecture: standalone, auth: {enabled: true}, master: {persistence: {enabled: true, size: 4Gi, storageClass: ""},
			resources: {requests: {memory: 256Mi, cpu: 100m}, limits: {memory: 512Mi, cpu: 200m}}, service: {type: ClusterIP}},
			replica: {replicaCount: 0}, livenessProbe: {enabled: true}, readinessProbe: {enabled: true}, extraEnvVars: []}`, want: "bitnami-redis"},
		{text: "{controllers: {redis: {containers: {}}}, service: {app: {ports: {}}}}"},
		{text: "{haMode: {enabled: true}, storage: {requestedSize: 1Gi}, resources: {limits: {cpu: 1, memory: 1Gi}, requests: {cpu: 1, memory: 1Gi}}}"},
		{text: "{persistenceMode: aof, replica: {replicaCount: 2}}"},
	} {
		g := GuessChart(valuesOf(t, tt.text), tt.said, tt.certain)
		if tt.want == "" {
			require.False(t, g.IsClear(), tt.text)
			continue
		}
		require.True(t, g.IsClear(), tt.text)
		require.Equal(t, tt.want, g.Charts[0].Name, "%s %s", tt.text, tt.said)
	}
}

// The values of an umbrella chart are under the name of the dependency.
func TestDependency(t *testing.T) {
	for text, want := range map[string]string{
		"redis:\n  architecture: standalone\npostgresql:\n  auth: {database: x}\n":                                            "redis",
		"valkey:\n  persistenceMode: aof\n":                                                                                   "valkey",
		"cache-redis:\n  master: {persistence: {size: 1Gi}}\nweb: {port: 1}\n":                                                "cache-redis",
		"redis: {enabled: true}\narchitecture: standalone\nauth: {enabled: false}\nmaster: {persistence: {enabled: false}}\n": "",
		"architecture: standalone\n":                                                                                          "",
		"redis: {config: {maxmemory: 1gb}}\nhardAntiAffinity: true\n":                                                         "",
		"redis: {host: x, port: 6379}\nweb: {port: 1}\n":                                                                      "",
		"valkey: {replica: {replicaCount: 2}}\nnetworkPolicy: {a: 1, b: 2, c: 3}\n":                                           "valkey",
		"redis-ha: {enabled: true}\nserver: {replicas: 2}\n":                                                                  "redis-ha",
		"redis: {image: {tag: x}}\nredis-ha: {replicas: 3, persistentVolume: {size: 1Gi}}\nserver: {replicas: 2}\n":           "redis-ha",
	} {
		require.Equal(t, want, Dependency([]byte(text)), text)
	}
}

// What keys of other charts are called here is a key of the chart.
func TestHere(t *testing.T) {
	for key, want := range map[string]string{
		"primary": "master", "slave": "replica", "slave.persistence.size": "replica.persistence.size",
		"persistence": "master.persistence replica.persistence", "master.service.port": "master.service.ports.valkey",
		"replicaCount": "replica.replicaCount", "usePassword": "auth.enabled", "sysctl": "", "nobody": "",
	} {
		names, why := Here(split(key))
		var got []string
		for _, name := range names {
			got = append(got, dotted(name))
		}
		require.Equal(t, want, strings.Join(got, " "), key)
		require.Equal(t, key == "sysctl", why != "", key)
	}
}

// A comma ends a value between braces, and what follows it is another key.
func TestTablesHaveNoOtherKeys(t *testing.T) {
	for _, name := range names {
		data, err := tables.ReadFile("tables/" + name + ".yaml")
		require.NoError(t, err)
		var file struct {
			Moved map[string]any `yaml:"moved"`
		}
		require.NoError(t, yaml.Unmarshal(data, &file))
		for pattern, value := range file.Moved {
			more, _ := value.(map[string]any)
			for key := range more {
				require.Contains(t, []string{"to", "as", "words", "note", "todo", "yields", "needs", "loses"}, key, pattern)
			}
		}
		decoder := yaml.NewDecoder(bytes.NewReader(data))
		decoder.KnownFields(true)
		require.NoError(t, decoder.Decode(&tableFile{}), name)
	}
}
