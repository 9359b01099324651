package simulation

import (
	"cmp"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
)

// checker checks the invariants and rules of SAFETY.md for one PID 1. It never looks into the state machine. It sees what goes
// in and out: messages, records, orders to the server and the write endpoint. And it knows the truth about all servers and disks.
//
// A broken rule seldom breaks a promise, because that takes more faults at the right moments. So these checks fail much
// earlier than those of the clients. They are in check_election_test.go, check_lease_test.go, check_members_test.go and
// check_data_test.go.
type checker struct {
	*pod
	lasting

	stored   mastership.Record // the latest that is on disk
	event    any               // that is being handled
	ran      bool              // the server ran before that event
	withheld bool              // the write endpoint's lease had run out before that event
	wanted   mastership.Want   // the desired state before that event

	answering truth         // the server when it last answered INFO
	reports   []polled      // on their way to the controller
	known     polled        // the latest that has arrived
	lastUp    time.Duration // when the latest arrived in which the server was up

	ballot
	route     route
	confirmed [64]int32 // by pod: the last confirmed write when a poll last saw it as a replica
	successor string    // of the handover that is under way
}

// lasting is what a pod is held to for as long as it has its record.
type lasting struct {
	recordID uint64
	newest   mastership.Version // of the lists that were on its disk
	voted    mastership.Term    // the latest term that it voted for, or followed
	heard    heartbeat          // the latest that it received
	promise  promise            // its latest; zero once that master or candidate has finished
	followed time.Duration      // when the latest heartbeat arrived that it answered with a promise
	holdings
}

// truth is the real state of a server.
type truth struct {
	process uint32
	data    int32
	offset  int64
	master  bool
	syncs   bool
	source  *pod
	linked  uint64        // the bits of its replicas
	head    int32         // the last confirmed write of the release
	doubled int           // how many more links than replicas it has
	at      time.Duration // when that was
}

// polled is a status that the controller gets, and the truth that it was made from.
type polled struct {
	*server.Status
	truth
	arrived time.Duration // by the pod's clock
}

func (p *polled) up() bool { return p.Status != nil && p.State == mastership.Up }

// checkers are those of a world.
type checkers struct {
	all   []*checker // of each PID 1 that ever ran
	terms map[mastership.Term]*term
	// twins is true once two pods have run under one name. The checks end then: they tell pods apart by their names and records.
	twins bool
}

// term is what the world knows about a candidacy, and the mastership that may follow.
type term struct {
	mastership.Term
	by *checker

	requests map[time.Duration]voteRequest // for votes, by Message.At
	missing  int32                         // a confirmed write that the candidate lacks; 0: none
	process  uint32                        // of its server
	bound    map[uint64]time.Duration      // until when each record has promised to vote for no other pod

	lists     []list // empty unless the candidate was elected
	electedAt time.Duration
	began     int32         // its data then
	filled    int64         // an offset at which its server held data; 0: none is known
	serves    bool          // a heartbeat has said that its server is promoted
	lease     time.Duration // the latest time that promises have covered
	forgiven  map[string]uint64
}

// startChecker begins to check a PID 1 that starts.
func (p *pod) startChecker() {
	w := p.world
	if w.terms == nil {
		w.terms = map[mastership.Term]*term{}
	}
	w.twins = w.twins || slices.ContainsFunc(w.pods, func(q *pod) bool { return q != p && q.alive && q.name == p.name })
	o := &checker{pod: p, stored: p.disk.record, lastUp: w.now}
	if before := w.checkerOf(o.stored.ID); before != nil {
		o.lasting = before.lasting
	}
	if newer(o.owedBy, o.stored.Members.Version) {
		o.owed, o.owedBy = 0, mastership.Version{} // that list did not reach its disk: no pod that has it votes for this one
	}
	o.recordID, o.lastMaster = o.stored.ID, p.clock()
	o.peers = map[string]*contact{}
	p.checker, w.checkers.all = o, append(w.checkers.all, o)
}

