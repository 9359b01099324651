//go:build linux

package endpoint

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
)

// routeAll forwards complete commands, as far as possible, and returns the rest.
func (c *client) routeAll(l *loop, data []byte) []byte {
	for len(data) > 0 && !c.closed && !c.ending && !c.batch.closed() {
		if (c.session.Opaque && !c.session.Listening) || c.streaming {
			var ok bool
			if data, ok = c.stream(l, data); !ok {
				return data
			}
			continue
		}
		_, done, err := c.request.Scan(data[c.request.Size:])
		if err != nil {
			c.finish("-ERR Protocol error: " + err.Error() + "\r\n")
			return nil
		}
		if !done && c.pending != nil && c.request.MinSize() > loginSize {
			return c.refuseLong(l, data)
		}
		if c.isLong(l, done) && c.beginLong(l, data) {
			continue
		}
		if !done || c.stuck {
			return data
		}
		if !c.request.Empty && !c.route(l, data[:c.request.Size]) {
			return data
		}
		data = data[c.request.Size:]
		c.next()
	}
	return data
}

// next resets the parser for the next command.
func (c *client) next() { c.request = wire.Request{} }

// finish closes the connection with a last text, once all commands are answered.
func (c *client) finish(text string) {
	c.ending = true
	c.last = []byte(text)
	c.next()
}

// route forwards one complete command, and reports false if it has to wait.
func (c *client) route(l *loop, data []byte) bool {
	if c.pending != nil && c.busy() {
		c.block(l)
		return false
	}
	if c.subscriberMove.channel != "" {
		c.block(l)
		return false
	}
	if !c.probe(l) {
		return false
	}
	switch string(c.request.Name()) {
	case "quit":
		c.finish("+OK\r\n")
		return true
	case "post", "host:":
		// Servers close the connection of a browser without a word.
		c.finish("")
		return true
	}
	i := c.session.Classify(l.table, &c.request)
	if l.slots != nil {
		return c.routeByKey(l, data, i)
	}
	if l.replica != nil && !c.chooseServer(l, i) {
		return false
	}
	return c.forward(l, data, i)
}

// probe reports whether the next command can be sent. After a change of subscriptions, it first has to wait for the
// reply to command.Probe.
func (c *client) probe(l *loop) bool {
	if c.session.MayPass(&c.request) {
		return true
	}
	if ops := &c.own.ops; ops.count == 0 || ops.at(ops.count-1).kind != opProbe {
		c.own.push(command.Probe, op{client: c, kind: opProbe})
		l.markDirty(c.own)
	}
	c.block(l)
	return false
}

// forward sends one complete command to the client's master, and reports false if it has to wait.
func (c *client) forward(l *loop, data []byte, i command.Intent) bool {
	u := c.destination(l, i, len(data))
	if u == nil {
		return false
	}
	if c.asking != nil {
		u.push(c.asking, op{client: c, kind: opIgnore})
		c.asking = nil
	}
	if i.Opaque {
		u.out.bytes = append(u.out.bytes, data...)
		c.sent(l, u, i)
		return true
	}
	if i.Wait && !c.countWrites(l, u) {
		if c.busy() {
			c.block(l)
			return false
		}
		if c.batch != nil {
			c.batch.answer(c.batch.send(), []byte(errWaitUnknown))
		} else {
			c.send(l, []byte(errWaitUnknown))
		}
		return true
	}
	u.push(c.resume(l, u, data, i), c.op(i))
	c.inflight++
	c.sent(l, u, i)
	return true
}

// errWaitUnknown answers a WAIT for writes whose connection is gone.
const errWaitUnknown = "-NOREPLICAS the connection to the master changed since the last write: nobody can tell how many replicas have it\r\n"

func (c *client) op(i command.Intent) op {
	o := op{client: c, note: i.Note, traits: i.Traits, multi: i.Multi, queued: i.Queued, watch: c.session.Watches(), void: i.Void, muted: c.muted > 0, effect: command.EffectOf(&c.request)}
	if o.muted {
		c.muted--
	}
	if c.batch != nil {
		o.part = c.batch.send()
	}
	return o
}

// sent updates the session and the counters for a command that is on its way.
func (c *client) sent(l *loop, u *upstream, i command.Intent) {
	c.session.Sent(i)
	if i.Reset {
		c.leaveOthers(l)
	}
	c.up = u
	c.since = time.Time{}
	if i.Traits&command.Writes != 0 {
		c.wrote = u
	}
	if i.Traits&command.Writes != 0 && !i.Queued {
		u.unconfirmed = true
	}
	l.count.commands.Add(1)
	switch {
	case i.Traits&command.Reads == 0:
	case l.isReplica(u.backend):
		l.count.replicaReads.Add(1)
	default:
		l.count.masterReads.Add(1)
	}
	l.markDirty(u)
}

// destination returns the upstream for a command; nil if the command has to wait.
func (c *client) destination(l *loop, i command.Intent, size int) *upstream {
	if !c.backend.open() {
		c.wait(l)
		return nil
	}
	u := c.choose(l, i)
	switch {
	case u == nil || (u.state != upstreamReady && !u.retired):
		c.wait(l)
		return nil
	case u.retired:
		c.block(l)
		return nil
	}
	// Replies of two upstreams could overtake each other, unless there is a batch. Each upstream
	// releases only the held replies of its own.
	if c.busy() && c.up != u && (c.batch == nil || !c.parallel(l, i) || (u.owner != nil) != (c.up.owner != nil)) {
		c.block(l)
		return nil
	}
	if c.busy() && (c.session.Alone(i) || (c.backend.durable() && c.session.Opening(i))) {
		c.block(l)
		return nil
	}
	if c.pending == nil {
		u.reserve(l)
	}
	if u.load() > 0 && u.load()+size > l.room(u) {
		// A few large commands fill a shared upstream, and each one that waits costs an allocation and a copy.
		c.session.Own = c.session.Own || size > largeCapacity
		u.full = true
		c.block(l)
		return nil
	}
	return u
}

// choose returns the upstream for a command, which may not be ready; nil if there is none.
func (c *client) choose(l *loop, i command.Intent) *upstream {
	if c.own != nil && c.busy() && c.up == c.own {
		return c.own
	}
	if !i.Own && !c.session.Own && c.pool != nil {
		u, usable := c.pool.upstream(l, c, i.Traits)
		if u != nil && c.own != nil {
			// It was only for a login, or for the time before there was a table.
			c.own.close(l)
			c.own = nil
		}
		if usable {
			return u
		}
	}
	if c.own == nil {
		c.attach(l)
	}
	return c.own
}

// attach connects an upstream of the client's own.
func (c *client) attach(l *loop) {
	b := c.backend
	if l.now.Before(b.retryAt) || (b.target.TLS != nil && b.opening >= maxOpening) {
		return
	}
	u := &upstream{socket: socket{fd: -1}, backend: b, owner: c}
	if err := l.connect(u); err != nil {
		l.unreachable(u, err)
		return
	}
	c.own = u
}
