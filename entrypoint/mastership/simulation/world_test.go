// Package simulation runs the pods of a release in a world of its own time: packages controller, mastership, server,
// handover and cluster, as they ship. Networks, disks, Valkey's servers and the write endpoint are models, which fail. A schedule is a
// seed: the same seed gives the same run, to the last event.
package simulation

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"
)

const (
	millisecond = time.Millisecond
	second      = time.Second
)

// kind is what an event is about.
type kind uint8

const (
	evCron    kind = iota // a server's own, once a second
	evStream              // a packet of a replication connection arrives
	evCommand             // a client's write arrives at a server
	evBus                 // a server of a cluster talks to the others
	evBoot                // a server has loaded its data
	evUnblock             // a hanging or busy server goes on

	evAgent // all that follow are the entrypoint's

	evTick    // a machine wants to be woken
	evTask    // a task goes on
	evMessage // a request of another pod arrives
	evAnswer  // the answer to one
	evTimeout // there is none
	evSaved   // the disk has written the record
	evCrash   // PID 1 dies before that
	evPods    // DNS was asked
	evSecond  // a second has passed
	evReport  // a worker reports a result
	evReply   // a write's reply arrives at the endpoint
	evExit

	evClients // clients write
	evStep    // the scenario goes on
	evCall    // a function is called
	evThaw    // a frozen pod goes on
)

// event happens at a time, to a pod. gen ends those of a process that is no more.
type event struct {
	at   time.Duration
	in   *world
	gen  uint32
	turn uint32 // of an evTask
	pod  int16
	kind kind
	data any
}

// due is the place of an event in the queue.
type due struct {
	order uint64 // its time, then its number: those of the same time happen in the order in which they were pushed
	event int32  // its index in world.events
}

// numbered is how many bits of an order are the event's number. The rest is enough for an hour.
const numbered = 22

// world is the pods that elect one master: those of a release, or of one of its shards.
type world struct {
	*timeline
	schedule
	operator
	number int
	name   string   // of the shard
	names  []string // of its pods

	pods  []*pod // every incarnation ever
	named []*pod // the latest of each name
	conns []*conn
	cut   [64]uint64 // cut[from] has the bits of those that it does not reach
	links [64]uint64 // the same for replication alone

	scenario scenario
	history  history
	checkers
	aims []*aim
}

// timeline is one schedule's run.
type timeline struct {
	*memory
	selection
	worlds    []*world // the scenario of the first one says when the run ends
	rng       *rand.Rand
	now       time.Duration
	seq       uint64
	verbose   bool
	counted   counters
	violated  string
	rule      string // the format of violated
	histories int
	processes uint32
	tracing   bool
	log       strings.Builder
}

// memory is what one schedule leaves to the next.
type memory struct {
	queue   []due // a heap in which each node has four children
	events  []event
	free    []int32   // indexes of events that have happened
	packets []*packet // these have arrived
}

func (w *world) push(e event) {
	w.seq++
	e.in = w
	d := due{uint64(e.at)<<numbered | w.seq, int32(len(w.events))}
	if n := len(w.free); n > 0 {
		d.event, w.free = w.free[n-1], w.free[:n-1]
		w.events[d.event] = e
	} else {
		w.events = append(w.events, e)
	}
	h := append(w.queue, d)
	i := len(h) - 1
	for i > 0 {
		parent := (i - 1) / 4
		if d.order > h[parent].order {
			break
		}
		h[i] = h[parent]
		i = parent
	}
	h[i] = d
	w.queue = h
}

func (w *world) pop() event {
	h := w.queue
	top, last := w.events[h[0].event], h[len(h)-1]
	w.free = append(w.free, h[0].event)
	h = h[:len(h)-1]
	w.queue = h
	if len(h) == 0 {
		return top
	}
	i := 0
	for {
		child := 4*i + 1
		if child >= len(h) {
			break
		}
		least := child
		for c := child + 1; c < min(child+4, len(h)); c++ {
			if h[c].order < h[least].order {
				least = c
			}
		}
		if h[least].order > last.order {
			break
		}
		h[i] = h[least]
		i = least
	}
	h[i] = last
	return top
}

// maxEvents is many times more than any schedule has.
const maxEvents = 1_000_000

// run goes on until the scenario ends or an invariant is broken.
func (w *world) run() {
	defer func() {
		for _, w := range w.worlds {
			for _, p := range w.pods {
				p.stopTasks()
			}
		}
	}()
	for len(w.queue) > 0 && w.violated == "" && !w.scenario.done() {
		e := w.pop()
		w.now = e.at
		if w.counted.events++; w.counted.events > maxEvents {
			w.fail(nil, "it does not end")
		}
		e.in.handle(e)
	}
}

func (w *world) handle(e event) {
	switch e.kind {
	case evClients:
		w.clients()
		return
	case evStep:
		w.scenario.step(w)
		return
	case evCall:
		e.data.(func())()
		return
	}
	p := w.pods[e.pod]
	switch {
	case !p.alive:
		w.toNobody(p, e)
	case e.kind == evThaw:
		p.thaw(e.gen)
	case e.kind == evUnblock:
		if e.gen == p.server.gen {
			p.server.goOn(e.data.(halt))
		}
	case e.kind < evAgent && p.server.stopped():
		p.server.later = append(p.server.later, e)
	case e.kind > evAgent && p.frozen:
		p.later = append(p.later, e)
		if r, ok := e.data.(*request); ok && e.kind == evMessage && r.from != nil {
			r.fails()
		}
	case e.kind < evAgent:
		p.toServer(e)
	default:
		p.toAgent(e)
	}
}

// resume lets happen what a stopped process has missed, in order and before anything newer.
func (w *world) resume(missed []event, at time.Duration) {
	for i, e := range missed {
		e.at = at + 10*time.Duration(i) // a real clock moves on between two events, too
		w.push(e)
	}
}

// between is a random time from low to high.
func (w *world) between(low, high time.Duration) time.Duration {
	if high <= low {
		return low
	}
	return low + time.Duration(w.rng.Int64N(int64(high-low)+1))
}

// chance is true in so many of 100 cases.
func (w *world) chance(percent int) bool { return w.rng.IntN(100) < percent }

func (w *world) trace(p *pod, format string, args ...any) {
	if !w.tracing {
		return
	}
	name := cmp.Or(w.name, "-")
	if p != nil {
		name = fmt.Sprintf("%s/%d", p.name, p.id)
	}
	fmt.Fprintf(&w.log, "%9.4f %-5s %s\n", w.now.Seconds(), name, fmt.Sprintf(format, args...))
}

func (w *world) fail(p *pod, format string, args ...any) {
	if w.violated == "" {
		w.violated, w.rule = fmt.Sprintf(format, args...), format
		w.trace(p, "VIOLATION: %s", w.violated)
	}
}
