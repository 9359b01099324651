package endpoint_test

import (
	"crypto/tls"
	"crypto/x509"
	"flag"
	"io"
	"log/slog"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
)

var overTLS = flag.Bool("tls", false, "clients and masters speak TLS in all tests")

// TestOverTLS runs tests again in which much may go wrong between a connection and its loop.
func TestOverTLS(t *testing.T) {
	*overTLS = true
	defer func() { *overTLS = false }()
	for name, test := range map[string]func(*testing.T){
		"every engine":                TestEveryEngine,
		"order":                       TestPipelineKeepsOrder,
		"byte by byte":                TestCommandsByteByByte,
		"subscribe":                   TestSubscribe,
		"half closed":                 TestHalfClosedClientIsAnswered,
		"slow reader":                 TestSlowReaderKeepsNobodyWaiting,
		"server that does not read":   TestServerThatDoesNotRead,
		"misbehaviour":                func(t *testing.T) { disturb(t, front(t, start(t), endpoint.Options{}), 1, phrases) },
		"isolation":                   func(t *testing.T) { mixUp(t, endpoint.Durability{}) },
		"reads from a replica":        func(t *testing.T) { split(t, enginetest.DefaultEngine(t), endpoint.Options{}) },
		"blocked client that is gone": TestBlockedClientThatIsGoneTakesNothing,
		"unknown fate":                TestCommandOfUnknownFateIsNotRepeated,
		"once and in order":           TestPipelinesRunOnceAndInOrder,
		"abandon":                     TestAbandonUnderLoad,
		"drain":                       TestDrainUnderLoad,
	} {
		t.Run(name, test)
	}
}

// authority is a CA with the pool of those that trust it.
type authority struct {
	*certstest.Authority
	pool *x509.CertPool
}

var pki = sync.OnceValue(newAuthority)

func newAuthority() *authority {
	a := &authority{certstest.New("authority"), x509.NewCertPool()}
	a.pool.AppendCertsFromPEM(a.PEM)
	return a
}

// issue makes a certificate for a host.
func (a *authority) issue(name string) tls.Certificate {
	certificate, err := tls.X509KeyPair(a.Pair(name, time.Hour))
	if err != nil {
		panic(err)
	}
	return certificate
}

func (a *authority) server(name string) *tls.Config {
	return &tls.Config{Certificates: []tls.Certificate{a.issue(name)}, ClientCAs: a.pool}
}

func (a *authority) client(server string) *tls.Config {
	return &tls.Config{RootCAs: a.pool, ServerName: server}
}

func clientTLS() *tls.Config {
	if !*overTLS {
		return nil
	}
	return pki().client("endpoint")
}

// listenTLS has a server listen for TLS, too.
func (s *server) listenTLS() []string {
	s.t.Helper()
	files := pki().Write(s.dir, time.Hour)
	return []string{
		"--tls-port", tlsPort, "--tls-auth-clients", "no",
		"--tls-cert-file", files.Cert, "--tls-key-file", files.Key, "--tls-ca-cert-file", files.CA,
	}
}

const tlsPort = "6391"

// encrypted is the server's port for TLS.
func (s *server) encrypted() endpoint.Target {
	host, _, err := net.SplitHostPort(s.address)
	require.NoError(s.t, err)
	return endpoint.Target{Network: "tcp", Address: net.JoinHostPort(host, tlsPort), TLS: pki().client("valkey")}
}

// secure connects a client over TLS.
func (e *instance) secure(config *tls.Config) *user {
	e.t.Helper()
	conn, err := tls.DialWithDialer(&net.Dialer{Timeout: 3 * patience}, "tcp", e.address, config)
	require.NoError(e.t, err)
	return e.user(conn)
}

func TestPlainTextIsRefused(t *testing.T) {
	e := front(t, start(t), endpoint.Options{TLS: pki().server("endpoint"), Plaintext: true})
	e.dial().says("PONG", "PING")
	e.secure(pki().client("endpoint")).says("PONG", "PING")
	require.Equal(t, 1, e.Stats().Encrypted)

	strict := serve(t, endpoint.Options{TLS: pki().server("endpoint")})
	plain := strict.dial()
	require.Equal(t, "ERR this server only accepts TLS connections", text(plain.do("PING")))
	plain.gone()
	require.Zero(t, strict.Stats().Commands)
}

// A certificate may change at any time: open connections go on, new ones get the new one.
func TestCertificateIsRenewed(t *testing.T) {
	var current atomic.Pointer[tls.Config]
	current.Store(pki().server("old"))
	e := front(t, start(t), endpoint.Options{Plaintext: true, TLS: &tls.Config{
		GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return current.Load(), nil },
	}})
	early := e.secure(pki().client("old"))
	early.says("OK", "CLIENT", "SETNAME", "early")
	current.Store(pki().server("new"))
	e.secure(pki().client("new")).says("PONG", "PING")
	early.says("early", "CLIENT", "GETNAME")
	_, err := tls.Dial("tcp", e.address, pki().client("old"))
	require.Error(t, err)
	eventually(t, "the failure is counted", func() error {
		if e.Stats().FailedHandshakes != 1 {
			return io.ErrNoProgress
		}
		return nil
	})
}

