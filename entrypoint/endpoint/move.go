//go:build linux

package endpoint

import (
	"errors"
	"fmt"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
)

// open reports whether commands can be sent now.
func (b *backend) open() bool {
	l := b.loop
	return !b.held && !l.now.Before(b.openAt) && (l.table != nil || (l.slots == nil && !b.durable()))
}

// point opens the backend to a server. If it is another one, connections to the former master get
// no more commands, and pass on no replies once its lease, which ends at before, has run out.
func (b *backend) point(target Target, moved bool, before time.Duration) {
	b.target, b.held = target, false
	if moved {
		b.epoch++
		b.retryAt, b.openAt = time.Time{}, time.Time{}
		for u := range b.upstreams {
			if !u.retired {
				u.until = before
			}
			u.retire(b.loop)
		}
	}
	if b.leaseExpired {
		b.leaseRenewed()
	}
	if s := b.loop.slots; s != nil {
		s.resolve(b)
	}
	b.loop.wake()
}

// retire closes an upstream as soon as it has answered what it was sent.
func (u *upstream) retire(l *loop) {
	if u.retired || u.state == upstreamClosed {
		return
	}
	u.retired = true
	u.deadline = l.now.Add(l.options.HoldTimeout)
	l.timed[u] = struct{}{}
	if u.pool != nil {
		u.pool.remove(u)
	}
	c := u.owner
	if c != nil {
		c.pause = time.Time{} // the next server may accept at once what this one refused
	}
	switch {
	case u.state != upstreamReady, c != nil && c.own != u && u.ops.count == 0:
		u.close(l)
		if c != nil {
			c.drop(l, u)
			l.schedule(c)
		}
	case c == nil && u.ops.count == 0:
		u.close(l)
	case c != nil && (u.ops.count == 0 || c.session.Opaque):
		c.moved(l, u)
	case c != nil && c.session.Blocking:
		// A server that loses its role ends the command: the error may be on its way.
		u.deadline = l.now.Add(linger)
	}
}

// movable reports whether the client can go on at another server.
func (c *client) movable() bool {
	return c.session.Movable() && (!c.session.Multi || !c.transaction.lost)
}

// moved takes a client off an upstream to a former master. Its next command gets a new one.
func (c *client) moved(l *loop, u *upstream) {
	if c.moveSubscriber(l, u) {
		return
	}
	if !c.movable() {
		c.closeBroken(l)
		return
	}
	u.close(l)
	c.drop(l, u)
	if c.stuck {
		l.schedule(c)
	}
}

// refused is called when a server says that it is not master: nothing more is sent there until
// the owner calls Point. A script can say the same. So its error only makes its own client wait.
func (l *loop) refused(u *upstream, o *op) {
	b := u.backend
	if l.isReplica(b) {
		u.staleMark = l.endpoint.marks.Next()
		return
	}
	if u.retired || b.held {
		return
	}
	if o.traits.Scripted() {
		o.client.pause = l.now.Add(retryPause)
		b.master.notifyOwner(&b.master.suspected)
		return
	}
	b.held = true
	// The owner may insist on the same target, again and again.
	b.openAt = l.now.Add(retryPause)
	l.options.OnRefused()
}

// lost closes an upstream whose connection failed.
func (l *loop) lost(u *upstream, err error) {
	if u.state == upstreamClosed {
		return
	}
	if u.state != upstreamReady {
		l.unreachable(u, err)
		return
	}
	l.options.Log.Debug("connection to the master lost", "error", err)
	// A WAIT on another connection does not count the writes on this one.
	u.backend.epoch++
	// Servers close idle connections: only one with commands under way may mean that the master
	// is lost.
	suspect := !u.retired && u.ops.count > 0
	l.closeAndRetry(u, err)
	if suspect {
		u.backend.master.notifyOwner(&u.backend.master.lost)
	}
	l.wake()
}

// closeAndRetry closes an upstream and decides what happens to its pending commands. Commands that were not sent
// completely, or that the server rejected, did not run and are sent again. So are reads from a replica,
// unless the client has received a part of the reply. All others may have run: their clients are
// disconnected.
func (l *loop) closeAndRetry(u *upstream, why error) {
	u.markRefused(l)
	waiters := u.holders
	ops, out, owner := u.ops, u.out, u.owner
	out.sent += uint64(u.underway())
	u.close(l)
	for _, c := range waiters {
		c.closeUnknown(l, why)
	}
	for i := range ops.count {
		o := ops.at(i)
		c := o.client
		if c == nil || c.closed || o.kind != opCommand {
			continue
		}
		again := o.refused || o.end > out.sent || (l.isReplica(u.backend) && (i > 0 || u.reply.Fresh()))
		if !o.repeatable() || !again {
			c.outcomeUnknown(l, o, why)
			continue
		}
		c.inflight--
		c.repeat(l, u, o, out.slice(o.start, o.end), redirection{})
		l.schedule(c)
	}
	if owner == nil || owner.closed {
		return
	}
	current := owner.own == u
	owner.drop(l, u)
	switch {
	case !current:
	case owner.inflight > 0 && owner.batch == nil:
		owner.closeUnknown(l, why)
	case !owner.movable():
		owner.closeBroken(l)
	default:
		l.schedule(owner)
	}
}

