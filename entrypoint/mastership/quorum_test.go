package mastership

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The letters of a member say what it has: v a vote, d data.
func listOf(pods map[string]string) Members {
	l := Members{Version: Version{term(1, "a"), 1}, Own: true}
	for _, name := range []string{"a", "b", "c", "d", "e", "w", "x", "y"} {
		if kind, ok := pods[name]; ok {
			l.Pods = append(l.Pods, Member{Pod: name, ID: 1, Vote: kind != "d", Data: kind != "v"})
		}
	}
	return l
}

var (
	five    = listOf(map[string]string{"a": "vd", "b": "vd", "c": "vd", "d": "vd", "e": "vd"})
	three   = listOf(map[string]string{"a": "vd", "b": "vd", "c": "vd"})
	two     = listOf(map[string]string{"a": "vd", "b": "vd"})
	witness = listOf(map[string]string{"a": "vd", "b": "vd", "w": "v"})
	fixed   = listOf(map[string]string{"a": "vd", "b": "d", "c": "d"})
)

// Pod b asks whether it is elected. A vote is "+" from a pod that lost nothing, "-" from one
// that lost data, "?" from one whose server has not started, "new" from one that lost its record
// and so is another member, and "replaced" from one that voted for another since it was master.
func TestElects(t *testing.T) {
	tests := []struct {
		name    string
		members Members
		confirm int
		own     string
		votes   map[string]string
		want    bool
	}{
		{"a majority that lost nothing", three, 1, "+", map[string]string{"c": "+"}, true},
		{"itself alone", three, 1, "+", nil, false},
		{"a majority, but one lost what it had confirmed", three, 1, "+", map[string]string{"c": "-"}, false},
		{"all, so that nothing is hidden", three, 1, "+", map[string]string{"a": "-", "c": "-"}, true},
		{"all, but the server of one still loads", three, 1, "+", map[string]string{"a": "?", "c": "-"}, false},
		{"the last master has everything", three, 1, "-", map[string]string{"a": "+"}, true},
		{"the last master, but it voted for another pod since", three, 1, "-", map[string]string{"a": "replaced"}, false},
		{"a new pod of the same name does not count", three, 1, "+", map[string]string{"c": "new"}, false},
		{"three of five, writes confirmed by two", five, 2, "+", map[string]string{"c": "+", "d": "+"}, true},
		{"three of five, writes confirmed by one", five, 1, "+", map[string]string{"c": "+", "d": "+"}, false},
		{"two pods, the master's server died", two, 1, "+", map[string]string{"a": "?"}, true},
		{"two pods, the master is lost", two, 1, "+", nil, false},
		{"all members, but not a pod that may hold data", two, 1, "-", map[string]string{"a": "new"}, false},
		{"all members, and a pod that is none", two, 1, "-", map[string]string{"a": "new", "c": "+"}, true},
		{"two pods and a witness, the master is lost", witness, 1, "+", map[string]string{"w": "+"}, true},
		{"no data, and a witness", witness, 1, "-", map[string]string{"w": "+"}, false},
		{"without failover the master's vote", fixed, 1, "+", map[string]string{"a": "-", "c": "+"}, true},
		{"without failover all but the master", fixed, 1, "+", map[string]string{"c": "+"}, false},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			record := Record{ID: 1, Members: tt.members}
			record.Members.Confirm = tt.confirm
			if tt.own == "-" {
				record.Losses = 1
			}
			m := New(Config{Pod: "b", Failover: true}, record, 0)
			m.server = Server{State: Up}
			for name, vote := range tt.votes {
				p := m.ensurePeer(name)
				p.vote = true
				p.voterState = State{ID: 1, Intact: vote == "+" && name != "w", Loading: vote == "?", Witness: name == "w"}
				switch vote {
				case "new":
					p.voterState = State{ID: 2, Intact: true}
				case "replaced":
					p.voterState = State{ID: 1, Intact: true, Replaced: true}
				}
			}
			for _, name := range []string{"a", "c"} {
				m.ensurePeer(name)
			}
			require.Equal(t, tt.want, m.wins(0))
		})
	}
}

func TestLease(t *testing.T) {
	tests := []struct {
		name    string
		members Members
		ends    map[string]time.Duration // of the promises
		want    time.Duration
	}{
		{"one promise of two is enough", three, map[string]time.Duration{"b": 5, "c": 9}, 9},
		{"two of four are needed", five, map[string]time.Duration{"b": 5, "c": 9, "d": 7}, 7},
		{"of two pods the other one", two, map[string]time.Duration{"b": 5}, 5},
		{"a witness counts", witness, map[string]time.Duration{"w": 5}, 5},
		{"no pod answers", three, nil, 0},
		{"without failover no pod has to", fixed, nil, forever},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			m := New(Config{Pod: "a"}, Record{ID: 1, Members: tt.members}, 0)
			for name, end := range tt.ends {
				m.ensurePeer(name).reply = reply{state: State{ID: 1}, promised: end}
			}
			require.Equal(t, tt.want, m.lease())
		})
	}
}

