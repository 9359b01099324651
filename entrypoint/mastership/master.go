package mastership

import (
	"slices"
	"time"
)

// leading is the state of a master.
type leading struct {
	process        uint64        // of its server
	restores       bool          // its server has to load a backup first
	lease          time.Duration // when it ends
	leaseLostSince time.Duration // since when the lease has expired; 0: it has not
	named          bool          // the server has had a replica, so its replication id is final
	followed       bool          // it has had a replica
	joined         bool          // a majority knows the list of this term, with this pod on it
	began          Position      // when the term began
	acks           int           // how many replicas confirm a write now
	fewer          bool          // the last change only removed a witness
	alone          bool          // the previous list had only this pod, so no other can have been elected since
	raised         mark          // since when acks is more than Members.Confirm
	healthySince   time.Duration // since when all pods are healthy; 0: they are not
	handover       handover
}

// stepMaster runs at each step of a master.
func (m *Machine) stepMaster() {
	r := &m.leading
	if s := &m.server; r.restores {
		m.out.Restore = true
	} else if s.State == Down || s.Process != r.process {
		m.stepDown()
		return
	}
	if r.lease = m.lease(); m.now < r.lease {
		r.leaseLostSince = 0
	} else if r.leaseLostSince == 0 {
		r.leaseLostSince = m.now
	}
	if lost := r.leaseLostSince; lost > 0 && !m.releaseStops() && (m.allAnswer() || m.config.GiveUp > 0 && m.now-lost > m.config.GiveUp) {
		// Most voters lost their records, or are gone: a new election is needed. If they are gone because the release
		// stops, this pod exits soon.
		m.stepDown()
		m.candidacy.noMasterSince = lost
		return
	}
	r.named = r.named || len(m.server.Replicas) > 0
	r.followed = r.followed || r.named || m.inSync(nil) > 0
	m.fence()
	m.detectReleaseStop()
	m.updateMembers()
	m.replaceHung()
	m.handOver()
	m.sendHeartbeats()
}

// stepDown makes a master a follower. Once the server accepts no more writes, a pre-vote tells the others, so
// that they need not wait for the end of the lease.
func (m *Machine) stepDown() {
	m.role, m.leader, m.leaderSince, m.candidacy.noMasterSince = follower, "", m.now, m.now
	m.votedFor, m.successor, m.votedUntil = "", "", m.now
	m.leading, m.chosen = leading{}, false
	m.following = following{}
	m.out.Poll = true
}

// allAnswer reports whether every member that still exists answers, even if it lost its record.
func (m *Machine) allAnswer() bool {
	return !slices.ContainsFunc(m.record.Members.Pods, func(e Member) bool {
		p := m.peer(e.Pod)
		return p != nil && m.now-p.echo >= removeAfter && !m.gone(p)
	})
}

// fence prevents writes to a master that loses its lease, by clients that connect to the server itself. If the
// server does not confirm the fence, it is frozen: that works without its answer, and can be undone.
func (m *Machine) fence() {
	r := &m.leading
	confirmed := m.server.State == Up && m.server.MinReplicas == Fenced
	m.frozen = m.now >= r.lease && (m.frozen || !confirmed) && !r.handover.running
	if r.lease < forever {
		m.wake(r.lease - fenceBefore)
		m.wake(r.lease)
	}
}

// minReplicas returns min-replicas-to-write. It protects writes if the server was frozen together with this
// process, and wakes up first.
func (m *Machine) minReplicas() int {
	switch {
	case m.role != master, m.leading.restores, m.now >= m.leading.lease-fenceBefore:
		return Fenced
	case m.hasVeto():
		return 0
	}
	connected := 0
	for _, p := range m.peers {
		connected += count(p.state.InSync && m.healthy(p) && m.replicates(p.Name))
	}
	return min(m.replicas(), connected)
}

// inSync returns the number of in-sync replicas.
func (m *Machine) inSync(except *peer) (n int) {
	for _, p := range m.peers {
		n += count(p != except && p.state.InSync && m.now-p.echo < removeAfter)
	}
	return n
}

// sendHeartbeats sends the heartbeats that are due, and more of them while the master waits for answers.
func (m *Machine) sendHeartbeats() {
	if open := m.leaderSince + fastHeartbeat; m.now < open && !m.followsExternal() && (m.record.History == "" || m.server.MinReplicas == Fenced) {
		// The new master's server does not accept writes yet: it would refuse the clients that a heartbeat
		// sends to it.
		m.wake(open)
		return
	}
	interval := HeartbeatInterval
	pressing := m.hurries()
	if pressing {
		interval = fastHeartbeat
	}
	for _, p := range m.peers {
		if p.nextHeartbeat = min(p.nextHeartbeat, m.now+interval); p.nextHeartbeat <= m.now {
			p.nextHeartbeat = m.now + interval
			m.send(m.heartbeatFor(p, pressing))
		}
		m.wake(p.nextHeartbeat)
	}
}

