//go:build linux

package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// The lease of a master without replicas has no end. Another shard adds what is left to its own clock, which may be ahead.
func TestReportsALeaseThatEnds(t *testing.T) {
	c, o := newController(settings.Settings{Election: settings.Election{Failover: true}})
	c.Handle(0, mastership.Pods{{Name: "a-0", Expected: true, Presence: mastership.Exists}})
	c.Handle(2*time.Second, detached(2*time.Second))
	c.Handle(2*time.Second, Saved{o.records})
	promoted := detached(2 * time.Second)
	promoted.Info["role"] = "master"
	c.Handle(2*time.Second, promoted)

	left := c.reportShard().Left
	require.Greater(t, left, MaxQueryWait)
	require.Less(t, left, mastership.LeaseTime)
}

// Another shard adds the time that its query has waited to the lease. A jump of this pod's clock is no such time.
func TestQueryDoesNotWaitDuringAJump(t *testing.T) {
	c, _ := newController(settings.Settings{Election: settings.Election{Failover: true}})
	in := Incoming{Envelope{Query: &ShardQuery{}}, make(chan Envelope, 1)}
	c.Handle(time.Second, in)
	c.Handle(3*time.Second, mastership.ClockJumped{By: 2 * time.Second})
	c.Handle(3*time.Second+MaxQueryWait, mastership.Tick{})
	require.Len(t, in.Answer, 1)
	require.Equal(t, MaxQueryWait, (<-in.Answer).Report.Waited)
}
