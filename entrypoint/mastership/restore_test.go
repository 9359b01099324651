package mastership

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A release that begins with a backup never goes on empty. One that has data, or had a master whose
// data is empty now, takes no backup.
func TestRestore(t *testing.T) {
	emptied := Record{ID: 1, Promised: term(1, "a"), Synced: term(1, "a"), History: "h", Process: 1, Members: Members{Version: Version{Term: term(1, "a")}}}
	for _, tt := range []struct {
		name   string
		record Record
		empty  bool
		peer   State
		want   string
	}{
		{"a new release", Record{}, true, State{ID: 2}, "restores"},
		{"the data is there", Record{}, false, State{ID: 2}, "begins"},
		{"the data was deleted by clients", emptied, true, State{ID: 2}, "begins"},
		{"another pod may have data", Record{}, true, State{ID: 2, Loading: true}, "waits"},
		{"another pod has data", Record{}, true, State{ID: 2, Position: Position{Offset: 1}}, "waits"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			m := prompt{New(Config{Pod: "a", ID: 7, Home: "a", Failover: true, Restore: true}, tt.record, 0)}
			m.Step(0, Pods{{Name: "a", Expected: true, Presence: Exists}, {Name: "b", Expected: true, Presence: Exists}})
			got := "waits"
			for now := 2 * LeaseTime; now < 4*LeaseTime && got == "waits"; now += 50 * time.Millisecond {
				m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Empty: tt.empty})
				m.Step(now, &Message{Kind: PreVote, From: "b", To: "a", State: tt.peer})
				out := m.Step(now, &Message{Kind: Vote, From: "b", To: "a", Term: m.record.Promised, Echo: now, Granted: true, State: tt.peer})
				if out.Restore {
					got = "restores"
				} else if m.role == master {
					got = "begins"
				}
			}
			require.Equal(t, tt.want, got)
		})
	}
}

// While the master loads the backup, its server is restarted and serves nobody. If the pod dies meanwhile, the next
// master restores it again.
func TestMasterRestores(t *testing.T) {
	config := Config{Pod: "a", ID: 7, Home: "a", Failover: true, Restore: true}
	m := prompt{New(config, Record{}, 0)}
	now := 2 * LeaseTime
	m.Step(now, Pods{{Name: "a", Expected: true, Presence: Exists}})
	poll := func(process uint64, state ServerState, empty bool) Effects {
		now += 10 * time.Millisecond
		return m.Step(now, &Server{Asked: now, Process: process, State: state, Since: process, History: "h", Empty: empty})
	}
	waits := func(out Effects) {
		t.Helper()
		require.True(t, out.Restore)
		require.Equal(t, Want{Role: Detached, MinReplicas: Fenced}, out.Want)
		require.Equal(t, StateWaiting, m.Status().State)
		require.Empty(t, m.Status().Leader)
	}
	waits(poll(1, Up, true))
	waits(poll(0, Down, true))
	waits(poll(2, Loading, true))
	waits(poll(2, Up, false))

	again := prompt{New(config, m.Record(), now)}
	now += 2 * LeaseTime
	again.Step(now, Pods{{Name: "a", Expected: true, Presence: Exists}})
	require.True(t, again.Step(now, &Server{Asked: now, Process: 3, State: Up, Since: 3, History: "i", Empty: true}).Restore)

	out := m.Step(now, Order{Restored: true})
	require.False(t, out.Restore)
	require.Equal(t, Master, out.Want.Role)
	require.Equal(t, "a", m.Status().Leader)
	require.True(t, m.state().Intact)
}
