//go:build linux

package agent

import (
	"context"
	"path/filepath"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
)

// The agent's files beside the data. The pod works without any of them.
const (
	backupFile   = "entrypoint-backup.json"   // the times of the last backups
	historyFile  = "entrypoint-history.json"  // the last changes of the master
	passwordFile = "entrypoint-password.json" // which passwords are valid
	settingsFile = "entrypoint-settings.json" // what clients have set at run time
	// restoreFile has the name of the backup that the data beside it comes from, until all shards are restored.
	// Without it, the others would take that data for newer than the backup after a restart, and start empty.
	restoreFile = "entrypoint-restore.json"
)

const (
	filesEvery  = 2 * time.Second
	lastSaveFor = 200 * time.Millisecond // how long the exit waits for the history
)

// measureVolume keeps the usage of the volume current. It may wait for the disk, which a probe or a scrape must not.
func (a *Agent) measureVolume(ctx context.Context) {
	for ; ctx.Err() == nil; _ = clock.Sleep(ctx, filesEvery) {
		if usage, err := data.UsageOf(a.settings.Data.Dir); err == nil {
			a.volume.Store(&usage)
		}
	}
}

// saveHistory saves the history whenever it has changed, and a last time when ctx is done. It also notes when the kernel kills
// a process for memory.
func (a *Agent) saveHistory(ctx context.Context) {
	kills := server.MemoryKills(server.ControlGroup)
	for saved, last := a.snapshot().History, false; !last; _ = clock.Sleep(ctx, filesEvery) {
		last = ctx.Err() != nil
		if n := server.MemoryKills(server.ControlGroup); n > kills {
			kills = n
			a.killed.Store(time.Now().Unix())
		}
		if history := a.snapshot().History; !slices.Equal(history, saved) {
			a.save(historyFile, history, data.Cached)
			saved = history
		}
	}
}

// path returns the path of a file in the data directory.
func (a *Agent) path(file string) string { return filepath.Join(a.settings.Data.Dir, file) }

func (a *Agent) load(file string, value any) {
	if err := data.Load(a.path(file), value); err != nil {
		a.log.Warn("can't read a file: starting without it", "file", file, "error", err)
	}
}

func (a *Agent) save(file string, value any, durability data.Durability) {
	if err := data.Save(a.path(file), value, durability); err != nil {
		a.log.Warn("can't save a file", "file", file, "error", err)
	}
}
