//go:build render

package render

import (
	"crypto/tls"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	apps "k8s.io/api/apps/v1"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	network "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/scheme"
)

func shard(t *testing.T, all objects, name string) *apps.StatefulSet {
	t.Helper()
	return get[*apps.StatefulSet](t, all, "rel-valkey-shard-"+name)
}

// Each shard has pods of its own, which know those of all shards.
func TestShards(t *testing.T) {
	t.Parallel()
	forEachHelm(t, func(t *testing.T, helm string) {
		all := rendering{helm: helm, values: "{architecture: cluster, clusterDomain: example.org}"}.objects(t)
		requireSound(t, all)
		require.Equal(t, []string{
			"ConfigMap rel-valkey-configuration", "ConfigMap rel-valkey-shards", "NetworkPolicy rel-valkey", "NetworkPolicy rel-valkey-tasks", "Pod rel-valkey-test",
			"PodDisruptionBudget rel-valkey-shard-0", "PodDisruptionBudget rel-valkey-shard-1", "PodDisruptionBudget rel-valkey-shard-2",
			"Secret rel-valkey", "Secret rel-valkey-data-location", "Secret rel-valkey-key", "Service rel-valkey-cluster", "Service rel-valkey-cluster-headless", "Service rel-valkey-master",
			"ServiceAccount rel-valkey", "ServiceAccount rel-valkey-key", "StatefulSet rel-valkey-shard-0", "StatefulSet rel-valkey-shard-1", "StatefulSet rel-valkey-shard-2",
		}, names(all))
		require.Equal(t, `rel-valkey-shard-0-0.rel-valkey-cluster-headless.space.svc.example.org
rel-valkey-shard-0-1.rel-valkey-cluster-headless.space.svc.example.org
rel-valkey-shard-1-0.rel-valkey-cluster-headless.space.svc.example.org
rel-valkey-shard-1-1.rel-valkey-cluster-headless.space.svc.example.org
rel-valkey-shard-2-0.rel-valkey-cluster-headless.space.svc.example.org
rel-valkey-shard-2-1.rel-valkey-cluster-headless.space.svc.example.org
`, get[*core.ConfigMap](t, all, "rel-valkey-shards").Data["peers"])
		env := environment(server(t, shard(t, all, "1")))
		for name, want := range map[string]string{
			"ROLE": "shard", "MASTER": "rel-valkey-shard-1-0.rel-valkey-cluster-headless.space.svc.example.org",
			"PEER_SERVICES": "rel-valkey-cluster-headless.space.svc.example.org", "FAILOVER": "true", "PROXY_ADDRESS": ":6380",
			"DATA_VOLUME": "true", "REPLICA_VOLUMES": "true", "PERSISTENCE": "aof", "FAILBACK": "", "ANNOUNCE_HOST": "",
		} {
			require.Equal(t, want, env["ENTRYPOINT_"+name], name)
		}
		command := strings.Join(get[*core.Pod](t, all, "rel-valkey-test").Spec.Containers[0].Command, " ")
		require.Contains(t, command, "verify --write rel-valkey-master.space.svc.example.org:6379 --cluster-id")
	})
}

func TestShardsWithoutVolumes(t *testing.T) {
	t.Parallel()
	all := rendering{helm: "helm3", values: "{architecture: cluster, cluster: {persistence: {enabled: false}}}"}.objects(t)
	set := shard(t, all, "0")
	require.Equal(t, "8Gi", dataVolume(t, set))
	s := settingsOf(t, set)
	require.Equal(t, []any{false, false, "none", "never"}, []any{s.Data.Volume, s.Data.ReplicaVolumes, s.Data.Persistence, s.Election.Failback})
}

// Other numbers of shards and replicas change no existing pod, nor its volume's claim, which
// Kubernetes would refuse.
func TestShardsGrowWithoutRestarts(t *testing.T) {
	t.Parallel()
	specs := func(values string) map[string]string {
		out := map[string]string{}
		for _, o := range (rendering{helm: "helm3", values: "{auth: {existingSecret: own}, architecture: cluster" + values + "}"}).objects(t) {
			if set, ok := o.(*apps.StatefulSet); ok {
				set.Spec.Replicas = nil
				data, err := json.Marshal(set.Spec)
				require.NoError(t, err)
				out[set.Name] = string(data)
			}
		}
		return out
	}
	before := specs("")
	require.Len(t, before, 3)
	after := specs(", cluster: {shards: 12, replicasPerShard: 2}")
	require.Len(t, after, 12)
	maps.DeleteFunc(after, func(name, _ string) bool { return before[name] == "" })
	require.Equal(t, before, after)
	require.NotEqual(t, before, specs(", resources: {limits: {cpu: 1}}"))
}

