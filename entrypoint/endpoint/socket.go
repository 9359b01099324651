//go:build linux

package endpoint

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"syscall"
	"time"
)

// socket is a connection to a client or to a master.
type socket struct {
	fd  int
	tls *encryption // nil: plain text
}

// read reads what has arrived, and reports whether there may be more. It returns no bytes and no
// error at the end.
func (s *socket) read(l *loop, b []byte) (n int, more bool, errno syscall.Errno) {
	if s.tls != nil {
		known := s.tls.large
		n, more, errno = s.tls.read(b)
		if s.tls.large && !known {
			l.largeTLS = append(l.largeTLS, s.tls)
		}
		return n, more, errno
	}
	n, errno = readSocket(s.fd, b)
	return n, n == len(b), errno
}

// write sends bytes, fewer than all only if the socket takes no more now. The next call has to
// begin with those that are left.
func (s *socket) write(b []byte) (int, syscall.Errno) {
	if s.tls != nil {
		return s.tls.write(b)
	}
	return writeSocket(s.fd, b)
}

// shutWrite tells the other side that nothing more comes.
func (s *socket) shutWrite() error {
	if s.tls != nil {
		if err := s.tls.conn.CloseWrite(); err != nil {
			return err
		}
	}
	return syscall.Shutdown(s.fd, syscall.SHUT_WR)
}

// underway is how much was sent in part. Some of it may have arrived.
func (s *socket) underway() int {
	if s.tls != nil {
		return s.tls.owed
	}
	return 0
}

// endTLS ends TLS before the descriptor is closed.
func (s *socket) endTLS(epoll int) {
	switch {
	case s.tls == nil:
	case s.tls.ready == nil:
		_ = s.tls.conn.CloseWrite() // only to be polite
		s.tls.free()
	default:
		// The handshake's own descriptor would keep the connection, and its events.
		unregister(epoll, s.fd)
		_ = syscall.Shutdown(s.fd, syscall.SHUT_RDWR)
		s.tls.notify()
	}
}

// encryption is the TLS of a socket. It is the net.Conn on which crypto/tls works: that keeps the
// beginning of a record when Read returns EAGAIN, which is a temporary error to it.
type encryption struct {
	net.Conn // nil: crypto/tls calls no other methods
	conn     *tls.Conn
	fd       int
	drained  bool          // the socket had no more when it was last read
	large    bool          // crypto/tls has large buffers
	out      []byte        // encrypted, and not yet taken by the socket
	owed     int           // bytes of the caller in out, which write has not yet returned as sent
	failed   syscall.Errno // why nothing can be sent any more

	// Only during the handshake.
	ready     chan struct{} // the socket had an event; nil: the handshake is complete
	semaphore chan struct{} // holds a place while this handshake computes
	waits     atomic.Int64  // since when it waits for the other side; 0: it does not
}

// maxRecord is how much crypto/tls puts into one record.
const maxRecord = 16 << 10

func (e *encryption) read(b []byte) (n int, more bool, errno syscall.Errno) {
	e.drained = false
	for n < len(b) {
		m, err := e.conn.Read(b[n:])
		n += m
		switch {
		case err == nil:
		case n > 0:
			return n, err != syscall.EAGAIN, 0 // the next call returns the error again
		case err == io.EOF:
			return 0, false, 0
		default:
			return 0, false, code(err)
		}
	}
	return n, true, 0
}

func (e *encryption) write(b []byte) (n int, errno syscall.Errno) {
	for errno = e.flush(); errno == 0; errno = e.flush() {
		n += e.owed
		e.owed = 0
		if n == len(b) {
			return n, 0
		}
		part := b[n:min(len(b), n+maxRecord)]
		e.owed = len(part)
		if _, err := e.conn.Write(part); err != nil {
			e.failed = code(err)
		}
	}
	if n > 0 {
		return n, 0 // the next call returns the error again
	}
	return 0, errno
}

// code is the error of a system call, or EPROTO for one of TLS.
func code(err error) syscall.Errno {
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		return errno
	}
	return syscall.EPROTO
}

// flush sends what is encrypted.
func (e *encryption) flush() syscall.Errno {
	if e.failed != 0 {
		return e.failed
	}
	for len(e.out) > 0 {
		n, errno := writeSocket(e.fd, e.out)
		if errno != 0 {
			return errno
		}
		e.out = e.out[n:]
	}
	e.out = nil
	return 0
}

// Read is called by crypto/tls. It only waits during the handshake.
func (e *encryption) Read(b []byte) (int, error) {
	e.large = e.large || len(b) > largeBuffer
	for !e.drained {
		n, errno := readSocket(e.fd, b)
		switch {
		case errno == syscall.EAGAIN && e.ready != nil:
			e.wait()
		case errno != 0:
			return 0, errno
		case n == 0:
			return 0, io.EOF
		default:
			e.drained = n < len(b) && e.ready == nil
			return n, nil
		}
	}
	return 0, syscall.EAGAIN
}

// Write is called by crypto/tls. It keeps what the socket does not take.
func (e *encryption) Write(b []byte) (int, error) {
	all := len(b)
	if len(e.out) == 0 {
		n, errno := writeSocket(e.fd, b)
		if errno != 0 && errno != syscall.EAGAIN {
			return 0, errno
		}
		b = b[max(n, 0):]
	}
	e.out = append(e.out, b...)
	return all, nil
}

// SetWriteDeadline is called by crypto/tls before its last message.
func (e *encryption) SetWriteDeadline(time.Time) error { return nil }

// RemoteAddr is called by crypto/tls to find an earlier session with the same server.
func (e *encryption) RemoteAddr() net.Addr { return peer(e.fd) }
