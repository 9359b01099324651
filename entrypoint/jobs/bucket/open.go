package bucket

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/image"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/objects"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// PassphraseKey is the key of the Secret that encrypts backups.
const PassphraseKey = "BACKUP_PASSPHRASE"

// Open returns the store from the settings. It reads the credentials for each request, so that they can
// be rotated.
func Open(s settings.Store) (Store, error) {
	roots, err := roots(s.SecretDir)
	if err != nil {
		return Store{}, err
	}
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.TLSClientConfig = &tls.Config{RootCAs: roots}
	transport.DisableCompression = true // objects have to arrive as they are stored
	bucket, err := open(s, transport)
	if err != nil {
		return Store{}, err
	}
	store := Store{Bucket: bucket, Folder: s.Folder}
	if store.Passphrase, err = Passphrase(s); err == nil && s.Encrypt && store.Passphrase == "" {
		err = errors.New("backups are to be encrypted: the Secret needs the key " + PassphraseKey)
	}
	return store, err
}

// Passphrase returns the one that the Secret has now; "" if it has none.
func Passphrase(s settings.Store) (string, error) { return secret(s.SecretDir, PassphraseKey) }

func open(s settings.Store, transport *http.Transport) (*objects.Bucket, error) {
	if s.Kind == settings.Azure {
		key, err := secret(s.SecretDir, "AZURE_STORAGE_KEY")
		if err != nil {
			return nil, err
		}
		return objects.Azure{Endpoint: s.Endpoint, Container: s.Bucket, Key: key, Transport: transport}.Open()
	}
	return objects.S3{
		Endpoint: s.Endpoint, Region: s.Region, Bucket: s.Bucket, Transport: transport, Google: s.Kind == settings.GCS,
		Login: func() (objects.Login, error) { return login(s.SecretDir) },
	}.Open()
}

func login(dir string) (c objects.Login, err error) {
	for key, value := range map[string]*string{"AWS_ACCESS_KEY_ID": &c.ID, "AWS_SECRET_ACCESS_KEY": &c.Secret, "AWS_SESSION_TOKEN": &c.Token} {
		if *value, err = secret(dir, key); err != nil {
			return c, err
		}
	}
	return c, nil
}

// secret returns the value of a key of the Secret, or "" if the key is missing.
func secret(dir, key string) (string, error) {
	content, err := os.ReadFile(filepath.Join(dir, key))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	} else if err != nil {
		return "", fmt.Errorf("read the Secret of the bucket: %w", err)
	}
	return strings.TrimSpace(string(content)), nil
}

// roots returns the CA certificates of the system, of the image and of the Secret.
func roots(dir string) (*x509.CertPool, error) {
	pool, err := x509.SystemCertPool()
	if err != nil {
		pool = x509.NewCertPool()
	}
	if file, err := image.Path(image.Roots); err == nil {
		content, _ := os.ReadFile(file) // only in pods
		pool.AppendCertsFromPEM(content)
	}
	own, err := secret(dir, "ca.crt")
	if err == nil && own != "" && !pool.AppendCertsFromPEM([]byte(own)) {
		err = errors.New("the key ca.crt in the Secret of the bucket has no certificate")
	}
	return pool, err
}
