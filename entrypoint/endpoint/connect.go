//go:build linux

package endpoint

import (
	"bytes"
	"crypto/tls"
	"errors"
	"net"
	"slices"
	"syscall"
	"time"
)

// An upstream connects, completes its TLS handshake and logs in before it gets commands of clients.

// loginState is what the server has said to a login so far.
type loginState struct {
	denied bool
	busy   bool // … for a reason that will pass
	tried  int  // passwords of a certificate's user that were denied
}

const (
	connectTimeout = time.Second
	// maxOpening is how many clients may get an upstream of their own over TLS at the same time:
	// more handshakes than the server manages in time would all fail.
	maxOpening = 64
)

// connect begins a connection to the current target of the upstream's backend.
func (l *loop) connect(u *upstream) error {
	b := u.backend
	fd, err := dialTarget(b.target)
	if err != nil {
		return err
	}
	if err := l.watch(fd, u); err != nil {
		syscall.Close(fd)
		return err
	}
	u.fd, u.epoch = fd, b.epoch
	u.deadline = l.now.Add(connectTimeout)
	l.timed[u] = struct{}{}
	b.upstreams[u] = struct{}{}
	b.opening++
	l.count.upstreams.Add(1)
	return nil
}

func (u *upstream) connected(l *loop, events uint32) bool {
	if events&(syscall.EPOLLOUT|syscall.EPOLLERR|syscall.EPOLLHUP) == 0 {
		return false
	}
	if err := socketError(u.fd); err != nil {
		l.unreachable(u, err)
		return false
	}
	config := u.backend.target.TLS
	if config == nil {
		u.logIn(l)
		return true
	}
	u.state = upstreamHandshake
	begin := func(conn net.Conn) *tls.Conn { return tls.Client(conn, config) }
	if err := l.handshake(&u.socket, l.endpoint.masterHandshakes, begin, func(err error) { u.handshakeDone(l, err) }); err != nil {
		l.unreachable(u, err)
	}
	return false
}

// handshakeDone is called after the TLS handshake.
func (u *upstream) handshakeDone(l *loop, err error) {
	switch {
	case u.state == upstreamClosed:
	case err != nil:
		l.warn("the TLS handshake with the master failed", err)
		l.unreachable(u, err)
	default:
		u.logIn(l)
		// What the server sent meanwhile causes no event any more.
		u.unread = true
		l.resume = append(l.resume, u)
	}
}

// logIn sends the login.
func (u *upstream) logIn(l *loop) {
	u.state = upstreamLogin
	for _, command := range u.login(l) {
		u.push(command, op{kind: opLogin})
	}
	l.markDirty(u)
	if u.ops.count == 0 {
		u.opened(l)
	}
}

func (u *upstream) login(l *loop) [][]byte {
	if u.owner != nil {
		commands := u.owner.login(l, u.tried)
		if u.isNext() {
			commands = append(commands, u.owner.subscribe()...)
		}
		return commands
	}
	return u.pool.login
}

// opened wakes the clients that wait for the upstream.
func (u *upstream) opened(l *loop) {
	u.state, u.since = upstreamReady, l.now
	if l.isReplica(u.backend) {
		u.staleMark = l.endpoint.marks.Next()
	}
	u.backend.opening--
	delete(l.timed, u)
	l.markDirty(u)
	if u.owner != nil {
		l.schedule(u.owner)
		return
	}
	line := &u.pool.masters[u.backend.index]
	line.accepted = l.now
	if !slices.Contains(line.up[:], u) {
		u.close(l) // it only had to find out whether the login is still accepted
		return
	}
	l.wake()
}

// loginPause is how long a refused login is not tried again for the clients that share it.
const loginPause = time.Second

// retryPause is the time between two attempts to reach a master.
const retryPause = 20 * time.Millisecond

var errBusy = errors.New("the server accepts no login yet")

// temporary reports whether an error has nothing to do with the login itself.
func temporary(line []byte) bool {
	for _, prefix := range [...]string{"-LOADING", "-MASTERDOWN", "-BUSY", "-ERR max"} {
		if bytes.HasPrefix(line, []byte(prefix)) {
			return true
		}
	}
	return false
}

// loggedIn is called when the whole login has been answered.
func (u *upstream) loggedIn(l *loop) {
	u.out.trim(u.out.sent)
	switch {
	case !u.denied:
		u.opened(l)
	case u.busy:
		l.unreachable(u, errBusy)
	case u.owner != nil && l.isReplica(u.backend):
		// The replica does not know this user yet: the master answers until the next write of the client.
		u.owner.reading.written = never
		u.owner.drop(l, u)
		u.close(l)
	case u.owner != nil && u.owner.retryLogin(l, u):
	case u.owner != nil:
		// The client's state cannot be restored.
		u.owner.closeBroken(l)
	default:
		u.close(l)
		u.pool.loginRefused(l, u.backend)
	}
}

// unreachable gives up an upstream that was never ready. Its clients wait for another attempt
// or another master.
func (l *loop) unreachable(u *upstream, err error) {
	l.options.Log.Debug("master not reached", "error", err)
	owner := u.owner
	u.close(l)
	if owner != nil {
		owner.drop(l, u)
	}
	u.backend.retryAt = l.now.Add(retryPause)
	u.backend.master.notifyOwner(&u.backend.master.unreached)
}
