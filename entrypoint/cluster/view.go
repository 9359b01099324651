package cluster

import (
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// View is the cluster as one server sees it. Servers learn of changes from each other, so a
// view can be some seconds old.
type View struct {
	Members []Member // with the server itself
	// Slots that the server itself is migrating or importing, with the id of the other node.
	Migrating, Importing map[int]string
	// Since is when the server first showed these owners of slots.
	Since time.Duration
	// Moved is when a slot last moved to or from the server's shard, as far as the server has seen.
	Moved    time.Duration
	shard    slot.Set // the slots of that shard
	exported slot.Set // the slots that the server has just lost
}

// Member is one node of a View.
type Member struct {
	ID        string
	IP        string
	Port      int // for clients
	Bus       int
	Self      bool
	Handshake bool // not known yet: its id is temporary
	Connected bool
	Answered  bool   // at least once
	Failed    bool   // it didn't answer for cluster-node-timeout, or has no known address
	Replica   bool   // as opposed to a master
	Follows   string // a replica's master, unless it's unknown
	Slots     slot.Set
}

// ParseView reads a server's reply to CLUSTER NODES.
func ParseView(nodes string) (View, error) {
	view := View{Migrating: map[int]string{}, Importing: map[int]string{}}
	for line := range strings.Lines(nodes) {
		fields := strings.Fields(line)
		if len(fields) == 0 {
			continue
		}
		if len(fields) < 8 {
			return View{}, fmt.Errorf("CLUSTER NODES has a line without all fields: %q", line)
		}
		member := Member{ID: fields[0], Connected: fields[7] == "connected", Answered: fields[5] != "0"}
		var err error
		if member.IP, member.Port, member.Bus, err = parseAddress(fields[1]); err != nil {
			return View{}, err
		}
		for flag := range strings.SplitSeq(fields[2], ",") {
			switch flag {
			case "myself":
				member.Self = true
			case "handshake":
				member.Handshake = true
			case "slave":
				member.Replica = true
			case "fail", "fail?", "noaddr":
				member.Failed = true
			}
		}
		if fields[3] != "-" {
			member.Follows = fields[3]
		}
		var slots []string
		for _, field := range fields[8:] {
			if strings.HasPrefix(field, "[") {
				err = errors.Join(err, view.parseMove(field))
			} else {
				slots = append(slots, field)
			}
		}
		if err := errors.Join(err, member.Slots.UnmarshalText([]byte(strings.Join(slots, " ")))); err != nil {
			return View{}, err
		}
		view.Members = append(view.Members, member)
	}
	if view.Self().ID == "" {
		return View{}, fmt.Errorf("CLUSTER NODES doesn't list the server itself: %.200q", nodes)
	}
	return view, nil
}

// parseAddress reads "10.0.0.1:6379@16379,pod-0.example". A server that doesn't know its own
// address leaves out the IP.
func parseAddress(field string) (ip string, port, bus int, err error) {
	address, _, _ := strings.Cut(field, ",")
	address, busPort, _ := strings.Cut(address, "@")
	if bus, err = strconv.Atoi(busPort); err != nil {
		return "", 0, 0, fmt.Errorf("CLUSTER NODES has an address without a bus port: %q", field)
	}
	colon := strings.LastIndexByte(address, ':')
	port, _ = strconv.Atoi(address[colon+1:])
	return address[:max(0, colon)], port, bus, nil
}

// parseMove reads "[5->-id]" (migrating) or "[5-<-id]" (importing).
func (v *View) parseMove(field string) error {
	field = strings.Trim(field, "[]")
	direction := v.Migrating
	number, id, found := strings.Cut(field, "->-")
	if !found {
		direction = v.Importing
		number, id, found = strings.Cut(field, "-<-")
	}
	n, err := strconv.Atoi(number)
	if !found || err != nil || n < 0 || n >= slot.Count {
		return fmt.Errorf("CLUSTER NODES has a slot that can't be read: %q", field)
	}
	direction[n] = id
	return nil
}

// After returns the view with Since and Moved set. Before is the previous view of the same server.
func (v View) After(before View, now time.Duration) View {
	v.Since, v.Moved = now, now
	if maps.Equal(v.owners(), before.owners()) {
		v.Since = before.Since
	}
	v.shard = v.Self().Slots
	if v.Self().Replica {
		v.shard = v.Member(v.Self().Follows).Slots
	}
	if v.shard == before.shard && len(v.Migrating)+len(v.Importing) == 0 {
		v.Moved = before.Moved
	}
	if v.exported = before.Self().Slots; now-before.Moved <= 2*maxReportAge {
		v.exported = v.exported.Or(before.exported)
	}
	v.exported = v.exported.Without(v.Self().Slots)
	return v
}

// Silent returns the part of the view that stays valid while the server does not answer.
func (v View) Silent() View { return View{Moved: v.Moved, shard: v.shard} }

func (v View) owners() map[string]slot.Set {
	owners := map[string]slot.Set{}
	for _, m := range v.Members {
		owners[m.ID] = m.Slots
	}
	return owners
}

// Self returns the server whose view this is.
func (v View) Self() Member {
	for _, m := range v.Members {
		if m.Self {
			return m
		}
	}
	return Member{}
}

// Vacant reports whether the server is a master without slots, and knows the node that it should replicate.
// It may still have keys, if it took over before it knew which slots its master had. It can't become a replica until they
// are dropped.
func (v View) Vacant(master string) bool {
	self, other := v.Self(), v.Member(master)
	return self.ID != "" && !self.Replica && self.Slots == (slot.Set{}) && other.ID != "" && !other.Replica
}

// Member returns the node with that id, or the zero Member.
func (v View) Member(id string) Member {
	for i := range v.Members {
		if v.Members[i].ID == id {
			return v.Members[i]
		}
	}
	return Member{}
}

// Owned returns all slots that have an owner.
func (v View) Owned() slot.Set {
	var owned slot.Set
	for _, m := range v.Members {
		owned = owned.Or(m.Slots)
	}
	return owned
}

// at reports whether m has that address. Only the bus port counts: with TLS, a server has two ports for clients, and the
// view shows either.
func (m Member) at(ip string, bus int) bool {
	a, err := netip.ParseAddr(m.IP)
	b, err2 := netip.ParseAddr(ip)
	return err == nil && err2 == nil && a.Unmap() == b.Unmap() && m.Bus == bus
}
