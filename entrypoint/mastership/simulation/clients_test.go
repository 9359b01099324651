package simulation

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// node is one write on top of the data that was there before.
type node struct {
	parent int32
	depth  int32
	keys   *keys // with shards
}

// write is a client's, through a pod's endpoint or directly to a server.
type write struct {
	endpoint     *pod // nil: direct
	server       *pod
	through      *connection // of the endpoint
	masterNumber int         // in which it was executed
	data         int32
	executed     time.Duration
	acks         int   // it is answered when so many replicas have it; 0: at once
	refused      bool  // the server is not master
	key          int   // with shards: the one that it increments, ...
	served       []int // ... of these that the server had
	stray        bool  // one of them may have been no member any more
}

// clients write through every endpoint, and to servers themselves.
func (w *world) clients() {
	w.push(event{at: w.now + w.between(w.writeEvery/2, 2*w.writeEvery), kind: evClients})
	w.writeAt(w.named[w.rng.IntN(w.data)])
}

// writeAt is the write of a client that is connected to a pod.
func (w *world) writeAt(p *pod) {
	if p == nil || !p.alive || p.frozen {
		return
	}
	acks := 0
	if w.replicated || w.chance(w.waits) {
		acks = max(1, p.endpoint.replicas, p.latest.Members.Confirm)
	}
	if w.direct && p.server.master && w.chance(50) {
		w.push(event{at: w.now + w.delay(), kind: evCommand, pod: p.id, data: &write{server: p, acks: acks}})
		return
	}
	if to := p.endpoint.master(); to != nil && w.reaches(p, to) {
		w.push(event{at: w.now + w.delay(), kind: evCommand, pod: to.id, data: &write{endpoint: p, server: to, through: p.endpoint.connection, acks: acks}})
	}
}

// execute runs a write, if the server accepts it. Others are answered with an error.
func (s *valkey) execute(c *write) {
	w := s.pod.world
	if !s.accepts() {
		if c.refused = s.runs && !s.master; c.refused {
			s.reply(c)
		}
		return
	}
	h := &w.history
	if c.endpoint == nil && s.pod.masterNumber < h.masterNumber && !h.within(h.latest, s.data) && !s.excused() {
		w.fail(s.pod, "the server of old master %d accepts a write after master %d did", s.pod.masterNumber, h.masterNumber)
	}
	var next *keys
	if s.view != nil {
		if c.served = keysIn(s.view.self.slots); len(c.served) == 0 {
			return
		}
		changed := *s.keys()
		c.key, next = pick(w, c.served...), &changed
		next[c.key]++
	}
	s.write(next)
	c.data, c.executed, c.masterNumber = s.data, w.now, s.pod.masterNumber
	w.counted.writes++
	if c.acks > 0 {
		s.pending = append(s.pending, pending{s.offset, c})
		s.offset += 37
	} else {
		s.reply(c)
	}
	s.feed(c.acks > 0)
}

// write changes the server's data.
func (s *valkey) write(next *keys) {
	h := &s.pod.world.history
	h.nodes = append(h.nodes, node{s.data, h.nodes[s.data].depth + 1, next})
	s.data = int32(len(h.nodes) - 1)
	s.offset += 45
}

// excused reports whether an old master could not be kept from accepting direct writes: its own PID 1
// does not run, or the server has just woken and executes what waited in its sockets.
func (s *valkey) excused() bool {
	p := s.pod
	return p.world.giveUp > 0 || p.frozen || p.stoodStill() || p.world.now-max(p.woke, s.woke) < p.world.wakes()
}

// settledEvery is the time between two polls of a server that is in its desired state.
const settledEvery = 500 * millisecond

// wakes is how long PID 1 may need, after it woke, until its server has carried out a command.
func (w *world) wakes() time.Duration {
	if w.slowPolls {
		return 500 * millisecond // the server finishes its last answer before it gets a command
	}
	return 100 * millisecond
}

// reply sends the answer to the endpoint.
func (s *valkey) reply(c *write) {
	if w := s.pod.world; c.endpoint != nil {
		w.push(event{at: w.now + w.delay(), kind: evReply, pod: c.endpoint.id, data: c})
	}
}

