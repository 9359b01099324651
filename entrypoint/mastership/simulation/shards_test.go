package simulation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/shrink"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
)

// shards is a release with shards, and an operator who changes their number. Each shard is a world with its own faults and
// checks. Its witnesses stand for the pods of other shards that vote in it.
type shards struct {
	ledger
	template schedule
	faults   wild            // each shard gets a copy
	changes  []time.Duration // when the operator sets another number
	listed   int             // the number in the values, ...
	before   int             // ... and the previous one
	formed   bool            // the servers were one cluster once
	hook     *hook           // nil unless it runs
	moveTime time.Duration   // of one part of the slots, at most
	lag      time.Duration   // until a pod reads a new list, at most
	removed  time.Duration   // when shards were last removed
}

const maxShards = 4

func newShards(w *world) scenario {
	w.data, w.witnesses, w.failover, w.confirm = pick(w, 2, 2, 3), pick(w, 1, 2), true, 0
	w.direct, w.sentinels, w.failback, w.reserve = false, false, 0, 0
	w.redis, w.writeEvery = w.chance(30), 100*millisecond
	calm := w.between(8*second, 20*second)
	r := &shards{
		template: w.schedule, listed: pick(w, 2, 2, 3), moveTime: pick(w, 100*millisecond, second, second, 15*second), lag: pick(w, 3*second, 6*second, 30*second),
		faults: wild{begin: w.between(0, 6*second), calm: calm, pause: pick(w, 3*second, 8*second, 20*second)},
	}
	if w.chance(50) {
		r.faults.only = &swarm{[]fault{pairwise, pick(w, serverDies, podDies, isolated, handoverOrdered), fault(w.rng.IntN(int(faults)))}, []moment{slotsMoved}}
	}
	for at, n := w.between(3*second, calm+pick(w, -4*second, 10*second)), pick(w, 0, 1, 1, 2, 2, 3); n > 0; n-- {
		r.changes, at = append(r.changes, at), at+w.between(0, 8*second)
	}
	r.adopt(w)
	w.push(event{kind: evCall, data: func() { r.create(w) }})
	return &operated{r.faults, r}
}

// adopt makes a world the next shard.
func (r *shards) adopt(w *world) {
	w.release, w.name = r, "a-shard-"+strconv.Itoa(w.number)
	w.names = slices.Clone(w.names)
	for slot := range maxData {
		w.names[slot] = w.name + "-" + strconv.Itoa(slot)
	}
	for slot := maxData; slot < slots; slot++ {
		w.names[slot] = fmt.Sprintf("w%d-%d", w.number, slot-maxData)
	}
}

// laterShard is the operation of all shards but the first, which runs the release.
type laterShard struct{}

func (laterShard) step(*world, *operated) {}

func (laterShard) pending(*world) (string, time.Duration) { return "the release goes on", time.Hour }

// create starts the listed shards that never existed.
func (r *shards) create(w *world) {
	for len(w.worlds) < r.listed {
		next := w.addWorld()
		next.schedule, next.scenario = r.template, &operated{r.faults, laterShard{}}
		r.adopt(next)
		next.start()
	}
}

func (r *shards) step(w *world, _ *operated) {
	switch {
	case !r.formed:
		// Nothing is promised for keys until all servers know who has which slots.
		r.formed = r.unbalanced(w) == ""
	case r.hook != nil:
		r.runHook(w)
	case len(r.changes) > 0 && w.now >= r.changes[0]:
		r.changes = r.changes[1:]
		n := 1 + w.rng.IntN(maxShards)
		if w.chance(50) {
			n = cmp.Or(r.before, n) // the operator changes their mind
		}
		if n < r.listed && (!w.volumes || w.chance(50)) {
			w.trace(nil, "the hook moves all slots to %d shards", n)
			r.hook = &hook{Progress: shrink.Progress{Shards: n, Timeout: 20 * second}}
		} else {
			r.list(w, n)
		}
	default:
		r.restoreNumber(w)
	}
}

// list changes the number of shards in the values. Kubernetes deletes and creates their pods.
func (r *shards) list(w *world, n int) {
	w.trace(nil, "%d shards instead of %d", n, r.listed)
	if n < r.listed {
		r.removed = w.now
	}
	r.before, r.listed = r.listed, n
	r.create(w)
	for _, shard := range w.worlds {
		back := shard.removed && shard.number < n
		shard.removed = shard.number >= n
		for _, p := range shard.named[:shard.data] {
			switch {
			case shard.removed:
				p.terminate()
			case back && !p.alive:
				shard.back(p, shard.leftOf(p))
			}
		}
	}
}

