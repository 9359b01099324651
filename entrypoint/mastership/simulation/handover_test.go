package simulation

import (
	"context"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/handover"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// handOver runs package handover between two models of servers.
func (p *pod) handOver(address string, term mastership.Term) {
	w, to := p.world, p.world.at(address)
	w.counted.handovers++
	p.checker.handsOver(to)
	p.run(func(t *task) {
		err := errClosed
		if to != nil {
			own, other := &session{t, p, p.server.gen}, &session{t, to, to.server.gen}
			err = handover.Transfer(context.Background(), own, other, address, t, func() { p.watched.SetPausedUntil(p.clock() + handover.MaxPause) })
		}
		if err == nil {
			p.checker.checkHandover(to, term)
		}
		w.trace(p, "handover to %s ended: %v", address, err)
		p.report(10*time.Microsecond, mastership.HandoverEnded{Term: term, Done: err == nil})
	})
}