// confirmed is the answer to WAIT: enough replicas have the write. It counts though no endpoint
// may relay it, unless a PID 1 does not run that would keep strays away.
func (w *world) confirmed(p *pod, c *write) {
	w.counted.confirmed++
	if c.stray = p.server.strays(); !p.frozen && !c.stray {
		w.history.keep(w, p, c)
	}
	p.server.reply(c)
}

// strays reports whether the server may count a replica that it should not. The replica's PID 1 can't detach it:
// PID 1 is frozen, has just woken, or waits for the server, which may have just woken itself. Or the master's disk
// stalls, so that nobody hears who was removed from the list. Or one comes back that was removed or has not heard of this
// master yet, and the master's PID 1 is frozen, or has not polled yet, and so has not closed the link. Or the replica
// has reconnected, and is counted twice.
func (s *valkey) strays() bool {
	var seen uint
	w := s.pod.world
	return w.stalled[s.pod.slot] > w.now || slices.ContainsFunc(s.slots, func(r link) bool {
		p := r.conn.ends[toReplica].pod
		if seen&(1<<p.slot) != 0 {
			return true
		}
		seen |= 1 << p.slot
		until := p.woke + w.wakes()
		woken := p.woke > 0 && (w.now < until || s.slept < until && w.now-s.woke < 100*millisecond) // it still reads what was sent before
		own, its := &s.pod.latest, &p.latest
		member := slices.ContainsFunc(own.Members.Pods, func(e mastership.Member) bool { return e.Pod == p.name && e.ID == its.ID })
		returns := (!member || its.Promised.Number < own.Promised.Number) && (s.pod.frozen || w.now-r.since < settledEvery+w.wakes())
		detaches := p.watched.Desired().Role == mastership.Detached && (p.watched.polling || w.now-p.server.woke < w.wakes())
		return p.frozen || woken || returns || detaches
	})
}

// history is what clients know.
type history struct {
	nodes  []node        // the tree of all data ever written; 0 is no data
	head   int32         // the last write that enough replicas confirmed
	held   int32         // a write that a replica had when the only fault happened
	waived time.Duration // writes executed until then need not survive

	masterNumber int           // the latest that acknowledged a write
	since        time.Duration // when it did so first
	latest       int32         // the last write that it acknowledged
	last         time.Duration // the last write that was acknowledged
	gap          time.Duration // the longest time without, while it is measured
}

// within reports whether write a is part of the data that ends in b.
func (h *history) within(a, b int32) bool {
	for h.nodes[b].depth > h.nodes[a].depth {
		b = h.nodes[b].parent
	}
	return a == b
}

// keep takes note of a confirmed write. All of them are in one line.
func (h *history) keep(w *world, p *pod, c *write) {
	switch {
	case c.executed <= h.waived:
	case h.within(h.head, c.data):
		if w.release != nil && w.release.formed && h.head != c.data {
			w.release.confirm(w, c)
		}
		h.head = c.data
	case !h.within(c.data, h.head) && w.keeps():
		w.fail(p, "confirmed write %d is lost: the master confirms %d without it", h.head, c.data)
	}
}

// waive says that no write that has been executed need survive.
func (h *history) waive(now time.Duration) { h.head, h.held, h.waived = 0, 0, now }

// acknowledged checks that no master acknowledges what it executed after a later one
// acknowledged anything. What it executed before may be on its way.
func (h *history) acknowledged(w *world, p *pod, c *write) {
	switch {
	case c.masterNumber == h.masterNumber:
	case c.masterNumber > h.masterNumber && c.server.stoodStill():
		w.counted.split++ // its lease has expired, and its clock did not notice
	case c.masterNumber > h.masterNumber:
		h.masterNumber, h.since = c.masterNumber, w.now
	case c.executed > h.since && !c.server.stoodStill() && !p.stoodStill() && w.giveUp == 0:
		w.fail(p, "%s acknowledged a write as master %d after master %d did", c.server.name, c.masterNumber, h.masterNumber)
	case c.executed > h.since:
		w.counted.split++
	}
	if c.masterNumber == h.masterNumber {
		h.latest = c.data
	}
	h.gap = max(h.gap, w.now-h.last)
	h.last = w.now
}

// stoodStill reports whether the pod's clock did not notice a freeze that its lease should
// have ended in.
func (p *pod) stoodStill() bool {
	return p.stood > 0 && p.world.now-p.stood < mastership.LeaseTime
}
