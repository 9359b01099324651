//go:build linux

package release

import (
	"bytes"
	"fmt"
	"net"
	"os/exec"
	"slices"
	"strconv"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

const (
	shardRole      = "shard"
	shardsTopology = "shards" // the folder of their ConfigMap
	shardsService  = fullname + "-shards." + namespaceName + domain
)

// AddShards returns the pods of additional shards. They are not started yet. Shards that were removed
// before keep their volumes.
func (r *Release) AddShards(n int) (added []*Pod) {
	first := len(r.Masters) / (r.Options.Replicas + 1)
	for shard := first; shard < first+n; shard++ {
		for ordinal := range r.Options.Replicas + 1 {
			if len(r.removed) > 0 {
				added, r.removed = append(added, r.removed[0]), r.removed[1:]
				continue
			}
			p := r.pod(fmt.Sprintf("shard-%d", shard), ordinal, r.Options.ReplicaVolumes)
			p.Role, p.Host = shardRole, p.Name+"."+shardsService
			added = append(added, p)
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.Masters = append(r.Masters, added...)
	return added
}

// Shrink runs the command of the pre-upgrade Job that empties shards, and returns its output.
func (r *Release) Shrink(shards int) (string, error) {
	r.TB.Helper()
	var pods []string
	for _, p := range r.Masters {
		pods = append(pods, p.IP)
	}
	command := exec.Command(Entrypoint(r.TB), "shrink", "--shards", strconv.Itoa(shards), "--pods", strings.Join(pods, ","),
		"--cluster-id", ClusterID, "--release-key-file", r.KeyFile())
	var said bytes.Buffer
	command.Stdout, command.Stderr = &said, &said
	err := r.AsClient(command.Start)
	if err == nil {
		err = command.Wait()
	}
	return said.String(), err
}

// RemoveShards tells the pods of the last shards to stop, and all others that they are gone. It
// returns when the pods have ended.
func (r *Release) RemoveShards(n int) {
	r.TB.Helper()
	gone := r.ForgetShards(n)
	for _, p := range gone {
		p.BeginTerminate()
	}
	for _, p := range gone {
		p.WaitExit()
		p.Remove()
	}
}

// ForgetShards tells all pods that the last shards are gone, and returns the pods of these, which still run.
func (r *Release) ForgetShards(n int) []*Pod {
	r.TB.Helper()
	stay := len(r.Masters) - n*(r.Options.Replicas+1)
	gone := r.Masters[stay:]
	r.mu.Lock()
	r.Masters, r.removed = r.Masters[:stay:stay], append(r.removed, gone...)
	r.mu.Unlock()
	r.WritePeers()
	return gone
}

// Shard returns the pods of a shard.
func (r *Release) Shard(n int) []*Pod {
	size := r.Options.Replicas + 1
	return r.Masters[n*size : (n+1)*size]
}

// Shards is how many there are.
func (r *Release) Shards() int { return len(r.Masters) / (r.Options.Replicas + 1) }

// home is the pod that begins as master, of all or in its shard.
func (p *Pod) home() *Pod {
	first := podName("master", 0)
	if p.Role == shardRole {
		first = cluster.Shard(p.Name) + "-0"
	}
	all := p.release.all()
	return all[slices.IndexFunc(all, func(p *Pod) bool { return p.Name == first })]
}

// LeaderOf waits for the master of a shard.
func (r *Release) LeaderOf(shard int) *Pod {
	r.TB.Helper()
	var leader *Pod
	Eventually(r.TB, Patience, fmt.Sprintf("a single master of shard %d", shard), func() (err error) {
		leader, err = masterOf(r.Shard(shard))
		return err
	})
	return leader
}

// WaitSharded waits until Sharded returns nil.
func (r *Release) WaitSharded() {
	r.TB.Helper()
	Eventually(r.TB, Patience, "a whole cluster", r.Sharded)
}

// Sharded reports what is missing until all shards have a master with its replicas in sync, and all
// servers know the same cluster with all slots.
func (r *Release) Sharded() error {
	for n := range r.Shards() {
		leader, err := masterOf(r.Shard(n))
		if err != nil {
			return fmt.Errorf("shard %d: %w", n, err)
		}
		if err := inSync(leader, r.Shard(n)); err != nil {
			return fmt.Errorf("shard %d: %w", n, err)
		}
	}
	for _, p := range r.Masters {
		if err := p.whole(len(r.Masters)); err != nil {
			return err
		}
	}
	return nil
}

// whole reports what is missing in the cluster as the pod's server knows it.
func (p *Pod) whole(pods int) error {
	reply, err := p.Try("CLUSTER", "INFO")
	if err != nil {
		return err
	}
	for _, want := range []string{"cluster_state:ok", "cluster_slots_ok:16384", fmt.Sprintf("cluster_known_nodes:%d", pods)} {
		if !strings.Contains(reply.Str, want+"\r") {
			return fmt.Errorf("%s knows no cluster with %s", p.Name, want)
		}
	}
	return nil
}

// Servers are the addresses of the servers in pods that are ready.
func (r *Release) Servers() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var all []string
	for _, address := range r.ready {
		all = append(all, net.JoinHostPort(address, Port))
	}
	return all
}

// WaitBalanced is WaitSharded, until each shard has its share of the slots.
func (r *Release) WaitBalanced() {
	r.TB.Helper()
	// Servers before Valkey 9.0 move slots one by one, which takes half a minute.
	Eventually(r.TB, 2*Patience, "shards of the same size", func() error {
		for n := range r.Shards() {
			leader, err := masterOf(r.Shard(n))
			if err != nil {
				return fmt.Errorf("shard %d: %w", n, err)
			}
			slots, err := leader.Slots()
			if err != nil {
				return err
			}
			if has := slots.Len(); has < slot.Count/r.Shards() || has > slot.Count/r.Shards()+1 {
				return fmt.Errorf("%s has %d slots", leader.Name, has)
			}
		}
		return nil
	})
	r.WaitSharded()
}

// Slots returns the slots that a pod's server serves.
func (p *Pod) Slots() (slot.Set, error) {
	nodes, err := p.Try("CLUSTER", "NODES")
	if err != nil {
		return slot.Set{}, err
	}
	view, err := cluster.ParseView(nodes.Str)
	return view.Self().Slots, err
}
