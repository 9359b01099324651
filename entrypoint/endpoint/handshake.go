//go:build linux

package endpoint

import (
	"crypto/tls"
	"net"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
)

// handshakes are those of clients.
type handshakes struct {
	connecting map[*client]struct{} // have to complete a TLS handshake in time
	tlsQueue   []*client            // … and wait until fewer do so at the same time
	running    int                  // how many are under way
}

// handshake runs a TLS handshake in a goroutine. The loop calls done after it.
func (l *loop) handshake(s *socket, semaphore chan struct{}, begin func(net.Conn) *tls.Conn, done func(error)) error {
	// The loop may close its descriptor at any time.
	fd, err := duplicate(s.fd)
	if err != nil {
		return err
	}
	e := &encryption{fd: fd, ready: make(chan struct{}, 1), semaphore: semaphore}
	e.conn = begin(e)
	s.tls = e
	go func() {
		e.semaphore <- struct{}{}
		err := e.conn.Handshake()
		<-e.semaphore
		syscall.Close(fd)
		l.post(func() {
			e.fd, e.ready, e.semaphore = s.fd, nil, nil
			e.shrink()
			done(err)
		})
	}()
	return nil
}

// wait lets other handshakes compute until the socket has an event.
func (e *encryption) wait() {
	e.waits.Store(int64(clock.Now()))
	<-e.semaphore
	<-e.ready
	e.waits.Store(0)
	e.semaphore <- struct{}{}
	e.flush() // crypto/tls gets an error when it goes on
}

// waited is how long a handshake has been waiting for the other side.
func (e *encryption) waited() time.Duration {
	since := e.waits.Load()
	if since == 0 {
		return 0
	}
	return clock.Now() - time.Duration(since)
}

// notify tells a handshake that its socket had an event.
func (e *encryption) notify() {
	select {
	case e.ready <- struct{}{}:
	default:
	}
}

// stage is how far a client has come before its first command.
type stage uint8

const (
	stageOpen      stage = iota // it sends commands
	stageSilent                 // its first byte will tell whether it speaks TLS
	stageQueued                 // it waits until fewer handshakes are under way
	stageHandshake              // its handshake is under way
)

const (
	// maxHandshakes is how many clients of a loop are in a handshake at the same time: each takes
	// some 30 KB.
	maxHandshakes = 1000
	// crowdedTimeout is how long a handshake may wait for its client while others wait for theirs.
	crowdedTimeout = time.Second

	// recordHandshake is the first byte of a TLS connection. No command begins with it.
	recordHandshake = 0x16

	errPlain = "-ERR this server only accepts TLS connections\r\n"
)

// awaitFirstByte waits for the first byte of a client.
func (c *client) awaitFirstByte(l *loop) {
	c.stage = stageSilent
	if !l.options.Plaintext {
		c.since = l.now
		l.connecting[c] = struct{}{}
	}
}

// opening handles the events of a client that has not come to its first command.
func (c *client) opening(l *loop) {
	switch c.stage {
	case stageQueued:
		return
	case stageHandshake:
		c.tls.notify()
		return
	}
	first, err := peek(c.fd)
	switch {
	case err == syscall.EAGAIN:
	case err != nil:
		c.close(l)
	case first == recordHandshake:
		c.endLogin(l)
		c.stage, c.since = stageQueued, l.now
		l.connecting[c] = struct{}{}
		l.tlsQueue = append(l.tlsQueue, c)
		l.startHandshakes()
	case l.options.Plaintext:
		c.open(l)
	default:
		// A socket that is closed with unread bytes loses what was sent.
		readSocket(c.fd, l.requests)
		c.finish(errPlain)
		c.open(l)
	}
}

// open begins to read commands.
func (c *client) open(l *loop) {
	delete(l.connecting, c)
	c.stage, c.since = stageOpen, time.Time{}
	c.expectLogin(l)
	c.advance(l)
}

// startHandshakes begins the handshakes of clients that wait for it.
func (l *loop) startHandshakes() {
	for len(l.tlsQueue) > 0 && l.running < maxHandshakes {
		c := l.tlsQueue[0]
		l.tlsQueue[0] = nil // its memory is to be freed
		l.tlsQueue = l.tlsQueue[1:]
		if c.closed {
			continue
		}
		begin := func(conn net.Conn) *tls.Conn { return tls.Server(conn, l.options.TLS) }
		if err := l.handshake(&c.socket, l.endpoint.clientHandshakes, begin, func(err error) { c.handshakeDone(l, err) }); err != nil {
			l.options.Log.Warn("cannot serve a connection", "error", err)
			c.close(l)
			continue
		}
		c.stage, c.since = stageHandshake, l.now
		l.running++
	}
}

// handshakeDone is called after the handshake.
func (c *client) handshakeDone(l *loop, err error) {
	l.running--
	l.startHandshakes()
	switch {
	case c.closed:
	case err != nil:
		l.options.Log.Debug("the TLS handshake with a client failed", "client", peer(c.fd), "error", err)
		l.count.failedHandshakes.Add(1)
		c.close(l)
	default:
		l.count.encrypted.Add(1)
		c.certify(l)
		c.unread = true
		c.open(l)
	}
}

// closeSlow closes connections whose handshake takes too long.
func (l *loop) closeSlow() {
	crowded := len(l.tlsQueue) > 0
	for c := range l.connecting {
		if l.now.Sub(c.since) >= l.options.HandshakeTimeout || (crowded && c.stage == stageHandshake && c.tls.waited() >= crowdedTimeout) {
			l.count.failedHandshakes.Add(1)
			c.close(l)
		}
	}
}
