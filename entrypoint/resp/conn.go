package resp

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"time"
)

// Options are the address of a server and the login.
type Options struct {
	Network  string // "tcp" (default) or "unix"
	Addr     string
	TLS      *tls.Config   // nil: plain text
	Username string        // "": the default user
	Password string        // "": no AUTH
	Timeout  time.Duration // for the connection, and for each command; 0: 2 s
}

const defaultTimeout = 2 * time.Second

// Conn is an authenticated connection. It is not safe for concurrent use. After an error other than Error, it can't be used
// any more.
type Conn struct {
	net     net.Conn
	reader  *bufio.Reader
	timeout time.Duration
}

// DialAny is Dial with the first of several passwords that the server accepts.
func DialAny(ctx context.Context, o Options, passwords []string) (conn *Conn, err error) {
	for _, o.Password = range passwords {
		if conn, err = Dial(ctx, o); !IsCode(err, "WRONGPASS") {
			break
		}
	}
	return conn, err
}

// Dial connects and authenticates. A refused login is an Error within the
// returned error.
func Dial(ctx context.Context, o Options) (*Conn, error) {
	if o.Timeout == 0 {
		o.Timeout = defaultTimeout
	}
	if o.Network == "" {
		o.Network = "tcp"
	}
	dialer := net.Dialer{Timeout: o.Timeout}
	raw, err := dialer.DialContext(ctx, o.Network, o.Addr)
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	if o.TLS != nil {
		ctx, cancel := context.WithTimeout(ctx, o.Timeout)
		defer cancel()
		encrypted := tls.Client(raw, o.TLS)
		if err := encrypted.HandshakeContext(ctx); err != nil {
			raw.Close()
			return nil, fmt.Errorf("connect with TLS: %w", err)
		}
		raw = encrypted
	}
	c := &Conn{net: raw, reader: bufio.NewReader(raw), timeout: o.Timeout}
	if o.Password == "" {
		return c, nil
	}
	auth := []string{"AUTH", o.Password}
	if o.Username != "" {
		auth = []string{"AUTH", o.Username, o.Password}
	}
	// If the server does not answer, wait only until ctx ends.
	stop := context.AfterFunc(ctx, func() { c.Close() })
	_, err = c.Do(ctx, auth...)
	if !stop() && err == nil {
		err = ctx.Err() // the connection is being closed
	}
	if err != nil {
		c.Close()
		return nil, fmt.Errorf("log in to %s: %w", o.Addr, err)
	}
	return c, nil
}

// Do sends one command and reads its reply. What the server refuses comes back
// as an Error; any other error means that the command's fate is not known.
func (c *Conn) Do(ctx context.Context, args ...string) (Value, error) {
	if err := c.Send(ctx, args...); err != nil {
		return Value{}, err
	}
	return c.read(args[0])
}

func (c *Conn) read(command string) (Value, error) {
	v, err := Read(c.reader)
	if err != nil {
		return Value{}, fmt.Errorf("read the reply to %s: %w", command, err)
	}
	if v.Kind == '-' || v.Kind == '!' {
		return v, Error(v.Str)
	}
	return v, nil
}

// Ask is Do for a server that may not answer for long. It calls silent periodically until the reply
// begins. An error from silent ends the wait.
func (c *Conn) Ask(every time.Duration, silent func() error, args ...string) (Value, error) {
	if err := c.Send(context.Background(), args...); err != nil {
		return Value{}, err
	}
	for {
		if err := c.net.SetReadDeadline(time.Now().Add(every)); err != nil {
			return Value{}, fmt.Errorf("set a deadline: %w", err)
		}
		_, err := c.reader.Peek(1)
		if err == nil {
			break
		}
		if !errors.Is(err, os.ErrDeadlineExceeded) {
			return Value{}, fmt.Errorf("read the reply to %s: %w", args[0], err)
		}
		if err := silent(); err != nil {
			return Value{}, err
		}
	}
	if err := c.net.SetReadDeadline(time.Now().Add(c.timeout)); err != nil {
		return Value{}, fmt.Errorf("set a deadline: %w", err)
	}
	return c.read(args[0])
}

// Send sends a command and reads nothing: for those that have no reply.
func (c *Conn) Send(ctx context.Context, args ...string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := c.net.SetReadDeadline(c.deadline(ctx)); err != nil {
		return fmt.Errorf("set a deadline: %w", err)
	}
	return c.Reply(ctx, args...)
}

// Reply is Send while another goroutine reads the Stream: it leaves the deadline of that read alone.
func (c *Conn) Reply(ctx context.Context, args ...string) error {
	if err := c.net.SetWriteDeadline(c.deadline(ctx)); err != nil {
		return fmt.Errorf("set a deadline: %w", err)
	}
	if _, err := c.net.Write(Append(nil, args...)); err != nil {
		return fmt.Errorf("send %s: %w", args[0], err)
	}
	return nil
}

// Receive returns the next message after SUBSCRIBE, or the next reply after several Sends.
func (c *Conn) Receive(ctx context.Context) (Value, error) {
	if err := c.net.SetReadDeadline(c.deadline(ctx)); err != nil {
		return Value{}, fmt.Errorf("set a deadline: %w", err)
	}
	return c.read("earlier commands")
}

func (c *Conn) deadline(ctx context.Context) time.Time {
	deadline := time.Now().Add(c.timeout)
	if d, ok := ctx.Deadline(); ok && d.Before(deadline) {
		return d
	}
	return deadline
}

// Reader is for a reply too large to be read at once, after Send.
func (c *Conn) Reader() *bufio.Reader { return c.reader }

// Stream returns a reader for everything that the server sends. The timeout applies to each read.
func (c *Conn) Stream(silence time.Duration) io.Reader { return stream{c, silence} }

type stream struct {
	conn    *Conn
	silence time.Duration
}

func (s stream) Read(p []byte) (int, error) {
	if err := s.conn.net.SetReadDeadline(time.Now().Add(s.silence)); err != nil {
		return 0, fmt.Errorf("set a deadline: %w", err)
	}
	return s.conn.reader.Read(p)
}

// Close ends the connection.
func (c *Conn) Close() error { return c.net.Close() }

// RemoteIP returns the address of the server, without the port.
func (c *Conn) RemoteIP() string {
	ip, _, _ := net.SplitHostPort(c.net.RemoteAddr().String())
	return ip
}

// Append appends a command to b as the array of bulk strings that servers take.
func Append(b []byte, args ...string) []byte {
	b = append(b, '*')
	b = strconv.AppendInt(b, int64(len(args)), 10)
	b = append(b, "\r\n"...)
	for _, arg := range args {
		b = append(b, '$')
		b = strconv.AppendInt(b, int64(len(arg)), 10)
		b = append(b, "\r\n"...)
		b = append(b, arg...)
		b = append(b, "\r\n"...)
	}
	return b
}

// IsCode reports whether err is a server's error of that code, the first word of
// its text: "LOADING", "NOAUTH", "READONLY"…
func IsCode(err error, code string) bool {
	var e Error
	if !errors.As(err, &e) {
		return false
	}
	first, _, _ := strings.Cut(string(e), " ")
	return first == code
}
