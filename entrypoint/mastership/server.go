package mastership

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// updateServer handles a new state of this pod's server.
func (m *Machine) updateServer(e *Server) {
	if e.Process != 0 && e.Process != m.record.Process {
		m.handleRestart(e)
	}
	if e.State != Hung {
		m.hungSince = 0
	}
	if e.State != Up {
		m.server.Asked, m.server.Process, m.server.State = e.Asked, e.Process, e.State
		return
	}
	m.adoptHistory(e)
	m.server = *e
	f := &m.following
	switch {
	case m.role == master && e.Process == m.leading.process:
		// The master's data is the data of the release.
		m.measureMarks()
		if e.Resynced > 0 && m.followsExternal() {
			// A full sync from the external master: the offsets belong to another history now.
			m.becomeCandidate()
		}
	case e.Process != m.restart.checked:
		m.restart.checked = e.Process
		if h := m.record.History; h != e.History && h != e.Before && h != "" && !m.loadedOwnLog(e) || e.Empty && !m.record.intact() {
			// The server loaded an older snapshot, one of another history, or one from during a full sync.
			m.recordLoss(e.Asked)
			m.record.Synced = Term{}
		}
	case e.Flushed, e.Resynced > 0 && e.History != m.record.Stream.History:
		m.recordLoss(e.Asked)
		m.record.Synced = Term{}
	case e.Resynced > m.lostAt:
		// After the full sync it has everything that the master has.
		m.record.Cleared = m.record.Losses
		m.out.Save = true
	}
	if e.History != m.record.History && (m.role != master || m.promoted()) {
		// A partial resync and a promotion change the replication id, but not the data.
		m.record.History = e.History
		m.out.Save = true
		if m.role == master && !m.followsExternal() {
			m.recordServed(m.record.Promised)
		}
	}
	m.updateSynced()
	if e.Source != m.want().Source {
		f.polled = 0
	} else if f.heartbeat.At > 0 && e.Asked >= f.arrived {
		f.polled = f.heartbeat.At
	}
	if f.answerDue {
		f.answerDue = f.polled != f.heartbeat.At
		m.sendAnswer()
	}
}

// adoptHistory takes the master's replication id from a full sync that has just ended. A server changes its id when it gets
// its first replica, and the master may fail before it reports the new one. This pod may have given it up and detached by now.
func (m *Machine) adoptHistory(e *Server) {
	s := &m.record.Stream
	if m.aloneSince > 0 && e.Resynced >= m.aloneSince && cmp.Or(e.Source, m.server.Source) == s.Term.Pod && s.Term == m.record.Promised {
		s.History, s.Offset = e.History, e.Offset
	}
}

// loadedOwnLog reports whether a restarted server loaded the append-only file that it wrote as master. No full sync has
// replaced that, so it is the same history even if the record has missed a change of the replication id.
func (m *Machine) loadedOwnLog(e *Server) bool {
	return e.Logged && m.record.Synced == m.record.Promised && m.record.Synced.Pod == m.config.Pod
}

// handleRestart records whether a new server process started with all data of the one before.
func (m *Machine) handleRestart(e *Server) {
	r := &m.record
	switch complete := r.Process > 0 && r.Process >= e.Since; {
	case complete && r.intact():
		m.restart.completeTerm = r.Synced
	case !complete:
		m.recordLoss(e.Asked)
		if e.Logged {
			m.restart.completeTerm = r.Synced
		}
		if r.History == "" {
			// This pod was elected, but its server may never have been promoted.
			r.Synced = Term{}
		}
	}
	r.Process = e.Process
	m.out.Save = true
}

// detectOldVolume records a loss if this pod's volume was replaced by an earlier copy. That is so if another pod, which
// lost nothing itself, has more of what this pod wrote as master.
func (m *Machine) detectOldVolume(other State) {
	if other.Intact && m.restart.completeTerm == other.Position.Term && m.restart.completeTerm.Pod == m.config.Pod && other.Position.Offset > m.server.Offset {
		m.recordLoss(m.now)
	}
}

// promoted reports whether the master's server was promoted, or has the data of the external master.
func (m *Machine) promoted() bool {
	s := &m.server
	return s.State == Up && s.Process == m.leading.process && (s.Master || m.followsExternal() && (s.LinkUp || !s.Empty))
}

