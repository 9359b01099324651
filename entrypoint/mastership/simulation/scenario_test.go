package simulation

import (
	"fmt"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// scenario is a plan of what goes wrong when.
type scenario interface {
	step(w *world)
	done() bool
	exited(w *world, p *pod) // a pod left by itself
}

const (
	stepEvery = 50 * millisecond
	// settleWithin is the bound for one master that all others follow, once no fault is
	// left: a lease, an election that another outbid, and full syncs.
	settleWithin = 15 * second
	// leaveWithin is how long a pod may take to leave while others wait for that: it has to be removed from the list of
	// members, to send its clients away, and to disappear from DNS.
	leaveWithin = 7 * second
)

// open are the faults that are not over.
type open struct {
	faults []over
	ended  bool
}

func (o *open) done() bool { return o.ended }

func (o *open) until(w *world, f over) {
	if f.at > w.now || f.end != nil {
		o.faults = append(o.faults, f)
	}
}

// settle ends the faults whose time has come, and all if it is time.
func (o *open) settle(w *world, all bool) {
	for i := 0; i < len(o.faults); i++ {
		f := o.faults[i]
		if f.at > w.now && !all {
			continue
		}
		o.faults = append(o.faults[:i], o.faults[i+1:]...)
		i = -1
		if f.end != nil {
			f.end()
		}
	}
}

func (o *open) exited(w *world, p *pod) {
	d := w.leftOf(p)
	o.until(w, over{at: w.now + w.between(300*millisecond, 3*second), end: func() { w.back(p, d) }})
}

// wild lets faults happen at any time and of any number, until all are over at once.
type wild struct {
	open
	begin   time.Duration // of the faults
	calm    time.Duration // their end
	pause   time.Duration // at most, between two faults
	scales  bool          // an operator also changes the number of pods
	only    *swarm        // nil: any faults, at any time
	next    time.Duration
	settled time.Duration // when all has to have settled; 0 before
}

func (s *wild) step(w *world) {
	w.push(event{at: w.now + stepEvery, kind: evStep})
	w.heal()
	switch {
	case w.now < s.begin:
	case w.now < s.calm && !w.cutShort():
		s.settle(w, false)
		if w.now >= s.next {
			s.next = w.now + w.nextFault(s.pause, func() { s.fault(w) })
		}
	case s.settled == 0:
		s.settle(w, true)
		w.recover()
		s.settled = w.now + settleWithin
		if s.scales {
			s.settled += maxData * leaveWithin // pods leave one after the other, once all that replace them have the data
		}
	default:
		s.settle(w, true)
		s.ended = w.check(s.settled)
	}
}

func (s *wild) fault(w *world) {
	switch {
	case s.scales && w.chance(30):
		w.scale(1 + w.rng.IntN(maxData))
	case s.only != nil:
		s.aimed(w)
	default:
		s.until(w, w.inject(fault(w.rng.IntN(int(faults)))))
	}
}

// check reports whether all is well, and fails the run if that takes too long.
func (w *world) check(by time.Duration) bool {
	missing := w.unsettled()
	if missing == "" {
		w.counted.settled = max(w.counted.settled, w.now-by+settleWithin)
		return true
	}
	if w.now > by {
		w.fail(nil, "not settled %s after the last fault: %s", settleWithin, missing)
	}
	return false
}

// recover ends whatever is wrong: all pods are there, and reach each other.
func (w *world) recover() {
	w.trace(nil, "all faults are over")
	w.noDNS, w.loss = false, min(w.loss, 10) // with more loss, some pod is always out of touch
	clear(w.stalled[:])
	for _, p := range w.named {
		switch {
		case p == nil:
		case !p.alive:
			w.back(p, p.disk)
		default:
			p.thaw(p.freezes)
			p.server.goOn(hangs | scripts)
		}
	}
	w.mend()
}

// unsettled says what is missing until all is well; empty if nothing is.
func (w *world) unsettled() string {
	m := w.master()
	if m == nil {
		return "no master"
	}
	if m.stoodStill() {
		return m.name + " may not know yet that its lease is over"
	}
	if !m.server.accepts() {
		return m.name + " accepts no writes"
	}
	if !w.history.within(w.history.head, m.server.data) && w.keeps() {
		w.fail(m, "confirmed write %d is lost: the master has %d", w.history.head, m.server.data)
	}
	if !w.history.within(w.history.held, m.server.data) {
		w.fail(m, "write %d is lost, which a replica had: the master has %d", w.history.held, m.server.data)
	}
	present := w.present()
	if got, want := len(m.latest.Members.Pods), w.members(); got != want {
		return fmt.Sprintf("there are %d members instead of %d", got, want)
	}
	for _, p := range present {
		state, s := p.controller.Snapshot(), &p.server
		switch {
		case w.expected&(1<<p.slot) == 0:
			return p.name + " was removed, and has not left"
		case state.Leader != m.name || !p.witness && p.endpoint.master() != m:
			return p.name + " has no lease of " + m.name
		case p != m && !p.witness && (s.source != m || !s.up || state.State != mastership.StateReplica):
			return p.name + " is not in sync with " + m.name
		}
	}
	return ""
}

// members is how many there are to be: the pods with data, and witnesses for two of them.
func (w *world) members() int {
	data, witnesses := 0, 0
	for _, p := range w.present() {
		data += count(!p.witness)
		witnesses += count(p.witness)
	}
	if data != 2 {
		return data
	}
	return data + witnesses
}

// keeps reports whether confirmed writes have to survive: not if the release was told to go
// on without pods that may hold them.
func (w *world) keeps() bool { return w.giveUp == 0 }
