// Package seal encrypts a stream with a passphrase. Decryption fails if the stream was changed, truncated
// or reordered, or if it has another name than when it was encrypted.
//
// The format: a magic, a random salt, then chunks of 64 KiB, the last one shorter, each sealed with
// AES-256-GCM. The key is made from passphrase and salt, and so differs for each stream. The first half of
// the salt is the same for all streams of a process: only that half goes into the slow PBKDF2. The nonce is
// the chunk's number, and whether it is the last (as in "Online Authenticated-Encryption and its
// Nonce-Reuse Misuse-Resistance", and in age). The name is associated data.
package seal

import (
	"bufio"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"sync"
)

const (
	magic      = "helm-valkey 1\n"
	saltLength = 32
	chunk      = 64 << 10
	rounds     = 600_000 // recommended by OWASP for PBKDF2 with SHA-256
)

type sealer struct {
	cipher.AEAD
	name  []byte
	nonce [12]byte
}

// processSalt is the first half of each salt that this process writes.
var processSalt = random(saltLength / 2)

func random(length int) []byte {
	b := make([]byte, length)
	_, _ = rand.Read(b) // never fails
	return b
}

// stretched has the results of PBKDF2 by passphrase and salt. An archive has thousands of streams from one process.
var stretched sync.Map

func stretch(passphrase string, salt []byte) ([]byte, error) {
	once, _ := stretched.LoadOrStore([2]string{passphrase, string(salt)}, sync.OnceValues(func() ([]byte, error) {
		return pbkdf2.Key(sha256.New, passphrase, salt, rounds, 32)
	}))
	return once.(func() ([]byte, error))()
}

func newSealer(passphrase, name string, salt []byte) (*sealer, error) {
	key, err := stretch(passphrase, salt[:saltLength/2])
	if err == nil {
		key, err = hkdf.Key(sha256.New, key, salt[saltLength/2:], magic, 32)
	}
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	aead, err := cipher.NewGCM(block)
	return &sealer{AEAD: aead, name: []byte(name)}, err
}

// next returns the nonce of the next chunk.
func (s *sealer) next(last bool) []byte {
	binary.BigEndian.PutUint64(s.nonce[:], binary.BigEndian.Uint64(s.nonce[:])+1)
	if last {
		s.nonce[len(s.nonce)-1] = 1
	}
	return s.nonce[:]
}

// Writer encrypts a stream. Close has to be called to complete it.
type Writer struct {
	sealer *sealer
	to     io.Writer
	buffer []byte
}

// NewWriter writes the header of an encrypted stream.
func NewWriter(to io.Writer, passphrase, name string) (*Writer, error) {
	salt := slices.Concat(processSalt, random(saltLength/2))
	s, err := newSealer(passphrase, name, salt)
	if err != nil {
		return nil, err
	}
	_, err = to.Write(append([]byte(magic), salt...))
	return &Writer{sealer: s, to: to, buffer: make([]byte, 0, chunk+s.Overhead())}, err
}

func (w *Writer) Write(p []byte) (n int, err error) {
	for len(p) > 0 {
		if len(w.buffer) == chunk {
			if err := w.flush(false); err != nil {
				return n, err
			}
		}
		take := min(len(p), chunk-len(w.buffer))
		w.buffer = append(w.buffer, p[:take]...)
		n, p = n+take, p[take:]
	}
	return n, nil
}

func (w *Writer) flush(last bool) error {
	_, err := w.to.Write(w.sealer.Seal(w.buffer[:0], w.sealer.next(last), w.buffer, w.sealer.name))
	w.buffer = w.buffer[:0]
	return err
}

// Close writes the last chunk.
func (w *Writer) Close() error { return w.flush(true) }

// Encrypted reports whether a stream comes from a Writer. It reads nothing.
func Encrypted(from *bufio.Reader) (bool, error) {
	head, err := from.Peek(len(magic))
	if err == io.EOF {
		err = nil // it is shorter
	}
	return string(head) == magic, err
}

var errSealed = errors.New("it can't be decrypted: the passphrase is another one, or the data is damaged or that of another backup")

type reader struct {
	sealer *sealer
	from   *bufio.Reader
	buffer []byte
	plain  []byte // decrypted, and not read yet
	last   bool
}

// NewReader returns a reader that decrypts a stream.
func NewReader(from *bufio.Reader, passphrase, name string) (io.Reader, error) {
	if encrypted, err := Encrypted(from); err != nil {
		return nil, err
	} else if !encrypted {
		return nil, errors.New("it is not encrypted, or not by this program")
	}
	head := make([]byte, len(magic)+saltLength)
	if _, err := fill(from, head); err != nil {
		return nil, err
	}
	s, err := newSealer(passphrase, name, head[len(magic):])
	if err != nil {
		return nil, err
	}
	return &reader{sealer: s, from: from, buffer: make([]byte, chunk+s.Overhead())}, nil
}

// fill reads until the buffer is full or the stream ends. io.ReadFull reports an early end as io.ErrUnexpectedEOF, which
// is also the error of a broken connection.
func fill(from io.Reader, buffer []byte) (n int, err error) {
	for n < len(buffer) && err == nil {
		var more int
		more, err = from.Read(buffer[n:])
		n += more
	}
	if err == io.EOF {
		err = nil
	}
	return n, err
}

func (r *reader) Read(p []byte) (int, error) {
	for len(r.plain) == 0 {
		if r.last {
			return 0, io.EOF
		}
		n, err := fill(r.from, r.buffer)
		if err == nil {
			_, err = r.from.Peek(1)
		}
		if r.last = err == io.EOF; err != nil && !r.last {
			return 0, err
		}
		if r.plain, err = r.sealer.Open(r.buffer[:0], r.sealer.next(r.last), r.buffer[:n], r.sealer.name); err != nil {
			return 0, errSealed
		}
	}
	n := copy(p, r.plain)
	r.plain = r.plain[n:]
	return n, nil
}
