//go:build linux

// Package server runs the pod's server and brings it to its desired state. A Server gets that state from package controller, and
// reports the server's Status. Its main goroutine is the only one that waits for the server:
//
//	server.go         starts processes, one after another
//	watcher.go        reads the status of a process
//	reconcile.go      gives it the commands that bring it to its desired state
//	cluster.go        the same for a server of a sharded release
//	seeding.go        lets such a server copy an external master
//	disk.go           keeps its data on disk
//	resync.go         delays full syncs that fail again and again
//	output.go         remembers the warnings in the server's log
//	damaged.go        deals with data that the server can't load
//	users.go          applies the users, and login.go passwords
//	configuration.go  applies configuration changes, and certificates.go new certificates
//	unreplicated.go   loads the scripts and settings that clients have sent to other servers
//	handover.go       resumes the writes that a handover has paused
//	stop.go           ends the server with its pod
package server

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/process"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
	"github.com/helm-valkey/helm-valkey/entrypoint/unreplicated"
)

// Server runs the pod's server, one process after another, and brings it to its desired state.
type Server struct {
	settings settings.Settings
	binary   string
	release  engine.Release
	children *process.Children
	dir      Dir
	shared   *unreplicated.Store
	log      *slog.Logger
	output   *output
	onStatus func(*Status)
	now      func() time.Duration
	dial     func(context.Context, resp.Options) (Conn, error)
	secret   string // the password of the entrypoint's own user

	// Written by other goroutines.
	desired atomic.Pointer[Desired]
	users   atomic.Pointer[users]
	config  atomic.Pointer[string] // the variable part of the configuration
	requests
	stopping chan struct{} // closed when the pod ends
	deadline time.Time     // of its end; set before stopping is closed
	process  atomic.Pointer[process.Process]

	// Only the goroutine of Run uses the rest.
	granted map[string][]string // the rules of the users that the server has, by name
	applied appliedConfig
	resync  resync
	lasting Lasting
	next    *cluster.Placeholder // the master of the next process; nil: as in its file
}

// requests are set by other goroutines, and carried out by the goroutine of Run.
type requests struct {
	restored     atomic.Bool  // the next process loads a restored backup
	dropped      atomic.Bool  // the next process starts without data
	loginChanged atomic.Bool  // slots were moved, which changed the login to the master
	snapshotDue  atomic.Bool  // save one now
	pausedUntil  atomic.Int64 // when a handover stops pausing writes, by package clock; 0: none is under way
	disconnects  chan string  // addresses of replicas to disconnect
	repairs      chan repairRequest
	wake         chan struct{} // poll now
}

// Options are the arguments of New.
type Options struct {
	Settings settings.Settings
	Binary   string
	Release  engine.Release
	Children *process.Children
	Dir      Dir
	Shared   *unreplicated.Store // scripts and settings of clients, which replication does not carry
	Log      *slog.Logger
	Output   io.Writer     // gets the server's log
	Report   func(*Status) // the status must not be changed
	// Now is the time, and Dial connects to the server. By default, that is package clock and resp.Dial.
	Now  func() time.Duration
	Dial func(context.Context, resp.Options) (Conn, error)
}

// Conn is a connection to a server: see resp.Conn.
type Conn interface {
	Do(ctx context.Context, args ...string) (resp.Value, error)
	Ask(every time.Duration, silent func() error, args ...string) (resp.Value, error)
	Send(ctx context.Context, args ...string) error
	Close() error
}

// Process is a server's process: see process.Process.
type Process interface {
	Done() <-chan struct{}
	Code() int
	Signal(syscall.Signal)
	CPU() (used time.Duration, runs bool, err error)
}

// Dir is a data directory: see data.Dir.
type Dir interface {
	Start() data.Start
	Update(i info.Info, master data.Position) error
	Position() data.Position
	Diverged(master data.Position) bool
	Preserve() (name string, err error)
	Complete() bool
	MarkStopped(snapshot bool) error
	Drop()
	Clear() error
	IsFree(need int64) bool
	HasRoom(need int64) error
	LoadRestored() error
	Recover() (done string, err error)
	Repair() (data.Repaired, error)
	SetAside() error
}