// Before shards are removed, a Job empties them. It exists in no other upgrade.
func TestShardsAreEmptied(t *testing.T) {
	t.Parallel()
	chart, err := loader.LoadDir(chartDir)
	require.NoError(t, err)
	there := get[*apps.StatefulSet](t, rendering{values: "{architecture: cluster, cluster: {shards: 5}}"}.objects(t), "rel-valkey-shard-4")
	render := func(shards int, upgrade bool) string {
		values := map[string]any{"architecture": "cluster", "cluster": map[string]any{"shards": shards}}
		options := chartutil.ReleaseOptions{Name: "rel", Namespace: namespace, IsUpgrade: upgrade, IsInstall: !upgrade}
		input, err := chartutil.ToRenderValues(chart, values, options, chartutil.DefaultCapabilities)
		require.NoError(t, err)
		out, err := engine.RenderWithClientProvider(chart, input, cluster{fake.NewSimpleDynamicClient(scheme.Scheme, there.DeepCopy())})
		require.NoError(t, err)
		return out["valkey/templates/cluster-shrink-job.yaml"]
	}
	for _, shards := range []int{5, 6} {
		require.Empty(t, strings.TrimSpace(render(shards, true)), shards)
	}
	require.Empty(t, strings.TrimSpace(render(4, false)), "there is nothing yet")
	job := get[*batch.Job](t, decode(t, render(4, true)), "rel-valkey-shrink")
	require.Equal(t, "pre-upgrade", job.Annotations["helm.sh/hook"])
	pod := job.Spec.Template
	require.Equal(t, "/entrypoint shrink --shards 4 --pods rel-valkey-cluster-headless.space.svc.cluster.local --port 9122 --cluster-id space/rel-valkey --release-key-file /run/secrets/valkey/key",
		strings.Join(pod.Spec.Containers[0].Command, " "))

	all := rendering{values: "{architecture: cluster}"}.objects(t)
	for _, o := range all {
		if service, ok := o.(*core.Service); ok {
			require.False(t, selects(service.Spec.Selector, pod.Labels), "%s leads to it", service.Name)
		}
	}
	require.True(t, selector(t, &get[*network.NetworkPolicy](t, all, "rel-valkey-tasks").Spec.PodSelector).Matches(labels.Set(pod.Labels)))
	for _, rule := range get[*network.NetworkPolicy](t, all, "rel-valkey").Spec.Ingress {
		if rule.Ports[0].Port.IntVal == 9122 {
			require.True(t, slices.ContainsFunc(rule.From, func(p network.NetworkPolicyPeer) bool {
				return len(p.PodSelector.MatchExpressions) == 0 && selects(p.PodSelector.MatchLabels, pod.Labels)
			}), "it can't reach the pods")
			return
		}
	}
	require.Fail(t, "no rule for the control port")
}

func selects(selector, labels map[string]string) bool {
	for name, value := range selector {
		if labels[name] != value {
			return false
		}
	}
	return true
}

// What is for masters and replicas elsewhere has no effect, and a setting for all pods is the same as
// one below cluster.
func TestSettingsOfShards(t *testing.T) {
	t.Parallel()
	const base = "{architecture: cluster, auth: {existingSecret: own}"
	want := rendering{helm: "helm4", values: base + "}"}.manifests(t)
	others := `master: {persistenceMode: rdb, failback: never, persistence: {enabled: false}, resources: {limits: {cpu: 1}}, service: {type: NodePort, ports: {valkey: 1}}, serviceAccount: {create: true}}, replica: {replicaCount: 5, lastResort: true, persistenceMode: rdb, persistence: {enabled: true}, service: {type: NodePort}, serviceAccount: {create: true}}`
	requireText(t, want, rendering{helm: "helm4", values: base + ", " + others + "}"}.manifests(t), "it has an effect")
	for key, value := range shared {
		require.NotEqual(t, want, rendering{helm: "helm4", values: base + ", " + key + ": " + value + "}"}.manifests(t), key)
	}
	got := rendering{helm: "helm4", values: base + ", " + all() + "}"}.manifests(t)
	requireText(t, got, rendering{helm: "helm4", values: base + ", cluster: {" + all() + "}}"}.manifests(t), "a setting for all pods")
}

// Clients that follow redirects compare names with the certificate. The bus is for the pods alone.
func TestShardsWithTLS(t *testing.T) {
	t.Parallel()
	all := rendering{helm: "helm4", values: "{architecture: cluster, tls: {enabled: true, autoGenerated: true}, containerPorts: {bus: 17000}}"}.objects(t)
	requireSound(t, all)
	set := shard(t, all, "2")
	require.Equal(t, "$(ENTRYPOINT_POD_NAME).rel-valkey-cluster-headless.space.svc.cluster.local", environment(server(t, set))["ENTRYPOINT_ANNOUNCE_HOST"])
	data := get[*core.Secret](t, all, certificateSecret(t, set.Spec.Template.Spec)).Data
	certificate, err := tls.X509KeyPair(data["tls.crt"], data["tls.key"])
	require.NoError(t, err)
	for _, name := range []string{"rel-valkey-master.space", "rel-valkey-cluster.space.svc", "rel-valkey-shard-2-1.rel-valkey-cluster-headless.space.svc.cluster.local"} {
		require.NoError(t, certificate.Leaf.VerifyHostname(name))
	}
	for _, rule := range get[*network.NetworkPolicy](t, all, "rel-valkey").Spec.Ingress {
		if slices.ContainsFunc(rule.Ports, func(p network.NetworkPolicyPort) bool { return p.Port.IntVal == 17000 }) {
			for _, from := range rule.From {
				require.Nil(t, from.NamespaceSelector)
			}
			require.NotEmpty(t, rule.From)
			return
		}
	}
	require.Fail(t, "no rule lets the pods reach the bus")
}
