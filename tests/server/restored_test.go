//go:build server

package server

import (
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// All pods restart after some shards were restored and one was not, as they do when they get more memory for it.
func TestRestoreOfShardsIsInterrupted(t *testing.T) {
	t.Parallel()
	for _, persistence := range []string{"aof", "none"} {
		t.Run(persistence, func(t *testing.T) {
			t.Parallel()
			r, store := lostShards(t, persistence)
			part := store.Snapshot(2)
			require.NoError(t, os.Rename(part, part+".away"))
			about, err := os.Stat(part + ".away")
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(part, make([]byte, about.Size()), 0o600)) // a restore needs all parts to begin

			r.Options.Env = fromBackup(store)
			r.Start()
			for shard, says := range []string{"restored a backup", "restored a backup", "can't restore a backup"} {
				release.Eventually(t, release.Patience, says, func() error {
					if !strings.Contains(r.Masters[shard].Log(), says) {
						return errors.New("the log does not say it")
					}
					return nil
				})
			}
			for _, p := range r.Masters {
				p.Kill()
			}
			require.NoError(t, os.Rename(part+".away", part))
			r.Start()
			r.WaitSharded()
			require.Equal(t, 1000, keysOf(r))
			release.Eventually(t, release.Patience, "the end of the restore", func() error {
				for _, p := range r.Masters {
					if slices.Contains(p.Files(), "entrypoint-restore.json") {
						return errors.New(p.Name + " still has the name of the backup")
					}
				}
				return nil
			})
		})
	}
}

// Pods never start at the same moment. However late some of them are, only one of a shard may load the backup: two
// servers of a cluster would take the slots, and the keys, from each other.
func TestRestoreWithLatePods(t *testing.T) {
	t.Parallel()
	one := release.Run(t, release.Options{})
	one.Fill("key", 1000, 10)
	store := release.RunStore(t)
	said, err := one.Backup(store)
	require.NoError(t, err, said)
	one.Master.Kill()
	for _, late := range []int{1, 2, 5} { // so many pods start at once
		t.Run(strconv.Itoa(late), func(t *testing.T) {
			r := release.New(t, release.Options{Shards: 3, Replicas: 1})
			r.Options.Env = fromBackup(store.Beside(r))
			for i, p := range r.Pods() {
				if i == late {
					time.Sleep(4 * time.Second)
				}
				p.Create()
			}
			r.WaitSharded()
			require.Equal(t, 1000, keysOf(r))
			for shard := range r.Shards() {
				loads := 0
				for _, p := range r.Shard(shard) {
					loads += strings.Count(p.Log(), "no pod holds data: restoring a backup")
				}
				require.Equal(t, 1, loads, "pods of shard %d that restored the backup", shard)
			}
		})
	}
}

// Nothing keeps a pod of a release that has no data yet: its next version may have the right values.
func TestStopWithoutData(t *testing.T) {
	t.Parallel()
	store := release.RunStore(t)
	r := release.New(t, release.Options{Replicas: 1, Moves: true, Failover: "safe", Env: fromBackup(store)})
	r.Options.Env["GRACE_PERIOD"] = "10m"
	r.Start()
	release.Eventually(t, release.Patience, "the reason", func() error {
		status, err := r.Master.Status()
		if err == nil && !strings.Contains(status.Reason, "restor") {
			err = errors.New(status.Reason)
		}
		return err
	})
	require.Zero(t, r.Replicas[0].Terminate())
	require.Zero(t, r.Master.Terminate(), "the pod that was elected to restore the backup")
}