func TestClientCertificates(t *testing.T) {
	config := pki().server("endpoint")
	config.ClientAuth = tls.RequireAndVerifyClientCert
	e := serve(t, endpoint.Options{TLS: config})
	require.NoError(t, e.Point(start(t).target()))
	known := pki().client("endpoint")
	known.Certificates = []tls.Certificate{pki().issue("client")}
	e.secure(known).says("PONG", "PING")
	e.secure(pki().client("endpoint")).gone()
	stranger := pki().client("endpoint")
	stranger.Certificates = []tls.Certificate{newAuthority().issue("client")}
	e.secure(stranger).gone()
}

// hello returns the first message of a TLS client.
func hello(t testing.TB) []byte {
	t.Helper()
	client, server := net.Pipe()
	defer client.Close()
	defer server.Close()
	go func() { _ = tls.Client(client, pki().client("endpoint")).Handshake() }()
	message := make([]byte, 16<<10)
	n, err := server.Read(message)
	require.NoError(t, err)
	return message[:n]
}

// However many clients begin a handshake and say no more, others get on.
func TestSlowHandshakes(t *testing.T) {
	e := front(t, start(t), endpoint.Options{TLS: pki().server("endpoint"), Plaintext: true, HandshakeTimeout: time.Hour})
	before := e.dial()
	before.says("PONG", "PING")
	message := hello(t)
	for n := range 1200 { // more than may be in a handshake at the same time
		u := e.dial()
		u.raw(string(message[:len(message)>>(n%2)])) // every other one sends half of it
	}
	for range 100 {
		before.says("PONG", "PING")
	}
	e.secure(pki().client("endpoint")).says("PONG", "PING")
}

// A client that connects and says nothing is closed only if all have to speak TLS.
func TestSilentClient(t *testing.T) {
	t.Parallel()
	e := serve(t, endpoint.Options{TLS: pki().server("endpoint"), HandshakeTimeout: 100 * time.Millisecond})
	both := front(t, start(t), endpoint.Options{TLS: pki().server("endpoint"), Plaintext: true, HandshakeTimeout: 100 * time.Millisecond})
	patient := both.dial()
	e.dial().gone()
	patient.says("PONG", "PING")
}

// Without a handshake that succeeds commands wait, and the log says why.
func TestMasterWithForeignCertificate(t *testing.T) {
	*overTLS = true
	s := start(t)
	*overTLS = false
	log := make(lines, 100)
	e := serve(t, endpoint.Options{Log: slog.New(slog.NewTextHandler(log, nil))})
	target := s.encrypted()
	target.TLS = newAuthority().client("valkey")
	require.NoError(t, e.Point(target))
	u := e.dial()
	u.send("SET", "k", "v")
	require.Contains(t, <-log, "certificate signed by unknown authority")
	require.True(t, s.do("GET", "k").Null)
	require.NoError(t, e.Point(s.encrypted()))
	require.Equal(t, "OK", text(u.read()))
}

// lines are what was logged.
type lines chan string

func (l lines) Write(b []byte) (int, error) {
	l <- string(b)
	return len(b), nil
}

// Another configuration for the same address keeps connections.
func TestTargetWithAnotherConfig(t *testing.T) {
	*overTLS = true
	s := start(t)
	*overTLS = false
	e := serve(t, endpoint.Options{})
	require.NoError(t, e.Point(s.encrypted()))
	u := e.dial()
	u.says("OK", "MONITOR")
	require.NoError(t, e.Point(s.encrypted()))
	require.NoError(t, e.Point(endpoint.Target{Network: "tcp", Address: s.address}))
	u.gone()
}

// FuzzHandshake has strangers begin a handshake and go on with whatever comes to their mind.
func FuzzHandshake(f *testing.F) {
	message := hello(f)
	f.Add(uint16(0), []byte("PING\r\n"))
	f.Add(uint16(0), []byte{0x16})
	f.Add(uint16(0), []byte{0x16, 3, 1, 0xff, 0xff, 1})
	f.Add(uint16(0), []byte{0x16, 3, 1, 0, 4, 1, 0xff, 0xff, 0xff})
	f.Add(uint16(0), []byte{0x80, 46, 1, 3, 1})
	f.Add(uint16(100), []byte(strings.Repeat("\x00", 5000)))
	f.Add(uint16(len(message)), []byte{20, 3, 3, 0, 1, 1, 23, 3, 3, 0, 20, 1, 2, 3})
	f.Add(uint16(len(message)), []byte{21, 3, 3, 0, 2, 2, 0})
	f.Add(uint16(len(message)), message)
	e := serve(f, endpoint.Options{TLS: pki().server("endpoint"), HoldTimeout: time.Millisecond})
	good := e.secure(pki().client("endpoint"))
	f.Fuzz(func(t *testing.T, cut uint16, more []byte) {
		conn, err := net.Dial("tcp", e.address)
		require.NoError(t, err)
		u := &user{Conn: conn, t: t}
		defer u.Close()
		require.NoError(t, u.SetDeadline(time.Now().Add(patience)))
		// The endpoint may have closed it by then.
		_, _ = u.Write(append(message[:min(int(cut), len(message)):len(message)], more...))
		_ = conn.(*net.TCPConn).CloseWrite()
		_, err = io.Copy(io.Discard, conn)
		require.NotErrorIs(t, err, os.ErrDeadlineExceeded, "it is closed")
		good.t = t
		require.NoError(t, good.SetDeadline(time.Now().Add(patience)))
		good.send("PING")
		answer, err := good.reply()
		require.NoError(t, err)
		require.Contains(t, text(answer), "MASTERDOWN")
	})
}
