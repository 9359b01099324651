// Package certs holds the certificate of a pod, and the CAs that it trusts. Both may
// change while the pod runs, in one pod up to two minutes later than in another:
//
//   - A new certificate is checked first. If it is invalid, the old one stays in use.
//   - Pods tell each other which certificates they have, and which CAs issued these. So all of them
//     trust a new one before any of them uses it, and no other certificate of the same CA.
//
// The store is in this file. check.go checks the certificates of others, and files.go reads this pod's.
package certs

import (
	"bytes"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// Store holds the certificates that a pod uses and trusts. It is safe for concurrent use.
type Store struct {
	files          Files
	server, client *tls.Config

	mu      sync.Mutex
	used    *pair
	latest  *pair                  // in the files; not yet used if it differs
	found   time.Time              // when the latest was found
	invalid error                  // why newer files are not the latest
	refused *pair                  // by the pod's server, so it is never used
	refusal error                  // why
	others  map[Reported]time.Time // when other pods last reported them
	derived derived
}

// derived is computed from the certificates, and replaced when one of them changes.
type derived struct {
	bundle  *Bundle
	trusted *x509.CertPool // the same CAs as in the bundle
	clients []byte         // the CAs of clients
	server  *tls.Config    // for clients that connect now
}

// Reported is a certificate that a pod shows, or soon will.
type Reported struct {
	Sum string `json:"sum"` // of the certificate
	CA  string `json:"ca"`  // the root CAs that issued it, in PEM
}

// Open reads the files. It fails if the certificate can't be used.
func Open(files Files) (*Store, error) {
	p, err := read(files)
	if err != nil {
		return nil, err
	}
	s := &Store{files: files, used: p, latest: p, others: map[Reported]time.Time{}}
	s.server = &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return s.current().server, nil }}
	s.client = s.config(s.checkPod)
	s.derive()
	return s, nil
}

// A new certificate is announced to the other pods for this long before it is used. With a new CA it takes longer, because
// their servers have to load the CA. A pod that does not know the certificate by then has lost its lease.
const (
	announceTime   = 3 * time.Second
	announceCATime = 5 * time.Second
)

// reportTTL is how long a report of another pod is valid. Pods repeat it every second.
const reportTTL = 10 * time.Second

// Reload reads the files again. It has to be called every second.
func (s *Store) Reload() {
	p, err := read(s.files)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.invalid = err; err == nil && !p.equal(s.latest) {
		s.latest, s.found = p, time.Now()
	}
	maps.DeleteFunc(s.others, func(_ Reported, at time.Time) bool { return time.Since(at) > reportTTL })
	s.derive()
}

// next returns the certificate that should be used now.
func (s *Store) next() *pair {
	wait := announceTime
	if s.latest.origin != s.used.origin {
		wait = announceCATime
	}
	if s.latest == s.refused || time.Since(s.found) < wait {
		return s.used
	}
	return s.latest
}

// Report returns this pod's certificates, for the others to trust.
func (s *Store) Report() []Reported {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Compact([]Reported{{checksum(s.used.Leaf), s.used.origin}, {checksum(s.latest.Leaf), s.latest.origin}})
}

func checksum(c *x509.Certificate) string {
	sum := sha256.Sum256(c.Raw)
	return hex.EncodeToString(sum[:])
}

// Trust trusts what another pod reports, until it no longer does.
func (s *Store) Trust(all []Reported) {
	s.mu.Lock()
	defer s.mu.Unlock()
	known := len(s.others)
	for _, r := range all {
		s.others[r] = time.Now()
	}
	if len(s.others) > known {
		s.derive()
	}
}

