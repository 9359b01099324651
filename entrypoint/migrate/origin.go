package migrate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// Origin is where copied data comes from: an external master, or the master of some slots in an external cluster. The pods
// keep its text in their records, so they know their slots even after a failover in that cluster, and after it is gone.
type Origin struct {
	Address string // as in the values
	Slots   slot.Set
}

const beforeSlots = " (slots "

func (o Origin) String() string {
	if o.Slots == slot.All() {
		return o.Address
	}
	return o.Address + beforeSlots + o.Slots.String() + ")"
}

// ParseOrigin reads what String wrote.
func ParseOrigin(text string) Origin {
	address, slots, some := strings.Cut(text, beforeSlots)
	o := Origin{Address: address}
	if !some {
		o.Slots = slot.All()
	} else {
		_ = o.Slots.UnmarshalText([]byte(strings.TrimSuffix(slots, ")"))) // without slots, nothing is followed
	}
	return o
}

// Part says which part of the external data a shard copies.
type Part struct {
	Shard  int // its number
	Shards int // how many shards copy a part. Each one follows one master
}

// masterIn returns the master that has this part of a cluster, or why there is none. Masters count in the order of their slots.
func (p Part) masterIn(view cluster.View) (master cluster.Member, problem string) {
	masters := mastersIn(view)
	slices.SortFunc(masters, func(a, b cluster.Member) int { return a.Slots.Ranges()[0][0] - b.Slots.Ranges()[0][0] })
	switch missing := slot.Count - view.Owned().Len(); {
	case missing > 0:
		return master, fmt.Sprintf("%d slots of its cluster have no master", missing)
	case len(masters) != p.Shards:
		return master, p.mismatch(fmt.Sprintf("its cluster has %d masters with slots", len(masters)))
	}
	return masters[p.Shard], ""
}

func mastersIn(view cluster.View) []cluster.Member {
	return slices.DeleteFunc(slices.Clone(view.Members), func(m cluster.Member) bool { return m.Slots == slot.Set{} })
}

// cutOff reports whether the masters that a server does not reach are a majority. Only these can elect another master.
func cutOff(view cluster.View) bool {
	masters := mastersIn(view)
	total := len(masters)
	return 2*len(slices.DeleteFunc(masters, func(m cluster.Member) bool { return !m.Failed })) > total
}

func (p Part) mismatch(found string) string {
	return fmt.Sprintf("%s, and externalMaster.shards is %d: correct that, %s", found, p.Shards, installAgain)
}

const installAgain = "uninstall this release, delete its volumes, and install it again"
