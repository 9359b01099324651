package mastership

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCheckSwitchover(t *testing.T) {
	tests := []struct {
		name    string
		to      string
		b       func(*State)
		want    string
		refusal string
		final   bool
	}{
		{name: "a replica", to: "c", want: "c"},
		{name: "the master", to: "a", want: "a"},
		{name: "the best", want: "b"},
		{name: "the best in sync", b: func(s *State) { s.InSync = false }, want: "c"},
		{name: "a stranger", to: "x", refusal: "x is not a replica of a", final: true},
		{name: "not in sync", to: "b", b: func(s *State) { s.InSync = false }, refusal: "b is not in sync"},
		{name: "told to stop", to: "b", b: func(s *State) { s.Leaving = true }, refusal: "b was told to stop", final: true},
		{name: "its disk fails", to: "b", b: func(s *State) { s.Reserve = true }, refusal: "only if no other pod can be", final: true},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			now := 2 * LeaseTime
			m := leader(now)
			if answer := promise(m, "b", now, 100); tt.b != nil {
				tt.b(&answer.State)
				m.Step(now, answer)
			}
			got := m.CheckSwitchover(tt.to)
			require.Equal(t, tt.want, got.To)
			require.Contains(t, got.Refusal, tt.refusal)
			require.Equal(t, tt.final, got.Final)
		})
	}
}

// An operator may choose the pod that is master already, before mastership moves back.
func TestAChosenMasterStays(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	m.config.Home, m.config.Failback = "b", 2
	m.Step(now+1, Order{HandoverTo: "a", Once: true, Switchover: true})
	m.Step(now+10, Tick{})
	require.Equal(t, StateMaster, m.Status().State)
	m.Step(now+11, Stop{Deadline: forever})
	require.Equal(t, StateHandover, m.Status().State)
}
