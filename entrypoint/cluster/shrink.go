package cluster

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// Order tells a pod how many shards should own slots, regardless of its list of pods. It expires unless
// it is repeated, and then the slots move back.
type Order struct {
	Shards int           `json:"shards"` // the first ones of the list; 0: only read the ShrinkStatus
	For    time.Duration `json:"for"`
}

// Message is the message that carries an Order.
type Message struct {
	Shrink *Order `json:"shrink,omitempty"`
}

// ShrinkStatus is a pod's answer to an Order.
type ShrinkStatus struct {
	Node
	Shard    int    // index of its shard in the list; negative: not in the list
	Moving   bool   // slots are moving, and the last attempt did not fail
	Obstacle string // why its slots can't move
	Memory   Memory
}

// Memory is what a server needs, in bytes.
type Memory struct {
	Used  int64
	Keys  int64 // used by keys, so it moves with the slots
	Limit int64 // 0: no limit, or the server evicts keys
}

// Shrunk reports whether the given shards own all slots, and will keep them. Stay is the new number of shards. A master that still
// expects more shards does not count, because it may move slots to a removed shard.
func Shrunk(stay int, shards []string, nodes []Node) bool {
	keep := slices.DeleteFunc(slices.Clone(nodes), func(n Node) bool { return n.Exporting || n.Shards > stay })
	return Missing(shards, keep) == 0
}

// Missing returns how many slots these shards do not own yet.
func Missing(shards []string, nodes []Node) int {
	missing := slot.All()
	for _, n := range nodes {
		if n.Age <= maxReportAge && slices.Contains(shards, Shard(n.Pod)) {
			missing = missing.Without(n.Slots)
		}
	}
	return missing.Len()
}
