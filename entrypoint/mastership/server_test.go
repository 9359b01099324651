package mastership

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// What a pod reports about its data after a change of its server.
func TestKnowsItsData(t *testing.T) {
	good := Server{Process: 1, State: Up, Since: 1, History: "h", Offset: 100}
	restarted := Server{Process: 2, State: Up, Since: 1, History: "h", Offset: 100}
	lost := Server{Process: 2, State: Up, Since: 2, History: "h", Offset: 40}
	other := Server{Process: 2, State: Up, Since: 2, History: "x", Offset: 900}
	renamed := Server{Process: 2, State: Up, Since: 2, History: "i", Before: "h", Offset: 100}
	broken := Server{Process: 1, State: Up, Since: 1, History: "h", Offset: 100, Syncing: true}
	tests := []struct {
		name   string
		server Server
		want   Position
		intact bool
	}{
		{"nothing happened", good, Position{term(1, "a"), 100}, true},
		{"it restarted with everything", restarted, Position{term(1, "a"), 100}, true},
		{"it restarted with an old snapshot", lost, Position{term(1, "a"), 40}, false},
		{"it restarted with a snapshot of another history", other, Position{Term{}, 900}, false},
		{"it restarted with a history that went on from its own", renamed, Position{term(1, "a"), 100}, false},
		{"a full sync dropped its data and broke off", broken, Position{}, false},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			now := 2 * LeaseTime
			m := voter(now)
			tt.server.Asked = now
			m.Step(now, &tt.server)
			require.Equal(t, tt.want, m.state().Position)
			require.Equal(t, tt.intact, m.state().Intact)
		})
	}
}

// A master comes back with an earlier copy of its volume, made while it had no replica. By the record on that volume, no
// other pod has more data.
func TestComesBackWithACopyOfItsVolume(t *testing.T) {
	now := 2 * LeaseTime
	m := New(Config{Pod: "a", Home: "a"}, Record{
		ID: 1, Promised: term(1, "a"), Synced: term(1, "a"), History: "h", Process: 1,
		Members: listOf(map[string]string{"a": "vd", "b": "d"}),
	}, 0)
	m.Step(0, Pods{{Name: "a", Expected: true, Volume: true}, {Name: "b", Expected: true}})
	own := Server{Asked: now, Process: 2, State: Up, Since: 1, History: "h", Offset: 100}
	m.Step(now, &own)
	require.True(t, m.state().Intact)
	more := State{ID: 1, Position: Position{term(1, "a"), 300}, Intact: true}
	for range 100 {
		now += retryInterval
		m.Step(now, &Message{Kind: PreVote, From: "b", To: "a", State: more})
	}
	require.False(t, m.state().Intact)
	require.NotEqual(t, master, m.role)
	own.Asked = now
	m.Step(now, &own)
	m.Step(now, &Message{Kind: VoteRequest, From: "b", To: "a", Term: term(2, "b"), State: more, Members: m.record.Members})
	require.Equal(t, term(2, "b"), m.record.Promised)
}

// All pods restart at once, and know only how far their files reached at their last polls. The last master has the most. If a
// pod that did not restart has more, the master's file is an earlier copy, or its disk was too slow.
func TestAfterARestartOfAllPods(t *testing.T) {
	now := 2 * LeaseTime
	restarted := State{ID: 1, Position: Position{term(1, "a"), 300}}
	running := restarted
	running.Intact = true
	for _, tt := range []struct {
		name, pod string
		logged    bool
		peer      State
		first     bool
	}{
		{"the last master", "a", true, restarted, true},
		{"its file is incomplete", "a", false, restarted, false},
		{"a replica", "b", true, restarted, false},
		{"a replica still runs", "a", true, running, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			m := New(Config{Pod: tt.pod, Failover: true}, Record{ID: 1, Members: three, Synced: term(1, "a"), History: "h", Process: 1}, 0)
			m.Step(now, &Server{Asked: now, Process: 2, State: Up, Since: 2, Logged: tt.logged, History: "h", Offset: 100})
			require.False(t, m.state().Intact)
			require.Equal(t, tt.first, m.state().compare(tt.peer) > 0)
			require.Equal(t, tt.first, tt.peer.compare(m.state()) < 0)
			m.detectOldVolume(tt.peer)
			require.Equal(t, tt.first, m.state().Complete)
		})
	}
}

