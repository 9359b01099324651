package mastership

import "time"

// Effects is what the agent has to do after a step. Its slices are valid until the next step.
type Effects struct {
	// Save: write Machine.Record to disk. Until that is done, send no message of this step or a
	// later one, and make no server master or replica. Do everything else in Want at once:
	// detaching, fencing and freezing the server never wait for the disk.
	Save     bool
	Messages []Message

	// Want is the desired state of the server. The agent reconciles the server until it reports
	// that state.
	Want       Want
	Disconnect []string // close the replication connections of these pods to this server
	Kill       bool     // SIGKILL the server's process; the agent starts it again, detached
	Handover   string   // pause writes, wait until this pod has all earlier ones, and report HandoverEnded
	Snapshot   bool     // save a snapshot now: this pod may be the last one with the data

	// Restore: this pod was elected master of a release without data. Load the backup into its server, and report
	// Order.Restored. Until then the server stays detached. If Restore becomes false before that, another pod is
	// master: drop what was loaded.
	Restore bool

	Poll bool          // poll the server now
	Wake time.Duration // send a Tick at this time
	Exit bool          // shut the server down cleanly, report that it is down, then exit
}

// Want is the desired state of a server.
type Want struct {
	Role        Role
	Source      string // the pod that a Replica follows
	MinReplicas int    // min-replicas-to-write of a master; Fenced refuses all writes
	Frozen      bool   // SIGSTOP the process; SIGCONT when it is false again
}

// Role is the desired role of a server.
type Role uint8

// Detached is zero: every server starts as one.
const (
	Detached Role = iota // follows no master, keeps its data, and refuses writes and replicas
	Replica
	Master
	External // a replica of the external master
	HandsOff // change nothing: a handover is running
)

// Fenced is a min-replicas-to-write that no master ever reaches.
const Fenced = 1000
