//go:build linux

package server

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"syscall"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
)

// A shard is seeding while it copies an external master, or the old pods of its release. Each of its servers is a cluster of its own
// then, and replicates from a cluster.Placeholder.

// wrongCopyFile is in the data directory if the copy differs from its master's data.
const wrongCopyFile = "entrypoint-wrong-copy"

// seeding is what a process was given because it is seeding.
type seeding struct {
	placeholder cluster.Placeholder // in the file that it started with
	longTimeout bool                // its cluster-node-timeout is long
	external    bool                // its tls-replication is that for the external master
}

// followPlaceholder reports whether a seeding server has a placeholder for this master. If not, it restarts the server with one.
func (w *watcher) followPlaceholder(source string) bool {
	d := w.desired.Load()
	want := cluster.Placeholder{Address: source, ID: d.MasterNode, Slots: d.SeededSlots}
	view, err := cluster.ParseView(w.status.Nodes)
	switch {
	case err != nil, want.ID == "", want.Slots == slot.Set{}:
	case w.gate.source == source && view.Self().Follows == want.ID && view.Member(want.ID).Slots == want.Slots:
		return true
	case w.seeding.placeholder != want:
		w.log.Info("restarting the server as a replica of a server outside the cluster", "address", source)
		w.next = &want
		w.process.Signal(syscall.SIGKILL)
	}
	return false
}

// reconcileSeeding changes the settings of a server that is seeding, or no longer is.
func (w *watcher) reconcileSeeding(seeding bool) {
	if w.seeding.external && !seeding {
		w.seeding.external = !w.encryptReplication(w.settings.TLS.Only())
	}
	if seeding != w.seeding.longTimeout && (seeding || w.knowsMaster()) {
		// If it took its placeholder for failed, it would refuse writes for five seconds after it has taken over.
		timeout := conf.NodeTimeout
		if seeding {
			timeout = 1 << 30 // twelve days
		}
		if w.command("CONFIG", "SET", "cluster-node-timeout", strconv.Itoa(timeout)) {
			w.seeding.longTimeout = seeding
		}
	}
	if seeding && w.status.Databases == 0 {
		if reply, err := w.do("CONFIG", "GET", "cluster-databases"); err == nil && len(reply.Array) == 2 {
			w.status.Databases, _ = strconv.Atoi(reply.Array[1].Str)
		}
		w.status.Databases = cmp.Or(w.status.Databases, 1)
	}
	if seeding && !w.lasting.WrongCopy {
		w.lasting.WrongCopy = w.wrongCopy()
	}
}

// knowsMaster reports whether the server is a master, or its master has answered in the cluster. Until then, a replica has waited
// for an answer ever since it started. With the usual timeout, it would tell all servers that its master has failed.
func (w *watcher) knowsMaster() bool {
	view, err := cluster.ParseView(w.status.Nodes)
	return err == nil && (!view.Self().Replica || view.Member(view.Self().Follows).Answered)
}

// wrongCopy reports whether a command of the master has failed here. After a SELECT that fails, the server writes the
// keys of another database into database 0. A restart may keep these keys, so a file remembers it.
func (w *watcher) wrongCopy() bool {
	path := filepath.Join(w.settings.Data.Dir, wrongCopyFile)
	if !w.status.Info.Diverges() {
		_, err := os.Stat(path)
		return !errors.Is(err, fs.ErrNotExist)
	}
	w.log.Error("a command of the master has failed here, so the copy is wrong")
	if err := data.Replace(path, nil, data.Durable); err != nil {
		w.log.Warn("can't save a file", "file", wrongCopyFile, "error", err)
	}
	return true
}