// New returns a server that is not running yet.
func New(o Options) *Server {
	s := &Server{
		settings: o.Settings, binary: o.Binary, release: o.Release, children: o.Children, dir: o.Dir, shared: o.Shared, log: o.Log, onStatus: o.Report,
		secret: rand.Text(), now: o.Now, dial: o.Dial, granted: map[string][]string{}, applied: appliedConfig{defaults: map[string]string{}},
		requests: requests{wake: make(chan struct{}, 1), disconnects: make(chan string, 8), repairs: make(chan repairRequest)}, stopping: make(chan struct{}),
	}
	if s.now == nil {
		s.now = clock.Now
	}
	if s.dial == nil {
		s.dial = func(ctx context.Context, o resp.Options) (Conn, error) { return resp.Dial(ctx, o) }
	}
	s.output = &output{to: o.Output, now: s.now, onWarning: s.Wake} // after a full sync that failed, the server itself tries again at once
	s.SetDesired(Desired{Want: mastership.Want{Frozen: true}})      // no commands before the agent has decided
	s.ReloadUsers()
	return s
}

// A server that dies this often within this time is not started again: its pod ends, and
// Kubernetes shows it.
const (
	maxDeaths   = 5
	deathWindow = time.Minute
)

// Run keeps the server running until Stop is called, and returns the exit code. It also returns if the server dies too often.
func (s *Server) Run() (code int) {
	var deaths []time.Time
	for {
		code, stopped := s.runProcess()
		if s.ReplacesData() && !stopped {
			continue
		}
		s.report(Status{Asked: s.now()})
		if stopped {
			return code
		}
		if s.lasting.Damaged {
			if !s.awaitData() {
				return 0
			}
			continue
		}
		deaths = append(deaths, time.Now())
		for time.Since(deaths[0]) > deathWindow {
			deaths = deaths[1:]
		}
		if len(deaths) >= maxDeaths {
			s.log.Error("the server died too often: this pod ends, so that Kubernetes restarts it with a growing delay", "deaths", len(deaths), "code", code)
			return max(code, 1)
		}
		s.log.Warn("the server died: starting it again", "code", code, "deaths", len(deaths))
		if !s.backOff(len(deaths)) {
			return 0
		}
	}
}

// report completes a status and passes it to the agent.
func (s *Server) report(status Status) {
	status.Lasting = s.lasting
	status.ConfigProblems = s.applied.problems
	status.Overflows = s.output.overflows()
	if status.UnwritableSince > 0 {
		status.Warnings = s.output.warnings(s.now()-time.Minute, "")
	}
	s.onStatus(&status)
}

// backOff waits before a restart: not at all after the first death, then twice as long each
// time. It returns false if the pod ends meanwhile.
func (s *Server) backOff(deaths int) bool {
	delay := time.Duration(0)
	if deaths > 1 {
		delay = 500 * time.Millisecond << (deaths - 2)
	}
	select {
	case <-s.stopping:
		return false
	case <-time.After(delay):
		return true
	}
}

// ReplacesData reports whether the process is killed to load a backup, to drop one, or to copy an external master.
func (s *Server) ReplacesData() bool { return s.restored.Load() || s.dropped.Load() || s.next != nil }

// replaceData does that before the next process starts. It reports whether that process loads a backup.
func (s *Server) replaceData() bool {
	restored := s.restored.Swap(false)
	if s.dropped.Swap(false) {
		s.dir.Drop()
		restored = false
	}
	if restored {
		if err := s.dir.LoadRestored(); err != nil {
			s.log.Error("can't give the server the backup's data", "error", err)
			restored = false
		}
	}
	return restored
}

// runProcess starts a process, and watches it until it ends. It reports whether the pod ends, too.
func (s *Server) runProcess() (code int, stopped bool) {
	restored := s.replaceData()
	w := s.newWatcher(s.dir.Start())
	w.status.Restored = restored
	if s.next != nil {
		w.seeding.placeholder, s.next = *s.next, nil
	}
	p, err := w.start()
	if err != nil {
		s.log.Error("can't start the server", "error", err)
		return 1, false
	}
	w.process, w.status.Answered = p, s.now()
	defer w.close()
	if s.ReplacesData() {
		p.Signal(syscall.SIGKILL) // the request was for this process, but its signal may have hit the previous one
	}
	w.run(func(pause time.Duration) bool {
		select {
		case <-p.Done():
			return false
		case <-s.stopping:
			stopped = true
			return false
		case r := <-s.repairs:
			r.answer <- Repaired{Error: "the server has no damaged data"}
		case <-s.wake:
		case <-time.After(pause):
		}
		return true
	})
	if stopped {
		return w.shutDown(), true
	}
	w.handleExit()
	return p.Code(), false
}

// newWatcher returns the watcher of a process that is about to start.
func (s *Server) newWatcher(start data.Start) *watcher {
	// If the password changes meanwhile, it is applied again.
	w := &watcher{Server: s, started: s.now(), masterPassword: s.settings.PasswordOf(acl.Replication), plainPort: s.settings.PlainPort()}
	w.status = Status{Process: start.Process, Start: start, forks: start.Forks, Answered: s.now(), State: mastership.Loading, MinReplicas: s.settings.Replication.MinReplicasToWrite}
	w.status.CommandsID = s.desired.Load().CommandsID // they were for the last process
	if s.settings.Sharded() {
		w.status.MinReplicas = mastership.Fenced
	}
	return w
}