// restoreNumber follows the advice of the pods: if a shard is gone before its slots have moved, the operator sets the old number again.
func (r *shards) restoreNumber(w *world) {
	for _, shard := range slices.Backward(w.worlds[r.listed:]) {
		if slices.ContainsFunc(shard.named[:shard.data], func(p *pod) bool { return p.alive }) {
			continue
		}
		for _, p := range w.present() {
			if p.witness || !strings.Contains(p.controller.Snapshot().Reason, shard.name+" was removed") {
				continue
			}
			if r.removed > r.faults.calm+5*second {
				w.fail(p, "%s has left before its slots had moved, without any fault", shard.name)
			}
			r.list(w, shard.number+1)
			return
		}
	}
}

// checkExit checks a pod that decides to exit.
func (r *shards) checkExit(p *pod) {
	if v := p.server.view; p.world.removed && p.controller.Snapshot().State == mastership.StateMaster && p.server.accepts() && v.self.slots != (slot.Set{}) {
		p.world.fail(p, "%s exits with slots %s, although it has time to move them", p.name, v.self.slots)
	}
}

// hook is the job that runs before an upgrade removes shards. It decides with the package that ships.
type hook struct {
	shrink.Progress
	next time.Duration
}

func (r *shards) runHook(w *world) {
	h := r.hook
	if w.now < h.next {
		return
	}
	h.next = w.now + shrink.Interval
	switch done, err := h.Step(w.now, func(order cluster.Order) []cluster.ShrinkStatus { return r.send(w, order) }); {
	case done:
		r.hook = nil
		r.list(w, h.Shards)
	case err != nil:
		w.trace(nil, "the upgrade fails: %v", err)
		r.hook = nil
	}
}

// send gives an order to all pods that answer.
func (r *shards) send(w *world, order cluster.Order) (states []cluster.ShrinkStatus) {
	for _, p := range w.dataPods() {
		if !p.frozen && p.linksOut() {
			e := controller.ShrinkOrder{Order: order, Answer: make(chan cluster.ShrinkStatus, 1)}
			p.handle(e)
			states = append(states, <-e.Answer)
		}
	}
	return states
}

// dataPods returns the pods with data of all shards.
func (t *timeline) dataPods() (pods []*pod) {
	for _, w := range t.worlds {
		pods = append(pods, slices.DeleteFunc(w.present(), func(p *pod) bool { return p.witness })...)
	}
	return pods
}

// pending says what is missing until the listed shards share the slots, and all servers agree.
func (r *shards) pending(w *world) (string, time.Duration) {
	return r.missing(w), 8*time.Minute + 30*r.moveTime // pods that miss a list follow the last order of the hook for five minutes
}

func (r *shards) missing(w *world) string {
	if len(r.changes) > 0 || r.hook != nil || w.now < r.faults.calm {
		return "the operator goes on"
	}
	return r.unbalanced(w)
}

// unbalanced says why the listed shards are not one cluster with equal shares. If they are, it checks all keys.
func (r *shards) unbalanced(w *world) string {
	pods := w.dataPods()
	for _, p := range pods {
		if p.world.removed {
			return p.name + " was removed, and has not left"
		}
	}
	for _, shard := range w.worlds[:r.listed] {
		if missing := shard.unsettled(); missing != "" {
			return shard.name + ": " + missing
		}
		m := shard.master()
		own := m.server.view.self
		if n := own.slots.Len() - slot.Count/r.listed; n < 0 || n > 1 {
			return fmt.Sprintf("%s has %d slots", m.name, own.slots.Len())
		}
		for _, p := range pods {
			if v := p.server.view; v == nil || len(v.known) != len(pods) || v.find(own.id) == nil || v.find(own.id).slots != own.slots || v.owned() != slot.All() {
				return p.name + " knows another cluster"
			}
		}
	}
	for _, shard := range w.worlds[:r.listed] {
		s := &shard.master().server
		for _, key := range keysIn(s.view.self.slots) {
			r.check(s.pod, key, s.keys()[key])
		}
	}
	return ""
}

// linksOut reports whether a pod reaches other shards. It does if it reaches its first witness, which runs in another shard.
func (p *pod) linksOut() bool {
	w, witness := p.world, p.world.named[maxData]
	return witness == nil || w.reaches(p, witness) && w.reaches(witness, p)
}

// linked reports whether two pods of any shards reach each other.
func linked(p, q *pod) bool {
	if w := p.world; w == q.world {
		return w.reaches(p, q) && w.reaches(q, p)
	}
	return p.linksOut() && q.linksOut() && !slices.Contains(p.apart, q) && !slices.Contains(q.apart, p)
}

// anywhere returns the pod of any shard that has an address.
func (t *timeline) anywhere(ip string) *pod {
	for _, w := range t.worlds {
		if p := w.at(ip); p != nil {
			return p
		}
	}
	return nil
}

