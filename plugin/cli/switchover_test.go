package cli

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/plugin/ours"
	"github.com/helm-valkey/helm-valkey/plugin/status"
)

func TestSwitchoverPod(t *testing.T) {
	one := []*status.Pod{{Name: "m-0", Down: "Pending"}, {Name: "r-0", Stopping: "3s"}, {Name: "r-1"}, {Name: "s-0", Component: ours.Sentinel}}
	shards := []*status.Pod{{Name: "a-0", Group: "a"}, {Name: "b-0", Group: "b"}}
	tests := []struct {
		name     string
		pods     []*status.Pod
		to       string
		want, or string
	}{
		{"any pod that runs", one, "", "r-1", ""},
		{"only a pod that stops", one[:2], "", "r-0", ""},
		{"only a Sentinel", one[3:], "", "", "no pod with data runs"},
		{"it hibernates", nil, "r-1", "", "no pod with data runs"},
		{"a pod that doesn't run", one, "m-0", "", "m-0 doesn't run: Pending"},
		{"a typo", one, "r1", "", `no pod "r1". It has: m-0, r-0, r-1`},
		{"a pod of a shard", shards, "b-0", "b-0", ""},
		{"no pod of a shard", shards, "", "", "Name the pod"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			pod, err := switchoverPod(tt.pods, tt.to)
			if tt.or != "" {
				require.ErrorContains(t, err, tt.or)
				return
			}
			require.NoError(t, err)
			require.Equal(t, tt.want, pod.Name)
		})
	}
}
