package mastership

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// leader is pod a, master of three, whose server is at offset 100 with both replicas in sync.
func leader(now time.Duration) prompt { return leaderOf(three, now) }

func leaderOf(members Members, now time.Duration) prompt {
	m, replicas := elected(members, now)
	poll(m, now, 100, replicas...)
	for _, e := range members.Pods[1:] {
		if e.Data {
			follows(m, e.Pod, now, 100)
		} else {
			witnesses(m, e.Pod, now)
		}
	}
	return m
}

// elected returns pod a, elected by all others, before any of them answered a heartbeat.
func elected(members Members, now time.Duration) (m prompt, replicas []string) {
	m = prompt{New(Config{Pod: "a", Failover: true}, Record{ID: 1, Promised: term(1, "a"), Members: members, Synced: term(1, "a"), History: "h", Process: 1}, 0)}
	all := Pods{}
	for _, e := range members.Pods {
		all = append(all, Pod{Name: e.Pod, Witness: !e.Data, Expected: true})
		if e.Data && e.Pod != "a" {
			replicas = append(replicas, e.Pod)
		}
	}
	asked := now - 1 // it won a moment later
	m.Step(asked, all)
	m.Step(asked, &Server{Asked: asked, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
	for _, e := range members.Pods[1:] {
		m.Step(asked, &Message{Kind: PreVote, From: e.Pod, To: "a", State: State{ID: 1, Intact: e.Data, Witness: !e.Data}})
	}
	for _, e := range members.Pods[1:] {
		m.Step(now, &Message{Kind: Vote, From: e.Pod, To: "a", Term: term(2, "a"), Echo: asked, Granted: true, State: State{ID: 1, Intact: e.Data, Witness: !e.Data}})
	}
	return m, replicas
}

func witnesses(m prompt, pod string, now time.Duration) Effects {
	return m.Step(now, &Message{
		Kind: Answer, From: pod, To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Echo: now,
		Members: Members{Version: m.Record().Members.Version}, State: State{ID: 1, Witness: true},
	})
}

func poll(m prompt, now time.Duration, offset int64, replicas ...string) Effects {
	return m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Master: true, History: "i", Offset: offset, Replicas: replicas})
}

func follows(m prompt, pod string, now time.Duration, offset int64) Effects {
	return m.Step(now, promise(m, pod, now, offset))
}

// promise is the answer of a replica in sync that has the current list.
func promise(m prompt, pod string, now time.Duration, offset int64) *Message {
	return &Message{
		Kind: Answer, From: pod, To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Echo: now,
		Members: Members{Version: m.Record().Members.Version},
		State:   State{ID: 1, Intact: true, InSync: true, Position: Position{term(2, "a"), offset}},
	}
}

func pods(m prompt) (names string) {
	for _, member := range m.Status().Members {
		names += member.Pod
	}
	return names
}

// A silent member is removed once its server is disconnected and another replica has all that
// there was after that.
func TestRemovesASilentMember(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	require.Equal(t, StateMaster, m.Status().State)

	now += removeAfter
	follows(m, "b", now, 150)
	require.Equal(t, []string{"c"}, poll(m, now+1, 200, "b", "c").Disconnect)
	require.Equal(t, "abc", pods(m), "c may still confirm a write")
	poll(m, now+2, 210, "b")
	require.Equal(t, "abc", pods(m), "b does not have everything yet")
	follows(m, "b", now+3, 210)
	require.Equal(t, "ab", pods(m))

	now += removeAfter
	poll(m, now+4, 220, "b")
	poll(m, now+5, 220)
	require.Equal(t, "ab", pods(m), "the last change is not stored yet")
}

// Without failover a silent pod may be the only one beside the master that has a write.
func TestFixedMasterKeepsItsLastReplicas(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	m.config.Failover = false
	pass := func(answer ...string) {
		for end := now + removeAfter + 4*fastHeartbeat; now < end; now += fastHeartbeat {
			poll(m, now, 100, answer...)
			for _, pod := range answer {
				follows(m, pod, now, 100)
			}
		}
	}
	pass("b", "c") // they lose their votes
	pass()
	require.Equal(t, "abc", pods(m))
	pass("b")
	require.Equal(t, "ab", pods(m))
}

