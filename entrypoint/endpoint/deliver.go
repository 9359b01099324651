//go:build linux

package endpoint

import (
	"bytes"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
)

// maxLine is how much of an error is looked at: the ones that matter are short.
const maxLine = 4 << 10

var errUnexpectedReply = errors.New("a reply to no command")

// delivery is what becomes of one reply.
type delivery struct {
	sink     *client     // gets it; nil: it is dropped
	first    byte        // of the reply; '>': it is a message, not a reply
	hold     bool        // it is held until replicas confirm what was written
	instead  []byte      // what its client gets in its place; nil: the reply itself
	refused  bool        // the server is not master: the command is sent again
	diverted bool        // the command is sent again over another upstream
	to       redirection // where it is sent again
	value    int64       // of a WAIT
}

// deliver splits what an upstream sent into replies, and passes them on. Consecutive replies
// to one client are sent together.
func (u *upstream) deliver(l *loop, data []byte) {
	if u.owner != nil && u.owner.session.Opaque && !u.owner.session.Listening && u.ops.count == 0 {
		u.delivery = delivery{sink: u.owner}
		u.pass(l, data)
		return
	}
	at, from := 0, 0
	for at < len(data) && u.state != upstreamClosed {
		start := at
		if u.reply.Fresh() {
			if u.waitsForMark() {
				u.withhold(l, data[at:])
				break
			}
			if !u.complete(data[at:]) {
				u.in = append(u.in, data[at:]...)
				break
			}
			next, err := u.inspect(l, data[at:])
			if err != nil {
				u.pass(l, data[from:at])
				l.lost(u, err)
				return
			}
			if next.sink != u.sink || next.hold || u.hold || next.instead != nil {
				u.pass(l, data[from:at])
				from = at
			}
			u.delivery = next
		}
		n, done, err := u.reply.Scan(data[at:])
		at += n
		if err != nil {
			u.pass(l, data[from:at])
			l.lost(u, fmt.Errorf("reply: %w", err))
			return
		}
		if !done {
			if u.owner == nil {
				u.pass(l, data[from:start])
				u.bufferPart(l, data[start:at])
				from = at
			}
			break
		}
		u.passPart(l)
		if u.instead != nil {
			u.pass(l, u.instead)
			from = at
		}
		if u.hold || (u.sink != nil && u.sink.batch != nil) {
			u.pass(l, data[from:at])
			from = at
		}
		u.endReply(l)
	}
	u.pass(l, data[from:at])
	u.settle(l)
}

// complete reports whether enough of a reply is there to know what it means.
func (u *upstream) complete(data []byte) bool {
	line, all := data[0] == '-', u.owner != nil && (u.owner.subscriberMove.channel != "" || (u.owner.session.Listening && (len(data) < 6 || command.Subscribed(data))))
	if u.ops.count > 0 {
		o := u.ops.at(0)
		line, all = line || o.kind != opCommand, all || o.kind == opLast || (o.runsScripts() && data[0] == '*')
	}
	switch {
	case all:
		_, done, _ := new(wire.Reply).Scan(data)
		return done || len(data) >= chunk
	case line:
		return len(data) >= maxLine || bytes.IndexByte(data, '\n') >= 0
	}
	return true
}

