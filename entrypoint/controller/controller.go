//go:build linux

// Package controller makes a pod's decisions. Events go in, such as a new status of the server, a message of another pod,
// or a record that is on disk. Out come orders to the workers, which do what takes time. A Controller does no I/O and reads
// no clock, so the simulation runs the very code that ships. Package mastership decides which pod is master, and
// package cluster which shard has which slots. The controller gives them what they need to know, and has their decisions
// carried out:
//
//	messages.go      messages between pods; registry.go keeps their addresses
//	handover.go      hands mastership over; switchover.go does that when an operator asks
//	endpoint.go      points the write endpoint to the master
//	sentinel.go      tells clients where the master is, in a Sentinel's pod
//	leave.go         shuts the pod down
//	replaced.go      keeps a pod that was deleted by force away from the others
//	giveup.go        elects a master without the pods that are silent, in releases without failover
//	history.go       records the changes of the master, for people
//	external.go      follows an external master, until promote.go ends that
//	growth.go        takes a release from one master to shards
//	othershards.go   what pods of other shards report, and one cluster of all servers
//	reshard.go       chooses which slots move to other shards
//	shrink.go        decides which shards own slots while shards are removed
//	restore.go       restores a backup into a release without data
//	location.go      prevents an election while the release has its data elsewhere
//	snapshot.go      what readers outside the loop see
package controller

