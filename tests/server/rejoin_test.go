//go:build server

package server

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// The pod that was master comes back as a replica. With files from which that is
// possible it takes in only what it missed, and so do the others.
func TestStoppedMasterRejoins(t *testing.T) {
	t.Parallel()
	for i, engine := range release.Engines(t) {
		for _, persistence := range release.Turn(i, []string{"rdb", "aof"}) {
			t.Run(engine.Name+", "+persistence, func(t *testing.T) {
				t.Parallel()
				r := release.Run(t, release.Options{Engine: engine, Moves: true, Replicas: 2, Persistence: persistence, Password: password})
				r.Fill("key", 1000, 100)
				load := r.LoadWith(r.Clients())
				r.WaitAcknowledged(load, 50)
				r.Master.Replace()
				r.WaitAcknowledged(load, 50)
				ledger := load.Stop()
				info := r.WaitSettled().MustInfo()
				require.Equal(t, "0", info["sync_full"], "full syncs from the new master")
				require.NotEqual(t, "0", info["sync_partial_ok"])
				requireUnnoticed(t, r, ledger)
				for _, p := range r.Pods() {
					p.RequireFilled("key", 1000)
				}
			})
		}
	}
}

// Synced and stable for a while, the master's pod takes mastership back.
func TestFailback(t *testing.T) {
	t.Parallel()
	type setting struct{ policy, persistence string }
	for _, c := range release.Few([]setting{{"", "aof"}, {"safe", "none"}}, []setting{{"", "none"}, {"", "rdb"}, {"", "aof"}, {"safe", "none"}, {"safe", "aof"}}) {
		t.Run(fmt.Sprintf("policy %q, %s", c.policy, c.persistence), func(t *testing.T) {
			t.Parallel()
			r := release.Run(t, release.Options{
				Moves: true, Failover: c.policy, Replicas: 2, Persistence: c.persistence,
				Env: map[string]string{"FAILBACK": "auto", "FAILBACK_AFTER": "1s"},
			})
			load := r.LoadWith(r.Clients())
			for range 2 {
				r.WaitAcknowledged(load, 50)
				r.Master.Delete()
				require.NotEqual(t, r.Master, r.Leader())
				r.Master.Create()
				r.Master.WaitReady()
				waitLeader(t, r, r.Master)
			}
			ledger := load.Stop()
			r.WaitInSync()
			requireUnnoticed(t, r, ledger)
		})
	}
}

func waitLeader(t *testing.T, r *release.Release, p *release.Pod) {
	t.Helper()
	release.Eventually(t, release.Patience, p.Name+" to be master", func() error {
		if r.Leader() != p {
			return errors.New("another pod is")
		}
		return nil
	})
}

// stays checks for a while that a pod other than the master's is master.
func stays(t *testing.T, r *release.Release, d time.Duration) {
	t.Helper()
	release.Throughout(t, d, "mastership stays where it is", func() error {
		if r.Leader() == r.Master {
			return errors.New("the master's pod is master")
		}
		return nil
	})
}

func TestFailbackNever(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Moves: true, Replicas: 1, Env: map[string]string{"FAILBACK": "never", "FAILBACK_AFTER": "100ms"}})
	r.Master.Replace()
	r.WaitSettled()
	stays(t, r, 4*time.Second)
}

// While a pod is missing, a roll may be under way.
func TestNoFailbackWhileAPodIsMissing(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Moves: true, Replicas: 2, Env: map[string]string{"FAILBACK": "auto", "FAILBACK_AFTER": "1s"}})
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 50)
	require.Zero(t, r.Master.Delete())
	r.Others(r.Master, r.Leader())[0].Terminate() // at the end of its grace period: on a busy machine, its server may be killed
	r.Master.Create()
	r.Master.WaitReady()
	stays(t, r, 3*time.Second)
	for _, p := range r.Replicas {
		if !p.Running() {
			p.Remove()
			p.Create()
		}
	}
	waitLeader(t, r, r.Master)
	ledger := load.Stop()
	r.WaitInSync()
	requireUnnoticed(t, r, ledger)
}
