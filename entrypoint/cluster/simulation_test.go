package cluster_test

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// simulation runs a release whose pods restart at random, with new addresses and perhaps without
// their files. Reports and gossip are late. The number of shards that are to have slots changes, and pods
// hear of that at different times.
type simulation struct {
	*world
	shards int
	m      *model
	away   map[*pod]time.Duration // until when
	kept   slot.Set               // slots whose keys somebody has
	log    strings.Builder
}

const (
	trouble = 15 * time.Second
	calm    = 30 * time.Second
)

func simulate(seed uint64, distort func(*cluster.Node)) (*simulation, error) {
	random := rand.New(rand.NewPCG(seed, 0))
	s := &simulation{m: &model{random: random, stopped: map[string]time.Duration{}}, away: map[*pod]time.Duration{}}
	s.world = newWorld(func(format string, args ...any) { fmt.Fprintf(&s.log, format+"\n", args...) })
	s.late = func() bool { return random.IntN(3) == 0 }
	s.distort = distort
	for _, name := range names(1+random.IntN(3), 2) {
		p := &pod{name: name, port: 6379, heard: map[string]report{}}
		s.start(p, nil)
		s.pods = append(s.pods, p)
	}
	s.shards = len(s.pods) / 2
	s.expect(s.shards)
	s.m.copies = func(replica, master *fake) bool {
		return slices.ContainsFunc(s.pods, func(p *pod) bool {
			elected, ok := s.elected[cluster.Shard(p.name)]
			return p.server == replica && ok && s.pod(elected).server == master
		})
	}
	return s, s.settle(trouble + calm)
}

// settle waits until no pod is away, and the cluster is as it should be.
func (s *simulation) settle(until time.Duration) error {
	for {
		if err := s.step(); err != nil {
			return err
		}
		late := func(p *pod) bool { return p.shards != s.shards }
		if s.now < trouble || len(s.away) > 0 || slices.ContainsFunc(s.pods, late) {
			continue
		}
		err := s.whole()
		if err == nil && !s.balanced() {
			err = errors.New("the shards have other numbers of slots than they should")
		}
		if err == nil || s.now > until {
			return err
		}
	}
}

func (s *simulation) start(p *pod, files *fake) {
	server := s.m.start(p.name, files)
	p.server, p.ip = server, server.ip
}

func (s *simulation) step() error {
	s.m.tick()
	s.now = s.m.now
	for _, p := range s.pods {
		if until, ok := s.away[p]; ok && s.now >= until {
			delete(s.away, p)
			s.start(p, p.server.(*fake))
		}
	}
	if s.now < trouble && s.m.random.IntN(10) == 0 {
		s.disturb(s.pods[s.m.random.IntN(len(s.pods))])
	}
	if s.now < trouble && s.m.random.IntN(30) == 0 {
		s.shards = 1 + s.m.random.IntN(len(s.pods)/2)
	}
	if len(s.away) == 0 {
		s.elect()
	}
	for _, p := range s.pods {
		if s.away[p] == 0 && s.m.random.IntN(3) == 0 {
			if err := s.poll(p); err != nil {
				return err
			}
			s.act(p)
			s.give(p)
		}
		if s.m.random.IntN(10) == 0 {
			p.shards = s.shards
		}
	}
	return s.use()
}

// give moves some of the slots that a server has to give away, with their keys.
func (s *simulation) give(p *pod) {
	move, _ := cluster.NextMove(p.name, p.expected, s.nodes(p), p.view)
	slots, to := move.Slots, move.To
	if slots.Len() == 0 {
		return
	}
	i := slices.IndexFunc(s.m.servers, func(o *fake) bool { return o.id == to.ID })
	if i < 0 || s.m.servers[i].self.follows != "" {
		return // replicas refuse slots
	}
	part := slots.Part(0, 1+s.m.random.IntN(slots.Len()))
	s.world.log("%6d ms %s gives %s to %s", s.now.Milliseconds(), p.name, part, to.Pod)
	for _, other := range s.pods {
		if other != p && cluster.Shard(other.name) == cluster.Shard(p.name) {
			copied := other.server.(*fake) // it may be stopped: then its files are outdated
			copied.keys = copied.keys.Without(part)
		}
	}
	p.server.(*fake).give(part, s.m.servers[i])
}

