package settings

import (
	"crypto/tls"
	"net"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
)

// TLS configures TLS for the ports of servers and Sentinels.
type TLS struct {
	Certs        *certs.Store // nil: no TLS
	Port         int          // the server's port for TLS
	SentinelPort int          // that of a Sentinel
	Clients      string       // whether they need a certificate: as in package certs
	ClientsUser  string       // the field of their certificates that names their user: CN, URI or ""
	Plaintext    bool         // clients may connect without TLS as well
	External     *tls.Config  // for connections to the external master; nil: without TLS
}

// Only reports whether clients have to use TLS.
func (t TLS) Only() bool { return t.Certs != nil && !t.Plaintext }

// encryption reads the settings for TLS. The external master is at an address.
func (r *reader) encryption(external string) TLS {
	t := TLS{
		Port:         r.number("TLS_PORT", 6390, 1, 65535),
		SentinelPort: r.number("SENTINEL_TLS_PORT", 26390, 1, 65535),
		Clients:      r.oneOf("TLS_CLIENTS", certs.No, certs.No, certs.Optional, certs.Yes),
		ClientsUser:  r.oneOf("TLS_CLIENTS_USER", "", "", certs.CN, certs.URI),
		Plaintext:    r.boolean("TLS_PLAINTEXT"),
	}
	files := certs.Files{Cert: r.values["TLS_CERT_FILE"], Key: r.values["TLS_KEY_FILE"], CA: r.values["TLS_CA_FILE"], Servers: r.list("EXTERNAL_CA_FILE"), Clients: t.Clients}
	if files.Cert == "" {
		if len(files.Servers) > 0 {
			r.fail("EXTERNAL_CA_FILE", "needs %sTLS_CERT_FILE: a server without a certificate can't use TLS at all", prefix)
		}
		return t
	}
	var err error
	if t.Certs, err = certs.Open(files); err != nil {
		r.fail("TLS_CERT_FILE", "can't be used: %v", err)
		return t
	}
	if len(files.Servers) > 0 {
		host, _, _ := net.SplitHostPort(external)
		names := r.list("EXTERNAL_TLS_NAMES")
		if len(names) == 0 {
			names = []string{host}
		}
		t.External = t.Certs.Outside(names...)
		t.External.ServerName = host // a load balancer may need it
	}
	return t
}

// TLSTo returns the TLS configuration for connections to a server of the release; nil: no TLS. The port says
// which, because it is the same in all pods.
func (s Settings) TLSTo(address string) *tls.Config {
	if _, port, _ := net.SplitHostPort(address); s.TLS.Certs != nil && port == strconv.Itoa(s.TLS.Port) {
		return s.TLS.Certs.Client()
	}
	return nil
}

// Encrypts reports whether this pod replicates over TLS where others can. In a cluster all servers have to do the same. Beside
// Sentinels, replicas announce the port that others can watch without TLS.
func (s Settings) Encrypts() bool {
	return s.TLS.Only() || s.TLS.Certs != nil && !s.HasSentinels() && !s.Sharded()
}

// AnnouncedSentinelPort returns the port at which Sentinels reach each other.
func (s Settings) AnnouncedSentinelPort() int {
	if s.TLS.Only() {
		return s.TLS.SentinelPort
	}
	return s.Sentinel.Port
}

// AnnouncedPort returns the port of this pod's server that Sentinels announce to clients.
func (s Settings) AnnouncedPort() int {
	if s.TLS.Only() {
		return s.TLS.Port
	}
	return s.Server.Port
}

// PlainPort is where the server listens without TLS when it starts; 0: nowhere.
func (s Settings) PlainPort() int {
	if s.TLS.Only() {
		return 0
	}
	return s.Server.Port
}
