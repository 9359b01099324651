package mastership

import (
	"encoding/json"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// prompt is a machine whose record is on disk at once.
type prompt struct{ *Machine }

func (m prompt) Step(now time.Duration, event Event) Effects {
	defer func() { m.unsaved = false }()
	return m.Machine.Step(now, event)
}

// term returns a term of a pod whose record has the ID 1.
func term(number uint64, pod string) Term { return Term{number, pod, 1} }

// voter is pod b of three, whose server is detached and at offset 100 of the first term.
func voter(now time.Duration) prompt {
	record := Record{ID: 1, Promised: term(1, "a"), Members: three, Synced: term(1, "a"), History: "h", Process: 1}
	m := prompt{New(Config{Pod: "b", Failover: true, Confirm: 1}, record, 0)}
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
	return m
}

func request(number uint64, offset int64) *Message {
	return &Message{
		Kind: VoteRequest, From: "c", To: "b", Term: term(number, "c"), Promised: term(number, "c"), Members: three,
		State: State{ID: 1, Position: Position{term(1, "a"), offset}, Intact: true},
	}
}

// answers returns the messages of a kind that a step sends.
func answers(e Effects, kind Kind) (found []Message) {
	for _, message := range e.Messages {
		if message.Kind == kind {
			found = append(found, message)
		}
	}
	return found
}

func TestVotes(t *testing.T) {
	late := 2 * LeaseTime
	tests := []struct {
		name    string
		now     time.Duration
		request *Message
		votes   int // how many answers
		granted bool
	}{
		{"a candidate that holds as much", late, request(2, 100), 1, true},
		{"a candidate that holds less", late, request(2, 99), 1, false},
		{"a term that is over", late, request(1, 100), 1, false},
		{"what it promised before its start still binds it", LeaseTime / 2, request(2, 100), 1, false},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			out := voter(tt.now).Step(tt.now, tt.request)
			votes := answers(out, Vote)
			require.Len(t, votes, tt.votes)
			require.Equal(t, tt.granted, votes[0].Granted)
			require.Equal(t, tt.granted, out.Save, "a vote is saved before it is sent")
		})
	}
}

// The wall clock may be set ahead although no time has passed. The master still counts on the promise then.
func TestJumpOfTheClockEndsNoPromise(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, &Message{Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), At: 1, Members: three})
	now += 2 * LeaseTime
	require.Equal(t, now+LeaseTime, m.Step(now, ClockJumped{By: 2 * LeaseTime}).Wake)
	require.Equal(t, "a", m.Status().Leader)
}

// The clock of a pod that was replaced may have shown almost the same time. Its lease would last too long here.
func TestTakesNoLeaseOfAnEarlierProcess(t *testing.T) {
	now := 2 * LeaseTime
	for _, clock := range []uint64{6, 7} {
		m := New(Config{Pod: "b", ID: 7, Failover: true}, Record{ID: 1, Members: three}, 0)
		out := m.Step(now, &Message{
			Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), At: 1, Echo: now, Members: three, Lease: Lease{For: clock, Left: LeaseTime},
		})
		require.Equal(t, clock == 7, m.Target().Until > now)
		require.EqualValues(t, 7, answers(out, Answer)[0].Clock)
	}
}

// Pods wait a moment for others that may have more data, but not for a master that was silent for a whole lease.
func TestWaitsNoLongerForASilentMaster(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
	m.Step(now, &Message{Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), At: 1, Members: three})
	now += LeaseTime
	m.Step(now, Tick{})
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
	require.Equal(t, StateWaiting, m.Status().State)
	m.Step(now, &Message{Kind: PreVote, From: "c", To: "b", Members: three, State: request(1, 100).State})
	require.Equal(t, StateCandidate, m.Status().State)
}

// A pod that lost its record may reuse the number of a term in which it was a candidate before. That is a different term.
func TestTermsOfAPodThatLostItsRecord(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	again := request(2, 100)
	again.Term.ID = 9
	for _, step := range []struct {
		request *Message
		granted bool
	}{{request(2, 100), true}, {again, false}, {request(3, 100), true}} {
		votes := answers(m.Step(now, step.request), Vote)
		require.Len(t, votes, 1)
		require.Equal(t, step.granted, votes[0].Granted)
	}

	// It can't win a term that already had a master.
	m = prompt{New(Config{Pod: "a", ID: 7, Home: "a", Failover: true, Confirm: 1}, Record{}, 0)}
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}})
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Empty: true})
	m.Step(now, &Message{Kind: PreVote, From: "b", To: "a", State: State{ID: 2}})
	require.Equal(t, StateCandidate, m.Status().State)
	list := Members{Version: Version{Term{1, "a", 9}, 1}, Pods: []Member{{Pod: "b", ID: 2, Vote: true, Data: true}}}
	m.Step(now, &Message{Kind: Vote, From: "b", To: "a", Term: Term{1, "a", 7}, Echo: now, Granted: true, State: State{ID: 2, Intact: true}, Members: list})
	require.NotEqual(t, StateMaster, m.Status().State)

	for id, state := range map[uint32]string{7: StateMaster, 8: StateCandidate} {
		m = prompt{New(Config{Pod: "a", ID: 7, Home: "a", Failover: true, Confirm: 1}, Record{}, 0)}
		m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}})
		m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Empty: true})
		m.Step(now, &Message{Kind: PreVote, From: "b", To: "a", State: State{ID: 2}})
		m.Step(now, &Message{Kind: Vote, From: "b", To: "a", Term: Term{1, "a", id}, Echo: now, Granted: true, State: State{ID: 2, Intact: true}})
		require.Equal(t, state, m.Status().State)
	}
}

