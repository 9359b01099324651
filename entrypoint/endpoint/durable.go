//go:build linux

package endpoint

import (
	"fmt"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// With durability, each batch that is sent to an upstream ends with a WAIT, and replies to
// writes are held until it is answered. Nothing is sent meanwhile: the server would not
// read it, and the commands that gather share the next WAIT.

func (b *backend) durable() bool {
	return b.loop.options.Durability.Replicas > 0 && b.target.ReadOnly == "" && !b.loop.isReplica(b)
}

// Confirm says how many replicas confirm a write from now on, where Durability asks for any.
func (m *Master) Confirm(replicas int) { m.replicas.Store(int64(replicas)) }

// confirmation is how far replicas have confirmed the writes on an upstream.
type confirmation struct {
	unconfirmed bool      // writes were sent after the last WAIT
	waitEnd     uint64    // where a WAIT ends that has no answer yet: nothing behind it is sent before that; 0: there is none
	replicas    int64     // that it asks for
	holders     []*client // their replies are held until then
}

// held are replies to one client that wait for replicas.
type held struct {
	bytes []byte
	ends  []heldEnd
}

// heldEnd is where one reply ends, and whether it is that of a write.
type heldEnd struct {
	at    int
	wrote bool
	part  int // of the client's batch; -1: it is a message, not a reply
}

func (h *held) mark(wrote bool, part int) {
	h.ends = append(h.ends, heldEnd{len(h.bytes), wrote, part})
}

// sendable returns what may be sent now.
func (u *upstream) sendable(l *loop) []byte {
	if u.backend.durable() && u.unconfirmed && u.waitEnd == 0 && !u.writing && u.state == upstreamReady && !u.inTransaction() {
		u.pushWait(l)
	}
	if u.waitEnd > 0 {
		return u.out.slice(u.out.sent, max(u.out.sent, u.waitEnd))
	}
	return u.out.unsent()
}

// inTransaction reports whether a WAIT would be queued instead of run.
func (u *upstream) inTransaction() bool { return u.owner != nil && u.owner.session.Multi }

func (u *upstream) pushWait(l *loop) {
	u.replicas = u.backend.master.replicas.Load()
	timeout := l.options.Durability.Timeout.Milliseconds()
	u.push(resp.Append(nil, "WAIT", strconv.FormatInt(u.replicas, 10), strconv.FormatInt(timeout, 10)), op{kind: opWait})
	u.unconfirmed, u.waitEnd = false, u.out.end()
}

// confirmed releases the replies to writes that n replicas have confirmed.
func (l *loop) confirmed(u *upstream, n int64) {
	u.waitEnd = 0
	enough := n >= u.replicas
	if !enough && n >= 0 && u.backend.master.replicas.Load() < u.replicas && !u.retired && !u.writing && !u.inTransaction() {
		// One that it waited for has left since. How many have the write is asked again, because
		// the one that left may have been counted.
		u.pushWait(l)
		l.markDirty(u)
		return
	}
	for _, c := range u.holders {
		// A client is there once for each command.
		if c.closed || len(c.held.ends) == 0 {
			continue
		}
		replies := c.held
		c.held = held{}
		if !enough {
			replies = l.unconfirmed(&replies, n, u.replicas)
		}
		if c.batch != nil {
			c.batch.release(&replies)
		} else {
			c.send(l, replies.bytes)
		}
		l.schedule(c)
	}
	clear(u.holders)
	u.holders = u.holders[:0]
	l.markDirty(u)
}

// unconfirmed replaces the replies to writes with errors.
func (l *loop) unconfirmed(h *held, n, wanted int64) held {
	text := fmt.Sprintf("-NOREPLICAS the write was done on the master, but %d of %d replicas confirmed it within %s\r\n", max(n, 0), wanted, l.options.Durability.Timeout)
	var out held
	from := 0
	for _, end := range h.ends {
		if end.wrote {
			out.bytes = append(out.bytes, text...)
			l.count.unconfirmed.Add(1)
		} else {
			out.bytes = append(out.bytes, h.bytes[from:end.at]...)
		}
		out.mark(end.wrote, end.part)
		from = end.at
	}
	return out
}

// countWrites makes the client's own WAIT on this upstream count what it wrote over another one.
// WAIT counts from the last write of its connection, and a message to a channel is a write
// that changes no data. It reports false if the other connection is gone.
func (c *client) countWrites(l *loop, u *upstream) (known bool) {
	if c.wrote == nil || c.wrote == u {
		return true
	}
	if c.wrote.epoch != c.wrote.backend.epoch && (c.wrote.retired || c.wrote.state == upstreamClosed) {
		return false
	}
	u.push(resp.Append(nil, "PUBLISH", command.WaitChannel, ""), op{client: c, kind: opIgnore})
	c.wrote = u
	return true
}
