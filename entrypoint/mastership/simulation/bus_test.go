package simulation

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// This file is a model of Valkey Cluster: who knows whom, who believes whom about the owner of a slot, and what that does to
// roles and keys. A message on the bus and its answer take no time.

// view is what a server knows of the cluster. It is also its file nodes.conf.
type view struct {
	self   *member
	known  []*member // with self
	epoch  int       // the latest that it has heard of
	banned map[string]time.Duration
}

// member is what one server knows of another.
type member struct {
	id, ip    string
	shard     string // its shard id, inherited from its master
	follows   string
	epoch     int
	slots     slot.Set
	unclaimed slot.Set // slots that it no longer claims, and that no other server has claimed yet
	handshake bool
	connected bool
	heard     time.Duration
}

const (
	nodeTimeout = 5 * second
	busEvery    = 100 * millisecond
	// reusedAfter is when a server of another cluster may get the address of a pod that has ended.
	reusedAfter = 6 * second
)

// joinCluster starts a server in cluster mode. It has the role that is in its file, and neither replicates nor accepts writes.
func (s *valkey) joinCluster() {
	w, d := s.pod.world, s.pod.disk
	if d.view == nil {
		id := fmt.Sprintf("%s%04x-%s", cluster.Mark(s.pod.name), w.rng.IntN(1<<16), s.pod.ip)
		self := &member{id: id, shard: id}
		d.view = &view{self: self, known: []*member{self}}
	}
	s.view, s.least = d.view, mastership.Fenced
	s.view.banned = map[string]time.Duration{}
	s.view.known = slices.DeleteFunc(s.view.known, func(m *member) bool { return m.handshake })
	for _, m := range s.view.known {
		m.heard, m.connected, m.unclaimed = w.now, m == s.view.self, slot.Set{}
	}
	s.view.self.ip = s.pod.ip
	if s.master = s.view.self.follows == ""; !s.master {
		s.connectToMaster()
		return
	}
	if d.saved.replid != "" {
		s.replid, s.replid2, s.second, s.backlog = w.newHistory(), s.replid, s.offset+1, s.offset
	}
	// It takes the slots of its keys if they have no owner, and deletes the keys if they have another one.
	s.view.self.slots = s.view.self.slots.Or(s.keys().slots().Without(s.view.owned()))
	s.deleteKeys(slot.All().Without(s.view.self.slots))
}

func (v *view) find(id string) *member {
	for _, m := range v.known {
		if m.id == id {
			return m
		}
	}
	return nil
}

// master returns the server itself, or the one that it follows; nil if it does not know that.
func (v *view) master() *member {
	if v.self.follows == "" {
		return v.self
	}
	return v.find(v.self.follows)
}

func (v *view) owned() (all slot.Set) {
	for _, m := range v.known {
		all = all.Or(m.slots)
	}
	return all
}

// assign takes slots from their owners, and gives them to a server, or to none.
func (v *view) assign(slots slot.Set, to *member) {
	for _, m := range v.known {
		m.slots, m.unclaimed = m.slots.Without(slots), m.unclaimed.Without(slots)
	}
	if to != nil {
		to.slots = to.slots.Or(slots)
	}
}

func (v *view) drop(m *member) {
	v.known = slices.DeleteFunc(v.known, func(other *member) bool { return other == m })
}

func (v *view) bump() {
	if v.self.epoch == 0 || v.self.epoch != v.epoch {
		v.epoch++
		v.self.epoch = v.epoch
	}
}

