//go:build linux

package controller

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// Change is a change of the master, as one pod saw it.
type Change struct {
	Time    int64         `json:"time"`  // Unix time when the new master was elected
	Term    uint64        `json:"term"`  // of the new master
	Ended   uint64        `json:"ended"` // the term of the old master
	From    string        `json:"from"`
	To      string        `json:"to"`
	Planned bool          `json:"planned,omitempty"` // a handover, not a failover
	Reason  string        `json:"reason,omitempty"`  // only the pod in From knows it
	Gap     time.Duration `json:"gap"`               // from when the old master last seemed to work to the election
}

// maxChanges is how many changes a pod keeps.
const maxChanges = 50

// history records the changes of the master. It decides nothing.
type history struct {
	epoch   int64    // see Start
	changes []Change // the oldest first; snapshots share it

	master  string // the last one
	term    uint64
	seen    time.Duration // when it last worked
	planned bool
	reason  string
}

// recordHistory handles a new status of the machine. Killed is true if the machine has just killed this pod's server.
func (c *Controller) recordHistory(killed bool) {
	h, s := &c.history, &c.status
	if h.master == c.Settings.PodName && h.reason == "" {
		h.reason = c.whyNotMaster(killed)
	}
	if s.Leader == "" || s.Copies {
		h.planned = h.planned || s.Successor != ""
		return
	}
	if s.Promised.Number != h.term && h.master != "" {
		change := Change{h.epoch + int64(c.now/time.Second), s.Promised.Number, h.term, h.master, s.Leader, h.planned, h.reason, c.now - h.seen}
		h.changes = append(slices.Clone(h.changes[max(0, len(h.changes)+1-maxChanges):]), change)
		if !h.planned && s.Leader == c.Settings.PodName && s.Leader != h.master {
			c.counters.Failovers++
		}
	}
	h.master, h.term, h.planned = s.Leader, s.Promised.Number, s.Successor != "" || s.State == mastership.StateHandover
	switch e := c.registry.pods[s.Leader]; {
	case s.Hung:
	case e != nil && s.Leader != c.Settings.PodName:
		h.seen, h.reason = e.lastHeard, ""
	case s.State == mastership.StateMaster && !killed:
		h.seen, h.reason = c.now, ""
	}
}

// whyNotMaster returns why this pod is losing mastership; "" if it does not know.
func (c *Controller) whyNotMaster(killed bool) string {
	handsOver := c.status.State == mastership.StateHandover
	switch {
	case killed:
		return "its server hung"
	case c.observed.State == mastership.Down:
		return "its server crashed"
	case c.status.State == mastership.StateFenced:
		return "most pods did not answer it"
	case c.status.Switchover:
		return "switchover"
	case handsOver && c.leaving.requested():
		return "it was told to stop"
	case handsOver && c.diskFailed():
		return "its disk failed"
	case handsOver:
		return "mastership moved back, or a client asked for a failover"
	}
	return ""
}