// checkerOf returns the checker of the latest PID 1 with a record; nil if there is none.
func (w *world) checkerOf(record uint64) *checker {
	for _, o := range slices.Backward(w.checkers.all) {
		if o.recordID == record && record != 0 {
			return o
		}
	}
	return nil
}

// latestOf returns the latest pod of a name.
func (w *world) latestOf(name string) *pod { return w.named[slices.Index(w.names, name)] }

// serverAnswers is called when the server executes a command of its watcher.
func (o *checker) serverAnswers(args []string) {
	if args[0] != "INFO" || len(args) > 1 && args[1] != "replication" {
		return
	}
	s := &o.server
	o.answering = truth{process: s.gen, data: s.data, offset: s.offset, master: s.master, syncs: s.syncs || s.dropped, source: s.upstream(), head: o.world.history.head, at: o.world.now}
	a := &o.answering
	for _, l := range s.slots {
		if replica := uint64(1) << l.conn.ends[toReplica].pod.id; l.online {
			a.doubled += count(a.linked&replica != 0)
			a.linked |= replica
		}
	}
}

// watcherReports is called when the watcher reports a status.
func (o *checker) watcherReports(status *server.Status) {
	if s := &o.server; status.Process == uint64(s.gen) && status.MinReplicas == mastership.Fenced && s.master && s.least != mastership.Fenced {
		o.violates("reports a fence that its server does not have")
	}
	o.reports = append(o.reports, polled{Status: status, truth: o.answering})
}

// before is called before the controller handles an event.
func (o *checker) before(event any) {
	if o.world.twins {
		return
	}
	o.event, o.ran, o.withheld, o.wanted = event, o.server.runs, o.endpoint.lapsed, o.watched.Desired().Want
	switch e := event.(type) {
	case controller.Observed:
		o.known = polled{Status: e.Status}
		if i := slices.IndexFunc(o.reports, func(p polled) bool { return p.Status == e.Status }); i >= 0 {
			o.known = o.reports[i]
			o.reports = slices.Delete(o.reports, i, i+1)
		}
		if o.known.arrived = o.clock(); o.known.up() {
			o.lastUp = o.world.now
			o.noteData()
		}
	case controller.Saved:
		o.stored, o.newest = o.disk.record, o.disk.record.Members.Version
	case mastership.HandoverEnded:
		o.successor, o.handover = "", o.clock()
	case mastership.ClockJumped:
		o.handover += e.By * time.Duration(count(o.handover > 0))
	case peer.Survey:
		o.survey = e
	}
	in := o.incoming()
	o.gaveUp = o.gaveUp || in.Sender.GaveUp
	for i := range in.Messages {
		if m := &in.Messages[i]; m.To == o.name {
			o.receives(m)
		}
	}
}

// incoming returns what has just arrived from another pod.
func (o *checker) incoming() (e controller.Envelope) {
	switch event := o.event.(type) {
	case controller.Incoming:
		return event.Envelope
	case controller.Delivered:
		if event.Err == nil {
			return event.Answer
		}
	}
	return e
}

// after is called after the controller has handled the event.
func (o *checker) after() {
	if o.witness || o.world.twins {
		return
	}
	o.checkRole()
	o.checkEndpoint()
	o.checkKill()
	switch o.event.(type) {
	case mastership.Tick, mastership.ClockJumped, controller.Observed: // these always reach the state machine
		o.checkFence()
	}
}

// sends is called when messages leave the pod.
func (o *checker) sends(messages []mastership.Message) {
	if o.world.twins {
		return
	}
	for i := range messages {
		m := &messages[i]
		o.checkSaved(m)
		// One that has waited for the disk may be about an earlier state of the server.
		_, waited := o.event.(controller.Saved)
		current := !waited || o.known.arrived < m.At
		switch m.Kind {
		case mastership.Heartbeat:
			o.checkHeartbeat(m, current)
			continue
		case mastership.Answer:
			o.answers(m, current)
		default:
			o.checkBallot(m, current)
		}
		if current {
			o.checkState(&m.State)
		}
	}
}

