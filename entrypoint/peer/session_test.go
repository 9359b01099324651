package peer

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/port/porttest"
)

func serveSessions(t *testing.T, key Key) (port int) {
	t.Helper()
	return porttest.Serve(t, Sessions(key, func(n int) any {
		if n < 0 {
			return nil
		}
		return n + 1
	}))
}

func TestSession(t *testing.T) {
	key := NewKey("test/v", only("secret"))
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	port := serveSessions(t, key)
	s, err := NewClient(key, port).Open(ctx, "127.0.0.1")
	require.NoError(t, err)
	defer s.Close()
	var got int
	for n := range 3 {
		require.NoError(t, s.Ask(ctx, n, &got))
		require.Equal(t, n+1, got)
	}
	require.Error(t, s.Ask(ctx, -1, &got), "ended by the other side")
}

// A key that was stolen and replaced is of no use to sessions that are open, either.
func TestSessionEndsWithItsKey(t *testing.T) {
	var keys atomic.Pointer[[]string]
	keys.Store(&[]string{"stolen"})
	port := serveSessions(t, NewKey("test/v", func() []string { return *keys.Load() }))
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	s, err := NewClient(NewKey("test/v", only("stolen")), port).Open(ctx, "127.0.0.1")
	require.NoError(t, err)
	defer s.Close()
	var got int
	keys.Store(&[]string{"new", "stolen"})
	require.NoError(t, s.Ask(ctx, 1, &got), "both are valid")
	keys.Store(&[]string{"new"})
	require.Error(t, s.Ask(ctx, 2, &got))
}

func TestSessionWithAnotherKey(t *testing.T) {
	port := serveSessions(t, NewKey("test/v", only("secret")))
	for _, key := range []Key{NewKey("test/v", only("another")), NewKey("other/v", only("secret"))} {
		_, err := NewClient(key, port).Open(t.Context(), "127.0.0.1")
		require.ErrorIs(t, err, ErrForeign)
	}
}

// A server without the key answers with the client's own signature.
func TestSessionWithAnEcho(t *testing.T) {
	port := porttest.Serve(t, func(conn net.Conn, _ func()) {
		encrypted := tls.Server(conn, serverConfig())
		_, _ = io.Copy(encrypted, encrypted)
	})
	_, err := NewClient(NewKey("test/v", only("secret")), port).Open(t.Context(), "127.0.0.1")
	require.ErrorIs(t, err, ErrForeign)
}

// A client without the key ignores the refusal. It gets no answer, and its connection is not exempt from the limit.
func TestRequestAfterRefusal(t *testing.T) {
	var served atomic.Bool
	handle := Sessions(NewKey("test/v", only("secret")), func(int) any {
		served.Store(true)
		return 1
	})
	port := porttest.Serve(t, func(conn net.Conn, _ func()) { handle(conn, func() { served.Store(true) }) })
	conn, err := tls.Dial("tcp", (&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}).String(), &tls.Config{InsecureSkipVerify: true})
	require.NoError(t, err)
	s := newSession(conn)
	defer s.Close()
	require.ErrorIs(t, s.authenticate(t.Context(), secret("another")), ErrForeign)
	require.Error(t, s.Ask(t.Context(), 1, new(int)))
	require.False(t, served.Load())
}

// Somebody between two peers passes on all that they say, and so each one's signature.
func TestSessionThroughSomebodyElse(t *testing.T) {
	key := NewKey("test/v", only("secret"))
	port := serveSessions(t, key)
	between, err := tls.Listen("tcp", "127.0.0.1:0", serverConfig())
	require.NoError(t, err)
	defer between.Close()
	go func() {
		near, err := between.Accept()
		if err != nil {
			return
		}
		defer near.Close()
		far, err := tls.Dial("tcp", (&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}).String(), &tls.Config{InsecureSkipVerify: true})
		if err != nil {
			return
		}
		defer far.Close()
		go func() { _, _ = io.Copy(far, near) }()
		_, _ = io.Copy(near, far)
	}()
	_, err = NewClient(key, between.Addr().(*net.TCPAddr).Port).Open(t.Context(), "127.0.0.1")
	require.ErrorIs(t, err, ErrForeign)
}

func only(password string) func() []string { return func() []string { return []string{password} } }
