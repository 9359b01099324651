package migrate

import (
	"fmt"
	"slices"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// isSharded reports whether the other chart spreads keys over several masters.
func isSharded(chart string, given map[string]any) bool {
	return chart == "bitnami-redis-cluster" || chart == "bitnami-valkey-cluster" ||
		chart == "cloudpirates-redis" && values.Find(given, "architecture") == "cluster"
}

// clusterPods returns how many pods the other chart's cluster has, and how many replicas each master.
func clusterPods(chart string, given map[string]any) (pods, replicas int) {
	o := options(given)
	if chart == "cloudpirates-redis" {
		return o.count("replicaCount", 3), o.count("clusterReplicaCount", 0)
	}
	return o.count("cluster.nodes", 6), o.count("cluster.replicas", 1)
}

func (in input) isSharded() bool { return isSharded(in.chart, in.given) }

// shards turns the number of all pods into one of shards.
func shards(in input) result {
	pods, replicas := clusterPods(in.chart, in.given)
	n := pods / (replicas + 1)
	return result{value: n, note: fmt.Sprintf("%d pods before = %d shards of %d pods now", pods, n, replicas+1)}
}

// perShard is the number of replicas of each master. With another one, as many pods as there are by
// default are another number of shards.
func perShard(in input) result {
	if !in.isSharded() {
		return result{off: "it has no effect without architecture cluster"}
	}
	return result{same: true, also: []setting{{split("cluster.shards"), shards(in).value}}}
}

// inShards returns the rule for a release with shards. Its pods are all alike: what is for a role
// elsewhere is for all of them, at the top level or below cluster.
func (m *migration) inShards(r *rule) *rule {
	if r.kind != Differs || !isSharded(m.chart.Name, m.given) {
		return r
	}
	all := *r
	all.to = nil
	for _, to := range r.to {
		place := shardsPlace(to)
		if place != nil && !slices.ContainsFunc(all.to, func(p []string) bool { return slices.Equal(p, place) }) {
			all.to = append(all.to, place)
		}
	}
	if all.to == nil {
		return &rule{kind: Absent, to: r.to, note: "the pods of shards have no such setting"}
	}
	return &all
}

func shardsPlace(to []string) []string {
	switch {
	case to[0] != "master" && to[0] != "replica":
		return to
	case to[1] == "replicaCount":
		return []string{"cluster", "shards"}
	}
	places := [][]string{to[1:], append([]string{"cluster"}, to[1:]...)}
	if to[1] == "service" {
		places = places[1:] // there is only one
	}
	if i := slices.IndexFunc(places, isSetting); i >= 0 {
		return places[i]
	}
	return nil
}
