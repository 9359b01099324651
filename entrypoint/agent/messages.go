//go:build linux

package agent

import (
	"github.com/helm-valkey/helm-valkey/entrypoint/clients"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/port"
)

// PeerHandler serves requests from other pods and from operators' commands.
func (a *Agent) PeerHandler() port.Handler { return peer.Sessions(a.key, a.answer) }

// answer returns the answer to a request, or nil to end the session.
func (a *Agent) answer(request controller.Envelope) any {
	switch {
	case request.Promote != nil:
		return a.promote(*request.Promote)
	case request.Shrink != nil:
		return a.shrink(*request.Shrink)
	case request.Switchover != nil:
		return a.switchOver(*request.Switchover)
	case request.Status && a.sentinel != nil:
		return a.SentinelStatus()
	case request.Status:
		return a.Status()
	case request.Clients != nil && a.endpoint == nil:
		return clients.Page{}
	case request.Clients != nil:
		return a.endpoint.Clients(*request.Clients)
	case request.Repair != nil:
		return a.server.Repair(*request.Repair)
	case request.HandOver != "":
		return a.handOverNow()
	case request.Unreplicated != nil:
		return a.mergeShared(*request.Unreplicated)
	case request.Backup != nil:
		return a.answerBackup(*request.Backup)
	}
	voter := a.voterFor(request.Shard)
	if voter == nil {
		return nil
	}
	incoming := controller.Incoming{Envelope: request, Answer: make(chan controller.Envelope, 1)}
	voter.report(incoming)
	select {
	case answer := <-incoming.Answer:
		return answer
	case <-voter.ended:
		return nil
	}
}

func (a *Agent) switchOver(to string) any {
	order := controller.SwitchoverOrder{To: to, Answer: make(chan mastership.Switchover, 1)}
	a.report(order)
	select {
	case answer := <-order.Answer:
		return answer
	case <-a.ended:
		return nil
	}
}

func (w workers) Send(to, ip string, message controller.Envelope, delivered func(controller.Delivered)) {
	if delivered == nil {
		delivered = func(d controller.Delivered) { w.agent.report(d) }
	}
	d := &controller.Delivered{To: to}
	w.agent.sender.Send(ip, message, &d.Answer, func(err error) {
		d.Err = err
		delivered(*d)
	})
}
