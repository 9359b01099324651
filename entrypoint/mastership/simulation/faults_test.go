package simulation

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// fault is what goes wrong, or is planned.
type fault uint8

const (
	serverDies fault = iota
	containerDies
	podDies
	recordLost
	partition
	oneWay
	isolated
	pairwise
	linksCut
	serverHangs
	serverBusy
	podFreezes
	processFreezes
	clockJumps
	diskStalls
	dnsGone
	handoverOrdered
	told
	everythingDies
	faults
)

// over is when a fault ends, and what then has to be done.
type over struct {
	at  time.Duration
	end func()
}

// inject lets a fault happen and returns when it ends, and how.
func (w *world) inject(f fault) over {
	if p := w.target(); p != nil {
		return w.strike(f, p)
	}
	return over{}
}

// strike lets a fault happen to a pod.
func (w *world) strike(f fault, p *pod) over {
	w.counted.faults++
	w.noteFault(f, p)
	d := w.between(200*millisecond, 5*second)
	switch f {
	case serverDies:
		if !p.witness && w.mayHarm(p, false) {
			p.server.kill(false)
		}
	case containerDies:
		if w.chance(50) {
			p.doomed = true
		} else if !p.told && w.mayHarm(p, false) {
			p.restart(false)
		}
	case podDies:
		return w.killPod(p)
	case recordLost:
		if !p.told && w.mayHarm(p, true) {
			p.disk.record = mastership.Record{}
			p.restart(false)
		}
	case partition, oneWay:
		return w.part(f == oneWay)
	case isolated:
		return w.isolate(p, d)
	case pairwise, linksCut:
		return w.partPairs(f == linksCut)
	case serverHangs:
		p.hang(d, hangs)
	case serverBusy:
		p.hang(d, scripts)
	case podFreezes, processFreezes:
		p.freeze(d, f == podFreezes, f == podFreezes && w.chance(30))
	case clockJumps:
		p.jump(d)
	case diskStalls:
		w.trace(p, "disk stalls for %s", d)
		w.stalled[p.slot] = w.now + d
	case dnsGone:
		w.noDNS = true
		return over{at: w.now + d, end: func() { w.noDNS = false }}
	case handoverOrdered:
		w.orderHandover()
	case told:
		return w.tell(p, w.between(0, 3*second))
	case everythingDies:
		return w.killAll()
	}
	return over{at: w.now + d}
}

// target is a pod that something happens to: often the master.
func (w *world) target() *pod {
	if m := w.master(); m != nil && w.chance(50) {
		return m
	}
	pods := slices.DeleteFunc(w.present(), func(p *pod) bool { return p.frozen || p.exiting })
	if len(pods) == 0 {
		return nil
	}
	return pods[w.rng.IntN(len(pods))]
}

// leads reports whether a pod believes to be master.
func (p *pod) leads() bool { return p.controller.Snapshot().Leader == p.name }

// master is the pod that believes to be it; the latest if there are two.
func (w *world) master() *pod {
	var m *pod
	for _, p := range w.named {
		if p != nil && p.alive && !p.frozen && p.leads() &&
			(m == nil || p.masterNumber > m.masterNumber) {
			m = p
		}
	}
	return m
}

// mayHarm reports whether a pod may lose its data, and with forgets also its record. That is
// what is promised, and the only excuse: before they are back in sync no more than confirm
// pods lose data, and before they are members again only a minority loses its record. The end
// of a server always counts: even with all data on disk a full sync may follow, which drops it.
func (w *world) mayHarm(p *pod, forgets bool) bool {
	members := slots
	for _, q := range w.present() {
		if n := len(q.latest.Members.Pods); n > 0 {
			members = min(members, n)
		}
	}
	damaged, forgot := w.losses(p.slot)
	loses := !p.witness
	if loses && (damaged >= w.copies() || !w.copied(p)) || forgets && forgot >= max(1, (members-1)/2) {
		return false
	}
	if loses {
		w.damage(p)
	}
	w.forgot[p.slot] = w.forgot[p.slot] || forgets
	return true
}

// copied reports whether another pod has the data, too.
func (w *world) copied(p *pod) bool {
	return slices.ContainsFunc(w.present(), func(q *pod) bool {
		return q != p && !q.witness && !q.told && !w.damaged[q.slot] && w.history.within(w.history.head, q.server.data)
	})
}

