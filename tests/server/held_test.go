//go:build server

package server

import (
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// Somebody who knows no password sends large orders to a pod and holds the connections
// open. The entrypoint shares the server's memory limit: it stays small, and probes and
// peers are answered.
func TestHeldConnections(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Replicas: 1, Password: password})
	const (
		connections = 300
		size        = 1 << 20
	)
	order := fmt.Sprintf("POST /status HTTP/1.1\r\nHost: pod\r\nContent-Length: %d\r\n\r\n%s", size, strings.Repeat("x", size-1))
	before := memory(t, r.Master.EntrypointPID())
	for _, port := range []string{release.ControlPort, release.HTTPPort} {
		for range connections {
			conn, err := net.Dial("tcp", net.JoinHostPort(r.Master.IP, port))
			require.NoError(t, err)
			t.Cleanup(func() { conn.Close() })
			require.NoError(t, conn.SetWriteDeadline(time.Now().Add(100*time.Millisecond)))
			// Not all of it is taken.
			_, _ = io.WriteString(conn, order)
		}
	}
	require.NoError(t, r.Master.Ready())
	require.NoError(t, r.Master.Live())
	status, err := r.Replicas[0].Status()
	require.NoError(t, err)
	require.NoError(t, expectAnswers(status, map[string]string{r.Master.Name: "ok"}))
	grown := memory(t, r.Master.EntrypointPID()) - before
	t.Logf("the entrypoint's memory: %d KiB, and %d KiB for the connections", before, grown)
	require.Less(t, grown, 8<<10, "KiB for %d connections to each port", connections)
}

// memory is what a process has allocated, in KiB.
func memory(t *testing.T, pid int) int {
	t.Helper()
	content, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	require.NoError(t, err)
	_, after, found := strings.Cut(string(content), "RssAnon:")
	require.True(t, found)
	var size int
	_, err = fmt.Sscan(after, &size)
	require.NoError(t, err)
	return size
}
