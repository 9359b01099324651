package simulation

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
)

// operations are the kinds of schedules in which an operator does something while any faults happen.
var operations = []*plan{
	{name: "pods deleted by force", stream: 101, share: 3, kept: []uint64{354043339656}, draw: func(w *world) scenario { return operate(w, &forced{at: w.between(second, 4*second)}) }},
	{name: "restore", stream: 102, share: 3, draw: func(w *world) scenario { return operate(w, newRestore(w)) }},
	{name: "upgrade", stream: 103, share: 2, draw: func(w *world) scenario { return operate(w, newUpgrade(w)) }},
	{name: "data elsewhere", stream: 104, share: 1, draw: func(w *world) scenario { return operate(w, newRelocation(w)) }},
	{name: "new key and password", stream: 105, share: 1, draw: func(w *world) scenario { return operate(w, newRotation(w)) }},
	{name: "clients of another shard", stream: 106, share: 2, draw: func(w *world) scenario {
		w.data, w.failover, w.confirm = pick(w, 1, 2, 2, 3, 5), true, 0
		s := operate(w, &otherShard{})
		s.scales = w.chance(20)
		return s
	}},
	{name: "shards", stream: 107, share: 2, draw: newShards},
	{name: "switchovers", stream: 108, share: 3, draw: newSwitchovers},
}

// operator is what an operator has done to the release.
type operator struct {
	restores bool        // the values name a backup
	backup   bucket      // where that is
	location *relocation // nil: the release never had its data elsewhere
	secret   secret      // what new pods mount; zero: the release has neither key nor password
	unlisted []*pod      // pods that were deleted by force, and may still run
	release  *shards     // nil: it has no shards
	removed  bool        // this shard's pods are not replaced
	lostNode *pod        // its node is cut off, whatever other faults end
}

// operation is something that an operator does.
type operation interface {
	// step goes on with it, and checks what has to hold meanwhile.
	step(w *world, s *operated)
	// pending says what is missing until it is done, and how long after the last fault that may take; "" if nothing is.
	pending(w *world) (missing string, within time.Duration)
}

// operated is an operation during any faults. Once both are over, all has to settle as after faults alone.
type operated struct {
	wild
	operation operation
}

func operate(w *world, o operation) *operated {
	begin := w.between(0, 3*second)
	return &operated{wild{begin: begin, calm: begin + w.between(3*second, 12*second), pause: pick(w, second, 3*second, 6*second)}, o}
}

func (s *operated) step(w *world) {
	s.operation.step(w, s)
	missing, within := s.operation.pending(w)
	if missing != "" && s.settled > 0 {
		s.settled = max(s.settled, w.now+settleWithin)
		if w.now > s.calm+within {
			w.fail(nil, "not done %s after the last fault: %s", within, missing)
		}
	}
	s.wild.step(w)
	s.ended = s.ended && missing == ""
}

func (s *operated) exited(w *world, p *pod) {
	if w.named[p.slot] == p {
		s.wild.exited(w, p)
	}
}

// terminate sends a pod SIGTERM, unless it has got that.
func (p *pod) terminate() {
	if p.alive && !p.told {
		p.told = true
		p.world.trace(p, "SIGTERM")
		p.report(0, controller.Stop{}) // it waits while the pod is frozen
	}
}

// amend changes what DNS tells a pod by what the operator has done.
func (p *pod) amend(s *peer.Survey) {
	if w := p.world; !w.noDNS {
		s.Previous = w.location.previous(w)
		p.hideUnlisted(s)
	}
}
