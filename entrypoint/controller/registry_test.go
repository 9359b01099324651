//go:build linux

package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// The release was scaled to one pod, which restarts empty while DNS fails. The other pod may still run, with the only copy.
func TestFailedLookupShowsNoPodGone(t *testing.T) {
	members := mastership.Members{Own: true, Pods: []mastership.Member{{Pod: "a-0", ID: 1, Vote: true, Data: true}, {Pod: "b-0", ID: 1, Vote: true, Data: true}}}
	for name, test := range map[string]struct {
		record mastership.Record
		last   peer.Survey
		at     time.Duration
	}{
		"until DNS answers":                   {mastership.Record{ID: 1, Members: members}, peer.Survey{Listed: true}, time.Hour},
		"without a record, until DNS answers": {mastership.Record{}, peer.Survey{Listed: true}, 20 * time.Second},
		"without a record, not for ever":      {mastership.Record{}, peer.Survey{Partial: true}, time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			c, _ := restarted(settings.Settings{Home: "a-0", Election: settings.Election{Failover: true, BootstrapWait: time.Minute}}, test.record)
			leader := func(at time.Duration, s peer.Survey) string {
				c.Handle(at, s)
				c.Handle(at, detached(at))
				c.Handle(at+time.Second, mastership.Tick{})
				return c.Snapshot().Leader
			}
			require.Empty(t, leader(10*time.Second, peer.Survey{Partial: true}))
			require.Empty(t, leader(test.at-2*time.Second, peer.Survey{Partial: true}))
			require.Equal(t, "a-0", leader(test.at, test.last))
		})
	}
}
