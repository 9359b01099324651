//go:build linux

package controller

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// election is the state of the decisions that the controller makes, not the machine.
type election struct {
	noMasterSince time.Duration   // since when there is no master; 0: there is one
	gaveUp        bool            // this pod no longer waits for silent pods
	failbackTerm  mastership.Term // the last term in which this pod tried to hand over to the first pod
}

// giveUp makes the pods elect a master without the silent pods, in releases without failover. The first pod decides that
// for all, once it has waited long enough. It needs a pod with data that answers, or the operator's permission to start
// without data.
func (c *Controller) giveUp() {
	s := &c.status
	home := c.Settings.HomePod()
	switch {
	case s.Leader != "":
		c.election.noMasterSince, c.election.gaveUp = 0, false
		return
	case c.election.noMasterSince == 0:
		c.election.noMasterSince = c.now
	}
	if c.Settings.Election.Failover || c.Settings.Standalone() || c.election.gaveUp || s.Copies {
		return
	}
	left := c.election.noMasterSince + c.Settings.Election.BootstrapWait - c.now
	if c.Settings.PodName != home {
		e := c.registry.pods[home]
		c.election.gaveUp = e != nil && e.GaveUp && c.now-e.lastAnswer < time.Second
	} else if left > 0 {
		c.wakeAt(c.now + left)
	} else {
		c.election.gaveUp = c.Settings.Election.EmptyMaster == settings.Start || c.othersHoldData() || c.wasMaster()
	}
	if c.election.gaveUp {
		c.Log.Warn("electing a master without the pods that do not answer: they may hold newer data")
		c.step(mastership.Order{Force: true})
	}
}

// advice returns what an operator can do if a pod has waited for long.
func (c *Controller) advice(s *mastership.Status) string {
	switch {
	case c.Settings.Standalone() || s.State != mastership.StateWaiting || s.Copies || s.Restores || c.election.noMasterSince == 0 || c.now-c.election.noMasterSince < c.Settings.Election.BootstrapWait:
		return ""
	case !c.registry.listed:
		return "; DNS does not know this pod: check the cluster's DNS and network policies"
	default:
		return "; bring it back, or set failover.policy to available"
	}
}

// wasMaster reports whether this pod was master last, and has the data on disk.
func (c *Controller) wasMaster() bool {
	return c.observed.Start.Position.HasData && c.machine.Record().Members.Term.Pod == c.Settings.PodName
}
