package settings

import (
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Secret is the content of a mounted file. When it changes, Kubernetes updates the file in running pods, in some of them up
// to two minutes later. So the old content stays valid for a while. The nil Secret is empty.
type Secret struct {
	path    string
	read    func(path string) (string, error)
	overlap time.Duration
	reading sync.Mutex
	valid   atomic.Pointer[[]version] // the latest first
}

type version struct {
	string
	until time.Time // zero: it is the latest
}

// Fixed returns a Secret that never changes.
func Fixed(content string) *Secret {
	s := &Secret{}
	s.valid.Store(&[]version{{string: content}})
	return s
}

// NewSecret returns a Secret with its current content. Reload calls read with path: see ReadSecret.
func NewSecret(content, path string, read func(path string) (string, error), overlap time.Duration) *Secret {
	s := Fixed(content)
	s.path, s.read, s.overlap = path, read, overlap
	return s
}

// Latest returns the latest content; "" if there is none.
func (s *Secret) Latest() string { return s.Values()[0] }

// Values returns all valid contents, the latest first.
func (s *Secret) Values() []string {
	if s == nil {
		return []string{""}
	}
	var all []string
	for i, t := range *s.valid.Load() {
		if i == 0 || time.Now().Before(t.until) {
			all = append(all, t.string)
		}
	}
	return all
}

// Reload reads the file again, and reports whether it has changed. After an error the latest content stays valid.
func (s *Secret) Reload() (changed bool, err error) {
	if s == nil || s.path == "" {
		return false, nil
	}
	s.reading.Lock()
	defer s.reading.Unlock()
	content, err := s.read(s.path)
	if err != nil || content == s.Latest() {
		return false, err
	}
	now := time.Now()
	valid := []version{{string: content}}
	for _, t := range *s.valid.Load() {
		if t.until.IsZero() {
			t.until = now.Add(s.overlap)
		}
		if t.string != content && now.Before(t.until) {
			valid = append(valid, t)
		}
	}
	s.valid.Store(&valid)
	return true, nil
}

// ReadSecret reads a file with one line. Errors never include its content.
func ReadSecret(path string) (string, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	line := strings.TrimRight(string(content), "\r\n")
	switch {
	case line == "":
		return "", fmt.Errorf("%s is empty", path)
	case strings.ContainsAny(line, "\r\n"):
		return "", fmt.Errorf("%s holds more than one line", path)
	}
	return line, nil
}
