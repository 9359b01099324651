//go:build render

package render

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
	"github.com/helm-valkey/helm-valkey/plugin/upgrade"
)

// upgraded renders values as "helm upgrade" does, with what the cluster holds.
func upgraded(t *testing.T, there []runtime.Object, values string) (map[string]string, error) {
	t.Helper()
	chart, err := loader.LoadDir(chartDir)
	require.NoError(t, err)
	given := map[string]any{}
	require.NoError(t, yaml.Unmarshal([]byte(values), &given))
	input, err := chartutil.ToRenderValues(chart, given, chartutil.ReleaseOptions{Name: "rel", Namespace: namespace, IsUpgrade: true}, chartutil.DefaultCapabilities)
	require.NoError(t, err)
	return engine.RenderWithClientProvider(chart, input, cluster{fake.NewSimpleDynamicClient(scheme.Scheme, there...)})
}

var ruleID = regexp.MustCompile(`\[(VK\d+)\]`)

// byChart returns the rules by which the chart refuses an upgrade.
func byChart(t *testing.T, there []runtime.Object, values string) []string {
	t.Helper()
	_, err := upgraded(t, there, values)
	if err == nil {
		return nil
	}
	require.ErrorContains(t, err, "this upgrade is refused, and nothing has changed")
	var found []string
	for _, match := range ruleID.FindAllStringSubmatch(err.Error(), -1) {
		found = append(found, match[1])
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// byPlugin returns the errors of "helm valkey diff-check".
func byPlugin(t *testing.T, old, current string) []string {
	t.Helper()
	var u upgrade.Upgrade
	var err error
	u.Old, err = ours.Read(strings.NewReader(old))
	require.NoError(t, err)
	u.New, err = ours.Read(strings.NewReader(current))
	require.NoError(t, err)
	all, err := u.Check()
	require.NoError(t, err)
	var found []string
	for _, f := range all {
		if f.Severity == finding.Error {
			found = append(found, f.RuleID)
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// No change of values leaves data behind without a word. The chart, where Helm lets it look into the cluster, and
// "helm valkey diff-check" judge alike.
func TestUpgradesThatLeaveDataBehind(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, old, new string
		want           []string
	}{
		{"the same values", "{}", "{}", nil},
		{"the same shards", "architecture: cluster", "architecture: cluster", nil},
		{"shards", "{}", "architecture: cluster", []string{"VK306"}},
		{"shards after a server alone", "architecture: standalone", "architecture: cluster", []string{"VK306"}},
		{"shards while the release hibernates", "hibernate: true", "architecture: cluster", []string{"VK306"}},
		{"shards are prepared", "{}", "cluster: {grow: true}", nil},
		{"prepared shards are removed", "cluster: {grow: true}", "{}", nil},
		{"shards are prepared under another name", "{}", "{cluster: {grow: true}, fullnameOverride: shop}", []string{"VK306"}},
		{"both steps to shards at once", "{}", "{architecture: cluster, cluster: {grow: true}}", []string{"VK306"}},
		{"no shards", "architecture: cluster", "{}", []string{"VK306"}},
		{"another name", "{}", "fullnameOverride: shop", []string{"VK306"}},
		{"another name of the chart", "{}", "nameOverride: shop", []string{"VK306"}},
		{"another name of shards", "architecture: cluster", "{architecture: cluster, fullnameOverride: shop}", []string{"VK306"}},
		{"another namespace", "{}", "namespaceOverride: shop", []string{"VK306"}},
		{"back from another namespace", "namespaceOverride: shop", "{}", []string{"VK306"}},
		{"another selector", "fullnameOverride: shop", "{fullnameOverride: shop, nameOverride: shop}", []string{"VK301", "VK302"}},
		{"replicas", "architecture: standalone", "{}", nil},
		{"no replicas", "{}", "replica: {replicaCount: 0}", nil},
		{"a server alone", "{}", "architecture: standalone", []string{"VK304"}},
		{"a server alone, after its replicas", "replica: {replicaCount: 0}", "architecture: standalone", nil},
		{"fewer masters", "{sentinel: {enabled: true}, master: {replicaCount: 3}}", "{sentinel: {enabled: true}}", nil},
		{"larger volumes", "{}", "persistence: {size: 20Gi}", []string{"VK302"}},
		{"the same size in other words", "{}", "persistence: {size: 8192Mi}", nil},
		{"smaller volumes", "{}", "persistence: {size: 4Gi}", []string{"VK303"}},
		{"other storage", "{}", "persistence: {storageClass: fast}", []string{"VK302"}},
		{"contents for the volume", "{}", "master: {persistence: {dataSource: {kind: VolumeSnapshot, name: a, apiGroup: snapshot.storage.k8s.io}}}", []string{"VK302"}},
		{"volumes for replicas", "{}", "replica: {persistence: {enabled: true}}", []string{"VK302"}},
		{"no volume, with replicas", "{}", "master: {persistence: {enabled: false}}", []string{"VK302"}},
		{"no volume, alone", "architecture: standalone", "{architecture: standalone, master: {persistence: {enabled: false}}}", []string{"VK302", "VK304"}},
		{"a first volume, alone", "{architecture: standalone, master: {persistence: {enabled: false}}}", "architecture: standalone", []string{"VK302", "VK304"}},
		{"a first volume, with replicas", "master: {persistence: {enabled: false}}", "{}", []string{"VK302"}},
		{"another claim, with replicas", "master: {persistence: {existingClaim: a}}", "master: {persistence: {existingClaim: b}}", nil},
		{"another claim, alone", "{architecture: standalone, master: {persistence: {existingClaim: a}}}", "{architecture: standalone, master: {persistence: {existingClaim: b}}}", []string{"VK304"}},
		{"no claim any more, alone", "{architecture: standalone, master: {persistence: {existingClaim: a}}}", "{architecture: standalone, master: {persistence: {enabled: false}}}", []string{"VK304"}},
		{"the last replica of a master in memory", "master: {persistence: {enabled: false}}", "{master: {persistence: {enabled: false}}, replica: {replicaCount: 0}}", nil},
		{"and other pods", "master: {persistence: {enabled: false}}", "{master: {persistence: {enabled: false}, podAnnotations: {a: b}}, replica: {replicaCount: 0}}", []string{"VK304"}},
		{"and other limits", "master: {persistence: {enabled: false}}", "{master: {persistence: {enabled: false}, resources: {limits: {memory: 1Gi}}}, replica: {replicaCount: 0}}", []string{"VK304"}},
		{"the last replicas of shards in memory, and other pods", "{architecture: cluster, cluster: {persistence: {enabled: false}}}",
			"{architecture: cluster, cluster: {persistence: {enabled: false}, replicasPerShard: 0}, podAnnotations: {a: b}}", []string{"VK304"}},
		{"hibernation", "{}", "hibernate: true", nil},
		{"hibernation in memory", "master: {persistence: {enabled: false}}", "{master: {persistence: {enabled: false}}, hibernate: true}", []string{"VK304"}},
		{"hibernation with volumes of replicas", "{master: {persistence: {enabled: false}}, replica: {persistence: {enabled: true}}}",
			"{master: {persistence: {enabled: false}}, replica: {persistence: {enabled: true}}, hibernate: true}", nil},
		{"hibernation of shards in memory", "{architecture: cluster, cluster: {persistence: {enabled: false}}}", "{architecture: cluster, cluster: {persistence: {enabled: false}}, hibernate: true}", []string{"VK304"}},
		{"nothing on disk from now on", "{}", "persistenceMode: none", nil},
		{"larger volumes of Sentinels", "sentinel: {enabled: true, persistence: {enabled: true}}", "sentinel: {enabled: true, persistence: {enabled: true, size: 1Gi}}", []string{"VK302"}},
		{"other pods", "{}", "{podAnnotations: {a: b}, resources: {limits: {memory: 1Gi}}, commonLabels: {a: b}}", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			old, current := rendering{values: c.old}.manifests(t), rendering{values: c.new}.manifests(t)
			var there, abandoned []runtime.Object
			for _, o := range decode(t, old) {
				there = append(there, o)
				if !strings.HasPrefix(o.GetName(), "rel-valkey-data-location") {
					abandoned = append(abandoned, o)
				}
			}
			require.Equal(t, c.want, byChart(t, there, c.new))
			require.Equal(t, c.want, byPlugin(t, old, current))
			for _, rule := range byChart(t, abandoned, c.new) {
				require.NotContains(t, []string{"VK304", "VK306"}, rule, "the Secret was deleted to go on without the data")
			}
		})
	}
}

// Fields that only the cluster has are no changes: a post-renderer adds them to each upgrade. The same holds for sizes that
// "helm valkey resize" has changed already.
func TestOnlyValuesAreRefused(t *testing.T) {
	t.Parallel()
	patched := func(size string) []runtime.Object {
		var there []runtime.Object
		for _, o := range (rendering{}).objects(t) {
			if set, ok := o.(*apps.StatefulSet); ok {
				set.Spec.Selector.MatchLabels["team"] = "a"
				set.Spec.PodManagementPolicy = "OrderedReady"
				for i := range set.Spec.VolumeClaimTemplates {
					claim := &set.Spec.VolumeClaimTemplates[i]
					claim.Labels["team"] = "a"
					claim.Spec.StorageClassName = &size
					claim.Spec.Resources.Requests[core.ResourceStorage] = resource.MustParse(size)
				}
			}
			there = append(there, o)
		}
		return there
	}
	require.Empty(t, byChart(t, patched("20Gi"), "resources: {limits: {memory: 1Gi}}"))
	require.Equal(t, []string{"VK303"}, byChart(t, patched("20Gi"), "persistence: {size: 10Gi}"))
	require.Empty(t, byChart(t, patched("20Gi"), "persistence: {size: 20Gi}"))
}

// Somebody has recreated only one of the shards.
func TestOtherShardsAreChecked(t *testing.T) {
	t.Parallel()
	var there []runtime.Object
	for _, o := range (rendering{values: "architecture: cluster"}).objects(t) {
		if set, ok := o.(*apps.StatefulSet); !ok || set.Name != "rel-valkey-shard-0" {
			there = append(there, o)
		}
	}
	const values = "{architecture: cluster, persistence: {storageClass: fast}}"
	require.Equal(t, []string{"VK302"}, byChart(t, there, values))
	_, err := upgraded(t, there, values)
	require.ErrorContains(t, err, "delete statefulset --selector app.kubernetes.io/component=cluster,helm-valkey.github.io/fullname=rel-valkey --cascade=orphan")
}

// A refusal says where the data is, and what to do.
func TestRefusalSaysWhatToDo(t *testing.T) {
	t.Parallel()
	var there []runtime.Object
	for _, o := range (rendering{}).objects(t) {
		there = append(there, o)
	}
	for values, want := range map[string][]string{
		"architecture: cluster":     {"the data of this release is in space/rel-valkey-master", "kubectl --namespace space delete secret rel-valkey-data-location"},
		"persistence: {size: 20Gi}": {"helm valkey resize rel 20Gi --namespace space"},
	} {
		_, err := upgraded(t, there, values)
		for _, text := range want {
			require.ErrorContains(t, err, text)
		}
	}
}
