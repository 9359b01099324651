package simulation

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// switchovers is an operator who asks any pod for a switchover to any other, whatever state the release is in. After the last
// fault, one more switchover has to succeed, and mastership must not move back.
type switchovers struct {
	next   time.Duration // when the next order is due
	chosen *pod          // in the last switchover
	since  time.Duration // since when that pod is master
	done   bool
}

func newSwitchovers(w *world) scenario {
	w.failback = pick(w, 0, millisecond, second)
	return operate(w, &switchovers{})
}

func (o *switchovers) step(w *world, s *operated) {
	m := w.master()
	switch {
	case o.done:
	case o.since > 0 && m != o.chosen:
		w.fail(o.chosen, "mastership has moved on after a switchover")
	case o.since > 0:
		o.done = w.now > o.since+3*second
	case m != nil && m == o.chosen:
		o.since = w.now
	case w.now < o.next:
	case s.settled == 0:
		o.next = w.now + w.between(0, 2*second)
		if p := w.target(); p != nil {
			p.switchOver(pick(w, "", w.names[w.rng.IntN(w.data)], w.names[w.rng.IntN(slots)]))
		}
	case w.unsettled() == "" && w.now > s.calm+5*second:
		o.next = w.now + second
		to := m.switchOver("").To
		for _, p := range w.present() {
			if p.name == to {
				o.chosen = p
			}
		}
		o.done = w.reserve|1<<m.slot == 1<<w.data-1 // no other pod may be master
	}
}

func (p *pod) switchOver(to string) mastership.Switchover {
	order := controller.SwitchoverOrder{To: to, Answer: make(chan mastership.Switchover, 1)}
	p.handle(order)
	answer := <-order.Answer
	p.world.trace(p, "switchover to %q: %+v", to, answer)
	return answer
}

func (o *switchovers) pending(*world) (string, time.Duration) {
	if !o.done {
		return "the last switchover", 2 * settleWithin
	}
	return "", 0
}
