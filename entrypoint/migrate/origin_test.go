package migrate

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

func TestOrigin(t *testing.T) {
	for text, slots := range map[string]int{"old:6379": slot.Count, "[fd00::1]:6379 (slots 0-9 20)": 11} {
		require.Equal(t, text, ParseOrigin(text).String())
		require.Equal(t, slots, ParseOrigin(text).Slots.Len())
	}
}

func TestCutOff(t *testing.T) {
	for flags, want := range map[string]bool{"master": false, "master,fail?": true} {
		view, err := cluster.ParseView("aa :1@2 myself,master - 0 0 1 connected 0\nbb :1@2 master,fail - 0 0 2 connected 1\ncc :1@2 " + flags + " - 0 0 3 connected 2")
		require.NoError(t, err)
		require.Equal(t, want, cutOff(view))
	}
}

func TestMasterOfAPart(t *testing.T) {
	const nodes = "aa 10.0.0.1:6379@16379 myself,slave bb 0 0 1 connected\n" +
		"bb 10.0.0.2:6379@16379 master - 0 0 1 connected 100-199\n" +
		"cc 10.0.0.3:6379@16379 master - 0 0 2 connected\n" +
		"dd 10.0.0.4:6379@16379 master,fail - 0 0 3 connected 0-99 200-"
	find := func(last string, p Part) (string, string) {
		view, err := cluster.ParseView(nodes + last)
		require.NoError(t, err)
		master, problem := p.masterIn(view)
		return master.ID, problem
	}
	for shard, want := range []string{"dd", "bb"} {
		id, problem := find("16383", Part{shard, 2})
		require.Empty(t, problem)
		require.Equal(t, want, id)
	}
	_, problem := find("16383", Part{0, 3})
	require.Contains(t, problem, "its cluster has 2 masters with slots, and externalMaster.shards is 3")
	_, problem = find("16000", Part{0, 2})
	require.Equal(t, "383 slots of its cluster have no master", problem)
}
