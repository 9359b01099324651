package cluster

import (
	"maps"
	"slices"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// Move is a move of slots from this pod's server to another one.
type Move struct {
	To    Node
	Slots slot.Set
	Open  bool // Slots is one slot whose keys are partly on each server
}

// NextMove returns the slots that this pod's server has to move next, and where to. In the end, the shards that should own
// slots have the same number of slots, and other shards have none. The arguments are those of Plan. Several masters may move
// slots at the same time. If slots have to move and can't yet, it returns the obstacle.
func NextMove(self string, expected []string, nodes []Node, view View) (move Move, obstacle string) {
	s := newClusterState(self, expected, nodes, view)
	own := view.Self()
	if len(s.desiredShards) == 0 || s.self.ID != own.ID || own.Slots == (slot.Set{}) || !s.isMaster() {
		return Move{}, ""
	}
	if pod := s.silentPod(); pod != "" {
		return Move{}, pod + " does not answer"
	}
	if obstacle = s.obstacle(); obstacle != "" {
		return Move{}, obstacle
	}
	if i := slices.IndexFunc(s.nodes, func(n Node) bool { return n.Follows == own.ID && len(n.Lost) > 0 }); i >= 0 {
		return Move{}, s.nodes[i].Pod + " does not reach all masters" // it may not hear of the move: see dropOutdated
	}
	if move, ok := s.halfMoved(); ok {
		return move, ""
	}
	have, ok := s.slotCounts()
	if !ok {
		return Move{}, "some slots are not served"
	}
	order, surplus := s.surplus(have)
	to, n := nextTransfer(order, surplus, Shard(s.self.Pod))
	if n == 0 {
		return Move{}, ""
	}
	if !s.inSync(to) {
		return Move{}, "not all pods of " + to + " are in sync"
	}
	n = min(n, own.Slots.Len())
	return Move{To: s.masterOf(to), Slots: own.Slots.Part(own.Slots.Len()-n, n)}, ""
}

// LostTarget reports whether the server that gets the slots may have been replaced as master. The keys would be lost with it. A
// server that is just too busy to answer is still the target.
func (m Move) LostTarget(nodes []Node) bool {
	return slices.ContainsFunc(nodes, func(n Node) bool {
		return n.Age <= maxReportAge && Shard(n.Pod) == Shard(m.To.Pod) && (n.ID == m.To.ID) != (n.Master && n.Ready)
	})
}

// surplus returns all shards, and by how many slots each one exceeds its share. The number is negative for a shard that has
// less than its share.
func (s *clusterState) surplus(have map[string]int) (order []string, surplus map[string]int) {
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(have)), func(shard string) bool { return slices.Contains(s.desiredShards, shard) })
	surplus = maps.Clone(have)
	for i, shard := range s.desiredShards {
		surplus[shard] -= share(i, len(s.desiredShards))
	}
	return slices.Concat(s.desiredShards, others), surplus
}

// halfMoved returns a slot that this pod's server, or the previous master, has partly moved. The rest of its keys must go to
// the same shard.
func (s *clusterState) halfMoved() (Move, bool) {
	own := s.view.Self().Slots
	begun := map[string]slot.Set{} // by shard
	for i, id := range s.view.Migrating {
		to := begun[shardOf(id, s.self.Pod)]
		to.Add(i, i)
		begun[shardOf(id, s.self.Pod)] = to
	}
	for _, n := range s.nodes {
		if n.Master {
			begun[Shard(n.Pod)] = begun[Shard(n.Pod)].Or(n.Importing)
		}
	}
	for _, shard := range slices.Sorted(maps.Keys(begun)) {
		slots, master := begun[shard].And(own), s.masterOf(shard)
		if slots != (slot.Set{}) && master.ID != "" && master.ID != s.self.ID {
			return Move{To: master, Slots: slots.Part(0, 1), Open: true}, true
		}
	}
	return Move{}, false
}

// slotCounts returns how many slots each shard serves, if every slot has an owner that works.
func (s *clusterState) slotCounts() (map[string]int, bool) {
	have := map[string]int{}
	total := 0
	for _, m := range s.view.Members {
		n := m.Slots.Len()
		if n == 0 {
			continue
		}
		pod := s.reported[m.ID]
		if pod == "" || m.Failed {
			return nil, false
		}
		have[Shard(pod)] += n
		total += n
	}
	return have, total == slot.Count
}

// inSync reports whether all of a shard's pods are in sync, and stay. Otherwise the loss of one pod could lose the keys that
// move there.
func (s *clusterState) inSync(shard string) bool {
	return !slices.ContainsFunc(s.nodes, func(n Node) bool { return Shard(n.Pod) == shard && (!n.Ready || n.Leaving || n.Joining) })
}

// nextTransfer returns which shard gets slots from this one next, and how many slots. Surplus is negative for a
// shard that has less than its share. Imagine all surplus slots in a row, in the order of the shards, and below them all
// missing slots: each surplus slot goes to the place below it. A slot that has moved leaves both rows, so the others still
// match.
func nextTransfer(order []string, surplus map[string]int, from string) (to string, n int) {
	start := 0
	for _, shard := range order[:slices.Index(order, from)] {
		start += max(0, surplus[shard])
	}
	end := start + max(0, surplus[from])
	gap := 0
	for _, shard := range order {
		if gap += max(0, -surplus[shard]); gap > start {
			return shard, min(end, gap) - start
		}
	}
	return "", 0
}

// share returns how many slots the shard with that index should own.
func share(i, shards int) int {
	n := slot.Count / shards
	if i < slot.Count%shards {
		n++
	}
	return n
}
