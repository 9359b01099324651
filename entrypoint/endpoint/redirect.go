//go:build linux

package endpoint

import (
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
)

// A server that has lost a slot names the new master.

// redirection says where a command that a server refused is to be sent.
type redirection struct {
	known bool
	slot  int      // -1: the same as before, after a pause
	once  *backend // has to be asked to run it; nil: the owner of the slot runs it
}

const (
	// Without replies nobody would know that a server has refused a write for another shard.
	errClientReply = "-ERR CLIENT REPLY is not available in a release with several shards\r\n"
	errDatabase    = "-ERR DB index is out of range: this release has shards, which have one database unless cluster-databases is set\r\n"
	errCrossSlot   = "-CROSSSLOT Keys in request don't hash to the same slot\r\n"
	errKeyMoving   = "-TRYAGAIN the key is moving to another shard: the command was not run\r\n"
)

// redirect parses the errors by which a server in cluster mode redirects a command.
func (l *loop) redirect(u *upstream, o *op, line []byte) (r command.Redirect, ok bool) {
	if l.slots == nil {
		return r, false
	}
	r, ok = command.Redirected(line)
	return r, ok && (r.Slot < 0 || !o.traits.Scripted() || o.multi || l.matchesSlot(u.kept(o), r.Slot))
}

// redirected decides what becomes of the errors of a server in cluster mode. It reports false for others.
func (u *upstream) redirected(l *loop, o *op, line []byte, d *delivery) bool {
	r, ok := l.redirect(u, o, line)
	if !ok {
		return false
	}
	c := o.client
	foreign := r.Slot >= 0 && l.owner(r.Slot) != u.backend && l.owner(r.Slot) != l.defaultBackend
	d.to = redirection{known: true, slot: r.Slot}
	switch {
	case r.Once, o.traits.Scripted(): // a script may have said so: other commands stay with their masters
		if d.to.once = l.announced(r.Address); d.to.once == nil {
			d.to.slot = -1
		}
	case r.Slot >= 0 && l.owner(r.Slot) == u.backend && !u.retired:
		l.moved(u.backend, r.Slot, r.Address)
	}
	pinned := c.session.Pinned() || o.multi || o.watch
	tied := o.multi || o.watch || c.session.Fixed() // … and not by a later command
	again := o.multi && r.Slot >= 0 && o.repeatable() && c.mayRetry(l)
	switch {
	case c.closed:
	case tied && foreign && (!again || c.moves == l.moves): // no slot has moved since the client sent it
		d.instead = []byte(errCrossSlot)
	case again:
		d.refused, d.to = true, redirection{}
	case pinned && (r.Slot >= 0 || o.multi || c.session.Multi), o.note.Watches() && c.inflight > 1:
		c.closeBroken(l) // what follows must not run without this command
	case !o.repeatable(), !c.mayRetry(l):
		d.instead = []byte(errKeyMoving)
	default:
		d.refused = true
	}
	return true
}

// matchesSlot reports whether a server may have refused a command for this slot. Scripts can answer
// anything.
func (l *loop) matchesSlot(data []byte, s int) bool {
	var r wire.Request
	_, _, _ = r.Scan(data)
	_, known := l.table[string(r.Name())]
	return !known || l.slotOf(data) == s
}

// slotOf returns the slot of a command; -1 if it has no key.
func (l *loop) slotOf(data []byte) int {
	var r wire.Request
	if _, done, err := r.Scan(data); err != nil || !done {
		return -1
	}
	key, ok := l.table[string(r.Name())].Key(data)
	if !ok {
		return -1
	}
	return slot.Of(key)
}

// announced returns the backend to a master that servers name so; nil: it is unknown.
func (l *loop) announced(address string) *backend {
	var alike []*backend
	for _, b := range l.backends {
		switch {
		case b.target.Announced == "":
		case b.target.Announced == address:
			return b
		case hostOf(b.target.Announced) == hostOf(address):
			alike = append(alike, b)
		}
	}
	if len(alike) == 1 {
		return alike[0]
	}
	return nil
}

func hostOf(address string) string { return address[:max(0, strings.LastIndexByte(address, ':'))] }

// moved is called when a server says that another has a slot now. If that is unknown, the slot's
// commands wait.
func (l *loop) moved(from *backend, s int, address string) {
	to := l.announced(address)
	if to == nil || to == from {
		to = l.defaultBackend
		l.slots.unresolved[s] = movedSlot{from, address}
		if !from.slotMissed {
			from.slotMissed = true
			l.options.OnRefused()
		}
	}
	l.slots.owners[s], l.slots.ordered = uint16(to.index), nil
	l.moves++
}

// resolve ends the wait for slots that moved to a master which is known now. Those that left this
// one are tried there again.
func (s *slots) resolve(b *backend) {
	b.slotMissed = false
	b.loop.moves++
	for at, move := range s.unresolved {
		if move.from == b || b.loop.announced(move.to) == b {
			s.owners[at], s.ordered = uint16(b.index), nil
			delete(s.unresolved, at)
		}
	}
}