// The state that the successor reports may be from before it got everything. A successor that has restarted since is
// a candidate like any other.
func TestVotesForTheSuccessor(t *testing.T) {
	for _, intact := range []bool{true, false} {
		now := 2 * LeaseTime
		m := voter(now)
		m.Step(now, &Message{Kind: PreVote, From: "a", To: "b", Promised: term(1, "a"), Members: three, Successor: "c"})
		m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
		e := request(2, 50)
		e.State.Intact = intact
		votes := answers(m.Step(now, e), Vote)
		require.Len(t, votes, 1)
		require.Equal(t, intact, votes[0].Granted)
	}
}

// In a handover the successor stays a replica, and refuses writes, until it is elected.
func TestSuccessorIsFencedUntilItsElection(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
	beat := Message{Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), At: 1, Members: three, Successor: "b", Lease: Lease{Join: true}}
	require.Equal(t, Want{Role: HandsOff, MinReplicas: Fenced}, m.Step(now, &beat).Want)
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100, MinReplicas: Fenced})
	out := m.Step(now, &Message{Kind: PreVote, From: "a", To: "b", Promised: term(1, "a"), Members: three, Successor: "b"})
	require.Equal(t, StateCandidate, m.Status().State)
	require.Equal(t, Fenced, out.Want.MinReplicas)
	out = m.Step(now, &Message{Kind: Vote, From: "a", To: "b", Term: term(2, "b"), Echo: now, Granted: true, State: State{ID: 1, Intact: true}})
	require.Equal(t, StateMaster, m.Status().State)
	require.Less(t, out.Want.MinReplicas, Fenced)
}

// A pod that has moved may be known by its old address. It gets an answer with its first pre-vote,
// and no election waits for the next one.
func TestAnswersTheFirstPreVote(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
	for _, want := range []int{1, 0} {
		now += time.Millisecond
		replies := answers(m.Step(now, &Message{Kind: PreVote, From: "c", To: "b", Members: three, State: State{ID: 1}}), PreVote)
		require.Len(t, replies, want)
		for _, reply := range replies {
			require.Equal(t, "c", reply.To)
		}
	}
}

// A pod that follows a master neither votes nor sends messages by itself.
func TestIsQuietWhileAllIsWell(t *testing.T) {
	m := voter(2 * LeaseTime)
	beat := Message{Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), At: 1, Members: three, Lease: Lease{Join: true}}
	out := m.Step(2*LeaseTime, &beat)
	require.Len(t, out.Messages, 1)
	require.Equal(t, Answer, out.Messages[0].Kind)
	require.Equal(t, Want{Role: Replica, Source: "a", MinReplicas: Fenced}, out.Want)

	out = m.Step(2*LeaseTime+HeartbeatInterval, request(2, 100))
	require.Empty(t, out.Messages)
	require.Equal(t, 3*LeaseTime, out.Wake, "it wakes when its promise ends")
}

// The master sends a heartbeat to each pod every 0.3 s, and nothing else.
func TestHeartbeats(t *testing.T) {
	m := prompt{New(Config{Pod: "a", ID: 1, Home: "a", Failover: true, Confirm: 1}, Record{}, 0)}
	now := LeaseTime
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}})
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Empty: true})
	m.Step(now, &Message{Kind: PreVote, From: "b", To: "a", State: State{ID: 2}})
	m.Step(now, &Message{Kind: Vote, From: "b", To: "a", Term: term(1, "a"), Echo: now, Granted: true, State: State{ID: 2, Intact: true}})
	require.Equal(t, StateMaster, m.Status().State)

	sent := 0
	for end := now + 10*time.Second; now < end; now += 10 * time.Millisecond {
		out := m.Step(now, Tick{})
		for _, beat := range out.Messages {
			sent++
			answer := Message{
				Kind: Answer, From: "b", To: "a", Term: beat.Term, Promised: beat.Term, At: now, Echo: beat.At,
				Members: Members{Version: beat.Members.Version}, State: State{ID: 2, Intact: true, InSync: true},
			}
			m.Step(now, &answer)
		}
		require.Greater(t, m.Target().Until, now, "the lease holds")
	}
	require.InDelta(t, 10*time.Second/HeartbeatInterval, sent, 4)
}

