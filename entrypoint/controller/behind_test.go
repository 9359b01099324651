//go:build linux

package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
)

// A replica is behind while it has not reached what its master had. A master whose server
// restarted counts from the beginning, so that the offset of before says nothing.
func TestBehind(t *testing.T) {
	c := &Controller{registry: newRegistry("v-1"), observed: Observed{Status: &server.Status{State: mastership.Up, Info: info.Info{"role": "slave", "master_repl_offset": "100"}}}}
	master := c.registry.entry("v-0")
	since := func(history string, offset int64) time.Duration {
		master.Position = data.Position{Replid: history, Offset: offset}
		c.now += time.Second
		c.trackLag("v-0")
		return c.now - c.behind.Since
	}
	since("old", 5000)
	require.Equal(t, time.Second, since("old", 6000))
	require.Zero(t, since("new", 90))
	require.Zero(t, since("new", 110))
}
