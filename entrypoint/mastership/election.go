package mastership

import (
	"cmp"
	"slices"
	"time"
)

// candidacy is the state of elections in a pod.
type candidacy struct {
	began         time.Duration // when this pod became a candidate
	nextRequest   time.Duration // when to send the vote requests again
	notBefore     time.Duration // when it may become a candidate again
	noMasterSince time.Duration // since when there is no master
	highestTerm   uint64        // the highest known term number
	rivalTerm     uint64        // the highest term number of another candidate
	request       Message       // the latest vote request without an answer
	requestedAt   time.Duration // when request arrived
}

// preVote runs in a pod that has no master and may vote. It sends pre-votes to all others, and becomes a
// candidate if it would win and no other pod has more data.
func (m *Machine) preVote() {
	f, c := &m.following, &m.candidacy
	if m.self.Name == "" || !m.positionFinal(m.config.Pod) || m.waitsToFollow() {
		return
	}
	if f.readySince == 0 {
		f.readySince = m.now
	}
	due := f.lastPreVote == 0 || m.now >= f.lastPreVote+retryInterval
	if due {
		f.lastPreVote = m.now
	}
	for _, p := range m.peers {
		if due || p.preVotesSince == m.now {
			// A pod that has just appeared may have another address than the last message was sent to.
			m.send(Message{Kind: PreVote, To: p.Name})
		}
	}
	m.wake(f.lastPreVote + retryInterval)
	if m.config.Witness || m.server.State != Up || m.server.Barred || m.leaving.foreign {
		return
	}
	if until := c.noMasterSince + LeaseTime + 2*preVoteWait; !m.config.Failover && m.challenged() && m.now < until {
		// Without failover, this pod may need only its own vote, while the others follow a later master.
		// They send a pre-vote once their promises to that master have ended.
		m.wake(until)
		return
	}
	if m.successor == m.config.Pod || m.followsExternal() && m.orders.follow != "" {
		m.becomeCandidate()
		return
	}
	complete := f.readySince // when the last voter sent its first pre-vote
	for _, p := range m.peers {
		if p.vote = p.sentPreVote(m.now); p.vote {
			m.detectOldVolume(p.voterState)
			complete = max(complete, p.preVotesSince)
		}
	}
	waited := m.now - f.readySince
	if waited < preVoteWait && !m.allSentPreVote() {
		m.wake(m.now - waited + preVoteWait)
		return
	}
	own := m.state()
	for _, p := range m.peers {
		if p.vote && !p.voterState.Witness && m.prefers(p.voterState, p.Name, own, m.config.Pod) {
			if m.now-complete < yieldFor {
				m.wake(complete + yieldFor)
				return
			}
			// It could have become a candidate, and did not.
			p.vote = p.voterState.compare(own) <= 0
		}
	}
	if m.now >= c.notBefore && m.wins(m.now-c.noMasterSince) {
		m.becomeCandidate()
	}
	m.wake(c.notBefore)
}

// noPodHasData reports whether no voter has ever been in sync with a master. An empty data set counts as data if
// it came from a master.
func (m *Machine) noPodHasData() bool {
	return m.position() == Position{} && !slices.ContainsFunc(m.peers, func(p *peer) bool {
		return p.vote && p.voterState.Position != Position{}
	})
}

// challenged reports whether there was another candidate since the last master that this pod knows. It may have
// won without this pod's vote.
func (m *Machine) challenged() bool { return m.candidacy.rivalTerm > m.record.Members.Term.Number }

// allSentPreVote reports whether every pod that may vote has sent a pre-vote. A master that timed out has had
// its time.
func (m *Machine) allSentPreVote() bool {
	for _, p := range m.peers {
		if !p.vote && p.Name != m.following.timedOut && (p.Expected || p.Presence == Exists || m.record.Members.has(p.Name)) {
			return false
		}
	}
	return true
}

