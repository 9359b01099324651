package mastership

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Mastership leaves a pod whose disk fails for one whose disk works, and does not go back before it works again.
func TestLeavesADiskThatFails(t *testing.T) {
	tests := []struct {
		name  string
		fails string // the pods whose disks fail
		home  string
		want  string
	}{
		{"none", "", "a", ""},
		{"the master's", "a", "a", "b"},
		{"the master's and a replica's", "ab", "a", "c"},
		{"all", "abc", "a", ""},
		{"the home pod's, which is not master", "b", "b", ""},
		{"none, and another pod is home", "", "b", "b"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			now := 2 * LeaseTime
			m := leader(now)
			m.config.Home, m.config.Failback = tt.home, 1
			fails := func(pod string) bool { return strings.Contains(tt.fails, pod) }
			m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Master: true, History: "i", Offset: 100, Replicas: []string{"b", "c"}, Reserve: fails("a")})
			for _, pod := range []string{"b", "c"} {
				answer := promise(m, pod, now, 100)
				answer.State.Reserve = fails(pod)
				m.Step(now, answer)
			}
			m.now = now + 2
			require.Equal(t, tt.want, m.handoverTarget())
			require.Equal(t, fails("a"), m.state().Reserve)
		})
	}
}
