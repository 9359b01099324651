//go:build server

package server

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

func sharded(replicas int) release.Options {
	return release.Options{Shards: 3, Replicas: replicas, Password: password}
}

// shardLoad are two kinds of clients of a release with shards: those that find the masters by
// themselves, and those that know of no shards.
func shardLoad(r *release.Release) map[string]*writer.Load {
	options := writer.Defaults("")
	options.Timeout, options.Endpoint = 5*time.Second, r.Endpoint
	return map[string]*writer.Load{"cluster client": r.LoadWith(r.Direct(options)), "write endpoint": r.LoadWith(options)}
}

// patient are the same clients as in shardLoad, but none asks whether replicas have a write: that
// fails where the connection has gone meanwhile.
func patient(r *release.Release) map[string]*writer.Load {
	return map[string]*writer.Load{"cluster client": r.LoadWith(r.Direct(r.Clients())), "write endpoint": r.LoadWith(r.Clients())}
}

func requireKept(t *testing.T, r *release.Release, loads map[string]*writer.Load) {
	t.Helper()
	for name, load := range loads {
		t.Log(name)
		r.RequireKept(load.Stop())
	}
}

// A release with shards has many pods: one is enough at a time. A short run leaves to the tests on
// Kubernetes what these do, too.
func TestShards(t *testing.T) {
	t.Parallel()
	t.Run("form a cluster", formCluster)
	t.Run("come and go", shardsComeAndGo)
	if !testing.Short() {
		t.Run("removed too early", shardIsRemovedTooEarly)
		t.Run("full disks", shardsWithFullDisks)
	}
	t.Run("TLS", shardsWithTLS)
	t.Run("secrets change", shardsChangeSecrets)
	t.Run("keys of no slot", keysOfNoSlot)
	t.Run("a replica without a master replicates no more", replicaIsDetached)
	for _, loss := range release.Few(nil, losses) {
		t.Run("a master is lost: "+loss.name, func(t *testing.T) { masterOfShardIsLost(t, loss.lose) })
	}
}

// Pods start in any order, with addresses that nobody had before, and become one cluster. What they
// held they still hold.
func formCluster(t *testing.T) {
	for _, engine := range release.Few([]release.Engine{release.DefaultEngine(t)}, release.Engines(t)) {
		t.Run(engine.Name, func(t *testing.T) {
			options := sharded(1)
			options.Engine, options.Persistence, options.ReplicaVolumes = engine, "aof", true
			r := release.Run(t, options)
			loads := shardLoad(r)
			for _, load := range loads {
				r.WaitReplicated(load, 200)
				load.Stop()
			}
			for range release.Few(1, 2) {
				for _, p := range r.Pods() {
					p.BeginTerminate()
				}
				for _, p := range r.Pods() {
					p.WaitExit()
					p.Remove()
				}
				for _, p := range r.Pods() {
					p.Create()
				}
				began := time.Now()
				r.WaitSharded()
				t.Logf("whole after %s", time.Since(began))
			}
			requireKept(t, r, loads)
		})
	}
}

// A shard replaces its master although all disks are full, and no other server exits.
func shardsWithFullDisks(t *testing.T) {
	options := sharded(1)
	options.Persistence, options.ReplicaVolumes = "aof", true
	r := release.New(t, options)
	r.LimitVolumes()
	r.Start()
	r.WaitSharded()
	for _, p := range r.Pods() {
		p.FillVolume()
	}
	lost := r.LeaderOf(0)
	lost.KillServer()
	r.WaitSharded()
	require.NotEqual(t, lost, r.LeaderOf(0))
	for _, p := range r.Others(lost) {
		require.Equal(t, "0", p.Metric("valkey_restarts_total"), p.Name)
	}
}

// Valkey Cluster can't detach a replica, so its pod ends the link. A connection that was only being made then
// is a link a moment later. While it lasts, the master does not let that pod leave.
func replicaIsDetached(t *testing.T) {
	r := release.Run(t, sharded(1))
	replica := r.Shard(0)[1]
	require.NotEqual(t, replica, r.LeaderOf(0))
	password := replica.Do("CONFIG", "GET", "masterauth").Array[1].Str
	r.Isolate("tcp dport 9122 drop", replica) // the servers go on talking to each other
	replica.WaitState("waiting")
	replica.Do("CONFIG", "SET", "masteruser", acl.Replication, "masterauth", password)
	release.Eventually(t, 10*time.Second, "a server that logs in as nobody, and has no link", func() error {
		if now := replica.Do("CONFIG", "GET", "masteruser").Array[1].Str; now != acl.Nobody {
			return errors.New(now)
		}
		return mentions(replica.MustInfo()["master_link_status"], "down") // the pod ends the link after it has changed the login
	})
	r.Heal()
	r.WaitSharded()
}

