//go:build linux

package cluster_test

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
)

// pod does what an agent does: it reports its server, follows its shard's elected master, and
// sends what Plan says.
type pod struct {
	*process
	name     string
	ip       string
	port     int
	expected []string
	shards   int // that are to have slots
	view     cluster.View
}

// world is a release. Its shards elect by the number of keys.
type world struct {
	pods    []*pod
	elected map[string]string // by shard
	reports map[string]report // by pod
	now     time.Duration
	log     func(format string, args ...any)
}

type report struct {
	cluster.Node
	at time.Duration
}

func newWorld(log func(string, ...any)) *world {
	return &world{elected: map[string]string{}, reports: map[string]report{}, log: log}
}

func names(shards, pods int) []string {
	var names []string
	for s := range shards {
		for p := range pods {
			names = append(names, fmt.Sprintf("a-shard-%d-%d", s, p))
		}
	}
	return names
}

// expect makes all pods expect each other, and the first shards have slots.
func (w *world) expect(shards int) {
	for _, p := range w.pods {
		p.expected, p.shards = names(len(w.pods)/2, 2), shards
	}
}

// owner is the pod whose server serves a slot.
func (w *world) owner(i int) *pod {
	return w.pods[slices.IndexFunc(w.pods, func(p *pod) bool { return p.view.Self().Slots.Has(i) })]
}

func (w *world) pod(name string) *pod {
	return w.pods[slices.IndexFunc(w.pods, func(p *pod) bool { return p.name == name })]
}

// elect keeps a shard's master until told to replace it.
func (w *world) elect() {
	best := map[string]int{}
	for _, p := range w.pods {
		shard := cluster.Shard(p.name)
		if _, ok := w.elected[shard]; ok && best[shard] == 0 {
			continue
		}
		if keys := p.keys(); keys+1 > best[shard] {
			best[shard], w.elected[shard] = keys+1, p.name
		}
	}
}

func (p *pod) keys() int {
	text, err := p.Do("DBSIZE")
	if err != nil {
		return -1
	}
	n, _ := strconv.Atoi(text)
	return n
}

// poll asks the pod's server, and reports it.
func (w *world) poll(p *pod) error {
	text, err := p.Do("CLUSTER", "NODES")
	if err != nil {
		return err
	}
	view, err := cluster.ParseView(text)
	if err != nil {
		return err
	}
	p.view = view.After(p.view, w.now)
	n := p.view.Report(p.name, w.nodes(), w.now)
	n.Pod, n.IP, n.Port = p.name, p.ip, p.port
	n.Master = w.elected[cluster.Shard(p.name)] == p.name && !p.view.Self().Replica
	n.Ready = n.Master || w.synced(p)
	n.Shards = p.shards
	w.reports[p.name] = report{n, w.now}
	return nil
}

func (w *world) synced(p *pod) bool {
	master, ok := w.reports[w.elected[cluster.Shard(p.name)]]
	return ok && p.view.Self().Follows == master.ID && p.keys() == w.pod(master.Pod).keys()
}

// nodes returns the reports of all pods.
func (w *world) nodes() []cluster.Node {
	var nodes []cluster.Node
	for _, other := range w.pods {
		if r, ok := w.reports[other.name]; ok {
			r.Age = w.now - r.at
			nodes = append(nodes, r.Node)
		}
	}
	return nodes
}

// act gives the pod's server the role that the shard's election says, and then follows the plan.
func (w *world) act(p *pod) {
	master := w.reports[w.elected[cluster.Shard(p.name)]]
	self := p.view.Self()
	switch {
	case master.Pod == p.name && self.Replica && w.stray(p):
		w.command(p, "CLUSTER", "RESET", "SOFT")
	case master.Pod == p.name && self.Replica:
		w.command(p, "CLUSTER", "FAILOVER", "TAKEOVER")
	case master.Pod != p.name && master.Master && self.Follows != master.ID:
		if p.view.Vacant(master.ID) {
			w.command(p, "FLUSHALL")
		}
		w.command(p, "CLUSTER", "REPLICATE", master.ID)
	}
	for _, command := range cluster.Plan(p.name, p.expected, w.nodes(), p.view) {
		if !w.command(p, command...) {
			break
		}
	}
}

// stray reports whether a pod's server follows the master of another shard.
func (w *world) stray(p *pod) bool {
	for _, r := range w.reports {
		if r.ID == p.view.Self().Follows && cluster.Shard(r.Pod) != cluster.Shard(p.name) {
			return true
		}
	}
	return false
}

func (w *world) command(p *pod, args ...string) bool {
	answer, err := p.Do(args...)
	w.log("%6d ms %s: %v: %s %v", w.now.Milliseconds(), p.name, args, answer, err)
	return err == nil
}

// whole returns what is missing until all servers agree that each shard's master serves its part.
func (w *world) whole() error {
	for _, p := range w.pods {
		for _, other := range w.pods {
			m := p.view.Member(w.reports[other.name].ID)
			switch leads := w.elected[cluster.Shard(other.name)] == other.name; {
			case m.ID == "" || !m.Connected || m.Failed:
				return fmt.Errorf("%s doesn't reach %s", p.name, other.name)
			case leads == m.Replica:
				return fmt.Errorf("%s shows %s with the wrong role", p.name, other.name)
			case m.Slots != w.reports[other.name].Slots:
				return fmt.Errorf("%s shows other slots of %s", p.name, other.name)
			}
		}
		if n := p.view.Owned().Len(); n != 16384 {
			return fmt.Errorf("%s shows owners of %d slots", p.name, n)
		}
		if len(p.view.Members) != len(w.pods) {
			return fmt.Errorf("%s shows %d nodes", p.name, len(p.view.Members))
		}
	}
	return nil
}

// balanced reports whether the shards that are to have slots have the same number, and the others none.
func (w *world) balanced() bool {
	for i, p := range w.pods {
		expected := i/2 < p.shards
		have, share := p.view.Self().Slots.Len(), 16384/p.shards
		leads := w.elected[cluster.Shard(p.name)] == p.name
		if expected && leads && have != share && have != share+1 {
			return false
		}
		if !expected && have > 0 {
			return false
		}
	}
	return true
}
