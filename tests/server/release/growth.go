//go:build linux

package release

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
)

// Growth takes a release with one master to three shards of two pods, as two upgrades with cluster.grow do. The release has a
// network of its own.
type Growth struct {
	*Release
	Old, New []*Pod
}

// Prepare is the first upgrade. The new pods do not run yet, and get no clients.
func (r *Release) Prepare() *Growth {
	g := &Growth{Release: r, Old: r.Pods()}
	for n := range 6 {
		p := r.pod(fmt.Sprintf("shard-%d", n/2), n%2, true)
		p.Role, p.Host = shardRole, p.Name+"."+shardsService
		p.Env["REPLICA_VOLUMES"], p.Env["PREVIOUS_SERVICES"] = "true", fullname+"-master-headless."+namespaceName+domain
		g.New = append(g.New, p)
	}
	r.write(shardsTopology+"/peers", hostsOf(g.New))
	g.SwitchBack()
	return g
}

// Switch is the second upgrade, until Helm deletes the old StatefulSets.
func (g *Growth) Switch() {
	g.mu.Lock()
	g.Masters, g.Replicas, g.aside, g.Master = slices.Clone(g.New), nil, g.Old, g.New[0]
	g.Options.Shards, g.Options.Replicas = 3, 1
	g.mu.Unlock()
	g.write(shardsTopology+"/growth", "")
}

// SwitchBack is a rollback of the second upgrade. It starts no pod.
func (g *Growth) SwitchBack() {
	g.mu.Lock()
	g.Masters, g.Replicas, g.aside, g.Master = g.Old[:1], g.Old[1:], g.New, g.Old[0]
	g.Options.Shards, g.Options.Replicas = 0, len(g.Old)-1
	g.mu.Unlock()
	g.write("growth", hostsOf(g.New[:2]))
	g.write(shardsTopology+"/growth", hostsOf(g.Old))
}

// Cancel is a rollback of the first upgrade.
func (g *Growth) Cancel() {
	require.NoError(g.TB, os.Remove(filepath.Join(g.dir, "growth")))
	g.Stop(g.New)
}

// BeginStop deletes the StatefulSets of some pods, and their Services.
func (g *Growth) BeginStop(pods []*Pod) {
	g.TB.Helper()
	for _, p := range pods {
		if g.Publish(p); p.Running() {
			p.BeginTerminate()
		}
	}
}

// Stop is BeginStop, and waits until the pods are gone.
func (g *Growth) Stop(pods []*Pod) {
	g.TB.Helper()
	g.BeginStop(pods)
	for _, p := range pods {
		p.WaitExit()
		p.Remove()
	}
}

func hostsOf(pods []*Pod) string {
	var lines strings.Builder
	for _, p := range pods {
		fmt.Fprintln(&lines, p.Host)
	}
	return lines.String()
}
