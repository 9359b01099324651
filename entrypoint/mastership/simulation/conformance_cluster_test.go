package simulation

import (
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// clusterConformance are the CLUSTER commands that the servers a to d get, one after the other.
var clusterConformance = []string{
	"a ADDSLOTSRANGE 0 99", "b ADDSLOTSRANGE 100 199", "a MEET b", "c MEET a",
	"a ADDSLOTSRANGE 100 100", "a DELSLOTSRANGE 300 300", "b REPLICATE a", "c REPLICATE d", "c REPLICATE a", "a FAILOVER TAKEOVER",
	"c FORGET c", "c FORGET a", "c FORGET d",
	// Of two owners of a slot, the one with the later epoch keeps it.
	"b BUMPEPOCH", "d ADDSLOTSRANGE 150 299", "d MEET b", "d REPLICATE c",
	"c FAILOVER TAKEOVER",
	"b restart", "c restart",
	// A slot that its owner gives up is not free in other views. A takeover includes it.
	"c DELSLOTSRANGE 0 9", "a FAILOVER TAKEOVER",
}

const clusterMode = `cluster-enabled yes
cluster-node-timeout 2000
cluster-replica-no-failover yes
cluster-allow-replica-migration no
cluster-require-full-coverage no
`

// The model and real servers get the same commands. They have to accept the same ones, and then know the same cluster.
func TestModelOfTheClusterConforms(t *testing.T) {
	for _, engine := range enginetest.Some(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			m, p := newModels(snapshots), &processes{t: t, engine: engine, persists: snapshots, cluster: true}
			m.release, m.redis = &shards{}, engine.Kind == "redis"
			model := nodes{m, func(n int, args ...string) (resp.Value, error) { return m.pods[n].server.command(args) }}
			actual := nodes{p, func(n int, args ...string) (resp.Value, error) { return p.all[n].conn.Do(t.Context(), args...) }}
			for n := range 4 {
				model.start(n)
				actual.start(n)
			}
			for _, step := range clusterConformance {
				require.Equal(t, actual.accept(t, step), model.accept(t, step), "whether %q is accepted", step)
				for range 10 {
					m.settle()
				}
				want := model.describe(t)
				for began := time.Now(); actual.describe(t) != want && time.Since(began) < patience; {
					time.Sleep(20 * time.Millisecond)
				}
				require.Equal(t, actual.describe(t), want, "after %q: expected are the real servers", step)
			}
		})
	}
}

// nodes are four servers in cluster mode.
type nodes struct {
	servers
	try func(n int, args ...string) (resp.Value, error)
}

func (s nodes) view(t *testing.T, n int) cluster.View {
	reply, err := s.try(n, "CLUSTER", "NODES")
	require.NoError(t, err)
	view, err := cluster.ParseView(reply.Str)
	require.NoError(t, err)
	return view
}

// accept reports whether a server accepts the command of a step.
func (s nodes) accept(t *testing.T, step string) bool {
	words, n := strings.Fields(step), int(step[0]-'a')
	switch other := int(step[len(step)-1] - 'a'); words[1] {
	case "restart":
		s.end(n, true)
		s.start(n)
		return true
	case "MEET":
		ip, port, _ := net.SplitHostPort(s.address(other))
		words = append(words[:2], ip, port)
	case "REPLICATE", "FORGET":
		words[2] = s.view(t, other).Self().ID
	}
	words[0] = "CLUSTER"
	_, err := s.try(n, words...)
	return err == nil
}

// describe returns the cluster as each server knows it.
func (s nodes) describe(t *testing.T) string {
	letters := map[string]string{}
	for n := range 4 {
		letters[s.view(t, n).Self().ID] = string(rune('a' + n))
	}
	var lines []string
	for n := range 4 {
		for _, e := range s.view(t, n).Members {
			lines = append(lines, fmt.Sprintf("%c knows %s: master %q, slots %q", 'a'+n, letters[e.ID], letters[e.Follows], e.Slots))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}
