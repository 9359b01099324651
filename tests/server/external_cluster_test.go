//go:build server

package server

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

// A release with shards takes over the data of a cluster outside. Each shard follows one of its masters.
func TestExternalCluster(t *testing.T) {
	t.Parallel()
	for _, pair := range release.Few(replicating[:1], replicating) {
		t.Run(pair[0]+" to "+pair[1], func(t *testing.T) { fromCluster(t, pair[0], pair[1]) })
	}
	if !testing.Short() {
		t.Run("into more shards with TLS", fromClusterWithTLS)
		t.Run("servers are lost on both sides", fromClusterWhileServersAreLost)
		t.Run("an old master is gone", fromClusterWithoutAMaster)
		t.Run("an empty one is gone", fromClusterWithoutAnEmptyMaster)
		t.Run("the wrong number of shards", fromClusterWithAWrongNumber)
	}
}

// oldSlots are neither even nor in order, as after some years.
var oldSlots = []string{"4000-9999", "0-1999 15000-16383", "2000-3999 10000-14999"}

func followingCluster(t *testing.T, from, to string, replicas int) (*release.Release, release.OutsideCluster) {
	t.Helper()
	options := sharded(replicas)
	options.Engine, options.Persistence, options.ReplicaVolumes = engineNamed(t, to), "aof", true
	r := release.New(t, options)
	return r, r.RunOutsideCluster(engineNamed(t, from), release.Port, oldPassword, "", oldSlots...)
}

// oldLoads write to each of the servers, which accept the keys of their slots.
func oldLoads(r *release.Release, servers []*release.Outside) (loads []*writer.Load) {
	for _, o := range servers {
		loads = append(loads, oldLoadBeside(r, o))
	}
	return loads
}

func requireLoadsKept(t *testing.T, r *release.Release, loads []*writer.Load) {
	t.Helper()
	for _, load := range loads {
		requireAllKept(t, r, load.Stop())
	}
}

func waitAllReady(r *release.Release) {
	r.TB.Helper()
	for _, p := range r.Pods() {
		p.WaitReady()
	}
}

func fromCluster(t *testing.T, from, to string) {
	r, cluster := followingCluster(t, from, to, 1)
	old := cluster.Servers
	loads := oldLoads(r, old[:3])
	r.Start()
	waitAllReady(r)

	// While one shard can't be promoted, none is.
	old[2].Do("CLUSTER", "SETSLOT", "2000", "MIGRATING", old[1].ID())
	_, err := r.Master.Promote("--timeout", "2s")
	require.ErrorContains(t, err, "not promoted")
	require.ErrorContains(t, err, "slots are being moved")
	old[2].Do("CLUSTER", "SETSLOT", "2000", "STABLE")
	for _, load := range loads {
		r.WaitAcknowledged(load, 20)
	}

	// A promotion that got halfway is finished by the next.
	old[2].Do("ACL", "SETUSER", "default", "-config|set")
	said, err := r.Master.Promote()
	require.ErrorContains(t, err, "only 2 of 3 shards are promoted")
	require.Contains(t, said, old[0].Address()+" keeps its data and refuses writes")
	old[2].Do("ACL", "SETUSER", "default", "+config|set")
	r.WaitAcknowledged(loads[2], 20)
	said, err = r.Master.Promote()
	require.NoError(t, err)
	require.Equal(t, "1", infoOf(old[1], "sync_full"), "the shard stays with its master, whichever server the Service leads to")
	require.Equal(t, "0", infoOf(old[1], "sync_partial_ok"))
	for _, o := range old[:3] {
		require.Contains(t, said, o.Address()+" keeps its data and refuses writes")
	}

	next := r.LoadWith(r.Clients())
	r.WaitBalanced()
	requireLoadsKept(t, r, append(loads, next))
	require.Empty(t, next.Stop().Errors)
	requireNoFalseAlarm(t, r)
}

// requireNoFalseAlarm requires that no replica took its master for failed when it met it. That can cost five seconds of writes.
func requireNoFalseAlarm(t *testing.T, r *release.Release) {
	t.Helper()
	for _, p := range r.Pods() {
		for _, match := range regexp.MustCompile(`(?:Marking node|NODE) (\w{40}) .*failing`).FindAllStringSubmatch(p.Log(), -1) {
			require.Regexp(t, "(f{36}|e{36})$", match[1], "%s: only placeholders fail: %s", p.Name, match[0])
		}
	}
}

