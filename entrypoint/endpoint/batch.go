//go:build linux

package endpoint

import (
	"bytes"
	"slices"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// batch is a group of commands of one client that run at several masters at the same time: a pipeline, or the
// parts of one command. It puts the replies into the order of the commands.
//
// Commands for the same slot keep their order, because they are at the same master: none is added
// after a slot has moved. What a server refused is sent again once nothing is under way any more.
type batch struct {
	parts   []part // those that the client has no reply to, or not all of it
	first   int    // the number of the first one
	next    int    // … and of the one that is sent next
	waiting int    // how many are to be sent
	size    int    // bytes of their commands, and of replies that wait for earlier ones
	room    []byte // for such replies
	lost    error  // why it is not known whether one of them ran; nil: there is none
	alone   bool   // one that was sent again, or is to be, can't run beside others

	refusers []*upstream // have refused a command since nothing was under way
	// Once a server has refused a command: the last part that ran, for each slot, and of those that
	// changed the session. One before it must not run after it.
	ranFor     map[int]int
	ranSession int
	// merge makes one reply of all; nil: each is passed on.
	merge func(replies [][]byte) []byte
}

type part struct {
	state   partState
	moved   bool     // another server has refused it
	once    *backend // runs it, though the slot is still another's
	slot    int      // -1: any
	command []byte   // nil: the upstream has it
	reply   []byte
}

type partState uint8

const (
	partSent partState = iota
	partWaits
	partDone
	partLost // nobody knows whether it ran
)

// maxParts is how many commands of a client are under way at several masters. Each may have a reply
// that waits for an earlier one.
const maxParts = 256

// closed reports whether the client's next command has to wait until its batch is complete.
func (b *batch) closed() bool {
	return b != nil && (b.merge != nil || b.waiting > 0 || b.lost != nil || b.alone)
}

func (b *batch) part(n int) *part { return &b.parts[n-b.first] }

// add adds a part that is to be sent.
func (b *batch) add(command []byte, slot int) {
	b.parts = append(b.parts, part{state: partWaits, command: command, slot: slot})
	b.size += len(command)
	b.waiting++
}

// send notes that the next part is on its way, and returns its number.
func (b *batch) send() int {
	n := b.next
	b.next++
	if n == b.first+len(b.parts) {
		b.parts = append(b.parts, part{})
		return n
	}
	p := b.part(n)
	b.size -= len(p.command)
	b.waiting--
	p.state, p.command, p.once = partSent, nil, nil
	return n
}

// startBatch makes a batch of the client's commands under way, which are all at one master, and of some
// before them. It reports whether all of them may run beside others.
func (c *client) startBatch(l *loop, before int) (plain bool) {
	for i := range c.held.ends {
		c.held.ends[i].part = i
	}
	n := before + c.inflight
	b, _ := l.batches.Get().(*batch)
	if b == nil {
		b = &batch{}
	}
	b.parts, b.next = append(b.parts, make([]part, n)...), n
	c.batch = b
	plain = true
	for i := c.up.ops.count - 1; i >= 0 && n > before; i-- {
		if o := c.up.ops.at(i); o.client == c && o.kind == opCommand {
			n--
			o.part = n
			plain = plain && o.traits.Plain() && !o.multi
		}
	}
	return plain
}

// parallel reports whether a command may run while others do so at other masters. All of them have to
// use the same kind of upstream, so that there is only one to each master.
func (c *client) parallel(l *loop, i command.Intent) bool {
	return i.Plain() && !i.Multi && l.options.Durability.Replicas == 0 && (i.Own || c.session.Own) == (c.up.owner != nil)
}

// joinBatch makes the client's next command a part of a batch, so that it can run at any master. It
// reports false if the command has to wait for those under way.
func (c *client) joinBatch(l *loop, i command.Intent) bool {
	if !c.parallel(l, i) || c.moves != l.moves {
		return false
	}
	if c.batch == nil && (c.inflight >= maxParts || !c.startBatch(l, 0)) {
		c.batch = nil
		return false
	}
	return !c.batch.closed() && len(c.batch.parts) < maxParts
}

// runBatch goes on with the client's batch, and reports whether there may be more commands.
func (c *client) runBatch(l *loop) bool {
	b := c.batch
	if b.merge == nil && !c.flush(l) {
		return false
	}
	if b.waiting > 0 && (c.busy() || !c.sendParts(l)) {
		return false
	}
	if c.busy() {
		return !b.closed()
	}
	if b.lost != nil {
		return false
	}
	c.batch = nil
	if b.merge != nil {
		c.send(l, b.merged())
		return !c.closed
	}
	*b = batch{parts: b.parts[:0], room: b.room[:0]}
	l.batches.Put(b)
	return true
}

// sendParts sends the parts that wait, and reports false if one of them has to wait on.
func (c *client) sendParts(l *loop) bool {
	b := c.batch
	b.refusers, b.alone = nil, false
	c.moves = l.moves
	defer func() {
		c.asking = nil
		c.next()
		b.next = b.first + len(b.parts)
	}()
	for at := range b.parts {
		p := &b.parts[at]
		if p.state == partLost {
			break
		}
		if p.state != partWaits {
			continue
		}
		to := c.backend
		if p.slot >= 0 {
			to = l.owner(p.slot)
		}
		if p.once != nil {
			to = p.once
		}
		if c.paused(l) {
			c.setMaster(to) // what becomes of other masters does not matter
			c.wait(l)
			return false
		}
		c.next()
		_, _, _ = c.request.Scan(p.command)
		i := c.session.Classify(l.table, &c.request)
		b.alone = b.alone || !i.Plain() || (c.busy() && !c.parallel(l, i))
		if to != c.backend && c.busy() && b.alone {
			continue // until what is under way is answered
		}
		b.next = b.first + at
		if p.once == nil && (b.next < b.ranFor[p.slot] || b.next < b.ranSession) {
			c.closeUnknown(l, errOrder)
			return false
		}
		if p.once != nil {
			c.asking = resp.Append(nil, "ASKING")
		}
		c.setMaster(to)
		if !c.forward(l, p.command, i) {
			return false
		}
	}
	return true
}

// receive gets a reply, or a piece of it.
func (b *batch) receive(n int, reply []byte) {
	p := b.part(n)
	b.size += len(reply)
	if len(p.reply) > 0 {
		p.reply = append(p.reply, reply...)
		return
	}
	if len(b.room)+len(reply) > cap(b.room) {
		b.room = make([]byte, 0, max(len(reply), 1<<10))
	}
	from := len(b.room)
	b.room = append(b.room, reply...)
	p.reply = b.room[from:len(b.room):len(b.room)]
}

// message adds a message that is not a reply. It stays behind all replies that came before it.
func (b *batch) message(text []byte) { b.receive(b.first+len(b.parts)-1, text) }

// early reports whether replies from an upstream have to wait until there is room for them. Before a
// command is sent again, all replies have to come.
func (b *batch) early(u *upstream) bool {
	if b.size <= chunk || b.merge != nil || b.waiting > 0 || u.ops.count == 0 {
		return false
	}
	next := u.ops.at(0)
	return next.kind == opCommand && next.part != b.first
}

// answer gets a whole reply.
func (b *batch) answer(n int, reply []byte) {
	b.receive(n, reply)
	b.part(n).state = partDone
}

// release gets replies that replicas have confirmed.
func (b *batch) release(h *held) {
	from := 0
	for _, end := range h.ends {
		if text := h.bytes[from:end.at]; end.part < 0 {
			b.message(text)
		} else {
			b.answer(end.part, text)
		}
		from = end.at
	}
}

// flush sends the replies whose turn it is: the first one as it arrives, and the others after it. It
// reports false if the connection ends here.
func (c *client) flush(l *loop) bool {
	b := c.batch
	out := l.replies[:0]
	done := 0
	for done < len(b.parts) {
		p := &b.parts[done]
		out = append(out, p.reply...)
		p.reply = nil
		if p.state != partDone {
			break
		}
		done++
	}
	b.size -= len(out)
	b.parts, b.first = slices.Delete(b.parts, 0, done), b.first+done
	if b.size == 0 {
		b.room = b.room[:0]
	}
	if len(out) > 0 {
		c.send(l, out)
	}
	c.resumeUpstreams(l)
	if len(b.parts) > 0 && b.parts[0].state == partLost && len(c.out) == 0 {
		c.closeUnknown(l, b.lost)
	}
	return !c.closed
}

// ran notes that a command ran.
func (b *batch) ran(l *loop, u *upstream, o *op) {
	if !u.hold {
		b.part(o.part).state = partDone
	}
	if b.ranFor == nil {
		return
	}
	s := l.slotOf(u.kept(o))
	b.ranFor[s] = max(b.ranFor[s], o.part)
	if o.note != 0 {
		b.ranSession = max(b.ranSession, o.part)
	}
}

// repeat keeps a command that did not run, to send it again.
func (c *client) repeat(l *loop, u *upstream, o *op, command []byte, to redirection) {
	if o.muted {
		c.muted++
	}
	switch {
	case o.multi && o.watch:
		c.session.Forget()
	case o.note.Watches() && !o.watch:
		c.session.Unwatch() // until it is sent again
	}
	if o.void {
		command = []byte("EXEC\r\n")
	}
	c.blocked.again = c.blocked.again || o.traits.Blocks()
	if c.batch != nil {
		c.batch.repeat(l, u, o, command, to)
		l.schedule(c)
	} else {
		c.replay = append(c.replay, command...)
	}
}

func (b *batch) repeat(l *loop, u *upstream, o *op, command []byte, to redirection) {
	p := b.part(o.part)
	p.state, p.command = partWaits, bytes.Clone(command)
	b.size += len(command)
	b.waiting++
	if b.merge == nil {
		p.slot = l.slotOf(command)
		if b.ranFor == nil {
			b.ranFor = map[int]int{}
		}
	}
	if !to.known {
		b.refusers = append(b.refusers, u)
		return
	}
	if to.slot < 0 || p.moved {
		o.client.pause = l.now.Add(retryPause)
	}
	if to.slot >= 0 {
		p.slot, p.once, p.moved = to.slot, to.once, true
	}
}

// outcomeUnknown notes that nobody knows whether a command ran. The client still gets the replies to those
// before it.
func (c *client) outcomeUnknown(l *loop, o *op, why error) {
	if c.batch == nil || c.batch.merge != nil {
		c.closeUnknown(l, why)
		return
	}
	c.batch.part(o.part).state, c.batch.lost = partLost, why
	c.inflight--
	l.schedule(c)
}

// outOfOrder reports whether a server answers a command of the client after it has refused one before it.
func (c *client) outOfOrder(u *upstream) bool {
	return len(c.replay) > 0 || (c.batch != nil && c.batch.merge == nil && slices.Contains(c.batch.refusers, u))
}

// fail gives an error as the reply to all that has not run.
func (b *batch) fail(text []byte) {
	for at := range b.parts {
		if b.parts[at].state == partWaits {
			b.next = b.first + at
			b.answer(b.send(), text)
		}
	}
	b.next = b.first + len(b.parts)
}

// merged returns the one reply to all parts.
func (b *batch) merged() []byte {
	replies := make([][]byte, len(b.parts))
	for i := range b.parts {
		replies[i] = b.parts[i].reply
	}
	return b.merge(replies)
}
