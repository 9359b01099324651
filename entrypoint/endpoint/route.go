//go:build linux

package endpoint

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
)

// routeAll sends complete commands on, as far as possible, and returns the rest.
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

// isLong reports whether the next command is streamed instead of kept.
func (c *client) isLong(l *loop, complete bool) bool {
	size := c.request.MinSize()
	if size <= maxWhole || (complete && size <= chunk) {
		return false
	}
	// The next master needs the whole text of a script.
	return command.LeavesOf(&c.request) != command.Script || (!complete && size > int64(l.options.MaxPending))
}

// next makes room for the next command.
func (c *client) next() { c.request = wire.Request{} }

// finish closes the connection with a last text, once all commands are answered.
func (c *client) finish(text string) {
	c.ending = true
	c.last = []byte(text)
	c.next()
}

// route sends one complete command on, and reports false if it has to wait.
func (c *client) route(l *loop, data []byte) bool {
	if c.pending != nil && c.busy() {
		c.block(l)
		return false
	}
	if c.subscriberMove.mark != "" {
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
		l.dirtied(c.own)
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
	if c.carried != nil {
		u.push(c.carried, op{client: c, kind: opIgnore})
		c.carried = nil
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
			c.batch.answer(c.batch.send(), []byte(errForgotten))
		} else {
			c.send(l, []byte(errForgotten))
		}
		return true
	}
	u.push(c.resume(l, u, data, i), c.op(i))
	c.inflight++
	c.sent(l, u, i)
	return true
}

// errForgotten answers a WAIT for writes whose connection is gone.
const errForgotten = "-NOREPLICAS the connection to the master changed since the last write: nobody can tell how many replicas have it\r\n"

func (c *client) op(i command.Intent) op {
	o := op{client: c, note: i.Note, traits: i.Traits, multi: i.Multi, queued: i.Queued, watch: c.session.Watches(), void: i.Void, muted: c.muted > 0, leaves: command.LeavesOf(&c.request)}
	if o.muted {
		c.muted--
	}
	if c.batch != nil {
		o.part = c.batch.send()
	}
	return o
}

// sent keeps account of a command that is on its way.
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
	case l.isReplica(u.branch):
		l.count.replicaReads.Add(1)
	default:
		l.count.masterReads.Add(1)
	}
	l.dirtied(u)
}

// destination returns the upstream for a command; nil if the command has to wait.
func (c *client) destination(l *loop, i command.Intent, size int) *upstream {
	if !c.branch.open() {
		c.wait(l)
		return nil
	}
	u := c.choose(l, i)
	switch {
	case u == nil || (u.state != upstreamReady && !u.past):
		c.wait(l)
		return nil
	case u.past:
		c.block(l)
		return nil
	}
	// Replies of two upstreams could overtake each other, unless there is a batch. Each upstream
	// releases only the held replies of its own.
	if c.busy() && c.up != u && (c.batch == nil || !c.parallel(l, i) || (u.owner != nil) != (c.up.owner != nil)) {
		c.block(l)
		return nil
	}
	if c.busy() && (c.session.Alone(i) || (c.branch.durable() && c.session.Opening(i))) {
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
	b := c.branch
	if l.now.Before(b.retryAt) || (b.target.TLS != nil && b.opening >= maxOpening) {
		return
	}
	u := &upstream{socket: socket{fd: -1}, branch: b, owner: c}
	if err := l.connect(u); err != nil {
		l.unreachable(u, err)
		return
	}
	c.own = u
}

// beginLong prepares to stream a command that is too long to be kept, from its first byte. It reports false if
// the command has to wait, or has to be seen as a whole.
func (c *client) beginLong(l *loop, data []byte) bool {
	// It cannot be repeated, so the commands before it must not need that either.
	if c.busy() {
		c.block(l)
		return false
	}
	if !c.probe(l) {
		return false
	}
	i := c.session.Classify(l.table, &c.request)
	if l.slots != nil && !c.beginByKey(l, data, i) {
		return false
	}
	if l.replica != nil && !c.switchTo(l, l.only) {
		return false
	}
	c.session.Own = true
	u := c.destination(l, i, len(data))
	if u == nil {
		return false
	}
	if !i.Opaque {
		o := c.op(i)
		o.start = u.out.end()
		u.ops.push(o)
		c.inflight++
		u.writing, c.streaming = true, true
	}
	c.sent(l, u, i)
	c.session.Listening = false // a command that is streamed can't be parsed
	c.next()
	return true
}

// stream sends on bytes that are not kept, and reports whether there is room for more.
func (c *client) stream(l *loop, data []byte) ([]byte, bool) {
	if !c.streaming && !c.branch.open() {
		c.wait(l)
		return data, false
	}
	c.since = time.Time{}
	u := c.own
	if u.load() > l.options.MaxPending/2 {
		u.full = true
		c.block(l)
		return data, false
	}
	n := len(data)
	if c.streaming || c.branch.durable() {
		var done bool
		var err error
		if n, done, err = c.request.Scan(data); err != nil {
			c.abort(l)
			c.finish("-ERR Protocol error: " + err.Error() + "\r\n")
			return nil, false
		}
		if done {
			c.streamed(l, u, n, data)
			return data[n:], !c.closed
		}
	}
	u.writeThrough(data[:n])
	u.flush(l)
	return nil, true
}

// abort closes the upstream of a command that is half sent, if there is one: it will not run.
func (c *client) abort(l *loop) {
	if !c.streaming {
		return
	}
	c.own.close(l)
	c.own, c.inflight, c.streaming = nil, 0, false
}

// streamed is called at the end of a command that was streamed.
func (c *client) streamed(l *loop, u *upstream, n int, data []byte) {
	// A stream of messages has no replies that could wait for replicas.
	if c.session.Opaque && l.table[string(c.request.Name())].Traits&command.Writes != 0 {
		c.closeBroken(l)
		return
	}
	u.writeThrough(data[:n])
	if c.streaming {
		c.streaming, u.writing = false, false
		u.ops.at(u.ops.count - 1).end = u.out.end()
	}
	c.next()
	l.dirtied(u)
}