// On first start the home pod becomes master, even if a third pod starts late: the home pod can't
// stand for election before all pods are there.
func TestLeavesTheFirstChanceToTheHomePod(t *testing.T) {
	m := New(Config{Pod: "b", ID: 7, Home: "a", Failover: true}, Record{}, 0)
	now := LeaseTime
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Empty: true})
	hear := func(pod string, id uint64) {
		m.Step(now, &Message{Kind: PreVote, From: pod, To: "b", State: State{ID: id}})
	}
	for end := now + 2*yieldFor; now < end; now += retryInterval {
		hear("a", 1)
	}
	for end := now + yieldFor; now < end; now += retryInterval {
		hear("a", 1)
		hear("c", 3)
		require.Equal(t, StateWaiting, m.Status().State)
	}
	hear("a", 1)
	hear("c", 3)
	require.Equal(t, StateCandidate, m.Status().State, "the home pod could have become a candidate")
}

// The last master has everything, unless it has voted for another pod since. Its vote for this
// candidate does not count as one.
func TestKnowsThatItWasReplaced(t *testing.T) {
	now := 2 * LeaseTime
	m := New(Config{Pod: "a", Failover: true}, Record{ID: 1, Promised: term(1, "a"), Members: three, Synced: term(1, "a"), History: "h", Process: 1}, 0)
	m.Step(now, Pods{{Name: "b", Expected: true}, {Name: "c", Expected: true}})
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
	require.False(t, m.state().Replaced)
	for number, replaced := range []bool{false, true} {
		now += LeaseTime
		m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
		votes := answers(m.Step(now, &Message{
			Kind: VoteRequest, From: "b", To: "a", Term: term(uint64(number+2), "b"), At: now, Members: three,
			State: State{ID: 1, Intact: true, Position: Position{term(1, "a"), 100}},
		}), Vote)
		require.Len(t, votes, 1)
		require.True(t, votes[0].Granted)
		require.Equal(t, replaced, votes[0].State.Replaced)
		require.True(t, m.state().Replaced)
	}
}

// … or hears of another candidate.
func TestHearsThatItWasReplaced(t *testing.T) {
	for _, tt := range []struct {
		promised Term
		want     bool
	}{{term(1, "a"), false}, {term(4, "c"), true}, {term(4, "b"), true}} {
		m := New(Config{Pod: "a"}, Record{ID: 1, Promised: term(1, "a"), Members: fixed}, 0)
		m.Step(1, &Message{Kind: Answer, From: "b", To: "a", Promised: tt.promised})
		require.Equal(t, tt.want, m.state().Replaced, "b has promised %v", tt.promised)
	}
}

