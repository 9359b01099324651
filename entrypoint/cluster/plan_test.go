package cluster

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

func slots(t *testing.T, text string) slot.Set {
	t.Helper()
	var s slot.Set
	require.NoError(t, s.UnmarshalText([]byte(text)))
	return s
}

// scene is a cluster of three shards with two pods each, as the first pod of the second shard
// sees it. All is well, unless a test changes it. The server of pod a-1-0 has the id "a-1-0".
type scene struct {
	self      string
	expected  []string
	nodes     []Node
	members   []Member
	migrating map[int]string
}

func newScene(t *testing.T, parts ...string) *scene {
	s := &scene{self: "a-1-0"}
	for i := range len(parts) {
		master, replica := fmt.Sprintf("a-%d-0", i), fmt.Sprintf("a-%d-1", i)
		s.add(len(parts), master, "", slots(t, parts[i]))
		s.add(len(parts), replica, master, slot.Set{})
	}
	s.known()
	return s
}

func (s *scene) add(shards int, pod, follows string, owns slot.Set) {
	ip := fmt.Sprintf("10.0.0.%d", len(s.nodes)+1)
	s.expected = append(s.expected, pod)
	s.nodes = append(s.nodes, Node{
		Pod: pod, ID: pod, IP: ip, Port: 1, Bus: 2, Shards: shards, Ready: true,
		Master: follows == "", Follows: follows, Slots: owns,
	})
	s.members = append(s.members, Member{
		ID: pod, IP: ip, Bus: 2, Self: pod == s.self, Connected: true, Replica: follows != "", Follows: follows, Slots: owns,
	})
}

// known makes each view show the same owners.
func (s *scene) known() {
	var owned slot.Set
	lost := map[string]slot.Set{}
	for _, m := range s.members {
		if m.Failed {
			lost[Shard(m.ID)] = lost[Shard(m.ID)].Or(m.Slots)
		} else {
			owned = owned.Or(m.Slots)
		}
	}
	for i := range s.nodes {
		s.nodes[i].Owned, s.nodes[i].Lost = owned, lost
	}
}

func (s *scene) node(pod string) *Node {
	return &s.nodes[slices.IndexFunc(s.nodes, func(n Node) bool { return n.Pod == pod })]
}

func (s *scene) member(id string) *Member {
	return &s.members[slices.IndexFunc(s.members, func(m Member) bool { return m.ID == id })]
}

// replace gives a pod a new and empty server with the id "new". Its old one has failed.
func (s *scene) replace(pod string) {
	old := s.member(pod)
	s.node(pod).ID, s.node(pod).Slots, s.node(pod).Follows = "new "+pod, slot.Set{}, ""
	fresh := *old
	fresh.ID, fresh.Slots, fresh.Follows, fresh.Replica = "new "+pod, slot.Set{}, "", false
	old.Self, old.Connected, old.Failed = false, false, true
	s.members = append(s.members, fresh)
	s.known()
}

// tookOver lets a master be the successor of a pod that is silent now. No view shows an owner of that pod's slots.
func (s *scene) tookOver(pod, from string) {
	old := s.node(from)
	old.Master, old.Slots, old.Age = true, s.node(pod).Slots, 5*time.Second
	s.node(pod).Slots, s.member(pod).Slots = slot.Set{}, slot.Set{}
	s.known()
}

func (s *scene) view() View { return View{Members: s.members, Migrating: s.migrating} }

func (s *scene) plan() string {
	var lines []string
	for _, command := range Plan(s.self, s.expected, s.nodes, s.view()) {
		lines = append(lines, strings.TrimPrefix(strings.Join(command, " "), "CLUSTER "))
	}
	return strings.Join(lines, "; ")
}

var (
	even    = []string{"0-5461", "5462-10922", "10923-16383"}
	nothing = []string{"", "", ""}
)

