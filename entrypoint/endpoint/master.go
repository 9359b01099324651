//go:build linux

package endpoint

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
)

// Master is one of the masters behind an endpoint: that of a shard, or the only one. It holds
// commands until the first Point. The replica that answers reads is handled like a master, too. Its
// methods may be called from any goroutine.
type Master struct {
	endpoint *Endpoint
	backends []*backend // one for each loop

	replicas atomic.Int64 // that confirm a write
	until    atomic.Int64 // when the lease ends, on the clock of package clock; 0: there is none

	// When OnRefused was last called because a connection was lost, or not made, or because of a script's error.
	lost, unreached, suspected atomic.Int64

	mu           sync.Mutex
	target       Target
	stopLearning func() // ends the goroutine that queries the target
}

// backend is one loop's state of a master. Only that loop's thread uses its fields, except for
// abandoning.
type backend struct {
	master *Master
	loop   *loop
	index  int // among the loop's backends

	target       Target
	held         bool      // commands wait until the next Point
	leaseExpired bool      // the lease has run out, and the owner was told
	slotMissed   bool      // a slot moved from here to an unknown master, and the owner was told
	epoch        uint64    // counts masters, and lost connections to them
	retryAt      time.Time // when to connect again after a failure
	openAt       time.Time // when to send again after a refusal
	upstreams    map[*upstream]struct{}
	opening      int // upstreams that are not ready yet

	abandoning atomic.Int64 // calls of Abandon that the loop has not handled yet
}

// Master returns the master of a shard, made at the first call. A release without shards has
// one, of the name "".
func (e *Endpoint) Master(shard string) *Master {
	e.mu.Lock()
	defer e.mu.Unlock()
	if m := e.masters[shard]; m != nil {
		return m
	}
	m := &Master{endpoint: e, stopLearning: func() {}}
	m.Confirm(e.options.Durability.Replicas)
	for _, l := range e.loops {
		b := &backend{master: m, loop: l, index: len(e.masters), held: true, upstreams: map[*upstream]struct{}{}}
		m.backends = append(m.backends, b)
		l.post(func() { l.backends = append(l.backends, b) })
	}
	e.masters[shard] = m
	return m
}

// Point says where the master is, and ends Hold. If the target changes, connections to the
// old one are closed as soon as they have answered what they were sent.
func (m *Master) Point(target Target) error { return m.PointUntil(target, 0) }

// PointUntil is Point to a master whose lease ends at a time on the clock of package clock.
// After that nothing more is sent there, replies are withheld, and OnRefused is called: so
// a process that was frozen passes nothing on. PointUntil for the same target releases the
// replies; another target or Abandon drops them.
func (m *Master) PointUntil(target Target, until time.Duration) error {
	if _, _, err := target.sockaddr(); err != nil {
		return fmt.Errorf("write endpoint: %w", err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	moved := !target.same(m.target)
	if moved && m.expired(clock.Now()) {
		m.abandon() // replies that were withheld must not reach anybody
	}
	before := time.Duration(m.until.Swap(int64(until)))
	m.target = target
	if moved {
		m.lost.Store(0)
		m.unreached.Store(0)
		m.suspected.Store(0)
	}
	for _, b := range m.backends {
		b.loop.post(func() { b.point(target, moved, before) })
	}
	switch {
	case !moved:
	case m == m.endpoint.replica:
		m.follow(target)
	default:
		m.learnCommands(target)
	}
	return nil
}

// Hold makes new commands wait until Point.
func (m *Master) Hold() {
	for _, b := range m.backends {
		b.loop.post(func() { b.held = true })
	}
}

// Abandon holds commands like Hold, and closes all connections to the master at once. No reply
// that is read after this call reaches a client: clients that wait for one are disconnected.
// The next Point opens new connections, whatever the target.
func (m *Master) Abandon() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.abandon()
}

func (m *Master) abandon() {
	m.stopLearning()
	m.target = Target{}
	for _, b := range m.backends {
		b.abandoning.Add(1)
		b.loop.post(func() {
			b.abandoning.Add(-1)
			b.abandon()
		})
	}
	m.until.Store(0)
}
