package simulation

import (
	"errors"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
)

// conn is a replication connection, of a replica to its source. Each end knows for
// itself whether it is still there. Held is what a cut keeps from arriving: it is sent
// again once the network heals.
type conn struct {
	ends [2]end // of the source, of the replica
	held [2][]*packet
	last [2]time.Duration
}

const (
	toSource  = 0
	toReplica = 1
)

type end struct {
	pod  *pod
	gen  uint32 // of its server
	open bool
}

// packet is a message in a replication connection.
type packet struct {
	conn   *conn
	to     int
	kind   packetKind
	offset int64 // with data a position in the stream of replid
	data   int32
	replid string
	ask    bool // the replica acknowledges at once
	full   bool
}

type packetKind uint8

const (
	psync    packetKind = iota // asks to go on from a position
	carryOn                    // a partial resync
	refuse                     // not now
	snapshot                   // a full sync has arrived
	stream                     // a part of the stream
	ack
	fin
)

func (w *world) reaches(from, to *pod) bool { return w.cut[from.id]&(1<<to.id) == 0 }

// streams reports whether a replication connection gets through.
func (w *world) streams(from, to *pod) bool {
	return (w.cut[from.id]|w.links[from.id])&(1<<to.id) == 0
}

func (w *world) packet(c *conn, to int, kind packetKind) *packet {
	if n := len(w.packets); n > 0 {
		p := w.packets[n-1]
		w.packets = w.packets[:n-1]
		*p = packet{conn: c, to: to, kind: kind}
		return p
	}
	return &packet{conn: c, to: to, kind: kind}
}

// send puts a packet on its way; it arrives in order with those before it, takes at
// least so long, and waits while the network is cut.
func (w *world) send(m *packet, takes time.Duration) {
	c, to := m.conn, m.to
	source, dest := c.ends[1-to].pod, c.ends[to].pod
	if len(c.held[to]) > 0 || !w.streams(source, dest) {
		c.held[to] = append(c.held[to], m)
		return
	}
	at := max(w.now+w.delay()+takes, c.last[to]+1)
	c.last[to] = at
	w.push(event{at: at, kind: evStream, pod: dest.id, data: m})
}

// resend sends again what a cut held back.
func (w *world) resend() {
	for _, c := range w.conns {
		for to := range c.held {
			held := c.held[to]
			if len(held) == 0 || !w.streams(c.ends[1-to].pod, c.ends[to].pod) {
				continue
			}
			c.held[to] = nil
			c.last[to] = max(c.last[to], w.now+w.between(0, 1200*millisecond))
			for _, m := range held {
				w.send(m, 0)
			}
		}
	}
}

// close ends a connection at one end, and lets the other know.
func (w *world) close(c *conn, at int) {
	if !c.ends[at].open {
		return
	}
	c.ends[at].open = false
	if c.ends[1-at].open {
		w.send(w.packet(c, 1-at, fin), 0)
	}
}

// vanish ends a connection at one end without a word.
func (w *world) vanish(c *conn, at int) {
	c.ends[at].open = false
	c.held[1-at] = nil
}

// forget drops the connections that both ends have closed.
func (w *world) forget() {
	kept := w.conns[:0]
	for _, c := range w.conns {
		if c.ends[0].open || c.ends[1].open {
			kept = append(kept, c)
		}
	}
	clear(w.conns[len(kept):])
	w.conns = kept
}

// delay is how long one way through the network takes.
func (w *world) delay() time.Duration { return w.between(100*time.Microsecond, w.latency) }

// request is a message of one pod to another, and the answer.
type request struct {
	from    *pod
	gen     uint32 // of the sender's PID 1
	to      string // the receiver's name
	at      time.Duration
	message controller.Envelope
	answer  controller.Envelope
	done    bool // the sender knows the result
}

var errLost = errors.New("no answer")

// send sends a request to an address. It may be lost, doubled or late.
func (p *pod) send(name, ip string, message controller.Envelope) {
	w := p.world
	r := &request{from: p, gen: p.gen, to: name, at: w.now, message: message}
	to := w.at(ip)
	if to == nil || !w.reaches(p, to) || w.loses() {
		r.fails()
		return
	}
	if !p.sharesKey(to) {
		p.report(w.delay(), controller.Delivered{To: name, Err: peer.ErrForeign})
		return
	}
	w.push(event{at: w.now + w.delay() + w.late(), kind: evMessage, pod: to.id, data: r})
	if w.loses() {
		w.push(event{at: w.now + w.delay() + w.late(), kind: evMessage, pod: to.id, data: &request{message: message}})
	}
}

// loses decides whether a message is lost, or doubled.
func (w *world) loses() bool { return w.loss > 0 && w.rng.IntN(1000) < w.loss }

// late is how much longer than usual a message takes.
func (w *world) late() time.Duration {
	if w.loses() {
		return w.between(0, 600*millisecond)
	}
	return 0
}

// fails lets a request fail once its sender has waited for long enough, unless the answer comes before.
func (r *request) fails() {
	if w := r.from.world; !r.done {
		w.push(event{at: max(r.at+peer.AnswerTimeout, w.now), kind: evTimeout, pod: r.from.id, gen: r.gen, data: r})
	}
}

// answer handles a request, and sends the answer back.
func (p *pod) answer(r *request) {
	w := p.world
	in := controller.Incoming{Envelope: r.message, Answer: make(chan controller.Envelope, 1)}
	p.handle(in)
	answer := <-in.Answer
	p.checker.sends(answer.Messages)
	p.askedBy |= 1 << w.at(r.message.Sender.Address).id
	switch {
	case r.from == nil: // it came twice
	case !w.reaches(p, r.from) || w.loses() || w.now-r.at > peer.AnswerTimeout:
		r.fails()
	default:
		r.answer = answer
		w.push(event{at: w.now + w.delay() + w.late(), kind: evAnswer, pod: r.from.id, gen: r.gen, data: r})
	}
}

// delivered gives the sender the answer, or an error.
func (p *pod) delivered(r *request, err error) {
	if !r.done {
		r.done = true
		p.handle(controller.Delivered{To: r.to, Answer: r.answer, Err: err})
	}
}

// toNobody is what becomes of what arrives at a pod that is no more: its address may
// refuse connections, or stay silent.
func (w *world) toNobody(p *pod, e event) {
	switch m := e.data.(type) {
	case *packet:
		if p.rejects && m.kind != fin {
			w.close(m.conn, m.to)
		}
	case *request:
		if e.kind == evMessage && m.from != nil {
			m.fails()
		}
	}
}