// hurries reports whether the master waits for answers, and so sends more heartbeats.
func (m *Machine) hurries() bool {
	return m.hungSince > 0 || m.leading.handover.to != "" || !m.stored() ||
		slices.ContainsFunc(m.peers, func(p *peer) bool { return p.removal.since > 0 || p.loss.since > 0 })
}

// heartbeatNow makes the next heartbeats due now.
func (m *Machine) heartbeatNow() {
	for _, p := range m.peers {
		p.nextHeartbeat = m.now
	}
}

func (m *Machine) heartbeatFor(p *peer, poll bool) Message {
	e := Message{Kind: Heartbeat, To: p.Name, Term: m.record.Promised, Echo: p.at}
	e.Lease = Lease{
		For: p.clock, Left: m.left(p), Acks: m.acks(), Cleared: p.cleared, Poll: poll,
		Join:  p.joined && !p.mayLeave && m.record.History != "",
		Spare: m.inSync(p) >= m.replicas(),
		Hung:  m.hungSince > 0,
		Go:    p.mayLeave && (m.releaseStops() || !m.record.Members.has(p.Name)),
	}
	if h := m.record.History; h != "" {
		e.Lease.History, e.Lease.Offset, e.Lease.Alone = h, m.server.Offset, !m.leading.named
	}
	if p.Name == m.leading.handover.to {
		e.Successor, e.Lease.Chosen = p.Name, m.switchesOver()
	}
	return e
}

// left returns how long another pod's endpoint may relay replies, from when that pod sent its last answer.
func (m *Machine) left(p *peer) time.Duration {
	switch {
	case m.leading.lease < forever:
		// If the pod's clock has stood still, it trusts the lease for too long. This limits the time.
		return min(m.leading.lease-p.arrived, LeaseTime)
	case m.config.Failover:
		// The lease may end soon after the list of members has grown.
		return LeaseTime / 2
	default:
		return time.Minute
	}
}

// handleAnswer stores the promise of a follower.
func (m *Machine) handleAnswer(p *peer, e *Message) {
	overtaken := e.Echo < p.echo || e.Echo == p.echo && e.At < p.at
	if m.role != master || e.Term != m.record.Promised || e.Promised != e.Term || overtaken {
		return
	}
	first := p.at == 0
	p.reply = reply{
		state: e.State, echo: e.Echo, at: e.At, clock: e.Clock, arrived: m.now, promised: e.Echo + LeaseTime - Drift,
		stored: e.Members.Version, agrees: e.Successor == p.Name,
	}
	if first {
		p.nextHeartbeat = m.now // so that its write endpoint gets a lease
	}
}

// replaceHung kills a server that hangs if the others can elect a master without it, and one of them has all
// confirmed writes. Only states from after a replica was detached count: the server may have woken up before that,
// and a full sync would drop the replica's data. Pods that have to stop don't count either.
func (m *Machine) replaceHung() {
	if !m.hangs() {
		return
	}
	if m.hungSince == m.now {
		m.heartbeatNow()
	}
	complete, late := false, m.now-m.hungSince > hangTimeout
	for _, p := range m.peers {
		s := p.state
		p.voterState, p.vote = s, !s.Leaving && m.now-p.echo < HeartbeatInterval && (s.Polled >= m.hungSince || s.Witness && p.echo >= m.hungSince)
		complete = complete || p.vote && (m.reached(p, m.server.Offset) || s.Intact && (late || m.unused() && s.Position.compare(m.leading.began) >= 0))
	}
	m.out.Kill = m.out.Kill || complete && (m.wins(0) || late && m.majority())
}

// unused reports whether the server hung right after the election. No replica got in sync, so no write was
// confirmed since.
func (m *Machine) unused() bool {
	return !m.leading.followed && m.hungSince-m.leaderSince < 2*HangAfter
}

// hangs reports whether this pod's server hangs, and not because it is frozen or hands over.
func (m *Machine) hangs() bool {
	if m.server.State != Hung || m.frozen || m.leading.handover.running {
		m.hungSince = 0
	} else if m.hungSince == 0 {
		m.hungSince = m.now
	}
	return m.hungSince > 0
}
