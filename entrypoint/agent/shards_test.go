//go:build linux

package agent

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// A pod is a witness of many shards in its life, and must not keep the agents of all of them.
func TestWitnessesLeaveNothingBehind(t *testing.T) {
	dir := t.TempDir()
	peers := filepath.Join(dir, "peers")
	require.NoError(t, os.WriteFile(peers, []byte("v-0\nv-1\n"), 0o600))
	before := runtime.NumGoroutine()
	for range 3 {
		w := NewWitness(settings.Settings{
			Role: settings.Sentinel, PodName: "w-0", Home: "v-0", GracePeriod: time.Second,
			Data:   settings.Data{Dir: dir},
			Server: settings.Server{RunDir: dir},
			Peers:  settings.Peers{File: peers, HostsFile: os.DevNull},
		}, slog.New(slog.DiscardHandler))
		stopping, stop := context.WithCancel(t.Context())
		stop()
		require.Zero(t, w.Run(stopping))
	}
	eventually(t, "no more goroutines than before", func() error {
		if now := runtime.NumGoroutine(); now > before {
			stacks := make([]byte, 1<<20)
			return fmt.Errorf("%d instead of %d:\n%s", now, before, stacks[:runtime.Stack(stacks, true)])
		}
		return nil
	})
}

// The loop of the agent must not wait for a goroutine that reads the list of shards: that one may wait for the loop.
func TestShardsDelayNobody(t *testing.T) {
	a := &Agent{events: make(chan any), ended: make(chan struct{})}
	defer close(a.ended)
	reports := make(chan struct{})
	a.shards.pollers = map[string]*shardPoller{"gone": {cancel: func() { close(reports) }}}
	go a.shards.update(t.Context(), a, nil, peer.NotGrowing)
	<-reports
	answered := make(chan struct{})
	go func() {
		defer close(answered)
		a.voterFor("another")
	}()
	select {
	case <-answered:
	case <-time.After(10 * time.Second):
		t.Fatal("the pod waits")
	}
}
