package simulation

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	schedules = flag.Int("schedules", 0, "how many schedules of each kind to run, instead of the default")
	seed      = flag.Uint64("seed", 0, "the one schedule to run, with a trace of its events")
	verbose   = flag.Bool("all", false, "with -seed: trace heartbeats and polls, too")
	first     = flag.Uint64("first", 1+rand.Uint64N(1e12), "the first seed; by default a new one in each run")
	times     = flag.Int("times", 1, "run so many times more schedules of each kind")
	part      excerpt
)

func TestMain(m *testing.M) {
	flag.Func("without", "with -seed: leave out the faults with these numbers, such as 1,4", part.leaveOut)
	flag.DurationVar(&part.calm, "calm", 0, "with -seed: end all faults at this time")
	flag.Parse()
	// Schedules make much garbage, and keep almost nothing.
	debug.SetGCPercent(2000)
	if *hunts != "" {
		hunt(*hunts)
		return
	}
	m.Run()
}

// plans are the kinds of schedules, with their share of all that run.
//
// What holds in all of them: what the checker checks. No master acknowledges through an endpoint what it executed after
// a later one acknowledged anything. A write that enough replicas confirmed is part of all that
// is confirmed later. Once no fault is left there is one master within settleWithin, which all
// others follow, and every pod is a member and has a lease.
//
// What is excused: more than Confirm pods that lose their data before they are back in sync, or
// more than a minority that loses its records before it is in the list again (mayHarm). Two
// masters while the clock of one stood still with it, which are counted. An old server that
// accepts direct writes in the first 0.1 s after it woke, or while its PID 1 does not run. A write
// that was confirmed by a replica which does not know that it was removed from the list: its PID 1 does not
// run, or the master's disk stalls, so that the new list is not sent.
var plans = append([]*plan{
	{name: "any faults", stream: 1, share: 40, draw: func(w *world) scenario {
		begin := w.between(0, 3*second)
		return &wild{begin: begin, calm: begin + w.between(second, 10*second), pause: pick(w, 200*millisecond, second, 3*second)}
	}},
	{name: "aimed faults", stream: 30, share: 40, draw: newSwarm},
	{name: "witnesses", stream: 9, share: 10, draw: func(w *world) scenario {
		w.data, w.witnesses, w.failover = 2, 1+w.rng.IntN(3), true
		return &wild{begin: 2 * second, calm: 2*second + w.between(second, 10*second), pause: 2 * second}
	}},
	{name: "available", stream: 8, share: 5, draw: func(w *world) scenario {
		// Both sides of a partition may go on here: only that all settles is checked.
		w.giveUp = second
		return &wild{begin: 2 * second, calm: 2*second + w.between(second, 10*second), pause: 3 * second}
	}},
	{name: "direct clients", stream: 7, share: 20, kept: []uint64{923, 5828}, draw: func(w *world) scenario {
		w.steady()
		w.direct, w.failover, w.latency = true, true, 2*millisecond
		return &wild{begin: 2 * second, calm: 2*second + w.between(second, 6*second), pause: second}
	}},
	{name: "one fault", stream: 2, share: 15, draw: func(w *world) scenario { w.steady(); return &single{} }},
	{name: "new master hangs", stream: 10, share: 2, draw: func(w *world) scenario {
		w.data, w.failover = max(w.data, 3), true
		return &single{hangs: true}
	}},
	{name: "roll", stream: 3, share: 2, draw: func(w *world) scenario { w.steady(); return newRoll(w, false) }},
	{name: "roll that can't start", stream: 4, share: 2, draw: func(w *world) scenario { w.steady(); return newRoll(w, true) }},
	{name: "uninstall", stream: 5, share: 2, draw: func(w *world) scenario { w.loss = 0; return &uninstall{shared: w.rng.IntN(2) == 0} }},
	{name: "namespace deleted", stream: 12, share: 2, draw: func(w *world) scenario {
		if w.loss = 0; w.witnesses < 2 {
			w.data = max(w.data, 3)
		}
		return &uninstall{namespace: true}
	}},
	{name: "all pods deleted", stream: 13, share: 2, draw: func(w *world) scenario {
		if w.loss, w.failover = 0, true; w.witnesses < 2 {
			w.data = max(w.data, 3)
		}
		return &deletion{}
	}},
	{name: "any faults while the number of pods changes", stream: 11, share: 10, kept: []uint64{937, 909434076077, 102687962782, 976179935715}, draw: func(w *world) scenario {
		if w.failover = w.chance(90); !w.failover {
			w.confirm = 0 // without that many replicas, the server would refuse writes, as the user asked
		}
		return &wild{begin: 2 * second, calm: 2*second + w.between(second, 10*second), pause: 2 * second, scales: true}
	}},
	{name: "scaling", stream: 6, share: 2, draw: func(w *world) scenario { return &scaling{to: 2 + w.rng.IntN(6)} }},
}, operations...)

func TestSchedules(t *testing.T) {
	if *seed == 0 {
		t.Logf("repeat this run with -first %d", *first)
	}
	for _, pl := range plans {
		t.Run(pl.name, func(t *testing.T) {
			if *seed > 0 {
				w := replay(pl, *seed, part, true)
				fmt.Println(w.log.String())
				require.Empty(t, w.violated)
				return
			}
			for _, s := range pl.kept {
				if replay(pl, s, excerpt{}, false).violated != "" {
					t.Fatal(report(pl, s))
				}
			}
			n := amount(pl.share)
			failed, sum := search(pl, n)
			t.Logf("%d schedules: %s", n, sum)
			for f, gaps := range sum.gaps {
				if slices.Sort(gaps); len(gaps) > 0 {
					t.Logf("%s: clients waited %s, at most %s", fault(f), gaps[len(gaps)/2], gaps[len(gaps)-1])
				}
			}
			if failed > 0 {
				t.Fatal(report(pl, failed))
			}
		})
	}
}

// search runs n schedules on all cores and returns the seed of the first that fails; 0 if none does.
func search(pl *plan, n int) (failed uint64, sum counters) {
	var next atomic.Uint64
	next.Store(*first - 1)
	end := *first + uint64(n)
	var mu sync.Mutex
	var wg sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		wg.Go(func() {
			var own counters
			var m memory
			for s := next.Add(1); s < end; s = next.Add(1) {
				w := newWorldIn(&m, s, pl, false)
				w.run()
				own.add(w.counted)
				if w.violated == "" {
					continue
				}
				mu.Lock()
				if failed == 0 || s < failed {
					failed = s
				}
				mu.Unlock()
				next.Store(end)
			}
			mu.Lock()
			sum.add(own)
			mu.Unlock()
		})
	}
	wg.Wait()
	return failed, sum
}

// amount is how many schedules of a kind to run: of all some 4,000, or 800 with -short.
func amount(share int) int {
	switch {
	case *schedules > 0:
		return *schedules
	case testing.Short():
		return 5 * share
	default:
		return 25 * share * *times
	}
}

// The same seed is the same run, to the last event: or a seed would be no proof.
func TestSeedsRepeat(t *testing.T) {
	for _, pl := range plans {
		a, b := newWorld(7, pl, true), newWorld(7, pl, true)
		a.run()
		b.run()
		require.Equal(t, a.log.String(), b.log.String(), pl.name)
	}
}
