//go:build bench

package bench

import (
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// TestBusyMachine counts the elections that a release holds without need while 50 other processes want the processors.
// Run it after a change to the times in mastership/config.go.
func TestBusyMachine(t *testing.T) {
	r := release.Run(t, release.Options{Failover: "safe", Replicas: 2, Persistence: "aof"})
	term := func() uint64 {
		status, err := r.WaitSettled().Status()
		require.NoError(t, err)
		return status.Term
	}
	before, load := term(), r.LoadWith(r.Clients())
	for range 50 {
		spin := exec.CommandContext(t.Context(), "sh", "-c", "while :; do :; done")
		spin.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
		require.NoError(t, spin.Start())
		t.Cleanup(func() { _ = spin.Wait() })
	}
	time.Sleep(2 * time.Minute)
	summary := load.Stop().Summary()
	record(
		Figure{Topic: "load of 50", What: "elections in 2 minutes", Value: float64(term() - before), Goal: "0"},
		Figure{Topic: "load of 50", What: "longest time without a write", Value: summary.LongestGap.Seconds(), Unit: "s"},
	)
}
