package mastership

import "time"

// Config is the machine's configuration, from the release's values.
type Config struct {
	Pod     string
	ID      uint64 // random, and new in each process; identifies the clock, and becomes Record.ID if there is no record
	Epoch   int64  // the Unix time when the machine's clock was 0, for people
	Last    int64  // the Unix time when the previous pod of this name last worked; 0: there was none
	Witness bool   // the pod has a vote and no data
	Reserve bool   // the pod is master only if no other pod can be
	Home    string // the pod that is master first, and again after a failover (see Failback)

	// Failover: every pod has a vote, so that a lost master is replaced. Otherwise only
	// the master has one, and mastership moves by handover.
	Failover bool
	Confirm  int           // how many replicas confirm a write; 0: see Confirms
	Failback time.Duration // how long all pods must have been healthy before Home gets mastership back; 0: never
	// GiveUp is how long an election waits for pods that may have newer data; 0: forever.
	// With Failover, a minority can then win, so both sides of a partition may have a master
	// (failover.policy: available).
	GiveUp time.Duration
	// External: a release without data of its own follows an external master, from Order.Follow
	// until Order.Promote.
	External bool
	// Restore: the first master of a release without data begins with a backup: see Effects.Restore.
	Restore bool
}

// Confirms returns the best number of replicas to confirm a write. With fewer, the loss of two
// pods blocks an election. With more, writes are slower but no safer: any majority already
// includes a pod that has the write.
func Confirms(dataPods int) int { return max(1, (dataPods-1)/2) }

// The lease depends on these times. The master counts from when it sent a heartbeat, and the
// voter from when it received it, so the master's lease always ends first.
//
// One master on a busy machine needs far less: see TestBusyMachine. But a lease has to outlast a heartbeat that TCP sends three
// times (0.6 s), and with shards four heartbeats. A shorter one needs more heartbeats, which cost each idle pod CPU.
const (
	HeartbeatInterval = 300 * time.Millisecond  // between two heartbeats
	LeaseTime         = 1500 * time.Millisecond // how long an answer to a heartbeat binds the voter
	Drift             = 50 * time.Millisecond   // clocks may run apart by 3 %
	VoteTime          = time.Second             // how long a vote binds without a heartbeat: records are saved meanwhile
)

// HangAfter is how long a server may neither answer nor use the CPU before the agent
// reports it as Hung.
const HangAfter = 1200 * time.Millisecond

const (
	fastHeartbeat = 50 * time.Millisecond  // between two heartbeats while the master waits for answers
	removeAfter   = 800 * time.Millisecond // when a silent member is removed; before LeaseTime ends, so writes don't pause
	fenceBefore   = 100 * time.Millisecond // how long before the end of the lease the server refuses writes
	preVoteWait   = 200 * time.Millisecond // how long a pod waits for pre-votes of pods that may have more data
	yieldFor      = 600 * time.Millisecond // how long it then waits for such a pod to become a candidate
	retryInterval = 100 * time.Millisecond // between two pre-votes or vote requests
	strayTime     = 2 * time.Second        // a server that was disconnected reconnects within a second
	hangTimeout   = 10 * time.Second       // how long an election waits for a server that hangs, and may have writes that no other server has
)
