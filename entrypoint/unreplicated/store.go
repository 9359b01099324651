// Package unreplicated synchronizes what replication does not carry between the pods of a release: scripts, and settings of
// CONFIG SET. Connections of clients survive a failover, so the next master needs what the last one had.
package unreplicated

import (
	"hash/fnv"
	"maps"
	"sync"
	"time"
)

// Limits of what a release keeps. A client that writes a new script for each call doesn't need the earlier ones.
const (
	maxScripts = 1000
	maxBytes   = 8 << 20
	// maxScriptBytes is how many bytes of scripts a message can have. Longer scripts are not kept.
	maxScriptBytes = 128 << 10
	// maxMessages limits an exchange. It is more than all scripts need.
	maxMessages = 2 * maxBytes / maxScriptBytes
	// retryPause is the delay after an exchange that failed.
	retryPause = 100 * time.Millisecond
)

// Store holds the scripts and settings that a pod knows. It is safe for concurrent use.
type Store struct {
	mu       sync.Mutex
	scripts  []string // in the order in which they came
	known    map[uint64]bool
	bytes    int
	settings Settings
	changes  int
	syncing  map[string]bool // the pods with which messages are exchanged now
}

// Settings maps each directive to the value that a client has set.
type Settings map[string]Setting

// Setting is the value of a directive.
type Setting struct {
	Value string `json:"value"`
	// Instead is the line that the user's configuration has for this directive; "": it has none. Once the user changes that
	// line, the setting is dropped.
	Instead string `json:"instead,omitempty"`
	At      int64  `json:"at"` // when it was made, in nanoseconds since 1970
}

// Nothing marks a setting that was dropped: no configuration has such a line.
const Nothing = "\n"

// Message is exchanged between two pods.
type Message struct {
	Known    []uint64 `json:"known"`             // the scripts that the sender has, by their hashes
	Scripts  [][]byte `json:"scripts,omitempty"` // some that the receiver lacks
	Settings Settings `json:"settings,omitempty"`
}

func hash(text string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(text))
	return h.Sum64()
}

// AddScript keeps a script, and reports whether it is new.
func (s *Store) AddScript(text string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	id := hash(text)
	if s.known[id] || len(text) > maxScriptBytes || len(s.scripts) >= maxScripts || s.bytes+len(text) > maxBytes {
		return false
	}
	if s.known == nil {
		s.known = map[uint64]bool{}
	}
	s.known[id] = true
	s.scripts = append(s.scripts, text)
	s.changes++
	s.bytes += len(text)
	return true
}

// Full reports whether new scripts may not be kept.
func (s *Store) Full() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.scripts) >= maxScripts || s.bytes+maxScriptBytes > maxBytes
}

// ScriptsAfter returns all scripts but the first n.
func (s *Store) ScriptsAfter(n int) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.scripts[n:len(s.scripts):len(s.scripts)]
}

// Set keeps settings unless there are later ones, and reports whether any is new.
func (s *Store) Set(settings Settings) (changed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := maps.Clone(s.settings) // others may read the old one
	for name, setting := range settings {
		if setting.At > now[name].At {
			if now == nil {
				now = Settings{}
			}
			now[name], changed = setting, true
		}
	}
	if changed {
		s.settings = now
		s.changes++
	}
	return changed
}

// Sync calls exchange for a pod, and calls it again if something new arrived in the meantime. There is only one exchange with a
// pod at a time.
func (s *Store) Sync(pod string, exchange func(pod string) error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.syncing[pod] {
		return
	}
	if s.syncing == nil {
		s.syncing = map[string]bool{}
	}
	s.syncing[pod] = true
	defer delete(s.syncing, pod)
	for before := -1; before != s.changes; {
		before = s.changes
		s.mu.Unlock()
		err := exchange(pod)
		if err != nil {
			time.Sleep(retryPause)
		}
		s.mu.Lock()
	}
}

// Settings returns the settings. They are never changed.
func (s *Store) Settings() Settings {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.settings
}

// message returns a message for a pod that knows some scripts, with some of those that it lacks.
func (s *Store) message(known []uint64) Message {
	has := make(map[uint64]bool, len(known))
	for _, id := range known {
		has[id] = true
	}
	m, size := Message{Settings: s.Settings()}, 0
	for _, text := range s.ScriptsAfter(0) {
		id := hash(text)
		m.Known = append(m.Known, id)
		if !has[id] && size+len(text) <= maxScriptBytes {
			m.Scripts = append(m.Scripts, []byte(text))
			size += len(text)
		}
	}
	return m
}

func (s *Store) merge(m Message) (changed bool) {
	changed = s.Set(m.Settings)
	for _, text := range m.Scripts {
		changed = s.AddScript(string(text)) || changed
	}
	return changed
}

// Answer merges a message, and returns the answer and whether anything was new.
func (s *Store) Answer(m Message) (answer Message, changed bool) {
	changed = s.merge(m)
	return s.message(m.Known), changed
}

// Exchange synchronizes this pod with another, and reports whether anything was new here.
func (s *Store) Exchange(ask func(Message) (Message, error)) (changed bool, err error) {
	m := Message{Known: s.message(nil).Known, Settings: s.Settings()}
	has := -1 // how many scripts the other pod has
	for range maxMessages {
		answer, err := ask(m)
		if err != nil {
			return changed, err
		}
		merged := s.merge(answer)
		changed = changed || merged
		if m = s.message(answer.Known); !merged && (len(m.Scripts) == 0 || len(answer.Known) == has) {
			break // a pod that is full accepts no more
		}
		has = len(answer.Known)
	}
	return changed, nil
}
