//go:build linux

package agent

import (
	"testing"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/port/porttest"
)

// answeringPod returns a sender to a pod that answers queries.
func answeringPod(t *testing.T) *peer.Sender {
	t.Helper()
	key := peer.NewKey("a", func() []string { return []string{"secret"} })
	return peer.NewSender(peer.NewClient(key, porttest.Serve(t, peer.Sessions(key, func(controller.Envelope) any {
		return controller.Envelope{Report: &controller.ShardReport{}}
	}))))
}

// Unreachable pods don't delay the reports of other shards.
func TestUnreachablePodsDelayNoReports(t *testing.T) {
	t.Parallel()
	p := answeringPod(t)
	opening := make(chan struct{}, 1)
	poll := func(p *peer.Sender) *Agent {
		a := &Agent{sender: p, events: make(chan any, 10)}
		a.shards.opening = opening
		go (&shardPoller{Agent: a, lastIPs: map[string]string{}}).poll(t.Context(), "127.0.0.1")
		return a
	}
	lost := peer.NewSender(peer.NewClient(peer.NewKey("a", func() []string { return []string{"secret"} }), enginetest.SilentPort(t)))
	for range 100 { // each takes a second
		poll(lost)
	}
	time.Sleep(100 * time.Millisecond)
	select {
	case <-poll(p).events:
	case <-time.After(20 * time.Second):
		t.Fatal("no report")
	}
}