// A shard's master is lost in any way: its replica takes over, and no other shard notices.
func masterOfShardIsLost(t *testing.T, lose func(*release.Pod)) {
	r := release.Run(t, sharded(1))
	loads := shardLoad(r)
	for shard := range 3 {
		for _, load := range loads {
			r.WaitReplicated(load, 100)
		}
		lose(r.LeaderOf(shard))
		r.WaitSharded()
	}
	requireKept(t, r, loads)
}

// All pods are replaced, those of all shards at the same time, as in an upgrade: no write is lost, and clients of
// the write endpoint notice nothing. Nothing runs beside this: on a machine that is too busy, masters lose
// their lease.
func TestAllShardsAreReplaced(t *testing.T) {
	if testing.Short() {
		t.Skip("the tests on Kubernetes do it")
	}
	r := release.Run(t, sharded(1))
	loads := patient(r)
	var shards sync.WaitGroup
	for n := range r.Shards() {
		shards.Go(func() {
			for _, p := range slices.Backward(r.Shard(n)) {
				p.Delete()
				p.Create()
				p.WaitReady()
			}
		})
	}
	shards.Wait()
	r.WaitSharded()
	requireNoneLost(t, r, loads)
}

// requireNoneLost fails if a write was lost, or one of the write endpoint failed. Cluster clients talk to
// the servers, which may refuse writes or close the connection.
func requireNoneLost(t *testing.T, r *release.Release, loads map[string]*writer.Load) {
	t.Helper()
	for name, load := range loads {
		ledger := load.Stop()
		require.Zero(t, r.RequireKept(ledger).Lost, name)
		if name == "write endpoint" {
			require.Empty(t, ledger.Summary().Errors, name)
		}
	}
}

// Shards that are removed move their keys to the others first, whether their pods are told before or find
// out when they are stopped. They come back with their volumes. Clients write all the time.
func shardsComeAndGo(t *testing.T) {
	for _, engine := range release.Few([]release.Engine{release.DefaultEngine(t)}, release.Engines(t)) {
		t.Run(engine.Name, func(t *testing.T) {
			options := sharded(1)
			options.Engine, options.Shards, options.Persistence, options.ReplicaVolumes = engine, 4, "aof", true
			options.Env = map[string]string{"GRACE_PERIOD": "60s"} // to move the slots
			r := release.Run(t, options)
			loads := patient(r)
			write := func() {
				for _, load := range loads {
					r.WaitAcknowledged(load, 200)
				}
			}
			write()
			for range release.Few(0, 1) {
				began := time.Now()
				r.RemoveShards(1)
				t.Logf("removed without notice after %s", time.Since(began))
				r.WaitBalanced()
				write()
				for _, p := range r.AddShards(1) {
					p.Create()
				}
				r.WritePeers()
				r.WaitBalanced()
				write()
			}

			said, err := r.Shrink(3)
			require.NoError(t, err, said)
			becomesReplicaElsewhere(r, 3, 0)
			began := time.Now()
			r.RemoveShards(1)
			t.Logf("%sremoved after %s", said, time.Since(began))
			r.WaitBalanced()
			write()
			for name, load := range loads {
				require.Zero(t, r.RequireKept(load.Stop()).Lost, name)
			}
			becomesReplica(r, 0)
		})
	}
}

// A shard is removed by force, with its slots: no other shard takes them, and the pods say what to do. Then it
// returns with its keys.
func shardIsRemovedTooEarly(t *testing.T) {
	options := sharded(1)
	options.Shards, options.Persistence, options.ReplicaVolumes = 4, "aof", true
	r := release.Run(t, options)
	loads := shardLoad(r)
	for _, load := range loads {
		r.WaitReplicated(load, 200)
		load.Stop()
	}
	for _, p := range r.ForgetShards(1) {
		p.ForceDelete()
	}
	for _, p := range r.Pods() {
		release.Eventually(t, release.Patience, "advice", func() error {
			s, err := p.Status()
			if err == nil && !strings.Contains(s.Reason, "set the old number of shards again") {
				err = fmt.Errorf("%s is %s: %q", p.Name, s.State, s.Reason)
			}
			return err
		})
	}
	for _, p := range r.AddShards(1) {
		p.Create()
	}
	r.WritePeers()
	r.WaitBalanced()
	requireKept(t, r, loads)
	for _, p := range r.Pods() {
		s, err := p.Status()
		require.NoError(t, err)
		require.Empty(t, s.Reason, p.Name)
	}
}

