//go:build e2e

package e2e

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/e2e/cluster"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// Without failover the master's pod comes back, with what its volume or a replica holds.
func TestMastershipOfAFixedMaster(t *testing.T) {
	t.Parallel()
	r := cluster.New(t, "fixed", cluster.Helm4, cluster.Newest(t, "valkey"))
	r.Install(values{"failover": values{"enabled": false}, "timeouts": values{"failback": "5s"}})
	life(t, r, slices.Concat(planned(), long(drained), []part{
		{"the master's pod is master again", func(_ *testing.T, r *cluster.Release) { r.WaitHome() }},
		{"the master's server is killed", serverKilled},
		{"the master's pod is deleted by force", podDeletedByForce},
		{"a replica's pod is killed in the middle of a handover", replicaKilledInHandover},
	}, long(
		part{"all pods are deleted at once", allPodsDeleted},
		part{"all pods are deleted at once while a replica's pod is master", allPodsDeletedAwayFromHome},
	)))
}

// Any pod may be master, and the others elect another when it is lost.
func TestMastershipWithFailover(t *testing.T) {
	t.Parallel()
	r := cluster.New(t, "failover", cluster.Helm3, cluster.Newest(t, "valkey"))
	r.Install(values{"timeouts": values{"failback": "5s"}})
	life(t, r, slices.Concat([]part{restarted, deleted}, long(changed), []part{
		drained,
		{"the master's pod is master again", func(_ *testing.T, r *cluster.Release) { r.WaitHome() }},
		{"the master's server is killed", serverKilled},
		{"the master's server hangs", serverHangs},
		{"the master's pod is deleted by force", podDeletedByForce},
		{"an image that does not exist is rolled out, and back", imageIsMissing},
	}, long(
		part{"a replica's pod is killed in the middle of a handover", replicaKilledInHandover},
		part{"all pods are deleted at once", allPodsDeleted},
	)))
}

// Without any volume the data lives as long as one pod does.
func TestMastershipInMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long; TestRedisWithHelm4 has no volumes either")
	}
	t.Parallel()
	r := cluster.New(t, "memory", cluster.Helm3, cluster.Newest(t, "valkey"))
	r.Install(values{
		"persistenceMode": "none",
		"failover":        values{"policy": "available"},
		"master":          values{"persistence": values{"enabled": false}},
	})
	life(t, r, slices.Concat([]part{
		{"the master's pod is deleted by force", podDeletedByForce},
		{"a replica's pod is killed in the middle of a handover", replicaKilledInHandover},
	}, planned(), []part{
		drained,
		{"the master's server is killed", serverKilled},
		{"the master's server hangs", serverHangs},
	}))
}

// Pods are stopped on purpose in these ways. Clients notice none of them.
var (
	restarted = part{"both StatefulSets are restarted at once", func(_ *testing.T, r *cluster.Release) { stopped(r, r.Restart) }}
	changed   = part{"an upgrade changes both StatefulSets", func(t *testing.T, r *cluster.Release) {
		annotated := values{"podAnnotations": values{"example.com/changed-by": t.Name()}}
		stopped(r, func() { r.Upgrade(cluster.Merge(r.Values, values{"master": annotated, "replica": annotated})) })
	}}
	deleted = part{"the pod that is master is deleted again and again", func(_ *testing.T, r *cluster.Release) {
		stopped(r, func() {
			for range release.Few(2, 5) {
				leader := r.Leader()
				r.WaitReplaced(leader, r.Delete(leader, cluster.Gracefully))
			}
		})
	}}
	drained = part{"the node of the pod that is master is drained", func(_ *testing.T, r *cluster.Release) {
		stopped(r, func() { r.Drain(r.Leader()) })
	}}
)

// planned are those of them that matter with every kind of mastership.
func planned() []part { return slices.Concat([]part{restarted}, long(deleted, changed)) }

// stopped does something planned to pods under load, of which clients notice nothing.
func stopped(r *cluster.Release, do func()) {
	load := r.StartLoad(r.Clients("node2"))
	load.WaitWrites(enoughWrites)
	do()
	load.WaitWrites(enoughWrites)
	r.RequireUnnoticed(load.Stop())
}

// crash does something to the pod that is master under load. What a replica had
// acknowledged is kept, and nobody has to do anything.
func crash(r *cluster.Release, do func(leader string)) {
	load := r.StartLoad(r.Confirmed("node1"))
	load.WaitReplicated(enoughWrites)
	do(r.Leader())
	load.WaitReplicated(enoughWrites)
	r.RequireKept(load.Stop())
}

// Two of three pods go on while the third can't start.
func imageIsMissing(t *testing.T, r *cluster.Release) {
	stopped(r, func() {
		r.RequireRolledBack(values{"image": values{"tag": "9.1.99"}}, 2*time.Minute)
	})
}

func serverKilled(_ *testing.T, r *cluster.Release) { crash(r, r.KillServer) }

func serverHangs(_ *testing.T, r *cluster.Release) { crash(r, r.Freeze) }

func podDeletedByForce(_ *testing.T, r *cluster.Release) {
	crash(r, func(leader string) { r.WaitReplaced(leader, r.Delete(leader, cluster.ByForce)) })
}

// A replica is lost just when mastership moves: the one that was to be master, or the
// other one.
func replicaKilledInHandover(_ *testing.T, r *cluster.Release) {
	for n := range release.Few(1, 2) {
		crash(r, func(leader string) {
			victim := r.Followers(leader)[n]
			old := r.Delete(leader, cluster.Gracefully)
			r.WaitState(leader, release.Handover, release.Waiting, release.Syncing, release.Replica) // no master any more
			r.Kill(victim)
			r.WaitReplaced(leader, old)
		})
	}
}

// With a volume, and the time to save, nothing is lost even then.
func allPodsDeleted(t *testing.T, r *cluster.Release) {
	load := r.StartLoad(r.Clients("node3"))
	load.WaitWrites(enoughWrites)
	r.DeleteAll(cluster.Gracefully)
	load.WaitWrites(enoughWrites)
	r.RequireAllKept(load.Stop())
}

// The only volume is not the master's then.
func allPodsDeletedAwayFromHome(t *testing.T, r *cluster.Release) {
	home := r.PodName(cluster.Master, 0)
	r.Upgrade(cluster.Merge(r.Values, values{"master": values{"failback": "never"}}))
	if leader := r.Leader(); leader == home {
		r.WaitReplaced(leader, r.Delete(leader, cluster.Gracefully))
	}
	require.NotEqual(t, home, r.Leader())
	allPodsDeleted(t, r)
}
