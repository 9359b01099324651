//go:build linux

package endpoint

// An open transaction has changed nothing yet. So when mastership moves, the next master gets all its commands again, and the
// client none of the replies that it already has. If keys were watched, nobody can tell whether they have changed meanwhile:
// EXEC is answered as if they had, and the client begins again.

// transaction is what the server has queued for a client, beginning with MULTI.
type transaction struct {
	commands []byte
	count    int
	lost     bool   // one of them was too long to be kept
	refusal  string // why a server refused one that the client took to be queued
}

// record keeps a command of a transaction that the server has answered.
func (c *client) record(l *loop, u *upstream, o *op) {
	t := &c.transaction
	switch {
	case o.note.Opens():
		*t = transaction{}
		if u.first == '-' {
			return
		}
	case !o.queued || o.note != 0: // EXEC, DISCARD or RESET
		*t = transaction{}
		return
	case t.count == 0 && !t.lost:
		return // the server refused MULTI
	}
	if t.lost = t.lost || !o.kept || len(t.commands) > l.options.MaxPending; t.lost {
		t.commands, t.count = nil, 0
		return
	}
	t.commands = append(t.commands, u.kept(o)...)
	t.count++
}

// restart has the commands of an open transaction sent again, before all others.
func (c *client) restart(l *loop) {
	t := c.transaction
	if t.count == 0 {
		return
	}
	if c.own != nil && !c.own.retired {
		c.own.push([]byte("DISCARD\r\n"), op{client: c, kind: opDrop})
		l.markDirty(c.own)
	}
	c.replay = append(t.commands, c.replay...)
	c.muted += t.count
	c.transaction = transaction{}
	c.session.Restart()
	l.schedule(c)
}
