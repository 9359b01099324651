package simulation

import (
	"slices"
	"time"
)

// moment is a step of the protocol at which a fault does more harm than at a random time. It has a pod, and often a second one.
type moment uint8

const (
	stands      moment = iota // a pod becomes a candidate
	voted                     // a pod's vote leaves for a candidate
	elected                   // a candidate becomes master
	listChanged               // the master adds or removes a pod
	syncing                   // a pod sees its server in a full sync from another one
	offered                   // the master asks a pod to be its successor
	handingOver               // the handover to that pod begins
	hung                      // the master tells a pod that its server hangs
	moments

	slotsMoved = moments // to or from a master, with shards
)

// causes are the faults that lead to a moment.
var causes = [...][]fault{
	stands:      {serverDies, containerDies, isolated, pairwise, handoverOrdered},
	voted:       {serverDies, podDies, isolated, pairwise, handoverOrdered},
	elected:     {serverDies, podDies, isolated, podFreezes, handoverOrdered},
	listChanged: {podDies, recordLost, isolated, processFreezes, told},
	syncing:     {serverDies, containerDies, podDies},
	offered:     {handoverOrdered},
	handingOver: {handoverOrdered},
	hung:        {serverHangs},
	slotsMoved:  {pairwise, clockJumps},
}

// aim is a fault that waits for a moment.
type aim struct {
	moment
	strike func(first, second *pod)
}

// swarm is the choice of one schedule: a few kinds of faults, and a few moments. So the same thing can go wrong several times
// in a row, which is rare if each fault may be of any kind.
type swarm struct {
	faults  []fault
	moments []moment
}

func newSwarm(w *world) scenario {
	only := &swarm{}
	for range 1 + w.rng.IntN(4) {
		only.faults = append(only.faults, pick(w, fault(w.rng.IntN(int(faults))), pick(w, serverDies, recordLost, isolated, processFreezes, pairwise, everythingDies)))
	}
	for range 1 + w.rng.IntN(2) {
		only.moments = append(only.moments, moment(w.rng.IntN(int(moments))))
	}
	if slices.Contains(only.faults, everythingDies) {
		w.volumes, w.persists = true, appendOnly // or it does not happen
	}
	w.data, w.loss = min(w.data, 5), pick(w, w.loss, w.loss, 150)
	begin := w.between(second, 2*second)
	return &wild{begin: begin, calm: begin + w.between(3*second, 10*second), pause: pick(w, second, 3*second), only: only}
}

// aimed lets one of the swarm's faults happen, now or at one of its moments.
func (s *wild) aimed(w *world) {
	f, at := pick(w, s.only.faults...), pick(w, s.only.moments...)
	if w.chance(25) {
		s.until(w, w.inject(f))
		return
	}
	delay, toSecond := pick(w, 0, 0, w.between(0, 10*millisecond), w.between(0, 300*millisecond)), w.chance(50)
	later := w.laterFault()
	w.aims = append(w.aims, &aim{at, func(p, other *pod) {
		if toSecond && other != nil {
			p = other
		}
		w.push(event{at: w.now + delay, kind: evCall, data: func() {
			if s.settled == 0 && p.alive && !p.frozen && !p.exiting {
				later(func() { s.until(w, w.strike(f, p)) })
			}
		}})
	}})
	s.until(w, w.inject(pick(w, causes[at]...)))
}

// reach lets the first fault happen that waits for a moment.
func (w *world) reach(m moment, p, other *pod) {
	if i := slices.IndexFunc(w.aims, func(a *aim) bool { return a.moment == m }); i >= 0 {
		w.aims[i].strike(p, other)
		w.aims = slices.Delete(w.aims, i, i+1)
	}
}

// isolate cuts a pod off from all others.
func (w *world) isolate(p *pod, d time.Duration) over {
	w.trace(p, "is cut off")
	for _, q := range w.present() {
		w.cutOff(p, q)
		w.cutOff(q, p)
	}
	return over{at: w.now + d, end: w.mend}
}
