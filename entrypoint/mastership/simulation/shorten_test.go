package simulation

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"
)

// selection says which faults of a schedule happen. They are numbered, and each has random numbers of its own. So a fault can be
// left out, and the others stay of the same kind and at the same time.
type selection struct {
	excerpt
	seed     uint64
	drawn    int      // how many faults there were, with those that were left out
	current  int      // the number of the fault that happens; 0: the scenario does not number its faults
	happened []string // for people
}

// excerpt makes a schedule shorter. The zero value leaves it as it is.
type excerpt struct {
	without []int         // the numbers of faults that do not happen
	calm    time.Duration // all faults are over by then
}

// cutShort reports whether faults have to be over earlier than the scenario says.
func (w *world) cutShort() bool { return w.calm > 0 && w.now >= w.calm }

// nextFault lets a fault happen unless it is left out, and returns the pause until the next one.
func (w *world) nextFault(longest time.Duration, happen func()) (pause time.Duration) {
	w.drawn++
	w.asFault(w.drawn, rand.New(rand.NewPCG(w.seed, uint64(w.drawn)<<32)), func() {
		if pause = w.between(0, longest); !slices.Contains(w.without, w.drawn) {
			happen()
		}
	})
	return pause
}

// laterFault returns a function that lets another part of the current fault happen.
func (w *world) laterFault() func(happen func()) {
	number, rng := w.current, rand.New(rand.NewPCG(w.seed, w.rng.Uint64()))
	return func(happen func()) { w.asFault(number, rng, happen) }
}

func (w *world) asFault(number int, rng *rand.Rand, happen func()) {
	shared := w.rng
	w.current, w.rng = number, rng
	happen()
	w.current, w.rng = 0, shared
}

var faultNames = [faults]string{
	serverDies: "server dies", containerDies: "container dies", podDies: "pod dies", recordLost: "record is lost", partition: "partition",
	oneWay: "one-way partition", isolated: "pod is cut off", pairwise: "pairs of pods are cut off", linksCut: "replication links are cut",
	serverHangs: "server hangs", serverBusy: "server is busy", podFreezes: "pod freezes", processFreezes: "PID 1 freezes", clockJumps: "clock jumps",
	diskStalls: "disk stalls", dnsGone: "DNS is gone", handoverOrdered: "handover is ordered", told: "pod is told to stop", everythingDies: "all containers die",
}

func (f fault) String() string { return cmp.Or(faultNames[f], "fault "+strconv.Itoa(int(f))) }

// noteFault takes note of a fault for the report of a failure.
func (w *world) noteFault(f fault, p *pod) { w.note("%s (%s)", f, p.name) }

func (w *world) note(format string, args ...any) {
	if w.tracing {
		w.happened = append(w.happened, fmt.Sprintf("%8.3f s  fault %d: %s", w.now.Seconds(), w.current, fmt.Sprintf(format, args...)))
	}
}

// replay runs a schedule, or a part of it.
func replay(pl *plan, seed uint64, c excerpt, tracing bool) *world {
	w := newWorld(seed, pl, tracing)
	w.excerpt, w.verbose = c, *verbose
	w.run()
	return w
}

// shorten returns the shortest part of a failed schedule that still breaks the same rule. It leaves out faults one by one, for as
// long as that is possible, and lets the rest end as early as possible.
func shorten(pl *plan, seed uint64) excerpt {
	best := replay(pl, seed, excerpt{}, false)
	try := func(c excerpt, better func(*world) bool) bool {
		w := replay(pl, seed, c, false)
		if w.rule != best.rule || !better(w) {
			return false
		}
		best = w
		return true
	}
	for shorter := true; shorter; {
		shorter = false
		for n := best.drawn; n > 0; n-- {
			if !slices.Contains(best.without, n) {
				c := excerpt{append(slices.Clone(best.without), n), best.calm}
				shorter = try(c, func(w *world) bool { return w.left() < best.left() }) || shorter
			}
		}
		for calm := second / 2; best.drawn > 0 && calm < min(best.now, cmp.Or(best.calm, 15*second)); calm += second / 2 {
			shorter = try(excerpt{best.without, calm}, func(w *world) bool { return w.now < best.now && w.left() <= best.left() }) || shorter
		}
	}
	without := slices.DeleteFunc(best.without, func(n int) bool { return n > best.drawn })
	slices.Sort(without)
	return excerpt{without, best.calm}
}

// left returns how many of the numbered faults have happened.
func (w *world) left() (n int) {
	for i := range w.drawn {
		n += count(!slices.Contains(w.without, i+1))
	}
	return n
}

// report describes a failed schedule by its shortest part.
func report(pl *plan, seed uint64) string {
	whole, c := replay(pl, seed, excerpt{}, false), shorten(pl, seed)
	w := replay(pl, seed, c, true)
	return fmt.Sprintf("%s\nCut down from %d faults and %.1f s to %d faults and %.1f s:\n%s\nRepeat that with a trace:\n  go test ./entrypoint/mastership/simulation -run \"TestSchedules/^%s$\" -seed %d%s",
		w.violated, whole.drawn, whole.now.Seconds(), w.left(), w.now.Seconds(), strings.Join(w.happened, "\n"), strings.ReplaceAll(pl.name, " ", "_"), seed, c.flags())
}

// flags returns the arguments of go test that cut a schedule in this way.
func (c excerpt) flags() (flags string) {
	if len(c.without) > 0 {
		flags = " -without " + strings.ReplaceAll(strings.Trim(fmt.Sprint(c.without), "[]"), " ", ",")
	}
	if c.calm > 0 {
		flags += " -calm " + c.calm.String()
	}
	return flags
}

// leaveOut parses the flag -without.
func (c *excerpt) leaveOut(numbers string) error {
	for number := range strings.SplitSeq(numbers, ",") {
		n, err := strconv.Atoi(number)
		if err != nil {
			return err
		}
		c.without = append(c.without, n)
	}
	return nil
}
