//go:build linux

package server

import (
	"log/slog"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func TestCommandOfOneWordFails(t *testing.T) {
	w := &watcher{Server: New(Options{Settings: settings.Settings{Server: settings.Server{RunDir: t.TempDir()}}, Log: slog.New(slog.DiscardHandler)})}
	require.False(t, w.command("BGSAVE"))
}
