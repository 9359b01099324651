package mastership

import (
	"slices"
	"strings"
	"time"
)

// Machine is the state machine of a pod. It does no I/O and reads no clock: the same events at the
// same times have the same effects.
type Machine struct {
	config    Config
	record    Record
	startedAt time.Duration // of this process
	now       time.Duration
	out       Effects
	unsaved   bool    // the latest record may not be on disk yet
	self      Pod     // without a name until the first Pods event
	peers     []*peer // by name

	server    Server
	restart   restart
	frozen    bool          // the server is frozen because it did not confirm the fence
	hungSince time.Duration // since when the server hangs; 0: it does not
	lostAt    time.Duration // when the server last lost writes: only a full sync that began later restores them

	role        role
	leader      string        // the master that this pod follows; "" if none
	leaderSince time.Duration // since when leader has this value
	aloneSince  time.Duration // since when the master of Record.Stream says Lease.Alone; 0: it does not
	votedFor    string        // the pod that has this pod's vote, or its promise not to elect another one ...
	votedUntil  time.Duration // ... until then
	successor   string        // the pod that takes over in a handover; it has everything
	chosen      bool          // by an operator: as master, this pod does not give mastership back to Home
	endedTerm   Term          // the latest term that its master or candidate has ended

	following following
	candidacy candidacy
	leading   leading
	leaving   leaving
	orders    orders
}

// restart is what a pod has found out about the data that its server started with.
type restart struct {
	checked      uint64 // the server process whose History was checked
	completeTerm Term   // the server restarted with a complete file: it has more of this term than its offset says
}

// orders are those that last.
type orders struct {
	force  bool   // Order.Force: elect one of the pods that answer
	follow string // Order.Follow: the external master
}

type role uint8

const (
	follower role = iota
	candidate
	master
)

// peer is another pod.
type peer struct {
	Pod
	absentSince   time.Duration // since when it has been missing in DNS; 0: it is not missing
	lastPreVote   time.Duration // when it last sent a pre-vote, ...
	preVotesSince time.Duration // ... and the first in a row
	vote          bool          // it counts as a voter in the current election, ...
	voterState    State         // ... with this state
	reply                       // to this pod's heartbeats and vote requests
	peerProgress
}

// reply is a peer's latest answer or vote in this pod's term.
type reply struct {
	state    State
	echo     time.Duration // when the message that it answers was sent, by this pod's clock
	at       time.Duration // when it was sent, by the peer's clock
	clock    uint64        // see Message.Clock
	arrived  time.Duration // by this pod's clock
	promised time.Duration // until then it votes for no other pod
	stored   Version       // of the list of members that it has saved
	agrees   bool          // to take over in a handover
}

// New returns the machine of a pod that starts with a record.
func New(config Config, record Record, now time.Duration) *Machine {
	m := &Machine{config: config, record: record, startedAt: now, now: now, leaderSince: now, candidacy: candidacy{noMasterSince: now}}
	if record.ID == 0 {
		m.record = Record{ID: config.ID, Losses: config.ID}
		m.out.Save = true
	}
	for _, e := range m.record.Members.Pods {
		if e.Pod != config.Pod {
			m.ensurePeer(e.Pod).Witness = !e.Data
		}
	}
	// A promise from before the restart may still be valid. But this pod's own term is over.
	if m.votedFor = m.record.Promised.Pod; m.votedFor != config.Pod {
		m.votedUntil = now + LeaseTime
	}
	return m
}

// Record returns what has to be saved after a step with Effects.Save.
func (m *Machine) Record() Record { return m.record }

// Step handles an event and returns what has to be done.
func (m *Machine) Step(now time.Duration, event Event) Effects {
	m.now = now
	switch e := event.(type) {
	case Saved:
		m.unsaved = false
	case ClockJumped:
		m.postpone(e.By)
	case *Server:
		m.updateServer(e)
	case *Message:
		m.receive(e)
	case Pods:
		m.updatePods(e)
	case HandoverEnded:
		m.handedOver(e)
	case Stop:
		m.handleStop(e)
	case OtherShards:
		m.leaving.shardsStay = e.Stay
	case Order:
		m.handleOrder(e)
	}
	if m.role == master {
		m.stepMaster()
	}
	if m.role == candidate {
		m.stepCandidate()
	}
	if m.role == follower {
		m.stepFollower()
	}
	m.stepLeaving()
	m.out.Want = m.want()
	m.unsaved = m.unsaved || m.out.Save
	out := m.out
	m.out = Effects{Messages: out.Messages[:0], Disconnect: out.Disconnect[:0]}
	return out
}

// postpone delays what other pods rely on not to happen early. A jump of the clock ends leases, but the time may not have passed.
func (m *Machine) postpone(by time.Duration) {
	if m.votedUntil > m.now-by {
		m.votedUntil += by
	}
	if r := &m.leading.raised; r.since > 0 && !r.measured {
		r.since += by
	}
}