// Watch has launch start a process with its first users. It polls and reconciles that process for as long as wait returns true.
// So the simulation runs this code with a model of a server.
func (s *Server) Watch(launch func([]acl.User) (Process, data.Start), wait func(pause time.Duration) bool) {
	restored := s.replaceData()
	p, start := launch(s.firstUsers())
	w := s.newWatcher(start)
	w.process, w.status.Restored = p, restored
	defer w.close()
	w.run(wait)
}

// Woken reports whether the status has to be read now, once for each Wake.
func (s *Server) Woken() bool {
	select {
	case <-s.wake:
		return true
	default:
		return false
	}
}

// start starts the server detached: it keeps its data, and accepts neither
// writes nor replicas until its first commands.
func (w *watcher) start() (*process.Process, error) {
	s, start := w.Server, w.status.Start
	if s.settings.Sharded() {
		master, err := prepareNodes(s.settings.Data.Dir, s.settings.PodName, w.seeding.placeholder, s.release)
		if err != nil {
			return nil, err
		}
		w.seeding.external = master == cluster.ExternalID(s.settings.PodName)
	}
	if s.applied.variable == "" {
		if err := s.ReloadConfiguration(); err != nil {
			return nil, err
		}
		s.applied.variable = *s.config.Load()
	}
	s.applied.fixed = conf.Fixed(s.settings, conf.Start{AppendOnly: start.AppendOnly, Users: s.firstUsers(), Release: s.release, External: w.seeding.external})
	if certs := s.settings.TLS.Certs; certs != nil {
		if err := certs.Bundle().Write(s.settings.Server.RunDir); err != nil {
			return nil, err
		}
	}
	path := filepath.Join(s.settings.Server.RunDir, "server.conf")
	if err := os.WriteFile(path, []byte(s.applied.variable+s.applied.fixed), 0o600); err != nil {
		return nil, fmt.Errorf("write the server's configuration: %w", err)
	}
	if err := os.Remove(s.settings.ServerSocket()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("remove the old server's socket: %w", err)
	}
	p, err := s.children.Start(s.binary, s.output, path)
	if err != nil {
		return nil, err
	}
	s.process.Store(p)
	s.log.Info("server started", "pid", p.Pid, "appendonly", start.AppendOnly, "complete", start.Since < start.Process)
	return p, nil
}

// Signal sends the server a signal, at once.
func (s *Server) Signal(signal syscall.Signal) {
	if p := s.process.Load(); p != nil {
		p.Signal(signal)
	}
}

// Login returns how the entrypoint connects to the server.
func (s *Server) Login() resp.Options {
	return resp.Options{Network: "unix", Addr: s.settings.ServerSocket(), Username: acl.Entrypoint, Password: s.secret}
}

// SetDesired replaces the desired state.
func (s *Server) SetDesired(d Desired) { s.desired.Store(&d) }

// Desired returns the desired state.
func (s *Server) Desired() Desired { return *s.desired.Load() }

// Wake makes the server's goroutine read the status now.
func (s *Server) Wake() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// LoadBackup replaces the server's process by one that loads the backup on disk.
func (s *Server) LoadBackup() {
	s.restored.Store(true)
	s.Signal(syscall.SIGKILL)
}

// DropBackup replaces the server's process by one without data.
func (s *Server) DropBackup() {
	s.dropped.Store(true)
	s.Signal(syscall.SIGKILL)
}

// SaveSnapshot makes the server save a snapshot soon.
func (s *Server) SaveSnapshot() { s.snapshotDue.Store(true) }

// ResetMasterLogin restores the login to the master, which moving slots has changed.
func (s *Server) ResetMasterLogin() {
	s.loginChanged.Store(true)
	s.Wake()
}

// SetPausedUntil says that a handover pauses writes. If the server's role does not change, they go on at a time by package clock.
func (s *Server) SetPausedUntil(until time.Duration) { s.pausedUntil.Store(int64(until)) }

// DisconnectReplica closes the link of the replica at an address.
func (s *Server) DisconnectReplica(ip string) {
	select {
	case s.disconnects <- ip:
		s.Wake()
	default:
	}
}

// Stop shuts the server down, and kills it at the deadline (by package clock).
func (s *Server) Stop(deadline time.Duration) {
	s.deadline = time.Now().Add(deadline - s.now())
	close(s.stopping)
}