// inspect looks at the beginning of a reply, and decides what becomes of it.
func (u *upstream) inspect(l *loop, data []byte) (d delivery, err error) {
	d.first = data[0]
	if u.isMessage(data) {
		d.first = '>'
		if u.owner.receiveMark(l, u, data) {
			return d, nil
		}
		switch {
		case command.Subscribed(data):
			u.owner.session.Subscriptions.Update(data)
			u.owner.account(l)
		case data[0] == '-':
			l.denied(u.owner, data)
		}
		d.sink, d.hold = u.owner, len(u.owner.held.bytes) > 0
		return d, nil
	}
	if u.ops.count == 0 || d.first == '>' {
		return d, errUnexpectedReply
	}
	o := u.ops.at(0)
	if o.kind != opCommand {
		d.value = u.ownReply(l, o, data)
		return d, nil
	}
	c := o.client
	switch {
	case (d.first != '-' && !o.runsScripts()) || u.redirected(l, o, data, &d) || !command.Refused(o.refusal(data), o.traits):
	case u.rephrase(data):
		d.instead = []byte(command.ReadOnly + u.backend.target.ReadOnly + "\r\n")
	default:
		l.refused(u, o)
		if !o.traits.Scripted() && bytes.HasPrefix(data, []byte("-UNBLOCKED")) {
			c.refusedAt = time.Time{} // this master had accepted the command
		}
		if d.refused = c.mayRetry(l); !d.refused && o.muted {
			c.transaction.refusal, _, _ = strings.Cut(string(data[1:]), "\r\n")
		}
	}
	if d.refused && !o.repeatable() {
		c.closeBroken(l)
	}
	if c.closed || c.outOfOrder(u) || d.refused {
		return d, nil
	}
	if u.owner == nil && c.backlog() > l.options.MaxPending && u.divert(l, c) {
		d.diverted = true
		return d, nil
	}
	if d.first == '-' {
		l.denied(c, data)
	}
	if o.effect != 0 {
		l.reportUnreplicated(o, u.kept(o), data)
	}
	if o.muted {
		return d, nil
	}
	switch {
	case c.transaction.refusal != "" && bytes.HasPrefix(data, []byte("-EXECABORT ")):
		d.instead = []byte("-EXECABORT Transaction discarded because of: " + c.transaction.refusal + "\r\n")
	case o.void && d.first == '+':
		d.instead = c.session.NullArray()
	case l.slots != nil && o.note.Selects() && d.first == '-':
		d.instead = []byte(errDatabase)
	}
	// After a reply to half a command the server reads no more, so replicas can't be asked.
	d.sink, d.hold = c, u.backend.durable() && (o.needsReplicas() || len(c.held.bytes) > 0) && !(u.writing && u.ops.count == 1)
	return d, nil
}

// isMessage reports whether the data begins with a message instead of a reply to a command.
func (u *upstream) isMessage(data []byte) bool {
	switch {
	case u.owner == nil:
		return false
	case data[0] == '>' || !u.owner.session.Opaque:
		return data[0] == '>'
	case u.ops.count == 0:
		return true
	}
	return u.ops.at(0).kind == opProbe && !command.Probed(data)
}

// ownReply looks at the reply to a command of the endpoint itself. It returns the number in it; -1: there is none.
func (u *upstream) ownReply(l *loop, o *op, data []byte) (value int64) {
	switch {
	case o.kind == opWait && data[0] == ':':
		text, _, _ := bytes.Cut(data[1:], []byte("\r\n"))
		if n, err := strconv.ParseInt(string(text), 10, 64); err == nil {
			return n
		}
	case o.kind == opLogin && bytes.HasPrefix(data, []byte("-MISCONF")):
		// The login was accepted. With a full disk, the server refuses the PING behind it.
	case o.kind == opLogin && data[0] == '-':
		u.denied = true
		u.busy = u.busy || temporary(data)
	case o.kind == opLast:
		o.client.blocked.ids = append(o.client.blocked.ids, command.LastID(data))
	case o.kind == opProbe:
		o.client.session.ProbeAnswered(data)
		l.schedule(o.client)
	}
	return -1
}

// rephrase reports whether an error says that a write did not run, and no other server would
// run it: the client gets the owner's reason instead. The line has to be complete.
func (u *upstream) rephrase(line []byte) bool {
	known := bytes.HasPrefix(line, []byte(command.ReadOnly)) || bytes.HasPrefix(line, []byte("-ERR WAIT"))
	return u.backend.target.ReadOnly != "" && !u.retired && known && bytes.IndexByte(line, '\n') >= 0
}

// mayRetry reports whether a refused command may still be sent to another master. There is a
// limit, in case one after the other refuses it.
func (c *client) mayRetry(l *loop) bool {
	if c.refusedAt.IsZero() {
		c.refusedAt = l.now
	}
	return l.now.Sub(c.refusedAt) < l.options.HoldTimeout
}

// pass gives bytes to the client that gets the reply under way.
func (u *upstream) pass(l *loop, b []byte) {
	c := u.sink
	if len(b) == 0 || c == nil || c.closed {
		return
	}
	if u.hold {
		c.held.bytes = append(c.held.bytes, b...)
		c.account(l)
		return
	}
	switch {
	case c.batch == nil:
		c.send(l, b)
	case u.first == '>':
		c.batch.message(b)
		l.schedule(c)
	default:
		c.batch.receive(u.ops.at(0).part, b)
		l.schedule(c)
	}
	u.stalled = u.ownerFull()
}

