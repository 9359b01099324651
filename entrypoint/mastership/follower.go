package mastership

import "time"

// following is the state of a follower.
type following struct {
	heartbeat   Message       // the latest
	arrived     time.Duration // when it came
	polled      time.Duration // see State.Polled
	relayUntil  time.Duration // until when the write endpoint may relay replies
	answerDue   bool          // the master waits for an answer from a new poll
	readySince  time.Duration // since when it could vote and has no master
	lastPreVote time.Duration // when it last sent a pre-vote
	timedOut    string        // the last master, if this pod has waited for it until its promise ended
}

// handleHeartbeat handles a master's heartbeat. The answer is a promise.
func (m *Machine) handleHeartbeat(e *Message) {
	f, promised := &m.following, m.record.Promised
	switch {
	case e.Term.Number < promised.Number, e.Term.Number == promised.Number && m.leader != "" && promised.after(e.Term):
		// The answer tells the old master of the later term.
		m.send(Message{Kind: Answer, To: e.From, Term: e.Term, Echo: e.At})
		return
	case e.Term == m.endedTerm, e.Term == f.heartbeat.Term && e.At < f.heartbeat.At:
		return // a later message has arrived before
	case m.leader != e.From, promised != e.Term:
		m.becomeFollower(e)
	}
	m.votedFor, m.votedUntil = e.From, m.now+LeaseTime
	f.heartbeat, f.arrived, m.chosen = *e, m.now, e.Lease.Chosen
	if m.successor = e.Successor; m.leaving.deadline > 0 {
		m.successor = ""
	}
	m.applyLease(e)
	m.sendAnswer()
}

// applyLease applies the lease of a heartbeat.
func (m *Machine) applyLease(e *Message) {
	f, r, l := &m.following, &m.record, &e.Lease
	// The master may have last heard an earlier pod or process of this name, whose times mean nothing here.
	heard := l.For == m.config.ID
	if heard {
		f.relayUntil = e.Echo + l.Left
	}
	if m.frozen && l.Spare && heard && e.Echo >= m.leaderSince {
		// The old master's server must not execute commands that wait in its sockets.
		m.frozen, m.out.Kill = false, true
	}
	if l.Cleared != 0 && l.Cleared == r.Losses && l.Cleared != r.Cleared {
		r.Cleared = l.Cleared
		m.out.Save = true
	}
	if !l.Alone {
		m.aloneSince = 0
	} else if m.aloneSince == 0 || r.Stream.Term != e.Term {
		m.aloneSince = m.now
	}
	if s := r.Stream; l.History != "" && (s.Term != e.Term || s.History != l.History) {
		r.Stream = Stream{e.Term, l.History, l.Offset}
		m.out.Save = true
		if e.Members.Own || e.Members.Source == "" {
			m.recordServed(e.Term)
		}
	}
	f.answerDue = l.Poll
	m.out.Poll = m.out.Poll || l.Poll
	m.leaving.allowed = l.Go && m.leaving.deadline > 0 && heard && e.Echo >= m.leaving.toldAt
	m.updateSynced()
}

// becomeFollower follows a master with a later term, or one that was silent.
func (m *Machine) becomeFollower(e *Message) {
	m.promise(e.Term)
	m.role, m.leader, m.leaderSince, m.orders.force = follower, e.From, m.now, false
	m.leading = leading{}
	m.following = following{}
	m.out.Poll = true
}

// sendAnswer answers the latest heartbeat.
func (m *Machine) sendAnswer() {
	h := &m.following.heartbeat
	if m.leader == "" {
		return
	}
	e := Message{Kind: Answer, To: h.From, Term: h.Term, Echo: h.At}
	if s := m.state(); m.successor == m.config.Pod && s.InSync && s.Intact {
		e.Successor = m.config.Pod
	}
	m.send(e)
}

// stepFollower runs at each step of a follower.
func (m *Machine) stepFollower() {
	if (m.leader != "" || m.successor != "") && m.now >= m.votedUntil {
		last := m.leader
		m.dropMaster("", 0)
		m.following.timedOut = last
	}
	if m.frozen = m.frozen && m.now < m.leaderSince+2*HeartbeatInterval; m.frozen {
		// A new master may say that it does not need this server's data.
		m.wake(m.leaderSince + 2*HeartbeatInterval)
		return
	}
	if m.leader != "" {
		m.wake(m.votedUntil)
		return
	}
	if m.hangs() {
		// A hung server can't report its data, and an election may be waiting for that. After a
		// restart it can.
		m.out.Kill = m.now >= m.hungSince+hangTimeout
		m.wake(m.hungSince + hangTimeout)
	}
	m.answerVoteRequest()
	if m.now < m.votedUntil && m.votedFor != m.config.Pod {
		m.wake(m.votedUntil)
		if m.successor != "" && m.endedTerm.Pod == m.config.Pod {
			m.announceSuccessor()
		}
		return
	}
	m.preVote()
}

// dropMaster stops following a master that is silent or has stepped down. After a handover, this pod votes for
// no pod but the successor for a while.
func (m *Machine) dropMaster(successor string, bound time.Duration) {
	if m.leader != "" {
		m.candidacy.noMasterSince = m.now
	}
	m.leader, m.leaderSince = "", m.now
	m.votedFor, m.successor, m.votedUntil = successor, successor, m.now+bound
	m.following = following{}
	m.out.Poll = true
}

// handlePreVote stores the state of a pod without a master, for preVote.
func (m *Machine) handlePreVote(p *peer, e *Message) {
	if p.lastPreVote == 0 || m.now-p.lastPreVote > 3*retryInterval {
		p.preVotesSince = m.now
	}
	p.lastPreVote = m.now
	if m.role != candidate || !p.vote {
		// Messages can arrive out of order: the pod may have lost its data or its record after this one, and then voted.
		p.voterState = e.State
	}
	t := m.record.Promised
	if m.role == master {
		p.nextHeartbeat = m.now
	}
	if t.Pod != e.From || e.Promised != t && e.Promised.Number <= t.Number || t == m.endedTerm || m.role != follower {
		return
	}
	// That pod was master or candidate, and is not any more. If it lost its record, it may have ended another term
	// with the same number before.
	m.endedTerm = t
	successor, bound := e.Successor, time.Duration(0)
	if successor == m.config.Pod && !m.state().Intact {
		successor = "" // it has restarted since, and lost data
	}
	if successor != "" {
		bound = VoteTime
	}
	m.dropMaster(successor, bound)
}
