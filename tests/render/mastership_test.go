//go:build render

package render

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	network "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const writeEndpointLabel = "helm-valkey.github.io/write-endpoint"

func portNames(c core.Container) []string {
	var names []string
	for _, p := range c.Ports {
		names = append(names, p.Name)
	}
	return names
}

// TestRouting: the write Service leads to the write endpoint of all pods, or to the
// master's server; and the pods have what it leads to.
func TestRouting(t *testing.T) {
	t.Parallel()
	for values, proxy := range map[string]bool{
		"{}":                                   true,
		"replica: {replicaCount: 0}":           true,
		"master: {service: {routing: null}}":   true,
		"master: {service: {routing: direct}}": false,
		"architecture: standalone":             false,
		"{architecture: standalone, master: {service: {routing: proxy}}}": false,
	} {
		t.Run(values, func(t *testing.T) {
			all := rendering{values: values}.objects(t)
			requireSound(t, all)
			target, ports := "valkey", []string{"valkey", "http", "control"}
			if proxy {
				target, ports = "proxy", []string{"valkey", "proxy", "http", "control"}
			}
			service := get[*core.Service](t, all, "rel-valkey-master")
			require.Equal(t, target, service.Spec.Ports[0].TargetPort.StrVal)
			require.EqualValues(t, 6379, service.Spec.Ports[0].Port)
			for _, o := range all {
				if set, ok := o.(*apps.StatefulSet); ok {
					require.Equal(t, ports, portNames(server(t, set)))
					require.Equal(t, proxy, set.Spec.Template.Labels[writeEndpointLabel] == "true")
					require.NotContains(t, set.Spec.Selector.MatchLabels, writeEndpointLabel, "selectors of StatefulSets cannot change")
					require.Equal(t, proxy, environment(server(t, set))["ENTRYPOINT_PROXY_ADDRESS"] == ":6380")
				}
			}
			require.Equal(t, proxy, opened(t, get[*network.NetworkPolicy](t, all, "rel-valkey").Spec.Ingress, nil, 6380), "clients may reach the write endpoint")
			if read, ok := find[*core.Service](all, "rel-valkey-replica"); ok {
				require.Equal(t, "valkey", read.Spec.Ports[0].TargetPort.StrVal)
			}
		})
	}
}

// TestReads: the read Service leads to the pods of replicas, and where there are none to
// the masters' servers, all but one of which are replicas. `helm test` reads there.
func TestReads(t *testing.T) {
	t.Parallel()
	for values, want := range map[string]struct {
		component string
		tested    bool
	}{
		"{}":                         {"replica", true},
		"replica: {replicaCount: 0}": {"replica", false},
		"failover: {enabled: false}": {"replica", true},
		"{sentinel: {enabled: true}, master: {replicaCount: 3}}":                                                        {"replica", true},
		"{sentinel: {enabled: true}, master: {replicaCount: 3}, replica: {replicaCount: 0}}":                            {"master", true},
		"{sentinel: {enabled: true}, master: {replicaCount: 2}, replica: {replicaCount: 0, service: {type: NodePort}}}": {"master", true},
	} {
		t.Run(values, func(t *testing.T) {
			t.Parallel()
			all := rendering{values: values}.objects(t)
			requireSound(t, all)
			service := get[*core.Service](t, all, "rel-valkey-replica")
			require.Equal(t, want.component, service.Spec.Selector["app.kubernetes.io/component"])
			require.Equal(t, "valkey", service.Spec.Ports[0].TargetPort.StrVal)
			require.Equal(t, "replica", service.Labels["app.kubernetes.io/component"])
			headless := get[*core.Service](t, all, "rel-valkey-replica-headless")
			require.Equal(t, "replica", headless.Spec.Selector["app.kubernetes.io/component"], "names of pods are no choice")
			command := get[*core.Pod](t, all, "rel-valkey-test").Spec.Containers[0].Command
			require.Equal(t, want.tested, slices.Contains(command, "--read"))
		})
	}
}

