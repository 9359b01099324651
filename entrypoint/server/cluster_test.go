//go:build linux

package server

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func TestFirstNodes(t *testing.T) {
	dir := t.TempDir()
	prepare(t, dir, "a-shard-17-0")
	first, err := os.ReadFile(filepath.Join(dir, conf.NodesFile))
	require.NoError(t, err)
	require.Regexp(t, "^0011[0-9a-f]{36} :0@0 myself,master ", string(first))
	prepare(t, dir, "a-shard-17-0")
	again, err := os.ReadFile(filepath.Join(dir, conf.NodesFile))
	require.NoError(t, err)
	require.Equal(t, first, again, "the id stays")
}

// Valkey 8.1 refuses such a file: a replica has another shard than its master.
func TestNodesAreRepaired(t *testing.T) {
	dir := t.TempDir()
	const (
		master  = "aa 10.0.0.1:6379@16379,,tls-port=0,shard-id=11 master - 0 0 1 connected 0-5460\n"
		replica = "bb 10.0.0.2:6379@16379,,shard-id=22,tls-port=0 myself,slave aa 0 0 1 connected\n"
		old     = "cc 10.0.0.3:6379@16379 slave aa 0 0 1 connected\n"
		vars    = "vars currentEpoch 3 lastVoteEpoch 0\n"
	)
	path := filepath.Join(dir, conf.NodesFile)
	require.NoError(t, os.WriteFile(path, []byte(master+replica+old+vars), 0o600))
	prepare(t, dir, "a-shard-0-0")
	repaired, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, master+"bb 10.0.0.2:6379@16379,,shard-id=11,tls-port=0 myself,slave aa 0 0 1 connected\n"+old+vars, string(repaired))
}

// With shards, detaching a server does not abort a full sync that is in progress.
func TestAFullSyncOutlastsItsSource(t *testing.T) {
	for syncing, idle := range map[string]bool{"0": true, "1": false} {
		status := Status{Info: info.Info{"role": "slave", "master_host": "127.0.0.1", "master_port": "1", "master_sync_in_progress": syncing}}
		require.Empty(t, status.Source())
		require.Equal(t, idle, status.idle())
	}
}

// After a handover, the old master keeps writes paused until it can redirect the clients.
func TestRedirectsWithoutSlots(t *testing.T) {
	const node = "%040d 10.0.0.1:6379@16379 %s - 0 0 1 connected%s\n"
	for slots, redirects := range map[string]bool{" 0-16383": false, "": true} {
		w := watcher{Server: &Server{settings: settings.Settings{Shard: "0"}}, status: Status{Nodes: fmt.Sprintf(node, 1, "myself,master", slots)}}
		require.Equal(t, redirects, w.redirectsWrites(&Desired{}))
		require.False(t, w.redirectsWrites(&Desired{Want: mastership.Want{Role: mastership.HandsOff}}), "slots may move here during a handover")
		w.gate.source = "10.0.0.2:6379"
		require.True(t, w.redirectsWrites(&Desired{}))
	}
}

func TestFencedMasterRefusesReplicas(t *testing.T) {
	w := watchReal(t, enginetest.DefaultEngine(t))
	w.settings.Shard, w.status.Info, w.answersReads = "0", info.Info{"role": "master"}, true
	_, err := w.do("ACL", "SETUSER", acl.Replication, ">password")
	require.NoError(t, err)
	for _, replicas := range []int{0, mastership.Fenced, 0} {
		w.SetDesired(Desired{Want: mastership.Want{Role: mastership.Master, MinReplicas: replicas}})
		w.reconcile()
		user, err := w.do("ACL", "LIST")
		require.NoError(t, err)
		require.Equal(t, replicas == 0, strings.HasPrefix(user.Array[0].Str, "user "+acl.Replication+" on"), user.Array[0].Str)
	}
}

func prepare(t *testing.T, dir, pod string) {
	t.Helper()
	_, err := prepareNodes(dir, pod, cluster.Placeholder{}, engine.Release{})
	require.NoError(t, err)
}
