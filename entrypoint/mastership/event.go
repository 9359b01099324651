package mastership

import "time"

// Event is what a Machine reacts to: Tick, Saved, Server, Message, Stop, Pods, HandoverEnded,
// ClockJumped, OtherShards or Order.
type Event interface{ event() }

// Tick says that time has passed. The agent sends one when Effects.Wake is due.
type Tick struct{}

// ClockJumped says that the clock has skipped some time since the last event, because the machine may have been paused.
// It must be the first event with the later time.
type ClockJumped struct{ By time.Duration }

// Saved says that the latest record is on disk.
type Saved struct{}

// Server is the state of this pod's server. The agent sends it after each poll, a few times a
// second, and at once when the process starts or ends. Servers are named by their pods.
type Server struct {
	Asked   time.Duration // when the poll began: the answer may be older than its arrival
	Process uint64        // grows with each process that the data has had
	State   ServerState

	// Since is the first process since which no data was lost: each later process, up to this one,
	// started with everything that the one before had in memory. That takes a complete append-only
	// file or the snapshot of a clean stop, and no replica with a higher Offset. In doubt it is
	// Process itself.
	Since uint64
	// Logged is true if the server loaded an append-only file that was complete at the last poll of the process before. Offset
	// is from that poll, so the file may have more.
	Logged bool

	// The rest is only valid if State is Up. A server that loads an append-only file starts with a
	// new replication id and offset 0. Until it is promoted or syncs, the agent reports the previous
	// History and Offset.

	Master      bool
	Source      string        // a replica's master; "" if detached or unknown
	LinkUp      bool          // the replica follows the stream; false during a full sync
	Syncing     bool          // a full sync is running, or failed after the old data was dropped
	Resynced    time.Duration // if a full sync has ended since the last Server event: a time before it began; otherwise 0
	Flushed     bool          // all keys are about to be deleted, so that the server can become a replica
	History     string        // master_replid
	Before      string        // the previous replication id, if it is known: History continues it
	Offset      int64         // master_repl_offset
	Empty       bool          // the server holds no keys
	Replicas    []string
	MinReplicas int  // min-replicas-to-write, as the server confirms it
	Reserve     bool // the pod is master only if no other pod can be
	Barred      bool // it is never a candidate
}

// ServerState says whether a server answers.
type ServerState uint8

// Down is zero: no process runs.
const (
	Down    ServerState = iota
	Loading             // the process runs, but does not serve yet
	Up                  // it answered this poll
	Busy                // it does not answer, but uses the CPU: a long script
	Hung                // it has neither answered nor used the CPU for HangAfter
)

// Stop says that the pod was told to stop (SIGTERM).
type Stop struct {
	Deadline time.Duration // when the pod has to exit in any case; leave time for a snapshot
	Delay    time.Duration // before a master hands over
}

// OtherShards tells a pod that has to stop whether other shards of its release go on.
type OtherShards struct{ Stay bool }

// Pods lists the pods of the release that are expected or exist, this one and witnesses
// included.
type Pods []Pod

// Pod describes a pod by the list of peers and DNS.
type Pod struct {
	Name     string
	Set      string // its StatefulSet
	Witness  bool
	Expected bool     // it is in the list of peers
	Volume   bool     // its data outlives the pod
	Presence Presence // in DNS
	Foreign  bool     // it has another key, so the two pods can't talk
}

// Presence says whether a pod exists.
type Presence uint8

// Unknown is zero: DNS did not answer.
const (
	Unknown Presence = iota
	Exists
	Absent
)

// HandoverEnded is the result of Effects.Handover.
type HandoverEnded struct {
	Term Term // in which it began
	Done bool // the successor has all data, and this pod's server pauses all writes
}

// Order is a command of an operator, or of the agent.
type Order struct {
	HandoverTo string // make this pod master, as soon as it is in sync
	Once       bool   // do not retry HandoverTo
	Switchover bool   // HandoverTo is an operator's choice, and may be this pod: see CheckSwitchover
	Follow     string // follow this external master: the agent has checked that no data gets lost
	Promote    bool   // stop following the external master
	Restored   bool   // the master's server has loaded the backup, or there is nothing to restore
	Force      bool   // elect one of the pods that answer: newer data may be lost
}

func (Tick) event()          {}
func (ClockJumped) event()   {}
func (Saved) event()         {}
func (*Server) event()       {}
func (*Message) event()      {}
func (Stop) event()          {}
func (OtherShards) event()   {}
func (Pods) event()          {}
func (HandoverEnded) event() {}
func (Order) event()         {}
