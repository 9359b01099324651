//go:build linux

package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func TestChooseBackup(t *testing.T) {
	shards := []string{"v-0", "v-1", "v-2"}
	empty, data, restored := ShardReport{Restores: undecided}, ShardReport{Nodes: []cluster.Node{{Master: true}}}, ShardReport{Restores: "monday", Nodes: []cluster.Node{{Master: true}}}
	for name, tt := range map[string]struct {
		own            string
		others         map[string]ShardReport
		name, obstacle string
		newer          bool
	}{
		"the first shard chooses":             {own: "v-0", others: map[string]ShardReport{"v-1": empty, "v-2": empty}},
		"the others wait for it":              {own: "v-1", others: map[string]ShardReport{"v-0": empty, "v-2": empty}, obstacle: "waiting for the first shard to choose a backup"},
		"a shard does not answer":             {own: "v-0", others: map[string]ShardReport{"v-2": empty}, obstacle: "waiting for v-1: it may hold data"},
		"a shard that loads may have data":    {own: "v-0", others: map[string]ShardReport{"v-1": {}, "v-2": empty}, obstacle: "waiting for v-1: it may hold data"},
		"a shard has data":                    {own: "v-0", others: map[string]ShardReport{"v-1": empty, "v-2": data}, newer: true},
		"another shard was restored before":   {own: "v-0", others: map[string]ShardReport{"v-1": restored, "v-2": empty}, name: "monday"},
		"this shard was added to the release": {own: "v-3", others: map[string]ShardReport{"v-0": data, "v-1": data, "v-2": data}, newer: true},
	} {
		t.Run(name, func(t *testing.T) {
			others := map[string]*shardState{}
			for shard, report := range tt.others {
				others[shard] = &shardState{report: report}
			}
			name, obstacle, newer := chooseBackup(tt.own, shards, others)
			require.Equal(t, tt.name, name)
			require.Equal(t, tt.obstacle, obstacle)
			require.Equal(t, tt.newer, newer)
		})
	}
}

// chosen records which backup the pod is restored from.
type chosen struct {
	Workers
	last backup.Chosen
}

func (w *chosen) SaveChosen(c backup.Chosen) { w.last = c }

// A shard knows which backup it comes from until all shards have a master.
func TestSettleRestore(t *testing.T) {
	saved := &chosen{}
	c := &Controller{Options: Options{Workers: saved}, registry: newRegistry("v-0-0"), sharding: sharding{otherShards: map[string]*shardState{"v-1": {}}, expectedPods: []string{"v-0-0", "v-1-0"}}}
	c.Settings.Shard = "v-0"
	saved.last = backup.Chosen{Name: "monday"}
	c.restore = restore{chosen: saved.last, settled: true}
	c.status = mastership.Status{Leader: "v-0-0"}
	c.settleRestore()
	require.Equal(t, "monday", c.restoredBackup())
	require.Equal(t, "monday", saved.last.Name)
	c.otherShards["v-1"].report.Nodes = []cluster.Node{{Pod: "v-1-0", Master: true}}
	c.settleRestore()
	require.Empty(t, c.restoredBackup())
	require.Zero(t, saved.last)
}

// A pod that stops during a restore hands nothing over. So its server must not become master, and accept writes.
func TestRestoreEndsWithItsPod(t *testing.T) {
	c, _ := newController(settings.Settings{Election: settings.Election{Failover: true}})
	c.restore, c.leaving.unused = restore{due: true}, true
	c.Handle(time.Second, Fetched{Empty: true})
	require.False(t, c.restore.settled)
}
