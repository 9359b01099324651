//go:build linux

package agent

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/metrics"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	// freshFor is how old the server's last answer may be while the pod is ready.
	freshFor = 5 * time.Second
	// hangFor is how long a server may hang while the pod is live.
	hangFor = 3 * time.Second
	// holdFor is how long a failover may take before the pod reports that it waits for a master.
	holdFor = 5 * time.Second
	// startFor is how long a server may take until it listens.
	startFor = 75 * time.Second
)

// Started fails until there is something to probe.
func (a *Agent) Started() error {
	if s := a.snapshot(); s.Observed.Process == 0 && !s.Observed.Damaged {
		return errors.New("no server runs yet")
	}
	return nil
}

// Live fails when only a restart can help: the server runs, and neither answers nor uses the
// CPU. It never fails for a lack of peers, of data, or of a master.
func (a *Agent) Live() error {
	s := a.snapshot()
	l := s.Observed
	silent := clock.Now() - l.Answered
	switch {
	case l.Process == 0 || s.Frozen:
		return nil
	case l.State == mastership.Hung && silent > hangFor:
		return fmt.Errorf("the server has hung for %s", silent.Round(time.Second))
	case l.Info == nil && silent > startFor:
		return fmt.Errorf("the server has not answered since its start %s ago", silent.Round(time.Second))
	}
	return nil
}

// Ready fails while clients should use other pods. A pod with the data serves reads even if there is no master.
func (a *Agent) Ready() error { return a.ready(a.snapshot()) }

func (a *Agent) ready(s *controller.Snapshot) error {
	l := s.Observed
	leads := s.Leader == a.settings.PodName && l.Master()
	switch {
	case a.clientsGone.Load():
		return errors.New("leaving: clients use other pods")
	case s.Elsewhere:
		return errors.New(s.Reason)
	case s.Leaving && (leads || !s.MasterLeaves || a.endpoint == nil):
		// Kubernetes sends no clients to a terminating pod once another pod is ready.
		return nil
	case s.Leaving:
		return errors.New("leaving: clients use the master's pod, which is leaving too")
	case l.Damaged:
		return errors.New(s.Reason)
	case l.Process == 0 || l.Info == nil:
		return errors.New("the server has not started yet")
	case l.Loading():
		return errors.New("loading")
	case a.settings.Sharded() && !l.Joined:
		return errors.New("the server has not joined the others yet")
	case clock.Now()-l.Answered > freshFor:
		return fmt.Errorf("the server last answered %s ago", (clock.Now() - l.Answered).Round(time.Second))
	case leads, s.State == mastership.StateFollowing && l.Linked():
		return nil
	case s.State == mastership.StateFollowing:
		return errors.New(s.Reason)
	case !a.settings.Moves() && a.settings.Role == settings.Master:
		return fmt.Errorf("not master yet: %s", s.Reason)
	case l.Syncing():
		return errors.New(cmp.Or(s.Reason, "full sync"))
	case s.Behind.Process != l.Process:
		return fmt.Errorf("it has never been in sync with a master: %s", s.Reason)
	case s.Leader != "" && s.Behind.Since > 0 && clock.Now()-s.Behind.Since > a.settings.Replication.MaxLag:
		return fmt.Errorf("%s behind %s", (clock.Now() - s.Behind.Since).Round(time.Second), s.Leader)
	}
	return nil
}

// Status is a pod's status for people.
type Status struct {
	Pod          string                  `json:"pod"`
	Role         string                  `json:"role"` // of its server: master, replica, or none while none runs
	State        string                  `json:"state"`
	Reason       string                  `json:"reason,omitempty"`
	Ready        bool                    `json:"ready"`
	Unready      string                  `json:"unready,omitempty"`   // why not
	Elsewhere    bool                    `json:"elsewhere,omitempty"` // it waits because the release has its data elsewhere
	Leaving      bool                    `json:"leaving,omitempty"`   // told to stop
	Term         uint64                  `json:"term"`                // of the master that it follows
	Leader       string                  `json:"leader"`
	Members      []mastership.Member     `json:"members"`
	InSync       []string                `json:"inSync,omitempty"` // a master's replicas
	Address      string                  `json:"address"`
	Engine       string                  `json:"engine"`
	Release      string                  `json:"release"`
	Persistence  string                  `json:"persistence"`
	DataVolume   bool                    `json:"dataVolume"`
	Memory       int64                   `json:"memory"`              // in use, in bytes
	MaxMemory    int64                   `json:"maxMemory"`           // maxmemory; 0: no limit
	Evicts       bool                    `json:"evicts"`              // at the limit, the server evicts keys instead of refusing writes
	DiskFails    bool                    `json:"diskFails,omitempty"` // the server can't write its files
	Damaged      bool                    `json:"damaged,omitempty"`   // no server runs, because it can't load its data
	Clients      int64                   `json:"clients"`             // of the server
	MaxClients   int64                   `json:"maxClients"`
	Proxied      int                     `json:"proxied"` // clients of the write endpoint
	MaxProxied   int                     `json:"maxProxied"`
	Operations   int64                   `json:"operations"` // a second
	Keys         int64                   `json:"keys"`
	HasData      bool                    `json:"hasData"`
	LinkUp       bool                    `json:"linkUp"`
	Syncing      bool                    `json:"syncing"`
	Loading      bool                    `json:"loading"`
	Lag          int64                   `json:"lag"` // how many seconds a replica is behind; 0 or 1 is normal
	Replid       string                  `json:"replid"`
	Replid2      string                  `json:"replid2"`
	Offset       int64                   `json:"offset"`
	SecondOffset int64                   `json:"secondOffset"`
	Peers        []controller.PeerStatus `json:"peers"`
	Slots        *metrics.Slots          `json:"slots,omitempty"`         // of a release with shards
	Users        []string                `json:"users,omitempty"`         // what is wrong with the server's users
	Config       []string                `json:"configuration,omitempty"` // settings that the server does not use yet, and why
	Changed      map[string]string       `json:"changed,omitempty"`       // settings that clients have made at run time
	Certificate  *Certificate            `json:"certificate,omitempty"`   // with TLS
	External     *External               `json:"external,omitempty"`      // while the release follows an external master
	Origin       string                  `json:"origin,omitempty"`        // the same once it is promoted
	Loss         mastership.Loss         `json:"loss,omitzero"`           // the last mastership whose writes are lost
}

