//go:build linux

package agent

import (
	"io"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/process"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// New makes an agent. The server's own log goes to output.
func New(s settings.Settings, binary string, release engine.Release, children *process.Children, log *slog.Logger, output io.Writer) *Agent {
	key := peer.NewKey(s.ClusterID, s.Key.Values)
	a := &Agent{
		settings: s, release: release, children: children, log: log, key: key, sender: peer.NewSender(peer.NewClient(key, s.Peers.ControlPort)),
		events: make(chan any, 64), notMaster: make(chan struct{}, 1), ended: make(chan struct{}),
		directory: peer.Directory{Self: s.PodName, Address: s.PodIP, PeersFile: s.Peers.File, Witnesses: s.Sentinel.File, Shard: s.Shard, MayGrow: s.MayGrow(), Services: s.Peers.Services, Previous: s.Peers.PreviousServices, HostsFile: s.Peers.HostsFile},
	}
	a.discovery = peer.NewDiscovery(a.directory, log, func(found peer.Survey) { a.report(found) })
	start := controller.Start{ID: rand.Uint64() | 1, Epoch: time.Now().Add(-clock.Now()).Unix()}
	start.MemoryLimit = server.MemoryLimit(server.ControlGroup)
	growth, _, err := peer.ReadGrowth(s.Peers.File)
	if start.Growth = growth; err != nil {
		log.Warn("can't read whether the release grows into shards", "error", err)
	}
	if err := loadCreated(s.Server.RunDir, &start.Created); err != nil {
		log.Warn("can't record when this pod was created", "error", err)
	}
	a.load(backupFile, &start.Backup)
	file := RecordFile
	if s.Sharded() && a.witness() {
		file += "-" + s.Shard
	}
	a.records = newRecords(a.path(file), s.PodName, log, a.report)
	start.Record = a.records.load()
	dir, err := data.Open(s.Data.Dir, s.Data.Persistence, start.Record.Process)
	if err != nil {
		log.Warn("can't read the metadata of the data on disk", "error", err)
	}
	start.Last = dir.Last
	if !a.witness() {
		a.load(restoreFile, &start.Chosen)
		a.load(historyFile, &start.History)
		a.loadPasswords()
		a.loadSettings()
	}
	a.server = server.New(server.Options{
		Settings: s, Binary: binary, Release: release, Children: children, Dir: dir, Shared: &a.shared.Store, Log: log, Output: output, Report: a.observe,
	})
	now, jumps := clock.Read()
	a.jumps = jumps
	a.controller = controller.New(controller.Options{Settings: s, Release: release, Log: log, Server: a.server, Workers: workers{a}}, start, now)
	return a
}

// loadCreated sets when the pod's container first started. The run directory outlives a container, but not its pod.
func loadCreated(runDir string, created *int64) error {
	path := filepath.Join(runDir, "created.json")
	if err := data.Load(path, created); err == nil && *created > 0 {
		return nil
	}
	*created = time.Now().UnixMilli()
	return data.Save(path, *created, data.Cached)
}

// NewWitness makes an agent that has a vote and no data.
func NewWitness(s settings.Settings, log *slog.Logger) *Agent {
	return New(s, "", engine.Release{}, nil, log, nil)
}