func fromClusterWithTLS(t *testing.T) {
	options := sharded(1)
	options.Persistence, options.ReplicaVolumes = "aof", true
	r, authority := release.New(t, options), certstest.New("authority")
	r.OnlyTLS(authority)
	files := authority.WriteFor("10.0.0.1", t.TempDir(), time.Hour) // for the Service
	old := r.RunOutsideCluster(engineNamed(t, "valkey-8.1"), "7000", oldPassword,
		fmt.Sprintf("tls-port 7000\ntls-cert-file %s\ntls-key-file %s\ntls-ca-cert-file %s", files.Cert, files.Key, files.CA), "0-99", "100-16383").Servers
	for _, p := range r.Pods()[:4] {
		p.Env["EXTERNAL_CA_FILE"] = files.CA
	}
	loads := oldLoads(r, old[:2])
	r.Start()
	r.Shard(0)[1].WaitState("replica")
	r.Shard(1)[1].WaitState("replica")
	_, err := r.Master.Promote()
	require.NoError(t, err)
	r.WaitBalanced()
	requireLoadsKept(t, r, loads)
}

func fromClusterWhileServersAreLost(t *testing.T) {
	r, cluster := followingCluster(t, "redis-7.0", "valkey-9.1", 1)
	old := cluster.Servers
	loads := oldLoads(r, old)
	r.Start()
	waitAllReady(r)
	old[3].Do("CLUSTER", "FAILOVER")
	r.WaitAcknowledged(loads[3], 50)
	for _, p := range r.Shard(1) {
		p.ForceDelete()
		p.EmptyVolume()
		p.Create()
		waitAllReady(r)
	}
	_, err := r.Shard(1)[1].Promote() // any pod will do
	require.NoError(t, err)
	lost := r.Shard(2)[0]
	lost.ForceDelete()
	r.LeaderOf(2)
	lost.Create()
	r.WaitBalanced()
	requireLoadsKept(t, r, loads)
}

func fromClusterWithoutAMaster(t *testing.T) {
	r, cluster := followingCluster(t, "valkey-8.1", "valkey-9.1", 0)
	old := cluster.Servers
	loads := oldLoads(r, old[:3])
	r.Start()
	waitAllReady(r)
	_, err := r.Master.Promote("--source-is-gone")
	require.ErrorContains(t, err, "is not gone")
	loads[1].Stop()
	old[1].Do("WAIT", "1", "5000")
	old[1].Kill()
	cluster.Service.Close() // the other servers are not ready without all slots
	waitReason(t, r, "no link to")
	said, err := r.Master.Promote("--source-is-gone")
	require.NoError(t, err)
	require.Contains(t, said, "comes back, it accepts writes")
	require.Equal(t, "1000000", old[0].Do("CONFIG", "GET", "min-replicas-to-write").Array[1].Str, "the other masters still had clients")
	r.WaitBalanced()
	requireLoadsKept(t, r, loads)
}

// Nobody knows any more whether that master had keys.
func fromClusterWithoutAnEmptyMaster(t *testing.T) {
	r, cluster := followingCluster(t, "valkey-9.1", "valkey-9.1", 0)
	loads := oldLoads(r, cluster.Servers[:1])
	r.Start()
	waitAllReady(r)
	r.WaitAcknowledged(loads[0], 20)
	cluster.Servers[1].Kill()
	waitReason(t, r, "no link to")
	_, err := r.Master.Promote("--source-is-gone")
	require.ErrorContains(t, err, "promoted, but nothing was copied for 3384 slots")
	r.WaitBalanced()
	requireLoadsKept(t, r, loads)
}

// The number is corrected by an upgrade, but two shards have begun without data.
func fromClusterWithAWrongNumber(t *testing.T) {
	r, _ := followingCluster(t, "valkey-9.1", "valkey-9.1", 0)
	delete(r.Master.Env, "EXTERNAL_SHARDS")
	others := r.Pods()[1:]
	for _, p := range others {
		delete(p.Env, "EXTERNAL_MASTER")
	}
	r.Start()
	waitReason(t, r, "its cluster has 3 masters with slots, and externalMaster.shards is 1")
	for _, p := range others {
		p.WaitState("master")
	}
	for _, p := range r.Pods() {
		p.Env["EXTERNAL_MASTER"], p.Env["EXTERNAL_SHARDS"] = r.Master.Env["EXTERNAL_MASTER"], "3"
		p.Delete()
		p.Create()
	}
	r.Master.WaitState("following")
	for _, p := range others {
		p.WaitState("master")
	}
	_, err := r.Master.Promote()
	require.ErrorContains(t, err, "have not copied each slot exactly once")
}
