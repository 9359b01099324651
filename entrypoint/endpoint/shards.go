//go:build linux

package endpoint

import (
	"slices"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// In a release with shards the slot of a command's key says which master runs it. Commands of one
// client that are under way at several masters form a batch.

// slots is what a loop knows of the slots.
type slots struct {
	// owners are the indexes of backends. A slot without a master belongs to the first backend,
	// which is never pointed to a server.
	owners     [slot.Count]uint16
	unresolved map[int]movedSlot
	ordered    []int // the first slot of each shard; nil: to be found again
}

// movedSlot is a slot that moved to an unknown master.
type movedSlot struct {
	from *backend
	to   string // as servers name it
}

// Assign says which master serves each slot of a release with shards. Commands for a slot without
// a master wait.
func (e *Endpoint) Assign(masters *[slot.Count]*Master) {
	var owners [slot.Count]uint16
	for s, m := range masters {
		if m != nil {
			owners[s] = uint16(m.backends[0].index)
		}
	}
	for _, l := range e.loops {
		l.post(func() {
			l.slots = &slots{owners: owners, unresolved: map[int]movedSlot{}}
			l.moves++
			for _, b := range l.backends {
				b.slotMissed = false
			}
			l.wake()
		})
	}
}

// owner returns the backend of a slot.
func (l *loop) owner(s int) *backend { return l.backends[l.slots.owners[s]] }

// shards returns the first slot of each shard, in order: all endpoints count the same.
func (s *slots) shards() []int {
	if s.ordered == nil {
		seen := map[uint16]bool{0: true}
		for at, owner := range s.owners {
			if !seen[owner] {
				seen[owner] = true
				s.ordered = append(s.ordered, at)
			}
		}
	}
	return s.ordered
}

// nearestMaster returns the backend for commands that any master can run.
func (l *loop) nearestMaster() *backend {
	best := l.defaultBackend
	for _, s := range l.slots.shards() {
		b := l.owner(s)
		if b.open() && (best == l.defaultBackend || b.target.Network == "unix") {
			best = b
		}
	}
	return best
}

// masterLink holds a client's connections to one master.
type masterLink struct {
	backend *backend
	own     *upstream // only for this client
	wrote   *upstream // where its last write was sent
}

// switchTo makes a backend the one to which the client's next command goes. It reports false if
// others are under way elsewhere.
func (c *client) switchTo(l *loop, to *backend) bool {
	if to == c.backend {
		return true
	}
	if c.busy() {
		c.block(l)
		return false
	}
	c.setMaster(to)
	return true
}

func (c *client) setMaster(to *backend) {
	if to == c.backend {
		return
	}
	if c.own != nil || c.wrote != nil {
		c.others = append(c.others, c.masterLink)
	}
	c.masterLink = masterLink{backend: to}
	if at := slices.IndexFunc(c.others, func(s masterLink) bool { return s.backend == to }); at >= 0 {
		c.masterLink = c.others[at]
		c.others = slices.Delete(c.others, at, at+1)
	}
}

// owned yields the client's own upstreams.
func (c *client) owned(yield func(*upstream) bool) {
	if c.own != nil && !yield(c.own) {
		return
	}
	if next := c.subscriberMove.next; next != nil && !yield(next) {
		return
	}
	for i := range c.others {
		if u := c.others[i].own; u != nil && !yield(u) {
			return
		}
	}
}

// drop forgets an upstream of the client's own.
func (c *client) drop(l *loop, u *upstream) {
	if c.own == u {
		c.own = nil
		if c.session.Opaque {
			c.closeBroken(l)
			return
		}
		if c.session.Watches() {
			c.session.Forget()
		}
		c.restart(l)
	}
	if c.subscriberMove.next == u {
		c.subscriberMove.next = nil
		c.wait(l)
	}
	for i := range c.others {
		if c.others[i].own == u {
			c.others[i].own = nil
		}
	}
}

// leaveOthers closes the client's own upstreams to other masters than that of its last command.
func (c *client) leaveOthers(l *loop) {
	for i := range c.others {
		if u := c.others[i].own; u != nil {
			u.close(l)
			c.others[i].own = nil
		}
	}
}

// routeByKey sends one complete command to the master of its key, or makes a batch of it if it is
// for several. It reports false if the command has to wait.
func (c *client) routeByKey(l *loop, data []byte, i command.Intent) bool {
	if !c.busy() {
		c.moves = l.moves
	}
	if !c.split(l, data, i.About) {
		return false
	}
	if c.batch.closed() {
		return true
	}
	if c.batch != nil && !c.joinBatch(l, i) {
		c.block(l)
		return false
	}
	if string(c.request.Name()) == misplaced {
		data = resp.Append(nil, errMisplaced)
	}
	if !c.switchToShard(l, data, i) {
		return false
	}
	if string(c.request.Name()) == "client" && i.Opaque {
		if c.busy() {
			c.block(l)
			return false
		}
		c.send(l, []byte(errClientReply))
		return true
	}
	free := c.canSwitch()
	if !c.forward(l, data, i) {
		return false
	}
	c.keyless = free && c.session.Multi
	return true
}

// beginByKey prepares for a command that is too long to be kept. It reports false if the command
// has to wait, or if more of it is needed to know where it belongs.
func (c *client) beginByKey(l *loop, data []byte, i command.Intent) bool {
	name := string(c.request.Name())
	if name == misplaced || (i.About.Unclear(&c.request, data) && c.canSwitch()) {
		return false
	}
	if !c.switchToShard(l, data, i) {
		return false
	}
	c.keyless = false
	return true
}

// canSwitch reports whether the next command may go to any master.
func (c *client) canSwitch() bool { return !c.session.Pinned() || c.keyless }

// switchToShard selects the master of a command. It reports false if the command has to wait.
func (c *client) switchToShard(l *loop, data []byte, i command.Intent) bool {
	if !c.session.Multi {
		c.keyless = false
	}
	if !c.canSwitch() {
		return true
	}
	key, ok := i.About.Key(data)
	switch {
	case ok && c.keyless:
		return c.moveTransaction(l, l.owner(slot.Of(key)))
	case ok:
		to := l.owner(slot.Of(key))
		if to != c.backend && c.busy() && (c.batch != nil || c.joinBatch(l, i)) {
			c.setMaster(to)
		}
		return c.switchTo(l, to)
	case c.keyless, c.busy() && c.backend.open():
		return true
	case c.muted > 0 && c.restartAt != nil && c.restartAt.open():
		return c.switchTo(l, c.restartAt)
	default:
		return c.switchTo(l, l.nearestMaster())
	}
}

// split makes a batch of a command that several shards have to run. It reports false if the command
// has to wait.
func (c *client) split(l *loop, data []byte, about command.Command) bool {
	if !about.Splits(&c.request) || c.session.Pinned() {
		return true
	}
	shards := l.slots.shards()
	if name := string(c.request.Name()); name == "wait" || name == "waitaof" {
		shards = c.writtenShards(l)
	}
	if len(shards) == 0 {
		return true
	}
	s := about.Split(&c.request, data, shards)
	if s == nil {
		return true
	}
	if c.busy() {
		c.block(l)
		return false
	}
	c.batch = &batch{merge: s.Merge}
	for _, p := range s.Parts {
		c.batch.add(p.Command, p.Slot)
	}
	return true
}

// writtenShards returns the shards to which the client has written.
func (c *client) writtenShards(l *loop) (shards []int) {
	for _, s := range l.slots.shards() {
		b := l.owner(s)
		if (c.backend == b && c.wrote != nil) || slices.ContainsFunc(c.others, func(s masterLink) bool { return s.backend == b && s.wrote != nil }) {
			shards = append(shards, s)
		}
	}
	return shards
}

// A transaction begins at any master, and goes on at that of its first key.

// moveTransaction takes an open transaction without a key to another master.
func (c *client) moveTransaction(l *loop, to *backend) bool {
	if to != c.backend && !c.transaction.lost {
		switch {
		case c.busy():
			c.block(l)
			return false
		case !to.open():
			c.wait(l)
			return false
		}
		c.restartAt = to
		c.restart(l)
		c.block(l)
		return false
	}
	c.keyless = false
	return true
}

// misplaced is a command that Valkey 9.1 also runs on shards that don't own the keys. Nobody finds these keys again. The
// endpoint sends an unknown command instead, so that the server also aborts the transaction around it.
const (
	misplaced    = "msetex"
	errMisplaced = "MSETEX (not available in a release with several shards)"
)
