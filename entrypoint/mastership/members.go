package mastership

import (
	"slices"
	"time"
)

// peerProgress is what a master tracks for each peer.
type peerProgress struct {
	nextHeartbeat  time.Duration // the next heartbeat
	removal        mark          // since the peer has to be removed from the members
	loss           mark          // since it reported a loss
	losses         uint64        // State.Losses for that loss
	cleared        uint64        // the last loss that no longer matters: see Record.Cleared
	joined         bool          // a majority knows it as a member
	mayLeave       bool          // it was told to stop, and may exit
	handoverFailed time.Duration // when a handover to it failed
	lastStray      time.Duration // when its server last replicated although it is no member
}

// mark is an offset that the master's server had reached after an event. It is measured by a poll that
// began after the event, or it would miss writes in between.
type mark struct {
	since    time.Duration // 0: nothing happened
	measured bool          // offset is valid
	offset   int64
}

func (l *Members) index(pod string, id uint64) int {
	for i := range l.Pods {
		if m := &l.Pods[i]; m.ID == id && m.Pod == pod {
			return i
		}
	}
	return -1
}

func (l *Members) named(pod string) int {
	for i := range l.Pods {
		if l.Pods[i].Pod == pod {
			return i
		}
	}
	return -1
}

func (l *Members) has(pod string) bool { return l.named(pod) >= 0 }

// adoptMembers adopts a later list from any pod.
func (m *Machine) adoptMembers(l Members) {
	if len(l.Pods) == 0 || !l.after(m.record.Members.Version) {
		return
	}
	if !m.config.Witness && l.joined(m.config.Pod, m.record.ID) != m.record.Members.joined(m.config.Pod, m.record.ID) {
		m.recordLoss(m.now)
	}
	m.record.Members = l
	m.out.Save = true
	for _, member := range l.Pods {
		if member.Pod != m.config.Pod {
			m.ensurePeer(member.Pod)
		}
	}
}

// joined returns Member.Joined; 0 if the pod is no member.
func (l *Members) joined(pod string, id uint64) uint64 {
	if i := l.index(pod, id); i >= 0 {
		return l.Pods[i].Joined
	}
	return 0
}

// updateMembers updates the list of members: one change at a time, and only after a majority has saved
// the last one. So any two majorities share a pod.
func (m *Machine) updateMembers() {
	stored, r := m.stored(), &m.leading
	r.joined = m.record.Members.index(m.config.Pod, m.record.ID) >= 0 && (r.joined || stored)
	for _, p := range m.peers {
		// WAIT counts every replica, even one that an election would not ask.
		p.joined = m.record.Members.index(p.Name, p.state.ID) >= 0 && (p.joined || stored)
		m.updatePeer(p)
	}
	confirm := m.nextConfirm(stored)
	if !stored && !r.alone {
		return
	}
	if pods := m.nextMembers(stored); pods != nil {
		m.setMembers(pods)
	} else if stored && confirm != m.record.Members.Confirm && m.majorityAnswers("") {
		m.record.Members.Confirm = confirm
		m.setMembers(m.record.Members.Pods)
	}
}

// confirm returns how many replicas have each confirmed write.
func (m *Machine) confirm() int { return max(1, m.record.Members.Confirm) }

// replicas returns how many replicas must have a write of this master. Until a majority knows its list, another
// pod may win an election with the previous master's list, where one of these replicas may be missing. So one more
// must have the write.
func (m *Machine) replicas() int { return m.confirm() + count(!m.leading.joined) }

// desiredConfirm returns how many replicas should confirm a write.
func (m *Machine) desiredConfirm() int {
	if m.config.Confirm > 0 {
		return m.config.Confirm
	}
	return Confirms(m.record.Members.data())
}

// nextConfirm returns the next value of Members.Confirm, which elections rely on. To raise it, writes first wait
// for more replicas at every endpoint, until enough replicas have everything. To lower it, writes wait for as many
// as before until a majority knows the new list.
func (m *Machine) nextConfirm(stored bool) int {
	r, wanted, now := &m.leading, m.desiredConfirm(), m.record.Members.Confirm
	if n := max(wanted, now); stored || n > r.acks {
		r.acks = n
	}
	switch {
	case wanted <= now:
		r.raised = mark{}
		return wanted
	case r.raised.since == 0:
		r.raised.since = m.now + LeaseTime
	case r.raised.measured:
		if have, _ := m.holders(r.raised.offset, nil); have >= wanted {
			return wanted
		}
	}
	return now
}

func (l *Members) data() (n int) {
	for _, e := range l.Pods {
		n += count(e.Data)
	}
	return n
}

