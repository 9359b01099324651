package peer

import (
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
)

// Key proves to a peer that a pod belongs to the release. It is derived from a secret that only the release's pods
// have, and from the release's id.
//
// Without the key, nobody can read, change or forge messages between pods.
type Key struct {
	cluster string
	values  func() []string
}

// NewKey returns the key of a release. Values returns its secrets, the newest first. All of them are valid, because the
// pods do not read a new one at the same time.
func NewKey(cluster string, values func() []string) Key { return Key{cluster, values} }

// secret is the key derived from one value.
type secret []byte

func (k Key) secrets() (all []secret) {
	for _, value := range k.values() {
		mac := hmac.New(sha256.New, []byte(value))
		mac.Write([]byte("entrypoint control 1\n" + k.cluster))
		all = append(all, mac.Sum(nil))
	}
	return all
}

const signatureLength = sha256.Size

// sign returns the signature of parts. It includes the length of each part, so different lists of parts
// have different signatures.
func (k secret) sign(parts ...string) []byte {
	mac := hmac.New(sha256.New, k)
	for _, part := range parts {
		fmt.Fprintf(mac, "%d:%s", len(part), part)
	}
	return mac.Sum(nil)
}

func (k secret) verify(signature []byte, parts ...string) bool {
	return hmac.Equal(signature, k.sign(parts...))
}
