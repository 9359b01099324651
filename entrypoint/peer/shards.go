package peer

import (
	"slices"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
)

// Shard is one of the shards of a release, with the host names of its pods.
type Shard struct {
	Name  string
	Hosts []string
}

// Shards returns the shards in a file of peers, in its order.
func Shards(file string) ([]Shard, error) {
	hosts, err := readHosts(file)
	if err != nil {
		return nil, err
	}
	var all []Shard
	for _, host := range hosts {
		name := cluster.Shard(host)
		i := slices.IndexFunc(all, func(s Shard) bool { return s.Name == name })
		if i < 0 {
			i, all = len(all), append(all, Shard{Name: name})
		}
		all[i].Hosts = append(all[i].Hosts, host)
	}
	return all, nil
}

// witnesses is how many pods of other shards have a vote in a shard. A shard of two pods needs witnesses. With three, one
// of them may be lost together with a pod of the shard.
const witnesses = 3

// group is the number of shards whose pods vote in each other's elections.
const group = 3

// WitnessesOf returns the witnesses of a shard: pods of other shards that vote in its elections. It
// prefers the first pod of each shard, then the second, and so on. Only the last shards get other
// witnesses when the number of shards changes: meanwhile, a master may have to refuse writes.
func WitnessesOf(shard string, all []Shard) []string {
	own := slices.IndexFunc(all, func(s Shard) bool { return s.Name == shard })
	if own < 0 {
		return nil
	}
	first := max(0, min(own-own%group, len(all)-group))
	all, own = all[first:min(first+group, len(all))], own-first
	others := slices.Concat(all[own+1:], all[:own])
	var hosts []string
	for n, found := 0, true; found && len(hosts) < witnesses; n++ {
		found = false
		for _, other := range others {
			if n < len(other.Hosts) && len(hosts) < witnesses {
				hosts, found = append(hosts, other.Hosts[n]), true
			}
		}
	}
	return hosts
}