func (m *Machine) setMembers(pods []Member) {
	l := &m.record.Members
	m.leading.alone = len(l.Pods) == 1 && m.isSelf(l.Pods[0])
	m.leading.fewer = len(pods) < len(l.Pods) && (&Members{Pods: pods}).data() == l.data()
	l.Pods = pods
	l.Number++
	m.out.Save = true
	m.heartbeatNow()
}

// nextMembers returns the list after the next change; nil if none is due.
func (m *Machine) nextMembers(stored bool) []Member {
	l := &m.record.Members
	self := l.index(m.config.Pod, m.record.ID)
	if i := l.named(m.config.Pod); self < 0 && i >= 0 {
		return slices.Delete(slices.Clone(l.Pods), i, i+1)
	} else if self < 0 {
		return append(slices.Clone(l.Pods), m.member(m.config.Pod, m.record.ID, false))
	}
	for i, e := range l.Pods {
		// Without failover this pod takes its vote first, then the last master loses its own.
		if vote := m.mayVote(e.Pod); vote != e.Vote && (vote || l.Pods[self].Vote) {
			pods := slices.Clone(l.Pods)
			pods[i].Vote = vote
			return pods
		}
	}
	if pods := m.withoutSilentWitness(); pods != nil {
		return pods
	}
	for i, e := range l.Pods {
		if p := m.peer(e.Pod); p != nil && p.removal.since > 0 && (!e.Data || m.canRemove(p, e)) && m.majorityAnswers(e.Pod) {
			return slices.Delete(slices.Clone(l.Pods), i, i+1)
		}
	}
	if !stored {
		return nil // only a pod that was just added may be removed: see leading.alone
	}
	// Two pods with data need witnesses, so that either can go on alone. More pods need none, and
	// must not depend on them.
	data := l.data()
	if i := slices.IndexFunc(l.Pods, func(e Member) bool { return !e.Data }); i >= 0 && data != 2 && m.majorityAnswers(l.Pods[i].Pod) {
		return slices.Delete(slices.Clone(l.Pods), i, i+1)
	}
	for _, p := range m.peers {
		if !l.has(p.Name) && p.arrived > 0 && m.now-p.echo < removeAfter && !p.mayLeave && m.majorityAnswers("") && (!p.state.Witness || data == 2 && !p.state.Leaving) {
			return append(slices.Clone(l.Pods), m.member(p.Name, p.state.ID, p.state.Witness))
		}
	}
	return nil
}

// withoutSilentWitness removes a silent witness, even if most voters are silent. Only a pod with data can
// be elected, so it is enough that all these pods answer, and get the new list.
func (m *Machine) withoutSilentWitness() []Member {
	l := &m.record.Members
	i := slices.IndexFunc(l.Pods, func(e Member) bool {
		if e.Data {
			return false
		}
		p := m.peer(e.Pod)
		return p != nil && p.removal.since > 0
	})
	if i < 0 {
		return nil
	}
	for _, e := range l.Pods {
		if p := m.peer(e.Pod); e.Data && !m.isSelf(e) && (p == nil || m.now-p.echo >= 2*HeartbeatInterval || p.state.ID != e.ID) {
			return nil
		}
	}
	return slices.Delete(slices.Clone(l.Pods), i, i+1)
}

// majorityAnswers reports whether a majority of the voters answers, without the pod that has to be removed.
// Otherwise another master may have been elected, and the new list could not be saved. The last pod goes on
// alone.
func (m *Machine) majorityAnswers(without string) bool {
	voters, n := 0, 0
	for _, e := range m.record.Members.Pods {
		if !e.Vote || e.Pod == without {
			continue
		}
		p := m.peer(e.Pod)
		voters++
		n += count(m.isSelf(e) || p != nil && m.now-p.echo < 2*HeartbeatInterval)
	}
	return 2*n > voters
}