// TestUpgradeToTheWriteEndpoint: a pod from before the write endpoint gets no client
// that it cannot serve.
func TestUpgradeToTheWriteEndpoint(t *testing.T) {
	t.Parallel()
	before := rendering{values: "master: {service: {routing: direct}}"}.objects(t)
	after := rendering{}.objects(t)
	write := labels.SelectorFromSet(get[*core.Service](t, after, "rel-valkey-master").Spec.Selector)
	for _, role := range []string{"master", "replica"} {
		old, young := statefulSet(t, before, role), statefulSet(t, after, role)
		require.Equal(t, old.Spec.Selector, young.Spec.Selector)
		require.False(t, write.Matches(labels.Set(old.Spec.Template.Labels)))
		require.True(t, write.Matches(labels.Set(young.Spec.Template.Labels)))
	}
}

// TestReusedValues: with `--reuse-values` an upgrade has the values of the release
// before, in which all new ones are missing.
func TestReusedValues(t *testing.T) {
	t.Parallel()
	const missing = `
proxy: null
failover: null
durability: null
timeouts: null
minReplicasToWrite: null
containerPorts: {proxy: null, sentinel: null}
master: {failback: null, service: {routing: null}}
replica: {lastResort: null}
sentinel: {replicaCount: null, announceHostnames: null, service: null, persistence: null, pdb: null, serviceAccount: null, podSecurityContext: null}
`
	forEachHelm(t, func(t *testing.T, helm string) {
		requireText(t, normal(rendering{helm: helm}.manifests(t)), normal(rendering{helm: helm, values: missing}.manifests(t)), "not the defaults")
	})
}

// TestMastershipEnvironment: what the entrypoint is told, and nothing that has no
// effect. An empty value: the variable is not there.
func TestMastershipEnvironment(t *testing.T) {
	t.Parallel()
	defaults := map[string]string{
		"PROXY_ADDRESS": ":6380", "PROXY_HOLD_TIMEOUT": "", "PROXY_MAX_CONNECTIONS": "", "PROXY_MAX_STALENESS": "",
		"DURABILITY": "", "DURABILITY_TIMEOUT": "", "FAILBACK": "", "FAILBACK_AFTER": "",
		"FAILOVER": "true", "FAILOVER_POLICY": "", "MIN_REPLICAS_TO_WRITE": "", "EMPTY_MASTER": "", "GRACE_PERIOD": "600s",
	}
	without := map[string]string{"PROXY_ADDRESS": "", "FAILOVER": "", "GRACE_PERIOD": "60s"}
	for name, c := range map[string]struct {
		values string
		want   map[string]string // other than the defaults
	}{
		"defaults":   {"{}", nil},
		"direct":     {"{master: {service: {routing: direct}, failback: never}, timeouts: {durability: 9s}}", without},
		"standalone": {"architecture: standalone", without},
		"the proxy": {"{containerPorts: {proxy: 7000}, timeouts: {hold: 1m}, proxy: {maxConnections: 1000000}}",
			map[string]string{"PROXY_ADDRESS": ":7000", "PROXY_HOLD_TIMEOUT": "1m", "PROXY_MAX_CONNECTIONS": "1000000"}},
		"reads":          {"proxy: {readFrom: replica}", map[string]string{"PROXY_MAX_STALENESS": "3s"}},
		"failback later": {"timeouts: {failback: 5m}", map[string]string{"FAILBACK_AFTER": "5m"}},
		"failback":       {"{master: {failback: never}, timeouts: {failback: 5m}}", map[string]string{"FAILBACK": "never"}},
		"durability": {"{durability: replicated, timeouts: {durability: 1s}, minReplicasToWrite: 2}",
			map[string]string{"DURABILITY": "replicated", "DURABILITY_TIMEOUT": "1s", "MIN_REPLICAS_TO_WRITE": "2"}},
		"a fixed master":     {"failover: {enabled: false, policy: available}", map[string]string{"EMPTY_MASTER": "start", "FAILOVER": ""}},
		"before a promotion": {"externalMaster: {host: old}", map[string]string{"FAILOVER": ""}},
		"without volumes": {"{failover: {policy: available}, master: {persistence: {enabled: false}}}",
			map[string]string{"FAILOVER_POLICY": "available", "FAILBACK": "never"}},
		"a fixed master without a volume": {"{failover: {enabled: false}, master: {persistence: {enabled: false}}}",
			map[string]string{"FAILOVER": ""}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := rendering{values: c.values}.objects(t)
			requireSound(t, all)
			for _, o := range all {
				set, ok := o.(*apps.StatefulSet)
				if !ok {
					continue
				}
				env := environment(server(t, set))
				for variable, want := range defaults {
					if other, ok := c.want[variable]; ok {
						want = other
					}
					require.Equal(t, want, env["ENTRYPOINT_"+variable], "%s of %s", variable, set.Name)
				}
			}
		})
	}
}

