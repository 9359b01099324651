//go:build render

package render

import (
	"testing"

	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
)

const (
	prepared = "{cluster: {grow: true}, tls: {enabled: true, existingSecret: own}}"
	switched = "{cluster: {grow: true}, tls: {enabled: true, existingSecret: own}, architecture: cluster}"
)

// Neither upgrade restarts a pod, and clients get the new pods with the second one.
func TestGrowth(t *testing.T) {
	t.Parallel()
	forEachHelm(t, func(t *testing.T, helm string) {
		render := func(values string) objects { return rendering{helm: helm, values: values}.objects(t) }
		before, first, second := render("tls: {enabled: true, existingSecret: own}"), render(prepared), render(switched)
		require.Equal(t, template(t, master(t, before)), template(t, master(t, first)))
		require.Equal(t, template(t, replica(t, before)), template(t, replica(t, first)))
		require.Equal(t, template(t, shard(t, first, "0")), template(t, shard(t, second, "0")))
		requireReferences(t, first)
		requireSound(t, second)

		serves := func(all objects, set *apps.StatefulSet) bool {
			return labels.SelectorFromSet(get[*core.Service](t, all, "rel-valkey-master").Spec.Selector).Matches(labels.Set(set.Spec.Template.Labels))
		}
		require.True(t, serves(first, master(t, first)) && serves(first, replica(t, first)))
		require.False(t, serves(first, shard(t, first, "1")))
		require.True(t, serves(second, shard(t, first, "1")))

		growth := func(all objects, name string) string { return get[*core.ConfigMap](t, all, name).Data["growth"] }
		require.Regexp(t, `^rel-valkey-shard-0-0\.rel-valkey-cluster-headless\S+\nrel-valkey-shard-0-1\S+\n$`, growth(first, "rel-valkey-topology"))
		require.Regexp(t, `^rel-valkey-master-0\S+\n(rel-valkey-replica-\S+\n){2}$`, growth(first, "rel-valkey-shards"))
		require.Contains(t, get[*core.ConfigMap](t, second, "rel-valkey-shards").Data, "growth")
		require.Empty(t, growth(second, "rel-valkey-shards"))
	})
}

func TestGrowthWaitsForTheFirstShard(t *testing.T) {
	t.Parallel()
	refused := []string{"VK316"}
	for _, c := range []struct {
		old, new string
		ready    int32
		want     []string
	}{{prepared, switched, 1, refused}, {prepared, switched, 2, nil}, {switched, prepared, 2, refused}, {switched, prepared, 0, nil}} {
		all := rendering{values: c.old}.objects(t)
		shard(t, all, "0").Status.ReadyReplicas = c.ready
		var there []runtime.Object
		for _, o := range all {
			there = append(there, o)
		}
		require.Equal(t, c.want, byChart(t, there, c.new), "%+v", c)
	}
}

func TestGrowthChecksTheValuesOfShards(t *testing.T) {
	t.Parallel()
	_, err := rendering{values: "{cluster: {grow: true}, proxy: {readFrom: replica}}"}.try(t)
	require.ErrorContains(t, err, "[VK184]")
}
