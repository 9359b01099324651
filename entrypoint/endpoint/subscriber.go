//go:build linux

package endpoint

import (
	"bytes"
	"crypto/rand"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// A subscriber goes on at the next master without a gap, as long as the former one still runs as its replica: that gets all
// messages, too. The next master publishes a mark in the same transaction in which the client subscribes there. So the client
// gets what comes before the mark from the former master, and what comes after it from the next. With shards, servers may get
// messages that others publish in another order: around the mark, some may then be missing or come twice.

// subscriberMove takes a subscriber to the next master.
type subscriberMove struct {
	channel    string    // where the mark is published; "": the client is not moving
	subscribed bool      // the client is subscribed to that channel at the former master
	next       *upstream // to the next master
	mark       string    // the message that was published over next
	received   bool      // the former master has delivered the mark
}

// moveSubscriber takes a subscriber one step further to the next master, and reports false if it can't go there.
func (c *client) moveSubscriber(l *loop, u *upstream) bool {
	s := &c.subscriberMove
	switch {
	case u != c.own || !c.session.Listens() || (s.subscribed && c.session.Subscriptions.None()):
		return false
	case u.ops.count > 0:
		return true // the reply says whether it still listens
	case s.channel == "":
		s.channel = command.MoveChannel + rand.Text()
		u.out.bytes = resp.Append(u.out.bytes, "SUBSCRIBE", s.channel)
		l.markDirty(u)
	case s.subscribed && s.next == nil && !l.now.Before(c.backend.retryAt):
		next := &upstream{socket: socket{fd: -1}, backend: c.backend, owner: c}
		if err := l.connect(next); err != nil {
			l.unreachable(next, err)
			c.wait(l)
			return true
		}
		s.next, s.mark = next, rand.Text()
	}
	return true
}

// receiveMark handles a message about the mark, and reports false for others. More may follow it in the data.
func (c *client) receiveMark(l *loop, u *upstream, data []byte) bool {
	s := &c.subscriberMove
	if s.channel == "" || u != c.own {
		return false
	}
	n, _, _ := new(wire.Reply).Scan(data)
	if !bytes.Contains(data[:n], []byte(s.channel)) {
		return false
	}
	s.received, s.subscribed = s.next != nil && bytes.Contains(data[:n], []byte(s.mark)), true
	l.schedule(c)
	return true
}

// subscriberMoved is called once the client has all messages that came before the mark.
func (c *client) subscriberMoved(l *loop) {
	next := c.subscriberMove.next
	c.subscriberMove, c.since = subscriberMove{}, time.Time{}
	c.own.close(l)
	c.own = next
	l.resume = append(l.resume, next)
	l.schedule(c)
}

// subscribe returns the commands by which a subscriber goes on at the next master.
func (c *client) subscribe() [][]byte {
	// The mark comes first: the client may be subscribed to a pattern that matches it.
	commands := [][]byte{resp.Append(nil, "MULTI"), resp.Append(nil, "PUBLISH", c.subscriberMove.channel, c.subscriberMove.mark)}
	commands = append(commands, c.session.Subscriptions.Commands()...)
	return append(commands, resp.Append(nil, "EXEC"))
}

// isNext reports whether the upstream is to the next master of a subscriber, which still gets messages from the former one.
func (u *upstream) isNext() bool { return u.owner != nil && u.owner.subscriberMove.next == u }

// waitsForMark reports whether what comes next is a message for later.
func (u *upstream) waitsForMark() bool { return u.isNext() && u.ops.count == 0 }
