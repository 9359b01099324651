//go:build linux

package endpoint

import (
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/netip"
	"os"
	"syscall"
	"time"
	"unsafe"
)

// Reads and writes of non-blocking sockets are raw system calls: to tell Go's scheduler costs
// as much as the call itself. They are recv and send, which find a socket faster than read and write do.

func readSocket(fd int, b []byte) (int, syscall.Errno) {
	for {
		n, _, errno := syscall.RawSyscall6(syscall.SYS_RECVFROM, uintptr(fd), uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)), 0, 0, 0)
		if errno != syscall.EINTR {
			return int(n), errno
		}
	}
}

func writeSocket(fd int, b []byte) (int, syscall.Errno) {
	for {
		n, _, errno := syscall.RawSyscall6(syscall.SYS_SENDTO, uintptr(fd), uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)), syscall.MSG_NOSIGNAL, 0, 0)
		if errno != syscall.EINTR {
			return int(n), errno
		}
	}
}

const (
	edgeTriggered  = 1 << 31 // syscall.EPOLLET is negative, which no uint32 constant can hold
	tcpUserTimeout = 0x12    // absent from package syscall

	// The servers' own default.
	keepAliveIdle = 300
	// An upstream that acknowledges nothing for this long is lost.
	upstreamTimeoutMs = 10_000
)

// register watches both directions of a socket, edge-triggered: no further call is needed,
// however often it fills or drains.
func register(epoll, fd int) error {
	event := syscall.EpollEvent{
		Events: syscall.EPOLLIN | syscall.EPOLLOUT | syscall.EPOLLRDHUP | edgeTriggered,
		Fd:     int32(fd),
	}
	if err := syscall.EpollCtl(epoll, syscall.EPOLL_CTL_ADD, fd, &event); err != nil {
		return fmt.Errorf("watch socket: %w", err)
	}
	return nil
}

// registerReadable watches for input, level-triggered: for the listener and the eventfd.
func registerReadable(epoll, fd int) error {
	event := syscall.EpollEvent{Events: syscall.EPOLLIN, Fd: int32(fd)}
	if err := syscall.EpollCtl(epoll, syscall.EPOLL_CTL_ADD, fd, &event); err != nil {
		return fmt.Errorf("watch descriptor: %w", err)
	}
	return nil
}

func unregister(epoll, fd int) {
	_ = syscall.EpollCtl(epoll, syscall.EPOLL_CTL_DEL, fd, nil)
}

// eventfd is how other goroutines wake a loop.
func eventfd() (int, error) {
	fd, _, errno := syscall.RawSyscall(syscall.SYS_EVENTFD2, 0, syscall.O_NONBLOCK|syscall.O_CLOEXEC, 0)
	if errno != 0 {
		return 0, fmt.Errorf("create eventfd: %w", errno)
	}
	return int(fd), nil
}

// tuneClient makes a client's socket send at once, and notice a client that is gone.
func tuneClient(fd int) {
	// The connection works without them.
	_ = syscall.SetsockoptInt(fd, syscall.IPPROTO_TCP, syscall.TCP_NODELAY, 1)
	_ = syscall.SetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 1)
	_ = syscall.SetsockoptInt(fd, syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE, keepAliveIdle)
}

// dialTarget begins to connect. There is an event once that has succeeded or failed.
func dialTarget(t Target) (int, error) {
	family, address, err := t.sockaddr()
	if err != nil {
		return -1, err
	}
	fd, err := syscall.Socket(family, syscall.SOCK_STREAM|syscall.SOCK_NONBLOCK|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return -1, fmt.Errorf("create socket: %w", err)
	}
	if family != syscall.AF_UNIX {
		_ = syscall.SetsockoptInt(fd, syscall.IPPROTO_TCP, syscall.TCP_NODELAY, 1)
		_ = syscall.SetsockoptInt(fd, syscall.IPPROTO_TCP, tcpUserTimeout, upstreamTimeoutMs)
	}
	err = syscall.Connect(fd, address)
	if err != nil && err != syscall.EINPROGRESS {
		syscall.Close(fd)
		return -1, fmt.Errorf("connect: %w", err)
	}
	return fd, nil
}

// socketError is why a connection attempt failed, if it did.
func socketError(fd int) error {
	code, err := syscall.GetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_ERROR)
	if err != nil {
		return fmt.Errorf("get the socket's error: %w", err)
	}
	if code != 0 {
		return fmt.Errorf("connect: %w", syscall.Errno(code))
	}
	return nil
}

// sockaddr returns the target's address for system calls.
func (t Target) sockaddr() (family int, address syscall.Sockaddr, err error) {
	switch t.Network {
	case "unix":
		return syscall.AF_UNIX, &syscall.SockaddrUnix{Name: t.Address}, nil
	case "tcp":
	default:
		return 0, nil, fmt.Errorf("network %q is neither tcp nor unix", t.Network)
	}
	parsed, err := netip.ParseAddrPort(t.Address)
	if err != nil {
		return 0, nil, fmt.Errorf("address of the master: %w", err)
	}
	ip := parsed.Addr().Unmap()
	if ip.Is4() {
		return syscall.AF_INET, &syscall.SockaddrInet4{Port: int(parsed.Port()), Addr: ip.As4()}, nil
	}
	return syscall.AF_INET6, &syscall.SockaddrInet6{Port: int(parsed.Port()), Addr: ip.As16()}, nil
}

