//go:build linux

package agent

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// A pod that stands still for longer than its master's lease goes on afterwards, however much it has to catch up with.
func TestLeaseRunsOutWhileEventsWait(t *testing.T) {
	pods := release(t, 3, func(s *settings.Settings) { s.Election.Failover = true })
	replica := pods[1]
	require.NotEqual(t, replica, settled(t, pods))
	write := func() error {
		_, err := tell(replica.ip+":6380", "SET", "a", "1")
		return err
	}
	eventually(t, "a write", write)

	still := controller.Commit{Answer: make(chan error)} // the loop waits until somebody takes the answer
	replica.report(still)
	for full := false; !full; {
		select {
		case replica.events <- controller.Second{}:
		default:
			full = true
		}
	}
	eventually(t, "the end of the lease", func() error {
		go write()
		if replica.endpoint.Stats().Waiting == 0 {
			return errors.New("writes go on")
		}
		return nil
	})
	require.Error(t, <-still.Answer)
	eventually(t, "a write after that", write)
}