// clusterCommand runs the arguments of CLUSTER.
func (s *valkey) clusterCommand(args []string) (reply string, err error) {
	w, v := s.pod.world, s.view
	switch args[0] {
	case "NODES":
		return s.nodes(), nil
	case "INFO":
		return "cluster_state:ok", nil
	case "MEET":
		if p := w.anywhere(args[1]); !p.alive && w.now-p.ended > reusedAfter {
			w.fail(s.pod, "%s meets an address that may belong to another cluster", s.pod.name)
		}
		v.known = append(v.known, &member{id: "?" + args[1], ip: args[1], handshake: true, heard: w.now})
	case "FORGET":
		m := v.find(args[1])
		if m == nil || m == v.self || m == v.master() {
			return "", resp.Error("ERR can't forget")
		}
		v.drop(m)
		v.banned[m.id] = w.now + time.Minute
	case "REPLICATE":
		m := v.find(args[1])
		if m == nil || m == v.self || m.follows != "" || s.master && (v.self.slots != slot.Set{} || s.data != 0) {
			return "", resp.Error("ERR can't replicate")
		}
		if s.followMember(m); !w.redis {
			s.broadcast()
		}
	case "FAILOVER":
		old := v.master()
		if old == nil || old == v.self {
			return "", resp.Error("ERR not a replica of a known master")
		}
		w.release.takeOver(s.pod, old.slots)
		v.self.follows = ""
		v.assign(old.slots, v.self)
		v.bump()
		s.promote()
		s.broadcast()
	case "RESET":
		if s.master && s.data != 0 {
			return "", resp.Error("ERR a master with keys")
		}
		v.self.follows, v.self.slots, v.known = "", slot.Set{}, []*member{v.self}
		s.promote()
		s.deleteKeys(slot.All())
	case "BUMPEPOCH":
		v.bump()
	case "DELSLOTSRANGE":
		if ranges(args[1:]).Without(v.owned()) != (slot.Set{}) {
			return "", resp.Error("ERR slot is already unassigned")
		}
		v.assign(ranges(args[1:]), nil)
	case "ADDSLOTSRANGE":
		if ranges(args[1:]).And(v.owned()) != (slot.Set{}) {
			return "", resp.Error("ERR slot is already busy")
		}
		v.assign(ranges(args[1:]), v.self)
	default:
		panic("the model does not know CLUSTER " + args[0])
	}
	w.trace(s.pod, "CLUSTER %s: has %q in epoch %d", strings.Join(args, " "), v.self.slots, v.self.epoch)
	return "OK", nil
}

func ranges(edges []string) (slots slot.Set) {
	for pair := range slices.Chunk(edges, 2) {
		first, _ := strconv.Atoi(pair[0])
		last, _ := strconv.Atoi(pair[1])
		slots.Add(first, last)
	}
	return slots
}

// nodes is the reply to CLUSTER NODES.
func (s *valkey) nodes() string {
	var text strings.Builder
	for _, m := range s.view.known {
		role, follows, link := "master", "-", "disconnected"
		if m.follows != "" {
			role = "slave"
		}
		if s.view.find(m.follows) != nil {
			follows = m.follows
		}
		switch {
		case m == s.view.self:
			role = "myself," + role
		case m.handshake:
			role = "handshake"
		case s.failed(m):
			role += ",fail?"
		}
		if m.connected {
			link = "connected"
		}
		text.WriteString(m.id + " " + m.ip + ":6379@16379 " + role + " " + follows + " 0 0 0 " + link + " " + m.slots.String() + "\n")
	}
	return text.String()
}

func (s *valkey) failed(m *member) bool {
	return m != s.view.self && s.pod.world.now-m.heard > nodeTimeout
}

// followMember makes the server a replica in the cluster.
func (s *valkey) followMember(m *member) {
	s.view.self.follows, s.view.self.shard = m.id, m.shard
	s.connectToMaster()
}

// connectToMaster makes a replica connect to the address that its master has in its view.
func (s *valkey) connectToMaster() {
	if m := s.view.master(); m != nil && m != s.view.self {
		s.replicaof(s.pod.world.anywhere(m.ip))
	}
}

// peerAt returns the server at an address, if this one has a link to it.
func (s *valkey) peerAt(ip string) *valkey {
	if q := s.pod.world.anywhere(ip); q.alive && q.server.runs && !q.server.loads && linked(s.pod, q) {
		return &q.server
	}
	return nil
}

// gossip is what a server does ten times a second. It pings a random server once a second, each one within half of
// nodeTimeout, and one to which it has just connected.
func (s *valkey) gossip() {
	w, v := s.pod.world, s.view
	w.push(event{at: w.now + busEvery, kind: evBus, pod: s.pod.id, gen: s.gen})
	for _, m := range slices.Clone(v.known) {
		if m == v.self {
			continue
		}
		other, before := s.peerAt(m.ip), m.connected
		switch m.connected = other != nil; {
		case m.handshake && w.now-m.heard > nodeTimeout:
			v.drop(m)
		case other == nil || other.stopped():
		case m.handshake:
			v.drop(m)
			s.meet(other)
			other.meet(s)
			s.ping(other)
		case other.view.self.id != m.id:
			m.connected = false
		case !before || w.now-m.heard > nodeTimeout/2 || w.rng.IntN(10*len(v.known)) == 0:
			s.ping(other)
		}
	}
}