// Without failover a master needs no vote but its own. If the others may have gone on without it,
// it first gives them time to say so.
func TestLetsOthersSpeakFirst(t *testing.T) {
	for _, rival := range []bool{false, true} {
		m := New(Config{Pod: "a"}, Record{ID: 1, Promised: term(1, "a"), Members: fixed, Synced: term(1, "a"), History: "h", Process: 1}, 0)
		now := 2 * LeaseTime
		m.stepDown()
		m.candidacy.noMasterSince = now
		m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
		if rival {
			m.Step(now, &Message{Kind: Answer, From: "b", To: "a", Promised: term(4, "c")})
		}
		elected := time.Duration(0)
		for at := now; at < now+3*LeaseTime && elected == 0; at += HeartbeatInterval / 10 {
			m.Step(at, &Server{Asked: at, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
			for _, pod := range []string{"b", "c"} {
				m.Step(at, &Message{Kind: PreVote, From: pod, To: "a", Members: fixed, State: State{ID: 1, Intact: true}})
			}
			if m.role != follower {
				elected = at - now
			}
		}
		require.NotZero(t, elected)
		require.Equal(t, rival, elected > LeaseTime, "after %s", elected)
	}
}

// The pod with the volume is lost, another one is master for a while, and then all pods are deleted. What comes back has
// none of the writes in between: that must not go unnoticed.
func TestNotesLoss(t *testing.T) {
	served := Served{Term: term(2, "c"), Since: 100}
	for name, tt := range map[string]struct {
		own    Term // the last master that this pod was in sync with
		served Served
		id     uint64 // of the records of the other pods
		ended  bool
		want   Loss
	}{
		"the data of a later master is gone":        {own: term(1, "a"), served: served, id: 1, want: Loss{Master: "c", Since: 100, Until: 1003}},
		"this pod has it":                           {own: term(2, "c"), served: served, id: 1},
		"nobody knows whether there was one":        {own: term(1, "a"), id: 5, want: Loss{Since: 900, Until: 1003}},
		"this pod was the last to stop":             {own: term(1, "a"), id: 5, ended: true},
		"the other pods have only restarted, as it": {own: term(1, "a"), id: 1},
	} {
		t.Run(name, func(t *testing.T) {
			now := 2 * LeaseTime
			record := Record{ID: 1, Promised: term(1, "a"), Members: three, Synced: tt.own, History: "h", Process: 1, Ended: tt.ended}
			m := prompt{New(Config{Pod: "b", Failover: true, Confirm: 1, Epoch: 1000, Last: 900}, record, 0)}
			m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
			m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
			for _, pod := range []string{"a", "c"} {
				m.Step(now, &Message{Kind: PreVote, From: pod, To: "b", Members: three, State: State{ID: tt.id}})
			}
			require.Equal(t, StateCandidate, m.Status().State)
			for _, pod := range []string{"a", "c"} {
				m.Step(now, &Message{Kind: Vote, From: pod, To: "b", Term: term(2, "b"), Echo: now, Granted: true, State: State{ID: tt.id, Served: tt.served}})
			}
			require.Equal(t, StateMaster, m.Status().State)
			require.Equal(t, tt.want, m.Status().Loss)
		})
	}
}

// The release was scaled down to b and c, and the other pods are gone. Only c has the list that names them all.
func TestListOfPodsThatAreGone(t *testing.T) {
	const now = 2 * LeaseTime
	for name, c := range map[string]struct {
		own     Members
		members string
	}{
		"this pod has lost its record": {members: "adefg"},
		"it has an earlier list":       {own: three, members: "cdefg"},
	} {
		t.Run(name, func(t *testing.T) {
			m := prompt{New(Config{Pod: "b", Failover: true}, Record{ID: 1, Members: c.own}, 0)}
			m.Step(now, Pods{{Name: "b", Expected: true, Presence: Exists}, {Name: "c", Expected: true, Presence: Exists}})
			e := request(3, 100)
			e.Members = Members{Version: Version{term(2, "a"), 1}}
			for _, pod := range c.members {
				e.Members.Pods = append(e.Members.Pods, Member{Pod: string(pod), ID: 1, Vote: true, Data: true})
			}
			require.True(t, slices.ContainsFunc(answers(m.Step(now, e), Vote), func(vote Message) bool { return vote.Granted }))
		})
	}
}

// Forged messages can't make a pod wait forever for pods that do not exist.
func TestIncredibleMessages(t *testing.T) {
	const now = 2 * LeaseTime
	evil := Members{Version: Version{term(9, "evil"), 1}, Pods: []Member{{Pod: "evil", ID: 1, Vote: true, Data: true}, {Pod: "worse", ID: 1, Data: true}}}
	for name, change := range map[string]func(e *Message){
		"the last term":           func(e *Message) { e.Term.Number = math.MaxUint64 },
		"a promise for it":        func(e *Message) { e.Promised.Number = math.MaxUint64 },
		"a list from it":          func(e *Message) { e.Members.Term.Number = math.MaxUint64 },
		"a list of unknown pods":  func(e *Message) { e.Members = evil },
		"and one that is a voter": func(e *Message) { e.Members = evil; e.Members.Pods = append(e.Members.Pods, three.Pods[1]) },
	} {
		t.Run(name, func(t *testing.T) {
			m := voter(now)
			before := m.record
			forged := request(2, 100)
			change(forged)
			require.Empty(t, m.Step(now, forged).Messages)
			require.Equal(t, before, m.record)
			require.True(t, answers(m.Step(now, request(2, 100)), Vote)[0].Granted, "the pod goes on")
		})
	}
}

// Whatever is sent: there is always a next term, and most members are pods that exist.
func FuzzMessages(f *testing.F) {
	for _, e := range []*Message{request(2, 100), {Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), Members: three}, {Kind: PreVote, From: "c", To: "b"}} {
		text, err := json.Marshal([]*Message{e, e})
		require.NoError(f, err)
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var messages []*Message
		if json.Unmarshal(text, &messages) != nil {
			return
		}
		m := voter(0)
		for i, e := range messages {
			if e == nil {
				continue
			}
			e.To = "b"
			m.Step(time.Duration(i)*HeartbeatInterval, e)
			require.Less(t, m.record.Promised.Number, uint64(len(messages)+1)*(maxAhead+1))
			known := 0
			for _, member := range m.record.Members.Pods {
				known += count(three.has(member.Pod))
			}
			require.GreaterOrEqual(t, 2*known, len(m.record.Members.Pods))
		}
	})
}
