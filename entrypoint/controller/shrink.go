//go:build linux

package controller

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
)

// shrinking is the latest order to use fewer shards than the list of pods contains.
type shrinking struct {
	shards int
	until  time.Duration
}

// ShrinkOrder is an order from the shrink command, with a channel for the answer.
type ShrinkOrder struct {
	cluster.Order
	Memory int64 // the container's limit; 0: there is none
	Answer chan cluster.ShrinkStatus
}

func (c *Controller) applyShrink(o ShrinkOrder) cluster.ShrinkStatus {
	if o.Shards > 0 {
		c.shrinking = shrinking{o.Shards, c.now + o.For}
		c.chooseShards()
	}
	state := cluster.ShrinkStatus{Shard: slices.Index(cluster.Shards(c.expectedPods), c.Settings.Shard)}
	if own := c.serverNode(); own != nil {
		state.Node = *own
	}
	state.Pod = c.Settings.PodName
	state.Moving, state.Obstacle = c.moving.cancel != nil && c.moving.problem == "", c.moving.problem
	if state.Obstacle == "" {
		_, state.Obstacle = cluster.NextMove(c.Settings.PodName, c.expectedPods, c.nodes(), c.view)
	}
	state.Memory = memory(c.observed.Info, o.Memory)
	return state
}

// chooseShards decides which shards should own slots: all shards in the list of pods, or only the first ones
// while an order is valid. Kubernetes no longer updates the list in a terminating pod, so such a pod uses
// the number that the first shard reports. That shard is never removed.
func (c *Controller) chooseShards() {
	shards := cluster.Shards(c.expectedPods)
	n := len(shards)
	if n > 0 && n <= c.shrinking.shards {
		c.shrinking = shrinking{} // the list has been updated, so the order is done
	}
	if c.now < c.shrinking.until {
		n = min(n, c.shrinking.shards)
	}
	if n > 0 && c.leaving.requested() {
		first := c.otherShards[shards[0]]
		if first != nil && len(first.report.Nodes) > 0 && first.report.Nodes[0].Shards > 0 {
			n = min(n, first.report.Nodes[0].Shards)
		}
	}
	if n != len(c.desiredShards) && len(c.desiredShards) > 0 {
		c.Log.Info("the number of shards has changed", "shards", n, "before", len(c.desiredShards))
		c.cancelMove() // the slots may have to go elsewhere now
	}
	c.desiredShards = shards[:n]
}

// beingRemoved reports whether this pod's shard is being removed.
func (c *Controller) beingRemoved() bool {
	return len(c.desiredShards) > 0 && !slices.Contains(c.desiredShards, c.Settings.Shard)
}

// emptied reports whether a shard that is being removed has moved all its slots.
func (c *Controller) emptied() bool {
	return c.beingRemoved() && cluster.Shrunk(len(c.desiredShards), c.desiredShards, c.nodes())
}

// otherShardsStay reports whether a pod of another shard has just said that it does not have to stop.
func (c *Controller) otherShardsStay() bool {
	return slices.ContainsFunc(c.nodes(), func(n cluster.Node) bool {
		return cluster.Shard(n.Pod) != c.Settings.Shard && !n.Leaving && n.Age < ShardGoneAfter/3
	})
}

// memory returns how much memory the server's keys need, and its limit. A server that evicts keys has no
// limit here.
func memory(i info.Info, container int64) cluster.Memory {
	m := cluster.Memory{Used: i.Int("used_memory"), Keys: i.KeysMemory(), Limit: i.Int("maxmemory")}
	switch {
	case m.Limit == 0:
		m.Limit = container
	case i["maxmemory_policy"] != "noeviction":
		m.Limit = 0
	}
	return m
}

// ShardGoneAfter is how long a removed shard may be silent before the cluster forgets it. Until then its pods
// may still be moving slots.
const ShardGoneAfter = 30 * time.Second

// ShardGone reports that no pod of a removed shard answers any more.
type ShardGone string
