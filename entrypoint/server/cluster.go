//go:build linux

package server

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// The servers of a sharded release are a Valkey Cluster. That changes their roles by itself: after another server took
// over, and after a restart. A replica would copy an empty master at once. So each server has a gate, which is opened once
// the shard has elected its master. While the gate is closed, the server neither replicates nor has replicas, and accepts
// no writes. The rest of this package then sees a detached server.

// gate is what the server may do.
type gate struct {
	serves     bool   // have replicas
	fenced     bool   // but no new ones: see fenceReplicas
	replicates bool   // replicate from its master
	source     string // of the server in the cluster; "": it is a master there
}

// readCluster reads the state of the cluster, and changes INFO to that of a detached server while the gate is closed.
func (w *watcher) readCluster(i info.Info) error {
	reply, err := w.do("CLUSTER", "NODES")
	if err != nil {
		return err
	}
	w.status.Nodes = reply.Str
	if !w.status.Joined {
		if reply, err = w.do("CLUSTER", "INFO"); err != nil {
			return err
		}
		w.status.Joined = info.Parse(reply.Str)["cluster_state"] == "ok"
	}
	g := &w.gate
	g.source = ""
	if i["role"] != "master" {
		// The server itself chooses the master's port, with or without TLS.
		if host, port, _ := net.SplitHostPort(w.desired.Load().MasterAddress); host == i["master_host"] {
			i["master_port"] = port
		}
		g.source = net.JoinHostPort(i["master_host"], i["master_port"])
	}
	if open := g.serves && g.source == "" || g.replicates && g.source != ""; !open {
		if i["master_link_status"] == "up" || !g.serves && len(i.Replicas()) > 0 {
			w.followInCluster(conf.Detached) // a connection was still being made when the gate was closed
		}
		host, port, _ := net.SplitHostPort(conf.Detached)
		i["role"], i["master_host"], i["master_port"], i["master_link_status"] = "slave", host, port, "down"
	}
	return nil
}

// followInCluster makes the server a replica of another one in the cluster, and opens the gate. With conf.Detached, it
// closes the gate.
func (w *watcher) followInCluster(source string) bool {
	g := &w.gate
	if source == conf.Detached {
		if !w.commands(w.detachCommands()) {
			return false
		}
		*g = gate{source: g.source}
		return true
	}
	d := w.desired.Load()
	if d.Seeding && !w.followPlaceholder(source) {
		return false
	}
	if g.source != source {
		node := d.MasterNode
		view, err := cluster.ParseView(w.status.Nodes)
		if err != nil || view.Vacant(node) && w.status.Info.Keys() > 0 && !w.dropKeys() {
			return false
		}
		// It may not know the master yet, or have the shard's slots until it hears who took over.
		if _, err := w.do("CLUSTER", "REPLICATE", node); err != nil {
			return false
		}
	}
	w.log.Info("following", "address", source)
	g.replicates = w.setMasterLogin(d.Role == mastership.External, true)
	return g.replicates && w.acceptReplicas()
}

// dropKeys drops all keys of a server that is about to replicate a master that has them. FLUSHALL is a write, so
// the server has to accept writes. Clients send none, because it has no slots.
func (w *watcher) dropKeys() bool {
	w.log.Warn("dropping the keys of a server without slots, so that it can become a replica")
	flushed := w.status
	flushed.Flushed = true
	w.report(flushed)
	w.status.MinReplicas = 0
	return w.command("CONFIG", "SET", "min-replicas-to-write", "0") && w.command("FLUSHALL", "ASYNC")
}

// promoteInCluster makes the server a master in the cluster. That needs no votes there, because the shard has elected it.
func (w *watcher) promoteInCluster() bool {
	g := &w.gate
	if g.source != "" {
		view, err := cluster.ParseView(w.status.Nodes)
		switch d := w.desired.Load(); {
		case err != nil, view.Self().Follows != d.ClusterMaster:
			return false // the agent does not know yet which master the server follows
		case d.InOtherShard:
			return w.leaveShard()
		case w.status.MinReplicas == mastership.Fenced, !w.command("CLUSTER", "FAILOVER", "TAKEOVER"):
			return false // clients are redirected to it at once, so it must accept writes
		}
	}
	w.seeding.placeholder = cluster.Placeholder{} // it needs a restart to follow that again
	// If the cluster makes it a replica again, it must not lose its data by that.
	g.replicates = g.replicates && !w.command(loginAs(acl.Nobody, acl.Nobody)...)
	return w.acceptReplicas()
}