// prefers reports whether a is a better master than b. The data decides first, and then what avoids a later
// handover.
func (m *Machine) prefers(a State, nameA string, b State, nameB string) bool {
	last := m.record.Members.Term.Pod
	return cmp.Or(
		a.compare(b),
		count(!a.Leaving)-count(!b.Leaving),
		count(!a.Reserve)-count(!b.Reserve),
		count(nameA == last)-count(nameB == last),
		count(nameA == m.config.Home)-count(nameB == m.config.Home),
		cmp.Compare(nameB, nameA)) > 0
}

// becomeCandidate starts a new term with this pod as candidate.
func (m *Machine) becomeCandidate() {
	c := &m.candidacy
	c.highestTerm = max(c.highestTerm, m.record.Promised.Number, m.record.Members.Term.Number) + 1
	if m.config.GiveUp > 0 {
		c.highestTerm = m.outranking(c.highestTerm)
	}
	m.promise(Term{c.highestTerm, m.config.Pod, uint32(m.record.ID)})
	m.role, m.votedFor, m.votedUntil = candidate, m.config.Pod, m.now+VoteTime
	c.began, c.nextRequest = m.now, m.now
	for _, p := range m.peers {
		p.vote, p.reply = false, reply{}
	}
	m.stepCandidate()
}

// outranking returns the number of a new term in a release with GiveUp, where a minority may elect a master. A
// candidate with a majority gets a higher number than those on the other side of a partition. The other numbers
// differ from pod to pod, because a pod that lost its record may not know the numbers already used.
func (m *Machine) outranking(number uint64) uint64 {
	const rank = 1000
	if m.majority() || m.successor == m.config.Pod {
		return (number/rank + 1) * rank
	}
	return number + m.config.ID%(rank/2)
}

// stepCandidate requests votes until the candidate wins or its time is over.
func (m *Machine) stepCandidate() {
	c := &m.candidacy
	switch {
	case m.server.State != Up || m.server.Process != m.record.Process:
		m.abandonCandidacy()
	case !m.record.Promised.after(m.record.Members.Term):
		// This pod lost its record, and has just learned of a master with this term or a later one.
		m.abandonCandidacy()
	case m.surpassed():
		m.abandonCandidacy()
	case m.wins(c.began - c.noMasterSince):
		m.becomeMaster()
	case m.now >= c.began+VoteTime-2*Drift:
		m.abandonCandidacy()
	case m.now >= c.nextRequest:
		c.nextRequest = m.now + retryInterval
		for _, p := range m.peers {
			if !p.vote {
				m.send(Message{Kind: VoteRequest, To: p.Name, Term: m.record.Promised})
			}
		}
		fallthrough
	default:
		m.wake(c.nextRequest)
	}
}

// surpassed reports whether a pod with more data has appeared since this one became a candidate. That pod may have
// a write that was confirmed right after it was removed from the members. If it does not become a candidate, this
// one does again.
func (m *Machine) surpassed() bool {
	return !m.followsExternal() && m.successor != m.config.Pod && slices.ContainsFunc(m.peers, func(p *peer) bool {
		return !p.vote && p.sentPreVote(m.now) && p.preVotesSince > m.candidacy.began && !p.voterState.Witness && p.voterState.compare(m.state()) > 0
	})
}

// abandonCandidacy makes a candidate a follower. Its next pre-vote releases the pods that voted for it.
func (m *Machine) abandonCandidacy() {
	m.role, m.successor, m.votedUntil = follower, "", m.now
	m.following = following{}
	m.leaderSince = m.now
	m.candidacy.notBefore = m.now + retryInterval
}

