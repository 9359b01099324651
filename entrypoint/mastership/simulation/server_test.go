package simulation

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/data"
)

// valkey is a model of a Valkey server in replication.
type valkey struct {
	pod     *pod
	gen     uint32
	process *process
	runs    bool
	loads   bool
	halted  halt
	slept   time.Duration // when it was last stopped
	woke    time.Duration // when it last went on
	later   []event       // what it has missed while it was stopped
	master  bool
	source  *pod // of a replica; nil if it is detached
	link    *conn
	up      bool
	syncs   bool
	dropped bool          // its data, for a full sync that has not ended
	drops   bool          // its data will be dropped: the source has said that a full sync begins
	heard   time.Duration // when bytes last came from the source, by the own clock
	since   uint32        // the first process from which on nothing was lost
	replid  string
	replid2 string
	second  int64 // one past the last offset of replid2 that is shared
	backlog int64 // the first offset that a replica can go on from; noBacklog before the first link
	offset  int64
	data    int32

	slots    []link
	good     int
	least    int // min-replicas-to-write
	pausedTo time.Duration
	pending  []pending

	fullSyncs, partialSyncs int // that it has served

	view   *view // nil unless it is in a cluster. Only then do the next two count
	logsIn bool  // it has a valid login for its master
	serves bool  // replicas can log in
}

// halt is why a server does not run though its process exists.
type halt uint8

const (
	hangs   halt = 1 << iota // a disk, a bug, a signal from outside
	scripts                  // it is busy
	sleeps                   // the whole pod is frozen
	fenced                   // its own entrypoint stopped it
)

// link is a replica as its master knows it. Acked is in whole seconds.
type link struct {
	conn   *conn
	since  time.Duration
	online bool
	acked  int64
	offset int64
}

// pending is a write that a client waits for replicas with.
type pending struct {
	offset int64
	write  *write
}

const noBacklog = math.MaxInt64

// maxLag is min-replicas-max-lag in seconds.
const maxLag = 2

// launch starts the server's process, detached, with what is on disk.
func (p *pod) launch() *process {
	w := p.world
	s := &p.server
	*s = valkey{pod: p, gen: w.process(), runs: true, loads: true, replid: w.newHistory()}
	s.process = &process{p, make(chan struct{})}
	d := p.disk
	saved := d.saved
	s.data, s.offset, s.backlog = saved.data, saved.offset, noBacklog
	if s.since = saved.since; s.since == 0 {
		s.since = s.gen
	}
	d.start = data.Start{Process: uint64(s.gen), Since: uint64(s.since)}
	if saved.replid != "" {
		s.replid = saved.replid
		if saved.replid == d.seen.replid {
			d.start.Forks = files{pod: p}.Position().Forks
		}
	} else if s.data > 0 {
		// A server that loads an append-only file counts anew.
		d.start.AppendOnly, d.start.Forks = true, files{pod: p}.Position().Forks
		d.start.Position = data.Position{HasData: true, Replid: d.seen.replid, Offset: d.seen.offset, Forks: d.start.Forks}
		d.madeUp = s.replid
	}
	if w.release != nil {
		s.joinCluster()
	}
	w.trace(p, "server starts with data %d at %s:%d, complete since %d", s.data, s.replid, s.offset, s.since)
	w.push(event{at: w.now + w.between(20*millisecond, 300*millisecond), kind: evBoot, pod: p.id, gen: s.gen})
	return s.process
}

// process numbers the servers' processes.
func (w *world) process() uint32 {
	w.processes++
	return w.processes
}

func (w *world) newHistory() string {
	w.histories++
	return "r" + strconv.Itoa(w.histories)
}

// toServer is what happens to a server.
func (p *pod) toServer(e event) {
	s := &p.server
	switch e.kind {
	case evStream:
		p.receive(e.data.(*packet))
	case evCommand:
		s.execute(e.data.(*write))
	case evCron:
		if e.gen == s.gen && s.runs {
			s.cron()
		}
	case evBoot:
		if e.gen == s.gen && s.runs {
			s.loads = false
			s.arm(p.world.between(0, second))
		}
		fallthrough
	case evBus:
		if e.gen == s.gen && s.view != nil {
			s.gossip()
		}
	}
}

func (s *valkey) arm(in time.Duration) {
	s.pod.world.push(event{at: s.pod.world.now + in, kind: evCron, pod: s.pod.id, gen: s.gen})
}

func (s *valkey) stopped() bool { return s.halted != 0 }

// stop keeps the process from running; go on takes that back.
func (s *valkey) stop(why halt) {
	if s.halted == 0 {
		s.slept = s.pod.world.now
	}
	s.halted |= why
}

