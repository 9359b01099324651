package mastership

import "time"

// Message is sent from one pod to another. It may be lost, duplicated, late or out of order.
type Message struct {
	Kind Kind          `json:"kind"`
	From string        `json:"from"`
	To   string        `json:"to"`
	Term Term          `json:"term,omitzero"`  // of the master or candidate that it is about
	At   time.Duration `json:"at,omitempty"`   // when it was sent, by the sender's clock
	Echo time.Duration `json:"echo,omitempty"` // At of the message that this one answers; in a Heartbeat, of the last Answer
	// Clock is the sender's Config.ID. Times of different clocks can't be compared.
	Clock uint64 `json:"clock,omitempty"`

	Promised Term    `json:"promised,omitzero"` // the latest term that the sender voted for or followed
	Members  Members `json:"members,omitzero"`  // the sender's list of members; in an Answer only its Version
	State    State   `json:"state,omitzero"`    // of the sender; missing in a Heartbeat
	Lease    Lease   `json:"lease,omitzero"`    // in a Heartbeat

	Granted bool `json:"granted,omitempty"` // in a Vote
	// Successor is the pod that takes over in a handover. A Heartbeat announces it, the successor's
	// Answer accepts, and a PreVote says that the handover is done.
	Successor string `json:"successor,omitempty"`
}

// Kind is the kind of a message.
type Kind uint8

// The kinds of messages.
const (
	// Heartbeat goes from the master to each pod.
	Heartbeat Kind = iota + 1
	// Answer is a follower's answer to a heartbeat: a promise to vote for no other pod for LeaseTime.
	Answer
	// PreVote says that the sender has no master and could vote. It also ends the sender's own
	// terms: no pod has to wait for them.
	PreVote
	// VoteRequest is sent by a candidate, and Vote is the answer.
	VoteRequest
	Vote
)

// State is the state of a pod. Elections and the master's list of members depend on it.
type State struct {
	ID       uint64        `json:"id"` // of its record
	Position Position      `json:"position,omitzero"`
	Polled   time.Duration `json:"polled,omitempty"`   // At of the last heartbeat before the poll that this state is from; 0 if the server was not in the desired state yet
	InSync   bool          `json:"inSync,omitempty"`   // its server has caught up with its master, and the link is up
	Losses   uint64        `json:"losses,omitempty"`   // as in Record
	Served   Served        `json:"served,omitzero"`    // as in Record
	Intact   bool          `json:"intact,omitempty"`   // this pod has lost no confirmed write
	Complete bool          `json:"complete,omitempty"` // this pod was the master of Position.Term, and restarted with a complete append-only file
	Loading  bool          `json:"loading,omitempty"`  // its server does not answer, so its data is unknown
	Witness  bool          `json:"witness,omitempty"`
	Reserve  bool          `json:"reserve,omitempty"`
	Leaving  bool          `json:"leaving,omitempty"`  // it was told to stop
	Exits    bool          `json:"exits,omitempty"`    // it is about to exit, whatever happens: that takes a few seconds
	Replaced bool          `json:"replaced,omitempty"` // as in Record
}

// compare compares the data of two pods. Restarted pods only know their positions at the last poll. Among them, the last master
// has the most, because the others got everything from it.
func (s State) compare(t State) int {
	if !s.Intact && !t.Intact && s.Position.Term == t.Position.Term && s.Complete != t.Complete {
		return count(s.Complete) - count(t.Complete)
	}
	return s.Position.compare(t.Position)
}

// Lease is what a heartbeat grants to a follower, and what the follower needs to know.
type Lease struct {
	For     uint64        `json:"for,omitempty"`     // the Clock that Echo is from
	Left    time.Duration `json:"left,omitempty"`    // how long after Echo the follower's write endpoint may relay replies
	Acks    int           `json:"acks,omitempty"`    // how many replicas confirm a write
	History string        `json:"history,omitempty"` // the master's replication id: empty until it is promoted
	Offset  int64         `json:"offset,omitempty"`  // a replica that has reached it is in sync
	Alone   bool          `json:"alone,omitempty"`   // there was no replica yet: with the first one the server changes its replication id
	Cleared uint64        `json:"cleared,omitempty"` // see Record.Cleared
	Spare   bool          `json:"spare,omitempty"`   // enough other pods have everything that the receiver may have
	Poll    bool          `json:"poll,omitempty"`    // poll the server, and answer again
	Join    bool          `json:"join,omitempty"`    // the receiver may replicate: a majority knows it as a member, and the master is promoted
	Hung    bool          `json:"hung,omitempty"`    // the master's server hangs: do not begin a full sync from it, which would drop the receiver's data
	Chosen  bool          `json:"chosen,omitempty"`  // the receiver is the successor in a switchover
	Go      bool          `json:"go,omitempty"`      // the receiver may exit now
}
