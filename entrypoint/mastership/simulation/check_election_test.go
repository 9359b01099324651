package simulation

import (
	"cmp"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
)

// ballot is what a PID 1 has been told that matters in an election. Its times are by the pod's clock.
type ballot struct {
	peers       map[string]*contact
	survey      peer.Survey   // the latest from DNS
	lastMaster  time.Duration // when it last got a heartbeat that it answered, or had the lease, or else when it started
	handover    time.Duration // when it last heard of a successor, or named one
	candidateAt time.Duration // when it last became a candidate
	rival       uint64        // the highest term number of another pod that it has heard of
	gaveUp      bool          // another pod does not wait for silent pods any more
}

// contact is what has arrived from another pod.
type contact struct {
	preVote  time.Duration      // when its last pre-vote did, ...
	list     mastership.Version // ... and with which list
	answered time.Duration      // when its last answer did
	vote     mastership.Term    // its latest vote for this pod, ...
	state    mastership.State   // ... and the best that it said of itself then
}

// heartbeat is one that has arrived at a pod.
type heartbeat struct {
	term    mastership.Term
	sent    time.Duration // Message.At
	arrived time.Duration // by the world's clock, ...
	clock   time.Duration // ... and by the pod's
	ended   bool          // its master has said since that it has finished
}

// promise is one to vote for no other pod.
type promise struct {
	term  mastership.Term
	until time.Duration // the master or candidate may count on it, by the world's clock
}

// voteRequest is one that has left a candidate.
type voteRequest struct {
	*mastership.Message
	left time.Duration // by the world's clock
}

func (o *checker) contact(pod string) *contact {
	if o.peers[pod] == nil {
		o.peers[pod] = &contact{}
	}
	return o.peers[pod]
}

// receives takes note of a message.
func (o *checker) receives(m *mastership.Message) {
	if m.Promised.Pod != o.name {
		o.rival = max(o.rival, m.Promised.Number)
	}
	if m.Successor != "" {
		o.handover = o.clock()
	}
	switch c := o.contact(m.From); m.Kind {
	case mastership.Heartbeat:
		if m.Term != o.promise.term && m.Term.Number >= o.promise.term.Number {
			o.promise = promise{} // a later master was elected
		}
		if m.Term.Number >= o.latest.Promised.Number && (m.Term != o.heard.term || m.At > o.heard.sent) {
			o.heard = heartbeat{term: m.Term, sent: m.At, arrived: o.world.now, clock: o.clock()}
		}
		o.noteForgiveness(m)
	case mastership.Answer:
		c.answered = o.clock()
	case mastership.PreVote:
		c.preVote, c.list = o.clock(), m.Members.Version
		// That pod has finished.
		if m.From == o.promise.term.Pod {
			o.promise = promise{}
		}
		if m.From == o.heard.term.Pod {
			o.heard.ended = true
		}
	case mastership.Vote:
		if m.Granted && m.Term == o.latest.Promised && (c.vote != m.Term || m.State.Intact && !m.State.Replaced || !c.state.Intact) {
			c.vote, c.state = m.Term, m.State
		}
	}
}

// checkBallot checks a pre-vote, a vote request or a vote that leaves.
func (o *checker) checkBallot(m *mastership.Message, current bool) {
	w := o.world
	if m.Successor != "" {
		o.handover = o.clock()
	}
	if m.Kind == mastership.Vote && !m.Granted {
		return
	}
	handsOver := o.handover > 0 && m.At-o.handover < 3*second
	if current && o.known.up() && !m.State.Loading && o.known.at < o.followed && !handsOver {
		o.violates("sends a %s with a state of its server from when it had a master", kinds[m.Kind])
	}
	if p := o.promise; w.now < p.until && p.term.Pod != m.Term.Pod && m.Successor == "" {
		o.violates("sends a %s while %s counts on its promise for another %s (invariant 2)", kinds[m.Kind], p.term.Pod, p.until-w.now)
	}
	if m.Kind == mastership.PreVote {
		return
	}
	t, s := w.terms[m.Term], &o.server
	if m.Term != o.voted && m.Term.Number <= o.voted.Number && len(t.lists) == 0 {
		o.violates("votes for %v after %v (invariant 1)", m.Term, o.voted)
	}
	o.voted = m.Term
	// No election relies on the data of a server that has not answered yet.
	follows := s.upstream() != nil && s.source.name != m.Term.Pod && !m.State.Loading
	if s.accepts() || follows && !(handsOver && m.Kind == mastership.VoteRequest) {
		o.violates("votes while the data of its server can change (invariant 6)")
	}
	if m.Kind == mastership.VoteRequest {
		t.requests[m.At] = voteRequest{m, cmp.Or(t.requests[m.At].left, w.now)}
		return
	}
	o.rival = max(o.rival, m.Term.Number)
	t.bind(o, w.now, mastership.VoteTime)
	request := t.requests[m.Echo]
	if o.latest.Promised == m.Term && o.contact(m.To).preVote < m.At {
		o.promise = promise{m.Term, request.left + mastership.VoteTime - mastership.Drift}
	}
	if newer(m.Members.Version, request.Members.Version) {
		o.violates("votes for %s, which has an older list (invariant 5)", m.To)
	}
	own, its := m.State.Position, request.State.Position
	if m.State.Intact && !handsOver && (own.Term.Number > its.Term.Number || own.Term == its.Term && own.Offset > its.Offset) {
		o.violates("votes for %s, which holds less (invariant 7)", m.To)
	}
	if current && m.State.Intact && t.missing != 0 && w.survives(t.missing) && w.history.within(t.missing, o.known.data) {
		o.violates("votes for %s, which lacks its confirmed write %d (invariant 7)", m.To, t.missing)
	}
	w.reach(voted, o.pod, t.by.pod)
}

