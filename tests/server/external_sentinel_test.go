//go:build server

package server

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// followSentinelsMaster starts a release that follows an old master with a replica and a Sentinel.
func followSentinelsMaster(t *testing.T) (r *release.Release, old, other, sentinel *release.Outside) {
	start := func() *release.Outside {
		o := release.RunOutside(t, engineNamed(t, "redis-7.0"), password, fmt.Sprintf("masterauth %q", password))
		o.Do("CONFIG", "SET", "replica-announce-ip", o.Host())
		return o
	}
	old, other = start(), start()
	other.Do("REPLICAOF", old.Host(), release.Port)
	old.Do("SET", "key", "old")
	sentinel = old.Watch()
	r = release.New(t, copyOptions(t, "valkey-9.1", "aof"))
	r.Follow(old)
	r.Start()
	r.WaitFollowing(old)
	return r, old, other, sentinel
}

// For some seconds after a failover, the replaced master still calls itself master. Clients already write to its successor.
func TestExternalMasterWasJustReplaced(t *testing.T) {
	if testing.Short() {
		t.Skip("promote waits until its timeout")
	}
	t.Parallel()
	r, old, other, sentinel := followSentinelsMaster(t)
	sentinel.Do("SENTINEL", "DEBUG", "publish-period", "600000") // it demotes a master after four periods
	release.Eventually(t, release.Patience, "a failover", func() error {
		if sentinel.Do("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "old").Array[0].Str == old.Host() {
			_, err := sentinel.Try("SENTINEL", "FAILOVER", "old")
			return errors.Join(errors.New("the master is the same"), err)
		}
		return nil
	})
	other.Do("SET", "key", "other")
	_, err := r.Master.Promote("--timeout", "15s")
	require.ErrorContains(t, err, "may have replaced it")
}

// A master with Sentinels and without replicas has no successor.
func TestExternalMasterIsAloneWithSentinels(t *testing.T) {
	if testing.Short() {
		t.Skip("promote waits for half a minute")
	}
	t.Parallel()
	r, _, other, _ := followSentinelsMaster(t)
	other.Kill()
	said, err := r.Master.Promote()
	require.NoError(t, err)
	require.Contains(t, said, "has Sentinels, but no replica")
}

// The old server has Sentinels, which know the new release's password: it is the old one. They would promote
// any replica of their master that they can reach, and turn it back into a replica after its promotion.
func TestExternalWithSentinels(t *testing.T) {
	t.Parallel()
	r, old, other, sentinel := followSentinelsMaster(t)

	// replicas returns one field of each replica that the Sentinel knows, by host.
	replicas := func(field string) map[string]string {
		all := map[string]string{}
		for _, replica := range sentinel.Do("SENTINEL", "REPLICAS", "old").Array {
			fields := map[string]string{}
			for i := 0; i+1 < len(replica.Array); i += 2 {
				fields[replica.Array[i].Str] = replica.Array[i+1].Str
			}
			all[fields["ip"]] = fields[field]
		}
		return all
	}
	failOver := func(from, to *release.Outside) {
		release.Eventually(t, release.Patience, "a failover to "+to.Host(), func() error {
			if sentinel.Do("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "old").Array[0].Str == from.Host() {
				_, err := sentinel.Try("SENTINEL", "FAILOVER", "old")
				return errors.Join(errors.New("the master is the same"), err)
			}
			info, err := from.Try("INFO", "replication")
			return errors.Join(err, mentions(info.Str, "master_link_status:up"))
		})
	}
	release.Eventually(t, release.Patience, "a Sentinel that knows of the new release", func() error {
		if known := replicas("flags"); len(known) < 2 {
			return fmt.Errorf("it knows %v", known)
		}
		return nil
	})

	// After a failover, the server that the release follows can't be fenced.
	failOver(old, other)
	_, err := r.Master.Promote("--timeout", "1s")
	require.ErrorContains(t, err, "it is a replica itself")
	other.Do("SET", "key", "other")
	failOver(other, old)

	// The Sentinels must not fail over to a server without a fence.
	_, err = r.Master.Promote()
	require.ErrorContains(t, err, "can fail over to "+other.Address())
	other.Do("CONFIG", "SET", "replica-priority", "0")
	release.Eventually(t, release.Patience, "a Sentinel that knows the priority", func() error {
		if priority := replicas("slave-priority")[other.Host()]; priority != "0" {
			return fmt.Errorf("it is %q", priority)
		}
		return nil
	})
	load := oldLoad(t, old)
	r.WaitAcknowledged(load, 100)
	_, err = r.Master.Promote()
	require.NoError(t, err)
	r.WaitInSync()
	r.Master.Do("SET", "new", "1")
	release.Eventually(t, release.Patience, "a Sentinel that has ended its last failover", func() error {
		_, err := sentinel.Try("SENTINEL", "FAILOVER", "old")
		require.Error(t, err, "the Sentinel fails over")
		return mentions(err.Error(), "NOGOODSLAVE")
	})
	for host, id := range replicas("runid") {
		require.True(t, host == other.Host() || id == "", "the Sentinel has reached the new release")
	}
	requireAllKept(t, r, load.Stop())
	require.Equal(t, "other", r.Master.Do("GET", "key").Str)
}
