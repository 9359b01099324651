package peer

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/port"
)

// Session is a TLS connection for requests from one pod to another. First both sides sign the connection with the
// release's key: the client, then the server. After that, each request and each answer is JSON with its length in front.
type Session struct {
	conn   *tls.Conn
	reader *bufio.Reader
}

func newSession(conn *tls.Conn) *Session {
	return &Session{conn: conn, reader: bufio.NewReaderSize(conn, 1024)}
}

// What the two sides sign. It differs, so that a server can't answer with the client's own signature.
const (
	byClient = "session"
	byServer = "accepted"
)

const (
	// maxValue is more than any message needs.
	maxValue = 256 << 10
	// dialTimeout is short, so that an isolated pod is found soon.
	dialTimeout = time.Second
	// writeTimeout limits the time to answer a peer that does not read.
	writeTimeout = time.Second
)

// ErrForeign means that a pod does not have this release's current key.
var ErrForeign = errors.New("not signed with this release's key: another release's pod, or another key")

// Open opens a session with the peer at an IP address.
func (c *Client) Open(ctx context.Context, ip string) (s *Session, err error) {
	for _, key := range c.key.secrets() {
		if s, err = c.open(ctx, ip, key); !errors.Is(err, ErrForeign) {
			break
		}
	}
	return s, err
}

// Ask sends one request to the peer at an IP address, and waits for the answer.
func (c *Client) Ask(ctx context.Context, ip string, request, answer any) error {
	session, err := c.Open(ctx, ip)
	if err != nil {
		return err
	}
	defer session.Close()
	return session.Ask(ctx, request, answer)
}

// Reaches reports whether the peer at an IP address accepts connections. This is cheap, because it does no TLS handshake.
func (c *Client) Reaches(ctx context.Context, ip string) bool {
	conn, err := c.dial(ctx, ip)
	if err != nil {
		return false
	}
	conn.Close()
	return true
}

func (c *Client) dial(ctx context.Context, ip string) (net.Conn, error) {
	return (&net.Dialer{Timeout: dialTimeout}).DialContext(ctx, "tcp", net.JoinHostPort(ip, c.port))
}

func (c *Client) open(ctx context.Context, ip string, key secret) (*Session, error) {
	raw, err := c.dial(ctx, ip)
	if err != nil {
		return nil, fmt.Errorf("connect to a peer: %w", err)
	}
	s := newSession(tls.Client(raw, &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true}))
	if err := s.authenticate(ctx, key); err != nil {
		raw.Close()
		return nil, fmt.Errorf("connect to peer %s: %w", ip, err)
	}
	return s, nil
}

// authenticate is the client's side of the start of a session.
func (s *Session) authenticate(ctx context.Context, key secret) error {
	bound, err := handshake(ctx, s.conn)
	if err != nil {
		return err
	}
	s.setDeadline(ctx)
	if _, err := s.conn.Write(key.sign(byClient, bound)); err != nil {
		return err
	}
	signature, err := s.readSignature()
	if err == nil && !key.verify(signature, byServer, bound) {
		err = ErrForeign
	}
	return err
}

// accept is the server's side. It returns the key that the client has, or nil. A client without a valid one gets an invalid
// signature: so it knows that it was refused, and tries its next key.
func (s *Session) accept(keys []secret) secret {
	bound, err := handshake(context.Background(), s.conn)
	if err != nil {
		return nil
	}
	signature, err := s.readSignature()
	if err != nil {
		return nil
	}
	// If a write fails, so does the next read.
	for _, key := range keys {
		if key.verify(signature, byClient, bound) {
			_, _ = s.conn.Write(key.sign(byServer, bound))
			return key
		}
	}
	_, _ = s.conn.Write(make([]byte, signatureLength))
	return nil
}

func (s *Session) readSignature() ([]byte, error) {
	signature := make([]byte, signatureLength)
	_, err := io.ReadFull(s.reader, signature)
	return signature, err
}

func (s *Session) setDeadline(ctx context.Context) {
	deadline, _ := ctx.Deadline()
	_ = s.conn.SetDeadline(deadline)
}

// Close ends the session.
func (s *Session) Close() { s.conn.Close() }

// Ask sends a request and reads the answer. After an error the session can't be used any more.
func (s *Session) Ask(ctx context.Context, value, answer any) error {
	s.setDeadline(ctx)
	if err := s.write(value); err != nil {
		return err
	}
	return s.read(answer)
}

// sizeLength is the number of bytes for the length of a message. The message follows as JSON.
const sizeLength = 4

func (s *Session) write(value any) error {
	body, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("encode for a peer: %w", err)
	}
	frame := binary.BigEndian.AppendUint32(make([]byte, 0, sizeLength+len(body)), uint32(len(body)))
	if _, err := s.conn.Write(append(frame, body...)); err != nil {
		return fmt.Errorf("write to a peer: %w", err)
	}
	return nil
}

func (s *Session) read(value any) error {
	var head [sizeLength]byte
	if _, err := io.ReadFull(s.reader, head[:]); err != nil {
		return fmt.Errorf("read from a peer: %w", err)
	}
	size := binary.BigEndian.Uint32(head[:])
	if size > maxValue {
		return fmt.Errorf("read from a peer: %d bytes", size)
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(s.reader, body); err != nil {
		return fmt.Errorf("read from a peer: %w", err)
	}
	if err := json.Unmarshal(body, value); err != nil {
		return fmt.Errorf("read from a peer: %w", err)
	}
	return nil
}

// Sessions serves sessions. Answer handles each request, and returns the answer, or nil to end the session.
func Sessions[T any](key Key, answer func(T) any) port.Handler {
	config := serverConfig()
	return func(conn net.Conn, keep func()) {
		s := newSession(tls.Server(conn, config))
		used := s.accept(key.secrets())
		if used == nil {
			return
		}
		keep()
		valid := func() bool {
			return slices.ContainsFunc(key.secrets(), func(s secret) bool { return bytes.Equal(s, used) })
		}
		serveSession(s, valid, answer)
	}
}

// idleFor is how long a session may be idle.
const idleFor = 15 * time.Second

// serveSession answers requests until the session ends, or its key is no longer valid.
func serveSession[T any](s *Session, valid func() bool, answer func(T) any) {
	for {
		_ = s.conn.SetDeadline(time.Now().Add(idleFor))
		var value T
		if s.read(&value) != nil || !valid() {
			return
		}
		reply := answer(value)
		_ = s.conn.SetWriteDeadline(time.Now().Add(writeTimeout))
		if reply == nil || s.write(reply) != nil {
			return
		}
	}
}