// peek returns the first unread byte of a socket. The end is io.EOF.
func peek(fd int) (byte, error) {
	var b [1]byte
	n, _, err := syscall.Recvfrom(fd, b[:], syscall.MSG_PEEK|syscall.MSG_DONTWAIT)
	if err == nil && n == 0 {
		err = io.EOF
	}
	return b[0], err
}

// duplicate returns another descriptor of a socket.
func duplicate(fd int) (int, error) {
	other, _, errno := syscall.RawSyscall(syscall.SYS_FCNTL, uintptr(fd), syscall.F_DUPFD_CLOEXEC, 0)
	if errno != 0 {
		return -1, fmt.Errorf("duplicate a descriptor: %w", errno)
	}
	return int(other), nil
}

// peer is the address of the other side; nil if it is gone.
func peer(fd int) net.Addr {
	name, err := syscall.Getpeername(fd)
	if err != nil {
		return nil
	}
	switch name := name.(type) {
	case *syscall.SockaddrInet4:
		return &net.TCPAddr{IP: name.Addr[:], Port: name.Port}
	case *syscall.SockaddrInet6:
		return &net.TCPAddr{IP: name.Addr[:], Port: name.Port}
	default:
		return &net.UnixAddr{Net: "unix"}
	}
}

// idleFor returns how long a TCP socket has received nothing. The kernel keeps that time anyway.
func idleFor(fd int) time.Duration {
	var info syscall.TCPInfo
	size := uint32(syscall.SizeofTCPInfo)
	_, _, _ = syscall.RawSyscall6(syscall.SYS_GETSOCKOPT, uintptr(fd), syscall.IPPROTO_TCP, syscall.TCP_INFO, uintptr(unsafe.Pointer(&info)), uintptr(unsafe.Pointer(&size)), 0)
	return time.Duration(info.Last_data_recv) * time.Millisecond
}

// waiter waits for the events of one epoll descriptor.
type waiter struct {
	epoll  int
	file   *os.File // the same descriptor, known to Go's own poller
	raw    syscall.RawConn
	events []syscall.EpollEvent
}

const (
	maxEvents = 256
	forever   = time.Duration(math.MaxInt64)
)

func newWaiter() (*waiter, error) {
	epoll, err := syscall.EpollCreate1(syscall.EPOLL_CLOEXEC)
	if err != nil {
		return nil, fmt.Errorf("create epoll: %w", err)
	}
	// Go's poller only accepts non-blocking descriptors.
	if err := syscall.SetNonblock(epoll, true); err != nil {
		syscall.Close(epoll)
		return nil, fmt.Errorf("create epoll: %w", err)
	}
	w := &waiter{epoll: epoll, file: os.NewFile(uintptr(epoll), "epoll"), events: make([]syscall.EpollEvent, maxEvents)}
	if w.raw, err = w.file.SyscallConn(); err == nil {
		err = w.file.SetReadDeadline(time.Time{})
	}
	if err != nil {
		w.close()
		return nil, fmt.Errorf("poll epoll: %w", err)
	}
	return w, nil
}

func (w *waiter) close() { w.file.Close() }

// poll sleeps in the kernel without telling Go's scheduler, which would take the loop's place and give it back each time.
// Serve makes room for that. To stop the world, Go interrupts the call with a signal.
func (w *waiter) poll(timeout time.Duration) (int, error) {
	n, _, errno := syscall.RawSyscall6(syscall.SYS_EPOLL_PWAIT, uintptr(w.epoll), uintptr(unsafe.Pointer(unsafe.SliceData(w.events))),
		uintptr(len(w.events)), uintptr(timeout/time.Millisecond), 0, 0)
	if errno != 0 {
		return 0, errno
	}
	return int(n), nil
}

// wait returns the events, after timeout at the latest. It wakes fastest from a sleep in the
// kernel, but each such sleep keeps Go's scheduler busy for 10 ms, too much for an idle
// process. At rest it is parked like any goroutine instead.
func (w *waiter) wait(timeout time.Duration, rest bool) ([]syscall.EpollEvent, error) {
	var n int
	var err error
	switch {
	case !rest || timeout == 0:
		n, err = w.poll(min(timeout, restAfter))
	default:
		var deadline time.Time
		if timeout != forever {
			deadline = time.Now().Add(timeout)
		}
		if err := w.file.SetReadDeadline(deadline); err != nil {
			return nil, fmt.Errorf("wait for events: %w", err)
		}
		parked := w.raw.Read(func(uintptr) bool {
			n, err = syscall.EpollWait(w.epoll, w.events, 0)
			return n > 0 || err != nil
		})
		if parked != nil && !errors.Is(parked, os.ErrDeadlineExceeded) {
			err = parked
		}
	}
	if err != nil && err != syscall.EINTR {
		return nil, fmt.Errorf("wait for events: %w", err)
	}
	return w.events[:max(n, 0)], nil
}
