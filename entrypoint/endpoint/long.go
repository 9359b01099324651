//go:build linux

package endpoint

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
)

// A long command is streamed over an upstream of the client's own as it arrives. It is not kept, so it can't be sent again.

// isLong reports whether the next command is streamed instead of kept.
func (c *client) isLong(l *loop, complete bool) bool {
	size := c.request.MinSize()
	if size <= maxWhole || (complete && size <= chunk) {
		return false
	}
	// The next master needs the whole text of a script.
	return command.EffectOf(&c.request) != command.Script || (!complete && size > int64(l.options.MaxPending))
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
	if l.replica != nil && !c.switchTo(l, l.defaultBackend) {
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

// stream forwards bytes that are not kept, and reports whether there is room for more.
func (c *client) stream(l *loop, data []byte) ([]byte, bool) {
	if !c.streaming && !c.backend.open() {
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
	if c.streaming || c.backend.durable() {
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
	l.markDirty(u)
}
