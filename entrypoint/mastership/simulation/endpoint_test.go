package simulation

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
)

// writeEndpoint is a model of a pod's write endpoint: it sends commands to the master that the controller names, and relays
// the replies for as long as the master has the lease.
type writeEndpoint struct {
	*pod
	connection *connection // to the master; nil before there is one
	replicas   int         // that confirm a write
	held       bool        // no commands are sent until the controller confirms the master
	lapsed     bool        // the lease has run out, and the controller was told
	withheld   []*write    // replies that came after that
}

// connection is to one master. Once there is another, replies are still relayed until the lease ends.
type connection struct {
	target endpoint.Target
	until  time.Duration // by the pod's clock
	closed bool
}

// shardsEndpoint is a write endpoint that only has clients for one shard, or for a release without shards.
type shardsEndpoint struct {
	*writeEndpoint
	shard string
}

func (e shardsEndpoint) Master(shard string) controller.Master {
	if shard == e.shard {
		return e.writeEndpoint
	}
	return &writeEndpoint{pod: e.pod}
}

func (e *writeEndpoint) Assign(map[string]slot.Set) {}

func (e *writeEndpoint) ReadFrom(endpoint.Target) error { return nil }

func (e *writeEndpoint) Confirm(replicas int) { e.replicas = replicas }

func (e *writeEndpoint) Hold() { e.held = true }

func (e *writeEndpoint) Abandon() {
	if e.connection != nil {
		e.connection.closed = true
	}
	e.connection, e.held, e.lapsed, e.withheld = nil, true, false, nil
}

func (e *writeEndpoint) Renew(until time.Duration) {
	if c := e.connection; c != nil && e.clock() < c.until {
		c.until = until
	}
}

func (e *writeEndpoint) PointUntil(target endpoint.Target, until time.Duration) error {
	withheld := e.withheld
	e.held, e.lapsed, e.withheld = false, false, nil
	if e.connection != nil && e.connection.target == target {
		e.connection.until = until
		for _, c := range withheld {
			e.relay(c)
		}
		return nil
	}
	if e.connection != nil && e.clock() >= e.connection.until {
		e.Abandon()
		e.held = false
	}
	e.connection = &connection{target: target, until: until}
	return nil
}

// master returns the pod to which commands are sent; nil while they are held.
func (e *writeEndpoint) master() *pod {
	switch c := e.connection; {
	case c == nil, e.held, e.expired():
		return nil
	case c.target.Network == "unix":
		return e.pod
	default:
		return e.world.at(c.target.Address)
	}
}

// expired reports whether the lease has run out. The controller is told once.
func (e *writeEndpoint) expired() bool {
	if e.clock() < e.connection.until {
		return false
	}
	if !e.lapsed {
		e.lapsed, e.held = true, true
		e.report(0, controller.NotMaster{})
	}
	return true
}

// refused handles the answer of a server that is not master.
func (e *writeEndpoint) refused(c *write) {
	if c.through == e.connection {
		e.held = true
		e.report(0, controller.NotMaster{})
	}
}

// relay passes a reply on, but only while the master holds the lease.
func (e *writeEndpoint) relay(c *write) {
	w := e.world
	switch {
	case !w.reaches(c.server, e.pod):
		w.push(event{at: w.now + 200*millisecond, kind: evReply, pod: e.id, data: c})
		return
	case c.refused:
		e.refused(c)
		return
	case c.through == e.connection && e.expired():
		e.withheld = append(e.withheld, c)
		return
	case c.through.closed, e.clock() >= c.through.until:
		return
	}
	w.counted.relayed++
	if c.acks > 0 && !c.stray {
		w.history.keep(w, e.pod, c)
	}
	w.history.acknowledged(w, e.pod, c)
}
