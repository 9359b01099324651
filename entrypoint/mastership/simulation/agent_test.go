package simulation

import (
	"log/slog"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// pod is one incarnation of a name. Its controller is the one that ships. The rest is a model of what surrounds it: the
// workers that carry out its orders, a disk, a network and a server.
type pod struct {
	world   *world
	id      int16
	slot    int
	name    string
	ip      string
	witness bool
	alive   bool
	rejects bool // its address refuses connections
	frozen  bool // PID 1 does not run
	ended   time.Duration
	later   []event
	freezes uint32
	woke    time.Duration // when PID 1 last went on

	epoch  time.Duration // what its clock said when the world began
	slept  time.Duration // how long the clock stood still
	stood  time.Duration // when it last went on after that
	paused time.Duration // since when it stands still, if the host sets the wall clock afterwards
	jumps  time.Duration // of the clock, that PID 1 has not noticed yet
	rate   float64
	// skipped is true once the clock has stood still, or jumped.
	skipped bool

	gen          uint32 // of PID 1
	clockID      uint64 // its Config.ID
	controller   *controller.Controller
	tick         time.Duration // its next one, by the world's clock
	server       valkey
	endpoint     writeEndpoint
	disk         *disk
	told         bool            // to stop
	exiting      bool            // it shuts its server down
	term         mastership.Term // the latest in which it was master
	masterNumber int             // that one's number of all there were

	settings settings.Settings // from the values when the pod was created
	secrets
	created  int64  // orders it behind the pods that were deleted by force
	askedBy  uint64 // the pods whose requests PID 1 has got, by id
	detached bool   // its volume was given to the next pod of its name

	records
	watched *watched
	checker *checker
	tasks   []*task
	queries []query         // of other shards
	apart   []*pod          // of other shards, that it does not reach
	traced  mastership.Want // the last desired state in the trace
}

// disk is what may outlive a pod.
type disk struct {
	record mastership.Record
	saved  saved
	backup int32      // the data of one that was downloaded; 0: none was
	start  data.Start // how the latest server began
	seen   saved      // the server's position when it was last noted
	madeUp string     // the id that a server made up which loaded an append-only file
	view   *view      // nodes.conf
}

type saved struct {
	data   int32
	offset int64
	replid string
	before string // the history that it goes on from
	since  uint32 // the first process from which on nothing was lost; 0 if this is not all
}

type persistence uint8

const (
	nothing persistence = iota
	snapshots
	appendOnly
)

// clock returns the pod's time.
func (p *pod) clock() time.Duration {
	return p.epoch + time.Duration(float64(p.world.now-p.slept)*p.rate)
}

// begin starts PID 1.
func (p *pod) begin() {
	w := p.world
	p.stopTasks()
	p.gen++
	p.jumps, p.askedBy = 0, 0
	p.records, p.tick, p.exiting, p.endpoint = records{latest: p.disk.record}, 0, false, writeEndpoint{pod: p}
	if w.tracing {
		w.trace(p, "PID 1 starts: %s", describeRecord(&p.disk.record))
	}
	options := controller.Options{Settings: p.readSecrets(), Log: slog.New(slog.DiscardHandler), Workers: workers{pod: p}}
	if w.tracing {
		options.Log = slog.New(slog.NewTextHandler(tracer{p}, nil))
	}
	if !p.witness {
		options.Endpoint = shardsEndpoint{&p.endpoint, w.name}
	}
	p.watched = p.newServer(options)
	options.Server = p.watched
	p.startChecker()
	p.clockID = w.rng.Uint64() | 1
	p.controller = controller.New(options, controller.Start{Record: p.disk.record, ID: p.clockID, Created: p.created}, p.clock())
	p.resolve()
	w.push(event{at: w.now + second, kind: evSecond, pod: p.id, gen: p.gen})
	if !p.witness {
		p.watched.task = p.run(p.watched.run)
	}
	if !p.witness && w.release != nil {
		p.run(p.readLayout)
	}
}

// settingsOf returns what the chart's values mean for a pod.
func (w *world) settingsOf(p *pod) settings.Settings {
	s := settings.Settings{
		PodName: p.name, PodIP: p.ip, Role: settings.Replica, Shard: w.name, Home: w.names[0], GracePeriod: w.grace,
		Server:      settings.Server{Port: port, RunDir: "run"},
		Proxy:       settings.Proxy{Address: "any"},
		Data:        settings.Data{Volume: w.volumes, ReplicaVolumes: w.volumes},
		Election:    settings.Election{Failover: w.failover, FailoverPolicy: settings.Safe, BootstrapWait: 30 * second, Failback: settings.Never, Priority: 100, EmptyMaster: settings.Hold},
		Replication: settings.Replication{MinReplicasToWrite: w.confirm, MaxLag: 10 * second},
	}
	if w.release != nil {
		s.Role = settings.Shard
	} else if p.slot == 0 {
		s.Role = settings.Master
	}
	if p.witness {
		s.Role, s.Proxy.Address = settings.Sentinel, ""
	}
	if w.sentinels {
		s.Sentinel.File = "any"
	}
	if w.reserve&(1<<p.slot) != 0 {
		s.Election.Priority = 0
	}
	if w.failback > 0 {
		s.Election.Failback, s.Election.FailbackAfter = settings.Auto, w.failback
	}
	if w.restores {
		s.Data.RestoreFrom = "latest"
	}
	if w.giveUp > 0 {
		s.Election.FailoverPolicy, s.Election.BootstrapWait = settings.Available, w.giveUp
	}
	return s
}

// toAgent is what happens to PID 1.
func (p *pod) toAgent(e event) {
	switch e.kind {
	case evMessage:
		p.answer(e.data.(*request))
		return
	case evReply:
		p.endpoint.relay(e.data.(*write))
		return
	}
	if e.gen != p.gen {
		return
	}
	switch e.kind {
	case evTick:
		if e.at == p.tick {
			p.tick = 0
			p.handle(mastership.Tick{})
		}
	case evAnswer:
		p.delivered(e.data.(*request), nil)
	case evTimeout:
		p.delivered(e.data.(*request), errLost)
	case evTask:
		if t := e.data.(*task); e.turn == t.turn {
			t.resume()
		}
	case evSaved:
		p.saved()
	case evCrash:
		if !p.told && p.world.mayHarm(p, false) {
			p.restart(false)
		}
	case evPods:
		p.resolve()
	case evSecond:
		p.world.push(event{at: p.world.now + second, kind: evSecond, pod: p.id, gen: p.gen})
		p.reloadSecrets()
		p.handle(controller.Second{})
	case evReport:
		p.handle(e.data)
	}
}

// report hands the result of a worker to the controller after a while.
func (p *pod) report(after time.Duration, result any) {
	p.world.push(event{at: p.world.now + after, kind: evReport, pod: p.id, gen: p.gen, data: result})
}

// handle hands an event to the controller, as the agent's loop does.
func (p *pod) handle(e any) {
	w, c := p.world, p.controller
	before := c.Snapshot()
	if p.jumps > 0 {
		p.checker.before(mastership.ClockJumped{By: p.jumps})
		c.Handle(p.clock(), mastership.ClockJumped{By: p.jumps})
		p.checker.after()
		p.jumps = 0
	}
	p.checker.before(e)
	c.Handle(p.clock(), e)
	p.checker.after()
	if p.watched.Woken() {
		p.watched.task.wake()
	}
	p.wakeAskers()
	s := c.Snapshot()
	if s.Leader == p.name && s.Promised != p.term {
		w.counted.masters++
		p.term, p.masterNumber = s.Promised, w.counted.masters
	}
	if w.tracing {
		p.describe(e, before.State)
	}
	if _, ended := c.Ended(); ended {
		w.exited(p)
		return
	}
	if wake := c.Wake(); wake > 0 {
		at := w.now + time.Duration(float64(wake-p.clock())/p.rate) + 1
		if p.tick <= w.now || at < p.tick {
			p.tick = max(at, w.now+1)
			w.push(event{at: p.tick, kind: evTick, pod: p.id, gen: p.gen})
		}
	}
}

// workers carry out the controller's orders. Those that no schedule needs are missing: they would panic.
type workers struct {
	controller.Workers
	*pod
}

func (w workers) SaveRecord(r mastership.Record, number int) {
	w.checker.saves(&r)
	w.save(r, number)
}

func (w workers) Send(to, ip string, message controller.Envelope, _ func(controller.Delivered)) {
	w.checker.sends(message.Messages)
	w.send(to, ip, message)
}

func (w workers) SetMissing(peer.Missing) {}

func (w workers) SetPeerIPs([]string) {}

func (w workers) Announce(string) {}

func (w workers) WithdrawVotes() {
	if w.exiting = true; w.world.release != nil {
		w.world.release.checkExit(w.pod)
	}
}

// Drain disconnects clients until none comes back.
func (w workers) Drain(latest time.Duration) {
	takes := controller.LingerFor + w.world.between(0, 2*controller.ReconnectIn)
	w.report(min(takes, max(controller.LingerFor, latest-w.clock())), controller.Drained{})
}

func (w workers) Finish(time.Duration, bool) { w.report(300*millisecond, controller.Over{}) }

// records saves the controller's records on the disk.
type records struct {
	latest  mastership.Record
	number  int // of the latest
	saving  bool
	doomed  bool              // PID 1 dies while the next record is being saved
	written mastership.Record // what is being saved, ...
	writing int               // ... and its number
}

// save writes a record. What changes meanwhile is written after that.
func (p *pod) save(r mastership.Record, number int) {
	p.latest, p.number = r, number
	if !p.saving {
		p.write()
	}
}

func (p *pod) write() {
	w := p.world
	p.written, p.writing, p.saving = p.latest, p.number, true
	if p.detached {
		return
	}
	at := max(w.now+w.saveTime, w.stalled[p.slot]) + 10*time.Microsecond
	w.push(event{at: at, kind: evSaved, pod: p.id, gen: p.gen})
	if p.doomed {
		w.push(event{at: w.between(w.now, at-1), kind: evCrash, pod: p.id, gen: p.gen})
	}
}

func (p *pod) saved() {
	p.saving, p.disk.record = false, p.written
	number := p.writing
	if p.writing < p.number {
		p.write()
	}
	p.handle(controller.Saved{Number: number})
}

// resolve asks DNS for all pods, again and again.
func (p *pod) resolve() {
	w := p.world
	s := peer.Survey{Listed: !w.noDNS && !w.noService, Nothing: w.noService && !w.noDNS, Partial: w.noDNS}
	for slot, q := range w.named {
		if q == nil || q == p {
			continue
		}
		exists := q.alive && !w.noService
		h := peer.Host{Name: q.name, Witness: q.witness, Absent: !w.noDNS && !exists}
		if !w.noDNS && exists {
			h.Addresses = []string{q.ip}
		}
		if w.expected&(1<<slot) == 0 {
			h.Name = "" // only a Service lists it
		}
		if h.Name != "" || len(h.Addresses) > 0 {
			s.Hosts = append(s.Hosts, h)
		}
	}
	p.amend(&s)
	w.push(event{at: w.now + w.between(300*millisecond, second), kind: evPods, pod: p.id, gen: p.gen})
	p.handle(s)
}

// at returns the pod that has an address, with or without a port.
func (w *world) at(address string) *pod {
	i := slices.IndexFunc(w.pods, func(p *pod) bool { return p.ip == address || p.address() == address })
	if i < 0 {
		return nil
	}
	return w.pods[i]
}