// Without failover a replica that lost its volume copies the data again, even if another one never comes back.
func TestFixedMasterTakesBackAnEmptyReplica(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	m.config.Failover = false
	for range 4 { // they lose their votes
		now += fastHeartbeat
		poll(m, now, 100, "b", "c")
		follows(m, "b", now, 100)
		follows(m, "c", now, 100)
	}
	now += removeAfter
	for range 4 {
		now += fastHeartbeat
		poll(m, now, 100)
		empty := promise(m, "b", now, 0)
		empty.State = State{ID: 2}
		m.Step(now, empty)
	}
	members := m.Record().Members
	require.Positive(t, members.index("b", 2))
}

// After the handover the master votes for its successor, but not for a pod with an older list.
func TestKeepsASuccessorThatFallsSilent(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	m.leading.handover = handover{to: "c", running: true}
	now += removeAfter
	follows(m, "b", now, 150)
	poll(m, now+1, 200, "b", "c")
	poll(m, now+2, 210, "b")
	follows(m, "b", now+3, 210)
	require.Equal(t, "abc", pods(m))
}

// Without the lease a master leaves the list as it is: another may have been elected.
func TestKeepsTheListWithoutTheLease(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	now += LeaseTime
	out := poll(m, now, 200)
	require.Equal(t, StateFenced, m.Status().State)
	require.True(t, out.Want.Frozen, "the server did not confirm the fence")
	require.Equal(t, Fenced, out.Want.MinReplicas)
	m.Step(now+1, Tick{})
	require.Equal(t, "abc", pods(m))
}

// A server has a tenth of a second to confirm that it refuses writes: otherwise it is stopped, and what
// only it has may be lost. Four lost heartbeats are no reason for that.
func TestFencesBeforeTheLeaseEnds(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	out := m.Step(now+4*HeartbeatInterval+fastHeartbeat, Tick{})
	require.Less(t, out.Want.MinReplicas, Fenced)
	out = m.Step(m.leading.lease-100*time.Millisecond, Tick{})
	require.Equal(t, Fenced, out.Want.MinReplicas)
	require.False(t, out.Want.Frozen)
}

// While most pods are silent the list stays as it is: any of them may end that.
func TestKeepsTheListWhileMostAreSilent(t *testing.T) {
	now := 2 * LeaseTime
	m := leaderOf(five, now)
	now += removeAfter
	follows(m, "b", now, 200)
	poll(m, now+1, 200, "b", "c", "d", "e")
	poll(m, now+2, 200, "b")
	follows(m, "b", now+3, 200)
	require.Equal(t, "abcde", pods(m))
}

// A server that hangs is killed only if the others reported afterwards that they don't need it.
func TestReplacesAHungServer(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	out := m.Step(now+1, &Server{Asked: now, Process: 1, State: Hung})
	require.False(t, out.Kill, "what they said before may not be true any more")
	beat := answers(out, Heartbeat)[0]
	require.True(t, beat.Lease.Poll)

	answer := Message{
		Kind: Answer, From: "b", To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 2, Echo: beat.At,
		Members: Members{Version: m.Record().Members.Version}, State: State{ID: 1, Intact: true, InSync: true, Position: Position{term(2, "a"), 100}},
	}
	require.False(t, m.Step(now+2, &answer).Kill, "b has not polled its server since")
	answer.State.Polled = beat.At
	require.False(t, m.Step(now+3, &answer).Kill, "a confirmed write may be on c alone")
	answer.From = "c"
	require.True(t, m.Step(now+4, &answer).Kill)
}

// A server that wakes may begin a full sync, and its replica then drops its data. So what the
// replica holds counts only once it is detached.
func TestReplacesAHungServerOnceItsReplicaIsDetached(t *testing.T) {
	now := 2 * LeaseTime
	a, _ := elected(witness, now)
	b := voter(now)
	poll(a, now, 100)
	now += fastHeartbeat
	beat := answers(a.Step(now, Tick{}), Heartbeat)[0]
	answer := answers(b.Step(now, &beat), Answer)[0]
	beat = answers(a.Step(now, &answer), Heartbeat)[0]
	require.Equal(t, Replica, b.Step(now, &beat).Want.Role)

	now += HeartbeatInterval
	beat = answers(a.Step(now, &Server{Asked: now, Process: 1, State: Hung}), Heartbeat)[0]
	b.Step(now, &beat)
	connecting := Server{Asked: now, Process: 1, State: Up, Since: 1, Source: "a", History: "h", Offset: 100}
	answer = answers(b.Step(now, &connecting), Answer)[0]
	require.False(t, a.Step(now, &answer).Kill)
	detached := connecting
	detached.Source = ""
	answer = answers(b.Step(now, &detached), Answer)[0]
	require.True(t, a.Step(now, &answer).Kill)
}

