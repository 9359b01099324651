// Package porttest serves a handler in tests.
package porttest

import (
	"net"
	"testing"
)

// Serve serves a port.Handler without limits at a free port of 127.0.0.1, until the test ends.
func Serve(t *testing.T, handle func(conn net.Conn, keep func())) (port int) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go func() {
				defer conn.Close()
				handle(conn, func() {})
			}()
		}
	}()
	return listener.Addr().(*net.TCPAddr).Port
}
