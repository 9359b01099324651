//go:build linux

package endpoint

import (
	"syscall"
	"time"
)

// listener accepts clients for all loops.
type listener struct {
	fd     int
	turn   uint64
	paused bool // there was no file descriptor for a client
	since  time.Time
}

// acceptState says whether new clients are accepted, and which ones have to leave.
type acceptState struct {
	listener    *listener // nil: no clients are accepted
	draining    bool
	dismissedAt time.Time // when all clients were last told to leave
}

func (l *loop) listen(fd int) error {
	if err := registerReadable(l.waiter.epoll, fd); err != nil {
		return err
	}
	l.listener = &listener{fd: fd}
	l.handle(fd, l.listener)
	return nil
}

// acceptAtOnce is how many connections are accepted before it is the others' turn.
const acceptAtOnce = 64

func (s *listener) event(l *loop, _ uint32) {
	for range acceptAtOnce {
		fd, _, err := syscall.Accept4(s.fd, syscall.SOCK_NONBLOCK|syscall.SOCK_CLOEXEC)
		switch err {
		case nil:
			l.endpoint.accept(l, fd, s.turn)
			s.turn++
		case syscall.EINTR, syscall.ECONNABORTED:
		case syscall.EAGAIN:
			return
		default:
			l.options.Log.Warn("cannot accept a connection", "error", err)
			unregister(l.waiter.epoll, s.fd)
			s.paused, s.since = true, l.now
			return
		}
	}
}

// acceptPause is how long to wait for a free file descriptor.
const acceptPause = 100 * time.Millisecond

// resume accepts clients again after a pause.
func (s *listener) resume(l *loop) {
	if s.paused && l.now.Sub(s.since) >= acceptPause && registerReadable(l.waiter.epoll, s.fd) == nil {
		s.paused = false
	}
}

// The servers' own words.
const errTooMany = "-ERR max number of clients reached\r\n"

// accept gives a new connection to the next loop.
func (e *Endpoint) accept(first *loop, fd int, turn uint64) {
	if e.clients.Add(1) > int64(e.options.MaxConnections) && !first.makeRoom() {
		e.clients.Add(-1)
		first.count.rejected.Add(1)
		writeSocket(fd, []byte(errTooMany))
		syscall.Close(fd)
		return
	}
	first.count.accepted.Add(1)
	l := e.loops[turn%uint64(len(e.loops))]
	if l == first {
		l.addClient(fd)
		return
	}
	l.post(func() { l.addClient(fd) })
}

// addClient makes a connection a client of this loop.
func (l *loop) addClient(fd int) {
	c := &client{socket: socket{fd: fd}, masterLink: masterLink{backend: l.defaultBackend}, born: l.now}
	tuneClient(fd)
	if err := l.watch(fd, c); err != nil || l.stopped {
		l.options.Log.Warn("cannot serve a connection", "error", err)
		syscall.Close(fd)
		l.endpoint.clients.Add(-1)
		return
	}
	l.clients[c] = struct{}{}
	c.join(l)
	if l.options.TLS != nil {
		c.awaitFirstByte(l)
	}
	if l.options.TLS == nil || l.options.Plaintext {
		c.expectLogin(l)
	}
}

// drainQuiet is how long an idle client is kept before it is disconnected. A client that was
// just answered is disconnected at once: its next command is not on the way yet.
const drainQuiet = 500 * time.Millisecond

// A client that writes the commands of a pipeline one by one must not be disconnected between two of them. So a reply to a
// client that is to leave waits this long for more commands. Longer ones than maxDelayed don't wait.
const (
	leaveDelay = 10 * time.Millisecond
	maxDelayed = 4 << 10
)

// dismiss disconnects each client as soon as it is answered. Those that come after stay.
func (l *loop) dismiss() {
	l.dismissedAt = l.now
}

// quiet reports whether clients had time to end what they had begun.
func (l *loop) quiet() bool { return l.now.Sub(l.dismissedAt) >= drainQuiet }

// dismissed reports whether a client is to leave.
func (l *loop) dismissed(c *client) bool { return l.draining || c.born.Before(l.dismissedAt) }

// drain stops accepting clients, and disconnects each one as soon as it is answered.
func (l *loop) drain() {
	l.draining = true
	l.dismiss()
	if l.listener != nil {
		unregister(l.waiter.epoll, l.listener.fd)
		l.handlers[l.listener.fd] = nil
		if err := syscall.Shutdown(l.listener.fd, syscall.SHUT_RD); err != nil {
			l.options.Log.Warn("cannot stop listening", "error", err)
		}
		l.listener = nil
	}
}
