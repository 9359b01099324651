package simulation

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// roll replaces the pods of each StatefulSet one after the other, all sets at once, as a
// change of the chart's values does. With a broken image no new pod ever starts.
type roll struct {
	open
	broken bool
	grace  time.Duration
	sets   []*set
	at     time.Duration // when it begins, or has to be over
	ready  bool
}

// set is a StatefulSet: its pods are replaced from the last to the first.
type set struct {
	slots   []int
	waiting *pod // told to stop, or new and not ready yet
}

func newRoll(w *world, broken bool) *roll {
	r := &roll{broken: broken, grace: 15 * second, sets: []*set{{slots: []int{0}}, {}}}
	for slot := 1; slot < w.data; slot++ {
		r.sets[1].slots = append(r.sets[1].slots, slot)
	}
	if w.witnesses > 0 {
		r.sets = append(r.sets, &set{})
		for i := range w.witnesses {
			r.sets[2].slots = append(r.sets[2].slots, maxData+i)
		}
	}
	return r
}

func (r *roll) step(w *world) {
	w.push(event{at: w.now + stepEvery, kind: evStep})
	w.heal()
	r.settle(w, false)
	if !r.ready {
		if r.ready = w.check(settleWithin); r.ready {
			r.at = w.now
			w.history.last, w.history.gap = w.now, 0
		}
		return
	}
	rolling := false
	for _, s := range r.sets {
		rolling = s.next(w, r) || rolling
	}
	if limit := r.limit(w); w.now-w.history.last > limit {
		w.fail(nil, "no write was acknowledged for %s in a roll", limit)
	}
	switch {
	case r.broken:
		if gone := len(w.named) - w.absent() - len(w.present()); gone > 1 {
			w.fail(nil, "%d pods are gone, and their successors can't start", gone)
		}
		r.ended = w.now > r.at+r.grace-second
	case !rolling:
		if r.at > 0 {
			r.at = -w.now - settleWithin
		}
		r.ended = w.check(-r.at)
	}
	if r.limit(w) < r.grace {
		w.counted.gap = max(w.counted.gap, w.history.gap)
	}
}

// limit is how long clients may wait. With two data pods, replicated writes have to wait while
// one of them is away.
func (r *roll) limit(w *world) time.Duration {
	if w.alone() {
		return r.grace + settleWithin
	}
	return 1500*millisecond + saves*w.saveTime
}

// next takes a StatefulSet's next step, and reports whether one is left.
func (s *set) next(w *world, r *roll) bool {
	if p := s.waiting; p != nil {
		if now := w.named[p.slot]; now == p || r.broken || !now.alive || !w.serves(now) {
			return true
		}
		s.waiting = nil
	}
	if len(s.slots) == 0 {
		return false
	}
	p := w.named[s.slots[len(s.slots)-1]]
	s.slots = s.slots[:len(s.slots)-1]
	s.waiting = p
	p.told = true
	w.trace(p, "SIGTERM")
	p.handle(controller.Stop{})
	return true
}

// serves reports whether a pod is ready.
func (w *world) serves(p *pod) bool {
	switch p.controller.Snapshot().State {
	case mastership.StateMaster, mastership.StateReplica, mastership.StateWitness:
		return true
	}
	return false
}

func (r *roll) exited(w *world, p *pod) {
	if !r.broken {
		r.open.exited(w, p)
	}
}

// absent counts the names that never had a pod.
func (w *world) absent() (n int) {
	for _, p := range w.named {
		n += count(p == nil)
	}
	return n
}

// uninstall stops all pods at once. The last one with data has everything.
type uninstall struct {
	open
	at     time.Duration
	shared bool // the witnesses are masters of other shards: they do not stop before this one has gone
	// namespace: Kubernetes deletes that, and with it the pods first, so that their names still resolve.
	namespace bool
}

func (u *uninstall) stopped(w *world) (pods []*pod) {
	return slices.DeleteFunc(w.present(), func(p *pod) bool { return p.witness && u.shared })
}

func (u *uninstall) step(w *world) {
	w.push(event{at: w.now + stepEvery, kind: evStep})
	within := 3 * leaveWithin
	if u.namespace {
		within = 60 * second
	}
	switch {
	case u.at == 0:
		if w.check(settleWithin) {
			u.at = w.now + within
			w.stopAll(u.stopped(w))
			w.noService = !u.namespace
		}
	case w.now > u.at:
		w.fail(nil, "%d pods are still there %s after the release was uninstalled", len(u.stopped(w)), within)
	}
}

// stopAll tells pods to stop, each at a moment of its own.
func (w *world) stopAll(pods []*pod) {
	for _, p := range pods {
		p.told = true
		w.trace(p, "SIGTERM")
		p.handle(controller.Stop{})
	}
}

func (u *uninstall) exited(w *world, p *pod) {
	u.ended = len(u.stopped(w)) == 0
	last := !p.witness && !slices.ContainsFunc(w.present(), func(p *pod) bool { return !p.witness })
	if last && !w.history.within(w.history.head, p.disk.saved.data) {
		w.fail(p, "the last pod with data does not have confirmed write %d", w.history.head)
	}
}

// deletion is somebody who deletes all pods at once. Their StatefulSets replace each that has left. What is checked is
// that all pods leave, and that there is a master again: leftOf excuses the loss of data.
type deletion struct {
	open
	at time.Duration
}

// exited has the pod replaced, which takes a while: an image may have to be pulled.
func (d *deletion) exited(w *world, p *pod) {
	left := w.leftOf(p)
	d.until(w, over{at: w.now + w.between(300*millisecond, 12*second), end: func() { w.back(p, left) }})
}

func (d *deletion) step(w *world) {
	w.push(event{at: w.now + stepEvery, kind: evStep})
	w.heal()
	d.settle(w, false)
	switch {
	case d.at == 0:
		if w.check(settleWithin) {
			d.at = w.now + maxData*15*second
			w.stopAll(w.present())
		}
	case slices.ContainsFunc(w.present(), func(p *pod) bool { return p.told }):
		if w.now > d.at {
			w.fail(nil, "pods that were deleted are still there")
		}
	default:
		d.ended = w.check(d.at + settleWithin)
	}
}

// scaling changes the number of pods, up or down, in one go.
type scaling struct {
	open
	to int
	at time.Duration
}

func (s *scaling) step(w *world) {
	w.push(event{at: w.now + stepEvery, kind: evStep})
	switch {
	case s.at == 0:
		if w.check(settleWithin) {
			s.at = w.now + settleWithin + time.Duration(max(0, w.data-s.to))*leaveWithin
			w.scale(s.to)
		}
	default:
		s.ended = w.check(s.at)
	}
}

// scale changes the number of pods with data, as an operator does. A pod that is removed stays until the others do
// without it; one that is still leaving when its name is wanted again has a successor then.
func (w *world) scale(to int) {
	if len(w.pods)+to > len(w.cut) {
		return
	}
	w.trace(nil, "scales to %d data pods", to)
	w.note("scales to %d data pods", to)
	for slot := range maxData {
		p := w.named[slot]
		switch {
		case slot >= to:
			w.expected &^= 1 << slot
			if p != nil && p.alive && !p.told {
				p.told = true
				w.trace(p, "SIGTERM")
				p.handle(controller.Stop{})
			}
		case w.expected&(1<<slot) == 0:
			w.expected |= 1 << slot
			if p == nil || !p.alive {
				w.spawn(slot, &disk{})
			}
		}
	}
	w.data = to
}

func (s *scaling) exited(w *world, p *pod) {}