// derive updates Store.derived.
func (s *Store) derive() {
	own := slices.Concat(s.latest.authorities, s.used.authorities)
	for _, r := range slices.SortedFunc(maps.Keys(s.others), func(a, b Reported) int { return strings.Compare(a.CA, b.CA) }) {
		// Anything but certificates is ignored.
		more, _ := parse([]byte(r.CA))
		own = append(own, more...)
	}
	all := slices.Concat(s.latest.servers, s.used.servers, own)
	next := &Bundle{pair: s.next(), ca: encode(all)}
	if b := s.derived.bundle; b == nil || b.pair != next.pair || !bytes.Equal(b.ca, next.ca) {
		s.derived.bundle, s.derived.trusted = next, poolOf(all)
	}
	clients := encode(own)
	if c := s.derived.server; c == nil || c.Certificates[0].Leaf != s.used.Leaf || !bytes.Equal(clients, s.derived.clients) {
		s.derived.clients = clients
		s.derived.server = &tls.Config{Certificates: []tls.Certificate{s.used.Certificate}, ClientCAs: poolOf(own), ClientAuth: clientAuth(s.files.Clients)}
	}
}

func poolOf(all []*x509.Certificate) *x509.CertPool {
	pool := x509.NewCertPool()
	for _, c := range all {
		pool.AddCert(c)
	}
	return pool
}

func clientAuth(clients string) tls.ClientAuthType {
	switch clients {
	case Yes:
		return tls.RequireAndVerifyClientCert
	case Optional:
		return tls.VerifyClientCertIfGiven
	default:
		return tls.NoClientCert
	}
}

func (s *Store) current() derived {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.derived
}

// Server is for listeners. Each client gets the certificate that is used when it connects.
func (s *Store) Server() *tls.Config { return s.server }

// Bundle is what a server needs: a certificate with its key, and the CAs to trust. It never changes.
type Bundle struct {
	pair *pair
	ca   []byte
}

// Names of the files that Write writes.
const (
	CertFile = "tls.crt"
	KeyFile  = "tls.key"
	CAFile   = "ca.crt"
)

// Write writes the files for the server to a directory.
func (b *Bundle) Write(dir string) error {
	for name, content := range map[string][]byte{CertFile: b.pair.cert, KeyFile: b.pair.key, CAFile: b.ca} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			return fmt.Errorf("write a certificate for the server: %w", err)
		}
	}
	return nil
}

// Bundle returns what the pod's server should load. The same pointer means that nothing has changed.
func (s *Store) Bundle() *Bundle { return s.current().bundle }

// Use switches the pod to the certificate that its server has loaded, and reports whether it is a new one.
func (s *Store) Use(b *Bundle) (changed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	changed = s.used != b.pair
	if s.used = b.pair; s.refused == b.pair {
		s.refused = nil
	}
	s.derive()
	return changed
}

// Refuse keeps the pod's certificate in use, because its server refuses the next one.
func (s *Store) Refuse(b *Bundle, why error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refused, s.refusal = b.pair, why
	s.derive()
}

// Expires returns when the certificate, or the last valid chain to a root CA, expires.
func (s *Store) Expires() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.used.expires
}

// warnBefore is how long before its expiry a certificate should have been renewed. If it is valid for
// less than three weeks, a third of that time is enough.
const warnBefore = 7 * 24 * time.Hour

// Problem returns what is wrong with the certificate; "" if nothing is.
func (s *Store) Problem() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	leaf, end := s.used.Leaf, s.used.expires
	var problems []string
	switch left := time.Until(end); {
	case left <= 0:
		problems = append(problems, "the certificate expired at "+end.Format(time.RFC3339))
	case left < min(warnBefore, leaf.NotAfter.Sub(leaf.NotBefore)/3):
		problems = append(problems, "the certificate expires at "+end.Format(time.RFC3339)+", and was not renewed")
	}
	if s.invalid != nil {
		problems = append(problems, "the new certificate is refused: "+s.invalid.Error())
	} else if s.refused != nil && s.refused == s.latest {
		problems = append(problems, "the server refuses the certificate: "+s.refusal.Error())
	}
	return strings.Join(problems, "; ")
}
