package port

import (
	"bufio"
	"context"
	"io"
	"log/slog"
	"net"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// serve serves h at a free port until the test ends.
func serve(t *testing.T, h Handler) (address string) {
	t.Helper()
	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	address = free.Addr().String()
	require.NoError(t, free.Close())
	require.NoError(t, Serve(t.Context(), address, slog.New(slog.DiscardHandler), h))
	return address
}

// hold opens n connections, sends the same on each, and leaves them open.
func hold(t *testing.T, address, text string, n int) []net.Conn {
	t.Helper()
	var held []net.Conn
	for range n {
		conn, err := net.Dial("tcp", address)
		require.NoError(t, err)
		t.Cleanup(func() { conn.Close() })
		_, _ = io.WriteString(conn, text)
		held = append(held, conn)
	}
	return held
}

// echo answers a line with the same line.
func echo(conn net.Conn, _ func()) {
	if line, err := bufio.NewReader(conn).ReadString('\n'); err == nil {
		_, _ = io.WriteString(conn, line)
	}
}

// ask sends a line, and waits for the answer.
func ask(address string) error {
	conn, err := net.Dial("tcp", address)
	if err != nil {
		return err
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, "hello\n"); err != nil {
		return err
	}
	_, err = bufio.NewReader(conn).ReadString('\n')
	return err
}

func TestHeldConnections(t *testing.T) {
	for name, text := range map[string]string{"silent": "", "half a request": "hel", "waiting for an answer": "hello\n"} {
		t.Run(name, func(t *testing.T) {
			var last atomic.Bool
			address := serve(t, func(conn net.Conn, _ func()) {
				if _, err := bufio.NewReader(conn).ReadString('\n'); err == nil && last.Load() {
					_, _ = io.WriteString(conn, "\n")
				}
				<-t.Context().Done() // so only the limit closes a connection
			})
			held := hold(t, address, text, 3*maxConnections)
			require.NoError(t, held[0].SetReadDeadline(time.Now().Add(time.Minute)))
			_, err := io.ReadAll(held[0])
			require.NotErrorIs(t, err, os.ErrDeadlineExceeded, "the oldest connection is still open")
			last.Store(true)
			require.NoError(t, ask(address))
		})
	}
}

func TestPanicEndsOnlyItsConnection(t *testing.T) {
	var panicked atomic.Bool
	address := serve(t, func(conn net.Conn, keep func()) {
		if !panicked.Swap(true) {
			panic("a bug")
		}
		echo(conn, keep)
	})
	require.Error(t, ask(address))
	require.NoError(t, ask(address))
}

// One host opens connections as fast as it can. Others, such as the kubelet, get their answers.
func TestFloodFromOneHost(t *testing.T) {
	address := serve(t, func(conn net.Conn, keep func()) {
		time.Sleep(50 * time.Millisecond)
		echo(conn, keep)
	})
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	for range 4 {
		go func() {
			flood := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 99)}}
			for ctx.Err() == nil {
				if conn, err := flood.DialContext(ctx, "tcp", address); err == nil {
					defer conn.Close()
				}
			}
		}()
	}
	for range 20 {
		require.NoError(t, ask(address))
	}
}

// A connection that is kept outlives any number of newer ones, and the timeout, which ends all others.
func TestKeep(t *testing.T) {
	t.Parallel()
	kept := make(chan struct{})
	var began atomic.Bool
	address := serve(t, func(conn net.Conn, keep func()) {
		if !began.Swap(true) {
			keep()
			close(kept)
		}
		echo(conn, keep)
	})
	conn := hold(t, address, "", 1)[0]
	<-kept
	others := hold(t, address, "", 3*maxConnections)
	newest := others[len(others)-1]
	require.NoError(t, newest.SetReadDeadline(time.Now().Add(timeout+time.Minute)))
	_, err := newest.Read(make([]byte, 1))
	require.ErrorIs(t, err, io.EOF)
	_, err = io.WriteString(conn, "hello\n")
	require.NoError(t, err)
	answer, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.Equal(t, "hello\n", string(answer))
}
