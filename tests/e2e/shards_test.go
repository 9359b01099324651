//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/e2e/cluster"
)

// Three shards of two pods: applications write through the write Service, which knows where each key
// belongs, and as clients of the cluster.
func TestShards(t *testing.T) {
	t.Parallel()
	r := cluster.New(t, "shards", cluster.Helm4, cluster.Newest(t, "valkey"))
	r.Install(nil)
	larger := values{"architecture": "cluster", "persistence": values{"size": "9Gi"}}
	life(t, r, []part{
		{"one master grows into shards", func(t *testing.T, r *cluster.Release) {
			stopped(r, func() {
				require.Contains(t, r.CheckShards(), "Nothing of that would fail")
				r.Upgrade(values{"cluster": values{"grow": true}})
				r.Upgrade(values{"architecture": "cluster", "cluster": values{"grow": true}})
				r.WaitShare(2)
			})
			r.Upgrade(values{"architecture": "cluster"})
			r.WaitWell()
		}},
		{"all StatefulSets are restarted at once", func(_ *testing.T, r *cluster.Release) {
			through, direct := r.StartLoad(r.Clients("node2")), r.StartLoad(r.Direct(r.Clients("node1")))
			through.WaitWrites(enoughWrites)
			direct.WaitWrites(enoughWrites)
			r.Restart()
			through.WaitWrites(enoughWrites)
			direct.WaitWrites(enoughWrites)
			r.RequireUnnoticed(through.Stop())
			r.RequireAllKept(direct.Stop())
		}},
		{"all volumes are enlarged", func(t *testing.T, r *cluster.Release) {
			enlarged(t, r, "9Gi", func() values { return larger })
		}},
		{"a master's server is killed", func(_ *testing.T, r *cluster.Release) { shardCrashes(r, r.KillServer) }},
		{"a master's pod is deleted by force", func(_ *testing.T, r *cluster.Release) {
			shardCrashes(r, func(master string) { r.WaitReplaced(master, r.Delete(master, cluster.ByForce)) })
		}},
		{"a shard is added, and removed", func(t *testing.T, r *cluster.Release) {
			stopped(r, func() {
				r.Upgrade(cluster.Merge(larger, values{"cluster": values{"shards": 4}}))
				r.WaitShare(3)
				r.Upgrade(larger)
			})
		}},
		{"uninstalled", func(_ *testing.T, r *cluster.Release) {
			r.Uninstall()
			claims := []string{fmt.Sprintf("PersistentVolumeClaim data-%s-master-0", r.Fullname())}
			for shard := range 4 {
				for pod := range 2 {
					claims = append(claims, fmt.Sprintf("PersistentVolumeClaim data-%s-shard-%d-%d", r.Fullname(), shard, pod))
				}
			}
			r.WaitLeftovers(claims...)
		}},
	})
}

// Each pod has an address outside Kubernetes, which cluster clients there are told.
func TestShardsFromOutside(t *testing.T) {
	t.Parallel()
	r := cluster.New(t, "outside", cluster.Helm4, cluster.Newest(t, "valkey"))
	r.Install(values{"architecture": "cluster", "cluster": values{"replicasPerShard": 0}, "externalAccess": values{"domain": "valkey.example"}})
	load := r.StartLoad(r.FromOutside(r.Clients("node2")))
	load.WaitWrites(enoughWrites)
	r.RequireKept(load.Stop())
}

// shardCrashes does something to the master of a shard, under load.
func shardCrashes(r *cluster.Release, do func(master string)) {
	load := r.StartLoad(r.Confirmed("node1"))
	load.WaitReplicated(enoughWrites)
	do(r.MasterOf(1))
	load.WaitReplicated(enoughWrites)
	r.RequireKept(load.Stop())
}
