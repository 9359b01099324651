//go:build server

package server

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// switchOver runs the command in a pod, and returns what it printed.
func switchOver(t *testing.T, in *release.Pod, to ...string) string {
	t.Helper()
	said, err := in.Exec(append([]string{"switchover", "--timeout", release.Patience.String()}, to...)...)
	require.NoError(t, err)
	t.Log(said)
	return said
}

// Clients don't notice a switchover, and mastership stays where the operator has put it. The other commands for
// operators are tested here, too: that saves a release.
func TestSwitchover(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Moves: true, Network: true, Replicas: 2, Password: password, Env: map[string]string{"FAILBACK": "auto", "FAILBACK_AFTER": "100ms"}})
	expectClients(t, r)
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 50)
	chosen, servers := r.Replicas[1], []int{r.Master.ServerPID(), r.Replicas[1].ServerPID()}
	said := switchOver(t, r.Replicas[0], chosen.Name)
	require.Contains(t, said, chosen.Name+" is master now, in place of "+r.Master.Name)
	require.Contains(t, said, "mastership does not move back")
	require.Equal(t, chosen, r.Leader())
	r.WaitAcknowledged(load, 50)
	stays(t, r, 2*time.Second)
	expectChange(t, r, "handover", r.Master, "switchover")
	expectText(t, r.Master, chosen.Name+` +master (?s:.*) switchover\n\nhv in namespace test: `)
	require.Contains(t, switchOver(t, chosen, chosen.Name), "is master already")

	require.Contains(t, switchOver(t, chosen), "is master now, in place of "+chosen.Name)
	require.NotEqual(t, chosen, r.Leader())
	ledger := load.Stop()
	r.WaitInSync()
	requireUnnoticed(t, r, ledger)
	require.Equal(t, servers, []int{r.Master.ServerPID(), chosen.ServerPID()})

	_, err := r.Master.Exec("switchover", "hv-replica-9")
	require.ErrorContains(t, err, "no switchover: hv-replica-9 is not a replica of")
	r.Master.Env["KEY_FILE"] = "/proc/version"
	_, err = r.Master.Exec("switchover", "--timeout", "1s")
	require.ErrorContains(t, err, "not signed with this release's key")
}

func TestSwitchoverIsRefused(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long")
	}
	t.Parallel()
	refused := func(t *testing.T, in *release.Pod, want string, to ...string) {
		t.Helper()
		_, err := in.Exec(append([]string{"switchover", "--timeout", "2s"}, to...)...)
		require.ErrorContains(t, err, want)
	}
	t.Run("standalone", func(t *testing.T) {
		refused(t, release.Run(t, release.Options{Standalone: true}).Master, "has no replicas")
	})
	t.Run("no write endpoint", func(t *testing.T) {
		refused(t, release.Run(t, release.Options{Replicas: 1}).Master, "has no write endpoint")
	})
	t.Run("Sentinels, and a replica that hangs", func(t *testing.T) {
		r := release.Run(t, release.Options{Replicas: 2, Sentinels: 3})
		master := r.WaitSettled()
		refused(t, r.Sentinels[0], "is a Sentinel")
		refused(t, master, "has a vote, but none of the master's data", r.Sentinels[0].Name)
		expectText(t, r.Sentinels[1], `^POD .*\n(hv-\S+ +(master|replica) .*\n){3}(hv-sentinel-\d +sentinel\n){3}\n`)
		hung := r.Others(master)[0]
		hung.FreezeServer()
		defer hung.ThawServerIfStopped()
		hung.WaitState("syncing")
		refused(t, master, "no switchover within 2s: "+hung.Name+" is not in sync", hung.Name)
		require.Equal(t, master, r.Leader())
	})
}

func TestSwitchoverInAShard(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long")
	}
	t.Parallel()
	r := release.Run(t, release.Options{Shards: 3, Replicas: 1, Password: password})
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 50)
	other, chosen := r.LeaderOf(0), r.Shard(1)[0]
	if chosen == r.LeaderOf(1) {
		chosen = r.Shard(1)[1]
	}
	switchOver(t, chosen, chosen.Name)
	r.WaitAcknowledged(load, 50)
	require.Equal(t, []string{other.Name, chosen.Name}, []string{r.LeaderOf(0).Name, r.LeaderOf(1).Name})
	ledger := load.Stop()
	r.WaitSharded()
	requireUnnoticed(t, r, ledger)
}