// Certificate is that of the pod's server.
type Certificate struct {
	Expires time.Time `json:"expires"`
	Problem string    `json:"problem,omitempty"`
}

// External is the state of replication from the external master. Only the pod that follows it knows more than the
// address.
type External struct {
	Address string `json:"address"`
	LinkUp  bool   `json:"linkUp"`
	Lag     int64  `json:"lag"` // in bytes
	Problem string `json:"problem,omitempty"`
}

// Status returns the status as of the last snapshot.
func (a *Agent) Status() Status {
	s := a.snapshot()
	l, i := s.Observed, s.Observed.Info
	status := Status{
		Pod: a.settings.PodName, Role: controller.RoleOf(l), State: s.State, Reason: s.Reason, Elsewhere: s.Elsewhere, Leaving: s.Leaving,
		Term: s.Promised.Number, Leader: s.Leader, Members: s.Members, InSync: s.InSync, Address: controller.Address(a.settings),
		Engine: a.release.Engine, Release: a.release.Version(), Persistence: a.settings.Data.Persistence, DataVolume: a.settings.Data.Volume,
		Memory: i.Int("used_memory"), MaxMemory: i.Int("maxmemory"), Evicts: i["maxmemory_policy"] != "noeviction",
		DiskFails: l.UnwritableSince > 0, Damaged: l.Damaged,
		Clients: i.Int("connected_clients"), MaxClients: i.Int("maxclients"), Operations: i.Int("instantaneous_ops_per_sec"),
		Keys: i.Keys(), HasData: data.HasData(i), LinkUp: l.Linked(), Syncing: l.Syncing(), Loading: l.Loading(),
		Replid: i["master_replid"], Replid2: i["master_replid2"], Offset: i.Int("master_repl_offset"), SecondOffset: i.Int("second_repl_offset"),
		Peers: s.Peers, Slots: s.Slots, Loss: s.Loss,
		Users: l.UserProblems, Config: l.ConfigProblems, Changed: l.ClientSettings,
	}
	if err := a.ready(s); err != nil {
		status.Unready = err.Error()
	}
	status.Ready = status.Unready == ""
	if s.Leader != "" && s.Behind.Since > 0 {
		status.Lag = int64((clock.Now() - s.Behind.Since).Seconds())
	}
	if a.endpoint != nil {
		status.Proxied, status.MaxProxied = a.endpoint.Stats().Connections, a.settings.Proxy.MaxConnections
	}
	switch {
	case !s.Copies:
		status.Origin = s.Source
	case s.State == mastership.StateFollowing:
		status.External = &External{Address: s.Source, LinkUp: l.Linked(), Lag: s.Lag(), Problem: s.Survey.Problem(a.release)}
	default:
		status.External = &External{Address: cmp.Or(s.Source, a.settings.External.Address)}
	}
	if certs := a.settings.TLS.Certs; certs != nil {
		status.Certificate = &Certificate{Expires: certs.Expires(), Problem: certs.Problem()}
	}
	if s.Copies {
		status.Term = 0 // the release has no master of its own
	}
	return status
}

// Metrics returns the pod's metrics as of the last snapshot.
func (a *Agent) Metrics() metrics.Pod {
	s := a.snapshot()
	p := metrics.Pod{
		Info: s.Observed.Info, Engine: a.release.Engine, Release: a.release.Version(), Role: controller.RoleOf(s.Observed),
		Up: s.Observed.Process != 0 && clock.Now()-s.Observed.Answered <= freshFor, Ready: a.ready(s) == nil,
		Waiting: s.NoMasterSince > 0 && clock.Now()-s.NoMasterSince >= min(holdFor, a.settings.Election.BootstrapWait), Fenced: s.State == mastership.StateFenced, Leaving: s.Leaving, Term: s.Promised.Number,
		Restarts: s.Counters.Restarts, Handovers: s.Counters.Handovers, Diverged: s.Observed.Diverged, FailedSyncs: s.Observed.FailedSyncs,
		Lost:   s.Loss.Until,
		Copies: 1 + len(s.Peers), MaxLag: a.settings.Replication.MaxLag, Names: s.Names, OldLogins: a.oldLogins(s), Slots: s.Slots,
		Exporter: a.settings.ExporterNames,
	}
	if s.State == mastership.StateFollowing {
		p.External = &metrics.External{LinkUp: s.Observed.Linked(), Lag: s.Lag()}
	}
	if s.Backups.Began > 0 {
		p.Backup = &s.Backups.Good
	}
	if certs := a.settings.TLS.Certs; certs != nil {
		p.Expires = certs.Expires()
	}
	if a.endpoint != nil {
		stats := a.endpoint.Stats()
		p.Endpoint = &stats
	}
	return p
}