// TestPriority: replicas' pods are told that they are master only where nobody else can
// be, and only where somebody is elected.
func TestPriority(t *testing.T) {
	t.Parallel()
	for values, want := range map[string]bool{
		"replica: {lastResort: true}":                                                         true,
		"{replica: {lastResort: true}, failover: {enabled: false}}":                           false,
		"{replica: {lastResort: true}, sentinel: {enabled: true}, master: {replicaCount: 3}}": true,
		"replica: {lastResort: null}":                                                         false,
		"{}":                                                                                  false,
	} {
		t.Run(values, func(t *testing.T) {
			t.Parallel()
			all := rendering{values: values}.objects(t)
			requireSound(t, all)
			for _, o := range all {
				if set, ok := o.(*apps.StatefulSet); ok {
					got, there := environment(server(t, set))["ENTRYPOINT_PRIORITY"]
					require.Equal(t, want && set.Name == "rel-valkey-replica", there, set.Name)
					require.Equal(t, there, got == "0", set.Name)
				}
			}
		})
	}
}

// TestGracePeriod: the same in the pod and in what the entrypoint is told.
func TestGracePeriod(t *testing.T) {
	t.Parallel()
	for values, want := range map[string]map[string]int64{
		"{}": {"master": 600, "replica": 600},
		"{master: {terminationGracePeriodSeconds: null}, replica: {terminationGracePeriodSeconds: ''}}": {"master": 600, "replica": 600},
		"{master: {terminationGracePeriodSeconds: 65}, replica: {terminationGracePeriodSeconds: 900}}":  {"master": 65, "replica": 900},
		"timeouts: {hold: 1h1m1.5s}":           {"master": 3699, "replica": 3699},
		"{proxy: null, failover: null}":        {"master": 600, "replica": 600},
		"failover: {enabled: false}":           {"master": 600, "replica": 600},
		"replica: {replicaCount: 0}":           {"master": 600, "replica": 600},
		"master: {service: {routing: direct}}": {"master": 60, "replica": 60},
		"architecture: standalone":             {"master": 60},
		"{architecture: standalone, master: {terminationGracePeriodSeconds: 20}, replica: {terminationGracePeriodSeconds: 1}}": {"master": 20},
	} {
		t.Run(values, func(t *testing.T) {
			t.Parallel()
			all := rendering{values: values}.objects(t)
			for role, seconds := range want {
				set := statefulSet(t, all, role)
				require.Equal(t, seconds, *set.Spec.Template.Spec.TerminationGracePeriodSeconds, role)
				read := settingsOf(t, set)
				require.Equal(t, float64(seconds), read.GracePeriod.Seconds(), role)
			}
		})
	}
}

// TestGracePeriodSaysWhy: the message has the number and its parts.
func TestGracePeriodSaysWhy(t *testing.T) {
	t.Parallel()
	for values, want := range map[string]string{
		"replica: {terminationGracePeriodSeconds: 41}":                            "replica.terminationGracePeriodSeconds: a stop needs 42 seconds, not 41: 15 to hand over, 2 until clients find other pods, 5 for what they began (timeouts.hold), 15 to save and 5 to spare (fix: ",
		"master: {terminationGracePeriodSeconds: 29, service: {routing: direct}}": "master.terminationGracePeriodSeconds: a stop needs 30 seconds, not 29: 10 for replicas to catch up, 15 to save and 5 to spare (fix: ",
		"{architecture: standalone, master: {terminationGracePeriodSeconds: 0}}":  "master.terminationGracePeriodSeconds: a stop needs 20 seconds, not 0: 15 to save and 5 to spare (fix: ",
	} {
		_, err := rendering{values: values}.try(t)
		require.ErrorContains(t, err, want)
	}
}