// leaveShard promotes a server that Valkey Cluster turned into a replica of another shard. Some versions
// do that when a master loses its last slot. The server has no current keys, so it must not take over the
// slots of that shard.
func (w *watcher) leaveShard() bool {
	w.log.Warn("the cluster made the server a replica in another shard: it joins the cluster again")
	return w.mayFollow(data.Position{}) && w.command("CLUSTER", "RESET", "SOFT")
}

func (w *watcher) acceptReplicas() bool {
	g := &w.gate
	if (!g.serves || g.fenced) && w.command("ACL", "SETUSER", acl.Replication, "on") {
		g.serves, g.fenced = true, false
	}
	return g.serves && !g.fenced
}

// fenceReplicas makes a master refuse new replicas while it has no lease. If it was replaced and has the later epoch, the
// cluster sends the replicas of its successor to it, and they would copy its outdated data.
func (w *watcher) fenceReplicas(fenced bool) {
	if !fenced {
		w.acceptReplicas()
	} else if !w.gate.fenced {
		w.gate.fenced = w.command("ACL", "SETUSER", acl.Replication, "off")
	}
}

// detachCommands returns the commands after which a server has neither a master nor replicas.
func (w *watcher) detachCommands() [][]string {
	if !w.settings.Sharded() {
		return [][]string{replicaOf(conf.Detached)}
	}
	return [][]string{
		loginAs(acl.Nobody, acl.Nobody),
		{"ACL", "SETUSER", acl.Replication, "off"},
		{"CLIENT", "KILL", "TYPE", "master"},
		{"CLIENT", "KILL", "TYPE", "replica"},
	}
}

// rulesOf returns the rules of a user. While the gate is closed, replicas can't log in.
func (w *watcher) rulesOf(u acl.User) []string {
	if u.Name != acl.Replication || !w.settings.Sharded() || w.gate.serves && !w.gate.fenced {
		return u.Rules
	}
	return append(slices.Clone(u.Rules), "off")
}

// prepareNodes creates or repairs the file with the nodes of the cluster, and returns the id of the server's master. Some releases
// of Valkey 8 write an outdated shard for a replica, and then refuse to start. With a placeholder, the server keeps only its own id.
func prepareNodes(dir, pod string, placeholder cluster.Placeholder, release engine.Release) (master string, err error) {
	path := filepath.Join(dir, conf.NodesFile)
	content, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("read the nodes of the cluster: %w", err)
	}
	nodes := withMastersShards(string(content))
	if len(content) == 0 {
		nodes = cluster.FirstNodes(pod)
	}
	id, master := ownNode(nodes)
	if placeholder.Address != "" {
		nodes, master = placeholder.Nodes(pod, id, release.Since(7, 2)), placeholder.ID
	}
	if nodes == string(content) {
		return master, nil
	}
	if err := data.Replace(path, []byte(nodes), data.Cached); err != nil {
		return "", fmt.Errorf("write the nodes of the cluster: %w", err)
	}
	return master, nil
}

// ownNode returns the id of the server whose file this is, and that of its master.
func ownNode(nodes string) (id, master string) {
	for line := range strings.Lines(nodes) {
		if fields := strings.Fields(line); len(fields) > 3 && strings.Contains(fields[2], "myself") {
			return fields[0], fields[3]
		}
	}
	return "", ""
}

// withMastersShards gives each replica the shard of its master. A line begins with the server's id,
// its addresses and shard, its flags, and its master's id.
func withMastersShards(nodes string) string {
	shards := map[string]string{}
	for line := range strings.Lines(nodes) {
		if id, _, ok := strings.Cut(line, " "); ok {
			_, shards[id], _ = cutShard(line)
		}
	}
	var repaired strings.Builder
	for line := range strings.Lines(nodes) {
		if fields := strings.Fields(line); len(fields) > 3 && shards[fields[3]] != "" {
			if before, shard, after := cutShard(line); shard != "" {
				line = before + shards[fields[3]] + after
			}
		}
		repaired.WriteString(line)
	}
	return repaired.String()
}

// cutShard cuts a line around the id of the shard.
func cutShard(line string) (before, shard, after string) {
	const name = "shard-id="
	at := strings.Index(line, name)
	if at < 0 {
		return line, "", ""
	}
	at += len(name)
	end := at + strings.IndexAny(line[at:]+" ", ", ")
	return line[:at], line[at:end], line[end:]
}

// runCommands runs new Desired.Commands, and reports whether there were any.
func (w *watcher) runCommands() bool {
	d := w.desired.Load()
	if d.CommandsID == w.status.CommandsID {
		return false
	}
	w.status.CommandsID = d.CommandsID
	w.commands(d.Commands) // if one fails, the next plan starts from the new state
	return true
}
