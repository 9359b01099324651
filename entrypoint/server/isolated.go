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
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
)

// While a sharded release follows an external master or its own old pods, the servers of its first shard are isolated: each is a
// cluster of its own, and replicates from a cluster.Placeholder.

// spoiledFile is in the data directory if the copy differs from its master's data.
const spoiledFile = "entrypoint-spoiled"

// isolation is what a process was given because it is isolated.
type isolation struct {
	placeholder cluster.Placeholder // in the file that it started with
	patient     bool                // its cluster-node-timeout is long
	external    bool                // its tls-replication is that for the external master
}

// followPlaceholder reports whether an isolated server has a placeholder for this master. If not, it restarts the server with one.
func (w *watcher) followPlaceholder(source string) bool {
	d := w.desired.Load()
	want := cluster.Placeholder{Address: source, ID: d.MasterNode}
	view, err := cluster.ParseView(w.status.Nodes)
	switch {
	case err != nil, want.ID == "":
	case w.gate.source == source && view.Self().Follows == want.ID:
		return true
	case w.isolation.placeholder != want:
		w.log.Info("restarting the server as a replica of a server outside the cluster", "address", source)
		w.next = &want
		w.process.Signal(syscall.SIGKILL)
	}
	return false
}

// reconcileIsolation changes the settings of a server that is isolated, or no longer is.
func (w *watcher) reconcileIsolation(isolated bool) {
	if w.isolation.external && !isolated {
		w.isolation.external = !w.encryptReplication(w.settings.TLS.Only())
	}
	if isolated != w.isolation.patient {
		// If it took its placeholder for failed, it would refuse writes for five seconds after it has taken over.
		timeout := conf.NodeTimeout
		if isolated {
			timeout = 1 << 30 // twelve days
		}
		if w.command("CONFIG", "SET", "cluster-node-timeout", strconv.Itoa(timeout)) {
			w.isolation.patient = isolated
		}
	}
	if isolated && w.status.Databases == 0 {
		if reply, err := w.do("CONFIG", "GET", "cluster-databases"); err == nil && len(reply.Array) == 2 {
			w.status.Databases, _ = strconv.Atoi(reply.Array[1].Str)
		}
		w.status.Databases = cmp.Or(w.status.Databases, 1)
	}
	if isolated && !w.lasting.Spoiled {
		w.lasting.Spoiled = w.spoiled()
	}
}

// spoiled reports whether a command of the master has failed here. After a SELECT that fails, the server writes the
// keys of another database into database 0. A restart may keep these keys, so a file remembers it.
func (w *watcher) spoiled() bool {
	path := filepath.Join(w.settings.Data.Dir, spoiledFile)
	if !w.status.Info.Diverges() {
		_, err := os.Stat(path)
		return !errors.Is(err, fs.ErrNotExist)
	}
	w.log.Error("a command of the master has failed here, so the copy is wrong")
	if err := data.Replace(path, nil, data.Durable); err != nil {
		w.log.Warn("can't save a file", "file", spoiledFile, "error", err)
	}
	return true
}
