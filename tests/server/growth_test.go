//go:build server

package server

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

// A release with one master becomes one with shards, while clients write.
func TestGrowth(t *testing.T) {
	t.Parallel()
	for _, engine := range release.Few([]release.Engine{release.DefaultEngine(t)}, release.Engines(t)) {
		t.Run(engine.Name, func(t *testing.T) { growsIntoShards(t, engine) })
	}
}

func growing(t *testing.T, engine release.Engine) *release.Release {
	t.Helper()
	return release.Run(t, release.Options{Engine: engine, Replicas: 2, Failover: "safe", Persistence: "aof", Password: password, ProbeEvery: time.Second, Env: map[string]string{"GRACE_PERIOD": "50s"}})
}

func prepared(r *release.Release) *release.Growth {
	r.TB.Helper()
	g := r.Prepare()
	for _, p := range g.New {
		p.Create()
	}
	for _, p := range g.New {
		p.WaitReady()
	}
	return g
}

func growsIntoShards(t *testing.T, engine release.Engine) {
	r := growing(t, engine)
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 100)
	g := prepared(r)
	require.Equal(t, g.Old[0], r.Leader())
	g.Switch()
	time.Sleep(time.Second) // the Service leads to the new pods, and these to the old master
	options := r.Clients()
	options.Prefix += ":new"
	next := r.LoadWith(options)
	r.WaitAcknowledged(next, 20)
	g.Stop(g.Old)
	r.WaitBalanced()
	r.WaitAcknowledged(load, 100)
	for _, ledger := range []*writer.Ledger{load.Stop(), next.Stop()} {
		require.Empty(t, ledger.Errors, "what clients were told: %v", ledger.Said)
		require.Zero(t, r.RequireKept(ledger).Lost)
	}
}