// The lease counts from when the heartbeat was sent: the promise always ends later.
func TestLeaseCountsFromTheHeartbeat(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	sent := now + HeartbeatInterval
	for _, pod := range []string{"b", "c"} {
		m.Step(sent+100*time.Millisecond, &Message{
			Kind: Answer, From: pod, To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Echo: sent, State: State{ID: 1, Intact: true, InSync: true},
		})
	}
	require.Equal(t, sent+LeaseTime-Drift, m.Target().Until)
	beat := answers(m.Step(sent+HeartbeatInterval, Tick{}), Heartbeat)[0]
	require.Equal(t, m.Target().Until, sent+100*time.Millisecond+beat.Lease.Left, "that of another endpoint counts from its answer")
}

// Mastership and candidacy end with the server's process: the next one may be empty.
func TestEndsWithItsServer(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	out := m.Step(now+1, &Server{Asked: now, State: Down})
	require.Equal(t, Detached, out.Want.Role)
	require.Len(t, answers(out, PreVote), 2, "so that the others need not wait")

	m = voter(now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
	m.Step(now, &Message{Kind: PreVote, From: "c", To: "b", State: State{ID: 1, Intact: true}})
	require.Equal(t, StateWaiting, m.Status().State, "a may hold more")
	m.Step(now+preVoteWait, Tick{})
	require.Equal(t, StateCandidate, m.Status().State)
	m.Step(now+preVoteWait+1, &Server{Asked: now, State: Down})
	require.Equal(t, StateWaiting, m.Status().State)
}

// A pod may have more data although it was removed from the members. It gets one chance to become a candidate.
func TestMakesWayForMoreData(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}, {Name: "d", Expected: true}})
	hear := func(pod string, offset int64) {
		m.Step(now, &Message{Kind: PreVote, From: pod, To: "b", State: State{ID: 1, Intact: true, Position: Position{term(1, "a"), offset}}})
	}
	pass := func(wait time.Duration, from ...string) {
		for end := now + wait; now < end; now += retryInterval / 2 {
			m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
			for _, pod := range from {
				hear(pod, map[string]int64{"c": 100, "d": 200}[pod])
			}
		}
	}
	pass(preVoteWait+retryInterval, "c")
	require.Equal(t, StateCandidate, m.Status().State)
	hear("d", 200)
	require.Equal(t, StateWaiting, m.Status().State)
	pass(yieldFor/2, "c", "d")
	require.Equal(t, StateWaiting, m.Status().State)
	pass(yieldFor, "c", "d")
	require.Equal(t, StateCandidate, m.Status().State)
}

// WAIT counts every replica: a new pod replicates once most voters know it as a member.
func TestNewPodWaitsForTheList(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	term := term(2, "a")
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}, {Name: "d", Expected: true}})
	answer := Message{Kind: Answer, From: "d", To: "a", Term: term, Promised: term, At: 1, Echo: now, State: State{ID: 4}}
	joins := func(e Effects) bool {
		for _, beat := range answers(e, Heartbeat) {
			if beat.To == "d" {
				return beat.Lease.Join
			}
		}
		t.Fatal("no heartbeat to d")
		return false
	}
	require.False(t, joins(m.Step(now, &answer)))
	require.Equal(t, "abcd", pods(m))
	require.False(t, joins(m.Step(now+fastHeartbeat, Tick{})))
	follows(m, "b", now+1, 100)
	follows(m, "c", now+1, 100)
	require.True(t, joins(m.Step(now+HeartbeatInterval, Tick{})))
}

// A master that restarts goes by the list that is on its disk. Until it has the new one, writes are
// confirmed by the rules of the old one.
func TestListCountsOnceItIsOnDisk(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}, {Name: "d", Expected: true}})
	out := m.Machine.Step(now, &Message{Kind: Answer, From: "d", To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Echo: now, State: State{ID: 4}})
	require.True(t, out.Save)
	for _, pod := range []string{"b", "c"} {
		m.Machine.Step(now+1, promise(m, pod, now+1, 100))
	}
	require.False(t, m.stored())
	m.Machine.Step(now+2, Saved{})
	require.True(t, m.stored())
}

