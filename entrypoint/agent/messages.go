//go:build linux

package agent

import (
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/port"
)

// PeerHandler serves requests from other pods and from operators' commands.
func (a *Agent) PeerHandler() port.Handler {
	return peer.Sessions(a.key, func(l controller.Envelope) any {
		if l.Promote != nil {
			return a.promote(*l.Promote)
		}
		if l.Shrink != nil {
			return a.shrink(*l.Shrink)
		}
		if l.Repair != nil {
			return a.server.Repair(*l.Repair)
		}
		if l.HandOver != "" {
			return a.handOverNow()
		}
		if l.Unreplicated != nil {
			return a.mergeShared(*l.Unreplicated)
		}
		if l.Backup != nil {
			return a.backedUp(*l.Backup)
		}
		voter := a.voterFor(l.Shard)
		if voter == nil {
			return nil
		}
		r := controller.Incoming{Envelope: l, Answer: make(chan controller.Envelope, 1)}
		voter.report(r)
		select {
		case answer := <-r.Answer:
			return answer
		case <-voter.ended:
			return nil
		}
	})
}
