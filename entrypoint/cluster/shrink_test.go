package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

func TestMissing(t *testing.T) {
	nodes := newScene(t, even...).nodes
	require.Equal(t, 0, Missing([]string{"a-0", "a-1", "a-2"}, nodes))
	require.Equal(t, slots(t, even[1]).Len(), Missing([]string{"a-0", "a-2"}, nodes))
	nodes[0].Age = time.Minute
	require.Equal(t, slots(t, even[0]).Len(), Missing([]string{"a-0", "a-1", "a-2"}, nodes), "nobody knows what has become of them")
	require.Equal(t, slot.Count, Missing(nil, nodes))
}

// An operator adds a shard, and removes it before it has any slots. They may be on their way there.
func TestShrunk(t *testing.T) {
	stay := []string{"a-0", "a-1", "a-2"}
	s := newScene(t, append(even[:3:3], "")...)
	require.False(t, Shrunk(3, stay, s.nodes), "the masters still expect four shards")
	s.wants(3)
	require.True(t, Shrunk(3, stay, s.nodes))
	s.node("a-1-0").Exporting = true
	require.False(t, Shrunk(3, stay, s.nodes))
}