// readLayout is the worker that reads the list of pods, and polls the other shards. The kubelet updates the list late,
// and not in a pod that has to stop.
func (p *pod) readLayout(t *task) {
	w, polled := p.world, map[*world]bool{}
	for ; !t.ended && !p.told; t.Sleep(w.between(second, w.release.lag)) {
		var layout controller.Layout
		for n := range w.release.listed {
			shard := peer.Shard{Name: "a-shard-" + strconv.Itoa(n)}
			for i := range w.data {
				shard.Hosts = append(shard.Hosts, shard.Name+"-"+strconv.Itoa(i))
			}
			layout = append(layout, shard)
		}
		p.report(0, layout)
		for _, other := range w.worlds[:min(len(layout), len(w.worlds))] {
			if other == w || polled[other] {
				continue
			}
			polled[other] = true
			p.run(func(t *task) {
				p.poll(t, other)
				polled[other] = false
			})
		}
	}
}

// query is a ShardQuery that waits for its answer.
type query struct {
	controller.Incoming
	asker *task
}

// poll asks a pod of another shard again and again, and the next one once it fails to answer.
func (p *pod) poll(t *task, other *world) {
	w := p.world
	for answered := w.now; !t.ended; t.Sleep(w.between(50*millisecond, 500*millisecond)) {
		if other.removed && w.now-answered > controller.ShardGoneAfter {
			p.report(0, controller.ShardGone(other.name))
			return
		}
		q, ask := other.named[w.rng.IntN(other.data)], controller.ShardQuery{}
		for q != nil && q.alive && !t.ended && linked(p, q) {
			began, e := p.clock(), controller.Incoming{Envelope: controller.Envelope{Query: &ask}, Answer: make(chan controller.Envelope, 1)}
			q.queries = append(q.queries, query{e, t})
			q.report(w.delay()+w.late(), e)
			if t.Sleep(peer.AnswerTimeout + controller.MaxQueryWait); len(e.Answer) == 0 || !linked(p, q) {
				q.queries = slices.DeleteFunc(q.queries, func(q query) bool { return q.asker == t })
				break
			}
			report := (<-e.Answer).Report
			if answered, ask.Term = w.now, report.Term; p.witness {
				p.stood = max(p.stood, q.stood) // the clients of an otherShard trust the clock of that pod
			}
			p.report(w.delay()+w.late(), controller.ShardReported{Shard: other.name, Report: *report, At: began + report.Waited})
		}
	}
}

// wakeAskers wakes the pods whose queries have an answer.
func (p *pod) wakeAskers() {
	p.queries = slices.DeleteFunc(p.queries, func(q query) bool {
		if len(q.Answer) > 0 {
			q.asker.wake()
		}
		return len(q.Answer) > 0
	})
}

var errNotMoved = errors.New("a server does not answer, or is not master")

// MoveSlots is a model of how Valkey 9 moves slots: each part at once, after its keys were copied.
func (w workers) MoveSlots(move controller.SlotMove) (cancel func()) {
	p, gen := w.pod, w.server.gen
	var err error
	mover := p.run(func(t *task) {
		p.server.logsIn = false // it has the login for moves, which can't replicate
		for left := move.Slots; err == nil && left != (slot.Set{}) && !t.ended; {
			part := left.Part(0, 1+p.world.rng.IntN(move.Slots.Len()))
			// A part that is cancelled may be done before the server hears of that.
			if t.Sleep(p.world.between(10*millisecond, p.world.release.moveTime)); !t.ended && (err == nil || p.world.chance(10)) {
				if p.server.gen != gen || !p.server.moveSlots(part, move.To) {
					err = errors.Join(err, errNotMoved)
				}
			}
			left = left.Without(part)
		}
		p.report(0, controller.Moved{Move: move.Move, Err: err})
	})
	return func() {
		err = context.Canceled
		mover.wake()
	}
}

func (s *valkey) moveSlots(slots slot.Set, node cluster.Node) bool {
	w := s.pod.world
	movable := func(s *valkey) bool { return s != nil && s.responds() && s.master && w.now >= s.pausedTo }
	to := s.peerAt(node.IP)
	if !movable(s) || !movable(to) || to.view.self.id != node.ID || s.view.find(node.ID) == nil || to.view.find(s.view.self.id) == nil {
		return false
	}
	if s.ping(to); !s.master || !to.master || slots.And(s.view.self.slots).And(to.view.find(s.view.self.id).slots) != slots {
		return false
	}
	if to.pod.exiting && to.pod.world.removed {
		w.fail(s.pod, "%s moves slots to %s, which exits because its shard is empty", s.pod.name, to.pod.name)
	}
	w.trace(s.pod, "moves slots %s to %s", slots, to.pod.name)
	w.release.move(slots, s, to.pod.world)
	to.setKeys(slots, s.keys())
	to.view.assign(slots, to.view.self)
	to.view.bump()
	to.broadcast()
	s.receiveFrom(to)
	w.reach(slotsMoved, s.pod, nil)
	to.pod.world.reach(slotsMoved, to.pod, nil)
	return true
}
