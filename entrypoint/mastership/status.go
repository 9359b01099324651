package mastership

import (
	"strings"
	"time"
)

// Target is where the write endpoint sends commands.
type Target struct {
	Pod   string        // the master; "" while none accepts writes
	Term  Term          // a new one for each master
	Acks  int           // how many replicas confirm a write
	Until time.Duration // replies to writes may be relayed until then: check it when the reply arrives
	// Source is the external master while the release follows one: Pod then only serves reads.
	Source string
}

// Target returns the master that this pod knows.
func (m *Machine) Target() Target {
	h := &m.following.heartbeat
	switch {
	case m.leader == "":
		return Target{}
	case m.followsExternal():
		return Target{Pod: m.leader, Term: m.record.Promised, Until: forever, Source: m.record.Members.Source}
	case m.role == master:
		return Target{Pod: m.config.Pod, Term: m.record.Promised, Acks: m.acks(), Until: m.leading.lease}
	default:
		return Target{Pod: m.leader, Term: m.record.Promised, Acks: h.Lease.Acks, Until: m.following.relayUntil}
	}
}

// Status is the state of the machine for people.
type Status struct {
	State      string   `json:"state"`            // one of the constants
	Reason     string   `json:"reason,omitempty"` // what the pod waits for
	Leader     string   `json:"leader,omitempty"` // the master; also "" while it restores a backup
	Promised   Term     `json:"promised"`
	Members    []Member `json:"members"`
	InSync     []string `json:"inSync,omitempty"` // a master's replicas
	Source     string   `json:"source,omitempty"` // the external master that the data comes from
	Copies     bool     `json:"copies,omitempty"` // the release follows Source, and has no master of its own
	Loss       Loss     `json:"loss,omitzero"`    // as in Record
	Restores   bool     `json:"-"`                // the elected master does not hold the backup yet
	Successor  string   `json:"-"`                // the pod that takes over in a handover
	Switchover bool     `json:"-"`                // this master hands over because an operator asked for it
	Hung       bool     `json:"-"`                // the master's server hangs
}

// The states of a pod.
const (
	StateMaster    = "master"
	StateFenced    = "fenced"   // a master without the lease
	StateHandover  = "handover" // a master that hands over
	StateReplica   = "replica"
	StateSyncing   = "syncing"
	StateFollowing = "following" // an external master; the other pods replicate from this one
	StateWitness   = "witness"
	StateCandidate = "candidate"
	StateWaiting   = "waiting" // for a master, or for the pods that an election needs
)

// Status returns the status.
func (m *Machine) Status() Status {
	s := Status{
		Promised: m.record.Promised, Members: m.record.Members.Pods,
		Source: m.record.Members.Source, Copies: m.followsExternal(), Loss: m.record.Loss, Successor: m.successor,
		Hung: m.following.heartbeat.Lease.Hung || m.role == master && m.hungSince > 0, Switchover: m.switchesOver(),
	}
	if s.Restores = m.restoring(); !s.Restores {
		s.Leader = m.leader
	}
	s.State, s.Reason = m.describe()
	for _, p := range m.peers {
		if m.role == master && p.state.InSync && m.healthy(p) {
			s.InSync = append(s.InSync, p.Name)
		}
	}
	return s
}

// restoring reports whether the release has elected a master that does not hold the backup yet.
func (m *Machine) restoring() bool {
	if m.role == master {
		return m.leading.restores
	}
	return m.config.Restore && m.leader != "" && m.following.heartbeat.Lease.History == ""
}

func (m *Machine) describe() (state, reason string) {
	switch {
	case m.role == candidate:
		return StateCandidate, "waiting for votes"
	case m.restoring():
		return StateWaiting, "waiting for " + m.leader + " to restore a backup"
	case m.role == master && m.followsExternal():
		return StateFollowing, "following " + m.orders.follow
	case m.role == master && m.leading.handover.to != "":
		return StateHandover, "handing over to " + m.leading.handover.to
	case m.role == master && m.now >= m.leading.lease:
		return StateFenced, "most pods do not answer: they may elect another master"
	case m.role == master:
		return StateMaster, ""
	case m.leader == "":
		return StateWaiting, m.obstacle()
	case m.config.Witness:
		return StateWitness, ""
	case m.state().InSync:
		return StateReplica, ""
	default:
		return StateSyncing, "full sync from " + m.leader
	}
}

// obstacle returns what an election waits for.
func (m *Machine) obstacle() string {
	var missing []string
	for _, member := range m.record.Members.Pods {
		if member.Pod != m.config.Pod && !m.hasVoted(member.Pod) {
			missing = append(missing, member.Pod)
		}
	}
	switch {
	case m.now < m.votedUntil:
		return "the last master may still come back"
	case m.self.Name == "":
		return "DNS does not answer yet"
	case !m.positionFinal(m.config.Pod):
		return "this pod's server does not answer yet"
	case len(missing) > 0:
		return "waiting for " + strings.Join(missing, ", ") + ": it may hold newer data, or its vote is needed"
	case m.unknownData() != "":
		return "waiting for " + m.unknownData() + ": it may hold data"
	default:
		return "waiting for another pod to start an election"
	}
}
