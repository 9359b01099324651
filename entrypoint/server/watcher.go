//go:build linux

package server

import (
	"cmp"
	"context"
	"errors"
	"os"
	"strconv"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

const (
	settledEvery  = 500 * time.Millisecond // between two polls of a server that is in its desired state
	fullInfoEvery = time.Second            // between two complete INFO replies
	changingEvery = 30 * time.Millisecond  // while something is about to change
	externalEvery = 100 * time.Millisecond // if it follows an external master, which may come back empty
	changingFor   = 15 * time.Second       // after that not so often any more
	silentEvery   = 50 * time.Millisecond  // while it does not answer
)

// watcher polls one process of the server, and reconciles it.
type watcher struct {
	*Server
	process        Process
	conn           Conn
	status         Status
	pause          time.Duration // until the next poll
	fullInfoAt     time.Duration // when INFO was last complete
	changingSince  time.Duration // since when something is about to change; 0: nothing is
	silence        silence
	disk           diskState
	wasReplica     bool          // at the last poll, and had loaded its data
	externalLogin  bool          // it logs in to an external master
	appliedUsers   *users        // the last ones that the server got
	masterPassword string        // with which the server logs in to its master
	loginsCounted  time.Duration // when OutdatedLogins was last counted
	certs          *certs.Bundle // that the server has loaded
	plainPort      int           // where it listens without TLS; 0: nowhere
	gate           gate          // see cluster.go
	seeding        seeding
	noSlowLog      bool          // SLOWLOG was renamed; asking again would count as an error each time
	answersReads   bool          // the server answers reads without a master, too
	started        time.Duration // when the process started

	configured     *string                   // the configuration that the server last got
	scripts        int                       // how many the server has loaded
	clientSettings map[string]appliedSetting // the settings from clients, by their names
}

// run polls the server for as long as wait returns true.
func (w *watcher) run(wait func(pause time.Duration) bool) {
	for wait(w.pause) {
		w.poll()
	}
}

func (w *watcher) close() {
	if w.conn != nil {
		w.conn.Close()
		w.conn = nil
	}
}

// poll reads the server's status, and reconciles it.
func (w *watcher) poll() {
	if w.status.State == mastership.Up {
		// Fencing is urgent: if it fails, the server is frozen.
		w.setMinReplicas()
	}
	for range 4 {
		asked := w.now()
		if err := w.readStatus(asked); err != nil {
			w.pause = changingEvery
			return
		}
		w.status.Asked, w.status.Answered = asked, w.now()
		w.status.State = mastership.Up
		if w.status.Loading() {
			w.status.State = mastership.Loading
		}
		w.trackFullSync()
		w.applyUsers()
		w.report(w.status)
		if w.status.State == mastership.Up {
			w.status.Resynced = 0
		}
		late := w.now()-asked > silentEvery
		if w.status.State != mastership.Up || !w.reconcile() && !late {
			break
		}
	}
	w.pause = w.interval()
}

// interval returns the time until the next poll.
func (w *watcher) interval() time.Duration {
	if w.pausedUntil.Load() != 0 {
		return time.Millisecond
	}
	d := w.desired.Load()
	if w.status.State == mastership.Up && !d.waits(&w.status) {
		w.changingSince = 0
		if d.Role == mastership.External {
			return externalEvery
		}
		return settledEvery
	}
	if w.changingSince == 0 {
		w.changingSince = w.now()
	}
	if w.now()-w.changingSince > changingFor {
		return settledEvery
	}
	return changingEvery
}

// readStatus updates the status with what the server reports.
func (w *watcher) readStatus(asked time.Duration) error {
	before := w.status.Info
	now, err := w.readInfo()
	replica := now["role"] == "slave" // before readCluster changes that
	if err == nil && w.settings.Sharded() {
		err = w.readCluster(now)
	}
	if err != nil {
		return err
	}
	w.status.Info = now
	if before == nil {
		w.status.firstHistory = now["master_replid"]
	}
	loads := w.status.Syncing() && now.Is("loading")
	w.status.SyncDropped = replica && !hasBacklog(now) && (loads || w.status.SyncDropped || w.wasReplica && emptied(before, now))
	w.wasReplica = replica && !w.status.Loading()
	if before != nil && w.status.replica() && now["master_replid"] != before["master_replid"] && now["master_replid2"] != before["master_replid"] {
		w.status.Resynced = w.status.syncAfter
	}
	if w.status.Linked() || w.status.idle() {
		w.status.syncAfter = asked
	}
	if w.status.Linked() && before["master_link_status"] != "up" {
		// So the master counts this replica at once.
		return w.conn.Send(context.Background(), "REPLCONF", "GETACK", "*")
	}
	return nil
}

// hasBacklog reports whether a server keeps the end of its replication stream. A replica does from its first link on, until a
// full sync drops its data.
func hasBacklog(i info.Info) bool { return i.Is("repl_backlog_active") }

// emptied reports whether a replica without a backlog has dropped its data since the last poll, for a full sync that failed at once.
func emptied(before, now info.Info) bool {
	moved := now["master_replid"] != before["master_replid"] || now["master_repl_offset"] != before["master_repl_offset"]
	return !now.HasData() && (before.HasData() || hasBacklog(before) || moved)
}

// readInfo reads the state of the replication, and once in a while everything.
func (w *watcher) readInfo() (info.Info, error) {
	before := w.status.Info
	if before != nil && !before.Is("loading") && !w.disk.awaitsSnapshot && !w.seeding.longTimeout && w.now()-w.fullInfoAt < fullInfoEvery {
		reply, err := w.do("INFO", "replication")
		if err != nil {
			return nil, err
		}
		now := info.Parse(reply.Str)
		if now["master_replid"] == before["master_replid"] && (now["role"] == "master" || hasBacklog(now) || !before.HasData()) {
			return before.With(now), nil
		}
		// A full sync may have replaced or dropped its keys.
	}
	w.fullInfoAt = w.now()
	reply, err := w.do("INFO")
	if err != nil {
		return nil, err
	}
	commands, err := w.do("INFO", "commandstats")
	if err != nil {
		return nil, err
	}
	now := info.Parse(reply.Str + commands.Str)
	now[info.SlowCommands], err = w.countSlowCommands()
	return now, err
}

// countSlowCommands returns how many commands the process has put into its slow log. The log numbers its entries.
func (w *watcher) countSlowCommands() (string, error) {
	if w.noSlowLog {
		return "", nil
	}
	newest, err := w.do("SLOWLOG", "GET", "1")
	w.noSlowLog = resp.IsCode(err, "ERR")
	if refused := resp.Error(""); err != nil && !errors.As(err, &refused) {
		return "", err
	}
	if len(newest.Array) == 0 || len(newest.Array[0].Array) == 0 {
		return cmp.Or(w.status.Info[info.SlowCommands], "0"), nil // the numbers go on after SLOWLOG RESET
	}
	return strconv.FormatInt(newest.Array[0].Array[0].Int+1, 10), nil
}

// errEnds ends the wait for a reply because the server or its pod ends.
var errEnds = errors.New("the server ends")

// do sends a command and waits for the reply for as long as the process lives.
func (w *watcher) do(args ...string) (resp.Value, error) {
	if w.conn == nil {
		if err := w.connect(); err != nil {
			return resp.Value{}, err
		}
	}
	w.silence.begin(&w.status, w.now())
	reply, err := w.conn.Ask(silentEvery, w.onSilence, args...)
	var refused resp.Error
	if err != nil && !errors.As(err, &refused) {
		w.close()
	}
	return reply, err
}

func (w *watcher) connect() error {
	login := w.Login()
	conn, err := w.dial(context.Background(), resp.Options{Network: login.Network, Addr: login.Addr})
	if err != nil {
		return err
	}
	w.conn = conn
	_, err = w.do("AUTH", login.Username, login.Password)
	return err
}

// onSilence is called again and again while the server does not answer.
func (w *watcher) onSilence() error {
	select {
	case <-w.process.Done():
		return errEnds
	case <-w.stopping:
		return errEnds
	default:
	}
	state := w.silence.state(w.process, w.now())
	if state == mastership.Up || w.status.Info == nil || w.status.Loading() || w.status.Syncing() {
		// While it loads data, it may be too busy to answer.
		return nil
	}
	if state != w.status.State {
		w.status.State, w.status.Asked = state, w.now()
		w.report(w.status)
	}
	return nil
}

// silence distinguishes a server that hangs from one that is busy.
type silence struct {
	last   time.Duration // when state was last called
	length time.Duration // how long the server has not answered
	idle   time.Duration // how long it has not used the CPU either
	cpu    time.Duration // its CPU time at the last call
}

func (s *silence) begin(status *Status, now time.Duration) {
	// Nobody knows what it did since its last answer.
	since := min(now-status.Answered, settledEvery)
	*s = silence{last: now, length: since, idle: since, cpu: -1}
}

func (s *silence) state(p Process, now time.Duration) mastership.ServerState {
	// If the entrypoint did not run either, that time proves nothing.
	passed := min(now-s.last, 2*silentEvery)
	s.last = now
	s.length += passed
	s.idle += passed
	cpu, runs, err := p.CPU()
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return mastership.Up
	}
	if runs || s.cpu >= 0 && cpu > s.cpu {
		s.idle = 0
	}
	s.cpu = cpu
	switch {
	case s.idle >= mastership.HangAfter:
		return mastership.Hung
	case s.length >= mastership.HangAfter:
		return mastership.Busy
	default:
		return mastership.Up
	}
}
