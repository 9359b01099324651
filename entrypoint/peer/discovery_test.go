package peer

import (
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// A pod that is missing for long is looked up as rarely as others. One that has just gone is found soon.
func TestMissingPodsAreLookedUpLessAndLess(t *testing.T) {
	peers := filepath.Join(t.TempDir(), "peers")
	require.NoError(t, os.WriteFile(peers, []byte("v-0\nv-1\n"), 0o600))
	synctest.Test(t, func(t *testing.T) {
		var surveys atomic.Int64
		d := Discovery{
			directory: Directory{PeersFile: peers, HostsFile: os.DevNull}, log: slog.New(slog.DiscardHandler),
			report: func(Survey) { surveys.Add(1) }, wake: make(chan struct{}, 1),
		}
		go d.Run(t.Context())
		during := func(d time.Duration) int {
			before := surveys.Load()
			time.Sleep(d)
			synctest.Wait()
			return int(surveys.Load() - before)
		}
		during(time.Minute)
		const usual = int(time.Hour / resolveEvery)
		require.InDelta(t, usual, during(time.Hour), 1)
		for replicas := range 2 {
			d.SetMissing(Missing{Replicas: replicas + 1})
			require.Greater(t, during(3*time.Second), 8, "soon after %d are missing", replicas+1)
			during(time.Minute)
			for range 3 {
				d.SetMissing(Missing{Replicas: replicas + 1})
				require.InDelta(t, usual, during(time.Hour), 1)
			}
		}
		d.SetMissing(Missing{})
		require.InDelta(t, usual, during(time.Hour), 1)
	})
}
