//go:build linux

// Package endpoint is the write endpoint: it forwards clients to the current master, and
// keeps their connections while mastership moves. A release with shards has several masters
// (master.go): the slot of a command's key chooses one (shards.go, redirect.go), and commands for several are
// split. A pipeline for several runs at all of them at once (batch.go). Reads may go to a replica
// (replica.go).
//
// One or a few threads each run an epoll loop (loop.go) over non-blocking sockets. A client
// (client.go) is read as a stream of commands, an upstream connection (upstream.go) as a
// stream of replies. Replies come in the order of the commands, so each upstream keeps a
// queue of the clients that wait for them (queue.go). Commands that leave nothing behind on
// a connection share a few upstreams (shared.go). A client that makes use of its
// connection's state gets an upstream of its own (route.go), and so does one with long commands (long.go).
//
// TLS is between a socket and its loop (socket.go), so that nothing else depends on it. Its
// handshakes run in goroutines of their own (handshake.go).
//
// While mastership moves, commands wait. A command that a server refused because it is not
// master did not run, and is sent to the next one (move.go). A command of unknown fate is
// never repeated: its client's connection is closed. No reply is taken from a master once its
// lease has run out (lease.go). With durability, writes are followed by a WAIT
// (durable.go).
//
// All that is kept for clients counts against a limit (memory.go). Those that have to log in, and
// have not, get little of it (unauthenticated.go).
//
// Package wire finds the ends of commands and replies, package command knows what a
// command means, and package marks how far a replica has followed its master.
//
// One command, read straight through: client.event reads it, client.routeAll finds its end, client.route chooses a master
// and client.destination an upstream. At the end of the loop's round, upstream.flush sends it with those of other clients.
// upstream.deliver finds the reply, upstream.inspect decides what becomes of it, and client.send sends it.
package endpoint

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/marks"
)

// Target is where the master's server listens.
type Target struct {
	Network string // "unix" or "tcp"
	Address string // a path, or an IP address with a port
	// TLS is how to connect; nil: in plain text. Another Config for the same address only
	// concerns new connections.
	TLS *tls.Config
	// Announced is "host:port" by which servers name this one in MOVED and ASK. Which of its ports they
	// name depends on the connection, so another one will do if no other server has the host.
	Announced string
	// ReadOnly is set if the server is not master and is not about to be: writes are
	// answered with this text at once.
	ReadOnly string
}

// same reports whether connections to one target may be kept for the other.
func (t Target) same(other Target) bool {
	encrypted := t.TLS != nil
	t.TLS, t.Announced = other.TLS, other.Announced
	return t == other && encrypted == (other.TLS != nil)
}

// Durability makes writes wait for replicas.
type Durability struct {
	Replicas int // that have to confirm a write, until Confirm says otherwise; 0: none
	// Timeout is how long to wait; default 2 s. A replica confirms nothing in the
	// first second after its full sync.
	Timeout time.Duration
}

// Options of an Endpoint. Only the Listener is required.
type Options struct {
	Listener       *net.TCPListener // taken over: Serve closes it
	Threads        int              // default 1
	HoldTimeout    time.Duration    // how long a command waits for a master; default 5 s
	MaxConnections int              // of clients; default 10,000
	MaxPending     int              // bytes kept for one connection, each way; default 1 MiB
	MaxMemory      int              // bytes kept for all of them; default 64 MiB, at least four times MaxPending
	TLS            *tls.Config      // for clients; nil: they speak plain text
	Plaintext      bool             // with TLS: clients may speak plain text, too
	// HandshakeTimeout is how long a client's TLS handshake may take, and then its login; default 10 s.
	HandshakeTimeout time.Duration
	Durability       Durability
	// MaxStaleness is how far behind a replica may be that answers reads (see ReadFrom). 0 sends all
	// commands to the master. It is not supported with shards.
	MaxStaleness time.Duration
	// Login returns the user that asks the server for its commands, and the passwords to try; nil: the
	// default user, without a password.
	Login func() (user string, passwords []string)
	// Password returns the default user's password; "": there is none. Clients that were connected before it was set
	// go on without it.
	Password func() string
	// Guests reports whether clients may do without a login; nil: they may.
	Guests func() bool
	// Identify returns the user that a client is by its certificate, and the passwords to try; "": no
	// certificate logs in anybody.
	Identify func(*x509.Certificate) (user string, passwords []string)
	// OnScript gets the text of each new script, and OnSetting what was set with CONFIG SET. Servers do not replicate these, so
	// the owner has to see that the next master knows them. They must not block.
	OnScript  func(text []byte)
	OnSetting func(name, value string)
	// OnRefused tells the owner to look for the master and call Point, even if it is the
	// same as before: a server said that it is not master, it cannot be reached, it closed a
	// connection with commands under way, or the lease has run out. It must not block.
	OnRefused func()
	Log       *slog.Logger
}

