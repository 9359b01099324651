//go:build linux

package server

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
)

func TestResync(t *testing.T) {
	const (
		detached = "master_host:127.0.0.1 master_port:1 master_link_status:down"
		waits    = "master_host:a master_port:1 master_link_status:down"
		syncs    = waits + " master_sync_in_progress:1"
		linked   = "master_host:a master_port:1 master_link_status:up"
		other    = "master_host:b master_port:1 master_link_status:down master_sync_in_progress:1"
	)
	type step struct {
		after      time.Duration
		info       string
		complained bool
		pause      time.Duration // 0: nothing has failed
	}
	const s = time.Second
	tests := []struct {
		name  string
		steps []step
	}{
		{"one that succeeds", []step{{s, syncs, false, 0}, {s, linked, false, 0}, {s, waits, false, 0}, {s, linked, false, 0}}},
		{"broken off again and again", []step{
			{s, syncs, false, 0}, {s, waits, true, s}, {s, syncs, false, 0}, {s, detached, false, 2 * s}, {s, syncs, false, 0}, {s, waits, false, 4 * s},
		}},
		{"begun again before the next poll", []step{{s, syncs, false, 0}, {s, syncs, true, s}, {s, syncs, false, 0}, {s, syncs, false, 0}, {s, syncs, true, 2 * s}}},
		{"a link that does not last", []step{{s, syncs, false, 0}, {s, linked, false, 0}, {s, syncs, false, s}}},
		{"a link that lasts", []step{{s, syncs, false, 0}, {s, waits, false, s}, {s, syncs, false, 0}, {s, linked, false, 0}, {stable, linked, false, 0}, {s, syncs, false, 0}, {s, waits, false, s}}},
		{"another master", []step{{s, syncs, false, 0}, {s, waits, false, s}, {s, syncs, false, 0}, {s, other, false, 0}, {s, detached, false, s}}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			var r resync
			now := time.Minute
			for i, step := range tt.steps {
				now += step.after
				status := &Status{Info: info.Parse("role:slave\n" + string(bytes.ReplaceAll([]byte(step.info), []byte(" "), []byte("\n"))))}
				require.Equal(t, step.pause > 0, r.update(now, status, step.complained), "step %d", i)
				if step.pause > 0 {
					require.Equal(t, step.pause, r.next-now, "step %d", i)
				}
			}
		})
	}
}

func TestOutput(t *testing.T) {
	var out bytes.Buffer
	w := output{to: &out, now: clock.Now, onWarning: func() {}}
	log := "1:S 22 Dec 2026 14:52:17.126 # WARNING Memory overcommit must be enabled!\n" +
		"1:S 22 Dec 2026 14:52:17.126 * Ready # not a warning\n" +
		"1:S 22 Dec 2026 14:52:17.126 # first\n" +
		`pid=1 role=replica timestamp="22 Dec 2026 14:52:17.126" level=warning message="second"` + "\n" +
		"1:S 22 Dec 2026 14:52:17.126 # third\n1:S 22 Dec 2026 14:52:17.126 # third\n"
	for i := 0; i < len(log); i += 7 {
		n, err := w.Write([]byte(log[i:min(i+7, len(log))]))
		require.NoError(t, err)
		require.Equal(t, min(7, len(log)-i), n)
	}
	require.Equal(t, log, out.String())
	require.Equal(t, "first; second; third", w.warnings(0, ""))
	require.Equal(t, "first", w.warnings(0, "first"))
	require.Empty(t, w.warnings(0, "not a warning"))
	require.Empty(t, w.warnings(clock.Now()+1, ""))
}
