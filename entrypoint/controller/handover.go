//go:build linux

package controller

import (
	"maps"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
)

// handOver brings another pod's server up to date with this pod's. From then on this pod's server pauses writes, while a
// fence would refuse them.
func (c *Controller) handOver(pod string) {
	address := ""
	if e := c.registry.pods[pod]; e != nil {
		address = c.serverAddress(&e.Peer)
	}
	c.Workers.HandOver(address, c.machine.Record().Promised)
}

func (c *Controller) handedOver(e mastership.HandoverEnded) {
	result := "failed"
	if e.Done {
		result = "done"
		if c.Settings.HasSentinels() {
			// If the successor is not elected by then, this server has to accept commands again.
			c.Server.SetPausedUntil(c.now + mastership.VoteTime)
		}
	}
	// Snapshots share the old map.
	c.counters.Handovers = maps.Clone(c.counters.Handovers)
	c.counters.Handovers[result]++
	c.step(e)
}

// failBack orders a handover to the first pod in releases whose clients only find the master there. It does not wait until
// all pods are healthy.
func (c *Controller) failBack() {
	home, s := c.Settings.HomePod(), &c.status
	if c.Settings.HasEndpoint() || c.Settings.Standalone() || c.Settings.PodName == home || s.State != mastership.StateMaster || c.election.failbackTerm == s.Promised {
		return
	}
	c.election.failbackTerm = s.Promised
	c.step(mastership.Order{HandoverTo: home})
}

// diskReportTime is how long the other pods may need to report that their own disks fail, too.
const diskReportTime = 3 * time.Second

// diskFailed reports whether the server has not been able to write its files for a while.
func (c *Controller) diskFailed() bool {
	return c.observed.UnwritableSince > 0 && c.now-c.observed.UnwritableSince >= diskReportTime
}

// prefersHandover reports whether another pod should be master because this pod's disk fails. A pod whose disk is
// read-only or gone can't save a vote: a handover needs enough pods that can.
func (c *Controller) prefersHandover(observed *server.Status) bool {
	if observed.UnwritableSince == 0 || !c.Settings.HasEndpoint() {
		return false
	}
	if !observed.Master() {
		return true
	}
	voters, votes := 0, 0
	for _, m := range c.status.Members {
		if !m.Vote {
			continue
		}
		voters++
		e := c.registry.pods[m.Pod]
		if m.Pod == c.Settings.PodName && !observed.ReadOnly || e != nil && !e.ReadOnly && c.now-e.lastHeard < mastership.LeaseTime {
			votes++
		}
	}
	return c.diskFailed() && 2*votes > voters
}
