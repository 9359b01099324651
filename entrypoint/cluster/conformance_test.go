//go:build linux

package cluster_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
)

// conformance are the CLUSTER commands that the servers a to d get, one after the other.
var conformance = []string{
	"a ADDSLOTSRANGE 0 99", "b ADDSLOTSRANGE 100 199", "a MEET b", "c MEET a",
	"a ADDSLOTSRANGE 100 100", "b REPLICATE a", "c REPLICATE d", "c REPLICATE a", "a FAILOVER TAKEOVER",
	"c FORGET c", "c FORGET a", "c FORGET d",
	// Of two owners of a slot, the one with the later epoch keeps it.
	"b BUMPEPOCH", "d ADDSLOTSRANGE 150 299", "d MEET b", "d REPLICATE c",
	"c FAILOVER TAKEOVER",
	"b restart", "c restart",
}

// The model and real servers get the same commands. They have to accept the same ones, and then know the same cluster.
func TestModelConforms(t *testing.T) {
	for _, engine := range enginetest.Some(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			machine := &machine{TB: t, engine: engine}
			model := &model{random: rand.New(rand.NewPCG(1, 1)), stopped: map[string]time.Duration{}, copies: func(_, _ *fake) bool { return true }}
			var actual, modelled servers
			for _, name := range names(4, 1) {
				s := model.start(name, nil)
				actual, modelled = append(actual, &pod{name: name}), append(modelled, &pod{name: name, server: s, ip: s.ip})
				machine.start(actual[len(actual)-1], t.TempDir())
			}
			for _, step := range conformance {
				if n := step[0] - 'a'; strings.HasSuffix(step, "restart") {
					machine.stop(actual[n])
					machine.start(actual[n], actual[n].server.(*process).dir)
					before := modelled[n].server.(*fake)
					model.stop(before)
					s := model.start(modelled[n].name, before)
					modelled[n].server, modelled[n].ip = s, s.ip
				} else {
					require.Equal(t, actual.accept(t, step), modelled.accept(t, step), "whether %q is accepted", step)
				}
				for range 100 {
					model.tick()
				}
				want := modelled.describe(t)
				for began := time.Now(); actual.describe(t) != want && time.Since(began) < patience; {
					time.Sleep(20 * time.Millisecond)
				}
				require.Equal(t, actual.describe(t), want, "after %q: expected are the real servers", step)
			}
		})
	}
}

type servers []*pod

func (s servers) view(t *testing.T, n int) cluster.View {
	nodes, err := s[n].Do("CLUSTER", "NODES")
	require.NoError(t, err)
	view, err := cluster.ParseView(nodes)
	require.NoError(t, err)
	return view
}

// accept reports whether a server accepts the command of a step.
func (s servers) accept(t *testing.T, step string) bool {
	words := strings.Fields(step)
	switch other := int(step[len(step)-1] - 'a'); words[1] {
	case "MEET":
		words = []string{words[0], "MEET", s[other].ip, strconv.Itoa(port)}
	case "REPLICATE", "FORGET":
		words[2] = s.view(t, other).Self().ID
	}
	_, err := s[step[0]-'a'].Do(append([]string{"CLUSTER"}, words[1:]...)...)
	return err == nil
}

// describe returns the cluster as each server knows it.
func (s servers) describe(t *testing.T) string {
	letters := map[string]string{}
	for n := range s {
		letters[s.view(t, n).Self().ID] = string(rune('a' + n))
	}
	var lines []string
	for n := range s {
		for _, e := range s.view(t, n).Members {
			lines = append(lines, fmt.Sprintf("%c knows %s: master %q, slots %q", 'a'+n, letters[e.ID], letters[e.Follows], e.Slots))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}
