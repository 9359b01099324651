//go:build bench

package bench

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/helm-valkey/helm-valkey/tests/e2e/cluster"
)

var course = cluster.NewCourse(50)

// TestFaults has one fault after another happen to a release of each kind. Unlike what else is
// measured here, it fails if a write is lost that a replica had acknowledged, or if anybody
// had to do anything.
func TestFaults(t *testing.T) {
	for _, kind := range []struct {
		name   string
		values values
	}{
		{"failover", nil},
		{"Sentinel", values{"sentinel": values{"enabled": true}}},
		{"fixed master", values{"failover": values{"enabled": false}}},
		{"shards", values{"architecture": "cluster"}},
	} {
		t.Run(kind.name, func(t *testing.T) {
			r := cluster.New(t, "faults", cluster.Helm3, cluster.Newest(t, "valkey"))
			r.Install(cluster.Merge(kind.values, values{"timeouts": values{"failback": "5s"}}))
			record(endured(r.Endure(course, cluster.Faults()), kind.name+", faults in a row")...)
		})
	}
}

func endured(all []cluster.Endured, topic string) []Figure {
	var sum losses
	gaps := map[string]time.Duration{}
	for _, e := range all {
		sum.sum(losses{e.Acknowledged, e.Replicated, e.Lost, e.LostReplicated})
		gaps[e.Through] = max(gaps[e.Through], e.LongestGap)
	}
	var figures []Figure
	for _, through := range slices.Sorted(maps.Keys(gaps)) {
		figures = append(figures, Figure{Topic: topic, What: "longest gap without an acknowledged write, " + through, Value: gaps[through].Seconds(), Unit: "s", Runs: course.Count()})
	}
	return append(figures,
		Figure{Topic: topic, What: "acknowledged", Value: float64(sum.acknowledged), Unit: "writes", Runs: course.Count()},
		Figure{Topic: topic, What: "acknowledged by a replica too", Value: float64(sum.replicated), Unit: "writes", Runs: course.Count()},
		Figure{Topic: topic, What: "lost that a replica had acknowledged", Value: float64(sum.lostReplicated), Unit: "writes", Goal: "0", Runs: course.Count()},
	)
}
