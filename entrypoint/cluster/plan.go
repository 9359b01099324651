// Package cluster decides which commands a pod sends to its server, so that the servers of all shards form one Valkey
// Cluster, and stay one.
//
// Each shard elects its master itself (see package mastership). Valkey Cluster never elects: it only knows which master
// serves which slots. Pods exchange the addresses of their servers, and each pod sends commands only to its own server.
// The package does no I/O and reads no clock: the caller passes the state, and sends the commands.
package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// Node is the report of a pod about its server. Only pods of the same release can report.
type Node struct {
	Pod  string        // its name, as in the list of all pods
	Age  time.Duration // time since the report
	ID   string        // the answer to CLUSTER MYID
	IP   string
	Port int // for clients
	Bus  int // for other nodes

	TLS bool `json:",omitzero"` // other servers connect to it with TLS

	Master bool // its shard elected it, and its server is master
	Ready  bool // a master that accepts writes, or a replica that is in sync with its master
	Shards int  // how many shards should own slots, according to this pod: the first ones of the list

	Leaving   bool `json:",omitzero"` // its pod was told to stop
	Joining   bool `json:",omitzero"` // its server has not seen a working cluster yet, and refuses all keys
	Exporting bool `json:",omitzero"` // it moves slots to another shard, or did since its last poll: Slots may be outdated

	// The rest is from the server's view: see Report.
	Follows   string              `json:",omitzero"` // the master that it replicates, even if that is gone
	Slots     slot.Set            `json:",omitzero"` // the slots that it serves
	Owned     slot.Set            // the slots whose owner works
	Lost      map[string]slot.Set `json:",omitempty"` // the slots whose owner has failed, by the owner's shard
	Importing slot.Set            `json:",omitzero"`  // the slots that it is importing, key by key
	Exported  slot.Set            `json:",omitzero"`  // the slots that it has just lost
	Outdated  slot.Set            `json:"-"`          // the slots that a replica has to forget: see dropOutdated
}

// Report returns the part of a pod's report that comes from its server's view. Nodes are the reports of other pods. A
// server shows the last owner that it knows. If that owner's pod reports other slots, and the report is clearly newer than
// the view, the slot has no owner.
func (v View) Report(pod string, nodes []Node, now time.Duration) Node {
	self := v.Self()
	node := Node{ID: self.ID, Bus: self.Bus, Follows: self.Follows, Slots: self.Slots, Exported: v.exported, Lost: map[string]slot.Set{}}
	reported, master := map[string]Node{}, Node{}
	for _, n := range nodes {
		if now-n.Age > v.Since+maxReportAge {
			reported[n.ID] = n
		}
		if n.ID == self.Follows && n.Master {
			master = n
		}
	}
	// A report that is not clearly newer than the view only shows which slots the master has just moved.
	node.Outdated = v.Member(master.ID).Slots.And(master.Exported)
	if _, newer := reported[master.ID]; newer {
		node.Outdated = v.Member(master.ID).Slots.Without(master.Slots)
	}
	if self.Replica {
		node.Outdated = node.Outdated.Or(self.Slots)
	}
	for _, m := range v.Members {
		if n, ok := reported[m.ID]; ok {
			m.Slots = m.Slots.And(n.Slots)
		}
		if !m.Failed {
			node.Owned = node.Owned.Or(m.Slots)
		} else if m.Slots != (slot.Set{}) {
			shard := shardOf(m.ID, pod)
			node.Lost[shard] = node.Lost[shard].Or(m.Slots)
		}
	}
	for i := range v.Importing {
		node.Importing.Add(i, i)
	}
	return node
}

// Abandoned returns what an operator has to do about slots of a removed shard, or "". Its pods may return with the keys, so
// no other shard takes the slots.
func (n Node) Abandoned(expected []string) string {
	for _, shard := range slices.Sorted(maps.Keys(n.Lost)) {
		if len(expected) > 0 && !slices.Contains(Shards(expected), shard) {
			return fmt.Sprintf("%s was removed before it had moved its last %d slots: set the old number of shards again", shard, n.Lost[shard].Len())
		}
	}
	return ""
}

// maxReportAge is how old a report may be. An older address may belong to another cluster by now, and one CLUSTER MEET would
// merge the two.
const maxReportAge = 3 * time.Second

