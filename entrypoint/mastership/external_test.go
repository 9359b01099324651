package mastership

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A release that follows an external master does so until it is promoted, and never again.
func TestFollowsAnExternalMasterUntilPromoted(t *testing.T) {
	config := Config{Pod: "a", ID: 7, Home: "a", Confirm: 1, External: true}
	m := New(config, Record{}, 0)
	now := LeaseTime
	m.Step(now, Pods{{Name: "a", Expected: true}})
	m.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, Empty: true})
	out := m.Step(now+preVoteWait, Tick{})
	require.Equal(t, Detached, out.Want.Role, "nobody said yet that it may")
	require.Empty(t, out.Messages)
	out = m.Step(now+preVoteWait, Order{Follow: "old:6379"})
	require.Equal(t, External, out.Want.Role)
	require.Equal(t, "old:6379", m.Target().Source, "endpoints refuse writes")

	out = m.Step(now+preVoteWait, Order{Promote: true})
	require.Equal(t, Master, out.Want.Role)
	require.True(t, out.Save)
	require.Empty(t, m.Target().Source)

	again := New(config, m.Record(), 0)
	again.Step(now, Pods{{Name: "a", Expected: true}})
	again.Step(now, &Server{Asked: now, Process: 2, State: Up, Since: 1})
	require.Equal(t, Master, again.Step(now+preVoteWait, Tick{}).Want.Role)
}

// A vote waits until the server has left the old master, as a later poll shows.
func TestVotesAfterItsServerIsDetached(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	m.Step(now, &Message{Kind: Heartbeat, From: "a", To: "b", Term: term(1, "a"), Promised: term(1, "a"), At: 1, Members: three, Lease: Lease{Join: true}})
	out := m.Step(now+1, &Message{Kind: PreVote, From: "a", To: "b", Promised: term(1, "a"), Members: three})
	require.Equal(t, Detached, out.Want.Role, "its master has finished")
	require.True(t, out.Poll)

	poll := Server{Process: 1, State: Up, Since: 1, History: "h", Offset: 100}
	require.Empty(t, answers(m.Step(now+2, request(2, 100)), Vote))
	poll.Asked = now
	require.Empty(t, answers(m.Step(now+3, &poll), Vote), "this poll began before")
	poll.Asked, poll.Source = now+4, "a"
	require.Empty(t, answers(m.Step(now+5, &poll), Vote), "it still follows the old master")
	poll.Asked, poll.Source = now+6, ""
	require.Len(t, answers(m.Step(now+7, &poll), Vote), 1)
}

// A vote binds for VoteTime, unless its candidate gives up.
func TestVoteBinds(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	require.True(t, answers(m.Step(now, request(2, 100)), Vote)[0].Granted)
	other := request(3, 100)
	other.From, other.Term = "a", term(3, "a")
	require.False(t, answers(m.Step(now+VoteTime/2, other), Vote)[0].Granted)
	m.Step(now+VoteTime/2, &Message{Kind: PreVote, From: "c", To: "b", Promised: term(2, "c"), Members: three})
	m.Step(now+VoteTime/2, &Server{Asked: now + VoteTime/2, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
	require.True(t, answers(m.Step(now+VoteTime/2, other), Vote)[0].Granted)
}

// A candidate with an earlier list of members might not know which pods it has to ask.
func TestRefusesACandidateWithAnOldList(t *testing.T) {
	now := 2 * LeaseTime
	m := voter(now)
	later := three
	later.Number = 2
	m.Step(now, &Message{Kind: PreVote, From: "a", To: "b", Members: later})
	votes := answers(m.Step(now, request(2, 100)), Vote)
	require.False(t, votes[0].Granted)
	require.Equal(t, 2, votes[0].Members.Number, "so that it learns the list")
}

// Until it is promoted only the home pod leads, however much more the others hold. It says
// nothing before it may follow: the others would take it for a pod that can be outvoted.
func TestOnlyHomeLeadsACopy(t *testing.T) {
	copied := Members{Version: Version{term(3, "a"), 1}, Source: "old:6379", Pods: []Member{{Pod: "a", ID: 5, Vote: true, Data: true}, {Pod: "b", ID: 2, Data: true}}}
	pods := Pods{{Name: "a", Expected: true, Presence: Exists}, {Name: "b", Expected: true, Presence: Exists}}
	now := 2 * LeaseTime

	replica := New(Config{Pod: "b", ID: 2, Home: "a", Confirm: 1}, Record{ID: 2, Promised: term(3, "a"), Members: copied, Synced: term(3, "a"), History: "h", Process: 1}, 0)
	replica.Step(now, pods)
	replica.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, History: "h", Offset: 100})
	var said []Message
	for end := now + 5*time.Second; now < end; now += retryInterval {
		said = answers(replica.Step(now, Tick{}), PreVote)
		replica.Step(now, &Message{Kind: PreVote, From: "a", To: "b", State: State{ID: 7}})
		replica.Step(now, Order{Force: true})
		require.Equal(t, StateWaiting, replica.Status().State)
	}
	require.NotEmpty(t, said)

	home := New(Config{Pod: "a", ID: 7, Home: "a", Confirm: 1, External: true}, Record{}, 0)
	home.Step(now, pods)
	empty := Server{Asked: now, Process: 1, State: Up, Since: 1, Empty: true, History: "own"}
	require.Empty(t, home.Step(now, &empty).Messages)
	said[0].To = "a"
	require.Empty(t, home.Step(now, &said[0]).Messages)
	out := home.Step(now, Order{Follow: "old:6379"})
	require.Equal(t, External, out.Want.Role)
	beats := answers(out, Heartbeat)
	require.Len(t, beats, 1)
	home.Step(now, &empty)
	require.Empty(t, home.Record().History, "it has no copy yet")
	require.Greater(t, beats[0].Term.Number, uint64(3))
	require.False(t, beats[0].Lease.Join, "the others would drop theirs")

	home.Step(now, &Server{Asked: now, Process: 1, State: Up, Since: 1, LinkUp: true, Resynced: now, History: "h2", Offset: 9})
	require.Equal(t, "h2", home.Record().History)
	replica.Step(now, &beats[0])
	require.Equal(t, "a", replica.Status().Leader)
}