// damage takes note of data that is lost.
func (w *world) damage(p *pod) {
	w.fewest = w.copies()
	w.damaged[p.slot] = true
}

// copies is how many replicas have each confirmed write at least. If a new master wants more of them,
// that is no help to the writes before it, until all pods have everything.
func (w *world) copies() int {
	n := slots
	if slices.Contains(w.damaged[:], true) {
		n = w.fewest
	}
	for _, p := range w.present() {
		n = min(n, p.latest.Members.Confirm)
	}
	return max(n, 1)
}

// losses counts the pods that lack data, or their record, but for one.
func (w *world) losses(except ...int) (damaged, forgot int) {
	for slot, p := range w.named {
		if !slices.Contains(except, slot) {
			damaged += count(w.damaged[slot] || p != nil && (p.server.drops || p.server.dropped || p.condemned()))
			forgot += count(w.forgot[slot])
		}
	}
	return damaged, forgot
}

// condemned reports whether the server hangs for so long that it may be killed at any moment,
// and nothing is left of its data.
func (p *pod) condemned() bool {
	w := p.world
	return p.server.stopped() && w.persists != appendOnly && w.now-p.watched.answered >= mastership.HangAfter
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}

// harmed takes note of data that is lost without leave. A PID 1 that has not polled for long does not know how far
// the append-only file reaches: it takes the volume for an earlier copy if others have more than it saw.
func (w *world) harmed(p *pod) {
	late := w.now-p.watched.answered >= second
	if late || w.persists != appendOnly {
		w.damage(p)
	}
	if damaged, _ := w.losses(); late && damaged > w.copies() {
		w.tooMuchLost()
	}
}

// tooMuchLost takes note that more pods lost data than confirmed writes survive.
func (w *world) tooMuchLost() {
	w.counted.beyond++
	w.history.waive(w.now)
	w.waiveKeys()
}

// heal takes note of pods that hold all confirmed writes again.
func (w *world) heal() {
	m := w.master()
	for slot, p := range w.named {
		if m == nil || p == nil || !p.alive || p.told {
			continue
		}
		if w.forgot[slot] && slices.ContainsFunc(m.latest.Members.Pods, func(e mastership.Member) bool { return e.ID == p.latest.ID }) {
			w.forgot[slot] = false
		}
		if w.damaged[slot] && (p == m || p.server.up && p.server.source == m) && w.history.within(w.history.head, p.server.data) {
			w.damaged[slot] = false
		}
	}
}

// killPod ends a pod; another of its name comes later, with or without its data.
func (w *world) killPod(p *pod) over {
	if !w.mayHarm(p, !w.volumes) {
		return over{}
	}
	p.end(false, w.chance(50))
	d := w.leftOf(p)
	return over{at: w.now + w.between(300*millisecond, 5*second), end: func() { w.back(p, d) }}
}

// back starts a pod of the same name again, unless there is one, or is to be none.
func (w *world) back(p *pod, d *disk) {
	if w.named[p.slot] == p && !p.alive && w.expected&(1<<p.slot) != 0 && (!w.removed || p.witness) {
		w.spawn(p.slot, d)
	}
}

// tell is SIGTERM, and SIGKILL after the grace period.
func (w *world) tell(p *pod, grace time.Duration) over {
	if p.told || !w.mayHarm(p, !w.volumes) {
		return over{}
	}
	p.told = true
	w.trace(p, "SIGTERM, %s of grace", grace)
	p.handle(controller.Stop{})
	return over{at: w.now + grace + 100*millisecond, end: func() {
		if p.alive {
			p.end(false, false)
		}
		w.back(p, w.leftOf(p))
	}}
}

// leftOf is the disk for the next pod of a name.
func (w *world) leftOf(p *pod) *disk {
	left := p.disk
	if !w.volumes {
		w.forgot[p.slot] = true
		if !p.witness {
			w.damage(p)
		}
		left = &disk{}
	}
	damaged, _ := w.losses()
	for slot, q := range w.named {
		damaged += count(!w.damaged[slot] && q != nil && q.server.source == p && !q.server.up && !q.server.drops && !q.server.dropped)
	}
	if damaged > w.copies() && (!w.volumes || w.persists != appendOnly) {
		// The pod was told to stop when all was well, and a full sync from it began since.
		w.tooMuchLost()
	}
	return left
}

