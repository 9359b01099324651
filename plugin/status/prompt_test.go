package status

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPromptPod(t *testing.T) {
	r := healthy(t)
	chosen := func(name string) string {
		p, err := r.PromptPod(name)
		if err != nil {
			return err.Error()
		}
		return p.Name
	}
	require.Equal(t, "hv-master-0", chosen(""))
	require.Equal(t, "hv-replica-1", chosen("hv-replica-1"))
	require.Contains(t, chosen("PING"), "put -- before it")
	replica := r.Pods[1].Server
	replica.State, replica.Leader, replica.Term = "master", "hv-replica-0", 2
	require.Equal(t, "hv-replica-0", chosen(""), "the old master has not noticed yet")
	r.Pods[0].Server, replica.State = nil, "fenced"
	require.Contains(t, chosen(""), "no master")
	r.Pods[2].Fullname = "other"
	require.Contains(t, chosen(""), "several copies")
}
