//go:build server

package server

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

// never is how long a master that must not wait for its peers would.
const never = 10 * time.Minute

func TestMasterServerKilledUnderLoad(t *testing.T) {
	t.Parallel()
	for i, s := range setups(t) {
		for _, replicas := range release.Turn(i, []int{1, 2}) {
			t.Run(fmt.Sprintf("%s, %d replicas", s.name(), replicas), func(t *testing.T) {
				t.Parallel()
				masterServerKilledUnderLoad(t, s.options(replicas))
			})
		}
	}
}

// requireOnlyUnreplicatedLost allows for one write of each writer, which waits for a
// replica before its next: the one that no replica had received. It may have been in
// the append-only file; but a replica that is further than what the file is known to
// hold goes before it.
func requireOnlyUnreplicatedLost(t *testing.T, finding *writer.Finding) {
	t.Helper()
	require.LessOrEqual(t, finding.Lost, writer.Writers, "%v", finding.Examples)
}

func masterServerKilledUnderLoad(t *testing.T, options release.Options) {
	r := release.Run(t, options)
	load := r.Load()
	r.WaitReplicated(load, 200)
	killed := r.Master.KillServer()
	r.WaitReplicated(load, 200)
	ledger := load.Stop()

	r.WaitInSync()
	require.NotEqual(t, killed, r.Master.ServerPID())
	require.Equal(t, "1", r.Master.Metric("valkey_restarts_total"))
	finding := r.RequireKept(ledger)
	requireOnlyUnreplicatedLost(t, finding)
}

func TestMasterServerKilledAgainAndAgain(t *testing.T) {
	t.Parallel()
	for _, persistence := range []string{"none", "rdb", "aof"} {
		t.Run(persistence, func(t *testing.T) {
			t.Parallel()
			r := release.Run(t, release.Options{Replicas: 2, Persistence: persistence, Password: password})
			load := r.Load()
			for range 3 {
				r.WaitReplicated(load, 50)
				r.Master.KillServer()
			}
			r.WaitReplicated(load, 50)
			ledger := load.Stop()
			r.WaitInSync()
			r.RequireKept(ledger)
		})
	}
}

// A server that is killed has less data when it comes back, or none. Clients that connect to it at once must not
// take that for what the release holds.
func TestKilledServerAnswersNoReads(t *testing.T) {
	t.Parallel()
	master := func(r *release.Release) *release.Pod { return r.Leader() }
	cases := map[string]struct {
		release.Options
		victim func(r *release.Release) *release.Pod
	}{
		"master":            {failover("safe"), master},
		"replica":           {failover("safe"), func(r *release.Release) *release.Pod { return r.Others(r.Leader())[0] }},
		"master of a shard": {sharded(1), func(r *release.Release) *release.Pod { return r.LeaderOf(0) }},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := release.Run(t, c.Options)
			p := c.victim(r)
			client, key := r.Pods()[0].Connect(), ""
			for i := 0; key == ""; i++ {
				name := fmt.Sprint("key:", i)
				_, err := client.Do(t.Context(), "SET", name, "value")
				require.NoError(t, err)
				if _, err := readDirectly(r, p, name); err == nil { // its shard is the victim's
					key = name
				}
			}
			_, err := client.Do(t.Context(), "WAIT", "1", "5000")
			require.NoError(t, err)
			p.KillServer()
			for end := time.Now().Add(release.Patience); ; {
				require.True(t, time.Now().Before(end))
				got, err := readDirectly(r, p, key)
				if err == nil {
					require.Equal(t, "value", got)
					break
				}
			}
		})
	}
}

// readDirectly reads a key from a pod's server, master or not.
func readDirectly(r *release.Release, p *release.Pod, key string) (string, error) {
	ctx := r.TB.Context()
	conn, err := r.Connect(ctx, p.Address())
	if err != nil {
		return "", err
	}
	defer conn.Close()
	_, _ = conn.Do(ctx, "READONLY") // needed in a cluster only
	reply, err := conn.Do(ctx, "GET", key)
	return reply.Str, err
}