// endReply is called at the end of a reply.
func (u *upstream) endReply(l *loop) {
	if u.state == upstreamClosed {
		return
	}
	if u.first == '>' {
		if u.hold {
			u.owner.held.mark(false, -1)
		}
		if u.owner.subscriberMove.received {
			u.owner.subscriberMoved(l)
		}
		return
	}
	o := *u.ops.at(0)
	u.ops.pop()
	switch o.kind {
	case opWait:
		l.confirmed(u, u.value)
	case opIgnore:
		if u.first == '-' {
			// The WAIT behind it would count the wrong writes.
			o.client.closeUnknown(l, errUncounted)
		}
	case opCommand:
		u.answered(l, &o)
	}
}

// answered updates the client of a command.
func (u *upstream) answered(l *loop, o *op) {
	c := o.client
	c.inflight--
	if c.closed {
		return
	}
	if l.replica != nil {
		c.updateReading(l, u, o.traits)
	}
	late := c.outOfOrder(u)
	// A transaction with a refused command does not run.
	harmless := o.traits&(command.Reads|command.Publishes) != 0 || (o.multi && (o.queued || o.void || u.first == '-' || o.traits&command.Writes == 0))
	repeat := o.repeatable() && (u.refused || u.diverted || (late && harmless))
	if c.batch != nil && !repeat {
		c.batch.ran(l, u, o)
	}
	switch {
	case repeat:
		if u.to.known && c.batch == nil && !late {
			o.part = len(c.held.ends)
			c.startBatch(l, o.part+1)
		}
		c.repeat(l, u, o, u.out.slice(o.start, o.end), u.to)
		if !u.diverted {
			l.count.replayed.Add(1)
		}
	case late:
		// It ran, and one before it did not: their order cannot be kept any more.
		c.closeUnknown(l, errOrder)
		return
	case o.note == 0:
	case u.first == '-':
		c.session.Denied(o.note)
	default:
		c.session.Accepted(o.note, u.kept(o))
		if o.note.Login() {
			c.leaveOthers(l)
		}
		c.join(l)
		c.account(l)
	}
	if c.session.LoggedIn() || (o.note == 0 && u.first != '-') { // the server may know better whether it has to log in
		c.endLogin(l)
	}
	if !repeat && !o.muted {
		c.refusedAt = time.Time{}
	}
	if o.multi && !repeat {
		c.record(l, u, o)
	}
	if u.hold {
		c.held.mark(o.needsReplicas() && u.first != '-', o.part)
		u.holders = append(u.holders, c)
	}
	if c.inflight == 0 {
		c.session.Blocking = false
	}
	if c.inflight == 0 && (c.stuck || c.ending || c.eof || u.retired || l.dismissed(c) || len(c.replay) > 0 || c.batch != nil) {
		l.schedule(c)
	}
}

// refusedMidCommand closes a connection after an error that the server sent before the command
// was complete: it reads no more.
func (c *client) refusedMidCommand(l *loop) {
	c.abort(l)
	c.in, c.ending = nil, true
	c.next()
	l.schedule(c)
}

func (u *upstream) kept(o *op) []byte {
	if !o.kept {
		return nil
	}
	return u.out.slice(o.start, o.end)
}

// repeatable reports whether a command that did not run may be sent to another master: in a transaction, only with all others.
func (o *op) repeatable() bool {
	return o.kept && (!o.multi || (!o.client.transaction.lost && o.client.batch == nil))
}

// runsScripts reports whether the command is the EXEC of a transaction with scripts.
func (o *op) runsScripts() bool { return o.multi && !o.queued && o.traits.Scripted() }

// refusal returns the error in a reply that may say that the server is not master. Scripts in a transaction have their own.
func (o *op) refusal(reply []byte) []byte {
	if reply[0] == '*' && o.runsScripts() {
		return command.Refusal(reply)
	}
	return reply
}

// needsReplicas reports whether replicas have to confirm what the command did.
func (o *op) needsReplicas() bool { return o.traits&command.Writes != 0 && !o.queued }

// settle is called once all replies that have arrived are passed on.
func (u *upstream) settle(l *loop) {
	if u.state == upstreamClosed {
		return
	}
	if u.state == upstreamLogin && u.ops.count == 0 {
		u.loggedIn(l)
		return
	}
	u.trim(l)
	switch {
	case u.writing && u.ops.count == 0:
		u.owner.refusedMidCommand(l)
	case u.ops.count > 0 || !u.retired:
	case u.owner != nil:
		u.owner.moved(l, u)
	default:
		u.close(l)
	}
}