// All witnesses may be lost at once: the other pod with data has promised to elect nobody.
func TestGoesOnWithoutWitnesses(t *testing.T) {
	now := 2 * LeaseTime
	m := leaderOf(listOf(map[string]string{"a": "vd", "b": "vd", "w": "v", "x": "v", "y": "v"}), now)
	require.Equal(t, "abwxy", pods(m))
	for end := now + 2*LeaseTime; now < end; now += HeartbeatInterval {
		poll(m, now, 100, "b")
		follows(m, "b", now, 100)
		require.Greater(t, m.Target().Until, now)
	}
	require.Equal(t, "ab", pods(m))
	now += removeAfter
	poll(m, now, 100, "b")
	poll(m, now+1, 100)
	require.Equal(t, "a", pods(m), "and then b as well")
	m.Step(now+2, Tick{})
	require.Equal(t, forever, m.Target().Until)
}

// … also if they are lost one shortly after another.
func TestGoesOnWhileWitnessesAreLost(t *testing.T) {
	now := 2 * LeaseTime
	m := leaderOf(listOf(map[string]string{"a": "vd", "b": "vd", "w": "v", "x": "v", "y": "v"}), now)
	lost := map[string]time.Duration{"w": now, "x": now + HeartbeatInterval, "y": now + HeartbeatInterval}
	for end := now + 3*LeaseTime; now < end; now += fastHeartbeat {
		poll(m, now, 100, "b")
		follows(m, "b", now, 100)
		for pod, at := range lost {
			if now <= at {
				witnesses(m, pod, now)
			}
		}
		require.Greater(t, m.Target().Until, now)
	}
	require.Equal(t, "ab", pods(m))
}

// Witnesses are masters of other shards, and each would wait for the others.
func TestLeavesBeforeWitnesses(t *testing.T) {
	now := 2 * LeaseTime
	m := leaderOf(listOf(map[string]string{"a": "vd", "b": "vd", "w": "v"}), now)
	m.Step(now, Stop{Deadline: now + time.Hour})
	m.Step(now, Pods{{Name: "a", Expected: true, Presence: Absent}, {Name: "b", Expected: true, Presence: Absent}, {Name: "w", Witness: true, Expected: true, Presence: Absent}})
	now += uninstalled
	follows(m, "b", now, 100)
	require.False(t, witnesses(m, "w", now).Exit, "the replica is still there")
	now += removeAfter
	require.True(t, witnesses(m, "w", now).Exit)
}

// Subscribers get messages from the former master until it has replicated their move. So a new master does not let it go before.
func TestFormerMasterReplicatesBeforeItLeaves(t *testing.T) {
	for name, tt := range map[string]struct {
		after  time.Duration
		inSync bool
		want   string
	}{
		"right after the election":  {0, true, "abc"},
		"it does not replicate yet": {subscribersMove, false, "abc"},
		"it has replicated":         {subscribersMove, true, "ac"},
		"it never replicates":       {syncBeforeLeaving, false, "ac"},
	} {
		t.Run(name, func(t *testing.T) {
			now := 2 * LeaseTime
			m := leader(now)
			for end := now + tt.after; now <= end; now += fastHeartbeat {
				follows(m, "c", now, 100)
				leaves := promise(m, "b", now, 100)
				leaves.State.Leaving, leaves.State.InSync = true, tt.inSync
				m.Step(now, leaves)
				poll(m, now, 100, "c")
			}
			require.Equal(t, tt.want, pods(m))
		})
	}
}

// Without persistence, such a snapshot would bring the data back after a restart, but only if it was finished in time.
func TestPodWithoutPeersOrdersNoSnapshot(t *testing.T) {
	now := 2 * LeaseTime
	m := leaderOf(listOf(map[string]string{"a": "vd"}), now)
	out := m.Step(now, Stop{Deadline: now + time.Hour})
	require.True(t, out.Exit)
	require.False(t, out.Snapshot)
}

// A pod that joins one that is alone, and is lost before it knows, is removed again.
func TestGoesOnWithoutTheOneThatJustJoined(t *testing.T) {
	now := 2 * LeaseTime
	m := leaderOf(listOf(map[string]string{"a": "vd"}), now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}})
	m.Step(now, &Message{Kind: Answer, From: "b", To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Echo: now, State: State{ID: 1}})
	require.Equal(t, "ab", pods(m))
	now += removeAfter
	poll(m, now, 100)
	poll(m, now+1, 100)
	require.Equal(t, "a", pods(m))
}

