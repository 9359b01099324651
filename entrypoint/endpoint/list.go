//go:build linux

package endpoint

import (
	"cmp"
	"fmt"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clients"
)

const (
	// A page covers pageSize file descriptors. So it fits into a message, and does not delay a loop for long.
	pageSize = 256
	// maxShown is how many bytes of a name are shown.
	maxShown = 64
	// listWait is longer than a loop ever takes, unless it has ended.
	listWait = 3 * time.Second
)

// Clients returns a page of the list of clients. The first begins at 0. Nothing is recorded for this list while commands pass.
func (e *Endpoint) Clients(from int) (page clients.Page) {
	parts := make(chan clients.Page, len(e.loops))
	for _, l := range e.loops {
		l.post(func() { parts <- l.list(max(from, 0)) })
	}
	late := time.After(listWait)
	for range e.loops {
		select {
		case part := <-parts:
			page.Clients, page.Next = append(page.Clients, part.Clients...), max(page.Next, part.Next)
		case <-late:
			return clients.Page{Error: "the write endpoint does not answer"}
		}
	}
	return page
}

func (l *loop) list(from int) (page clients.Page) {
	handlers := l.handlers[min(from, len(l.handlers)):]
	if len(handlers) > pageSize {
		handlers, page.Next = handlers[:pageSize], from+pageSize
	}
	for _, h := range handlers {
		if c, ok := h.(*client); ok {
			page.Clients = append(page.Clients, c.describe(l))
		}
	}
	return page
}

func (c *client) describe(l *loop) clients.Client {
	user, name := c.session.Names()
	if c.session.Certified {
		user, _ = c.identity(l)
	} else if c.pending == nil && c.stage == stageOpen {
		user = cmp.Or(user, "default")
	}
	d := clients.Client{
		Address: fmt.Sprint(peer(c.fd)), User: user[:min(len(user), maxShown)], Name: name[:min(len(name), maxShown)],
		Age: l.now.Sub(c.born), Idle: idleFor(c.fd), Commands: c.inflight,
	}
	switch s := &c.session; {
	case c.stuck && !c.since.IsZero():
		d.State = clients.Waiting
	case s.Opaque:
		d.State, d.Commands = clients.Subscribed, 0 // replies don't pair with commands
	case s.Blocking:
		d.State = clients.Blocked
	case s.Multi:
		d.State = clients.Transaction
	}
	return d
}