// disturb stops a pod's server, or hands its shard over to it.
func (s *simulation) disturb(p *pod) {
	shard, server := cluster.Shard(p.name), p.server.(*fake)
	switch {
	case s.away[p] > 0:
	case s.m.random.IntN(3) == 0:
		if master, ok := s.elected[shard]; ok && s.away[s.pod(master)] == 0 && server.keys == s.pod(master).server.(*fake).keys {
			s.world.log("%6d ms handover to %s", s.now.Milliseconds(), p.name)
			s.elected[shard] = p.name
		}
	default:
		s.m.stop(server)
		s.away[p] = s.now + time.Duration(s.m.random.IntN(5000))*time.Millisecond
		loses := s.m.random.IntN(2) == 0
		s.world.log("%6d ms %s stops, loses its files: %v", s.now.Milliseconds(), p.name, loses)
		if loses {
			p.server = &fake{model: s.m}
			if s.elected[shard] == p.name {
				delete(s.elected, shard)
			}
			s.kept = s.held()
		}
	}
}

// use lets clients write to every master, and checks that no keys are lost.
func (s *simulation) use() error {
	for _, p := range s.pods {
		if server := p.server.(*fake); s.elected[cluster.Shard(p.name)] == p.name && s.away[p] == 0 && server.self.follows == "" {
			server.keys = server.keys.Or(server.self.slots)
		}
	}
	held := s.held()
	if lost := s.kept.Without(held); lost != (slot.Set{}) {
		return fmt.Errorf("%d ms: lost the keys of slots %s", s.now.Milliseconds(), lost)
	}
	s.kept = held
	return nil
}

func (s *simulation) held() slot.Set {
	held := s.m.saved
	for _, p := range s.pods {
		held = held.Or(p.server.(*fake).keys)
	}
	return held
}

var (
	first = flag.Uint64("first", 0, "the first schedule to simulate")
	seeds = flag.Uint64("seeds", 500, "how many schedules to simulate")
)

func TestSimulation(t *testing.T) {
	for seed := *first; seed < *first+*seeds; seed++ {
		s, err := simulate(seed, func(*cluster.Node) {})
		if err != nil {
			t.Log(s.log.String())
		}
		require.NoError(t, err, "seed %d", seed)
	}
}

// The last shard is removed before it has moved its slots. They wait for its return, and all pods say so. Only
// the shard itself may take them again, perhaps without its files.
func TestShardIsRemovedTooEarly(t *testing.T) {
	tried := 0
	for seed := range *seeds / 5 {
		s, err := simulate(seed, func(*cluster.Node) {})
		require.NoError(t, err, "seed %d", seed)
		all, stay, gone := s.pods, s.pods[:len(s.pods)-2], s.pods[len(s.pods)-2:]
		lost := s.pod(s.elected[cluster.Shard(gone[0].name)]).server.(*fake).self.slots
		if len(stay) == 0 || lost == (slot.Set{}) {
			continue
		}
		tried++
		fail := func(err error) {
			t.Helper()
			if err != nil {
				t.Log(s.log.String())
			}
			require.NoError(t, err, "seed %d", seed)
		}
		for _, p := range gone {
			s.m.stop(p.server.(*fake))
			if seed%2 == 0 {
				p.server = &fake{model: s.m}
			}
		}
		s.pods, s.shards = stay, len(stay)/2
		s.expect(s.shards)
		s.kept = s.held()
		for end := s.now + calm; s.now < end; {
			fail(s.step())
		}
		for _, p := range stay {
			require.Equal(t, slot.All().Without(lost), s.reports[p.name].Owned, "seed %d", seed)
			require.Contains(t, s.reports[p.name].Abandoned(p.expected), fmt.Sprintf("%d slots", lost.Len()), "seed %d", seed)
		}

		s.pods, s.shards = all, len(all)/2
		s.expect(s.shards)
		s.kept = s.held()
		for _, p := range gone {
			s.start(p, p.server.(*fake))
		}
		fail(s.settle(s.now + calm))
		for _, p := range all {
			require.Empty(t, s.reports[p.name].Abandoned(p.expected), "seed %d", seed)
		}
	}
	require.NotZero(t, tried)
}

// A simulation that finds nothing proves nothing.
func TestSimulationFindsMistakes(t *testing.T) {
	for name, mistake := range map[string]struct {
		first   uint64 // the first seed, so that a rare mistake is found soon
		distort func(*cluster.Node)
	}{
		"an old address is believed":        {0, func(n *cluster.Node) { n.Age = 0 }},
		"slots that have an owner are free": {0, func(n *cluster.Node) { n.Owned = slot.Set{} }},
		"an owner whose report is late is lost": {0, func(n *cluster.Node) {
			n.Lost, n.Owned = map[string]slot.Set{cluster.Shard(n.Pod): n.Owned}, slot.Set{}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(1000) {
				if _, err := simulate(mistake.first+seed, mistake.distort); err != nil {
					t.Logf("seed %d: %v", mistake.first+seed, err)
					return
				}
			}
			t.Error("not found")
		})
	}
}
