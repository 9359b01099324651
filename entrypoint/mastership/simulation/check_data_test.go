package simulation

import (
	"math/bits"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// holdings is what a pod's server has held, and must hold.
type holdings struct {
	most       int32              // the most data that a poll has seen
	owed       int32              // a confirmed write that the others rely on it to have; 0: none
	owedBy     mastership.Version // the list from which it learned that, if it was off the list before
	lostAt     time.Duration      // when its record last got a loss
	leftMaster time.Duration      // when it last said that it is intact while its server was detached
}

// survives reports whether a write is confirmed, and its loss is not excused.
func (w *world) survives(write int32) bool {
	return w.keeps() && w.history.within(write, w.history.head)
}

// hasHeld reports whether the server has a write, or had it before it lost data.
func (o *checker) hasHeld(write int32) bool {
	h := &o.world.history
	return h.within(write, o.most) || h.within(write, o.server.data)
}

// noteData takes note of what a poll has seen.
func (o *checker) noteData() {
	h, k := &o.world.history, &o.known
	if !h.within(k.data, o.most) {
		o.most = k.data
	}
	if h.within(h.head, k.data) {
		o.owed = h.head
	}
	if t := o.leading(); t != nil && t.filled == 0 && k.master && k.data != 0 && k.process == t.process {
		t.filled = max(k.offset, 1)
	}
	for replicas := k.linked; replicas != 0; replicas &= replicas - 1 {
		o.confirmed[bits.TrailingZeros64(replicas)] = k.head
	}
	if k.syncs {
		o.world.reach(syncing, o.pod, k.source)
	}
}

// noteLosses takes note of a record. A pod that was off the list has missed writes, which it needs to be intact again.
func (o *checker) noteLosses(r *mastership.Record) {
	if r.Losses != o.latest.Losses {
		o.lostAt = o.world.now
	}
	joined := func(l *mastership.Members) uint64 {
		e := memberOf(l, o.name)
		return e.Joined * uint64(count(e.ID == r.ID))
	}
	if t := o.world.terms[r.Members.Term]; t != nil && t.by != o && joined(&r.Members) != joined(&o.latest.Members) {
		o.owed, o.owedBy = t.lists[r.Members.Number-1].head, r.Members.Version
	}
}

// noteForgiveness takes note of a heartbeat which says that others have made up for the pod's loss.
func (o *checker) noteForgiveness(m *mastership.Message) {
	if r := &o.latest; m.Lease.Cleared == r.Losses && r.Cleared != r.Losses {
		o.owed = 0
	}
}

// checkForgiveness checks the first heartbeat which says that this pod's loss does not matter any more.
func (o *checker) checkForgiveness(t *term, m *mastership.Message) {
	w := o.world
	if m.Lease.Cleared == 0 || m.Lease.Cleared != o.latest.Losses || o.witness {
		return
	}
	listed := false
	for i := len(t.lists) - 1; i >= 0 && !listed; i-- {
		if listed = memberOf(&t.lists[i].Members, o.name).Pod != ""; t.lists[i].made < o.lostAt {
			break
		}
	}
	if !listed {
		t.by.violates("forgives a loss of %s, which is no member and misses each new write (invariant 9)", o.name)
	}
	if m.Successor == o.name && o.latest.Cleared != o.latest.Losses && o.known.up() && w.survives(o.owed) && !w.history.within(o.owed, o.known.data) {
		t.by.violates("forgives a loss of its successor %s, which lacks confirmed write %d", o.name, o.owed)
	}
}

// checkState checks what a pod says about its data.
func (o *checker) checkState(s *mastership.State) {
	w, h, k := o.world, &o.world.history, &o.known
	if o.witness {
		return
	}
	if !k.up() {
		if s.Intact || s.InSync || !s.Loading {
			o.violates("says what its server holds, although that does not answer")
		}
		return
	}
	if s.Intact && s.Losses == o.latest.Losses && !h.within(o.owed, k.data) && w.survives(o.owed) {
		o.violates("says that it is intact, but lacks confirmed write %d (invariant 9)", o.owed)
	}
	t := w.terms[s.Position.Term]
	switch {
	case t == nil || !w.keeps():
	case k.data == 0 && t.filled > 0 && s.Position.Offset >= t.filled:
		o.violates("says that it has %v up to offset %d, but its server is empty", t.Term, s.Position.Offset)
	case s.InSync && !h.within(t.began, k.data):
		o.violates("says that it is in sync with %v, but lacks write %d, with which that began", t.Term, t.began)
	}
}

// checkKill checks a master that has killed its hung server. Enough replicas must have detached from it, or a full sync may drop
// their data. After a long time, it does not wait for intact ones.
func (o *checker) checkKill() {
	w, t := o.world, o.leading()
	if t == nil || !o.ran || o.server.runs || o.known.State != mastership.Hung || o.told || !w.keeps() {
		return
	}
	l := &t.lists[len(t.lists)-1].Members
	detached, all := countData(l, func(e mastership.Member) bool {
		return e.Pod != o.name && w.checkerOf(e.ID).leftMaster >= o.lastUp
	})
	late := o.clock()-o.known.Asked > 9*second || !o.controller.Settings.Election.Failover && o.gaveUp
	if !late && memberOf(l, o.name).Data && detached < max(1, all-l.Confirm) {
		o.violates("kills its hung server while only %d intact replicas have detached from it", detached)
	}
}

// handsOver is called when a handover begins.
func (o *checker) handsOver(to *pod) {
	if to != nil {
		o.successor = to.name
		o.world.reach(handingOver, o.pod, to)
	}
}

// checkHandover checks that a successor has everything when a handover is done.
func (o *checker) checkHandover(to *pod, term mastership.Term) {
	switch s := &o.server; {
	case !o.leads() || o.latest.Promised != term: // that mastership is over, so the result does not count
	case s.master && s.pausedTo <= o.world.now:
		o.violates("ends a handover, but its server does not hold writes")
	case to.server.source == o.pod && to.server.up && !o.world.history.within(s.data, to.server.data):
		o.violates("ends a handover, but %s lacks write %d", to.name, s.data)
	}
}
