//go:build linux

package controller

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
)

// restore is the state of restoring a backup into a release without data. The pod that was elected master
// downloads the backup to its disk and verifies it. Then it restarts its server with that data, and
// promotes it.
type restore struct {
	due      bool          // this pod has to restore the backup
	process  uint64        // process of the empty server; 0: no restore is running
	loads    bool          // the backup is on disk, and a new server loads it
	chosen   backup.Chosen // zero until the backup is chosen
	reason   string        // why the release has no master yet; "": nothing is to be restored
	failures int
	after    time.Duration // when the next attempt begins
	settled  bool          // the release has had a master, so nothing is restored any more
}

// Fetched reports that a download has ended.
type Fetched struct {
	Empty bool // the backup has no data for this pod
	Err   error
}

const (
	firstRetry = 10 * time.Second
	lastRetry  = 5 * time.Minute
)

func (c *Controller) beginRestore() {
	r := &c.restore
	if r.process != 0 || c.now < r.after {
		return
	}
	shards, name := []string{""}, ""
	if c.Settings.Sharded() {
		shards, name = cluster.Shards(c.expectedPods), r.chosen.Name
		if name == "" {
			newer := false
			if name, r.reason, newer = chooseBackup(c.Settings.Shard, shards, c.otherShards); newer {
				c.Log.Warn("no backup is restored, because other shards hold data", "from", c.Settings.Data.RestoreFrom)
				c.endRestore(backup.Chosen{})
			}
			if newer || r.reason != "" {
				return
			}
		}
	}
	r.process, r.loads = c.observed.Process, false
	r.reason = "restoring backup " + c.Settings.Data.RestoreFrom
	c.Log.Info("no pod holds data: restoring a backup", "from", c.Settings.Data.RestoreFrom)
	c.Workers.FetchBackup(name, slices.Index(shards, c.Settings.Shard), len(shards))
}

// undecided stands for a backup that is still to be chosen.
const undecided = "?"

// chooseBackup returns the backup that the other shards are restored from; "" if this shard, the first one, chooses
// for all. Obstacle says what it has to wait for. Newer reports that another shard has a master with data of its own:
// then nothing is restored.
func chooseBackup(own string, shards []string, others map[string]*shardState) (name, obstacle string, newer bool) {
	for _, shard := range shards {
		n := others[shard]
		switch {
		case shard == own:
		case n == nil, n.report.Restores == "" && !hasMaster(n.report.Nodes):
			return "", "waiting for " + shard + ": it may hold data", false
		case n.report.Restores == "":
			return "", "", true
		case n.report.Restores != undecided:
			name = n.report.Restores
		}
	}
	if name == "" && (len(shards) == 0 || shards[0] != own) {
		return "", "waiting for the first shard to choose a backup", false
	}
	return name, "", false
}

// hasMaster reports whether one of a shard's servers is its master.
func hasMaster(nodes []cluster.Node) bool {
	return slices.ContainsFunc(nodes, func(n cluster.Node) bool { return n.Master })
}

// allShardsHaveMaster reports whether every other shard has a master.
func (c *Controller) allShardsHaveMaster() bool {
	for _, shard := range cluster.Shards(c.expectedPods) {
		if n := c.otherShards[shard]; shard != c.Settings.Shard && (n == nil || !hasMaster(n.report.Nodes)) {
			return false
		}
	}
	return true
}

// name returns the backup that this pod's data comes from, undecided, or "".
func (r *restore) name() string {
	if r.chosen.Name == "" && r.reason != "" {
		return undecided
	}
	return r.chosen.Name
}

// restoredBackup returns the same as restore.name for the whole shard.
func (c *Controller) restoredBackup() string {
	name := c.restore.name()
	for _, p := range c.registry.pods {
		if p.Restores != "" && (name == "" || name == undecided) && p.recent(c.now) {
			name = p.Restores
		}
	}
	return name
}

func (c *Controller) forgetBackup() {
	c.restore.chosen = backup.Chosen{}
	c.Workers.SaveChosen(backup.Chosen{})
}

