//go:build linux

package endpoint

import (
	"bytes"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
)

// pool holds the upstreams that clients with the same login share: each of them has sent the
// same credentials, or none.
type pool struct {
	login   [][]byte     // commands that begin each upstream
	guests  bool         // its clients have not logged in
	refused time.Time    // when a master first asked them for a password
	stay    time.Time    // those that connected before may go on without one
	masters []poolMaster // by the index of their backend
	clients int
}

// poolMaster is what a pool has to one master.
type poolMaster struct {
	// With durability reads have an upstream of their own, so that they do not wait until
	// writes are confirmed.
	up           [2]*upstream
	accepted     time.Time // when the master last accepted the login
	refusedUntil time.Time
}

// maxPools limits the logins for which a loop keeps upstreams: a server that accepts any
// password could get a new one each time.
const maxPools = 8

// join puts a client into the pool of its login. There is none if the client needs an upstream
// of its own, or if there are too many logins.
func (c *client) join(l *loop) {
	if c.pool != nil {
		c.pool.clients--
	}
	c.pool = nil
	if !c.session.Own && !c.closed {
		c.pool = l.pool(&c.session)
	}
	if c.pool != nil {
		c.pool.clients++
	}
}

func (l *loop) pool(s *command.Session) *pool {
	login := s.Login()
	key := string(bytes.Join(login, nil))
	p := l.pools[key]
	if p == nil && (len(l.pools) < maxPools || l.dropPool()) {
		if login == nil {
			// A server that wants a login may close connections without one as it likes:
			// if it refuses this, its clients share nothing.
			login = [][]byte{[]byte("PING\r\n")}
		}
		p = &pool{login: login, guests: !s.LoggedIn()}
		l.pools[key] = p
	}
	return p
}

// dropPool removes a pool without clients, if there is one.
func (l *loop) dropPool() bool {
	for key, p := range l.pools {
		if p.clients > 0 || !p.idle() {
			continue
		}
		delete(l.pools, key)
		for u := range p.upstreams {
			u.close(l)
		}
		return true
	}
	return false
}

func (p *pool) idle() bool {
	for u := range p.upstreams {
		if !u.idle() {
			return false
		}
	}
	return true
}

// upstreams yields all that the pool has.
func (p *pool) upstreams(yield func(*upstream) bool) {
	for _, m := range p.masters {
		for _, u := range m.up {
			if u != nil && !yield(u) {
				return
			}
		}
	}
}

// maxTrust is how long new clients may share an upstream without a login. The server may require a password by now, but
// it asks only new connections for it. So after this time another connection is opened, to find out.
const maxTrust = time.Second

// upstream returns the one for a client's command. If there is none, usable reports whether to wait for it.
func (p *pool) upstream(l *loop, c *client, t command.Traits) (u *upstream, usable bool) {
	b, class := c.backend, 0
	if b.durable() && t&command.Writes == 0 {
		class = 1
	}
	for len(p.masters) <= b.index {
		p.masters = append(p.masters, poolMaster{})
	}
	m := &p.masters[b.index]
	if u = m.up[class]; u != nil {
		if u.state == upstreamReady && !c.session.LoggedIn() && c.born.Sub(u.since) > maxTrust {
			u.since = c.born
			_ = l.connect(&upstream{socket: socket{fd: -1}, backend: b, pool: p}) // if it fails, the next client tries again
		}
		return u, true
	}
	if l.now.Before(m.refusedUntil) {
		return nil, false
	}
	if l.now.Before(b.retryAt) {
		return nil, true
	}
	u = &upstream{socket: socket{fd: -1}, backend: b, pool: p}
	if err := l.connect(u); err != nil {
		l.unreachable(u, err)
		return nil, true
	}
	m.up[class] = u
	l.shared++
	return u, true
}

// passwordRollout is how long it may take until all masters have a new password. Clients that connect meanwhile have to log in.
const passwordRollout = 5 * time.Minute

