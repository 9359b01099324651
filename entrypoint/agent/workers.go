//go:build linux

package agent

import (
	"context"
	"os"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/handover"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// workers carry out the orders of the controller. See controller.Workers.
type workers struct{ agent *Agent }

func (w workers) HandOver(address string, term mastership.Term) {
	s := w.agent.settings
	from := w.agent.server.Login()
	to := resp.Options{Addr: address, TLS: s.TLSTo(address), Username: acl.Replication, Password: s.PasswordOf(acl.Replication)}
	paused := func() { w.agent.server.SetPausedUntil(clock.Now() + handover.MaxPause) }
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), handover.MaxPause)
		defer cancel()
		began := time.Now()
		err := handover.Run(ctx, from, to, paused)
		w.agent.log.Info("the handover has ended", "to", address, "took", time.Since(began).String(), "error", err)
		w.agent.report(mastership.HandoverEnded{Term: term, Done: err == nil})
	}()
}

func (w workers) SetMissing(m peer.Missing) { w.agent.discovery.SetMissing(m) }

func (w workers) SetPeerIPs(ips []string) { w.agent.shared.pods.Store(&ips) }

// announceFor is how long a hello message may take. The next one comes soon.
const announceFor = 2 * time.Second

// Announce publishes the hello message of a Sentinel. Nothing waits for that, because a server that pauses writes delays it.
func (w workers) Announce(hello string) {
	login := w.agent.server.Login()
	login.Timeout = announceFor
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), announceFor)
		defer cancel()
		if conn, err := resp.Dial(ctx, login); err == nil {
			_, _ = conn.Do(ctx, "PUBLISH", command.HelloChannel, hello)
			conn.Close()
		}
	}()
}

func (w workers) WithdrawVotes() { w.agent.shards.withdraw() }

func (w workers) Drain(latest time.Duration) {
	go func() {
		time.Sleep(controller.LingerFor)
		w.disconnectClients(latest)
		w.agent.clientsGone.Store(true)
		ctx, cancel := context.WithTimeout(context.Background(), w.agent.settings.Proxy.HoldTimeout)
		defer cancel()
		if err := w.agent.endpoint.Drain(ctx); err != nil {
			w.agent.log.Warn("some client connections were closed with commands in flight", "error", err)
		}
		w.agent.report(controller.Drained{})
	}()
}

// disconnectClients disconnects clients until none comes back. Kubernetes sends them to this pod until it
// knows that the pod is leaving and that another one is ready. On a busy cluster that takes seconds.
func (w workers) disconnectClients(latest time.Duration) {
	for came := uint64(0); clock.Now() < latest; {
		accepted := w.agent.endpoint.Stats().Accepted
		if accepted == came {
			return
		}
		came = accepted
		w.agent.endpoint.Dismiss()
		time.Sleep(controller.ReconnectIn)
	}
}

// lastMessagesFor is how long the last messages may take.
const lastMessagesFor = 300 * time.Millisecond

// Finish waits for the last messages. The disk may stall while a server that moved all its slots away forgets the cluster.
func (w workers) Finish(deadline time.Duration, emptied bool) {
	go func() {
		last := time.After(lastMessagesFor)
		if emptied {
			done := make(chan struct{})
			go func() {
				defer close(done)
				w.forgetCluster()
			}()
			select {
			case <-done:
			case <-time.After(deadline - clock.Now()):
			}
		}
		<-last
		w.agent.report(controller.Over{})
	}()
}

// forgetCluster deletes the server's cluster identity, so that the pod joins as a new server if its shard
// is added again. The other servers reject the old identity for a minute after CLUSTER FORGET.
func (w workers) forgetCluster() {
	if err := os.Remove(w.agent.path(conf.NodesFile)); err != nil {
		w.agent.log.Warn("can't delete the server's cluster identity", "error", err)
	}
}
