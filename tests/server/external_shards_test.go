//go:build server

package server

import (
	"context"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

// replicating are pairs of an old and a new release.
var replicating = [][2]string{
	{"redis-7.0", "valkey-9.1"}, {"redis-7.0", "redis-7.0"}, {"redis-7.0", "redis-8.0"}, {"redis-8.0", "redis-8.0"},
	{"redis-7.0", "valkey-8.0"}, {"redis-7.0", "valkey-8.1"}, {"valkey-8.0", "valkey-8.0"}, {"valkey-8.0", "valkey-8.1"},
	{"valkey-8.0", "valkey-9.1"}, {"valkey-8.1", "valkey-8.1"}, {"valkey-8.1", "valkey-9.1"}, {"valkey-9.1", "valkey-9.1"},
}

// A release with shards takes over the data of a single server outside.
func TestExternalIntoShards(t *testing.T) {
	t.Parallel()
	for _, pair := range release.Few(replicating[:1], replicating) {
		t.Run(pair[0]+" to "+pair[1], func(t *testing.T) { intoShards(t, pair[0], pair[1]) })
	}
	t.Run("what does not fit", intoShardsIsRefused)
	if !testing.Short() {
		t.Run("with TLS", func(t *testing.T) { intoShardsWithTLS(t, true) })
		t.Run("with TLS, from a server without", func(t *testing.T) { intoShardsWithTLS(t, false) })
		t.Run("pods are lost", intoShardsWhilePodsAreLost)
		t.Run("the first shard loses its volumes", firstShardLosesItsVolumes)
	}
}

func followingShards(t *testing.T, from, to, password string, replicas int) (*release.Release, *release.Outside) {
	t.Helper()
	options := sharded(replicas)
	options.Engine, options.Persistence, options.ReplicaVolumes = engineNamed(t, to), "aof", true
	r := release.New(t, options)
	return r, r.RunOutside(engineNamed(t, from), password, "")
}

// oldLoadBeside is oldLoad for a server in the network of a release.
func oldLoadBeside(r *release.Release, o *release.Outside) *writer.Load {
	options := writer.Defaults(o.Address())
	options.Password, options.Wait, options.Pause, options.Dialer = o.Password, 0, 5*time.Millisecond, r.Dial
	load := writer.Start(context.Background(), options)
	r.TB.Cleanup(func() { load.Stop() })
	return load
}

func intoShards(t *testing.T, from, to string) {
	r, old := followingShards(t, from, to, oldPassword, 1)
	old.Do("SET", "before", "1")
	r.Start()
	r.WaitFollowing(old)
	waitAllReady(r)
	// A server in cluster mode keeps the keys of each slot apart, and clients can't send it such commands.
	old.Do("MSET", "a", "1", "b", "2", "c", "3", "d", "4", "gone", "5")
	old.Do("RENAME", "a", "renamed")
	old.Do("DEL", "b", "gone")
	old.Do("EVAL", "redis.call('INCR', 'c') redis.call('COPY', 'd', 'copied')", "0")
	load := oldLoadBeside(r, old)
	r.WaitAcknowledged(load, 200)

	said, err := r.Master.Promote()
	require.NoError(t, err)
	t.Log(said)
	next := r.LoadWith(r.Clients())
	fullSyncs := r.Master.MustInfo()["sync_full"]
	r.WaitBalanced()
	require.Equal(t, fullSyncs, r.Master.MustInfo()["sync_full"], "the replica keeps its copy")
	ledger := load.Stop()
	require.Contains(t, ledger.Errors, "noreplicas", "the old server refuses")
	requireAllKept(t, r, ledger)
	ledger = next.Stop()
	require.Empty(t, ledger.Errors, "what clients were told: %v", ledger.Said)
	requireAllKept(t, r, ledger)
	values, err := r.Shard(2)[1].Connect().Do(t.Context(), "MGET", "before", "a", "b", "c", "d", "gone", "renamed", "copied")
	require.NoError(t, err)
	var got []string
	for _, value := range values.Array {
		got = append(got, value.Str)
	}
	require.Equal(t, []string{"1", "", "", "4", "4", "", "1", "4"}, got)
}

func intoShardsWithTLS(t *testing.T, encrypted bool) {
	options := sharded(1)
	options.Persistence, options.ReplicaVolumes = "aof", true
	r, authority, dir := release.New(t, options), certstest.New("authority"), t.TempDir()
	r.OnlyTLS(authority)
	authority.WriteFor("10.0.0.1", dir, time.Hour)
	files := certstest.Files(dir)
	old := r.RunOutside(engineNamed(t, "valkey-8.1"), oldPassword, fmt.Sprintf("tls-port 7000\ntls-cert-file %s\ntls-key-file %s\ntls-ca-cert-file %s", files.Cert, files.Key, files.CA))
	for _, p := range r.Shard(0) {
		if encrypted {
			p.Env["EXTERNAL_MASTER"], p.Env["EXTERNAL_CA_FILE"] = old.Host()+":7000", files.CA
		}
	}
	load := oldLoadBeside(r, old)
	r.Start()
	r.Shard(0)[1].WaitState("replica")
	_, err := r.Master.Promote()
	require.NoError(t, err)
	r.WaitBalanced()
	r.Master.Replace() // it has to replicate with TLS now
	r.WaitSharded()
	requireAllKept(t, r, load.Stop())
}

func intoShardsIsRefused(t *testing.T) {
	r, old := followingShards(t, "valkey-9.1", "valkey-9.1", "", 0)
	r.Configure("maxmemory 16mb\ncluster-databases 2")
	inDatabase := func(n int, script string) { old.Do("EVAL", fmt.Sprintf("redis.call('SELECT', %d) %s", n, script), "0") }
	refused := func(reason string) {
		t.Helper()
		waitReason(t, r, reason)
		_, err := r.Master.Promote("--timeout", "1s")
		require.Error(t, err)
		old.Do("SET", "key", "the old server goes on")
	}
	inDatabase(1, "redis.call('SET', 'fits', 1)")
	inDatabase(2, "for i = 1, 200 do redis.call('SET', i, 1) end")
	old.Do("SETRANGE", "large", strconv.Itoa(20<<20), "x")
	r.Start()
	refused("it has 200 keys in database 2")
	inDatabase(2, "redis.call('FLUSHDB')")
	refused("MiB of memory, and a shard has room for")
	require.Equal(t, "0", infoOf(old, "sync_full"))
	old.Do("DEL", "large")
	r.WaitFollowing(old)

	// No survey sees these keys. The copy has got both commands in database 0.
	inDatabase(2, "redis.call('SET', 'key', 1) redis.call('DEL', 'key')")
	refused("the copy is wrong")
	r.Master.Delete()
	r.Master.Create()
	refused("the copy is wrong")
}

func infoOf(o *release.Outside, field string) string { return info.Parse(o.Do("INFO").Str)[field] }

// Each pod of the first shard gets a new address while it follows, and the master is lost for good right after the promotion.
func intoShardsWhilePodsAreLost(t *testing.T) {
	r, old := followingShards(t, "redis-7.0", "valkey-9.1", "", 1)
	load := oldLoadBeside(r, old)
	r.Start()
	for _, p := range r.Shard(0) {
		r.Shard(0)[1].WaitState("replica")
		p.ForceDelete()
		p.Create()
	}
	old.Kill()
	old.Start()
	r.WaitAcknowledged(load, 200)
	r.Shard(0)[1].WaitState("replica")
	_, err := r.Master.Promote()
	require.NoError(t, err)
	r.Master.ForceDelete()
	r.LeaderOf(0)
	r.Master.Create()
	r.WaitBalanced()
	requireAllKept(t, r, load.Stop())
}

// The values still name the old server. A second copy would take all slots, and the other shards would delete their keys.
func firstShardLosesItsVolumes(t *testing.T) {
	r, old := followingShards(t, "redis-7.0", "valkey-9.1", oldPassword, 0)
	r.Start()
	r.WaitFollowing(old)
	_, err := r.Master.Promote()
	require.NoError(t, err)
	r.WaitBalanced()
	r.Master.Delete()
	r.Master.EmptyVolume()
	r.Master.Create()
	waitReason(t, r, "holds data of its own")
}
