//go:build server

package server

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/plugin/status"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// TestStatus has `helm valkey status` judge what real pods say.
func TestStatus(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Replicas: 2, Sentinels: 3, Persistence: "aof", Password: password})
	r.Fill("key", 10, 10)
	expectProblems(t, r)
	old := r.Leader()
	r.Isolate(release.Drop, old)
	expectProblems(t, r, old.Name+" was master, and refuses writes: most pods do not answer: they may elect another master")
	expectChange(t, r, "failover", old, "it stopped answering")
	r.Heal()
	expectProblems(t, r)
	expectChange(t, r, "failover", old, "most pods did not answer it")

	old = r.WaitSettled()
	old.KillServer()
	expectChange(t, r, "failover", old, "its server crashed")
	old = r.WaitSettled()
	old.BeginTerminate()
	old.WaitExit()
	old.Remove()
	old.Create()
	expectChange(t, r, "handover", old, "")

	// The pod with the volume remembers.
	r.WaitSettled()
	r.Master.Replace()
	r.Master.WaitReady()
	_, answer, err := r.Master.Get("/status")
	require.NoError(t, err)
	require.Contains(t, string(answer), "most pods did not answer it")
}

// expectText waits until what `entrypoint status --text` prints in a pod matches a pattern.
func expectText(t *testing.T, in *release.Pod, pattern string) {
	t.Helper()
	want := regexp.MustCompile("(?m)" + pattern)
	release.Eventually(t, release.Patience, pattern, func() error {
		said, err := in.Exec("status", "--text")
		if said = fmt.Sprint(said, err); !want.MatchString(said) {
			return errors.New(said)
		}
		t.Log(said)
		return nil
	})
}

// expectClients connects to a replica's write endpoint and to the master's server. Each pod lists its clients, and none of the
// release's own connections.
func expectClients(t *testing.T, r *release.Release) {
	t.Helper()
	master := r.Leader()
	replica := r.Others(master)[0]
	for name, address := range map[string]string{"worker": replica.Endpoint(), "direct": master.Address()} {
		conn, err := r.Connect(t.Context(), address)
		require.NoError(t, err)
		defer conn.Close()
		_, err = conn.Do(t.Context(), "CLIENT", "SETNAME", name)
		require.NoError(t, err)
		require.NoError(t, conn.Send(t.Context(), "BLPOP", "jobs", "0"))
	}
	for p, row := range map[*release.Pod]string{replica: `endpoint +10\.\S+ +default +worker`, master: `server +10\.\S+ +default +direct`} {
		want := regexp.MustCompile(`^POD .*\n` + p.Name + ` +` + row + ` +\S+s +\d*[1-9]s +1 +blocked\n$`)
		release.Eventually(t, release.Patience, want.String(), func() error {
			said, err := p.Exec("clients", "--each")
			if err == nil && !want.MatchString(said) {
				err = errors.New(said)
			}
			return err
		})
	}
}

// expectChange waits until the history has a change of the master.
func expectChange(t *testing.T, r *release.Release, kind string, from *release.Pod, reason string) {
	t.Helper()
	want := regexp.MustCompile(fmt.Sprintf(`%s +%s +hv-\S+ +\d+\.\ds +%s`, kind, from.Name, reason))
	release.Eventually(t, release.Patience, want.String(), func() error {
		found, err := judge(r)
		var table strings.Builder
		if err = cmp.Or(err, status.WriteHistory(&table, found.History)); err == nil && !want.MatchString(table.String()) {
			err = errors.New(table.String())
		}
		if err == nil {
			t.Log(table.String())
		}
		return err
	})
}

func judge(r *release.Release) (status.Release, error) {
	found := status.Release{Name: "hv"}
	for _, p := range slices.Concat(r.Pods(), r.Sentinels) {
		_, answer, err := p.Get("/status")
		if err != nil {
			return found, err
		}
		group := "hv"
		if r.Options.Shards > 0 {
			group = p.Name[:strings.LastIndex(p.Name, "-")]
		}
		pod := &status.Pod{Name: p.Name, Component: p.Role, Group: group}
		if pod.Hear(answer); pod.Server != nil {
			pod.Server.Data.Usage = nil // the disk of this machine may be almost full
		}
		found.Pods = append(found.Pods, pod)
	}
	found.Judge(time.Now())
	return found, nil
}

// Nothing is wrong with a server alone, without a write endpoint, and with shards.
func TestStatusOfOtherReleases(t *testing.T) {
	t.Parallel()
	few := []release.Options{{Standalone: true}, {Replicas: 1}}
	for _, options := range release.Few(few, append(few, release.Options{Replicas: 1, Shards: 3, Password: password})) {
		r := release.Run(t, options)
		expectProblems(t, r)
		expectText(t, r.Master, fmt.Sprintf(`^POD .*\n(hv-\S+ +(master|replica) .*\n){%d}\n`, len(r.Pods())))
	}
}

// expectProblems waits until these are all problems.
func expectProblems(t *testing.T, r *release.Release, want ...string) {
	t.Helper()
	release.Eventually(t, release.Patience, fmt.Sprintf("problems %q", want), func() error {
		found, err := judge(r)
		if err != nil {
			return err
		}
		var got []string
		for _, p := range found.Problems {
			got = append(got, p.Where+" "+p.What)
		}
		if !slices.Equal(want, got) {
			return fmt.Errorf("there are %q", got)
		}
		return nil
	})
}