func (c *Controller) fetched(f Fetched) {
	r := &c.restore
	switch {
	case c.leaving.withdrawn():
		// This pod exits without a handover, so it must not accept writes.
	case !r.due:
		// Another pod is master now.
		c.Workers.DropFetched()
		*r = restore{chosen: r.chosen}
		c.settleRestore()
	case f.Err != nil:
		c.restoreFailed(f.Err)
	case c.observed.Process != r.process:
		c.restoreFailed(errors.New("the server was restarted meanwhile"))
	case f.Empty:
		c.Log.Info("the backup has no data for this pod", "name", r.chosen.Name)
		c.endRestore(r.chosen)
	default:
		r.loads = true
		c.Server.LoadBackup() // the running one is empty
	}
}

// endRestore ends the restore. This pod's server is then promoted with the data that it has.
func (c *Controller) endRestore(chosen backup.Chosen) {
	c.restore = restore{chosen: chosen, settled: true}
	c.step(mastership.Order{Restored: true})
}

// dropRestored removes a loaded backup from the server, because another pod is about to load it. In a cluster, each of
// the two would take the slots from the other, and with them the keys.
func (c *Controller) dropRestored() {
	c.Log.Warn("dropping the data of a backup that this pod loaded")
	c.restore = restore{failures: c.restore.failures}
	c.Server.DropBackup()
}

func (c *Controller) restoreFailed(err error) {
	r := &c.restore
	c.forgetBackup() // unless another shard has restored it, the next attempt may choose a better one
	pause := min(firstRetry<<min(r.failures, 10), lastRetry)
	r.process, r.after, r.failures = 0, c.now+pause, r.failures+1
	r.reason = fmt.Sprintf("can't restore backup %s: %v", c.Settings.Data.RestoreFrom, err)
	c.Log.Error("can't restore a backup: trying again", "from", c.Settings.Data.RestoreFrom, "error", err, "after", pause.String())
	c.step(mastership.Tick{})
}

// restoring checks whether the server has loaded the backup.
func (c *Controller) restoring(observed *server.Status) {
	r := &c.restore
	if !r.loads || c.leaving.withdrawn() || observed.Process == r.process || observed.State != mastership.Up {
		return
	}
	if !observed.Restored {
		c.dropRestored() // the process that was to load it may have been killed, and this one has loaded it after all
		c.restoreFailed(fmt.Errorf("the server (%s) can't load it: it is of %s, and the log says more", c.Release, r.chosen.Server))
		return
	}
	keys, evicted := observed.Info.Keys(), observed.Info.Int("evicted_keys")
	if loaded := observed.Info.Int("rdb_last_load_keys_loaded"); keys+evicted+expired(observed.Info) < loaded {
		c.dropRestored()
		c.restoreFailed(fmt.Errorf("the server (%s) has only %d of the %d keys that it loaded", c.Release, keys, loaded))
		return
	}
	if evicted > 0 {
		c.Log.Warn("the backup does not fit into maxmemory: the server has evicted keys", "evicted", evicted)
	}
	c.Log.Info("restored a backup", "name", r.chosen.Name, "keys", keys)
	c.endRestore(r.chosen)
}

// expired returns how many keys may have expired since the server's start. A hash goes with its last field.
func expired(i info.Info) int64 {
	return i.Int("expired_keys") + i.Int("expired_fields") + i.Int("expired_subkeys")
}

// settleRestore ends the restore once there is a master. It logs once if a configured backup was not
// needed.
func (c *Controller) settleRestore() {
	r, s := &c.restore, &c.status
	if c.witness() || s.Leader == "" {
		return
	}
	switch name := c.restoredBackup(); {
	case name == "", name == undecided:
	case !c.allShardsHaveMaster():
		if r.chosen.Name == "" { // this pod may outlive the one that downloaded it
			r.chosen.Name = name
			c.Workers.SaveChosen(r.chosen)
		}
	case r.chosen.Name != "":
		c.forgetBackup() // from now on it is outdated
	}
	r.reason = ""
	if c.Settings.Data.RestoreFrom == "" || r.settled {
		return
	}
	r.settled = true
	if s.Leader == c.Settings.PodName && r.chosen.Name == "" {
		c.Log.Info("no backup is restored, because the release has data of its own", "from", c.Settings.Data.RestoreFrom)
	}
}