// exited is the end of a pod that left by itself.
func (w *world) exited(p *pod) {
	p.end(true, false)
	w.scenario.exited(w, p)
}

func (w *world) orderHandover() {
	if m := w.master(); m != nil {
		m.handle(mastership.Order{HandoverTo: w.names[w.rng.IntN(w.data)]})
	}
}

// killAll ends all containers at once. What no disk keeps is lost, so it needs one. A container that was told to stop would not
// start again. And if it went on, too many others would have lost their data.
func (w *world) killAll() over {
	if slices.ContainsFunc(w.present(), func(p *pod) bool { return p.told }) {
		return over{}
	}
	if !w.volumes || w.persists != appendOnly || slices.Contains(w.damaged[:], true) || slices.Contains(w.forgot[:], true) {
		return over{}
	}
	w.trace(nil, "everything restarts")
	w.waiveKeys()
	m, h := w.master(), &w.history
	led := m != nil && m.server.master && h.within(h.head, m.server.data)
	if !led {
		h.waived = w.now // replies that are on their way
	}
	known := int64(0) // the latest position that any pod recorded
	for _, p := range w.present() {
		known = max(known, p.disk.seen.offset)
	}
	for _, p := range w.named {
		if p != nil && p.alive {
			s := &p.server
			// The position of each file is recorded once a second, but not while the server hangs.
			inSync := s.master || s.up || s.runs && (p.clock()-s.heard < second || p.disk.seen.offset >= known)
			if !p.witness && (s.source != nil || p.disk.seen.offset < known) {
				w.damage(p) // it can't tell that it has everything
			}
			p.restart(false)
			// The last master's file has all writes. Without a master, nobody knows which file has the latest.
			for !led && inSync && !h.within(h.head, p.disk.saved.data) {
				h.head = h.nodes[h.head].parent
			}
		}
	}
	return over{at: w.now}
}

func (w *world) cutOff(from, to *pod) {
	if from != to {
		w.cut[from.id] |= 1 << to.id
	}
}

// present are the pods that exist.
func (w *world) present() (pods []*pod) {
	for _, p := range w.named {
		if p != nil && p.alive {
			pods = append(pods, p)
		}
	}
	return pods
}

// part cuts the network in two, one way or both.
func (w *world) part(one bool) over {
	side := w.rng.Uint64()
	w.trace(nil, "network parts, one way %t: %010b", one, side&(1<<slots-1))
	pods := w.present()
	for _, p := range pods {
		for _, q := range pods {
			if side&(1<<p.slot) > 0 && side&(1<<q.slot) == 0 {
				w.cutOff(p, q)
				if !one {
					w.cutOff(q, p)
				}
			}
		}
	}
	return over{at: w.now + w.between(200*millisecond, 6*second), end: w.mend}
}

// partPairs cuts some pods from some others, so that not all see the same; with links only
// replication.
func (w *world) partPairs(links bool) over {
	pods := w.present()
	share := 20 + w.rng.IntN(50)
	for i, p := range pods {
		for _, q := range w.dataPods() {
			if q.world != w && !links && w.chance(share) {
				w.trace(p, "does not reach %s", q.name)
				p.apart = append(p.apart, q)
			}
		}
		for _, q := range pods[i+1:] {
			switch {
			case !w.chance(share):
			case links:
				w.trace(p, "does not replicate with %s", q.name)
				w.links[p.id] |= 1 << q.id
				w.links[q.id] |= 1 << p.id
			default:
				w.trace(p, "does not reach %s", q.name)
				w.cutOff(p, q)
				w.cutOff(q, p)
			}
		}
	}
	return over{at: w.now + w.between(200*millisecond, 6*second), end: w.mend}
}

// mend heals the network.
func (w *world) mend() {
	w.trace(nil, "network heals")
	clear(w.cut[:])
	clear(w.links[:])
	for _, p := range w.pods {
		p.apart = nil
	}
	w.keepCutOff()
	w.resend()
}
