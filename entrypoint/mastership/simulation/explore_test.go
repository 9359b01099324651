package simulation

import (
	"flag"
	"hash/maphash"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var depth = flag.Int("depth", 1, "how many faults TestExplore combines")

// exploredFaults are those that befall one pod.
var exploredFaults = []fault{serverDies, containerDies, podDies, recordLost, isolated, serverHangs, podFreezes, diskStalls, handoverOrdered, told}

// TestExplore tries all schedules of a small world instead of random ones: three pods, and each fault in each pod in each state
// that the faults before lead through. States are told apart by a hash, so each is tried once. The times of messages and the
// lengths of faults are not varied: random schedules do that.
func TestExplore(t *testing.T) {
	e := explorer{seen: map[uint64]bool{}, hash: maphash.MakeSeed()}
	states := e.run(t, nil)
	for n := 1; n <= *depth; n++ {
		var next []position
		for _, s := range states {
			for _, f := range exploredFaults {
				for pod := range 3 {
					next = append(next, e.run(t, append(slices.Clone(s.path), choice{s.event, f, pod}))...)
				}
			}
		}
		t.Logf("%d faults: %d schedules, which lead to %d new states", n, len(states)*len(exploredFaults)*3, len(next))
		states = next
	}
}

// choice is a fault that befalls a pod before an event.
type choice struct {
	event int
	fault fault
	slot  int
}

// position is how a state is reached. Tasks can't be copied, so each schedule runs from the start.
type position struct {
	path  []choice
	event int
}

type explorer struct {
	memory
	seen map[uint64]bool
	hash maphash.Seed
}

// run runs a schedule, and returns the states after its last fault that no schedule before has reached.
func (e *explorer) run(t *testing.T, path []choice) (found []position) {
	s := &chosen{path: path}
	s.visit = func(w *world) {
		if state := e.state(w); !e.seen[state] {
			e.seen[state] = true
			found = append(found, position{path, w.counted.events})
		}
	}
	w := newWorldIn(&e.memory, 1, &plan{draw: s.draw}, false)
	w.run()
	require.Empty(t, w.violated, "faults, each with its event and pod: %v", path)
	return found
}

// state returns a hash of what decides how the pods go on. It leaves out times, offsets and ids, which hardly ever repeat.
func (e *explorer) state(w *world) uint64 {
	type podState struct {
		state, leader, promised, source                 string
		term, synced, members                           uint64
		list                                            int
		intact, saving, frozen, told, cut, stalled      bool
		runs, loads, stopped, master, up, syncs, hasAll bool
		least                                           int
	}
	var all [3]podState
	for slot := range all {
		p := w.named[slot]
		if !p.alive {
			continue
		}
		r, s, snapshot := &p.latest, &p.server, p.controller.Snapshot()
		all[slot] = podState{
			snapshot.State, snapshot.Leader, r.Promised.Pod, "", r.Promised.Number, r.Synced.Number, r.Members.Term.Number, len(r.Members.Pods),
			r.Losses == r.Cleared, p.saving, p.frozen, p.told, w.cut[p.id] != 0, w.stalled[slot] > w.now,
			s.runs, s.loads, s.stopped(), s.master, s.up, s.syncs, w.history.within(w.history.head, s.data), s.least,
		}
		if s.source != nil {
			all[slot].source = s.source.name
		}
	}
	return maphash.Comparable(e.hash, all)
}

// chosen lets given faults happen to a release that is well.
type chosen struct {
	open
	world   *world
	path    []choice     // the faults that are still to come
	visit   func(*world) // is called before each event once there are none
	well    bool         // the release has started
	settled time.Duration
}

func (s *chosen) draw(w *world) scenario {
	s.world = w
	w.schedule = schedule{
		data: 3, failover: true, replicated: true, persists: appendOnly, volumes: true, direct: true, grace: 600 * second,
		latency: 2 * millisecond, syncTime: 100 * millisecond, saveTime: 10 * millisecond, writeEvery: 60 * millisecond,
	}
	return s
}

// done is called before each event.
func (s *chosen) done() bool {
	w := s.world
	for len(s.path) > 0 && s.path[0].event == w.counted.events {
		if p := w.named[s.path[0].slot]; p.alive && !p.frozen && !p.exiting {
			s.until(w, w.strike(s.path[0].fault, p))
		}
		s.path, s.settled = s.path[1:], 0
	}
	if s.well && len(s.path) == 0 {
		s.visit(w)
	}
	return s.ended
}

func (s *chosen) step(w *world) {
	w.push(event{at: w.now + stepEvery, kind: evStep})
	w.heal()
	s.settle(w, false)
	switch {
	case !s.well:
		s.well = w.check(settleWithin)
	case len(s.faults) > 0:
		s.settled = 0
	case s.settled == 0:
		s.settled = w.now + settleWithin
	default:
		s.ended = len(s.path) == 0 && w.check(s.settled)
	}
}