// updatePeer updates a peer's progress from its answers.
func (m *Machine) updatePeer(p *peer) {
	i := m.record.Members.named(p.Name)
	// A pod that is still a member is needed again if another one is lost, unless the previous master has let it go.
	p.mayLeave = p.state.Exits || p.state.Leaving && (i < 0 && p.mayLeave || m.canLeave(p))
	h := &m.leading.handover
	// If the successor were removed, it would have an older list than this pod, and not get its vote.
	successor := h.running && h.to == p.Name
	member := i >= 0 && !successor
	silent := member && m.now-p.echo >= removeAfter
	forgot := member && p.forgot(m.record.Members.Pods[i])
	// Without failover, a silent pod is removed only while another replica is in sync: it may be the only one
	// that has a write.
	drop := member && p.mayLeave || silent && (m.config.Failover || m.inSync(p) > 0 || p.removed()) || forgot
	switch {
	case !drop:
		p.removal = mark{}
	case p.removal.since == 0:
		p.removal.since = m.now
		m.out.Poll = true
	}
	// A pod that has not answered yet may not know that it is a member.
	stray := i < 0 || p.arrived > 0 && !p.joined
	detached := p.mayLeave && !p.state.InSync // a connection of the previous pod of this name may be left
	if (stray || silent || forgot || detached) && m.replicates(p.Name) {
		m.out.Disconnect = append(m.out.Disconnect, p.Name)
		if stray {
			p.lastStray = m.now
		}
	}
	if i < 0 {
		p.loss, p.cleared = mark{}, 0 // it misses each new write
	} else if !p.state.Intact && p.state.Losses != 0 && p.state.Losses != p.losses {
		p.losses, p.loss = p.state.Losses, mark{since: m.now}
		m.out.Poll = true
	}
	if p.loss.measured {
		// Pods vote for a successor because it has all data itself. It is not enough that others have it.
		if have, _ := m.holders(p.loss.offset, p); have >= m.replicas() && h.to != p.Name || m.reached(p, p.loss.offset) {
			p.cleared, p.loss = p.losses, mark{}
		}
	}
}

// measureMarks sets the offsets of the marks after a poll of the master's server. A pod that has to be
// removed must be disconnected before, or it could confirm one more write.
func (m *Machine) measureMarks() {
	s := &m.server
	if r := &m.leading.raised; r.since > 0 && !r.measured && s.Asked >= r.since {
		r.offset, r.measured = s.Offset, true
	}
	for _, p := range m.peers {
		if connected := m.replicates(p.Name); p.removal.since > 0 && s.Asked >= p.removal.since && p.removal.measured == connected {
			p.removal.offset, p.removal.measured = s.Offset, !connected
		}
		if p.loss.since > 0 && !p.loss.measured && s.Asked >= p.loss.since {
			p.loss.offset, p.loss.measured = s.Offset, true
		}
	}
}

// reached reports whether a replica has everything up to an offset of this term.
func (m *Machine) reached(p *peer, offset int64) bool {
	at := p.state.Position
	return at.Term == m.record.Promised && at.Offset >= offset
}

// holders counts the replicas that have everything up to an offset, and all replicas.
func (m *Machine) holders(offset int64, except *peer) (have, all int) {
	for _, member := range m.record.Members.Pods {
		p := m.peer(member.Pod)
		if p == nil || p == except || !member.Data {
			continue
		}
		if p.forgot(member) {
			continue
		}
		// Without failover, silent pods stay members for as long as they are the only ones that have a write.
		silent := m.now-p.echo >= removeAfter
		has := p.state.ID == member.ID && m.reached(p, offset) && (m.config.Failover || !silent)
		have += count(has)
		all += count(has || !silent || !p.removed()) // a pod that is gone for good will never get the write
	}
	return have, all
}

// removed reports whether the operator has removed the pod for good.
func (p *peer) removed() bool { return !p.Expected && p.Presence == Absent }

// forgot reports whether a member came back without its record, and thus without its data.
func (p *peer) forgot(e Member) bool { return p.arrived > 0 && p.state.ID != e.ID }

// acks returns how many replicas have to confirm a write: one more for each that WAIT counts although no
// election would ask it. Such a server reconnects after it was disconnected.
func (m *Machine) acks() int {
	n := m.leading.acks + count(!m.leading.joined)
	for _, p := range m.peers {
		if p.lastStray > 0 && m.now-p.lastStray < strayTime && !p.mayLeave && !p.joined {
			n++
		}
	}
	for i, replica := range m.server.Replicas {
		// It belongs to another release that follows this one. Or it has reconnected, and its old
		// connection still counts.
		n += count(m.peer(replica) == nil || slices.Contains(m.server.Replicas[:i], replica))
	}
	return n
}

// canRemove reports whether every confirmed write is on enough other pods.
func (m *Machine) canRemove(p *peer, e Member) bool {
	if !m.config.Failover && p.forgot(e) {
		return p.removal.measured // it has no data any more, and silent pods may never come back
	}
	have, all := m.holders(p.removal.offset, p)
	if !m.config.Failover && !p.mayLeave && m.now-p.echo >= removeAfter && !p.removed() {
		all = max(all, 1) // the replica in sync may be no member yet
	}
	return p.removal.measured && have >= min(m.replicas(), all)
}
