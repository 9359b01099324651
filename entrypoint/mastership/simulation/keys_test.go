package simulation

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// keys are the counters that clients of a release with shards increment. They are spread evenly over the slots.
type keys [keyCount]int32

const keyCount = 32

func slotOf(key int) int { return key*slot.Count/keyCount + 200 }

// slots returns the slots that have a key.
func (k *keys) slots() (slots slot.Set) {
	for key, value := range k {
		if value > 0 {
			slots.Add(slotOf(key), slotOf(key))
		}
	}
	return slots
}

// keysIn returns the keys of some slots.
func keysIn(slots slot.Set) (in []int) {
	for _, r := range slots.Ranges() {
		for key := range keyCount {
			if r[0] <= slotOf(key) && slotOf(key) <= r[1] {
				in = append(in, key)
			}
		}
	}
	return in
}

func (s *valkey) keys() *keys { return s.pod.world.history.keysOf(s.data) }

func (h *history) keysOf(data int32) *keys {
	if k := h.nodes[data].keys; k != nil {
		return k
	}
	return &keys{}
}

// deleteKeys deletes the keys of some slots, as a write that replicas get, too.
func (s *valkey) deleteKeys(slots slot.Set) { s.setKeys(slots, &keys{}) }

// setKeys copies the keys of some slots.
func (s *valkey) setKeys(slots slot.Set, from *keys) {
	next := *s.keys()
	for _, key := range keysIn(slots) {
		next[key] = from[key]
	}
	if next != *s.keys() {
		s.write(&next)
		s.feed(false)
	}
}

// ledger is what clients know of each key, whichever shard has it. The history of a shard only shows that none of its
// writes is undone. But a write may delete keys, and a shard may take slots without their keys.
type ledger [keyCount]struct {
	value int32         // confirmed
	shard *world        // that confirmed it
	moved time.Duration // when it last moved, or forever: writes before that don't count
}

// confirm checks a confirmed write. It confirms all keys that its server had, including those that have just moved there.
func (l *ledger) confirm(w *world, c *write) {
	for _, key := range c.served {
		if e, value := &l[key], w.history.keysOf(c.data)[key]; c.executed > e.moved {
			l.check(c.server, key, value-int32(count(key == c.key)))
			e.value, e.shard = value, w
		}
	}
}

// check checks the value that a master has.
func (l *ledger) check(master *pod, key int, value int32) {
	if e := &l[key]; value < e.value {
		master.world.fail(master, "the key in slot %d was confirmed as %d by %s, and is %d at %s", slotOf(key), e.value, e.shard.name, value, master.name)
	}
}

// move checks and records keys that move. They are on one server until their new shard has confirmed a write.
func (l *ledger) move(slots slot.Set, from *valkey, to *world) {
	for _, key := range keysIn(slots) {
		l.check(from.pod, key, from.keys()[key])
		l[key].value, l[key].shard, l[key].moved = 0, to, to.now
	}
}

// takeOver waives the keys that a new master takes back from another shard, if its pod had no time to hear that they moved.
func (l *ledger) takeOver(p *pod, slots slot.Set) {
	for _, key := range keysIn(slots) {
		if e := &l[key]; e.shard != p.world && e.moved != forever && p.checker.followed < e.moved+2*second {
			e.value, e.moved = 0, forever
		}
	}
}

// waiveKeys says that the keys of this shard need not survive.
func (w *world) waiveKeys() {
	for key := range keyCount * count(w.release != nil) {
		if e := &w.release.ledger[key]; e.shard == w || e.shard == nil {
			e.value, e.moved = 0, max(e.moved, w.now)
		}
	}
}