// maxFailover is how long the last report of a master says which slots its successor should have.
const maxFailover = 30 * time.Second

// Shard returns the name of a pod's shard: "a-shard-1" for "a-shard-1-0", and for its host name.
func Shard(pod string) string {
	pod, _, _ = strings.Cut(pod, ".")
	return pod[:max(0, strings.LastIndexByte(pod, '-'))]
}

// Shards returns the shards of these pods, in order.
func Shards(pods []string) []string {
	var shards []string
	for _, pod := range pods {
		if shard := Shard(pod); !slices.Contains(shards, shard) {
			shards = append(shards, shard)
		}
	}
	return shards
}

// Plan returns the commands for this pod's server, most often none. Self is this pod, expected has the names of all pods
// that the release should have, nodes are the reports of all pods, and view is the server's view, which this pod's report
// is from. If a command fails, the caller drops the rest: the next plan starts from the new state.
func Plan(self string, expected []string, nodes []Node, view View) [][]string {
	s := newClusterState(self, expected, nodes, view)
	if s.self.ID == "" || s.self.ID != view.Self().ID {
		return nil // the report is older than the server
	}
	if slots := s.unknownSlots(); slots != (slot.Set{}) {
		return s.claim(slots)
	}
	if commands := slices.Concat(s.meet(), s.forget(), s.endMoves(), s.dropOutdated()); len(commands) > 0 {
		return commands
	}
	return s.claimSlots()
}

// clusterState is the state of the cluster as one pod knows it.
type clusterState struct {
	self          Node
	shards        []string // all shards of the expected pods
	desiredShards []string // the shards that should own slots
	silent        []string // the expected pods without a fresh report
	nodes         []Node   // the newest report of each pod, if it is fresh
	earlier       []Node   // the reports of masters that have just fallen silent
	view          View

	// Indexes of the nodes, of which a release can have hundreds.
	reported map[string]string   // the pod of each server, by the server's id
	masters  map[string][]Node   // by shard
	serves   map[string]slot.Set // slots, by shard
}

func newClusterState(self string, expected []string, nodes []Node, view View) *clusterState {
	s := &clusterState{
		shards: Shards(expected), view: view,
		reported: map[string]string{}, masters: map[string][]Node{}, serves: map[string]slot.Set{},
	}
	hasReport := map[string]bool{}
	newest := func(a, b Node) int { return cmp.Compare(a.Age, b.Age) }
	for _, n := range slices.SortedStableFunc(slices.Values(nodes), newest) {
		if n.Master && n.Age > maxReportAge && n.Age <= maxFailover {
			s.earlier = append(s.earlier, n)
		}
		if n.Age > maxReportAge || n.ID == "" || hasReport[n.Pod] {
			continue
		}
		if n.Pod == self {
			s.self = n
		}
		s.nodes = append(s.nodes, n)
		hasReport[n.Pod], s.reported[n.ID] = true, n.Pod
		shard := Shard(n.Pod)
		s.serves[shard] = s.serves[shard].Or(n.Slots)
		if n.Master {
			s.masters[shard] = append(s.masters[shard], n)
		}
	}
	for _, pod := range expected {
		if !hasReport[pod] {
			s.silent = append(s.silent, pod)
		}
	}
	s.desiredShards = s.shards[:min(s.self.Shards, len(s.shards))]
	return s
}

// maxHandshakes is how many handshakes a server may have at a time. It learns of the other servers by gossip. On a busy
// machine, more handshakes would not finish within cluster-node-timeout.
const maxHandshakes = 4

// meet returns CLUSTER MEET for servers that this one does not know at their current address. It skips
// handshakes in progress. An unnecessary CLUSTER MEET makes the other server reconnect, and on a busy
// machine this would never end.
func (s *clusterState) meet() [][]string {
	free := maxHandshakes
	for _, m := range s.view.Members {
		if m.Handshake {
			free--
		}
	}
	var commands [][]string
	for _, n := range s.nodes {
		underWay := func(m Member) bool { return m.Handshake && m.at(n.IP, n.Bus) }
		m := s.view.Member(n.ID)
		if len(commands) >= free || n.IP == "" || m.Self || m.at(n.IP, n.Bus) || slices.ContainsFunc(s.view.Members, underWay) {
			continue
		}
		commands = append(commands, []string{"CLUSTER", "MEET", n.IP, strconv.Itoa(n.Port), strconv.Itoa(n.Bus)})
	}
	return commands
}