// The term decides, then the offset: those of different terms belong to different histories.
func TestPositionsCompare(t *testing.T) {
	ordered := []Position{
		{},
		{Offset: 1},
		{term(1, "a"), 900},
		{term(1, "a"), 901},
		{term(1, "b"), 5},
		{term(2, "a"), 1},
	}
	for i, p := range ordered {
		for j, q := range ordered {
			require.Equal(t, i > j, p.compare(q) > 0, "%v, %v", p, q)
		}
	}
}

// A pod sends a pre-vote, loses its data, and votes. The pre-vote arrives last.
func TestLatePreVoteDoesNotMakeAVoteBetter(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
	said := func(kind Kind, intact bool) {
		m.Step(now, &Message{
			Kind: kind, From: "a", To: "b", Term: m.Record().Promised, Echo: now, Granted: true, Members: three,
			State: State{ID: 1, Intact: intact, Loading: !intact},
		})
	}
	said(PreVote, true)
	now += preVoteWait
	m.Step(now, Tick{})
	require.Equal(t, StateCandidate, m.Status().State)
	said(Vote, false)
	said(PreVote, true)
	require.Equal(t, StateCandidate, m.Status().State)
	said(Vote, true)
	require.Equal(t, StateMaster, m.Status().State)
}

// A pod sends a pre-vote, loses its record, and votes. That is not the vote of the member.
func TestLatePreVoteOfALostRecord(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, Pods{{Name: "a", Expected: true}, {Name: "b", Expected: true}, {Name: "c", Expected: true}})
	m.becomeCandidate()
	m.Step(now, &Message{Kind: Vote, From: "a", To: "b", Term: m.Record().Promised, Echo: now, Granted: true, State: State{ID: 2}})
	m.Step(now, &Message{Kind: PreVote, From: "a", To: "b", State: State{ID: 1}})
	require.False(t, m.majority())
}

// A pod restarts with a new key before the others have it, and is told to stop. They go on without it.
func TestPodWithAnotherKeyLeavesWithoutAnElection(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, Stop{Deadline: time.Hour})
	m.Step(now, Pods{{Name: "a", Expected: true, Presence: Exists, Foreign: true}, {Name: "b", Expected: true, Presence: Exists}, {Name: "c", Expected: true, Presence: Exists, Foreign: true}})
	require.False(t, m.Step(now+time.Second, Tick{}).Exit)
	require.Equal(t, StateWaiting, m.Status().State)
	require.True(t, m.Step(now+orphaned, Tick{}).Exit)
}

// DNS may not list a new pod for a while. One that has just spoken exists, and may hold data.
func TestUnlistedPodThatSpeaksIsNotGone(t *testing.T) {
	for _, speaks := range []bool{false, true} {
		now := 2 * LeaseTime
		m := voter(now)
		m.Step(now, Pods{{Name: "a", Presence: Exists}, {Name: "b", Presence: Exists}, {Name: "c", Presence: Absent}})
		if speaks {
			m.Step(now, &Message{Kind: PreVote, From: "c", To: "b", Members: three, State: State{ID: 1, Loading: true}})
		}
		a := m.peer("a")
		a.vote, a.voterState = true, State{ID: 1}
		require.Equal(t, !speaks, m.wins(0))
	}
}

// All answer, but none of them has every write. What a master's hung server holds is unknown: it goes on, and is
// not killed.
func TestHungServerMayHoldMore(t *testing.T) {
	for _, state := range []ServerState{Up, Hung} {
		now := 2 * LeaseTime
		m := voter(now)
		m.record.Losses++
		for _, name := range []string{"a", "c"} {
			p := m.ensurePeer(name)
			p.vote, p.voterState = true, State{ID: 1}
		}
		m.server.State = state
		require.Equal(t, state == Up, m.wins(0))
	}
}

// The first pod of a new release finds no node. It can't hold data unless it has a volume, so the others begin without it.
func TestBeginsWithoutThePodThatFindsNoNode(t *testing.T) {
	for _, volume := range []bool{false, true} {
		m := prompt{New(Config{Pod: "b", ID: 7, Home: "a", Failover: true}, Record{}, 0)}
		state := func(now time.Duration) string {
			m.Step(now, Pods{{Name: "a", Expected: true, Volume: volume, Presence: Absent}, {Name: "b", Expected: true, Presence: Exists}, {Name: "c", Expected: true, Presence: Exists}})
			m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Empty: true})
			m.Step(now, &Message{Kind: PreVote, From: "c", To: "b", State: State{ID: 2}})
			return m.Status().State
		}
		require.Equal(t, StateWaiting, state(2*LeaseTime))
		require.Equal(t, StateWaiting, state(unscheduled))
		require.Equal(t, !volume, state(2*LeaseTime+unscheduled) == StateCandidate)
	}
}