// saves is called when the controller wants to save a record.
func (o *checker) saves(r *mastership.Record) {
	if o.world.twins {
		return
	}
	old := &o.latest
	o.recordID = r.ID
	if r.Promised != old.Promised && r.Promised.Pod == o.name {
		o.checkCandidacy(r)
	}
	if t := o.own(r.Members.Term); t != nil && r.Members.Version != old.Members.Version {
		if len(t.lists) == 0 {
			o.checkElection(t, r)
		} else {
			o.checkChange(t, &r.Members)
		}
		t.add(r.Members)
	}
	o.noteLosses(r)
}

// own returns a term in which this PID 1 became a candidate; nil if it is another one.
func (o *checker) own(t mastership.Term) *term {
	if t.Pod != o.name {
		return nil
	}
	if t := o.world.terms[t]; t != nil && t.by == o {
		return t
	}
	return nil
}

// leading returns the term in which this pod says that it is master; nil if it does not.
func (o *checker) leading() *term {
	if !o.leads() {
		return nil
	}
	return o.own(o.latest.Promised)
}

// checkSaved checks that a restart can't take back what a message says.
func (o *checker) checkSaved(m *mastership.Message) {
	r := &o.stored
	if m.Promised.Number > r.Promised.Number || newer(m.Members.Version, r.Members.Version) || m.State.Losses > r.Losses {
		o.violates("sends a %s before its record is on disk", kinds[m.Kind])
	}
}

// checkRole checks that the server becomes master or replica only in a term that is on disk.
func (o *checker) checkRole() {
	want, r := o.watched.Desired().Want, &o.stored
	switch {
	case want.Role == o.wanted.Role && want.Source == o.wanted.Source:
	case want.Role == mastership.Master && (r.Promised.Pod != o.name || r.Members.Term != r.Promised):
		o.violates("promotes its server before its election is on disk")
	case want.Role == mastership.Replica && r.Promised.Pod != want.Source:
		o.violates("makes its server a replica of %s before that term is on disk", want.Source)
	}
	if t := o.own(o.latest.Promised); t != nil && len(t.lists) == 0 && o.candidateAt == o.clock() && o.known.source != nil &&
		want.Role == mastership.Detached && o.wanted.Role != want.Role && o.controller.Snapshot().State == mastership.StateCandidate {
		o.violates("detaches its server before it is elected as the successor")
	}
}

func (o *checker) violates(format string, args ...any) {
	o.world.fail(o.pod, "%s "+format, append([]any{o.name}, args...)...)
}

// newer reports whether a list of members replaces another one.
func newer(a, b mastership.Version) bool {
	return cmp.Or(cmp.Compare(a.Term.Number, b.Term.Number), cmp.Compare(a.Term.Pod, b.Term.Pod), cmp.Compare(a.Term.ID, b.Term.ID), a.Number-b.Number) > 0
}

// majority reports whether something is true of most voters in a list.
func majority(l *mastership.Members, is func(mastership.Member) bool) bool {
	lead := 0
	for _, e := range l.Pods {
		if e.Vote {
			lead += 2*count(is(e)) - 1
		}
	}
	return lead > 0
}

// allData reports whether something is true of all members with data.
func allData(l *mastership.Members, is func(mastership.Member) bool) bool {
	return !slices.ContainsFunc(l.Pods, func(e mastership.Member) bool { return e.Data && !is(e) })
}

// countData returns of how many members with data something is true, and how many there are.
func countData(l *mastership.Members, is func(mastership.Member) bool) (n, all int) {
	for _, e := range l.Pods {
		n, all = n+count(e.Data && is(e)), all+count(e.Data)
	}
	return n, all
}

// memberOf returns a pod's entry in a list; zero if it has none.
func memberOf(l *mastership.Members, pod string) mastership.Member {
	for _, e := range l.Pods {
		if e.Pod == pod {
			return e
		}
	}
	return mastership.Member{}
}
