//go:build linux

package controller

import (
	"context"
	"errors"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
)

// moving is the state of moving slots to another shard, one move at a time.
type moving struct {
	cancel    context.CancelFunc // nil: no slots are moving
	move      cluster.Move       // the one under way
	ended     time.Duration      // when the last one did
	notBefore time.Duration      // when the next move may begin
	problem   string             // why the last one failed
}

// SlotMove is a move of slots to another shard, a few of them at once.
type SlotMove struct {
	cluster.Move
	AtOnce int
}

// Moved reports that a move has ended.
type Moved struct {
	cluster.Move
	Err error
}

const (
	// movePause is the time between two moves, so that all pods learn of the first.
	movePause = time.Second
	// moveRetry is the time between two attempts.
	moveRetry = 5 * time.Second
	// movePart is how many bytes of data move at once.
	movePart = 32 << 20
)

// startMove moves slots to another shard if this pod's server is a master and has too many.
func (c *Controller) startMove() {
	if c.moving.cancel != nil || c.leaving.requested() && !c.beingRemoved() || c.now < c.moving.notBefore {
		return
	}
	move, _ := cluster.NextMove(c.Settings.PodName, c.expectedPods, c.nodes(), c.view)
	if move.To.ID == "" {
		return
	}
	c.Log.Info("moving slots to another shard", "slots", move.Slots.Len(), "to", move.To.Pod)
	atOnce := max(1, c.view.Self().Slots.Len()*movePart/int(max(1, memory(c.observed.Info, 0).Keys)))
	c.moving.move, c.moving.cancel = move, c.Workers.MoveSlots(SlotMove{move, atOnce})
}

// cancelMove cancels the move that is under way, if there is one.
func (c *Controller) cancelMove() {
	if c.moving.cancel != nil {
		c.moving.cancel()
	}
}

func (c *Controller) moved(m Moved) {
	c.moving.cancel()
	// The server may have become a replica meanwhile.
	c.Server.ResetMasterLogin()
	c.view.Moved = c.now
	c.moving = moving{ended: c.now, notBefore: c.now + movePause}
	if m.Err != nil && !errors.Is(m.Err, context.Canceled) {
		c.moving.notBefore, c.moving.problem = c.now+moveRetry, m.Err.Error()
		c.Log.Warn("not all slots were moved", "error", m.Err)
	}
}