// wake asks for a Tick at a time in the future.
func (m *Machine) wake(at time.Duration) {
	if at > m.now && (m.out.Wake == 0 || at < m.out.Wake) {
		m.out.Wake = at
	}
}

func (m *Machine) peer(name string) *peer {
	for _, p := range m.peers {
		if p.Name == name {
			return p
		}
	}
	return nil
}

// updatePods updates the list of peers. It removes a pod that is neither expected nor in DNS, once it
// is no member.
func (m *Machine) updatePods(pods Pods) {
	for _, p := range m.peers {
		p.Pod = Pod{Name: p.Name, Set: p.Set, Witness: p.Witness, Presence: Absent}
	}
	m.leaving.foreign = false
	for _, pod := range pods {
		switch {
		case pod.Name == m.config.Pod:
			m.self = pod
		case pod.Foreign && m.leaving.deadline > 0:
			m.leaving.foreign = true
		default:
			m.ensurePeer(pod.Name).Pod = pod
		}
	}
	for _, p := range m.peers {
		if p.Presence != Absent {
			p.absentSince = 0
		} else if p.absentSince == 0 {
			p.absentSince = m.now
		}
	}
	m.peers = slices.DeleteFunc(m.peers, func(p *peer) bool {
		return !p.Expected && p.Presence == Absent && !m.record.Members.has(p.Name)
	})
	m.trackUnlisted()
}

// ensurePeer returns the peer with this name, and adds it if it is new.
func (m *Machine) ensurePeer(name string) *peer {
	if p := m.peer(name); p != nil {
		return p
	}
	// A late answer of a pod that was removed must not make it a member again.
	p := &peer{Pod: Pod{Name: name}, reply: reply{echo: m.now}}
	i, _ := slices.BinarySearchFunc(m.peers, name, func(p *peer, name string) int { return strings.Compare(p.Name, name) })
	m.peers = slices.Insert(m.peers, i, p)
	return p
}

func (m *Machine) receive(e *Message) {
	if e.To != m.config.Pod || e.From == m.config.Pod || !m.valid(e) {
		return
	}
	p := m.ensurePeer(e.From)
	later := e.Members.Version.after(m.record.Members.Version)
	m.adoptMembers(e.Members)
	m.candidacy.highestTerm = max(m.candidacy.highestTerm, e.Promised.Number)
	if e.Promised.Pod != m.config.Pod {
		m.candidacy.rivalTerm = max(m.candidacy.rivalTerm, e.Promised.Number)
	}
	switch e.Kind {
	case Heartbeat:
		m.handleHeartbeat(e)
	case PreVote:
		m.handlePreVote(p, e)
	case VoteRequest:
		m.candidacy.request, m.candidacy.requestedAt = *e, m.now
	case Answer:
		m.handleAnswer(p, e)
	case Vote:
		m.handleVote(p, e)
	}
	if m.role == master && (later || e.Promised.Number > m.record.Promised.Number) {
		// That pod can't follow this term any more. Nor can it adopt this list if it has a list of another
		// master with the same term number.
		m.stepDown()
	}
}

// maxAhead is more terms than any pod ever misses. There must always be a next term.
const maxAhead = 1 << 32

// valid reports whether a message is plausible. A forged list could make this pod wait forever for pods that do not exist.
// But if the release was scaled down, most pods of a true list may be gone. It counts if it names the pod that sends it, or if
// this pod has none.
func (m *Machine) valid(e *Message) bool {
	own, known, sender := &m.record.Members, 0, false
	for _, member := range e.Members.Pods {
		if p := m.peer(member.Pod); member.Pod == m.config.Pod || own.has(member.Pod) || p != nil && (p.Expected || p.Presence == Exists) {
			known, sender = known+1, sender || member.Pod == e.From
		}
	}
	latest := max(e.Term.Number, e.Promised.Number, e.Members.Term.Number)
	return latest <= max(m.record.Promised.Number, own.Term.Number)+maxAhead && (2*known >= len(e.Members.Pods) || sender || len(own.Pods) == 0)
}

// send completes a message and adds it to the effects.
func (m *Machine) send(e Message) {
	e.From, e.At, e.Clock, e.Promised = m.config.Pod, m.now, m.config.ID, m.record.Promised
	switch e.Kind {
	case Heartbeat:
		e.Members = m.record.Members
	case Answer:
		e.Members.Version = m.record.Members.Version
		e.State = m.state()
	default:
		e.Members = m.record.Members
		e.State = m.state()
	}
	if e.Kind == Vote {
		e.State.Replaced = m.record.Replaced // without this vote: its candidate is not master yet
	}
	m.out.Messages = append(m.out.Messages, e)
}

func (m *Machine) broadcast(e Message) {
	for _, p := range m.peers {
		e.To = p.Name
		m.send(e)
	}
}

// promise binds this pod to a term: it neither votes for an earlier one nor follows it.
func (m *Machine) promise(t Term) {
	if t != m.record.Promised {
		m.record.Replaced, m.record.Promised = m.record.replaced(), t
		m.out.Save = true
	}
}
