//go:build linux

package server

import (
	"context"
	"errors"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	// A command that the server refuses is repeated after a pause, which doubles each time.
	firstPause = 100 * time.Millisecond
	lastPause  = 3 * time.Second
	// saveRate is how many bytes of memory a server saves a second, until it has saved a snapshot.
	// It is low, to be safe.
	saveRate = 50 << 20
)

// shutDown ends the server because its pod ends, and returns the exit code.
func (w *watcher) shutDown() int {
	w.close()
	w.process.Signal(syscall.SIGCONT)
	ctx, cancel := context.WithDeadline(context.Background(), w.deadline)
	defer cancel()
	if reply, err := w.doAlone(ctx, "INFO"); err == nil {
		w.status.Info = info.Parse(reply.Str)
		if err := w.dir.Update(w.status.Info, w.desired.Load().MasterPosition); err != nil {
			w.log.Warn("can't record the replication position", "error", err)
		}
	}
	if w.status.replica() {
		// From here on its data does not change, as after every clean stop.
		for _, command := range w.detachCommands() {
			_, _ = w.doAlone(ctx, command...)
		}
	}
	how := w.shutdownMode()
	w.log.Info("stopping the server", "how", how)
	// Disconnect clients first. Otherwise they would wait while the server saves, and lose the commands that they send in
	// that time. Kubernetes sends new connections to other pods.
	_, _ = w.doAlone(ctx, "CLIENT", "KILL", "TYPE", "normal")
	how = w.sendShutdown(ctx, how)
	if w.process.Code() == 0 && w.status.Info != nil && !w.status.Loading() {
		if err := w.dir.MarkStopped(how == "SAVE"); err != nil {
			w.log.Warn("can't record that the data is complete", "error", err)
		}
	}
	return w.process.Code()
}

// shutdownMode chooses whether the server saves a final snapshot. An empty snapshot replaces a good one only if all
// keys were deleted: a server without a master may have lost them. A replica can resync partially from a snapshot, but not
// from an append-only file. So it saves one even if it has that file, but only if there is enough time.
func (w *watcher) shutdownMode() string {
	i := w.status.Info
	only := w.settings.Data.Persistence == settings.RDB
	rejoins := w.settings.Data.Persistence == settings.AOF && w.settings.Data.Volume && w.status.replica() && w.status.SaveTime() < time.Until(w.deadline)
	deleted := only && (w.status.Master() || w.status.Linked())
	if !only && !rejoins || !i.HasData() && !deleted || w.status.Loading() || w.status.Syncing() {
		return "NOSAVE"
	}
	return "SAVE"
}

// SaveTime estimates how long a snapshot takes: twice as long as the last one, or by memory.
func (s *Status) SaveTime() time.Duration {
	if last := s.Info.Int("rdb_last_bgsave_time_sec"); last >= 0 && s.Info.Int("rdb_saves") > 0 {
		return time.Duration(2*last+1) * time.Second
	}
	return time.Duration(s.Info.Int("used_memory")/saveRate+1) * time.Second
}

// sendShutdown repeats the command until the server ends: one that has just started, or that
// writes its first append-only file, refuses it for a while. One that can't save goes without: at once if it has an
// append-only file, otherwise in the second half of the time. Never SIGTERM: the server would decide itself whether
// to save. It returns how the server ended.
func (w *watcher) sendShutdown(ctx context.Context, how string) string {
	began := time.Now()
	for pause := firstPause; ctx.Err() == nil; pause = min(2*pause, lastPause) {
		_, err := w.doAlone(ctx, "SHUTDOWN", how)
		var refused resp.Error
		if errors.As(err, &refused) && how == "SAVE" && (w.settings.Data.Persistence == settings.AOF && !savesFile(w.status.Info) || time.Since(began) > time.Until(w.deadline)) {
			w.log.Warn("the server can't save a snapshot: stopping it without", "error", err)
			how = "NOSAVE"
		}
		select {
		case <-w.process.Done():
			return how
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
	w.log.Error("the server did not stop in time: killing it. If it was saving a snapshot, raise terminationGracePeriodSeconds")
	w.process.Signal(syscall.SIGKILL)
	<-w.process.Done()
	return "SIGKILL"
}

// doAlone sends one command on a connection of its own.
func (w *watcher) doAlone(ctx context.Context, args ...string) (resp.Value, error) {
	o := w.Login()
	o.Timeout = time.Until(w.deadline)
	conn, err := resp.Dial(ctx, o)
	if err != nil {
		return resp.Value{}, err
	}
	defer conn.Close()
	return conn.Do(ctx, args...)
}