func (s *valkey) meet(other *valkey) {
	if self := other.view.self; s.view.find(self.id) == nil {
		s.view.known = append(s.view.known, &member{id: self.id, ip: self.ip, shard: self.shard, heard: s.pod.world.now})
	}
}

func (s *valkey) ping(other *valkey) {
	other.receiveFrom(s)
	s.receiveFrom(other)
}

// broadcast tells all servers to which there is a link.
func (s *valkey) broadcast() {
	for _, m := range slices.Clone(s.view.known) {
		if other := s.peerAt(m.ip); m != s.view.self && m.connected && other != nil && !other.stopped() {
			other.receiveFrom(s)
		}
	}
}

// receiveFrom handles what another server says of itself, and of one that it knows.
func (s *valkey) receiveFrom(from *valkey) {
	w, v, says := s.pod.world, s.view, from.view.self
	m := v.find(says.id)
	if m == nil {
		return
	}
	v.epoch = max(v.epoch, from.view.epoch)
	changed := m.follows != says.follows || m.slots != says.slots
	m.ip, m.heard, m.follows, m.shard = says.ip, w.now, says.follows, says.shard
	switch next := v.find(says.follows); {
	case says.follows == "":
		m.epoch = max(m.epoch, says.epoch)
		if changed {
			s.applyClaim(m, says.slots)
			s.sendUpdate(from, m)
		}
		if s.master && v.self.epoch == m.epoch && v.self.id < m.id {
			v.epoch++
			v.self.epoch = v.epoch
		}
	case next != nil && next != v.self && v.self.follows == m.id:
		s.followMember(next)
		fallthrough
	default:
		m.slots, m.unclaimed = slot.Set{}, slot.Set{}
	}
	s.connectToMaster()
	about := from.view.known[w.rng.IntN(len(from.view.known))]
	if v.find(about.id) == nil && !about.handshake && !from.failed(about) && v.banned[about.id] < w.now {
		v.known = append(v.known, &member{id: about.id, ip: about.ip, shard: about.id, heard: w.now})
	}
	for _, id := range slices.Sorted(maps.Keys(from.view.banned)) {
		if gone := v.find(id); !w.redis && from.view.banned[id] > w.now && gone != nil && gone != v.self && gone != v.master() {
			v.drop(gone)
			v.banned[id] = from.view.banned[id]
		}
	}
}

// applyClaim gives a master the slots that it claims, except those of an owner whose epoch is not earlier.
func (s *valkey) applyClaim(m *member, claimed slot.Set) {
	w, v := s.pod.world, s.view
	own, won := v.master(), claimed
	for _, owner := range v.known {
		if owner != m && owner.epoch >= m.epoch {
			won = won.Without(owner.slots.Without(owner.unclaimed))
		}
	}
	var lost slot.Set
	if own != nil && own != m {
		lost = own.slots.And(won)
	}
	v.assign(won, m)
	m.unclaimed = m.slots.Without(claimed)
	if own == nil || own == m {
		return
	}
	succeeds := m.shard == v.self.shard && (lost != slot.Set{} || claimed == slot.Set{} && own.epoch < m.epoch)
	if w.redis {
		succeeds = lost != slot.Set{} && lost == claimed
	}
	switch {
	case succeeds && own.slots == slot.Set{}:
		w.trace(s.pod, "the cluster makes the server a replica of %s", m.id)
		s.followMember(m)
	case own == v.self && lost != slot.Set{}:
		w.trace(s.pod, "loses slots %s to %s in epoch %d", lost, m.id, m.epoch)
		s.deleteKeys(lost)
	}
}

// sendUpdate tells a master that another one has some of its slots, in a later epoch.
func (s *valkey) sendUpdate(other *valkey, sender *member) {
	for _, owner := range s.view.known {
		m := other.view.find(owner.id)
		if m != nil && m != other.view.self && owner.epoch > max(sender.epoch, m.epoch) && owner.slots.Without(owner.unclaimed).And(other.view.self.slots) != (slot.Set{}) {
			m.follows, m.epoch = "", owner.epoch
			other.applyClaim(m, owner.slots)
			return
		}
	}
}
