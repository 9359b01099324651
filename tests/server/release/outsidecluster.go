//go:build linux

package release

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// RunOutsideCluster starts a cluster that belongs to no release, and has the release follow it. Each master serves some ranges of
// slots, such as "0-99 200-299". The last server is a replica of the first master, and the one that the values name.
func (r *Release) RunOutsideCluster(engine Engine, password, configuration string, masters ...string) []*Outside {
	r.TB.Helper()
	var all []*Outside
	for i := range len(masters) + 1 {
		o := NewOutside(r.TB, engine, password, "")
		o.ip, o.inside = fmt.Sprint("10.0.0.", i+2), r.AsClient
		o.config = fmt.Sprintf("cluster-enabled yes\ncluster-announce-ip %s\nmasterauth %q\n%s", o.ip, password, configuration)
		require.NoError(r.TB, r.network.hub.run("addr add "+o.ip+"/16 dev bridge\n", "ip", "-batch", "-"))
		o.Start()
		o.Do("CLUSTER", "SET-CONFIG-EPOCH", strconv.Itoa(i+1))
		all = append(all, o)
	}
	for i, ranges := range masters {
		all[i].Do(append([]string{"CLUSTER", "ADDSLOTSRANGE"}, strings.Fields(strings.ReplaceAll(ranges, "-", " "))...)...)
	}
	for i, o := range all {
		for _, other := range all[:i] {
			o.Do("CLUSTER", "MEET", other.ip, Port, "1"+Port)
		}
	}
	replica := all[len(masters)]
	Eventually(r.TB, Patience, "the cluster outside", func() error {
		for _, o := range all {
			if state := o.Do("CLUSTER", "INFO").Str; !strings.Contains(state, "cluster_state:ok") || !strings.Contains(state, fmt.Sprint("cluster_slots_ok:", slot.Count)) {
				return fmt.Errorf("%s: %s", o.ip, state)
			}
		}
		_, err := replica.Try("CLUSTER", "REPLICATE", all[0].ID())
		return err
	})
	r.Follow(replica)
	for shard := range len(masters) {
		for _, p := range r.Shard(shard) {
			p.Env["EXTERNAL_MASTER"], p.Env["EXTERNAL_PASSWORD_FILE"] = r.Master.Env["EXTERNAL_MASTER"], r.Master.Env["EXTERNAL_PASSWORD_FILE"]
			p.Env["EXTERNAL_SHARDS"] = strconv.Itoa(len(masters))
		}
	}
	return all
}

// ID returns the id of the server in its cluster.
func (o *Outside) ID() string { return o.Do("CLUSTER", "MYID").Str }
