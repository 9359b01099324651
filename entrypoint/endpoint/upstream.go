//go:build linux

package endpoint

import (
	"bytes"
	"fmt"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
)

type upstreamState uint8

const (
	upstreamConnecting upstreamState = iota
	upstreamHandshake                // of TLS
	upstreamLogin
	upstreamReady
	upstreamClosed
)

// upstream is one connection to a master. It belongs to one client or to a pool.
type upstream struct {
	socket
	backend  *backend
	state    upstreamState
	owner    *client
	pool     *pool
	since    time.Time // when it was ready
	deadline time.Time // to be connected, or to be drained
	epoch    uint64
	loginState

	out     stream
	ops     queue
	writing bool  // the last command in out is not complete yet
	full    bool  // clients wait until it has answered some commands
	dirty   bool  // is in the loop's list dirty
	failed  error // why nothing can be sent any more
	confirmation

	unread   bool   // there may be more to read
	hangup   bool   // the server sends no more than what is there to be read
	stalled  bool   // not read until its owner has taken its replies
	in       []byte // beginning of a line that has to be complete to be understood
	withheld []byte // read after the lease had run out
	reply    wire.Reply
	part     []byte // what has arrived of a long reply, on a shared upstream
	delivery        // of the reply under way

	retired   bool          // gets no new commands: its server is a former master
	until     time.Duration // when the lease of that master ends; 0: there was none
	staleMark uint64        // the last mark when the replica was connected or rejected a read; it is used again once it has a later one
}

// event handles what epoll reports.
func (u *upstream) event(l *loop, events uint32) {
	if u.state == upstreamClosed {
		return
	}
	if events&(syscall.EPOLLRDHUP|syscall.EPOLLHUP|syscall.EPOLLERR) != 0 {
		u.hangup = true
	}
	switch {
	case u.state == upstreamConnecting && !u.connected(l, events):
		return
	case u.state == upstreamHandshake:
		u.tls.notify()
		return
	}
	if events&syscall.EPOLLOUT != 0 {
		u.flush(l)
	}
	if events&(syscall.EPOLLIN|syscall.EPOLLRDHUP|syscall.EPOLLHUP|syscall.EPOLLERR) != 0 {
		u.unread = true
		u.receive(l)
	}
}

// push adds a complete command.
func (u *upstream) push(command []byte, o op) {
	o.start = u.out.end()
	u.out.bytes = append(u.out.bytes, command...)
	o.end = u.out.end()
	o.kept = true
	u.ops.push(o)
}

// load is how many bytes are kept: commands that are not sent or not answered.
func (u *upstream) load() int { return len(u.out.bytes) + u.ops.count*opSize }

// writable reports whether anything may be sent now.
func (u *upstream) writable() bool {
	return (u.state == upstreamLogin || u.state == upstreamReady) && u.failed == nil && !u.backend.leaseExpired && u.backend.abandoning.Load() == 0
}

// writeThrough sends bytes that are never sent again. It copies only those that the socket does not take at once.
func (u *upstream) writeThrough(b []byte) {
	if len(u.out.bytes) == 0 && u.writable() {
		if n, errno := u.write(b); errno == 0 { // flush handles errors
			u.out.skip(n)
			b = b[n:]
		}
	}
	u.out.bytes = append(u.out.bytes, b...)
}

// flush sends what the socket takes.
func (u *upstream) flush(l *loop) {
	if !u.writable() {
		return
	}
	for {
		unsent := u.sendable(l)
		if len(unsent) == 0 {
			break
		}
		n, errno := u.write(unsent)
		if errno == syscall.EAGAIN {
			break
		}
		if errno != 0 {
			// There may still be replies to be read.
			u.failed, u.unread = fmt.Errorf("send: %w", errno), true
			l.resume = append(l.resume, u)
			return
		}
		u.out.sent += uint64(n)
	}
	u.trim(l)
}

// trim drops bytes that are not needed any more, and wakes clients that waited for room.
func (u *upstream) trim(l *loop) {
	keep := u.out.sent
	if u.ops.count > 0 {
		if first := u.ops.at(0); first.kept {
			keep = min(keep, first.start)
		} else if !u.writing || u.ops.count > 1 {
			keep = min(keep, first.end)
		}
	}
	u.out.trim(keep)
	u.shrink(l)
	if u.owner != nil {
		u.owner.account(l)
	}
	if u.full && u.load() < l.room(u)/2 {
		u.full = false
		if u.owner != nil {
			l.schedule(u.owner)
		} else {
			l.wake()
		}
	}
}

// expired reports whether the lease for a former master has run out. Messages to subscribers don't depend on it.
func (u *upstream) expired() bool {
	return u.retired && u.until != 0 && clock.Now() >= u.until && (u.owner == nil || u.owner.subscriberMove.channel == "")
}

// withhold keeps replies until the lease is renewed, for a limited time: their clients must not
// wait forever.
func (u *upstream) withhold(l *loop, data []byte) {
	u.withheld = bytes.Clone(data)
	if u.owner != nil {
		u.owner.account(l)
	}
	if !u.retired {
		u.deadline = l.now.Add(l.options.HoldTimeout)
		l.timed[u] = struct{}{}
	}
}

// receive reads replies until there are no more, or their client does not take them.
func (u *upstream) receive(l *loop) {
	for round := 0; (u.unread || u.withheld != nil) && !u.stalled && u.state != upstreamClosed; round++ {
		if round == fairRounds {
			l.resume = append(l.resume, u)
			return
		}
		if u.withheld != nil {
			if u.expired() {
				l.closeAndRetry(u, errExpired)
				return
			}
			if u.backend.fenced(clock.Now()) || u.waitsForMark() {
				return
			}
			data := u.withheld
			u.withheld = nil
			if !u.retired {
				delete(l.timed, u)
			}
			u.deliver(l, data)
			continue
		}
		buffer := l.replies
		kept := copy(buffer, u.in)
		u.in = nil
		n, more, errno := u.read(l, buffer[kept:])
		if errno == syscall.EAGAIN {
			u.in = append(u.in, buffer[:kept]...)
			u.unread = false
			if u.failed != nil {
				l.lost(u, u.failed)
			}
			return
		}
		if errno != 0 || n == 0 {
			l.lost(u, fmt.Errorf("receive: %w", readError(errno)))
			return
		}
		if !more && !u.hangup && u.failed == nil {
			u.unread = false
		}
		switch {
		case u.expired():
			l.closeAndRetry(u, errExpired)
			return
		case u.backend.fenced(clock.Now()):
			u.withhold(l, buffer[:kept+n])
			return
		}
		u.deliver(l, buffer[:kept+n])
	}
}

// close closes the upstream. The caller takes care of the clients that wait for replies.
func (u *upstream) close(l *loop) {
	if u.state == upstreamClosed {
		return
	}
	opening := u.state != upstreamReady
	u.state = upstreamClosed
	if u.fd < 0 {
		return // it never came to a socket
	}
	if opening {
		u.backend.opening--
	}
	l.unwatch(&u.socket)
	delete(l.timed, u)
	delete(l.large, u)
	delete(u.backend.upstreams, u)
	l.count.upstreams.Add(-1)
	if u.pool != nil {
		u.pool.remove(u)
	}
	u.out, u.ops, u.in, u.withheld, u.part, u.holders, u.sink = stream{}, queue{}, nil, nil, nil, nil, nil
}
