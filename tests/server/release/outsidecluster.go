//go:build linux

package release

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// OutsideCluster is a cluster that belongs to no release.
type OutsideCluster struct {
	Servers []*Outside // the masters, and then a replica of the first one
	// Service is at 10.0.0.1, and leads to any of the servers.
	Service net.Listener
}

// RunOutsideCluster starts a cluster, and has the release follow its Service at a port. Each master serves some ranges of
// slots, such as "0-99 200-299".
func (r *Release) RunOutsideCluster(engine Engine, port, password, configuration string, masters ...string) OutsideCluster {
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
	service := r.balance(port, all)
	r.FollowAddress(service.Addr().String(), password)
	for shard := range len(masters) {
		for _, p := range r.Shard(shard) {
			p.Env["EXTERNAL_MASTER"], p.Env["EXTERNAL_PASSWORD_FILE"] = r.Master.Env["EXTERNAL_MASTER"], r.Master.Env["EXTERNAL_PASSWORD_FILE"]
			p.Env["EXTERNAL_SHARDS"] = strconv.Itoa(len(masters))
		}
	}
	return OutsideCluster{all, service}
}

func (r *Release) balance(port string, servers []*Outside) (service net.Listener) {
	require.NoError(r.TB, r.AsClient(func() (err error) {
		service, err = net.Listen("tcp", net.JoinHostPort("10.0.0.1", port))
		return err
	}))
	r.TB.Cleanup(func() { service.Close() })
	go func() {
		for {
			client, err := service.Accept()
			if err != nil {
				return
			}
			server, err := r.Dial(context.Background(), net.JoinHostPort(servers[rand.IntN(len(servers))].ip, port))
			if err != nil {
				client.Close()
				continue
			}
			for _, ends := range [][2]net.Conn{{client, server}, {server, client}} {
				go func() {
					_, _ = io.Copy(ends[0], ends[1]) // either end may close
					ends[0].Close()
				}()
			}
		}
	}()
	return service
}

// ID returns the id of the server in its cluster.
func (o *Outside) ID() string { return o.Do("CLUSTER", "MYID").Str }
