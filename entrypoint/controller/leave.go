//go:build linux

package controller

import (
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

const (
	// graceMargin is kept free at the end of the grace period.
	graceMargin = 2 * time.Second
	// LingerFor is how long the write endpoint keeps accepting connections once the pod may exit: it takes a moment until
	// all nodes stop sending clients to this pod.
	LingerFor = time.Second
	// ReconnectIn is how soon clients reconnect. Kubernetes may still send them to this pod.
	ReconnectIn = time.Second
	// reconnectsFor is how long the pod goes on serving clients that come back.
	reconnectsFor = 15 * time.Second
)

// leaving is the state of the pod's shutdown.
type leaving struct {
	deadline time.Duration // of the grace period; 0: the pod was not told to stop
	unused   bool          // see neverUsed
	replaced bool          // see leaveReplaced
	exiting  bool          // the pod shuts down its server
	code     int           // the exit code
	over     bool          // nothing is left to do
}

func (l *leaving) requested() bool { return l.deadline > 0 }

// withdrawn reports whether the pod takes no part in the release any more.
func (l *leaving) withdrawn() bool { return l.unused || l.replaced }

type (
	// Stop reports that the pod was told to stop (SIGTERM).
	Stop struct{}
	// Drained reports that the write endpoint has no client left.
	Drained struct{}
	// Gone reports that the server has ended for good.
	Gone struct{ Code int }
	// Over reports that the last messages were sent, and nothing is left to do.
	Over struct{}
)

// stopMargin is the time between the shutdown of the server and the start of its snapshot.
const stopMargin = time.Second

// beginStop handles SIGTERM. The machine decides when the pod may exit.
func (c *Controller) beginStop() {
	if c.leaving.exiting {
		return
	}
	c.leaving.deadline = c.now + max(c.Settings.GracePeriod-graceMargin, 1)
	c.leaving.unused = c.neverUsed()
	last := c.timeToServe()
	if c.Endpoint != nil {
		last -= LingerFor + ReconnectIn
	}
	if c.leaving.unused || c.observed.Damaged || c.waitsForData() || c.copyProblem() != "" {
		last = 0
	}
	c.Log.Info("told to stop", "latest", max(last, 0).String())
	if c.observed.State == mastership.Hung && c.othersHoldData() {
		// It may hang until the end, and other pods have its data.
		c.Server.Signal(syscall.SIGKILL)
	}
	if c.emptied() {
		c.leave()
		return
	}
	if !c.beingRemoved() {
		c.cancelMove()
	}
	c.step(mastership.Stop{Deadline: c.now + max(last, 0), Delay: c.handoverDelay()})
}

// neverUsed reports whether this pod has no data, and never knew a master with data. No other pod needs its data or its vote then, so
// it leaves at once, and no longer votes. It may be stopped because an upgrade corrects its values.
func (c *Controller) neverUsed() bool {
	noMaster := c.status.Restores || c.status.Leader == "" && c.machine.Record().Members.Term == mastership.Term{}
	return noMaster && c.observed.State == mastership.Up && !c.observed.hasData
}

// timeToServe is how long the pod can serve clients and still save its data before the deadline.
func (c *Controller) timeToServe() time.Duration {
	return c.leaving.deadline - c.now - c.observed.SaveTime() - stopMargin
}

// leave shuts the pod down: first the clients are disconnected, then the server stops, and the loop ends last.
func (c *Controller) leave() {
	if c.leaving.exiting {
		return
	}
	c.leaving.exiting = true
	c.Log.Info("leaving")
	c.Workers.WithdrawVotes()
	if c.witness() {
		c.handle(Gone{})
		return
	}
	if c.Endpoint == nil {
		c.Server.Stop(c.leaving.deadline)
		return
	}
	c.Workers.Drain(c.now + min(LingerFor+reconnectsFor, c.timeToServe()))
}
