package simulation

import (
	"math"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

const forever = time.Duration(math.MaxInt64)

// route is the state of a write endpoint after the last event.
type route struct {
	connection *connection
	until      time.Duration
	term       mastership.Term
}

// answers takes note of an answer to a heartbeat that leaves.
func (o *checker) answers(m *mastership.Message, current bool) {
	w := o.world
	if m.Promised != m.Term {
		return // it refuses
	}
	if m.Term.Number >= o.voted.Number {
		o.voted = m.Term
	}
	arrived := w.now
	if h := o.heard; h.term == m.Term && h.sent == m.Echo {
		arrived, o.followed = h.arrived, h.arrived
		if !h.ended {
			o.promise = promise{h.term, arrived + mastership.LeaseTime - mastership.Drift}
		}
		o.lastMaster = max(o.lastMaster, h.clock)
	}
	w.terms[m.Term].bind(o, arrived, mastership.LeaseTime)
	if m.State.Intact && (!current || o.known.source == nil) {
		o.leftMaster = w.now
	}
}

// bind takes note that a pod will vote for no other pod for a while, by its own clock.
func (t *term) bind(voter *checker, from, lasts time.Duration) {
	t.bound[voter.recordID] = max(t.bound[voter.recordID], from+time.Duration(float64(lasts)/voter.rate))
}

// promised returns until when no other pod can be elected, by the master's list or the one before.
func (t *term) promised() (until time.Duration) {
	for i := max(0, len(t.lists)-2); i < len(t.lists); i++ {
		l := &t.lists[i].Members
		end := func(e mastership.Member) time.Duration {
			if e.ID == t.by.recordID {
				return forever
			}
			return t.bound[e.ID]
		}
		for _, e := range l.Pods {
			at := end(e)
			if at <= until {
				continue
			}
			if bound := func(e mastership.Member) bool { return end(e) >= at }; majority(l, bound) || allData(l, bound) {
				until = at
			}
		}
	}
	return until
}

// extend takes note of how long other pods' endpoints may trust the master. With failover, a master that is alone may soon
// have other voters.
func (t *term) extend() {
	until := t.promised()
	if until == forever && t.by.controller.Settings.Election.Failover {
		until = t.by.world.now + mastership.LeaseTime
	}
	t.lease = max(t.lease, until)
}

// checkEndpoint checks the orders that the write endpoint got.
func (o *checker) checkEndpoint() {
	w, c, before := o.world, o.endpoint.connection, o.route
	if t := o.leading(); t != nil && o.endpoint.replicas < o.latest.Members.Confirm {
		o.violates("lets %d replicas confirm a write, but elections rely on %d (invariant 8)", o.endpoint.replicas, o.latest.Members.Confirm)
	}
	if c == nil || c == before.connection && c.until == before.until {
		return
	}
	o.route = route{c, c.until, o.latest.Promised}
	if c == before.connection && o.route.term != before.term && o.withheld {
		o.violates("relays replies of %v that its endpoint had withheld, although there was an election since", before.term)
	}
	t := w.terms[o.route.term]
	if t == nil || len(t.lists) == 0 || o.skipped || t.by.skipped {
		return // a lease may last too long if a clock stood still
	}
	covered := t.lease
	if t.by == o {
		covered = t.promised()
	}
	if left := float64(c.until-o.clock()) / o.rate; covered < forever && left > float64(covered-w.now+millisecond) {
		o.violates("trusts %s for %s, but the promises end in %s (invariant 3)", t.Pod, time.Duration(left), covered-w.now)
	}
}

// checkFence checks that a server may accept writes only while no other pod can be elected, and that it follows no other server
// while its pod has no master.
func (o *checker) checkFence() {
	w, want, t := o.world, o.watched.Desired().Want, o.leading()
	if want.Role == mastership.Replica && o.controller.Snapshot().Leader == "" && o.controller.Settings.Data.RestoreFrom == "" {
		o.violates("lets its server follow %s although it has no master", want.Source)
	}
	switch {
	case t != nil && o.controller.Snapshot().State == mastership.StateMaster:
		o.lastMaster = o.clock()
	case t == nil && want.MinReplicas != mastership.Fenced:
		o.violates("is not master, and does not fence its server")
	}
	if t == nil || o.skipped || w.now < t.promised() {
		return
	}
	if want.MinReplicas != mastership.Fenced {
		o.violates("does not fence its server although the promises have ended")
	}
	// In a handover the server holds writes. Its watcher may have just begun to lift the fence.
	if s := &o.server; s.accepts() && !o.exiting && want.Role != mastership.HandsOff && o.known.MinReplicas != mastership.Fenced {
		o.violates("does not stop its server, which accepts writes although the promises have ended")
	}
}