// markRefused marks the commands that the server rejected, according to the withheld replies.
func (u *upstream) markRefused(l *loop) {
	data, reply := u.withheld, u.reply
	for i := 0; i < u.ops.count && len(data) > 0; {
		line, fresh := data, reply.Fresh()
		n, done, err := reply.Scan(data)
		if err != nil || !done {
			return
		}
		data = data[n:]
		if fresh && line[0] == '>' {
			continue
		}
		o := u.ops.at(i)
		if fresh && o.kind == opCommand && line[0] == '-' {
			_, elsewhere := l.redirect(u, o, line)
			o.refused = elsewhere || command.Refused(line, o.traits)
		}
		i++
	}
}

// abandon closes all connections to the master, and holds commands until the next Point.
func (b *backend) abandon() {
	b.held, b.leaseExpired = true, false
	b.epoch++
	for u := range b.upstreams {
		b.loop.closeAndRetry(u, errExpired)
	}
	b.loop.wake()
}

// Reasons to close a client connection with a command in flight.
var (
	errLate          = errors.New("the command arrived while the connection was being closed, and did not run")
	errExpired       = errors.New("the master's lease expired before the reply arrived")
	errOrder         = errors.New("a later command ran, but this one did not")
	errUncounted     = errors.New("the server does not report how many replicas have the write")
	errReplicaSilent = errors.New("the replica does not answer")
)

// closeUnknown closes a connection with commands of unknown fate.
func (c *client) closeUnknown(l *loop, why error) {
	if c.closed {
		return
	}
	l.count.unknown.Add(1)
	l.warn(inFlight, why)
	c.close(l)
}

// inFlight is logged when a client gets no reply.
const inFlight = "closed a client connection with a command in flight"

// warnPause is the least time between two warnings with the same message.
const warnPause = 5 * time.Second

// warn logs a problem that may occur often.
func (l *loop) warn(message string, err error, about ...any) {
	if l.now.Sub(l.warned[message]) >= warnPause {
		l.warned[message] = l.now
		l.options.Log.Warn(message, append(about, "error", err)...)
	}
}

// closeBroken closes a connection whose state cannot be moved.
func (c *client) closeBroken(l *loop) {
	if !c.closed {
		l.count.broken.Add(1)
		c.close(l)
	}
}

// rewind puts commands that did not run before those that were not sent. Nothing may be under
// way any more.
func (c *client) rewind(l *loop) {
	c.restart(l)
	c.session.Restart()
	if c.ending {
		c.in, c.ending, c.repeating = nil, false, true
	}
	c.in = append(c.replay, c.in...)
	c.replay = nil
	c.next()
}

// expire answers commands that have waited too long for a master.
func (c *client) expire(l *loop) {
	if c.busy() {
		return
	}
	if len(c.replay) > 0 {
		c.rewind(l)
	}
	c.blocked = blocked{}
	l.count.timeouts.Add(1)
	if c.session.Multi || c.session.Watches() || c.session.Opaque || c.muted > 0 {
		// A transaction must not go on without this command, and a stream of messages has no
		// place for an error.
		c.close(l)
		return
	}
	what := "the command"
	if c.batch != nil && c.batch.merge != nil {
		what = "a part of the command"
	}
	failure := []byte(fmt.Sprintf("-MASTERDOWN no master took over within %s: %s was not run\r\n", l.options.HoldTimeout, what))
	if c.batch != nil {
		c.batch.fail(failure)
		c.since = time.Time{}
		l.schedule(c)
		return
	}
	data := c.in
	c.next()
	for len(c.out) <= l.options.MaxPending { // what is left waits until the client has read that
		_, done, err := c.request.Scan(data)
		if err != nil || !done {
			break // routeAll will find it again
		}
		if !c.request.Empty {
			c.send(l, failure)
		}
		data = data[c.request.Size:]
		c.next()
	}
	if c.closed {
		return
	}
	if c.request.MinSize() > maxWhole {
		c.finish(string(failure))
	}
	c.in = append([]byte(nil), data...)
	c.next()
	c.since = time.Time{}
	l.schedule(c)
}