// loginRefused stops using a master that refuses the login, even over connections for which it accepted it before.
func (p *pool) loginRefused(l *loop, b *backend) {
	m := &p.masters[b.index]
	m.refusedUntil = l.now.Add(loginPause)
	for _, u := range m.up {
		if u != nil {
			u.until = time.Duration(b.master.until.Load())
			u.retire(l)
		}
	}
	if p.guests {
		if l.now.Sub(p.refused) > passwordRollout {
			p.refused, p.stay = l.now, m.accepted.Add(maxTrust)
		}
		l.logInGuests(p.stay)
		m.accepted = time.Time{}
	}
	l.wake()
}

// logInGuests logs in the clients that connected when no password was needed. A server would not ask them for one either.
func (l *loop) logInGuests(before time.Time) {
	password := l.options.Password()
	for c := range l.clients {
		if password != "" && c.stage == stageOpen && c.born.Before(before) && !c.session.LoggedIn() && !c.session.Certified {
			c.session.LogIn(password)
			c.join(l)
		}
	}
}

// remove removes an upstream, so that the next command gets another.
func (p *pool) remove(u *upstream) {
	if u.backend.index >= len(p.masters) {
		return
	}
	up := &p.masters[u.backend.index].up
	for i := range up {
		if up[i] == u {
			up[i] = nil
			u.backend.loop.shared--
		}
	}
}

// bufferPart gets a part of a reply that does not arrive in one read. It is not passed on before it
// is complete, so that it can still be dropped if it gets too long.
func (u *upstream) bufferPart(l *loop, part []byte) {
	c := u.sink
	if c == nil || c.closed {
		return
	}
	if u.reply.Bulk > chunk {
		c.session.Own = true // from the next command on
	}
	if u.hold {
		u.pass(l, part)
		return
	}
	u.part = append(u.part, part...)
	if int64(c.backlog()+len(u.part))+u.reply.Bulk <= int64(l.room(u)) {
		return
	}
	if u.divert(l, c) {
		u.part, u.sink, u.diverted = nil, nil, true
		return
	}
	u.passPart(l)
}

// passPart passes on what bufferPart has kept. Long replies come one after the other, so its buffer stays until the next sweep.
func (u *upstream) passPart(l *loop) {
	if len(u.part) == 0 {
		return
	}
	part := u.part
	u.part = nil
	u.pass(l, part)
	if u.state != upstreamClosed && cap(part) <= maxPart {
		u.part = part[:0]
		l.large[u] = struct{}{}
	}
}

// divert takes a client off a shared upstream when its replies exceed MaxPending: other clients
// must not wait until it reads. If no other client has a command there, the upstream becomes
// its own. If its commands only read, they are sent again over an upstream of its own, and
// divert returns true: the reply is to be dropped. Otherwise all of the reply is kept, as a
// server would.
func (u *upstream) divert(l *loop, c *client) (drop bool) {
	c.session.Own = true
	alone, repeatable := true, true
	for i := range u.ops.count {
		o := u.ops.at(i)
		alone = alone && o.client == c
		repeatable = repeatable && (o.client != c || (o.repeatable() && o.traits&command.Reads != 0))
	}
	if !alone || c.batch != nil {
		return repeatable
	}
	u.pool.remove(u)
	u.pool, u.owner = nil, c
	if c.own != nil {
		c.own.close(l)
	}
	c.own = u
	l.wake() // others may have waited for room in it
	return false
}

// ownerFull reports whether the upstream's owner can't take more replies: it has not read those before, or
// waits for the first ones of its batch from another upstream.
func (u *upstream) ownerFull() bool {
	c := u.owner
	if c == nil {
		return false
	}
	return len(c.out) > chunk || (c.batch != nil && c.batch.early(u))
}

// resumeUpstreams reads again from upstreams whose client could not take their replies.
func (c *client) resumeUpstreams(l *loop) {
	for u := range c.owned {
		if !u.stalled || u.ownerFull() {
			continue
		}
		u.stalled = false
		if u.retired {
			u.deadline = l.now.Add(l.options.HoldTimeout)
		}
		l.resume = append(l.resume, u)
	}
}