// reaches reports whether this pod's server is connected to n, or is n.
func (s *clusterState) reaches(n Node) bool {
	m := s.view.Member(n.ID)
	return m.Self || m.Connected && m.at(n.IP, n.Bus)
}

// forget returns CLUSTER FORGET for nodes that are gone for good: their pods have new servers, or were deleted. The server
// also drops the node's replicas and slots. So no replica may follow the node any more, and every slot needs a server that
// serves it now, whatever the views show.
func (s *clusterState) forget() [][]string {
	if s.silentPod() != "" || len(s.desiredShards) == 0 || Missing(s.shards, s.nodes) > 0 {
		return nil
	}
	var commands [][]string
	for _, m := range s.view.Members {
		followed := func(r Member) bool { return r.Follows == m.ID && !s.gone(r) }
		if s.gone(m) && !slices.ContainsFunc(s.view.Members, followed) {
			commands = append(commands, []string{"CLUSTER", "FORGET", m.ID})
		}
	}
	return commands
}

// silentPod returns a pod that does not answer, among the shards that should own slots, or "".
func (s *clusterState) silentPod() string {
	for _, pod := range s.silent {
		if slices.Contains(s.desiredShards, Shard(pod)) {
			return pod
		}
	}
	return ""
}

// gone reports whether a node has failed, and no pod reports it any more.
func (s *clusterState) gone(m Member) bool {
	return m.Failed && !m.Self && !m.Handshake && s.reported[m.ID] == ""
}

// endMoves ends moves of slots that already belong to the other server.
func (s *clusterState) endMoves() [][]string {
	var commands [][]string
	for _, i := range slices.Sorted(maps.Keys(s.view.Migrating)) {
		if own := s.view.Self(); !own.Replica && !own.Slots.Has(i) {
			commands = append(commands, []string{"CLUSTER", "SETSLOT", strconv.Itoa(i), "STABLE"})
		}
	}
	return commands
}

// dropOutdated makes a replica forget two kinds of slots. Its master has moved some to a server that the replica does not hear:
// if the replica took over with them, their new owner would delete their keys. And it may have claimed some itself, just as the
// cluster made it a replica: they would never get a master.
func (s *clusterState) dropOutdated() [][]string {
	if s.self.Outdated == (slot.Set{}) {
		return nil
	}
	return [][]string{ranges("DELSLOTSRANGE", s.self.Outdated)}
}

// claimSlots assigns slots to this pod's server that no server serves, or that only an earlier master of the shard serves.
func (s *clusterState) claimSlots() [][]string {
	if !s.isMaster() || s.obstacle() != "" {
		return nil
	}
	slots := s.leftSlots()
	if slots == (slot.Set{}) {
		slots = s.inheritedSlots()
	}
	if slots == (slot.Set{}) {
		slots = s.freeSlots()
	}
	if slots == (slot.Set{}) {
		return nil
	}
	return s.claim(slots)
}

func (s *clusterState) claim(slots slot.Set) [][]string {
	var commands [][]string
	if busy := s.view.Owned().And(slots); busy != (slot.Set{}) {
		commands = append(commands, ranges("DELSLOTSRANGE", busy))
	}
	// The owner with the highest epoch wins.
	return append(commands, []string{"CLUSTER", "BUMPEPOCH"}, ranges("ADDSLOTSRANGE", slots))
}

func ranges(command string, slots slot.Set) []string {
	words := []string{"CLUSTER", command}
	for _, r := range slots.Ranges() {
		words = append(words, strconv.Itoa(r[0]), strconv.Itoa(r[1]))
	}
	return words
}

// unknownSlots returns the slots of the shard's last master that have no owner in this server's view. It took over right after
// they were assigned. This can't wait for other servers: they may not know the owner either, and would take the slots.
func (s *clusterState) unknownSlots() (slots slot.Set) {
	if !s.isMaster() {
		return slots
	}
	own := Shard(s.self.Pod)
	for _, n := range slices.Concat(s.masters[own], s.earlier) {
		if Shard(n.Pod) == own {
			slots = slots.Or(n.Slots)
		}
	}
	for shard, served := range s.serves {
		if shard != own {
			slots = slots.Without(served)
		}
	}
	return slots.Without(s.view.Owned())
}

