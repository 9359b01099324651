//go:build linux

package agent

import (
	"cmp"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/metrics"
)

// Status is a pod's status for people.
type Status struct {
	Pod       string                  `json:"pod"`
	Role      string                  `json:"role"` // of its server: master, replica, or none while none runs
	State     string                  `json:"state"`
	Reason    string                  `json:"reason,omitempty"`
	Ready     bool                    `json:"ready"`
	Unready   string                  `json:"unready,omitempty"`   // why not
	Elsewhere bool                    `json:"elsewhere,omitempty"` // it waits because the release has its data elsewhere
	Leaving   bool                    `json:"leaving,omitempty"`   // told to stop
	Term      uint64                  `json:"term"`                // of the master that it follows
	Leader    string                  `json:"leader"`
	Members   []mastership.Member     `json:"members"`
	Peers     []controller.PeerStatus `json:"peers"`
	Loss      mastership.Loss         `json:"loss,omitzero"` // the last mastership whose writes are lost
	History   []controller.Change     `json:"history,omitempty"`

	Address       string         `json:"address"`
	Engine        string         `json:"engine"`
	Release       string         `json:"release"`
	Data          Data           `json:"data"`
	Replication   Replication    `json:"replication"`
	Memory        Memory         `json:"memory"`
	Clients       Clients        `json:"clients"`
	Configuration Configuration  `json:"configuration,omitzero"`
	Slots         *metrics.Slots `json:"slots,omitempty"`       // of a release with shards
	Certificate   *Certificate   `json:"certificate,omitempty"` // with TLS
	External      *External      `json:"external,omitempty"`    // while the release follows an external master
	Origin        string         `json:"origin,omitempty"`      // its address, once the release is promoted
}

// Data describes the server's data and its files.
type Data struct {
	Keys        int64       `json:"keys"`
	HasData     bool        `json:"hasData"` // keys or functions
	Persistence string      `json:"persistence"`
	Volume      bool        `json:"volume"`
	Usage       *data.Usage `json:"usage,omitempty"` // of the volume
	Loading     bool        `json:"loading"`
	DiskFails   bool        `json:"diskFails,omitempty"` // the server can't write its files
	Damaged     bool        `json:"damaged,omitempty"`   // no server runs, because it can't load its data
}

// Replication is the server's position, and its links to other servers.
type Replication struct {
	Replid       string   `json:"replid"`
	Offset       int64    `json:"offset"`
	Replid2      string   `json:"replid2"`
	SecondOffset int64    `json:"secondOffset"`
	LinkUp       bool     `json:"linkUp"`
	Syncing      bool     `json:"syncing"`
	Lag          int64    `json:"lag"`              // how many seconds a replica is behind; 0 or 1 is normal
	InSync       []string `json:"inSync,omitempty"` // a master's replicas
}

// Memory is the server's memory, in bytes.
type Memory struct {
	Used   int64 `json:"used"`
	Max    int64 `json:"max"`              // maxmemory; 0: no limit
	Evicts bool  `json:"evicts"`           // at the limit, the server evicts keys instead of refusing writes
	Killed int64 `json:"killed,omitempty"` // Unix time at which the kernel last killed a process of this container for memory
}

// Clients counts connections and commands.
type Clients struct {
	Connected  int64 `json:"connected"` // to the server
	Max        int64 `json:"max"`
	Proxied    int   `json:"proxied"` // connected to the write endpoint
	MaxProxied int   `json:"maxProxied"`
	Operations int64 `json:"operations"` // per second
}

// Configuration is where the server differs from the values.
type Configuration struct {
	Pending []string          `json:"pending,omitempty"` // directives that the server does not use yet, and why
	Users   []string          `json:"users,omitempty"`   // what is wrong with the server's users
	Changed map[string]string `json:"changed,omitempty"` // what clients have set at run time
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
	observed, i := s.Observed, s.Observed.Info
	status := Status{
		Pod: a.settings.PodName, Role: controller.RoleOf(observed), State: s.State, Reason: s.Reason, Elsewhere: s.Elsewhere, Leaving: s.Leaving,
		Term: s.Promised.Number, Leader: s.Leader, Members: s.Members, Peers: s.Peers, Loss: s.Loss, History: s.History, Slots: s.Slots,
		Address: controller.Address(a.settings), Engine: a.release.Engine, Release: a.release.Version(),
		Data: Data{
			Keys: i.Keys(), HasData: i.HasData(), Persistence: a.settings.Data.Persistence, Volume: a.settings.Data.Volume, Usage: a.volume.Load(),
			Loading: observed.Loading(), DiskFails: observed.UnwritableSince > 0, Damaged: observed.Damaged,
		},
		Replication: Replication{
			Replid: i["master_replid"], Offset: i.Int("master_repl_offset"), Replid2: i["master_replid2"], SecondOffset: i.Int("second_repl_offset"),
			LinkUp: observed.Linked(), Syncing: observed.Syncing(), Lag: int64(lag(s).Seconds()), InSync: s.InSync,
		},
		Memory:        Memory{Used: i.Int("used_memory"), Max: i.Int("maxmemory"), Evicts: i["maxmemory_policy"] != "noeviction", Killed: a.killed.Load()},
		Clients:       Clients{Connected: i.Int("connected_clients"), Max: i.Int("maxclients"), Operations: i.Int("instantaneous_ops_per_sec")},
		Configuration: Configuration{Pending: observed.ConfigProblems, Users: observed.UserProblems, Changed: observed.ClientSettings},
	}
	if err := a.ready(s); err != nil {
		status.Unready = err.Error()
	}
	status.Ready = status.Unready == ""
	if a.endpoint != nil {
		status.Clients.Proxied, status.Clients.MaxProxied = a.endpoint.Stats().Connections, a.settings.Proxy.MaxConnections
	}
	switch {
	case !s.Copies:
		status.Origin = s.Source
	case s.State == mastership.StateFollowing:
		status.External = &External{Address: s.Source, LinkUp: observed.Linked(), Lag: s.Lag(), Problem: s.Survey.Problem(s.Target)}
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
