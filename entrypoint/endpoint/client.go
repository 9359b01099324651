//go:build linux

package endpoint

import (
	"bytes"
	"container/list"
	"io"
	"slices"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
)

const (
	// chunk is how many bytes one read has room for, at least.
	chunk = 64 << 10
	// maxWhole is the size up to which a command is kept until it is answered. Longer ones
	// pass through as they arrive.
	maxWhole = 32 << 10
	// fairRounds is how often one connection is read before it is the others' turn.
	fairRounds = 4
)

// client is one connection to the endpoint. It has no buffers while it is idle.
type client struct {
	socket
	stage   stage
	born    time.Time
	pending *list.Element // its place among the clients that have to log in; nil: it has, or need not
	session command.Session
	request wire.Request
	in      []byte // read, and not yet forwarded, from the beginning of a command
	room    int    // the size of the array behind a long in, which may begin with commands that were forwarded
	out     []byte // replies that the socket did not take yet
	held    held
	used    int // bytes that are kept for it

	masterLink              // at the master to which its commands go
	others     []masterLink // at other servers, idle
	reading    reading      // decides which server answers reads
	pool       *pool        // upstreams that it may share; nil: none
	up         *upstream    // where its last command was sent
	moves      int          // loop.moves at the time when its commands under way were sent
	inflight   int          // commands under way
	batch      *batch       // under way; nil: none
	asking     []byte       // ASKING, to be sent before the next command

	retry
	transaction    transaction
	keyless        bool     // the open transaction has no key yet: with shards, it can go on at any master
	restartAt      *backend // where a transaction that is sent again begins; nil: anywhere
	subscriberMove subscriberMove

	queued       bool      // is in the loop's list next
	stuck        bool      // cannot proceed until it is scheduled again
	delayedSince time.Time // since when its replies are held back, because it is to leave
	since        time.Time // when its next command began to wait for a master, leave was called, or its handshake began
	streaming    bool      // a command too long to be kept is passing through
	unread       bool      // there may be more to read
	hangup       bool      // the client sends no more than what is there to be read
	closing
}

// retry is what a client's next master gets again.
type retry struct {
	replay    []byte    // commands that did not run, in order
	pause     time.Time // when they are sent
	refusedAt time.Time // when one was refused, if none was answered since
	muted     int       // how many of the next commands the client has the reply to
	blocked   blocked
}

// closing is how far the end of a client's connection is.
type closing struct {
	eof       bool   // everything that it sent was read
	ending    bool   // no more commands are taken from it
	repeating bool   // as ending, but commands that did not run come first
	last      []byte // sent once all commands are answered, before the connection is closed
	leaving   bool   // it was told that nothing more will be answered
	closed    bool
}

func (c *client) event(l *loop, events uint32) {
	if events&(syscall.EPOLLHUP|syscall.EPOLLERR) != 0 && c.stage != stageHandshake {
		c.close(l)
		return
	}
	if events&syscall.EPOLLRDHUP != 0 {
		if c.session.Blocking {
			c.close(l)
			return
		}
		c.hangup = true
	}
	if events&(syscall.EPOLLIN|syscall.EPOLLRDHUP) != 0 {
		c.unread = true
	}
	if c.stage != stageOpen {
		c.opening(l)
		return
	}
	if events&syscall.EPOLLOUT != 0 && len(c.out) > 0 {
		c.drainOut(l)
	}
	c.advance(l)
}

// advance reads and forwards the client's commands until it has to wait.
func (c *client) advance(l *loop) {
	if c.stuck {
		c.stuck = false
		delete(l.stuck, c)
	}
	for round := 0; ((c.proceed(l) && len(c.out) == 0) || c.mayPipeline()) && c.unread; round++ {
		if round == fairRounds {
			l.schedule(c)
			break
		}
		c.receive(l)
	}
	c.settle(l)
	c.account(l)
}

// proceed forwards what has been read, and reports whether there is room for more.
func (c *client) proceed(l *loop) bool {
	if c.closed || c.leaving {
		return !c.closed
	}
	if len(c.replay) > 0 {
		if c.busy() {
			return false
		}
		if c.paused(l) {
			c.wait(l)
			return false
		}
		c.rewind(l)
	}
	for more := true; more; more = c.batch.closed() {
		if c.batch != nil && !c.runBatch(l) {
			return false
		}
		// A client that does not take its replies sends no more commands.
		if len(c.in) > 0 && len(c.out) == 0 {
			c.keep(c.routeAll(l, c.in))
		}
	}
	if c.repeating && len(c.in) == 0 {
		c.ending, c.repeating = true, false
	}
	return !c.closed && !c.stuck && !c.ending && !c.repeating
}

func (c *client) receive(l *loop) {
	buffer := l.requests
	if len(c.in) > maxWhole {
		buffer = slices.Grow(c.in, chunk)[:len(c.in)+chunk]
	}
	kept := copy(buffer, c.in)
	size := len(buffer) - kept
	if c.pending != nil {
		size = loginChunk
	}
	n, more, errno := c.read(l, buffer[kept:kept+size])
	switch {
	case errno == syscall.EAGAIN:
		c.unread = false
		return
	case errno != 0:
		c.close(l)
		return
	case n == 0 && (c.streaming || c.session.Opaque || c.session.Blocking || c.leaving):
		// What it waits for must not be taken from the server for a client that is gone.
		c.close(l)
		return
	case n == 0:
		c.unread, c.eof = false, true
		return
	case c.leaving:
		l.count.late.Add(1)
		l.warn(inFlight, errLate)
		c.close(l)
		return
	}
	if !more && !c.hangup {
		c.unread = false
	}
	data := buffer[:kept+n]
	if len(c.out) == 0 {
		data = c.routeAll(l, data)
	}
	c.keep(data)
}