// leftSlots returns the slots that the shard's earlier master still serves. This pod's server took over before it knew of
// them.
func (s *clusterState) leftSlots() slot.Set {
	var left slot.Set
	for _, n := range s.nodes {
		if n.Pod != s.self.Pod && Shard(n.Pod) == Shard(s.self.Pod) {
			left = left.Or(n.Slots.And(s.view.Member(n.ID).Slots))
		}
	}
	return left
}

// freeSlots returns this shard's share of the slots that have no owner in any view. At the first start these are all slots.
// Each shard fills up its share, in order, so that two masters never claim the same slot.
func (s *clusterState) freeSlots() slot.Set {
	lacks := func(i int) int {
		return max(0, share(i, len(s.desiredShards))-s.serves[s.desiredShards[i]].Len())
	}
	own := slices.Index(s.desiredShards, Shard(s.self.Pod))
	if own < 0 {
		return slot.Set{}
	}
	skip := 0
	for i := range own {
		skip += lacks(i)
	}
	var served slot.Set
	for _, slots := range s.serves {
		served = served.Or(slots)
	}
	free := slot.All().Without(served)
	for _, n := range s.nodes {
		if n.Owned.Without(served) != (slot.Set{}) {
			return slot.Set{} // a report is late: its shard's share would be skipped twice
		}
		for _, lost := range n.Lost {
			free = free.Without(lost)
		}
	}
	for _, n := range s.earlier {
		free = free.Without(n.Slots)
	}
	return free.Part(skip, lacks(own))
}

// inheritedSlots returns the slots that no server serves, and that the shard's lost master had. The shard's new master has
// their keys, or they are lost. Views can name several lost masters of a slot, of different shards. Then the first of these
// shards takes it, once each of them has a master. A shard without a master may return with the keys, even if it was
// removed.
func (s *clusterState) inheritedSlots() slot.Set {
	own := Shard(s.self.Pod)
	var slots slot.Set
	for _, n := range s.nodes {
		slots = slots.Or(n.Lost[own])
	}
	for _, n := range s.nodes {
		slots = slots.Without(n.Owned)
		for shard, lost := range n.Lost {
			if shard < own || s.masterOf(shard).ID == "" {
				slots = slots.Without(lost)
			}
		}
	}
	return slots
}

// isMaster reports whether this pod's server is its shard's master, and has the lease. Without it, another one may have newer keys.
func (s *clusterState) isMaster() bool {
	return s.self.Master && s.self.Ready && !s.view.Self().Replica
}

// obstacle returns why slots must not move yet, or "". Every shard that should own slots needs a master,
// and all pods must agree on the number of shards. This server must reach all others, so that it knows
// every slot owner and the latest epoch. No replica may follow a lost master: it may hold the only copy
// of the data, and is about to be promoted. A replaced master must know that it was replaced: otherwise
// it could claim slots again that have moved on since.
func (s *clusterState) obstacle() string {
	var served slot.Set
	for _, n := range s.nodes {
		twice := served.And(n.Slots) != (slot.Set{})
		served = served.Or(n.Slots)
		switch {
		case twice:
			return "some slots have two masters"
		case n.Shards != s.self.Shards:
			return fmt.Sprintf("%s expects %d shards, not %d", n.Pod, n.Shards, s.self.Shards)
		case !s.reaches(n):
			return "no connection to " + n.Pod
		case n.Follows != "" && s.reported[n.Follows] == "":
			return n.Pod + " replicates a server that is gone"
		}
	}
	for _, shard := range s.desiredShards {
		if s.masterOf(shard).ID == "" {
			return shard + " has no master"
		}
	}
	return ""
}

// masterOf returns the elected master of a shard, or the zero Node. During a failover, reports can name two masters.
func (s *clusterState) masterOf(shard string) Node {
	if masters := s.masters[shard]; len(masters) == 1 {
		return masters[0]
	}
	return Node{}
}