// recordServed records that a master accepts writes.
func (m *Machine) recordServed(t Term) {
	if t.after(m.record.Served.Term) {
		m.record.Served = Served{t, m.time()}
		m.out.Save = true
	}
}

// time returns the Unix time.
func (m *Machine) time() int64 { return m.config.Epoch + int64(m.now/time.Second) }

// recordLoss records that the server may have lost writes that it acknowledged before a time.
func (m *Machine) recordLoss(before time.Duration) {
	m.record.Losses++
	m.lostAt, m.restart.completeTerm = before, Term{}
	m.out.Save = true
}

// updateSynced updates Record.Synced once the server has everything that the master started with: its offset has
// reached Stream.Offset. A link that is up is not enough.
func (m *Machine) updateSynced() {
	s, r := &m.server, &m.record
	if m.role != master && s.State == Up && !s.Syncing && s.History == r.Stream.History && s.Offset >= r.Stream.Offset && r.Synced != r.Stream.Term {
		r.Synced = r.Stream.Term
		m.out.Save = true
	}
}

// complete reports whether the server restarted with everything that this pod wrote as master.
func (m *Machine) complete() bool {
	return m.restart.completeTerm == m.record.Synced && m.restart.completeTerm.Pod == m.config.Pod
}

func (m *Machine) position() Position {
	s := &m.server
	switch {
	case s.State != Up || s.Syncing || s.Empty && m.record.Synced == Term{}:
		return Position{}
	case m.complete() && m.record.intact():
		return Position{m.record.Synced, math.MaxInt64}
	default:
		return Position{m.record.Synced, max(s.Offset, 1)}
	}
}

// state returns this pod's state for messages.
func (m *Machine) state() State {
	s := &m.server
	up := s.State == Up
	return State{
		ID: m.record.ID, Position: m.position(), Polled: m.following.polled,
		InSync: up && m.leader != "" && s.LinkUp && !s.Syncing && m.record.Synced == m.record.Promised,
		Losses: m.record.Losses, Served: m.record.Served, Intact: up && !s.Syncing && m.record.intact(), Complete: m.complete(),
		Loading: !up && !m.config.Witness, Witness: m.config.Witness, Reserve: m.reserve(), Leaving: m.leaving.deadline > 0, Exits: m.leaving.exits,
		Replaced: m.record.replaced() || m.challenged(),
	}
}

// reserve reports whether this pod is master only if no other pod can be.
func (m *Machine) reserve() bool { return m.config.Reserve || m.server.Reserve }

// positionFinal reports whether this pod's position can't change before the candidate wins: the server accepts no
// writes, and follows no other pod. Only then may the pod vote. Otherwise its server might acknowledge writes of the
// old master after the vote.
func (m *Machine) positionFinal(candidate string) bool {
	s := &m.server
	switch {
	case m.config.Witness, m.successor == candidate && (m.successor == m.config.Pod || m.endedTerm.Pod == m.config.Pod):
		// After a handover the old master's server pauses writes.
		return true
	case s.State == Down || s.State == Loading:
		// Without failover, the master waits for its own data.
		return m.config.Failover
	case s.State != Up || s.Asked < m.leaderSince || s.Master:
		return false
	default:
		return s.Source == "" || s.Source == candidate
	}
}

// want returns the desired state of the server.
func (m *Machine) want() Want {
	w := Want{Frozen: m.frozen, MinReplicas: Fenced}
	h := &m.following.heartbeat
	switch {
	case m.config.Witness:
		return Want{}
	case m.leading.handover.running, m.successor == m.config.Pod:
		w.Role, w.MinReplicas = HandsOff, m.minReplicas()
	case m.role == master && !m.leading.restores:
		w.Role, w.MinReplicas = Master, m.minReplicas()
		if m.followsExternal() {
			w.Role = External
		}
	case m.leader != "" && h.Lease.Join && (!h.Lease.Hung || m.server.Syncing) && m.record.Members.index(m.config.Pod, m.record.ID) >= 0:
		w.Role, w.Source = Replica, m.leader
	}
	// In all other cases it is detached: a master that was silent might come back as a replica of a stale master.
	return w
}

// replicates reports whether a pod's server was a replica of this master's at the last poll.
func (m *Machine) replicates(pod string) bool { return slices.Contains(m.server.Replicas, pod) }
