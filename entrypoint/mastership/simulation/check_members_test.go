package simulation

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// list is a list of members that a master has made.
type list struct {
	mastership.Members
	made   time.Duration
	head   int32 // the last confirmed write then; 0 if the master lacks it
	stored bool  // enough pods are known to have had it on disk
}

func (t *term) add(l mastership.Members) {
	w := t.by.world
	next := list{Members: l, made: w.now}
	if w.history.within(w.history.head, t.by.server.data) {
		next.head = w.history.head
	}
	t.lists = append(t.lists, next)
}

// isStored reports whether no pod can be elected by an older list: most voters have had this one on disk, or all pods with data.
func (t *term) isStored(l *list) bool {
	has := func(e mastership.Member) bool {
		return slices.ContainsFunc(t.by.world.checkers.all, func(o *checker) bool { return o.recordID == e.ID && !newer(l.Version, o.newest) })
	}
	l.stored = l.stored || !newer(l.Version, t.by.newest) && (majority(&l.Members, has) || allData(&l.Members, has))
	return l.stored
}

// knownMember reports whether a pod is on a list of this term that is stored.
func (t *term) knownMember(pod string) bool {
	for i := range t.lists {
		if l := &t.lists[i]; memberOf(&l.Members, pod).Pod != "" && t.isStored(l) {
			return true
		}
	}
	return false
}

// checkChange checks the master's next list.
func (o *checker) checkChange(t *term, next *mastership.Members) {
	n := len(t.lists)
	last := &t.lists[n-1]
	wasAlone := n > 1 && len(t.lists[n-2].Pods) == 1
	if !wasAlone && !t.isStored(last) {
		o.violates("changes its list before the last one is stored (invariant 4)")
	}
	var changed []mastership.Member
	for _, e := range slices.Concat(last.Pods, next.Pods) {
		if memberOf(&last.Members, e.Pod) != memberOf(next, e.Pod) && !slices.ContainsFunc(changed, func(c mastership.Member) bool { return c.ID == e.ID }) {
			changed = append(changed, e)
		}
	}
	switch {
	case len(changed) > 1:
		o.violates("changes %d members at once (invariant 4)", len(changed))
	case len(changed) == 1 && changed[0].Pod != o.name:
		o.world.reach(listChanged, o.pod, o.world.latestOf(changed[0].Pod))
		if len(next.Pods) < len(last.Pods) {
			o.checkRemoval(t, changed[0], next)
		}
	}
}

// checkRemoval checks that the master can do without a member.
func (o *checker) checkRemoval(t *term, removed mastership.Member, next *mastership.Members) {
	w, h := o.world, &o.world.history
	answers := func(e mastership.Member) bool {
		return e.Pod == o.name || o.clock()-max(t.electedAt, o.contact(e.Pod).answered) < 3*mastership.HeartbeatInterval
	}
	if !majority(next, answers) && (removed.Data || !allData(next, answers)) {
		o.violates("removes %s while most of the others are silent", removed.Pod)
	}
	if removed.Pod == o.successor {
		o.violates("removes %s during the handover to it", removed.Pod)
	}
	// A pod that has lost its record has no data either.
	exists := func(e mastership.Member) bool { return w.latestOf(e.Pod).checker.recordID == e.ID }
	// Its server may have connected again since the last poll. What it confirms then is excused: see strays.
	write := o.confirmed[w.latestOf(removed.Pod).id]
	if !removed.Data || !exists(removed) || !w.survives(write) || !h.within(write, o.server.data) {
		return
	}
	holds := func(e mastership.Member) bool { return e.Pod != o.name && w.checkerOf(e.ID).hasHeld(write) }
	// A pod that has ended after the operator removed it will never get the write.
	mayHold := func(e mastership.Member) bool {
		p := w.latestOf(e.Pod)
		return e.Pod != o.name && exists(e) && (p.alive || w.expected&(1<<p.slot) != 0 || holds(e))
	}
	others, _ := countData(next, mayHold)
	have, _ := countData(next, holds)
	if have < min(next.Confirm, others) && w.checkerOf(removed.ID).hasHeld(write) {
		o.violates("removes %s, and leaves confirmed write %d on %d replicas (invariant 8)", removed.Pod, write, have)
	}
}

// checkHeartbeat checks what the master tells another pod.
func (o *checker) checkHeartbeat(m *mastership.Message, current bool) {
	w, t, lease := o.world, o.own(m.Term), &m.Lease
	t.extend()
	if current && lease.History != "" {
		if !t.serves {
			t.serves, t.process = true, o.known.process
		}
		if o.known.Process != uint64(t.process) {
			o.violates("is still master although its server has ended (invariant 10)")
		}
	}
	if lease.Join && memberOf(&t.lists[0].Members, m.To).Pod == "" && !t.knownMember(m.To) {
		o.violates("lets %s replicate before most voters know it as a member", m.To)
	}
	// WAIT counts each link. And the last master's list may still win, in which one replica may be missing.
	need := m.Members.Confirm + count(!t.knownMember(o.name))
	if current && o.known.up() {
		need += o.known.doubled
	}
	if lease.Acks < need {
		o.violates("lets %d replicas confirm a write instead of %d (invariant 8)", lease.Acks, need)
	}
	if !slices.Contains(w.names, m.To) {
		return // only its address is known
	}
	to := w.latestOf(m.To)
	if lease.Cleared != t.forgiven[m.To] {
		t.forgiven[m.To] = lease.Cleared
		to.checker.checkForgiveness(t, m)
	}
	if m.Successor != "" {
		o.handover = o.clock()
		w.reach(offered, o.pod, to)
	}
	if lease.Hung {
		w.reach(hung, o.pod, to)
	}
	if lease.Go && to.told && lease.For == to.clockID {
		o.checkDismissal(t, m)
	}
}

// checkDismissal checks that a master lets a pod go only when it knows that the other members stay.
func (o *checker) checkDismissal(t *term, m *mastership.Message) {
	if o.told || o.world.latestOf(m.To).exiting {
		return // the whole release may stop, or the last master has let it go
	}
	for _, e := range t.lists[0].Pods {
		if e.Pod != o.name && e.Pod != m.To && memberOf(&m.Members, e.Pod) == e && o.contact(e.Pod).answered < t.electedAt {
			o.violates("lets %s go before %s has answered", m.To, e.Pod)
		}
	}
}