func (o *Options) defaults() error {
	if o.Login == nil {
		o.Login = func() (user string, passwords []string) { return "", []string{""} }
	}
	if o.Password == nil {
		o.Password = func() string { return "" }
	}
	if o.Guests == nil {
		o.Guests = func() bool { return true }
	}
	if o.Identify == nil {
		o.Identify = func(*x509.Certificate) (user string, passwords []string) { return "", nil }
	}
	if o.Listener == nil {
		return errors.New("a listener is needed")
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.OnScript == nil {
		o.OnScript = func([]byte) {}
	}
	if o.OnSetting == nil {
		o.OnSetting = func(name, value string) {}
	}
	if o.OnRefused == nil {
		o.OnRefused = func() {}
	}
	o.Threads = max(o.Threads, 1)
	o.HoldTimeout = cmp.Or(o.HoldTimeout, 5*time.Second)
	o.HandshakeTimeout = cmp.Or(o.HandshakeTimeout, 10*time.Second)
	o.Durability.Timeout = cmp.Or(o.Durability.Timeout, 2*time.Second)
	o.MaxConnections = cmp.Or(o.MaxConnections, 10_000)
	// One read has to fit, or a connection would stall forever.
	o.MaxPending = max(cmp.Or(o.MaxPending, 1<<20), 2*chunk)
	o.MaxMemory = max(cmp.Or(o.MaxMemory, 64<<20), 4*o.MaxPending)
	return nil
}

// Endpoint forwards clients to the current master of each shard. Its methods may be called from any
// goroutine.
type Endpoint struct {
	options Options
	loops   []*loop
	tables  sync.Map // of commands, by release and modules

	// They bound how many TLS handshakes compute at the same time, so that the loops get a processor.
	// Those with the master have their own: many new clients must not delay them.
	clientHandshakes, masterHandshakes chan struct{}

	clients  atomic.Int64
	learning sync.WaitGroup // goroutines that query the servers
	replica  *Master        // the replica that answers reads; nil: there is none
	marks    *marks.Marks

	mu      sync.Mutex
	masters map[string]*Master // by shard
}

// New makes an endpoint.
func New(o Options) (*Endpoint, error) {
	if err := o.defaults(); err != nil {
		return nil, fmt.Errorf("write endpoint: %w", err)
	}
	e := &Endpoint{options: o, masters: map[string]*Master{}}
	places := max(1, runtime.GOMAXPROCS(0)-1)
	e.clientHandshakes, e.masterHandshakes = make(chan struct{}, places), make(chan struct{}, places)
	for range o.Threads {
		l, err := newLoop(e)
		if err != nil {
			e.close()
			return nil, fmt.Errorf("write endpoint: %w", err)
		}
		e.loops = append(e.loops, l)
	}
	for i, b := range e.Master("").backends {
		e.loops[i].defaultBackend = b
	}
	if o.MaxStaleness > 0 {
		e.addReplica()
	}
	return e, nil
}

func (e *Endpoint) close() {
	for _, l := range e.loops {
		l.close()
	}
}

// Serve runs until ctx ends, and then closes everything.
func (e *Endpoint) Serve(ctx context.Context) error {
	defer e.close()
	file, err := e.options.Listener.File()
	if err != nil {
		return fmt.Errorf("write endpoint: take over the listener: %w", err)
	}
	defer file.Close()
	e.options.Listener.Close()
	listener := int(file.Fd())
	// File hands out a descriptor that blocks.
	if err := syscall.SetNonblock(listener, true); err != nil {
		return fmt.Errorf("write endpoint: take over the listener: %w", err)
	}
	if err := e.loops[0].listen(listener); err != nil {
		return fmt.Errorf("write endpoint: %w", err)
	}
	// Each loop keeps its place in Go's scheduler while it waits: see waiter.poll.
	runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + len(e.loops))
	errs := make(chan error, len(e.loops))
	for _, l := range e.loops {
		go func() { errs <- l.run() }()
	}
	stop := context.AfterFunc(ctx, e.stop)
	defer stop()
	var failed error
	for range e.loops {
		if err := <-errs; err != nil && failed == nil {
			failed = fmt.Errorf("write endpoint: %w", err)
			e.stop()
		}
	}
	e.stopLearning()
	e.learning.Wait()
	return failed
}