// The server or the whole container of the master's pod is killed at moments
// that have nothing to do with what the entrypoint is doing. The replicas run
// throughout, so whatever one of them acknowledged has to be there at the end.
func TestMasterKilledAtAnyMoment(t *testing.T) {
	t.Parallel()
	const kills = 10
	for _, persistence := range []string{"none", "rdb", "aof"} {
		t.Run(persistence, func(t *testing.T) {
			t.Parallel()
			seed := uint64(time.Now().UnixNano())
			t.Logf("seed %d", seed)
			random := rand.New(rand.NewPCG(seed, 0))
			r := release.Run(t, release.Options{Replicas: 2, Persistence: persistence})
			load := r.Load()
			r.WaitReplicated(load, 50)
			for range kills {
				// The container may have ended by itself, after several deaths of
				// its server: that is the kubelet's turn.
				switch {
				case !r.Master.Running():
					r.Master.Start()
				case random.IntN(3) == 0:
					r.Master.KillIfRunning()
					r.Master.Start()
				default:
					r.Master.KillServerIfRunning()
				}
				// The schedule of the faults, not a wait for anything.
				time.Sleep(time.Duration(random.IntN(700)) * time.Millisecond)
			}
			if !r.Master.Running() {
				r.Master.Start()
			}
			r.WaitReplicated(load, 50)
			ledger := load.Stop()
			r.WaitInSync()
			r.RequireKept(ledger)
		})
	}
}

// waitAlone waits until a master has noted beside its data that no replica has as much.
func waitAlone(r *release.Release) {
	r.TB.Helper()
	release.Eventually(r.TB, release.Patience, "a master that has noted that it is alone", func() error {
		about, err := r.Master.Info()
		if err != nil {
			return err
		}
		for _, replica := range info.Info(about).Replicas() {
			if replica.Lag <= 2 {
				return fmt.Errorf("%s acknowledged something %d s ago", replica.IP, replica.Lag)
			}
		}
		return notedAlone(r, true)
	})
}

// notedAlone returns an error unless the metadata on the master's disk says this about its replicas.
func notedAlone(r *release.Release, want bool) error {
	var noted data.Metadata
	err := (&data.Pair{Path: filepath.Join(r.Master.Data(), data.MetadataFile)}).Load(&noted)
	if err == nil && noted.Alone != want {
		err = fmt.Errorf("it has noted that it is alone: %t", noted.Alone)
	}
	return err
}

// A process that dies by itself leaves its writes in the append-only file, so
// nothing has to be asked of replicas that were behind before.
func TestOwnAppendOnlyFileWins(t *testing.T) {
	t.Parallel()
	cases := []struct {
		name   string
		away   func(p *release.Pod)
		again  func(p *release.Pod)
		behind bool // the master has noticed before the crash
		wait   time.Duration
	}{
		{
			name:   "replicas that do not exist",
			away:   func(p *release.Pod) { p.Delete() },
			again:  func(p *release.Pod) { p.Create() },
			behind: true,
			wait:   never,
		},
		{
			name:   "replicas that have not answered for long",
			away:   func(p *release.Pod) { p.Freeze() },
			again:  func(p *release.Pod) { p.Thaw() },
			behind: true,
			wait:   never,
		},
		{
			name:   "replicas whose servers have hung for long",
			away:   func(p *release.Pod) { p.FreezeServer() },
			again:  func(p *release.Pod) { p.ThawServer() },
			behind: true,
			wait:   never,
		},
		{
			name:  "replicas in sync that stop to answer at the same moment",
			away:  func(p *release.Pod) { p.Freeze() },
			again: func(p *release.Pod) { p.Thaw() },
			wait:  3 * time.Second,
		},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			r := release.Run(t, release.Options{
				Replicas:      2,
				Persistence:   "aof",
				Configuration: promptFile,
				BootstrapWait: c.wait,
				Env:           map[string]string{"MAX_LAG": "2s"},
			})
			for _, p := range r.Replicas {
				c.away(p)
			}
			if c.behind {
				waitAlone(r)
			}
			load := r.Load()
			r.WaitAcknowledged(load, 50)
			r.Master.KillServer()
			r.WaitAcknowledged(load, 50)
			ledger := load.Stop()
			for _, p := range r.Replicas {
				c.again(p)
			}
			r.WaitInSync()
			finding := r.RequireKept(ledger)
			require.Zero(t, finding.Lost, "%v", finding.Examples)
		})
	}
}