// TestEntrypointUnderstands gives what the example values render to the entrypoint:
// it knows every variable and takes every value.
func TestEntrypointUnderstands(t *testing.T) {
	t.Parallel()
	for _, file := range valuesFiles(t) {
		t.Run(caseName(file), func(t *testing.T) {
			for _, o := range (rendering{files: []string{file}}).objects(t) {
				if set, ok := o.(*apps.StatefulSet); ok {
					s := settingsOf(t, set)
					role := set.Labels["app.kubernetes.io/component"]
					if role == "cluster" {
						role = settings.Shard
					}
					require.Equal(t, role, s.Role)
				}
			}
		})
	}
}

// TestLeastDurations: what rule VK127 lets pass, the entrypoint takes.
func TestLeastDurations(t *testing.T) {
	t.Parallel()
	for _, values := range []string{
		"{timeouts: {replicaLag: 1s, missingPods: 0s, hold: 100ms, staleReads: 100ms, failback: 0s}, proxy: {readFrom: replica, maxConnections: 1}}",
		"{durability: replicated, timeouts: {durability: 10ms}}",
	} {
		all := rendering{values: values}.objects(t)
		settingsOf(t, master(t, all))
		settingsOf(t, replica(t, all))
	}
}

// settingsOf reads the settings of a pod of the StatefulSet as its entrypoint does. The files that
// they name are on the pod's volumes.
func settingsOf(t *testing.T, set *apps.StatefulSet) settings.Settings {
	t.Helper()
	files, err := filepath.Glob("../../entrypoint/settings/*.go")
	require.NoError(t, err)
	var source strings.Builder
	for _, file := range files {
		if !strings.HasSuffix(file, "_test.go") {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			source.Write(text)
		}
	}
	// Not t.TempDir, which puts the test's name into the path: the entrypoint splits
	// lists of files at commas.
	dir, err := os.MkdirTemp("", "files")
	require.NoError(t, err)
	defer os.RemoveAll(dir)
	authority := certstest.New("authority")
	cert, key := authority.Pair("valkey", time.Hour)
	contents := map[string][]byte{"TLS_CERT_FILE": cert, "TLS_KEY_FILE": key, "TLS_CA_FILE": authority.PEM, "EXTERNAL_CA_FILE": authority.PEM}
	container := server(t, set)
	var environ []string
	for _, v := range container.Env {
		name, ours := strings.CutPrefix(v.Name, "ENTRYPOINT_")
		if !ours {
			continue
		}
		require.Contains(t, source.String(), `"`+name+`"`, "the entrypoint does not know %s", v.Name)
		value := v.Value
		switch {
		case name == "POD_IP":
			value = "192.0.2.1"
		case v.ValueFrom != nil:
			value = set.Name + "-0"
		case strings.HasSuffix(name, "_FILE"), strings.HasSuffix(name, "_FILES"):
			var paths []string
			for path := range strings.SplitSeq(value, ",") {
				require.True(t, slices.ContainsFunc(container.VolumeMounts, func(m core.VolumeMount) bool {
					return strings.HasPrefix(path, m.MountPath+"/")
				}), "%s names %s, which is on no volume", v.Name, path)
				content := contents[name]
				if content == nil {
					content = []byte("secret\n")
				}
				path = filepath.Join(dir, path)
				require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
				require.NoError(t, os.WriteFile(path, content, 0o600))
				paths = append(paths, path)
			}
			value = strings.Join(paths, ",")
		}
		environ = append(environ, v.Name+"="+value)
	}
	s, err := settings.Read(environ)
	require.NoError(t, err)
	return s
}
