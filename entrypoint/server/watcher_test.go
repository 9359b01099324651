//go:build linux

package server

import (
	"bufio"
	"fmt"
	"log/slog"
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/unreplicated"
)

const patience = time.Minute

// A server drops its data for a snapshot of a newer release, and only then finds that it can't read it. That takes a
// millisecond, so no poll sees the full sync.
func TestFullSyncFailsBetweenTwoPolls(t *testing.T) {
	for _, engine := range enginetest.Some(t) {
		for _, hadLink := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s/had a link: %t", engine.Name, hadLink), func(t *testing.T) {
				t.Parallel()
				w := watchReal(t, engine)
				do := func(args ...string) {
					_, err := w.conn.Do(t.Context(), args...)
					require.NoError(t, err)
				}
				dropped := func() bool {
					require.NoError(t, w.readStatus(w.now()))
					return w.status.SyncDropped
				}
				do("SET", "key", "value")
				require.False(t, dropped())
				if hadLink {
					master, stop := serveSnapshot(t, "REDIS0009\xfe\x00\x00\x01k\x01v\xff"+strings.Repeat("\x00", 8))
					do(replicaOf(master)...)
					require.Eventually(t, func() bool { return !dropped() && w.status.Linked() }, patience, 10*time.Millisecond)
					stop()
				}
				do("REPLICAOF", "127.0.0.1", "1")
				require.False(t, dropped())

				master, stop := serveSnapshot(t, "REDIS9999\xff"+strings.Repeat("\x00", 8))
				do(replicaOf(master)...)
				stop()
				do("REPLICAOF", "127.0.0.1", "1")
				keys, err := w.conn.Do(t.Context(), "DBSIZE")
				require.NoError(t, err)
				// Valkey 9 looks at the version first, and keeps its data.
				require.Equal(t, keys.Int == 0, dropped())
				require.Equal(t, keys.Int == 0, dropped(), "at the next poll")
				do("REPLICAOF", "NO", "ONE")
				require.False(t, dropped())
			})
		}
	}
}

// watchReal starts a server, and returns a watcher that is connected to it.
func watchReal(t *testing.T, engine enginetest.Engine) *watcher {
	dir := t.TempDir()
	socket := filepath.Join(dir, "s")
	command := exec.Command(engine.Server(), "--port", "0", "--save", "", "--dir", dir, "--unixsocket", "s", "--repl-diskless-load", "on-empty-db")
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(t, command.Start())
	t.Cleanup(func() {
		_ = command.Process.Kill()
		_ = command.Wait()
	})
	w := New(Options{Log: slog.New(slog.DiscardHandler), Shared: &unreplicated.Store{}, Report: func(*Status) {}}).newWatcher(data.Start{})
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		conn, err := resp.Dial(t.Context(), resp.Options{Network: "unix", Addr: socket, Timeout: patience})
		require.NoError(c, err)
		w.conn = patient{conn}
	}, patience, 10*time.Millisecond)
	t.Cleanup(w.close)
	return w
}

// patient is a connection to a server that does not hang.
type patient struct{ *resp.Conn }

func (p patient) Ask(_ time.Duration, _ func() error, args ...string) (resp.Value, error) {
	return p.Conn.Ask(patience, func() error { return errEnds }, args...)
}

// serveSnapshot is a master for one replica. Stop waits until that has acknowledged the snapshot, or closed the link.
func serveSnapshot(t *testing.T, snapshot string) (address string, stop func()) {
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	require.NoError(t, err)
	require.NoError(t, listener.SetDeadline(time.Now().Add(patience)))
	done := make(chan net.Conn, 1)
	go func() {
		defer close(done)
		conn, err := listener.Accept()
		if listener.Close(); err != nil {
			return
		}
		defer func() { done <- conn }()
		_ = conn.SetDeadline(time.Now().Add(patience))
		for r := bufio.NewReader(conn); ; {
			command, err := resp.Read(r)
			switch {
			case err != nil, len(command.Array) > 1 && command.Array[1].Str == "ACK":
				return
			case command.Array[0].Str == "PSYNC":
				fmt.Fprintf(conn, "+FULLRESYNC %040d 7\r\n$%d\r\n%s", 1, len(snapshot), snapshot)
				for b, _ := r.Peek(1); string(b) == "\n"; b, _ = r.Peek(1) {
					_, _ = r.Discard(1) // a sign of life while it loads
				}
			default:
				fmt.Fprint(conn, "+OK\r\n")
			}
		}
	}()
	return listener.Addr().String(), func() {
		conn := <-done
		require.NotNil(t, conn, "no replica has connected")
		conn.Close()
	}
}