// answerVoteRequest answers the latest vote request as soon as this pod can decide.
func (m *Machine) answerVoteRequest() {
	e := &m.candidacy.request
	if e.Kind == 0 || m.now-m.candidacy.requestedAt > VoteTime/2 {
		return
	}
	refused := e.Term.Number <= m.record.Promised.Number && e.Term != m.record.Promised || // one vote for each number
		m.now < m.votedUntil && m.votedFor != e.From ||
		m.record.Members.after(e.Members.Version)
	if !refused && !m.positionFinal(e.From) {
		return
	}
	// The successor has everything, unless it has restarted since.
	given := m.successor == e.From && e.State.Intact
	refused = refused || !given && m.state().compare(e.State) > 0
	if !refused {
		m.promise(e.Term)
		m.votedFor, m.votedUntil = e.From, m.now+VoteTime
	}
	m.send(Message{Kind: Vote, To: e.From, Term: e.Term, Echo: e.At, Granted: !refused})
	e.Kind = 0
}

func (m *Machine) handleVote(p *peer, e *Message) {
	if m.role != candidate || e.Term != m.record.Promised || !e.Granted || e.Echo < p.echo {
		return
	}
	p.vote, p.voterState = true, e.State
	p.reply = reply{state: e.State, echo: e.Echo, at: e.At, clock: e.Clock, arrived: m.now, promised: e.Echo + VoteTime - Drift}
}

// becomeMaster makes the candidate master. Its data is the data of the release from now on.
func (m *Machine) becomeMaster() {
	r, began, restores := &m.record, m.position(), m.config.Restore && m.noPodHasData()
	m.recordLostMaster()
	copies, source := m.followsExternal(), r.Members.Source
	if copies {
		source = m.orders.follow
	}
	if !m.majority() {
		r.Members = Members{Pods: m.electorate()}
		r.Members.Confirm = m.desiredConfirm()
	}
	r.Members.Own, r.Members.Source = !copies, source
	r.Members.Version = Version{r.Promised, 1}
	// The server gets a new replication id when it is promoted.
	r.Synced, r.History, r.Cleared, r.Replaced = r.Promised, "", r.Losses, false
	m.out.Save = true
	m.role, m.leader, m.successor, m.leaderSince, m.orders.force = master, m.config.Pod, "", m.now, false
	m.following = following{}
	m.leading = leading{process: r.Process, began: began, restores: restores}
	if restores {
		r.Synced = Term{} // if this pod fails before it has the backup, another one starts again
	}
	for _, p := range m.peers {
		p.peerProgress = peerProgress{joined: true}
		if !p.vote {
			p.reply = reply{echo: m.now}
		}
	}
	m.stepMaster()
}

// recordLostMaster records a loss if clients wrote to a later master than this pod's data is from, and no pod has
// those writes.
func (m *Machine) recordLostMaster() {
	served := m.record.Served
	for _, p := range m.peers {
		if p.vote && p.voterState.Served.Term.after(served.Term) {
			served = p.voterState.Served
		}
	}
	switch {
	case m.followsExternal():
	case len(m.peers) == 0 && !m.self.Volume: // a single pod without a volume always loses its data
	case served.Term.after(m.record.Synced):
		m.record.Loss = Loss{served.Term.Pod, served.Since, m.time()}
	case m.config.Last > 0 && !m.record.Ended && m.candidacy.noMasterSince == m.startedAt && m.othersForgot():
		m.record.Loss = Loss{Since: m.config.Last, Until: m.time()}
	}
	m.record.Served, m.record.Ended = served, false
}

// othersForgot reports whether so many members lost their records that they may have elected another master.
func (m *Machine) othersForgot() bool {
	voters, forgot := 0, 0
	for _, e := range m.record.Members.Pods {
		s, ok := m.voteOf(e.Pod)
		voters += count(e.Vote)
		forgot += count(e.Vote && (!ok || s.ID != e.ID))
	}
	return 2*forgot > voters
}

// electorate returns a new list of members from the pods that voted, if the old list has no majority any more.
func (m *Machine) electorate() []Member {
	pods := []Member{m.member(m.config.Pod, m.record.ID, m.config.Witness)}
	for _, p := range m.peers {
		if p.vote {
			pods = append(pods, m.member(p.Name, p.voterState.ID, p.voterState.Witness))
		}
	}
	return pods
}
