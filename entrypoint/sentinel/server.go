package sentinel

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"log/slog"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/port"
)

// Options configure a Server.
type Options struct {
	ID         string // of this Sentinel
	Engine     string // "valkey" or "redis", like the release's servers
	Version    string
	Port       int // as reported to clients
	Encryption *tls.Config
	Users      Users
	// Failover makes the master hand over to a replica. The client gets its error.
	Failover func(ctx context.Context) error
	Log      *slog.Logger
}

// Users checks logins.
type Users interface {
	// Accepts reports whether a user may log in with a password, or without one if it is "".
	Accepts(user, password string) bool
	// Identify returns the user that a certificate names; "" if there is none.
	Identify(c *x509.Certificate) string
}

// Server serves the Sentinel protocol.
type Server struct {
	options Options
	view    atomic.Pointer[View]
	began   time.Time

	mu      sync.Mutex
	clients map[*client]struct{}
	last    int // id of a client
}

const (
	// maxClients is more than applications need: each process keeps one or two connections.
	maxClients = 2000
	// maxUnauthenticated is how many clients may be connected without a login.
	maxUnauthenticated = 200
	// loginFor is how long a client may take to log in, and to ask for TLS.
	loginFor = 10 * time.Second
	// writeFor is how long it may take to read an answer.
	writeFor = 5 * time.Second
)

// New returns a Server that knows no master yet.
func New(o Options) *Server {
	s := &Server{options: o, began: time.Now(), clients: map[*client]struct{}{}}
	s.view.Store(&View{})
	return s
}

// View returns the current view.
func (s *Server) View() *View { return s.view.Load() }

// SetView replaces the view, and notifies subscribers of the differences. It does not block.
func (s *Server) SetView(v *View) {
	before := s.view.Swap(v)
	events := v.events(before)
	if len(events) == 0 {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for c := range s.clients {
		for _, e := range events {
			c.notify(e)
		}
	}
}

// CloseOutdated closes the connections of clients whose login is not accepted any more.
func (s *Server) CloseOutdated() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for c := range s.clients {
		switch login := c.login.Load(); {
		case login == nil:
		case login.certificate != nil && s.options.Users.Identify(login.certificate) == login.user:
		case login.certificate == nil && s.options.Users.Accepts(login.user, login.password):
		default:
			c.raw.Close()
		}
	}
}

// Listen accepts clients at an address until ctx ends: with TLS, or without.
func (s *Server) Listen(ctx context.Context, address string, encrypted bool) error {
	return port.Accept(ctx, address, s.options.Log, func(conn net.Conn) { go s.serve(ctx, conn, encrypted) })
}

func (s *Server) serve(ctx context.Context, conn net.Conn, encrypted bool) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	c := &client{server: s, raw: conn, conn: conn, encrypted: encrypted, events: make(chan event, 256)}
	if !s.add(c) {
		_ = conn.SetWriteDeadline(time.Now().Add(time.Second))
		_, _ = conn.Write([]byte("-ERR max number of clients reached\r\n"))
		return
	}
	defer s.remove(c)
	if encrypted && !c.encrypt(ctx) {
		return
	}
	if c.login.Load() == nil && s.options.Users.Accepts("default", "") {
		c.login.Store(&login{user: "default"})
	}
	c.run(ctx)
}

func (s *Server) add(c *client) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	unauthenticated := 0
	for other := range s.clients {
		if other.login.Load() == nil {
			unauthenticated++
		}
	}
	if len(s.clients) >= maxClients || unauthenticated >= maxUnauthenticated {
		return false
	}
	s.last++
	c.id = s.last
	s.clients[c] = struct{}{}
	return true
}

func (s *Server) remove(c *client) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.clients, c)
	close(c.events)
}

// list returns the clients, the oldest first.
func (s *Server) list() []*client {
	s.mu.Lock()
	defer s.mu.Unlock()
	var all []*client
	for c := range s.clients {
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b *client) int { return a.id - b.id })
	return all
}
