package endpoint

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"io"
	"math/big"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Wherever a connection breaks, all that has arrived was reported as sent or under way. Otherwise
// a command could run twice.
func TestWhatArrivesWasReported(t *testing.T) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(t, err)
	config := &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: key}}}
	for n := range 10 {
		pair, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_NONBLOCK|syscall.SOCK_CLOEXEC, 0)
		require.NoError(t, err)
		file := os.NewFile(uintptr(pair[1]), "server")
		conn, err := net.FileConn(file)
		require.NoError(t, err)
		require.NoError(t, file.Close())
		arrived := make(chan int64)
		go func() {
			got, _ := io.CopyN(io.Discard, tls.Server(conn, config), int64(n+1)*30_000)
			conn.Close()
			arrived <- got
		}()
		e := &encryption{fd: pair[0], ready: make(chan struct{}, 1), semaphore: make(chan struct{}, 1)}
		e.conn = tls.Client(e, &tls.Config{InsecureSkipVerify: true})
		e.semaphore <- struct{}{}
		shaken := make(chan error)
		go func() { shaken <- e.conn.Handshake() }()
		for err = errBusy; err == errBusy; {
			select {
			case err = <-shaken:
			case <-time.After(time.Millisecond):
				e.notify() // there is no loop that would do it
			}
		}
		require.NoError(t, err)
		e.ready = nil
		sent := 0
		for errno := syscall.EAGAIN; errno == 0 || errno == syscall.EAGAIN; {
			var more int
			more, errno = e.write(make([]byte, 100_000))
			sent += more
			if errno == syscall.EAGAIN {
				time.Sleep(100 * time.Microsecond)
			}
		}
		require.LessOrEqual(t, <-arrived, int64(sent+e.owed))
		syscall.Close(pair[0])
	}
}
