// Package port accepts connections on the pod's ports, which may be open to the whole Kubernetes cluster. It limits their
// number, because the process shares a memory limit with the server. Idle connections can't block others.
package port

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"runtime/debug"
	"slices"
	"sync"
	"time"
)

const (
	// maxConnections is many times what kubelets, scrapers and peers use at once.
	maxConnections = 100
	// timeout is how long a connection may last, unless its handler keeps it.
	timeout = 10 * time.Second
	// retryAccept is the pause after an error, such as a lack of file descriptors.
	retryAccept = 100 * time.Millisecond
)

// Accept listens at an address, and passes each connection to accepted, which must not block. It returns once it listens,
// and accepts connections until ctx ends.
func Accept(ctx context.Context, address string, log *slog.Logger, accepted func(net.Conn)) error {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return fmt.Errorf("listen: %w", err)
	}
	context.AfterFunc(ctx, func() { listener.Close() })
	go func() {
		for {
			switch conn, err := listener.Accept(); {
			case err == nil:
				accepted(conn)
			case errors.Is(err, net.ErrClosed):
				return
			default:
				log.Warn("can't accept a connection", "address", address, "error", err)
				time.Sleep(retryAccept)
			}
		}
	}()
	return nil
}

// Handler serves a connection, which is closed when it returns. Keep exempts the connection from the limit and the timeout:
// call it only for authenticated clients.
type Handler func(conn net.Conn, keep func())

// Serve is Accept with the limit. It runs the handler in a goroutine for each connection.
func Serve(ctx context.Context, address string, log *slog.Logger, handle Handler) error {
	open := &connections{hosts: map[netip.Addr]int{}}
	return Accept(ctx, address, log, func(conn net.Conn) {
		_ = conn.SetDeadline(time.Now().Add(timeout))
		open.add(conn)
		go func() {
			defer conn.Close()
			defer open.remove(conn)
			defer func() {
				// The server would end with this process, without saving.
				if cause := recover(); cause != nil {
					log.Error("panic while serving a connection", "address", address, "cause", cause, "stack", string(debug.Stack()))
				}
			}()
			handle(conn, func() {
				open.remove(conn)
				_ = conn.SetDeadline(time.Time{})
			})
		}()
	})
}

// connections are the open connections of a port, oldest first. If there are too many, the oldest one is closed: a normal
// client has its answer long before that. If one host has more than maxPerHost, its oldest one is closed.
type connections struct {
	mu    sync.Mutex
	list  []connection
	hosts map[netip.Addr]int // how many each has
}

type connection struct {
	net.Conn
	host netip.Addr
}

// maxPerHost is more connections than a normal host needs.
const maxPerHost = 20

func (o *connections) add(c net.Conn) {
	address, _ := netip.ParseAddrPort(c.RemoteAddr().String())
	o.mu.Lock()
	defer o.mu.Unlock()
	o.list = append(o.list, connection{c, address.Addr()})
	o.hosts[address.Addr()]++
	if len(o.list) <= maxConnections {
		return
	}
	worst, most := netip.Addr{}, maxPerHost
	for host, n := range o.hosts {
		if n > most {
			worst, most = host, n
		}
	}
	i := max(0, slices.IndexFunc(o.list, func(c connection) bool { return c.host == worst }))
	o.list[i].Close()
	o.drop(i)
}

func (o *connections) drop(i int) {
	host := o.list[i].host
	if o.hosts[host]--; o.hosts[host] == 0 {
		delete(o.hosts, host)
	}
	o.list = slices.Delete(o.list, i, i+1)
}

func (o *connections) remove(c net.Conn) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if i := slices.IndexFunc(o.list, func(other connection) bool { return other.Conn == c }); i >= 0 {
		o.drop(i)
	}
}
