//go:build linux

package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func TestWaitsForPreviousPodsWhileDNSFails(t *testing.T) {
	c, _ := newController(settings.Settings{Home: "a-0", Election: settings.Election{Failover: true}})
	c.Handle(time.Second, peer.Survey{Listed: true, Previous: "old"})
	c.Handle(2*time.Second, peer.Survey{Partial: true})
	require.True(t, c.Snapshot().Elsewhere)
	c.Handle(3*time.Second, peer.Survey{Listed: true})
	require.False(t, c.Snapshot().Elsewhere)
}
