//go:build linux

package endpoint

import (
	"container/list"
	"time"
)

// Clients that have to log in, and have not, must not cost others anything. Each has one command under way, all of them
// together little memory, and they are the first whose connections are closed.

const (
	// loginPart is the part of MaxMemory that is for all of them.
	loginPart = 16
	// loginChunk is how much is read at once of such a client, and loginSize how long its commands may be. Servers have
	// the same limit.
	loginChunk = 4 << 10
	loginSize  = 16 << 10

	errLogin = "-ERR Protocol error: unauthenticated bulk length\r\n"
)

// pendingLogin is a client that has to log in.
type pendingLogin struct {
	*client
	since time.Time
}

// expectLogin gives a client a limited time to log in, if it has to.
func (c *client) expectLogin(l *loop) {
	if c.pending == nil && !c.session.Certified && !l.options.Guests() {
		c.pending = l.logins.PushBack(&pendingLogin{c, l.now})
		l.loginUsed += c.used
	}
}

// endLogin is called when the client has logged in, is gone, or begins with TLS first.
func (c *client) endLogin(l *loop) {
	if c.pending != nil {
		l.logins.Remove(c.pending)
		l.loginUsed -= c.used
		c.pending = nil
	}
}

// refuseLong refuses a long command before the login, and returns what is left of the data. The login may be under way.
func (c *client) refuseLong(l *loop, data []byte) []byte {
	if c.busy() {
		c.block(l)
		return data
	}
	c.finish(errLogin)
	return nil
}

// oldestLogin returns the client that has had the most time to log in; nil if all have.
func (l *loop) oldestLogin() *client {
	if first := l.logins.Front(); first != nil {
		return first.Value.(*pendingLogin).client
	}
	return nil
}

// makeRoom closes the oldest connection without a login for a new one.
func (l *loop) makeRoom() bool {
	c := l.oldestLogin()
	if c != nil {
		l.count.unauthenticated.Add(1)
		c.close(l)
	}
	return c != nil
}

// closeLateLogins closes the connections of clients that have not logged in in time, unless they wait for a server.
func (l *loop) closeLateLogins() {
	var next *list.Element
	for e := l.logins.Front(); e != nil; e = next {
		next = e.Next()
		p := e.Value.(*pendingLogin)
		if l.now.Sub(p.since) < l.options.HandshakeTimeout {
			return // the others came later
		}
		if !p.busy() && !p.stuck {
			l.count.unauthenticated.Add(1)
			p.close(l)
		}
	}
}