import (
	"log/slog"
	"maps"
	"net"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// Controller decides for one pod. One goroutine uses it; only Snapshot may be called from others.
type Controller struct {
	Options
	snapshot atomic.Pointer[Snapshot]

	created  int64         // see Start.Created
	now      time.Duration // the time of the event that is being handled
	wake     time.Duration // when the next Tick is due; 0: none is
	machine  *mastership.Machine
	status   mastership.Status // of the machine
	observed Observed          // the last status of the server
	desired  server.Desired    // of the server
	frozen   uint64            // the process that got SIGSTOP because of Want.Frozen; 0: none
	registry registry
	messages messages
	records  records
	routes   routes
	election election
	external external
	leaving  leaving
	counters Counters
	behind   Behind
	history  history
	backups  backup.Record
	restore  restore
	sharding
}

// Options are the arguments of New.
type Options struct {
	Settings settings.Settings
	Release  engine.Release
	Log      *slog.Logger
	Server   Server
	Workers  Workers
	Endpoint Endpoint // the write endpoint; nil if there is none
	Sentinel Sentinel // tells clients where the master is; nil unless this is a Sentinel's pod
}

// Start is the state that a pod starts with.
type Start struct {
	Record mastership.Record // as last saved
	ID     uint64            // see mastership.Config
	Epoch  int64
	Last   int64
	// Created is when the pod's container first started, in Unix milliseconds. It orders pods of the same name.
	Created int64
	Backup  backup.Record // the last one
	Chosen  backup.Chosen // the backup that is being restored
	History []Change

	MemoryLimit int64 // of the container; 0: there is none
	Growth      peer.Growth
}

// Server is this pod's server. No method waits for it: an Observed shows the result.
type Server interface {
	SetDesired(server.Desired)
	Wake() // reads the status now
	Signal(syscall.Signal)
	DisconnectReplica(ip string)
	SetPausedUntil(time.Duration)
	SaveSnapshot()
	LoadBackup()
	DropBackup()
	ResetMasterLogin()
	Stop(deadline time.Duration) // ends with Gone
}

// Workers do the other things that take time. No method blocks: the event in its comment reports the result.
type Workers interface {
	SaveRecord(record mastership.Record, number int)                 // Saved or Unsaved
	Send(to, ip string, message Envelope, delivered func(Delivered)) // Delivered, unless there is a function for it
	HandOver(address string, term mastership.Term)                   // mastership.HandoverEnded
	SetMissing(peer.Missing)                                         // peer.Survey, sooner than usual
	SetPeerIPs([]string)                                             // of pods with data
	MoveSlots(SlotMove) (cancel func())                              // Moved
	FetchBackup(name string, shard, shards int)                      // backup.Chosen, then Fetched
	SaveChosen(backup.Chosen)                                        // zero: forget it
	DropFetched()
	StopSurveys()                                // of the external master
	Announce(hello string)                       // to Sentinels outside this release
	WithdrawVotes()                              // in other shards
	Drain(latest time.Duration)                  // Drained: the write endpoint has no clients any more
	Finish(deadline time.Duration, emptied bool) // Over
}

// Counters count events since this process started.
type Counters struct {
	Restarts  int
	Failovers int            // in which this pod became master
	Handovers map[string]int // by result
}

// New returns the controller of a pod that starts now.
func New(o Options, start Start, now time.Duration) *Controller {
	c := &Controller{Options: o, created: start.Created, now: now, observed: Observed{Status: &server.Status{}}, registry: newRegistry(o.Settings.PodName), backups: start.Backup}
	c.registry.waitUntil = now + o.Settings.Election.BootstrapWait
	c.messages = messages{inFlight: map[string]int{}, silent: map[string]bool{}}
	c.counters.Handovers = map[string]int{}
	c.otherShards = map[string]*shardState{}
	c.history = history{epoch: start.Epoch, changes: start.History}
	c.desired.Frozen = true // no writes before the machine has decided
	c.restore.chosen, c.growth.state = start.Chosen, start.Growth
	c.external = external{address: externalMaster(o.Settings, start.Record.Members), memoryLimit: start.MemoryLimit}
	c.machine = mastership.New(c.config(start), start.Record, now)
	c.status = c.machine.Status()
	c.publish()
	return c
}

// Wake returns when the next Tick is due; 0: none is.
func (c *Controller) Wake() time.Duration { return c.wake }

// Snapshot returns the state after the last event.
func (c *Controller) Snapshot() *Snapshot { return c.snapshot.Load() }

// Ended reports whether the pod has nothing left to do, and the exit code.
func (c *Controller) Ended() (code int, ended bool) { return c.leaving.code, c.leaving.over }

// The other events are declared where they are handled.
type (
	// NotMaster reports that the write endpoint reached a server that is not master, or that a lease has expired.
	NotMaster struct{}
	// Second is reported once a second.
	Second struct{}
	// Renewed reports that the release's key has changed.
	Renewed struct{}
)

// Handle handles an event. Those of package mastership may be passed, too.
func (c *Controller) Handle(now time.Duration, event any) {
	c.now, c.registry.now = now, now
	c.handle(event)
	c.publish()
}

func (c *Controller) handle(event any) {
	switch e := event.(type) {
	case Observed:
		c.updateStatus(e)
	case Incoming:
		if e.Query != nil {
			c.addQuery(e)
		} else {
			c.reply(e)
		}
	case Delivered:
		c.delivered(e)
	case mastership.Tick:
		c.wake = 0
		c.step(e)
	case Saved:
		c.saved(e)
	case Unsaved:
		c.records.problem = e.Problem
	case peer.Survey:
		c.updatePods(e)
	case mastership.HandoverEnded:
		c.handedOver(e)
	case mastership.ClockJumped:
		c.now-- // the next event has the same time, and other pods order heartbeats by theirs
		c.postponeQueries(e.By)
		c.step(e)
	case NotMaster:
		c.refreshRoutes()
	case Second:
		c.pingSilentPods()
		c.updatePeerIPs()
		if c.Settings.Role == settings.Shard && c.leaving.requested() {
			c.step(mastership.OtherShards{Stay: c.otherShardsStay()})
		}
		if c.Sentinel != nil {
			c.updateSentinel()
		} else if c.Settings.HasSentinels() {
			c.announceMaster()
		}
	case Renewed:
		c.registry.retryForeign()
	case Failover:
		c.failOver(e)
	case Stop:
		c.beginStop()
	case Drained:
		c.Server.Stop(c.leaving.deadline)
	case Gone:
		c.leaving.code = e.Code
		c.Workers.Finish(c.leaving.deadline, c.emptied())
	case Over:
		c.leaving.over = true
	default:
		c.handleRare(event)
	}
}

// handleRare handles the events of operators, backups, and external masters, and those between shards.
func (c *Controller) handleRare(event any) {
	switch e := event.(type) {
	case migrate.Survey:
		c.surveyed(e)
	case Commit:
		e.Answer <- c.committed(e)
	case Flush:
		c.records.flushes = append(c.records.flushes, e)
		c.save()
	case backup.Record:
		c.backups = c.backups.Join(e)
	case backup.Chosen:
		c.restore.chosen = e
	case Fetched:
		c.fetched(e)
	case Moved:
		c.moved(e)
	case ShrinkOrder:
		e.Answer <- c.applyShrink(e)
	case SwitchoverOrder:
		e.Answer <- c.switchOver(e.To)
	case ShardReported:
		c.updateShard(e)
	case ShardGone:
		delete(c.otherShards, string(e))
	case Layout:
		c.setLayout(e)
	case mastership.Event:
		c.step(e)
	}
}

// Observed is the server's status, and where the data of the release is.
type Observed struct {
	*server.Status
	DataLocation string // where else it is; "" if it is here
	hasData      bool   // the server has keys or functions
}

func (c *Controller) updateStatus(o Observed) {
	if o.Process == 0 && c.observed.Process != 0 && !c.leaving.exiting {
		c.counters.Restarts++
	}
	o.hasData = o.Info.HasData()
	c.observed = o
	if c.Settings.Role == settings.Shard {
		c.updateView(o.Status)
	}
	c.updateGrowth()
	status := c.machineStatus(o)
	for _, replica := range status.Replicas {
		if c.registry.replacedAt(replica) {
			c.Server.DisconnectReplica(replica)
		}
	}
	c.step(status)
	c.restoring(o.Status)
	c.checkExternal(o.Status)
}

// machineStatus converts the server's status for package mastership.
func (c *Controller) machineStatus(l Observed) *mastership.Server {
	s := &mastership.Server{Asked: l.Asked, Process: l.Process, State: l.State, Since: l.Start.Since, Logged: l.Start.Position.Replid != ""}
	if s.State == mastership.Up && c.waitsForData() {
		s.State = mastership.Loading // so no pod is elected, and the others wait for this one
	}
	if s.State != mastership.Up {
		return s
	}
	s.Master, s.LinkUp, s.Syncing = l.Master(), l.Linked(), l.Syncing() || l.SyncDropped
	s.Barred = c.awaitsOldPods() || c.copyProblem() != "" || c.awaitsExternal() && !c.Settings.IsHome()
	s.Resynced, s.Flushed = l.Resynced, l.Flushed
	s.History, s.Offset = l.Position()
	if before := l.Forks(); len(before) > 0 {
		s.Before = before[0].Replid
	}
	s.Empty = !l.hasData
	s.MinReplicas = l.MinReplicas
	s.Reserve = c.prefersHandover(l.Status) || c.grows()
	if source := l.Source(); source != "" {
		host, _, _ := net.SplitHostPort(source)
		s.Source = c.registry.name(host)
	}
	for _, r := range l.Info.Replicas() {
		// A client that only downloads a snapshot never confirms writes.
		if name := c.registry.name(r.IP); name != r.IP || r.State == "online" {
			s.Replicas = append(s.Replicas, name)
		}
	}
	return s
}

// step passes an event to the machine, and passes its effects to the server and the workers.
func (c *Controller) step(event mastership.Event) {
	out := c.machine.Step(c.now, event)
	if out.Save {
		c.save()
	}
	c.sendMessages(out.Messages)
	c.setDesired(out.Want)
	for _, pod := range out.Disconnect {
		c.Server.DisconnectReplica(c.registry.ip(pod))
	}
	if out.Kill {
		c.Log.Warn("killing the server: it hangs, or was frozen while another pod became master")
		c.Server.Signal(syscall.SIGKILL)
	}
	if out.Handover != "" {
		c.handOver(out.Handover)
	}
	if out.Snapshot && c.Settings.Data.Volume {
		c.Server.SaveSnapshot()
	}
	if out.Poll {
		c.Server.Wake()
	}
	if c.restore.due = out.Restore; out.Restore {
		c.beginRestore()
	} else if c.restore.loads {
		c.dropRestored()
	}
	if out.Exit {
		c.leave()
	}
	c.wakeAt(out.Wake)
	c.status = c.machine.Status()
	c.recordHistory(out.Kill)
	c.updateRoute()
	if c.desired.MinReplicas == mastership.Fenced {
		c.cancelMove() // another master may have newer keys
	}
	c.giveUp()
	c.failBack()
	c.settleRestore()
	c.followExternal()
	c.answerQueries()
}

// wakeAt makes sure that the machine gets a Tick at a time or earlier.
func (c *Controller) wakeAt(at time.Duration) {
	if at > 0 && (c.wake == 0 || at < c.wake) {
		c.wake = at
	}
}

// setDesired updates the server's desired state. While the record is not saved, the server becomes neither
// master nor replica.
func (c *Controller) setDesired(want mastership.Want) {
	if c.leaving.replaced {
		want = mastership.Want{MinReplicas: mastership.Fenced} // it may still have a lease, or a master
	}
	d := c.desired
	d.MinReplicas, d.Frozen = want.MinReplicas, want.Frozen
	if !c.records.saving() || want.Role == mastership.Detached || want.Role == mastership.HandsOff {
		d.Role, d.Source = want.Role, want.Source
	}
	if d.Role != c.desired.Role {
		d.Commands = nil // they were planned for the other role
	}
	d.MasterAddress, d.MasterNode, d.MasterReady, d.MasterPosition = "", "", false, data.Position{}
	if master := c.registry.pods[d.Source]; master != nil {
		// While the release follows an external master, this one is a replica itself. It refuses replicas while
		// it has no link.
		ready := master.Role == RoleMaster || master.Linked && copies(c.machine.Record().Members)
		d.MasterAddress, d.MasterNode, d.MasterReady, d.MasterPosition = c.serverAddress(&master.Peer), master.node(), ready, master.Position
		if c.isOld(d.Source) {
			d.MasterNode, d.MasterReady = cluster.OldPodID(c.Settings.PodName), ready && master.Size != nil // see copyProblem
		}
	}
	if d.Role == mastership.External {
		d.MasterAddress, d.MasterNode = c.externalAddress(), cluster.ExternalID(c.Settings.PodName)
	}
	d.OthersHoldData, d.Plaintext = c.othersHoldData(), c.needsPlaintext()
	d.CanBeCopied = c.diskFailed() && c.anyPeerAnswers()
	d.ClusterMaster, d.InOtherShard = c.clusterMaster()
	if d.Seeding = c.seeding(); d.Seeding {
		d.SeededSlots = c.seededSlots()
	}
	if c.Settings.HasSentinels() {
		d.Pods = c.registry.names()
	}
	c.freeze(want.Frozen)
	changed := d.Want != c.desired.Want || d.MasterAddress != c.desired.MasterAddress || d.MasterReady != c.desired.MasterReady || d.ClusterMaster != c.desired.ClusterMaster
	c.desired = d
	c.Server.SetDesired(d)
	if changed {
		c.Server.Wake()
	}
}

func (c *Controller) othersHoldData() bool {
	for pod := range maps.Values(c.registry.pods) {
		if pod.Position.HasData && pod.recent(c.now) {
			return true
		}
	}
	return false
}

func (c *Controller) anyPeerAnswers() bool {
	return slices.ContainsFunc(c.registry.others(), func(pod string) bool { return c.registry.pods[pod].recent(c.now) })
}

// freeze sends SIGSTOP or SIGCONT to the server process. This works even if the server does not answer.
func (c *Controller) freeze(freeze bool) {
	switch {
	case freeze && c.frozen != c.observed.Process && c.observed.Process != 0:
		c.Log.Warn("freezing the server: it does not confirm that it refuses writes")
		c.frozen = c.observed.Process
		c.Server.Signal(syscall.SIGSTOP)
	case !freeze && c.frozen != 0:
		c.frozen = 0
		c.Server.Signal(syscall.SIGCONT)
	}
}

// hasVolume reports whether the data of a pod outlives it.
func (c *Controller) hasVolume(pod string) bool {
	if pod == c.Settings.PodName {
		return c.Settings.Data.Volume
	}
	return c.Settings.Data.ReplicaVolumes || pod == c.Settings.HomePod()
}