// A replica is in sync with a new master when it has everything that the master started with, not when its link is
// up.
func TestCatchesUp(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	beat := Message{
		Kind: Heartbeat, From: "a", To: "b", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Members: three,
		Lease: Lease{Join: true, History: "i", Offset: 150},
	}
	m.Step(now, &beat)
	link := Server{Asked: now, Process: 1, State: Up, Since: 1, Source: "a", LinkUp: true, History: "i", Offset: 120}
	m.Step(now, &link)
	require.False(t, m.state().InSync)
	require.Equal(t, term(1, "a"), m.state().Position.Term)
	link.Offset = 150
	m.Step(now, &link)
	require.True(t, m.state().InSync)
	require.Equal(t, term(2, "a"), m.state().Position.Term)
}

// A pod that was removed from the list and added again while it did not listen misses writes.
func TestMissesWhatWasWrittenWithoutIt(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	again := listOf(map[string]string{"a": "vd", "b": "vd", "c": "vd"})
	again.Number = 3
	again.Pods[1].Joined = 2
	m.Step(now, &Message{Kind: PreVote, From: "c", To: "b", Members: again})
	require.False(t, m.state().Intact)
}

// A full sync makes up for losses only if it began after them, though the pod may hear of both at once.
func TestAFullSyncMakesUpForEarlierLosses(t *testing.T) {
	for _, after := range []bool{false, true} {
		now := 2 * LeaseTime
		m := voter(now)
		m.record.Stream = Stream{term(1, "a"), "h", 100}
		synced := Server{Asked: now + 2, Process: 1, State: Up, Since: 1, Source: "a", Resynced: now, History: "h", Offset: 100}
		if after {
			synced.Resynced++
		}
		m.recordLoss(now)
		m.Step(now+2, &synced)
		require.Equal(t, after, m.state().Intact)
	}
}

// The first full sync of a new server may be over before the second poll.
func TestANewServerSyncsAtOnce(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.record.Stream = Stream{term(1, "a"), "h", 100}
	m.Step(now+1, &Server{Asked: now, Process: 2, State: Up, Since: 2, Empty: true, History: "new"})
	require.False(t, m.state().Intact)
	m.Step(now+3, &Server{Asked: now + 2, Process: 2, State: Up, Since: 2, Source: "a", Resynced: now + 1, History: "h", Offset: 100})
	require.True(t, m.state().Intact)
}

// A pod whose master falls silent detaches its server.
func TestLeavesASilentMaster(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, &Message{Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), At: 1, Members: three, Lease: Lease{Join: true}})
	link := Server{Asked: now, Process: 1, State: Up, Since: 1, Source: "a", LinkUp: true, History: "h", Offset: 100}
	require.Equal(t, Replica, m.Step(now, &link).Want.Role)
	require.Equal(t, Detached, m.Step(now+LeaseTime, Tick{}).Want.Role)
}

// A disk that stalls now and then would otherwise keep a new replica from ever getting the data.
func TestSyncsWhileItsMasterHangs(t *testing.T) {
	for _, syncing := range []bool{true, false} {
		now := 2 * LeaseTime
		m := voter(now)
		m.Step(now, &Message{
			Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), At: 1, Members: three, Lease: Lease{Join: true, Hung: true},
		})
		out := m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Source: "a", Syncing: syncing, History: "h", Offset: 100})
		require.Equal(t, syncing, out.Want.Role == Replica)
	}
}

// A master's history gets another id with its first replica. If the master dies before it told of
// that, the replica still has everything.
// Another id after that means that the same pod has become master again.
func TestSyncedBeforeTheMasterToldOfItsHistory(t *testing.T) {
	for _, alone := range []bool{true, false} {
		now := 2 * LeaseTime
		m := New(Config{Pod: "b", Failover: true}, Record{ID: 1, Members: three, Process: 1}, 0)
		m.Step(now, &Message{
			Kind: Heartbeat, From: "a", To: "b", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Members: three,
			Lease: Lease{Join: true, History: "promoted", Offset: 1, Alone: alone},
		})
		synced := Server{Asked: now, Process: 1, State: Up, Since: 1, Source: "a", Resynced: now - 1, History: "first replica", Offset: 90}
		m.Step(now, &synced)
		require.Empty(t, m.position().Term, "it may have been in an earlier term")
		synced.Resynced = now
		m.Step(now, &synced)
		require.Equal(t, alone, m.position() == Position{term(2, "a"), 90})
		require.Equal(t, alone, m.state().Intact)
	}
}