func TestPlan(t *testing.T) {
	const claim = "BUMPEPOCH; ADDSLOTSRANGE 5462 10922"
	tests := []struct {
		name   string
		parts  []string
		change func(*scene)
		want   string
	}{
		{"all is well", even, func(s *scene) {}, ""},

		{"a server is new", even, func(s *scene) { s.members = s.members[:5] }, "MEET 10.0.0.6 1 2"},
		{"a server has another address", even, func(s *scene) { s.node("a-2-1").IP = "10.0.0.9" }, "MEET 10.0.0.9 1 2"},
		{"an IPv6 address is written in another way", even, func(s *scene) {
			s.node("a-2-1").IP, s.member("a-2-1").IP = "fd00::1", "fd00:0::1"
		}, ""},
		{"a server isn't connected", even, func(s *scene) { s.member("a-2-1").Connected = false }, ""},
		{"an introduction is under way", even, func(s *scene) {
			*s.member("a-2-1") = Member{ID: "?", IP: "10.0.0.6", Bus: 2, Handshake: true}
		}, ""},
		{"all servers are new", even, func(s *scene) { s.members = s.members[2:3] },
			"MEET 10.0.0.1 1 2; MEET 10.0.0.2 1 2; MEET 10.0.0.4 1 2; MEET 10.0.0.5 1 2"},
		{"all servers are new, and introductions are under way", even, func(s *scene) {
			begun := Member{ID: "?", IP: "10.0.0.1", Bus: 2, Handshake: true}
			s.members = []Member{s.members[2], begun, begun, begun}
		}, "MEET 10.0.0.2 1 2"},
		{"an address may belong to another cluster by now", even, func(s *scene) {
			s.node("a-2-1").IP, s.node("a-2-1").Age = "10.0.0.9", 4*time.Second
		}, ""},

		{"a replica has a new server", even, func(s *scene) { s.replace("a-2-1") }, "FORGET a-2-1"},
		{"a pod was deleted", even, func(s *scene) {
			s.member("a-2-1").Failed = true
			s.nodes, s.expected = s.nodes[:5], s.expected[:5]
		}, "FORGET a-2-1"},
		{"a pod is away", even, func(s *scene) {
			s.member("a-2-1").Failed = true
			s.nodes = s.nodes[:5]
		}, ""},
		{"one pod is away, and another has a new server", even, func(s *scene) {
			s.replace("a-2-1")
			s.node("a-0-1").Age = time.Minute
		}, ""},
		{"a replica still follows the old server", even, func(s *scene) {
			s.replace("a-2-0")
			s.member("a-2-0").Slots = slot.Set{}
		}, ""},
		{"the view still shows the old server as owner", even, func(s *scene) {
			s.replace("a-2-0")
			s.member("a-2-1").Follows, s.node("a-2-1").Follows = "new a-2-0", "new a-2-0"
			s.node("a-2-0").Slots = s.member("a-2-0").Slots
		}, "FORGET a-2-0"},
		{"the old server owns slots", even, func(s *scene) {
			s.replace("a-2-0")
			s.member("a-2-1").Follows, s.node("a-2-1").Follows = "new a-2-0", "new a-2-0"
		}, ""},
		{"the old server owns slots that only others know", even, func(s *scene) {
			s.replace("a-2-0")
			s.member("a-2-0").Slots = slot.Set{}
			s.member("a-2-1").Follows, s.node("a-2-1").Follows = "new a-2-0", "new a-2-0"
		}, ""},

		{"it took over before it knew its master's slots", even, func(s *scene) { s.tookOver("a-1-0", "a-1-1") }, claim},
		{"another shard's master did", []string{"0-5461", "", "5462-16383"}, func(s *scene) { s.tookOver("a-2-0", "a-2-1") }, ""},

		{"its master has moved slots to a server that it does not hear", even, func(s *scene) { s.node("a-1-0").Outdated = slots(t, "7-9") }, "DELSLOTSRANGE 7 9"},

		{"first start", nothing, func(s *scene) {}, claim},
		{"first start, others were faster", []string{"0-5461", "", "10923-16383"}, func(s *scene) {}, claim},
		{"first start, a view shows slots before their owner reports them", []string{"0-5461", "", ""}, func(s *scene) { s.node("a-0-0").Slots = slot.Set{} }, ""},
		{"first start, a pod is reported twice", nothing, func(s *scene) {
			old := *s.node("a-2-0")
			old.ID, old.Age = "old", time.Second
			s.nodes = append(s.nodes, old)
		}, claim},
		{"first start, as a replica", nothing, func(s *scene) { s.self = "a-1-1"; s.member("a-1-0").Self, s.member("a-1-1").Self = false, true }, ""},
		{"first start, replicas are late", nothing, func(s *scene) { s.node("a-2-1").Age, s.node("a-0-1").Age = time.Minute, time.Minute }, claim},
		{"first start, a shard has no master", nothing, func(s *scene) { s.node("a-2-0").Master = false }, ""},
		{"first start, a shard changes its master", nothing, func(s *scene) { s.node("a-2-1").Master = true }, ""},
		{"first start, not elected yet", nothing, func(s *scene) { s.node("a-1-0").Master = false }, ""},
		{"first start, another pod expects more shards", nothing, func(s *scene) { s.node("a-2-1").Shards = 4 }, ""},
		{"first start, another view has an owner", nothing, func(s *scene) { s.node("a-2-1").Owned = slot.All() }, ""},
		{"a server has claimed the slots of the keys it was started with", []string{"", "5470 7000", ""}, func(s *scene) {},
			"BUMPEPOCH; ADDSLOTSRANGE 5462 5469 5471 6999 7001 10922"},
		{"somebody has removed slots", []string{"0-5461", "5462-9999", "10923-16383"}, func(s *scene) {}, "BUMPEPOCH; ADDSLOTSRANGE 10000 10922"},

		{"the shard has lost everything", even, func(s *scene) { s.replace("a-1-0"); s.replace("a-1-1") },
			"DELSLOTSRANGE 5462 10922; " + claim},
		{"the earlier master still serves the slots", even, func(s *scene) {
			s.node("a-1-1").Slots, s.member("a-1-1").Slots = s.node("a-1-0").Slots, s.node("a-1-0").Slots
			s.node("a-1-0").Slots, s.member("a-1-0").Slots = slot.Set{}, slot.Set{}
		}, "DELSLOTSRANGE 5462 10922; " + claim},
		{"the earlier master's report is old", even, func(s *scene) { s.node("a-1-1").Slots = slots(t, "5462-10922") }, ""},
		{"the replica may have the data", even, func(s *scene) { s.replace("a-1-0") }, ""},
		{"all shards have lost everything", even, func(s *scene) {
			for _, n := range s.nodes {
				s.replace(n.Pod)
			}
		}, "DELSLOTSRANGE 5462 10922; " + claim},
		{"the lost master had got more slots than the new one knows", even, func(s *scene) {
			s.replace("a-1-1")
			s.node("a-1-0").Slots, s.member("a-1-0").Slots = slots(t, "5462-9999"), slots(t, "5462-9999")
			s.member("a-1-1").Slots = slots(t, "10000-10922")
			s.known()
		}, "DELSLOTSRANGE 10000 10922; BUMPEPOCH; ADDSLOTSRANGE 10000 10922"},
		{"only another view shows that the lost master had the slots", []string{"0-5461", "5462-9999", "10923-16383"}, func(s *scene) {
			s.node("a-2-1").Lost = map[string]slot.Set{"a-1": slots(t, "10000-10922")}
		}, "BUMPEPOCH; ADDSLOTSRANGE 10000 10922"},
		{"views name two lost masters, and this shard is the first", []string{"0-5461", "5462-9999", "10923-16383"}, func(s *scene) {
			s.node("a-0-0").Lost = map[string]slot.Set{"a-1": slots(t, "10000-10922")}
			s.node("a-2-1").Lost = map[string]slot.Set{"a-2": slots(t, "10000-10922")}
		}, "BUMPEPOCH; ADDSLOTSRANGE 10000 10922"},
		{"views name two lost masters, and another shard is the first", []string{"0-5461", "5462-9999", "10923-16383"}, func(s *scene) {
			s.node("a-0-0").Lost = map[string]slot.Set{"a-1": slots(t, "10000-10922")}
			s.node("a-2-1").Lost = map[string]slot.Set{"a-0": slots(t, "10000-10922")}
		}, ""},
		{"views name two lost masters, and the shard of one was removed", []string{"0-5461", "5462-9999", "10923-16383"}, func(s *scene) {
			s.node("a-0-0").Lost = map[string]slot.Set{"a-1": slots(t, "10000-10922")}
			s.node("a-2-1").Lost = map[string]slot.Set{"a-3": slots(t, "10000-10922")}
		}, ""},
		{"an unknown server has the slots", even, func(s *scene) {
			s.replace("a-1-0")
			s.replace("a-1-1")
			s.member("a-1-0").Failed = false
			s.known()
		}, ""},
		{"the owner is a shard that was removed", []string{"0-5461", "5462-10000", "10923-16383", "10001-10922"}, func(s *scene) {
			s.member("a-3-0").Failed, s.member("a-3-1").Failed = true, true
			s.nodes, s.expected = s.nodes[:6], s.expected[:6]
			for i := range s.nodes {
				s.nodes[i].Shards = 3
			}
		}, ""},
		{"a slot has moved, and another is half moved", even, func(s *scene) {
			s.migrating = map[int]string{5000: "a-0-0", 6000: "a-0-0"}
		}, "SETSLOT 5000 STABLE"},
		{"the server was replaced after the report", nothing, func(s *scene) { s.member("a-1-0").ID = "new" }, ""},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			s := newScene(t, tt.parts...)
			tt.change(s)
			require.Equal(t, tt.want, s.plan())
		})
	}
}

func TestShard(t *testing.T) {
	require.Equal(t, "a-shard-1", Shard("a-shard-1-12"))
	require.Equal(t, "a-shard-1", Shard("a-shard-1-0.a-headless.ns.svc.cluster.local"))
	require.Equal(t, []string{"a-0", "a-10", "a-1"}, Shards([]string{"a-0-0", "a-0-1", "a-10-0", "a-1-0", "a-1-1"}))
}
