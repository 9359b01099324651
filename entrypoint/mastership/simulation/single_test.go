package simulation

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// single lets one fault happen to a release that is well. Every write that a replica had then
// has to survive, confirmed or not, and clients wait no longer than the kind of fault allows.
type single struct {
	open
	stage        stage
	fault        fault
	at           time.Duration // of the fault, or when all has to have settled
	hangs        bool          // the next master's server hangs as well, for good
	masterNumber int           // of the previous master
	hung         *pod          // the next master, after its server hung
}

// limits are how long clients may wait after a fault, with a slow network.
var limits = map[fault]time.Duration{
	serverDies: 1500 * millisecond, containerDies: 1500 * millisecond, handoverOrdered: 1500 * millisecond,
	podDies: 2500 * millisecond, serverHangs: 3000 * millisecond,
	diskStalls: 2500 * millisecond, // a replica that can't answer may connect again while it is removed: see acks in package mastership
	podFreezes: 3000 * millisecond, // the pod may wake during the election, with newer data than the candidate
}

// saves is how many records are saved one after another before a write goes on: until a master
// is elected, and until its replicas follow it.
const saves = 8

type stage uint8

const (
	starting stage = iota
	calm
	faulty
	settling
)

func (s *single) step(w *world) {
	w.push(event{at: w.now + stepEvery, kind: evStep})
	w.heal()
	s.settle(w, false)
	switch s.stage {
	case starting:
		if w.check(settleWithin) {
			s.stage, s.at = calm, w.now+w.between(0, second)
		}
	case calm:
		if w.now >= s.at {
			s.begin(w)
		}
	case faulty:
		if s.hangs {
			s.hang(w)
		} else if len(s.faults) == 0 {
			s.stage, s.at = settling, w.now+settleWithin
			if s.hung != nil {
				s.at += settleWithin // a hung server is killed only after a while
			}
		}
	case settling:
		stuck := s.hung != nil && w.now > s.at-settleWithin && s.hung.aloneIntact()
		if stuck {
			w.tooMuchLost()
		}
		if m := w.master(); stuck || s.hung != nil && m != nil && m != s.hung {
			// Its liveness probe fails, so the kubelet restarts the container.
			s.hung.restart(false)
			s.hung = nil
		}
		if s.ended = w.check(s.at); s.ended && w.failsOver() {
			w.counted.gaps[s.fault] = append(w.counted.gaps[s.fault], w.history.gap)
			limit := limits[s.fault] + saves*w.saveTime
			if w.replicated {
				limit += w.syncTime
			}
			if limits[s.fault] > 0 && s.masterNumber == 0 && !w.slowPolls && w.history.gap > limit {
				w.fail(nil, "clients waited %s after fault %d, which may take %s", w.history.gap, s.fault, limit)
			}
		}
	}
}

func (s *single) begin(w *world) {
	s.stage = faulty
	s.fault = pick(w, serverDies, containerDies, podDies, serverHangs, serverBusy, podFreezes, handoverOrdered, diskStalls)
	target := w.target()
	if s.hangs {
		s.fault, target = serverDies, w.master()
		s.masterNumber = target.masterNumber
	}
	for _, p := range w.present() {
		if p != target && w.history.nodes[p.server.data].depth > w.history.nodes[w.history.held].depth {
			w.history.held = p.server.data
		}
	}
	w.history.last, w.history.gap = w.now, 0
	s.until(w, w.strike(s.fault, target))
}

// hang makes the next master's server hang as soon as there is one.
func (s *single) hang(w *world) {
	if m := w.master(); m != nil && m.masterNumber > s.masterNumber && w.chance(30) {
		s.hangs, s.hung = false, m
		m.hang(time.Hour, hangs)
		w.history.held = 0 // only what was confirmed survives two faults
		if w.persists != appendOnly {
			// This is the second pod that loses its data. It may have had the only copy.
			w.history.waive(w.now)
		}
	}
}

// aloneIntact reports whether all other pods may have lost writes. Then PID 1 does not kill a server that hangs.
func (p *pod) aloneIntact() bool {
	return !slices.ContainsFunc(p.world.present(), func(q *pod) bool { return q != p && !q.witness && q.latest.Losses == q.latest.Cleared })
}

// failsOver reports whether any one pod can be lost without a long pause.
func (w *world) failsOver() bool {
	return w.failover && w.data+w.witnesses > 2 && !w.alone()
}

// alone reports whether replicated writes have to wait when one of the data pods is away.
func (w *world) alone() bool {
	return w.replicated && w.data-1 <= max(w.confirm, mastership.Confirms(w.data))
}
