package certs

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"
)

// Files are where a certificate comes from. They may be replaced at any time.
type Files struct {
	Cert, Key string
	CA        string   // CAs to trust; if there is no such file, the certificate's own from the system's list
	Servers   []string // files with CAs of other servers, such as an external master
	Clients   string   // whether clients need a certificate: No, Optional or Yes
}

// Whether clients need a certificate.
const (
	No       = "no"
	Optional = "optional" // if a client sends one, it has to be valid
	Yes      = "yes"
)

// pair is a certificate with its key, and the CAs from the same Secret.
type pair struct {
	tls.Certificate
	cert, key   []byte // as the files have them
	authorities []*x509.Certificate
	servers     []*x509.Certificate // CAs of other servers
	origin      string              // the root CAs of the certificate, in PEM
	expires     time.Time           // when the last valid chain to one of them expires
}

func (p *pair) equal(other *pair) bool {
	return bytes.Equal(p.cert, other.cert) && bytes.Equal(p.key, other.key) && slices.EqualFunc(p.authorities, other.authorities, (*x509.Certificate).Equal) &&
		slices.EqualFunc(p.servers, other.servers, (*x509.Certificate).Equal)
}

// systemFiles are where Linux distributions keep their lists of public CAs.
var systemFiles = []string{"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/cert.pem"}

func read(files Files) (*pair, error) {
	p := &pair{}
	var err error
	if p.cert, err = os.ReadFile(files.Cert); err != nil {
		return nil, fmt.Errorf("read the certificate: %w", err)
	}
	if p.key, err = os.ReadFile(files.Key); err != nil {
		return nil, fmt.Errorf("read the certificate's key: %w", err)
	}
	if p.Certificate, err = tls.X509KeyPair(p.cert, p.key); err != nil {
		return nil, fmt.Errorf("%s with %s: %w", files.Cert, files.Key, err)
	}
	if clientAuth(files.Clients) != tls.NoClientCert && !forClients(p.Leaf) {
		return nil, fmt.Errorf("the certificate in %s is for servers alone, but pods are clients of each other: it needs the usage \"client auth\" as well", files.Cert)
	}
	system := !exists(files.CA)
	if system {
		i := slices.IndexFunc(systemFiles, exists)
		if i < 0 {
			return nil, fmt.Errorf("there is no %s, and the image has no list of public authorities: add the certificate's root authority to the Secret", files.CA)
		}
		files.CA = systemFiles[i]
	}
	if p.authorities, err = load(files.CA); err != nil {
		return nil, err
	}
	between, err := parse(p.cert)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", files.Cert, err)
	}
	origin := p.findRoots(p.Leaf, between, p.Leaf.NotAfter, 0)
	if len(origin) == 0 {
		return nil, fmt.Errorf("the certificate in %s comes from none of the root authorities in %s", files.Cert, files.CA)
	}
	p.origin = string(encode(origin))
	if system {
		p.authorities = origin
	}
	for _, file := range files.Servers {
		more, err := load(file)
		if err != nil {
			return nil, err
		}
		p.servers = append(p.servers, more...)
	}
	return p, nil
}

func forClients(c *x509.Certificate) bool {
	return len(c.ExtKeyUsage)+len(c.UnknownExtKeyUsage) == 0 || slices.Contains(c.ExtKeyUsage, x509.ExtKeyUsageClientAuth) || slices.Contains(c.ExtKeyUsage, x509.ExtKeyUsageAny)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// maxChain limits the length of a certificate chain.
const maxChain = 8

// findRoots returns the root CAs that a certificate has a chain to, and sets when the last of these chains expires. An
// expired certificate is accepted: otherwise the pod would not start.
func (p *pair) findRoots(c *x509.Certificate, between []*x509.Certificate, end time.Time, length int) (roots []*x509.Certificate) {
	if c.NotAfter.Before(end) {
		end = c.NotAfter
	}
	if bytes.Equal(c.RawIssuer, c.RawSubject) {
		if !slices.ContainsFunc(p.authorities, c.Equal) {
			return nil
		}
		if end.After(p.expires) {
			p.expires = end
		}
		return []*x509.Certificate{c}
	}
	for _, issuer := range slices.Concat(between, p.authorities) {
		if length < maxChain && bytes.Equal(issuer.RawSubject, c.RawIssuer) && c.CheckSignatureFrom(issuer) == nil {
			roots = append(roots, p.findRoots(issuer, between, end, length+1)...)
		}
	}
	return roots
}

func load(file string) ([]*x509.Certificate, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("read the authorities: %w", err)
	}
	all, err := parse(content)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return all, nil
}

// parse returns the certificates in a text in PEM format.
func parse(text []byte) (all []*x509.Certificate, err error) {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != "CERTIFICATE" {
			continue
		}
		c, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, err
		}
		all = append(all, c)
	}
	if len(all) == 0 {
		return nil, errors.New("there is no certificate in it")
	}
	return all, nil
}

// encode is the reverse of parse. It leaves out duplicates.
func encode(all []*x509.Certificate) []byte {
	var text bytes.Buffer
	for i, c := range all {
		if !slices.ContainsFunc(all[:i], c.Equal) {
			// Writing to a buffer never fails.
			_ = pem.Encode(&text, &pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})
		}
	}
	return text.Bytes()
}