// becomesReplica cuts a master off, until its shard has another one. It had slots to move, for which its
// server logs in to others in another way than a replica does.
func becomesReplica(r *release.Release, shard int) {
	r.TB.Helper()
	master := r.LeaderOf(shard)
	r.Isolate(release.Drop, master)
	release.Eventually(r.TB, release.Patience, "another master", func() error {
		for _, p := range r.Shard(shard) {
			if s, err := p.Status(); err == nil && p != master && s.State == "master" {
				return nil
			}
		}
		return errors.New("there is none")
	})
	r.Heal()
	r.WaitSharded()
}

// becomesReplicaElsewhere makes the master of an empty shard a replica in another one, as some servers
// do by themselves when their last slot moves there. Its pod makes it master again, without the slots of
// the other shard.
func becomesReplicaElsewhere(r *release.Release, empty, other int) {
	r.TB.Helper()
	stray, master := r.LeaderOf(empty), r.LeaderOf(other)
	stray.Do("CLUSTER", "REPLICATE", master.Do("CLUSTER", "MYID").Str)
	release.Eventually(r.TB, release.Patience, "a master again", func() error {
		if role := stray.Do("ROLE").Array[0].Str; role != "master" {
			return errors.New(role)
		}
		return nil
	})
	require.Equal(r.TB, "master", master.Do("ROLE").Array[0].Str)
}

// Pods and clients of all shards speak TLS only.
func shardsWithTLS(t *testing.T) {
	r := release.New(t, sharded(1))
	r.OnlyTLS(certstest.New("authority"))
	r.Start()
	r.WaitSharded()
	options := writer.Defaults("")
	options.Endpoint, options.Timeout = r.Endpoint, 5*time.Second
	load := r.LoadWith(options)
	r.WaitReplicated(load, 200)
	leader := r.LeaderOf(1)
	leader.Delete()
	leader.Create()
	r.WaitSharded()
	r.WaitReplicated(load, 100)
	require.Zero(t, r.RequireKept(load.Stop()).Lost)
}

// Certificate, password and the release's key change while all pods run. Plain text is allowed, and refused again, as pods are replaced: all
// servers are one cluster meanwhile. Clients of the write endpoint notice nothing.
func shardsChangeSecrets(t *testing.T) {
	options := sharded(1)
	options.Env = map[string]string{"PASSWORD_OVERLAP": "5m", "GRACE_PERIOD": "60s"}
	r := release.New(t, options)
	authority := certstest.New("authority")
	r.OnlyTLS(authority)
	r.Start()
	r.WaitSharded()
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 100)
	// The pods of the first shard find the new certificate first: those of the others have to connect to them.
	r.Renew(authority, r.Shard(0)...)
	for _, p := range r.Shard(0) {
		p.Replace()
	}
	r.WaitAcknowledged(load, 100)
	r.ChangePassword("another")
	r.ChangeKey()
	everywhere(t, r, func(p *release.Pod) error { return r.LogIn(p.Address(), "another") })
	waitKey(t, r)
	for _, plaintext := range []bool{true, false} {
		for _, p := range r.Pods() {
			p.Encrypt(plaintext)
			p.Replace()
			r.WaitAcknowledged(load, 20)
		}
		r.WaitSharded()
	}
	ledger := load.Stop()
	require.Empty(t, ledger.Errors, "what clients were told: %v", ledger.Said)
	require.Zero(t, r.RequireKept(ledger).Lost)
}

// A replica can take over before it has heard which slots its master serves. When that is master again, the
// replica has keys and no slots, and servers don't let such a one replicate.
func keysOfNoSlot(t *testing.T) {
	r := release.Run(t, sharded(1))
	master := r.LeaderOf(0)
	replica := r.Shard(0)[0]
	if replica == master {
		replica = r.Shard(0)[1]
	}
	master.Do("SET", "bar", "value")
	value, id := master.Do("DUMP", "bar").Str, master.Do("CLUSTER", "MYID").Str
	replica.Freeze()
	replica.ThawServer()
	replica.Do("CLUSTER", "RESET", "SOFT")
	replica.Do("CONFIG", "SET", "min-replicas-to-write", "0")
	release.Eventually(t, release.Patience, "a key of no slot", func() error {
		// The other servers introduce themselves again.
		if _, err := replica.Try("CLUSTER", "SETSLOT", "5061", "IMPORTING", id); err != nil {
			return err
		}
		_, err := replica.Try("RESTORE-ASKING", "bar", "0", value)
		return err
	})
	replica.Do("CLUSTER", "SETSLOT", "5061", "STABLE")
	replica.Do("CONFIG", "SET", "min-replicas-to-write", "1000")
	replica.ThawEntrypoint()
	r.WaitSharded()
}
