//go:build linux

package server

import (
	"errors"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// diskState is the state of the server's files.
type diskState struct {
	history        string        // of the latest snapshot that it asked for
	saving         data.Position // what the snapshot that is being saved will have; if the server accepts more writes, it needs another
	awaitsSnapshot bool          // each poll reads the complete INFO
	retryAt        time.Duration // when to try again after a snapshot that failed
	retries        int           // since the disk fails
	kept           bool          // the data that this process started with is saved in a separate file
	recorded       time.Duration // fullInfoAt of the last status that was recorded
	dropped        bool          // the snapshot of a restored backup is deleted
	clearedAt      time.Duration // when old files were last deleted to make room
	suspended      bool          // see suspendPersistence
	schedule       string        // the server's setting "save" before that
}

// persist records the replication position, and makes sure that the data is on disk as the settings ask. That takes
// commands after a full sync, and after a start from the other kind of file.
func (w *watcher) persist() {
	i := w.status.Info
	if w.disk.recorded == w.fullInfoAt {
		return // only the replication section of INFO is new
	}
	w.disk.recorded = w.fullInfoAt
	if w.status.Restored && w.settings.Data.Persistence == settings.None && !w.disk.dropped {
		w.disk.dropped = true
		w.dir.Drop() // otherwise the next server would load it again
	}
	err := w.dir.Update(i, w.desired.Load().MasterPosition)
	if err != nil {
		w.log.Warn("can't record the replication position", "error", err)
	}
	if readOnly := errors.Is(err, syscall.EROFS) || errors.Is(err, syscall.EIO); err == nil || readOnly {
		w.status.ReadOnly = readOnly
	}
	if !w.diskFails() {
		w.status.UnwritableSince, w.disk.retries = 0, 0
	} else if w.status.UnwritableSince == 0 {
		w.status.UnwritableSince = w.now()
	}
	w.status.forks = w.dir.Position().Forks
	aof, mode, history := i.Is("aof_enabled"), w.settings.Data.Persistence, i["master_replid"]
	switch {
	case !w.status.Master() && !w.status.Linked():
	case !w.status.Master() && aof && w.status.UnwritableSince > 0 && w.freeDisk():
	case w.disk.suspended || w.status.Master() && w.suspendPersistence():
	case aof && i["aof_last_bgrewrite_status"] == "err" && !hasChild(i) && w.mayRetry():
		w.command("BGREWRITEAOF") // by itself, the server waits for up to an hour after three failures
	case savesFile(i):
	case w.snapshotDue.CompareAndSwap(true, false):
		w.command("BGSAVE")
	case mode == settings.AOF && !aof:
		w.command("CONFIG", "SET", "appendonly", "yes")
	case mode == settings.RDB && w.mayRetry():
		w.command("BGSAVE")
	case mode == settings.RDB && w.disk.history != history && (w.status.Master() || w.settings.Role == settings.Master || aof):
		if w.command("BGSAVE") {
			w.disk.history = history
		}
	case mode != settings.AOF && aof && i["rdb_last_bgsave_status"] == "ok":
		w.command("CONFIG", "SET", "appendonly", "no")
	}
}

// mayRetry reports whether it is time to test a disk that has failed.
func (w *watcher) mayRetry() bool {
	if w.status.UnwritableSince == 0 || w.now() < w.disk.retryAt || !w.dir.IsFree(w.status.Info.Int("used_memory_dataset")) {
		return false
	}
	// Each attempt forks the server, and may fail for another reason than space.
	w.disk.retryAt = w.now() + min(retrySnapshot<<min(w.disk.retries, 4), time.Minute)
	w.disk.retries++
	return true
}

// diskFails reports whether the server refuses writes because its disk is full or broken, or would if it were master.
func (w *watcher) diskFails() bool {
	i, d := w.status.Info, &w.disk
	if d.suspended && (!w.status.Master() || !w.status.ReadOnly && w.dir.IsFree(i.Int("used_memory_dataset"))) {
		d.suspended = d.schedule != "" && !w.command("CONFIG", "SET", "save", d.schedule)
	}
	if d.suspended {
		return true
	}
	if i.Is("aof_enabled") && (i["aof_last_write_status"] == "err" || i["aof_last_bgrewrite_status"] == "err" && !w.dir.Complete()) {
		return true
	}
	if i["rdb_last_bgsave_status"] != "err" {
		return false
	}
	return w.saveSchedule() != "" // without a schedule, a failed snapshot does not block writes
}

// saveSchedule returns the server's setting "save".
func (w *watcher) saveSchedule() string {
	reply, err := w.do("CONFIG", "GET", "save")
	if err != nil || len(reply.Array) != 2 {
		return ""
	}
	return reply.Array[1].Str
}

// suspendPersistence turns persistence off on a master whose disk fails and that has no replica, so that one can copy the data,
// and take over: a master whose disk fails refuses replicas. Until then it accepts no writes.
func (w *watcher) suspendPersistence() bool {
	d := w.desired.Load()
	if w.status.UnwritableSince == 0 || len(w.status.Info.Replicas()) > 0 || !w.settings.HasEndpoint() || !d.CanBeCopied {
		return false
	}
	w.log.Warn("the disk fails, and there is no replica: writing nothing to it, so that another pod can copy the data")
	w.disk.schedule = w.saveSchedule()
	w.disk.suspended = (!w.status.Info.Is("aof_enabled") || w.command("CONFIG", "SET", "appendonly", "no")) && w.command("CONFIG", "SET", "save", "")
	return w.disk.suspended
}

// clearEvery is how often a replica may delete its old files.
const clearEvery = time.Minute

// freeDisk deletes the files of a replica if they fill its disk, so that it can write new ones. They are worthless: the
// master has the same data or newer, and this server still has its own in memory. It reports whether there is room now.
func (w *watcher) freeDisk() bool {
	d := &w.disk
	if !w.output.diskFull() || d.clearedAt > 0 && w.now()-d.clearedAt < clearEvery {
		return false
	}
	d.clearedAt = w.now()
	need := w.status.Info.Int("used_memory_dataset")
	if err := w.dir.HasRoom(need); err != nil {
		w.log.Error("the volume is too small for the data", "error", err)
		return false
	}
	if w.status.Info.Is("aof_enabled") && !w.command("CONFIG", "SET", "appendonly", "no") {
		return false
	}
	w.log.Warn("the disk is full: deleting this replica's old files, so that it can write new ones")
	if err := w.dir.Clear(); err != nil {
		w.log.Error("can't delete the old files", "error", err)
	}
	return true
}

// savesFile reports whether the server writes a file in the background, or is about to.
func savesFile(i info.Info) bool { return hasChild(i) || i.Is("aof_rewrite_scheduled") }

func hasChild(i info.Info) bool {
	return i.Is("rdb_bgsave_in_progress") || i.Is("aof_rewrite_in_progress")
}

// saveDetached starts a snapshot of a server without a master. A server that answers no reads refuses BGSAVE, too.
func (w *watcher) saveDetached() bool {
	if w.answersReads {
		return w.command("BGSAVE")
	}
	saves := w.allowReads("yes") && w.command("BGSAVE")
	return w.allowReads("no") && saves
}

// retrySnapshot is the delay after a snapshot that failed. The server forks for each attempt.
const retrySnapshot = 5 * time.Second

// mayFollow reports whether the server may follow a master. Data that it would lose is saved to a separate file first:
// writes that only this pod has, or all of its data if the master is empty and never had it.
func (w *watcher) mayFollow(master data.Position) bool {
	own := data.Position{HasData: w.status.Info.HasData() && !w.disk.kept, Forks: w.status.forks}
	own.Replid, own.Offset = w.status.Position()
	saved := w.disk.saving.Replid == own.Replid && w.disk.saving.Offset == own.Offset
	if !w.dir.Diverged(master) && (master.HasData || own.Within(master)) {
		return true
	}
	i := w.status.Info
	switch {
	case savesFile(i), w.now() < w.disk.retryAt:
		return false
	case !saved:
		w.disk.awaitsSnapshot = true
		if w.saveDetached() {
			w.disk.saving = own
		} else {
			w.disk.retryAt = w.now() + retrySnapshot // it can't fork
		}
		return false
	case i["rdb_last_bgsave_status"] != "ok":
		const problem = "can't save the writes that no other pod has: not following the new master yet"
		w.log.Error(problem)
		w.lasting.Problem = problem + ": " + w.output.warnings(w.now()-retrySnapshot, "")
		w.disk.saving, w.disk.retryAt = data.Position{}, w.now()+retrySnapshot
		return false
	}
	w.disk.saving, w.disk.awaitsSnapshot, w.disk.kept = data.Position{}, false, true
	name, err := w.dir.Preserve()
	if err != nil {
		w.log.Error("can't keep the writes that no other pod has: not following the new master yet", "error", err)
		return false
	}
	w.lasting.Diverged++
	w.log.Error("this pod had writes that no other has: they were saved before they are dropped", "file", name)
	return true
}