// checkCandidacy checks a pod that becomes a candidate.
func (o *checker) checkCandidacy(r *mastership.Record) {
	w, h, now := o.world, &o.world.history, o.clock()
	if t := w.terms[r.Promised]; t != nil && t.by.recordID != r.ID {
		o.violates("is a candidate in %v again, with another record", r.Promised)
	}
	t := &term{
		Term: r.Promised, by: o, process: o.known.process,
		requests: map[time.Duration]voteRequest{}, bound: map[uint64]time.Duration{}, forgiven: map[string]uint64{},
	}
	// If its server has just ended, so will the candidacy (invariant 10).
	if !h.within(h.head, o.known.data) && !h.within(h.head, o.server.data) && o.server.gen == o.known.process {
		t.missing = h.head
	}
	w.terms[t.Term], o.candidateAt = t, now
	w.reach(stands, o.pod, nil)

	waited := now - o.lastMaster
	if !o.controller.Settings.Election.Failover && o.rival > r.Members.Term.Number && waited < mastership.LeaseTime {
		o.violates("starts an election while the others may follow a later master")
	}
	if waited >= 200*millisecond || o.handover > 0 && now-o.handover < 3*second {
		return
	}
	for _, e := range r.Members.Pods {
		if e.Pod != o.name && now-o.contact(e.Pod).preVote > second {
			o.violates("starts an election without waiting for %s, which may hold more", e.Pod)
		}
	}
}

// checkElection checks a candidate that becomes master.
func (o *checker) checkElection(t *term, r *mastership.Record) {
	w := o.world
	t.electedAt, t.began, o.owed, o.successor = o.clock(), o.known.data, 0, ""
	w.reach(elected, o.pod, nil)
	if !o.known.up() || o.known.process != t.process {
		o.violates("is elected although its server has ended (invariant 10)")
	}
	if newer(o.latest.Members.Version, r.Members.Version) {
		o.violates("is elected in %v, although %v has had a master", t.Term, o.latest.Members.Term)
	}
	if s := &o.controller.Settings.Election; w.giveUp > 0 || !s.Failover && (o.gaveUp || o.clock()-o.lastMaster >= s.BootstrapWait-mastership.LeaseTime) {
		return // it does without the pods that are silent
	}
	// The message that decides may bring a later list.
	enough := o.enoughVotes(t, &o.latest.Members)
	for _, m := range o.incoming().Messages {
		enough = enough || o.enoughVotes(t, &m.Members)
	}
	if left := o.leftOut(t); !enough && left != "" {
		o.violates("is elected by too few intact members, and without %s", left)
	}
}

// enoughVotes reports whether most voters have voted in a term, and one of them must have all confirmed writes.
func (o *checker) enoughVotes(t *term, l *mastership.Members) bool {
	vote := func(e mastership.Member) (mastership.State, bool) {
		if r := &o.latest; e.Pod == o.name {
			return mastership.State{Intact: r.Losses == r.Cleared, Replaced: o.rival > l.Term.Number}, e.ID == o.recordID
		}
		c := o.contact(e.Pod)
		return c.state, c.vote == t.Term && c.state.ID == e.ID
	}
	intact, all := countData(l, func(e mastership.Member) bool { s, ok := vote(e); return ok && s.Intact })
	last, votes := vote(memberOf(l, l.Term.Pod))
	return majority(l, func(e mastership.Member) bool { _, ok := vote(e); return ok }) &&
		(intact >= max(1, all-max(1, l.Confirm)) || votes && last.Intact && !last.Replaced)
}

// leftOut returns a pod that may hold data, and has not voted, although this pod knows that it exists; "" if there is none.
func (o *checker) leftOut(t *term) string {
	for _, host := range o.survey.Hosts {
		if host.Name == "" || host.Witness {
			continue
		}
		c := o.contact(host.Pod())
		spoke := o.clock()-c.preVote < 250*millisecond && !newer(c.list, o.latest.Members.Version)
		if c.vote != t.Term && (len(host.Addresses) > 0 || spoke) {
			return host.Pod()
		}
	}
	return ""
}
