package certs

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// errUnknownPod means that a trusted CA issued the certificate, but not for a pod of this release.
var errUnknownPod = errors.New("this certificate is that of no pod of the release")

// Client is for connections to servers of the release. It checks that the certificate is that of a pod. It checks no host
// name: pods connect to IP addresses, which are not in certificates. Before any pod has reported its certificate, a trusted
// CA is enough.
func (s *Store) Client() *tls.Config { return s.client }

func (s *Store) checkPod(c *x509.Certificate) error {
	known := s.Report()
	s.mu.Lock()
	others := slices.Collect(maps.Keys(s.others))
	s.mu.Unlock()
	if len(others) == 0 || slices.ContainsFunc(append(known, others...), func(r Reported) bool { return r.Sum == checksum(c) }) {
		return nil
	}
	return errUnknownPod
}

// AnyName as a name of Outside accepts certificates for every name.
const AnyName = "*"

// Outside is for connections to a server outside the release, such as an external master. It checks that a trusted CA issued
// the certificate for one of the names.
func (s *Store) Outside(names ...string) *tls.Config {
	return s.config(func(c *x509.Certificate) error {
		if slices.ContainsFunc(names, func(name string) bool { return name == AnyName || c.VerifyHostname(name) == nil }) {
			return nil
		}
		valid := slices.Clone(c.DNSNames)
		for _, ip := range c.IPAddresses {
			valid = append(valid, ip.String())
		}
		return &NameError{names[0], valid}
	})
}

// config returns the configuration of a client that shows this pod's certificate. It verifies the server's certificate against
// the CAs, and then calls check.
func (s *Store) config(check func(*x509.Certificate) error) *tls.Config {
	return &tls.Config{
		InsecureSkipVerify: true, // VerifyConnection does it
		VerifyConnection: func(c tls.ConnectionState) error {
			options := x509.VerifyOptions{Roots: s.current().trusted, Intermediates: poolOf(c.PeerCertificates[1:])}
			if _, err := c.PeerCertificates[0].Verify(options); err != nil {
				return err
			}
			return check(c.PeerCertificates[0])
		},
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			return &s.current().server.Certificates[0], nil
		},
	}
}

// NameError means that a trusted CA issued the certificate, but for another server.
type NameError struct {
	Name  string   // of the server
	Valid []string // the names and addresses in the certificate
}

func (e *NameError) Error() string {
	return fmt.Sprintf("the certificate is valid for %s, not for %s", cmp.Or(strings.Join(e.Valid, ", "), "no name"), e.Name)
}

// Fields of a client's certificate that may name its user.
const (
	CN  = "CN"  // the common name of the subject
	URI = "URI" // the alternative names that are URIs
)

// Users returns the names of users in a field of a certificate.
func Users(c *x509.Certificate, field string) (names []string) {
	switch field {
	case CN:
		names = append(names, c.Subject.CommonName)
	case URI:
		for _, uri := range c.URIs {
			names = append(names, uri.String())
		}
	}
	return names
}
