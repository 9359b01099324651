//go:build linux

package controller

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// Endpoint is the write endpoint. An error means that an address is wrong.
type Endpoint interface {
	Master(shard string) Master
	Assign(slots map[string]slot.Set) // by shard
	ReadFrom(endpoint.Target) error
}

// Master is one of the masters behind an Endpoint: see endpoint.Master.
type Master interface {
	Confirm(replicas int)
	PointUntil(endpoint.Target, time.Duration) error
	Renew(until time.Duration)
	Hold()
	Abandon()
}

// routes is what the write endpoint was last told.
type routes struct {
	master   route
	reads    endpoint.Target     // the replica that serves reads; zero: none
	assigned map[string]slot.Set // which slots each shard has

	announcedAt time.Duration // when external Sentinels were last told of the master
}

// route is the write endpoint's route to one master.
type route struct {
	to    endpoint.Target // zero before the first master
	term  mastership.Term
	until time.Duration // the end of the lease
	at    time.Duration // since when
	held  bool          // the endpoint holds commands: there is no master
	stale bool          // the endpoint reported that this server is not master
}

// refreshRoutes sets all routes again. The write endpoint has reported that a server is not master, or that a lease has
// expired, but not which one.
func (c *Controller) refreshRoutes() {
	c.routes.master.stale = true
	c.refreshShardRoutes()
	c.step(mastership.Tick{})
}

// confirmAfter is how long to wait before the endpoint is sent to the same server again.
const confirmAfter = 20 * time.Millisecond

// updateRoute points the write endpoint to the master for as long as it has the lease. Without a master, the endpoint
// holds commands.
func (c *Controller) updateRoute() {
	if c.Endpoint == nil {
		return
	}
	target := c.machine.Target()
	to := c.target(target)
	c.setRoute(&c.routes.master, c.Settings.Shard, target, to)
	if c.Settings.Proxy.MaxStaleness > 0 {
		c.readFrom(c.nearestReplica(target))
	}
}

// readFrom tells the write endpoint which replica serves reads.
func (c *Controller) readFrom(replica endpoint.Target) {
	if replica == c.routes.reads {
		return
	}
	c.routes.reads = replica
	if err := c.Endpoint.ReadFrom(replica); err != nil {
		c.Log.Error("can't point the write endpoint to the replica", "target", replica, "error", err)
	}
}

// nearestReplica returns this pod's server if it is a replica. On the master it returns an in-sync
// replica. The endpoint checks by itself how far the replica is behind.
func (c *Controller) nearestReplica(master mastership.Target) endpoint.Target {
	if master.Source != "" {
		return endpoint.Target{} // the master is a replica itself
	}
	if RoleOf(c.observed.Status) == RoleReplica {
		return endpoint.Target{Network: "unix", Address: c.Settings.ServerSocket()}
	}
	for _, pod := range c.status.InSync {
		if e := c.registry.pods[pod]; e != nil && e.Role == RoleReplica {
			return c.remoteTarget(&e.Peer, "")
		}
	}
	return endpoint.Target{}
}

// setRoute points the write endpoint to the master of a shard.
func (c *Controller) setRoute(p *route, shard string, target mastership.Target, to endpoint.Target) {
	master := c.Endpoint.Master(shard)
	master.Confirm(max(1, target.Acks))
	now := c.now
	switch {
	case to == endpoint.Target{}, target.Until <= now:
		if p.to != (endpoint.Target{}) && !p.held {
			master.Hold()
		}
		p.held = true
	case to == p.to && target.Term == p.term && !p.stale && !p.held:
		p.until = target.Until
		master.Renew(target.Until)
	case to == p.to && target.Term == p.term && !p.held && now < p.at+confirmAfter:
		c.wakeAt(p.at + confirmAfter)
	default:
		if to == p.to && target.Term != p.term && p.until <= now {
			// The endpoint has withheld replies since the lease ended. There may have been another master, which does not
			// have these writes.
			master.Abandon()
		}
		*p = route{to: to, term: target.Term, until: target.Until, at: now}
		if err := master.PointUntil(to, target.Until); err != nil {
			c.Log.Error("can't point the write endpoint to the master", "target", to, "error", err)
		}
	}
}

// target returns the address of a master's server; zero before the server accepts writes.
func (c *Controller) target(t mastership.Target) endpoint.Target {
	role, text := RoleMaster, ""
	if t.Source != "" && !c.Settings.Sharded() { // in a cluster, a replica would send clients to the external master
		role, text = RoleReplica, readOnly(t.Source)
	}
	if t.Pod == c.Settings.PodName {
		if RoleOf(c.observed.Status) == role && c.observed.MinReplicas != mastership.Fenced {
			return endpoint.Target{Network: "unix", Address: c.Settings.ServerSocket(), Announced: Announced(c.Settings), ReadOnly: text}
		}
	} else if e := c.registry.pods[t.Pod]; e != nil && e.Role == role {
		return c.remoteTarget(&e.Peer, text)
	}
	return endpoint.Target{}
}

func (c *Controller) remoteTarget(p *Peer, readOnly string) endpoint.Target {
	address := c.serverAddress(p)
	return endpoint.Target{Network: "tcp", Address: address, Announced: p.Announced, TLS: c.Settings.TLSTo(address), ReadOnly: readOnly}
}
