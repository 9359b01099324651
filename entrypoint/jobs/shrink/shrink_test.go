package shrink

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
)

// states is a release with a master for each shard, which has these slots.
func states(t *testing.T, parts ...string) (all []cluster.ShrinkStatus) {
	for i, part := range parts {
		n := cluster.Node{Pod: fmt.Sprintf("a-%d-0", i), Master: true}
		require.NoError(t, n.Slots.UnmarshalText([]byte(part)))
		all = append(all, cluster.ShrinkStatus{Node: n, Shard: i, Memory: cluster.Memory{Used: 60 << 20, Keys: 50 << 20}})
	}
	return all
}

func TestShrink(t *testing.T) {
	const patience = time.Minute
	quarters := []string{"0-4095", "4096-8191", "8192-12287", "12288-16383"}
	s := Progress{Shards: 3, Timeout: patience}
	update := func(now time.Duration, left int, states []cluster.ShrinkStatus) error {
		t.Helper()
		got, err := s.update(now, states)
		require.Equal(t, left, got)
		return err
	}
	require.NoError(t, update(time.Hour, 4096, states(t, quarters...)), "the time counts from the first call")
	require.NoError(t, update(time.Hour+patience, 4096, states(t, quarters...)))
	stuck := states(t, "0-4095 12288-13000", "4096-8191", "8192-12287", "13001-16383")
	require.NoError(t, update(time.Hour+patience+1, 3383, stuck), "some have moved")
	stuck[3].Moving = true
	require.NoError(t, update(time.Hour+3*patience, 3383, stuck), "others are on their way")
	stuck[3].Moving, stuck[3].Obstacle, stuck[0].Obstacle = false, "a-1 has no master", "of no interest"
	require.NoError(t, update(time.Hour+4*patience, 3383, stuck))
	require.EqualError(t, update(time.Hour+4*patience+1, 3383, stuck), "3383 slots of the removed shards have not moved for 1m0s: a-1 has no master")
	require.ErrorContains(t, update(time.Hour+5*patience, 3383, stuck[:3]), "their shards report no master")
	require.False(t, s.done(stuck))
	shrunk := states(t, "0-8191", "8192-12287", "12288-16383", "")
	require.True(t, s.done(shrunk))
	shrunk[0].Shards = 4
	require.False(t, s.done(shrunk), "a master has not got the order")
	require.True(t, (&Progress{Shards: 4}).done(shrunk[:3]), "the fourth shard has never started")
}

// A shard that the pods' list doesn't have any more goes as well.
func TestShrinkAfterTheListChanged(t *testing.T) {
	all := states(t, "0-8191", "8192-12287", "12288-16000", "16001-16383")
	all[3].Shard = -1
	left, err := (&Progress{Shards: 3, Timeout: time.Minute}).update(0, all)
	require.NoError(t, err)
	require.Equal(t, 383, left)
}

func TestShrinkNeedsMemory(t *testing.T) {
	parts := []string{"0-4095", "4096-8191", "8192-12287", "12288-16383"}
	// 200 MiB of keys in three shards, and 10 MiB besides.
	for limit, problem := range map[int64]string{0: "", 77 << 20: "", 76 << 20: "a-1-0 would need 76 MiB of memory, and may use 76: raise its limit, or keep more shards"} {
		all := states(t, parts...)
		all[1].Memory.Limit = limit
		all[3].Memory.Limit = 1
		_, err := (&Progress{Shards: 3, Timeout: time.Minute}).update(0, all)
		if problem == "" {
			require.NoError(t, err, limit)
		} else {
			require.EqualError(t, err, problem)
		}
	}
}