func (s *valkey) goOn(why halt) {
	was := s.halted
	if s.halted &^= why; was == 0 || s.halted != 0 {
		return
	}
	missed := s.later
	s.later, s.woke = nil, s.pod.world.now
	s.pod.world.resume(missed, s.pod.world.now)
}

// kill ends the process; the kernel closes its connections.
func (s *valkey) kill(clean bool) {
	if !s.runs {
		return
	}
	w := s.pod.world
	w.trace(s.pod, "server ends, clean %t", clean)
	s.save(clean)
	s.disconnect()
	s.drop()
	close(s.process.done)
	*s = valkey{pod: s.pod, gen: w.process()}
	w.forget()
	s.pod.watched.task.wake()
}

// save is what is on disk after the end of a server: nothing without persistence, all
// that an append-only file has, or what a snapshot had some time ago.
func (s *valkey) save(clean bool) {
	d := s.pod.disk
	if s.loads || !s.runs {
		return
	}
	switch {
	case clean:
		d.saved = saved{data: s.data, offset: s.offset, replid: s.replid, since: s.since}
		if s.syncs || s.dropped {
			d.saved.since = 0
		}
	case s.pod.world.persists == appendOnly:
		d.saved = saved{data: s.data}
		if s.master && s.pod.leads() && s.alone() || s.upstream() == nil && (s.replid == d.madeUp || s.offset == d.seen.offset) {
			d.saved.since = s.since
		}
	case s.pod.world.persists == nothing:
		d.saved = saved{}
	default:
		d.saved.since = 0
	}
}

// alone reports whether no replica can have what a busy disk keeps out of the append-only file.
func (s *valkey) alone() bool {
	return !slices.ContainsFunc(s.slots, func(r link) bool { return r.acked+maxLag >= s.seconds() })
}

// upstream returns the pod that the server replicates from, or tries to; nil if it is detached.
func (s *valkey) upstream() *pod {
	if s.view != nil && !s.logsIn {
		return nil
	}
	return s.source
}

func (s *valkey) responds() bool { return s.runs && !s.loads && s.halted == 0 }

// seconds is the server's own clock, which knows whole ones only.
func (s *valkey) seconds() int64 { return int64(s.pod.clock() / second) }

// cron is what a server does once a second.
func (s *valkey) cron() {
	p, w := s.pod, s.pod.world
	if !s.master {
		if s.source != nil && s.link == nil {
			s.connect()
		}
		if s.link != nil && p.clock()-s.heard > 5*second {
			w.trace(p, "repl-timeout")
			s.disconnect()
		}
		if s.link != nil && s.up {
			s.acknowledge()
		}
	}
	if s.master && len(s.slots) > 0 && w.now >= s.pausedTo {
		s.offset += 14
		s.feed(false)
	}
	s.count()
	if w.persists == snapshots && s.data > 0 && !s.syncs && w.chance(w.saves) {
		s.snapshot()
	}
	s.arm(second)
}

func (s *valkey) snapshot() {
	s.pod.disk.saved = saved{data: s.data, offset: s.offset, replid: s.replid}
}

// count is refreshGoodReplicasCount.
func (s *valkey) count() {
	now := s.seconds()
	s.good = 0
	for i := range s.slots {
		if s.slots[i].online && now-s.slots[i].acked <= maxLag {
			s.good++
		}
	}
}

// accepts reports whether a write would be executed right now.
func (s *valkey) accepts() bool {
	return s.master && s.good >= s.least && s.responds() && s.pod.world.now >= s.pausedTo
}

// feed sends the stream to all replicas that are past their sync.
func (s *valkey) feed(ask bool) {
	w := s.pod.world
	for i := range s.slots {
		m := w.packet(s.slots[i].conn, toReplica, stream)
		m.offset, m.data, m.ask = s.offset, s.data, ask
		w.send(m, 0)
	}
}

// replicaof is the command; nil detaches.
func (s *valkey) replicaof(source *pod) {
	if !s.master && s.source == source {
		return
	}
	w := s.pod.world
	if source == nil {
		w.trace(s.pod, "REPLICAOF detached at %s:%d, data %d", s.replid, s.offset, s.data)
	} else {
		w.trace(s.pod, "REPLICAOF %s/%d at %s:%d, data %d", source.name, source.id, s.replid, s.offset, s.data)
	}
	s.disconnect()
	s.master, s.source, s.pending = false, source, nil
	s.connect()
	w.forget()
}

// promote is REPLICAOF NO ONE.
func (s *valkey) promote() {
	if s.master {
		return
	}
	w := s.pod.world
	s.disconnect()
	s.drop()
	s.replid2, s.second = s.replid, s.offset+1
	s.replid = w.newHistory()
	s.master, s.source = true, nil
	s.count()
	w.trace(s.pod, "REPLICAOF NO ONE: %s from %s:%d, data %d", s.replid, s.replid2, s.offset, s.data)
	w.forget()
}
