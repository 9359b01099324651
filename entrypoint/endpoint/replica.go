//go:build linux

package endpoint

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/marks"
)

// A replica may answer a read only if it has everything that the client must see: see package marks.

// replica is what a loop knows of the replica that answers reads.
type replica struct {
	*backend
	mark  uint64        // the last mark that it received; 0: none
	since time.Duration // when that mark was sent
	stale bool          // … which is longer ago than MaxStaleness
	now   time.Duration
}

// reading tracks what a client has seen. A replica with a later mark than both has all of it.
type reading struct {
	written uint64        // the last mark when the client's last write was answered
	read    uint64        // … when a server other than this replica last answered a read
	chosen  time.Duration // when it was last decided where its reads go
}

// never is later than any mark.
const never = math.MaxUint64

// place is the server that answers a read.
type place uint8

const (
	toMaster place = iota
	toReplica
	toReplicaSoon // as soon as it has received the next mark
)

// place returns which server answers the client's next read.
func (r *replica) place(k reading) place {
	switch {
	case r.stale || r.mark <= k.written:
		return toMaster
	case r.mark <= k.read:
		return toReplicaSoon
	default:
		return toReplica
	}
}

// catchUp is how long a read waits for the replica before it goes to the master.
const catchUp = 20 * time.Millisecond

// chooseEvery limits how long a client with a steady stream of reads stays with the same server.
const chooseEvery = 10 * time.Millisecond

// ReadFrom sets the replica that answers reads. The zero Target means none. It requires
// Options.MaxStaleness.
func (e *Endpoint) ReadFrom(target Target) error {
	if target == (Target{}) {
		e.replica.Hold()
		return nil
	}
	return e.replica.Point(target)
}

func (e *Endpoint) addReplica() {
	e.marks = marks.New()
	e.replica = e.Master("the replica that answers reads") // no shard has this name
	for i, b := range e.replica.backends {
		e.loops[i].replica = &replica{backend: b, stale: true}
	}
}

func (l *loop) isReplica(b *backend) bool { return l.replica != nil && l.replica.backend == b }

// chooseServer selects the server for the next command of the client. It returns false if the command has to
// wait.
func (c *client) chooseServer(l *loop, i command.Intent) bool {
	r := l.replica
	if i.Traits&command.FromReplica == 0 || i.Own || c.session.Pinned() {
		return c.switchTo(l, l.defaultBackend)
	}
	if c.busy() && c.backend.open() && r.now-c.reading.chosen < chooseEvery {
		// Replies must keep the order of the commands, so this one goes to the same server as those
		// before it.
		return true
	}
	if c.busy() {
		c.block(l)
		return false
	}
	c.reading.chosen = r.now
	switch r.place(c.reading) {
	case toReplica:
		if c.tryReplica(l, r, i) {
			return true
		}
	case toReplicaSoon:
		if c.since.IsZero() || l.now.Sub(c.since) < catchUp {
			c.switchTo(l, l.defaultBackend)
			c.wait(l)
			return false
		}
	}
	return c.switchTo(l, l.defaultBackend)
}

// tryReplica selects the replica if there is a usable connection to it.
func (c *client) tryReplica(l *loop, r *replica, i command.Intent) bool {
	if !r.open() {
		return false
	}
	c.switchTo(l, r.backend)
	u := c.choose(l, i)
	return u != nil && u.state == upstreamReady && !u.retired && r.mark > u.staleMark
}

// updateReading records what the client has seen after a reply.
func (c *client) updateReading(l *loop, u *upstream, t command.Traits) {
	m := l.endpoint.marks
	switch {
	case l.isReplica(u.backend) && !u.retired:
	case t&command.Writes != 0:
		c.reading.written = m.Last()
	case t&command.Reads != 0:
		c.reading.read = m.Next()
	}
}

// received records that the replica has received a mark.
func (r *replica) received(mark uint64, since time.Duration) {
	r.mark, r.since = mark, since
	r.age(clock.Now())
	for c := range r.loop.stuck {
		if !c.since.IsZero() { // waits for a server, not for replies
			r.loop.schedule(c)
		}
	}
}

// age updates stale. It has to be called before place.
func (r *replica) age(now time.Duration) {
	r.now = now
	r.stale = r.mark == 0 || r.now-r.since > r.loop.options.MaxStaleness
}

// retryOnMaster sends pending reads to the master because the replica does not answer.
func (r *replica) retryOnMaster() {
	for u := range r.upstreams {
		r.loop.closeAndRetry(u, errReplicaSilent)
	}
	r.loop.wake()
}

// follow tracks how up to date the replica is, until there is another one. The caller holds the mutex.
func (m *Master) follow(replica Target) {
	m.retry(retryPause, "a server refuses to tell whether the replica is up to date: the master answers all reads",
		replica, func(ctx context.Context) error { return m.compare(ctx, replica) })
}

var errSame = errors.New("there is no master beside the replica")

// compare tells the loops which marks the replica has. It returns an error when a connection fails or another server is master.
func (m *Master) compare(ctx context.Context, to Target) error {
	e := m.endpoint
	from := e.Master("").current()
	if from == (Target{}) || from.same(to) {
		return errSame
	}
	master, err := e.dial(ctx, from, connectTimeout) // short, because there may soon be another master
	if err != nil {
		return err
	}
	defer master.Close()
	replicated, err := e.dial(ctx, to, e.options.MaxStaleness)
	if err != nil {
		return err
	}
	defer replicated.Close()
	return e.marks.Follow(ctx, master, replicated, e.options.MaxStaleness/4, func() bool { return e.Master("").leads(from) }, marks.Replica{
		Has:    func(mark uint64, sent time.Duration) { m.update(ctx, func(r *replica) { r.received(mark, sent) }) },
		Silent: func() { m.update(ctx, (*replica).retryOnMaster) },
	})
}

// update changes the replica's state in all loops, unless another replica was selected meanwhile.
func (m *Master) update(ctx context.Context, apply func(*replica)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if ctx.Err() != nil {
		return
	}
	for _, b := range m.backends {
		b.loop.post(func() { apply(b.loop.replica) })
	}
}

func (m *Master) current() Target {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.target
}

// leads reports whether a server is master and its lease is valid. Afterwards another server may accept
// writes.
func (m *Master) leads(t Target) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.target.same(t) && !m.expired(clock.Now())
}
