package simulation

import (
	"bytes"
	"fmt"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// The names of the pods of three StatefulSets: that of the first master, and those of replicas and witnesses.
var names = []string{"a-0", "b-0", "b-1", "b-2", "b-3", "b-4", "b-5", "w-0", "w-1", "w-2"}

const (
	maxData = 7
	slots   = 10
	port    = 6379
)

// address returns the address of the pod's server.
func (p *pod) address() string { return p.ip + ":6379" }

// spawn starts a pod of a name, on a disk, on a node with a clock of its own.
func (w *world) spawn(slot int, d *disk) *pod {
	p := &pod{
		world: w, id: int16(len(w.pods)), slot: slot, name: w.names[slot], ip: fmt.Sprintf("10.%d.0.%d", w.number, len(w.pods)+1), witness: slot >= maxData, alive: true,
		rejects: w.chance(50), rate: 1, epoch: w.between(100*second, 1000*second), disk: d,
	}
	if w.skewed {
		p.rate = 0.985 + 0.03*w.rng.Float64()
	}
	p.server.pod, p.settings, p.created = p, w.settingsOf(p), int64(len(w.unlisted))
	p.mount()
	if int(p.id) >= len(w.cut) {
		panic("too many pods in one schedule")
	}
	w.pods = append(w.pods, p)
	w.named[slot] = p
	p.begin()
	return p
}

// end is the end of a pod. If it is silent the others only notice that nothing comes any
// more.
func (p *pod) end(clean, silent bool) {
	w := p.world
	w.trace(p, "pod ends, silent %t", silent)
	p.server.save(clean)
	for _, c := range w.conns {
		for at := range c.ends {
			if c.ends[at].pod != p {
				continue
			}
			if silent {
				w.vanish(c, at)
			} else {
				w.close(c, at)
			}
		}
	}
	p.alive, p.frozen, p.later, p.ended = false, false, nil, w.now
	p.stopTasks()
	p.gen++
	p.server = valkey{pod: p, gen: w.process()}
	w.forget()
}

// restart ends PID 1, and with it the container, which starts anew in the same pod.
func (p *pod) restart(clean bool) {
	p.world.trace(p, "container restarts")
	p.server.kill(clean)
	p.frozen, p.later, p.paused = false, nil, 0
	p.startClock()
	p.begin()
}

// freeze stops the whole pod, or all but its server.
func (p *pod) freeze(d time.Duration, server, clocks bool) {
	w := p.world
	w.trace(p, "freezes for %s, server %t, clock %t", d, server, clocks)
	p.frozen = true
	p.freezes++
	if server {
		p.server.stop(sleeps)
	}
	switch {
	case clocks && w.chance(50):
		p.paused = w.now
	case clocks:
		p.slept, p.skipped = p.slept+d, true
		p.stood = w.now + d
	}
	w.push(event{at: w.now + d, kind: evThaw, pod: p.id, gen: p.freezes})
}

// thaw wakes the server and PID 1, either of them first.
func (p *pod) thaw(gen uint32) {
	if !p.frozen || gen != p.freezes {
		return
	}
	w := p.world
	w.trace(p, "thaws")
	p.frozen, p.woke = false, w.now
	p.startClock()
	if p.paused > 0 {
		p.slept += w.now - p.paused
		p.jump(w.now - p.paused)
		p.paused = 0
	}
	missed := p.later
	p.later = nil
	w.resume(missed, w.now+w.between(0, 20*millisecond))
	p.server.goOn(sleeps)
}

// startClock lets a clock go on that was to stand still for longer.
func (p *pod) startClock() {
	if early := p.stood - p.world.now; early > 0 {
		p.slept, p.stood = p.slept-early, p.world.now
	}
}

// jump sets the wall clock ahead, which package clock follows.
func (p *pod) jump(d time.Duration) {
	d = min(d, clock.MaxJump)
	p.world.trace(p, "clock jumps by %s", d)
	p.slept, p.skipped = p.slept-d, true
	p.jumps += time.Duration(float64(d) * p.rate)
}

// hang stops the server alone; busy, it runs a script.
func (p *pod) hang(d time.Duration, why halt) {
	w := p.world
	w.trace(p, "server does not answer for %s, busy %t", d, why == scripts)
	p.server.stop(why)
	w.push(event{at: w.now + d, kind: evUnblock, pod: p.id, gen: p.server.gen, data: why})
}

// tracer writes the log of a pod's PID 1 into the trace.
type tracer struct{ *pod }

func (t tracer) Write(line []byte) (int, error) {
	_, text, _ := bytes.Cut(bytes.TrimSpace(line), []byte("level="))
	t.world.trace(t.pod, "%s", text)
	return len(line), nil
}

// describe traces an event, and what came of it.
func (p *pod) describe(e any, before string) {
	w := p.world
	var messages []mastership.Message
	switch e := e.(type) {
	case controller.Incoming:
		messages = e.Messages
	case controller.Delivered:
		messages = e.Answer.Messages
	case controller.Observed:
		if w.verbose {
			w.trace(p, "sees %+v", *e.Status)
		}
	}
	for _, e := range messages {
		if e.Kind > mastership.PreVote || e.Successor != "" && e.Kind == mastership.PreVote || w.verbose {
			w.trace(p, "gets %s from %s: term %d/%s granted %t position %v, successor %q", kinds[e.Kind], e.From, e.Term.Number, e.Term.Pod, e.Granted, e.State.Position, e.Successor)
		}
	}
	want := p.watched.Desired().Want
	if s := p.controller.Snapshot(); s.State != before || want != p.traced {
		p.traced = want
		w.trace(p, "%s: %s; wants %s; %s", s.State, s.Reason, describeWant(want), describeRecord(&p.latest))
	}
}

var kinds = []string{"", "heartbeat", "answer", "pre-vote", "vote request", "vote"}

var roles = []string{"detached", "replica", "master", "external", "hands off"}

func describeWant(w mastership.Want) string {
	return fmt.Sprintf("%s %s, %d replicas, frozen %t", roles[w.Role], w.Source, w.MinReplicas, w.Frozen)
}

func describeRecord(r *mastership.Record) string {
	members := ""
	for _, m := range r.Members.Pods {
		members += m.Pod[:1]
	}
	return fmt.Sprintf("promised %v, members %s %v/%d, synced %v %s, process %d, losses %d", r.Promised, members, r.Members.Term, r.Members.Number, r.Synced, r.History, r.Process, r.Losses-r.Cleared)
}
