//go:build linux

package server

import (
	"bufio"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// A server becomes master again while it saves writes that only it has. The writes that it accepts then need another
// snapshot.
func TestKeepsWritesAfterTheSnapshot(t *testing.T) {
	s := settings.Settings{Server: settings.Server{RunDir: t.TempDir()}, Data: settings.Data{Dir: t.TempDir()}}
	l, err := net.Listen("unix", s.ServerSocket())
	require.NoError(t, err)
	defer l.Close()
	go acceptAll(l)
	dir, err := data.Open(s.Data.Dir, settings.RDB, 0)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(s.Data.Dir, conf.SnapshotName), nil, 0o600))
	w := watcher{Server: New(Options{Settings: s, Log: slog.New(slog.DiscardHandler), Dir: dir})}
	defer w.close()
	newMaster := data.Position{HasData: true, Replid: "b"}
	for _, offset := range []string{"10", "20"} {
		require.True(t, w.promote())
		w.status.Info = info.Parse("role:master\nmaster_replid:a\ndb0:keys=1\nrdb_last_bgsave_status:ok\nmaster_repl_offset:" + offset)
		require.NoError(t, dir.Update(w.status.Info, data.Position{}))
		require.False(t, w.mayFollow(newMaster), offset)
	}
	require.True(t, w.mayFollow(newMaster))
}

// acceptAll is a server that does whatever it is told.
func acceptAll(l net.Listener) {
	conn, err := l.Accept()
	if err != nil {
		return
	}
	defer conn.Close()
	for reader := bufio.NewReader(conn); err == nil; {
		if _, err = resp.Read(reader); err == nil {
			_, err = conn.Write([]byte("+OK\r\n"))
		}
	}
}
