//go:build linux

package endpoint

import (
	"sync/atomic"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
)

// Renew changes the end of the lease, unless it has run out: another pod may be master by now,
// and only PointUntil confirms the target. A lease may get shorter: that of a master without
// other pods has no end.
func (m *Master) Renew(until time.Duration) {
	for last := m.until.Load(); clock.Now() < time.Duration(last) && int64(until) != last; last = m.until.Load() {
		if m.until.CompareAndSwap(last, int64(until)) {
			return
		}
	}
}

// left is how long the lease lasts from a time on: forever if there is none.
func (m *Master) left(now time.Duration) time.Duration {
	until := time.Duration(m.until.Load())
	if until == 0 {
		return forever
	}
	return max(until-now, 0)
}

func (m *Master) expired(now time.Duration) bool { return m.left(now) == 0 }

// fenced reports whether nothing may be exchanged with the master any more: Abandon was called, or
// the lease has run out.
func (b *backend) fenced(now time.Duration) bool {
	if b.abandoning.Load() > 0 {
		return true
	}
	if !b.master.expired(now) {
		return false
	}
	if !b.leaseExpired {
		b.leaseExpired, b.held = true, true
		b.loop.options.OnRefused()
	}
	return true
}

// leaseRenewed goes on after the lease had run out, with the same master.
func (b *backend) leaseRenewed() {
	b.leaseExpired = false
	for u := range b.upstreams {
		b.loop.resume = append(b.loop.resume, u)
		b.loop.markDirty(u)
	}
}

// noticePause is the least time between two calls of OnRefused for the same reason.
const noticePause = 250 * time.Millisecond

// notifyOwner calls OnRefused, unless it just did so for the same reason. A lost replica is no reason: the
// master can answer its reads.
func (m *Master) notifyOwner(reason *atomic.Int64) {
	if m == m.endpoint.replica {
		return
	}
	last, now := reason.Load(), int64(clock.Now())
	if (last == 0 || now-last >= int64(noticePause)) && reason.CompareAndSwap(last, now) {
		m.endpoint.options.OnRefused()
	}
}
