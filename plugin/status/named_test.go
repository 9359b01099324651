package status

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestByName(t *testing.T) {
	for names, want := range map[string][]string{
		"a-replica-10 a-sentinel-0 10.0.0.1 a-replica-9 a-master-0": {"a-master-0 master a", "10.0.0.1 replica a", "a-replica-9 replica a", "a-replica-10 replica a", "a-sentinel-0 sentinel a"},
		"a-master-shard-10-0 a-master-shard-0-1":                    {"a-master-shard-0-1 cluster a-master-shard-0", "a-master-shard-10-0 cluster a-master-shard-10"},
		"a-shard-1-0 a-master-0 a-shard-0-0":                        {"a-shard-0-0 cluster a", "a-master-0 master a", "a-shard-1-0 cluster a-shard-1"},
	} {
		var pods []*Pod
		for name := range strings.FieldsSeq(names) {
			pods = append(pods, &Pod{Name: name})
		}
		var got []string
		for _, p := range ByName(pods) {
			got = append(got, p.Name+" "+p.Component+" "+p.Group)
		}
		require.Equal(t, want, got)
	}
}