// keep buffers what was read and not forwarded.
func (c *client) keep(data []byte) {
	switch {
	case len(data) == 0 || c.closed:
		c.in, c.room = nil, 0
	case len(data) > maxWhole+chunk:
		if c.room = max(c.room, cap(data)); len(data) < c.room/2 {
			data = bytes.Clone(data)
			c.room = cap(data)
		}
		c.in = data
	case c.room > 0:
		c.in, c.room = bytes.Clone(data), 0
	default:
		c.in = append(c.in[:0], data...)
	}
}

// mayPipeline reports whether the client may have to send more commands before it reads its replies: many libraries write a
// whole pipeline first. Only MaxMemory limits how much of it is kept.
func (c *client) mayPipeline() bool {
	return len(c.out) > 0 && !c.hangup && !c.ending && !c.repeating && c.pending == nil
}

// send sends to the client what the socket takes, and keeps the rest.
func (c *client) send(l *loop, b []byte) {
	if c.closed || len(b) == 0 {
		return
	}
	if len(c.out) == 0 && l.dismissed(c) && len(b) <= maxDelayed {
		c.delayedSince = l.now
	} else if len(c.out) == 0 {
		n, errno := c.write(b)
		if errno != 0 && errno != syscall.EAGAIN {
			c.close(l)
			return
		}
		b = b[max(n, 0):]
	}
	if len(b) > 0 {
		c.out = append(c.out, b...)
		c.account(l)
		if c.unread {
			l.schedule(c)
		}
	}
}

// drainOut sends what was kept.
func (c *client) drainOut(l *loop) {
	c.delayedSince = time.Time{}
	n, errno := c.write(c.out)
	if errno == syscall.EAGAIN {
		return
	}
	if errno != 0 {
		c.close(l)
		return
	}
	c.out = c.out[:copy(c.out, c.out[n:])]
	if len(c.out) == 0 {
		c.out = nil
		c.resumeUpstreams(l)
		l.schedule(c)
	}
}

// settle closes a connection that has come to its end.
func (c *client) settle(l *loop) {
	if c.closed || c.busy() || len(c.replay) > 0 || c.batch != nil {
		return
	}
	if c.own != nil && c.own.retired {
		c.moved(l, c.own)
		if c.closed {
			return
		}
	}
	if (c.eof || c.ending) && !c.stuck && !c.repeating {
		c.send(l, c.last)
		c.last = nil
		if len(c.out) == 0 && !c.closed {
			c.close(l)
		}
		return
	}
	if l.dismissed(c) && !c.leaving && !c.unread && len(c.in) == 0 && len(c.out) == 0 && (!c.session.Multi || l.quiet()) {
		c.leave(l)
	}
}

// leave closes the connection between two commands: everything that the client has sent is
// answered, and it is told that nothing more will be.
func (c *client) leave(l *loop) {
	if _, err := peek(c.fd); err == nil {
		// It has just sent something: there will be an event.
		return
	}
	c.leaving, c.since = true, l.now
	if c.session.Opaque || c.shutWrite() != nil {
		c.close(l)
	}
}

// close closes the connection, whatever is under way.
func (c *client) close(l *loop) {
	if c.closed {
		return
	}
	c.closed = true
	if c.tls != nil && c.stage == stageOpen {
		l.count.encrypted.Add(-1)
	}
	l.unwatch(&c.socket)
	delete(l.clients, c)
	delete(l.stuck, c)
	delete(l.connecting, c)
	l.endpoint.clients.Add(-1)
	if c.own != nil {
		c.own.close(l)
	}
	if next := c.subscriberMove.next; next != nil {
		next.close(l)
	}
	c.leaveOthers(l)
	c.in, c.out, c.replay, c.asking, c.held, c.transaction = nil, nil, nil, nil, held{}, transaction{}
	c.own, c.up, c.wrote, c.others, c.batch = nil, nil, nil, nil, nil
	c.session.Subscriptions, c.subscriberMove = command.Subscriptions{}, subscriberMove{}
	c.join(l)
	c.endLogin(l)
	c.account(l)
}

// busy reports whether the client waits for replies.
func (c *client) busy() bool { return c.inflight > 0 || len(c.held.bytes) > 0 }

// paused reports whether commands that did not run are sent again later.
func (c *client) paused(l *loop) bool { return l.now.Before(c.pause) }

// block marks the client as stuck. It stays so until schedule or wake is called.
func (c *client) block(l *loop) {
	c.since = time.Time{}
	if !c.closed {
		c.stuck = true
		l.stuck[c] = struct{}{}
	}
}

// wait blocks the client because there is no master, for a limited time.
func (c *client) wait(l *loop) {
	since := c.since
	if since.IsZero() {
		since = l.now
	}
	c.block(l)
	c.since = since
}

// readError returns why nothing more can be read.
func readError(errno syscall.Errno) error {
	if errno == 0 {
		return io.EOF
	}
	return errno
}
