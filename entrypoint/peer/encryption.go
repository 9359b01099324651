package peer

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"math/big"
	"sync"
)

// serverConfig returns the TLS configuration of the control port. Each process makes its own
// certificate, which is never checked, issued or renewed. Instead, both sides prove that they belong
// to the release by signing the connection: see handshake.
func serverConfig() *tls.Config {
	own := sync.OnceValues(certificate)
	return &tls.Config{
		MinVersion: tls.VersionTLS13, SessionTicketsDisabled: true,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return own() },
	}
}

func certificate() (*tls.Certificate, error) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("make a key: %w", err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	raw, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		return nil, fmt.Errorf("make a certificate: %w", err)
	}
	return &tls.Certificate{Certificate: [][]byte{raw}, PrivateKey: private}, nil
}

// handshake does the TLS handshake, and returns a secret that only the two ends of the connection share. A man in the middle
// has two connections with different secrets, so the signature of one does not work for the other.
func handshake(ctx context.Context, conn *tls.Conn) (string, error) {
	if err := conn.HandshakeContext(ctx); err != nil {
		return "", err
	}
	state := conn.ConnectionState()
	secret, err := state.ExportKeyingMaterial("EXPORTER-entrypoint-control", nil, 32)
	if err != nil {
		return "", fmt.Errorf("bind to a connection: %w", err)
	}
	return string(secret), nil
}