// Elections rely on a second replica for each write only once the writes before have one, too.
func TestMoreReplicasConfirm(t *testing.T) {
	now := 2 * LeaseTime
	m := leaderOf(five, now)
	require.Equal(t, 2, m.Target().Acks)
	answer := func(offset int64) {
		poll(m, now, 200, "b", "c", "d", "e")
		for _, pod := range []string{"b", "c", "d", "e"} {
			follows(m, pod, now, offset)
		}
	}
	for end := now + 2*LeaseTime; now < end; now += HeartbeatInterval {
		answer(100)
		require.Zero(t, m.Record().Members.Confirm, "no other has everything yet")
	}
	answer(200)
	require.Equal(t, 2, m.Record().Members.Confirm)
}

// Until most voters know the list of a new master, another pod may be elected that goes by the list before,
// or by a change of it that only that pod knows. Meanwhile one more replica has to confirm a write.
func TestOneMoreConfirmsUntilTheListIsKnown(t *testing.T) {
	for _, id := range []uint64{1, 9} { // a pod that lost its record is another member
		now := 2 * LeaseTime
		members := listOf(map[string]string{"a": "vd", "b": "vd", "c": "vd"})
		members.Pods[0].ID = id
		m, replicas := elected(members, now)
		poll(m, now, 100, replicas...)
		require.Equal(t, 2, m.Target().Acks)
		for range 3 {
			now += HeartbeatInterval
			poll(m, now, 100, replicas...)
			follows(m, "b", now, 100)
			follows(m, "c", now, 100)
		}
		require.Equal(t, 1, m.Target().Acks)
	}
}

// A pod that voted for this master may have left since: the previous master may have let it go.
func TestLetsNoPodGoBeforeAllHaveAnswered(t *testing.T) {
	for _, all := range []bool{true, false} {
		now := 2 * LeaseTime
		m, replicas := elected(listOf(map[string]string{"a": "vd", "b": "v", "c": "vd"}), now)
		now += subscribersMove
		poll(m, now, 100, replicas...)
		if all {
			witnesses(m, "b", now)
		}
		m.Step(now, &Message{
			Kind: Answer, From: "c", To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 1, Echo: now,
			Members: Members{Version: m.Record().Members.Version},
			State:   State{ID: 1, Intact: true, InSync: true, Position: Position{term(2, "a"), 100}, Leaving: true},
		})
		require.Equal(t, all, m.peer("c").mayLeave)
	}
}

// WAIT counts the servers of another release, too, which follow this one. No election asks them.
func TestFollowersOutsideConfirmNothing(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	before := m.Target().Acks
	poll(m, now, 100, "b", "c", "192.0.2.7")
	require.Equal(t, before+1, m.Target().Acks)
}

// A successor that loses its data during the handover must not win because other pods still have the data.
func TestKeepsTheLossOfASuccessor(t *testing.T) {
	for _, successor := range []bool{false, true} {
		now := 2 * LeaseTime
		m := leader(now)
		if successor {
			now += HeartbeatInterval
			m.Step(now, Order{HandoverTo: "b"})
			agreed := Message{
				Kind: Answer, From: "b", To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 2, Echo: now, Successor: "b",
				Members: Members{Version: m.Record().Members.Version}, State: State{ID: 1, Intact: true, InSync: true, Position: Position{term(2, "a"), 100}},
			}
			require.Equal(t, "b", m.Step(now, &agreed).Handover)
		}
		m.Step(now, &Message{
			Kind: Answer, From: "b", To: "a", Term: term(2, "a"), Promised: term(2, "a"), At: 3, Echo: now,
			Members: Members{Version: m.Record().Members.Version}, State: State{ID: 1, Losses: 7},
		})
		now += time.Millisecond
		poll(m, now, 100, "c")
		follows(m, "c", now, 100)
		cleared := uint64(0)
		for _, beat := range answers(m.Step(now+HeartbeatInterval, Tick{}), Heartbeat) {
			if beat.To == "b" {
				cleared = beat.Lease.Cleared
			}
		}
		require.Equal(t, !successor, cleared == 7)
	}
}

// If a replica's node fails and the replica comes back, the master counts two connections for a while.
func TestCountsAReplicaOnce(t *testing.T) {
	now := 2 * LeaseTime
	m := leader(now)
	poll(m, now, 100, "b", "c")
	acks := m.Target().Acks
	poll(m, now, 100, "b", "b", "c")
	require.Equal(t, acks+1, m.Target().Acks)
}
