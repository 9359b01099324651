//go:build linux

package controller

import (
	"cmp"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/metrics"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// Roles of a server.
const (
	RoleMaster  = "master"
	RoleReplica = "replica"
	RoleNone    = "none"
)

// Snapshot is an immutable copy of the state after an event, for readers outside the loop.
type Snapshot struct {
	mastership.Status
	Observed *server.Status
	Peers    []PeerStatus
	Names    map[string]string // the pods by address
	Leaving  bool              // told to stop
	// MasterLeaves is true if the master's pod was told to stop.
	MasterLeaves  bool
	Frozen        bool          // the server got SIGSTOP: see mastership.Want
	NoMasterSince time.Duration // since when there is no master; 0: there is one
	Counters      Counters
	Behind        Behind
	History       []Change
	Survey        migrate.Survey // of the external master
	Target        migrate.Target // of its data
	OthersSeed    bool           // another shard has not taken over its data yet
	Stuck         bool           // the release can't grow into shards: Reason says why
	Slots         *metrics.Slots // nil unless the release has shards
	Serves        slot.Set
	SlotsMoved    time.Duration // see cluster.View
	Elsewhere     bool          // the pod waits because the release has its data elsewhere
	Backups       backup.Record
}

// Lag returns how many bytes the server is behind the external master.
func (s *Snapshot) Lag() int64 {
	if s.Survey.Err != nil {
		return 0
	}
	return max(0, s.Survey.State.Offset-s.Observed.Info.Int("slave_repl_offset"))
}

// PeerStatus is another pod's status, as this pod knows it.
type PeerStatus struct {
	Name    string `json:"name"`
	Address string `json:"address"`
	Answer  string `json:"answer"` // ok, absent (there is no such pod) or unknown
	Role    string `json:"role"`
	Term    uint64 `json:"term"`
	Replid  string `json:"replid"`
	Offset  int64  `json:"offset"`
	HasData bool   `json:"hasData"`
}

// Behind measures how long a replica has been behind its master.
type Behind struct {
	Process uint64        // the server process that was in sync once, or master
	history string        // of the master
	offset  int64         // an offset of the master that this server had not reached
	Since   time.Duration // when that was; 0: this server has reached it
}

// publish stores a new snapshot.
func (c *Controller) publish() {
	status := c.status
	status.Reason += c.advice(&status)
	c.explainExternal(&status)
	stuck := c.explainGrowth(&status)
	c.explainData(&status)
	if c.Settings.Sharded() {
		status.Reason = cmp.Or(status.Reason, c.node.Abandoned(c.expectedPods))
	}
	if last := c.snapshot.Load(); last == nil || last.State != status.State || last.Reason != status.Reason {
		c.Log.Info("state", "state", status.State, "reason", status.Reason, "leader", status.Leader, "term", status.Promised.Number)
	}
	if last := c.snapshot.Load(); last != nil && last.Loss != status.Loss {
		c.reportLoss(status.Loss)
	}
	c.trackLag(status.Leader)
	s := &Snapshot{
		Status: status, Observed: c.observed.Status, Leaving: c.leaving.requested(), Frozen: c.frozen != 0, NoMasterSince: c.election.noMasterSince,
		Names: c.registry.names(), Counters: c.counters, Behind: c.behind, History: c.history.changes, Backups: c.backups,
		Survey: c.external.survey, Elsewhere: c.waitsForData(), Stuck: stuck,
	}
	if c.external.address != "" {
		s.Target = c.copyTarget()
	}
	if c.Settings.Sharded() {
		s.OthersSeed = c.othersSeed()
		s.Serves, s.SlotsMoved = c.view.Self().Slots, c.view.Moved
		s.Slots = &metrics.Slots{Served: s.Serves.Len(), Covered: c.node.Owned.Len(), Moving: c.moving.cancel != nil}
		if s.OthersSeed || c.desired.Seeding {
			s.Slots = nil // none is missing: the seeding shards will have them
		}
	}
	if master := c.registry.pods[status.Leader]; master != nil {
		s.MasterLeaves = master.Leaving
	}
	s.Peers = make([]PeerStatus, 0, len(c.registry.sorted))
	for _, name := range c.registry.others() {
		s.Peers = append(s.Peers, c.registry.status(name))
	}
	c.snapshot.Store(s)
	missing := peer.Missing{Leaving: s.Leaving, Master: status.Leader == ""}
	if status.Leader == c.Settings.PodName {
		missing.Replicas = max(0, len(s.Peers)-len(status.InSync))
	}
	c.Workers.SetMissing(missing)
	if c.Sentinel != nil {
		c.updateSentinel()
	}
}

func (c *Controller) reportLoss(l mastership.Loss) {
	since, until := time.Unix(l.Since, 0), time.Unix(l.Until, 0)
	if l.Master == "" {
		c.Log.Warn("writes are lost if another pod was master while this one was away: the others have lost their data", "since", since, "until", until)
	} else {
		c.Log.Error("writes are lost: no pod has the data of a later master", "master", l.Master, "since", since, "until", until)
	}
}

// trackLag records whether the server lacks anything that its master had a while ago.
func (c *Controller) trackLag(leader string) {
	b, observed := &c.behind, c.observed.Status
	if observed.State != mastership.Up {
		return
	}
	if observed.Master() || observed.Linked() {
		b.Process = observed.Process
	} else if observed.Syncing() {
		b.Process = 0
	}
	master := c.registry.pods[leader]
	// After a restart, the master's offsets start again, in another history.
	if _, offset := observed.Position(); master == nil || master.Position.Replid != b.history || offset >= b.offset {
		b.Since = 0
	}
	if master != nil && b.Since == 0 {
		b.history, b.offset, b.Since = master.Position.Replid, master.Position.Offset, c.now
	}
}

// self is what this pod reports about itself to the others.
func (c *Controller) self() Peer {
	observed := c.observed.Status
	p := Peer{Name: c.Settings.PodName, Address: Address(c.Settings), Created: c.created, Announced: Announced(c.Settings), Role: RoleOf(observed), Term: c.status.Promised.Number, GaveUp: c.election.gaveUp, Leaving: c.leaving.requested(), ReadOnly: observed.ReadOnly, Overflows: observed.Overflows, Passwords: c.Settings.Password.Known(), Backup: c.backups, Restores: c.restore.name(), Size: c.growth.size}
	if certs := c.Settings.TLS.Certs; certs != nil {
		p.TLS, p.Certificates = c.Settings.Encrypts(), certs.Report()
	}
	p.Loading, p.Linked, p.Server = observed.State != mastership.Up, observed.State == mastership.Up && observed.Linked(), c.serverNode()
	if m := c.machine.Record().Members; copies(m) {
		p.Copied = m.Source
	}
	p.Position = data.Position{HasData: c.observed.hasData, Forks: observed.Forks()}
	p.Position.Replid, p.Position.Offset = observed.Position()
	return p
}

// RoleOf returns the role of a server.
func RoleOf(observed *server.Status) string {
	switch {
	case observed.Process == 0 || observed.Info == nil:
		return RoleNone
	case observed.Master():
		return RoleMaster
	default:
		return RoleReplica
	}
}

func (b *registry) status(name string) PeerStatus {
	e := b.pods[name]
	s := PeerStatus{Name: name, Address: e.Address, Answer: "unknown"}
	switch {
	case e.recent(b.now):
		s.Answer = "ok"
		s.Role, s.Term, s.Replid, s.Offset, s.HasData = e.Role, e.Term, e.Position.Replid, e.Position.Offset, e.Position.HasData
	case e.absent:
		s.Answer = "absent"
	}
	return s
}

// explainData adds problems of the disk, of loading data and of replication to the status.
func (c *Controller) explainData(status *mastership.Status) {
	unsaved, why := c.records.problem, c.observed.Problem
	switch {
	case why != "" && c.observed.Damaged:
		status.Reason = "the server can't load its data: " + why
		if strings.Contains(why, "RDB format version") {
			status.Reason += ". It is older than its data: go back to the version before"
		} else {
			status.Reason += ". To load what comes before the damage: kubectl exec " + c.Settings.PodName + " -- /opt/entrypoint/entrypoint repair"
		}
	case unsaved != "":
		status.Reason = "this pod can't write to its disk: " + unsaved
	case status.State == mastership.StateMaster && c.observed.UnwritableSince > 0:
		status.Reason = "the server can't write to its disk: " + cmp.Or(c.observed.Warnings, "its log says why")
	case why != "" && (status.State == mastership.StateSyncing || status.State == mastership.StateFollowing):
		status.Reason += ": " + why
		if master := c.registry.pods[status.Leader]; master != nil && master.Overflows {
			status.Reason += ". " + status.Leader + " has closed the link: its client-output-buffer-limit for replicas is too low"
		}
	}
}

// Address returns the address of a pod's server.
func Address(s settings.Settings) string {
	return net.JoinHostPort(s.PodIP, strconv.Itoa(s.Server.Port))
}

// Announced returns the "host:port" by which other servers name a pod's server to clients.
func Announced(s settings.Settings) string {
	if !s.Sharded() && !s.HasSentinels() {
		return ""
	}
	return net.JoinHostPort(s.AnnounceHost, strconv.Itoa(s.AnnouncedPort()))
}
