//go:build linux

package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func TestCancelsAMove(t *testing.T) {
	target := cluster.Node{Pod: "b-0", ID: "1", Master: true, Ready: true}
	for name, test := range map[string]struct {
		event     any
		cancelled bool
	}{
		"all is well":             {ShardReported{Shard: "b", Report: ShardReport{Nodes: []cluster.Node{target}}}, false},
		"the target was replaced": {ShardReported{Shard: "b", Report: ShardReport{Nodes: []cluster.Node{{Pod: "b-1", ID: "2", Master: true, Ready: true}}}}, true},
		"this pod holds no lease": {mastership.Tick{}, true},
	} {
		c, _ := newController(settings.Settings{Home: "a-0"})
		cancelled := false
		c.moving = moving{move: cluster.Move{To: target}, cancel: func() { cancelled = true }}
		c.Handle(time.Second, test.event)
		require.Equal(t, test.cancelled, cancelled, name)
	}
}