func (e *Endpoint) stopLearning() {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, m := range e.masters {
		m.mu.Lock()
		m.stopLearning()
		m.mu.Unlock()
	}
}

func (e *Endpoint) stop() {
	for _, l := range e.loops {
		l.post(func() { l.stopped = true })
	}
}

// Dismiss closes every connection between two commands, and goes on accepting clients: those that
// come back have not found another endpoint.
func (e *Endpoint) Dismiss() {
	for _, l := range e.loops {
		l.post(l.dismiss)
	}
}

const drainPoll = 5 * time.Millisecond

// Drain stops accepting clients, and closes every connection between two commands. When ctx
// ends it closes the rest, too. Serve goes on until its own ctx ends.
func (e *Endpoint) Drain(ctx context.Context) error {
	for _, l := range e.loops {
		l.post(l.drain)
	}
	ticker := time.NewTicker(drainPoll)
	defer ticker.Stop()
	for e.clients.Load() > 0 {
		select {
		case <-ctx.Done():
			left := e.clients.Load()
			for _, l := range e.loops {
				l.post(l.closeClients)
			}
			return fmt.Errorf("write endpoint: %d connections closed with commands under way: %w", left, ctx.Err())
		case <-ticker.C:
		}
	}
	return nil
}

// Stats are counted since the start, except for those of now.
type Stats struct {
	Connections      int    // clients now
	Encrypted        int    // of them over TLS
	Upstreams        int    // connections to the master now
	Waiting          int    // clients whose next command waits, now
	Accepted         uint64 // clients
	Rejected         uint64 // clients beyond the limit
	FailedHandshakes uint64 // clients that did not complete a TLS handshake
	Commands         uint64 // sent to a server
	MasterReads      uint64 // read-only commands among them, sent to the master
	ReplicaReads     uint64 // … sent to a replica
	Replayed         uint64 // commands sent again because a server that was not master refused them
	HoldTimeout      uint64 // commands answered with an error because no master came
	Unknown          uint64 // connections closed because it is not known whether their commands ran
	Broken           uint64 // connections closed because their state cannot be moved
	Unconfirmed      uint64 // writes answered with an error because too few replicas confirmed them
	Evicted          uint64 // connections closed to stay within MaxMemory
	Unauthenticated  uint64 // connections closed because their clients had to log in, and did not
	Denied           uint64 // logins and commands that a server refused for a wrong password or missing rights
	Late             uint64 // connections that sent a command after Dismiss or Drain had closed them
}

type counters struct {
	upstreams, waiting, encrypted          atomic.Int64
	accepted, rejected, commands, replayed atomic.Uint64
	timeouts, unknown, broken, unconfirmed atomic.Uint64
	evicted, late, failedHandshakes        atomic.Uint64
	unauthenticated, denied                atomic.Uint64
	replicaReads, masterReads              atomic.Uint64
}

// Stats returns the sums over all loops.
func (e *Endpoint) Stats() Stats {
	s := Stats{Connections: int(e.clients.Load())}
	for _, l := range e.loops {
		c := &l.count
		s.Upstreams += int(c.upstreams.Load())
		s.Waiting += int(c.waiting.Load())
		s.Encrypted += int(c.encrypted.Load())
		s.Accepted += c.accepted.Load()
		s.Rejected += c.rejected.Load()
		s.FailedHandshakes += c.failedHandshakes.Load()
		s.Commands += c.commands.Load()
		s.MasterReads += c.masterReads.Load()
		s.ReplicaReads += c.replicaReads.Load()
		s.Replayed += c.replayed.Load()
		s.HoldTimeout += c.timeouts.Load()
		s.Unknown += c.unknown.Load()
		s.Broken += c.broken.Load()
		s.Unconfirmed += c.unconfirmed.Load()
		s.Evicted += c.evicted.Load()
		s.Unauthenticated += c.unauthenticated.Load()
		s.Denied += c.denied.Load()
		s.Late += c.late.Load()
	}
	return s
}
