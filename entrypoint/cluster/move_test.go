package cluster

import (
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// wants makes the release expect so many shards.
func (s *scene) wants(shards int) {
	s.expected = s.expected[:2*shards]
	for i := range s.nodes {
		s.nodes[i].Shards = shards
	}
}

func TestNextMove(t *testing.T) {
	grown := append(even[:3:3], "")
	tests := []struct {
		name   string
		parts  []string
		change func(*scene)
		to     string
		slots  string
	}{
		{"all have the same", even, func(s *scene) {}, "", ""},
		{"a shard was added", grown, func(s *scene) {}, "a-3-0", "9558-10922"},
		{"the first has given its part", []string{"0-4095", "5462-10922", "10923-16383", "4096-5461"}, func(s *scene) {}, "a-3-0", "9558-10922"},
		{"a shard is to go", []string{"0-5461", "5462-10922", "10923-16383"}, func(s *scene) { s.wants(1) }, "a-0-0", "5462-10922"},
		{"the shard to go has two heirs", []string{"0-5461", "10923-16383", "5462-10922"}, func(s *scene) {
			s.self = "a-2-0"
			s.member("a-1-0").Self, s.member("a-2-0").Self = false, true
			s.wants(2)
		}, "a-0-0", "8193-10922"},
		{"the shard to go has given everything", []string{"0-5461", "", "5462-16383"}, func(s *scene) { s.wants(1) }, "", ""},
		{"the master isn't elected", grown, func(s *scene) { s.node("a-1-0").Master = false }, "", ""},
		{"a replica of the new shard isn't in sync", grown, func(s *scene) { s.node("a-3-1").Ready = false }, "", ""},
		{"the master has no lease", grown, func(s *scene) { s.node("a-1-0").Ready = false }, "", ""},
		{"a pod of the new shard has to stop", grown, func(s *scene) { s.node("a-3-0").Leaving = true }, "", ""},
		{"the server of the new shard refuses all keys yet", grown, func(s *scene) { s.node("a-3-0").Joining = true }, "", ""},
		{"its replica does not reach a master", grown, func(s *scene) { s.node("a-1-1").Lost = map[string]slot.Set{"a-2": slot.All()} }, "", ""},
		{"a replica elsewhere isn't in sync", grown, func(s *scene) { s.node("a-2-1").Ready = false }, "a-3-0", "9558-10922"},
		{"the master that it replaced has not heard of that", grown, func(s *scene) { s.node("a-1-1").Slots = slots(t, "5462-10922") }, "", ""},
		{"a pod is away", grown, func(s *scene) { s.node("a-2-1").Age = time.Minute }, "", ""},
		{"a pod expects fewer shards", grown, func(s *scene) { s.node("a-2-1").Shards = 3 }, "", ""},
		{"slots have no owner", []string{"0-5000", "5462-10922", "10923-16383", ""}, func(s *scene) {}, "", ""},
		{"an owner has failed", grown, func(s *scene) { s.member("a-2-0").Failed = true }, "", ""},
		{"a slot is half moved", even, func(s *scene) { s.migrating = map[int]string{5000: "a-0-0", 6000: "a-0-0"} }, "a-0-0", "6000"},
		{"a slot was half moved to a server that was replaced", grown, func(s *scene) { s.migrating = map[int]string{6000: "0003"} }, "a-3-0", "6000"},
		{"a slot was half moved by a server that was replaced", grown, func(s *scene) { s.node("a-3-0").Importing = slots(t, "6000 12000") }, "a-3-0", "6000"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			s := newScene(t, tt.parts...)
			tt.change(s)
			move, _ := NextMove(s.self, s.expected, s.nodes, s.view())
			require.Equal(t, tt.to, move.To.ID)
			require.Equal(t, tt.slots, move.Slots.String())
		})
	}
}

func TestLostTarget(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*scene)
		lost   bool
	}{
		"all is well":             {func(*scene) {}, false},
		"it is busy":              {func(s *scene) { s.node("a-2-0").Age = time.Minute }, false},
		"it has no lease":         {func(s *scene) { s.node("a-2-0").Ready = false }, true},
		"another pod was elected": {func(s *scene) { s.node("a-2-0").Age, s.node("a-2-1").Master = time.Minute, true }, true},
	} {
		s := newScene(t, even...)
		move := Move{To: *s.node("a-2-0")}
		tt.change(s)
		require.Equal(t, tt.lost, move.LostTarget(s.nodes), name)
	}
}

// Whoever gives first, and however far it gets, no slot moves that doesn't have to.
func TestMovesAreFew(t *testing.T) {
	for seed := range uint64(500) {
		random := rand.New(rand.NewPCG(seed, 0))
		have := make([]int, 2+random.IntN(6))
		for range slot.Count {
			have[random.IntN(len(have))]++
		}
		wanted := 1 + random.IntN(len(have))
		order, surplus, total := make([]string, len(have)), map[string]int{}, 0
		for i := range have {
			order[i] = strconv.Itoa(i)
			surplus[order[i]] = have[i]
			if i < wanted {
				surplus[order[i]] -= share(i, wanted)
			}
			total += max(0, surplus[order[i]])
		}
		pairs := map[string]bool{}
		for moved := 0; moved < total; {
			from := order[random.IntN(len(have))]
			to, n := nextTransfer(order, surplus, from)
			if n == 0 {
				continue
			}
			pairs[from+" "+to] = true
			n = 1 + random.IntN(n) // interrupted
			surplus[from] -= n
			surplus[to] += n
			moved += n
		}
		for shard := range surplus {
			require.Zero(t, surplus[shard], "seed %d", seed)
		}
		require.Less(t, len(pairs), len(have), "seed %d: moves between too many pairs", seed)
	}
}
