package simulation

import (
	"fmt"
	"math/rand/v2"
	"time"
)

// schedule is a schedule's own, drawn from its seed.
type schedule struct {
	data, witnesses int
	confirm         int // the user's setting; 0: none
	failover        bool
	replicated      bool // every write through an endpoint waits for replicas
	waits           int  // without that, so many of 100 writes do
	failback        time.Duration
	giveUp          time.Duration
	reserve         uint // the pods that are master only while no other can be
	persists        persistence
	saves           int  // with snapshots, a server saves one in so many of 100 seconds
	volumes         bool // data and record outlive a pod
	flushes         bool // a full sync drops the old data first
	direct          bool // clients also write to the servers themselves
	latency         time.Duration
	syncTime        time.Duration
	saveTime        time.Duration // of a record
	grace           time.Duration // the grace period of all pods
	writeEvery      time.Duration
	loss            int // of 1000 messages so many are lost, doubled, or late
	slowPolls       bool
	skewed          bool // clocks run apart
	sentinels       bool // clients ask them for the master
	redis           bool // Valkey Cluster behaves as in Redis 7.0

	expected  uint // the pods that the list of peers names
	noDNS     bool
	noService bool
	stalled   [slots]time.Duration // until when a pod's disk does not write
	damaged   [slots]bool          // pods that lost data and have not caught up
	fewest    int                  // copies of a confirmed write since there are any such pods
	forgot    [slots]bool          // pods that lost their record and are no members again
}

// counters tell what a run was about.
type counters struct {
	events, faults, writes, confirmed, relayed, masters, handovers, split, beyond int
	settled                                                                       time.Duration           // the longest time from the last fault until all was well
	gap                                                                           time.Duration           // the longest without an acknowledged write in a roll
	gaps                                                                          [faults][]time.Duration // the same after each single fault
}

func (c *counters) add(d counters) {
	c.events += d.events
	c.faults += d.faults
	c.writes += d.writes
	c.masters += d.masters
	c.confirmed += d.confirmed
	c.relayed += d.relayed
	c.handovers += d.handovers
	c.split += d.split
	c.beyond += d.beyond
	c.settled = max(c.settled, d.settled)
	c.gap = max(c.gap, d.gap)
	for f := range d.gaps {
		c.gaps[f] = append(c.gaps[f], d.gaps[f]...)
	}
}

func (c counters) String() string {
	return fmt.Sprintf("%d events, %d faults, %d masters, %d handovers, %d writes, %d confirmed, %d relayed (%d by two masters while a clock stood still), %d times too much data was lost; settled after %.1f s at most, longest gap %.2f s",
		c.events, c.faults, c.masters, c.handovers, c.writes, c.confirmed, c.relayed, c.split, c.beyond, c.settled.Seconds(), c.gap.Seconds())
}

// plan is a kind of schedules.
type plan struct {
	name   string
	stream uint64   // tells its seeds apart from those of others
	share  int      // of 100 schedules
	kept   []uint64 // seeds that once failed: they always run
	draw   func(w *world) scenario
}

func newWorld(seed uint64, pl *plan, tracing bool) *world {
	return newWorldIn(&memory{}, seed, pl, tracing)
}

// newWorldIn does the same in the memory of a schedule that has ended.
func newWorldIn(m *memory, seed uint64, pl *plan, tracing bool) *world {
	m.queue, m.events, m.free = m.queue[:0], m.events[:0], m.free[:0]
	w := (&timeline{memory: m, rng: rand.New(rand.NewPCG(seed, pl.stream)), tracing: tracing, selection: selection{seed: seed}}).addWorld()
	w.draw()
	w.scenario = pl.draw(w)
	w.trace(nil, "%+v", w.schedule)
	w.start()
	return w
}

func (t *timeline) addWorld() *world {
	w := &world{timeline: t, number: len(t.worlds), names: names, named: make([]*pod, slots), history: history{nodes: make([]node, 1, 256)}}
	t.worlds = append(t.worlds, w)
	return w
}

// start creates the pods.
func (w *world) start() {
	for slot := range slots {
		if slot < w.data || slot >= maxData && slot < maxData+w.witnesses {
			w.expected |= 1 << slot
		}
	}
	for slot := range slots {
		if w.expected&(1<<slot) != 0 {
			w.spawn(slot, &disk{})
		}
	}
	w.push(event{at: w.now, kind: evClients})
	w.push(event{at: w.now + stepEvery, kind: evStep})
}

func pick[T any](w *world, of ...T) T { return of[w.rng.IntN(len(of))] }

func (w *world) draw() {
	w.data = pick(w, 2, 2, 3, 3, 3, 3, 4, 5, 5, 6, 7)
	w.failover = w.chance(80)
	if w.failover && (w.data == 2 || w.chance(15)) {
		w.witnesses = pick(w, 0, 1, 1, 2, 3)
	}
	if w.data > 3 && w.chance(20) {
		w.confirm = 1
	}
	w.replicated, w.waits = w.chance(60), 20
	w.persists, w.saves = pick(w, nothing, snapshots, appendOnly), 10
	w.volumes = w.chance(50)
	w.flushes = w.chance(50)
	w.direct = w.chance(30)
	w.latency = pick(w, millisecond, 2*millisecond, 2*millisecond, 20*millisecond)
	w.syncTime = pick(w, 50*millisecond, 300*millisecond, 1500*millisecond)
	w.saveTime = pick(w, 0, 0, 0, 10*millisecond, 50*millisecond, 200*millisecond)
	w.writeEvery = pick(w, 20*millisecond, 60*millisecond)
	w.loss = pick(w, 0, 0, 10, 50)
	w.slowPolls = w.chance(30)
	w.skewed = w.chance(40)
	w.grace = 600 * second
	if w.chance(20) {
		w.failback = 2 * second
	}
	if w.chance(20) {
		w.reserve = uint(w.rng.IntN(1 << w.data))
	}
	w.sentinels = w.witnesses > 0 && w.chance(50)
}

// steady is for schedules that measure how long clients have to wait.
func (w *world) steady() {
	w.loss, w.waits, w.writeEvery, w.saveTime = 0, 0, 15*millisecond, min(w.saveTime, 100*millisecond)
}
