package mastership

import "time"

// handover is a planned change of the master. The successor agrees, and the master pauses writes until the successor
// has all earlier ones. Then follows an election that only the successor can win.
type handover struct {
	to      string
	since   time.Duration
	running bool   // the agent transfers the last writes
	order   string // Order.HandoverTo
	once    bool   // Order.Once
	chosen  bool   // Order.Switchover
}

// handoverRetry is the time between two attempts to hand over to the same pod.
const handoverRetry = 2 * time.Second

func (m *Machine) handOver() {
	h := &m.leading.handover
	if h.running || !m.majorityAnswers("") {
		return
	}
	if h.to == "" {
		if h.to = m.handoverTarget(); h.to == "" {
			return
		}
		h.since = m.now
		m.peer(h.to).nextHeartbeat = m.now
	}
	p := m.peer(h.to)
	switch {
	case p == nil, p.mayLeave:
		h.to = ""
		m.handoverFailed(nil)
	case p.agrees && p.echo >= h.since:
		h.running = true
		m.out.Handover = h.to
	case m.now-h.since >= yieldFor:
		h.to = ""
		m.handoverFailed(p)
	default:
		m.wake(h.since + yieldFor)
	}
}

// handoverFailed records that a peer could not take over.
func (m *Machine) handoverFailed(p *peer) {
	if p != nil {
		p.handoverFailed = m.now
	}
	if h := &m.leading.handover; h.once {
		h.order, h.once = "", false
	}
}

// handedOver handles the end of a handover.
func (m *Machine) handedOver(e HandoverEnded) {
	h := &m.leading.handover
	if !h.running || e.Term != m.record.Promised {
		return
	}
	to := h.to
	h.running, h.to = false, ""
	if !e.Done {
		m.handoverFailed(m.peer(to))
		return
	}
	m.stepDown()
	m.endedTerm = m.record.Promised
	m.votedFor, m.successor, m.votedUntil = to, to, m.now+VoteTime
}

// announceSuccessor tells all others that the handover is done. It repeats that until one of them is master, because
// messages can get lost.
func (m *Machine) announceSuccessor() {
	f := &m.following
	if f.lastPreVote == 0 || m.now >= f.lastPreVote+retryInterval {
		f.lastPreVote = m.now
		m.broadcast(Message{Kind: PreVote, Successor: m.successor})
	}
	m.wake(f.lastPreVote + retryInterval)
}

// handoverTarget returns the pod that should be master instead of this one; "" if there is no reason for a handover.
func (m *Machine) handoverTarget() string {
	r := &m.leading
	if m.followsExternal() {
		return ""
	}
	if !m.allHealthy() {
		r.healthySince = 0
	} else if r.healthySince == 0 {
		r.healthySince = m.now
	}
	if p := m.peer(r.handover.order); p != nil && m.canTakeOver(p) {
		return p.Name
	}
	best := m.bestSuccessor()
	switch {
	case best == nil:
	case m.now < m.leaving.handOverAt:
		m.wake(m.leaving.handOverAt)
	case m.leaving.deadline > 0, m.reserve() && !best.state.Reserve:
		return best.Name
	case best.Name == m.config.Home && !best.state.Reserve && m.config.Failback > 0 && r.healthySince > 0 && !m.chosen:
		if m.now-r.healthySince >= m.config.Failback {
			return best.Name
		}
		m.wake(r.healthySince + m.config.Failback)
	}
	return ""
}

// bestSuccessor returns the replica that should take over next; nil if none can.
func (m *Machine) bestSuccessor() (bestSuccessor *peer) {
	for _, p := range m.peers {
		if m.canTakeOver(p) && (bestSuccessor == nil || m.rank(p) < m.rank(bestSuccessor)) {
			bestSuccessor = p
		}
	}
	return bestSuccessor
}

// Successor returns the pod that takes over if an operator asks for a failover now; "" if there is none.
func (m *Machine) Successor() string {
	if p := m.bestSuccessor(); m.role == master && p != nil && !p.state.Reserve {
		return p.Name
	}
	return ""
}

// canTakeOver reports whether a replica could be master now.
func (m *Machine) canTakeOver(p *peer) bool {
	return p.state.InSync && p.state.Intact && !p.state.Leaving && m.healthy(p) && (p.handoverFailed == 0 || m.now-p.handoverFailed >= handoverRetry)
}

func (m *Machine) rank(p *peer) int {
	switch {
	case p.state.Reserve:
		return 2
	case p.Name != m.config.Home:
		return 1
	}
	return 0
}

// healthy reports whether a peer answers, and is a witness or an in-sync member.
func (m *Machine) healthy(p *peer) bool {
	return m.now-p.echo < 2*HeartbeatInterval && !p.mayLeave && (p.state.Witness || p.state.InSync && m.record.Members.index(p.Name, p.state.ID) >= 0)
}

// allHealthy reports whether every pod of the release is healthy, and none was told to stop.
func (m *Machine) allHealthy() bool {
	for _, p := range m.peers {
		if (p.Expected || p.Presence != Absent) && (p.state.Leaving || !m.healthy(p)) {
			return false
		}
	}
	return m.leaving.deadline == 0
}

// handleOrder handles an order.
func (m *Machine) handleOrder(e Order) {
	if e.Follow != "" {
		m.orders.follow = e.Follow
	}
	if m.role != master {
		if e.Force {
			// Pods with more data may become candidates first.
			m.orders.force, m.following.readySince = true, 0
		}
		return
	}
	if h := &m.leading.handover; e.Switchover && e.HandoverTo == m.config.Pod {
		m.chosen = true
	} else if e.HandoverTo != "" {
		h.order, h.once, h.chosen = e.HandoverTo, e.Once, e.Switchover
	}
	if e.Promote {
		m.promote()
	}
	if r := &m.leading; e.Restored && r.restores {
		r.restores, r.process, r.began = false, m.record.Process, m.position()
		m.record.Synced, m.record.Cleared = m.record.Promised, m.record.Losses
		m.out.Save = true
	}
}