// The same holds if the pod has given the master up, and detached its server, before a poll shows the end of the full sync.
func TestSyncedJustBeforeTheMasterFailed(t *testing.T) {
	now := 2 * LeaseTime
	m := New(Config{Pod: "b", Failover: true}, Record{ID: 1, Members: three, Process: 1}, 0)
	m.Step(now, &Message{
		Kind: Heartbeat, From: "a", To: "b", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Members: three,
		Lease: Lease{Join: true, History: "promoted", Offset: 1, Alone: true},
	})
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Source: "a", Syncing: true})
	m.Step(now+LeaseTime, Tick{})
	require.Empty(t, m.Status().Leader)
	m.Step(now+LeaseTime, &Server{Asked: now + LeaseTime, Process: 1, State: Up, Since: 1, Resynced: now, History: "first replica", Offset: 90})
	require.Equal(t, Position{term(2, "a"), 90}, m.position())
}

// A master may restart before its record has the new id. If its data had no position then, an outdated replica would be elected.
func TestRestartsBeforeItSavedItsNewHistory(t *testing.T) {
	now := 2 * LeaseTime
	for _, pod := range []string{"a", "b"} {
		m := New(Config{Pod: pod, Failover: true}, Record{ID: 1, Promised: term(2, "a"), Members: three, Synced: term(2, "a"), History: "promoted", Process: 1}, 0)
		m.Step(now, &Server{Asked: now, Process: 2, State: Up, Since: 2, Logged: true, History: "first replica", Offset: 90})
		require.Equal(t, pod == "a", m.position() == Position{term(2, "a"), 90}, "a replica may have copied any history")
	}
}

// A master may hear that its first replica is in sync before it sees the new id itself. Until then it has to tell the
// other replicas that its id will change.
func TestTellsThatItsHistoryGetsAnotherID(t *testing.T) {
	now := 2 * LeaseTime
	m, replicas := elected(three, now)
	poll(m, now, 100)
	alone := func(e Effects) bool { return answers(e, Heartbeat)[0].Lease.Alone }
	follows(m, "b", now, 100)
	require.True(t, alone(m.Step(now+HeartbeatInterval, Tick{})))
	poll(m, now+HeartbeatInterval, 100, replicas...)
	require.False(t, alone(m.Step(now+2*HeartbeatInterval, Tick{})))
}

// A full sync from a pod's later mastership says nothing about its earlier one.
func TestSyncsFromALaterMastershipOfTheSamePod(t *testing.T) {
	now := 2 * LeaseTime
	m := New(Config{Pod: "b", Failover: true}, Record{
		ID: 1, Promised: term(2, "b"), Members: three, Synced: term(2, "b"), History: "own", Stream: Stream{term(1, "a"), "first", 1}, Process: 1,
	}, 0)
	m.aloneSince = 1
	own := Server{Asked: now, Process: 1, State: Up, Since: 1, Source: "a", History: "own", Offset: 100}
	m.Step(now, &own)
	own.Resynced, own.History = now-1, "third"
	m.Step(now, &own)
	require.Empty(t, m.position().Term)
	require.False(t, m.state().Intact)
}

// Without a master, a hung server may hold the only copy of the latest writes. It must not be
// killed because its disk stalls for a few seconds.
func TestWaitsForAHungServerBeforeItIsKilled(t *testing.T) {
	now := 20 * time.Second // without a master
	m := voter(now)
	hung := Server{Asked: now, Process: 1, State: Hung, Since: 1}
	require.False(t, m.Step(now, &hung).Kill)
	require.False(t, m.Step(now+hangTimeout-1, Tick{}).Kill)
	require.True(t, m.Step(now+hangTimeout, Tick{}).Kill)
}

// A handover may end when its pod is master again, in a later term. What it found does not hold any more.
func TestALateHandoverIsForgotten(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	m.leading.handover = handover{to: "b", running: true}
	m.Step(now, HandoverEnded{Term: Term{}, Done: true})
	require.Equal(t, StateHandover, m.Status().State)
	m.Step(now, HandoverEnded{Term: m.Record().Promised, Done: true})
	require.Equal(t, Detached, m.want().Role)
}

// A server that is stopped during a full sync may save an empty data set with the old replication offset.
func TestEmptyFileHasNoPosition(t *testing.T) {
	now := 2 * LeaseTime
	for _, empty := range []bool{false, true} {
		m := New(Config{Pod: "b", Failover: true}, Record{ID: 1, Members: three, Synced: term(1, "a"), History: "h", Process: 1}, 0)
		m.Step(now, &Server{Asked: now, Process: 2, State: Up, Since: 2, History: "h", Offset: 100, Empty: empty})
		require.Equal(t, empty, m.position() == Position{})
	}
}
