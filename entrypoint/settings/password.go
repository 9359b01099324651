package settings

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"sync"
	"time"
)

// Password is the password of the default user. The pods of a release tell each other which passwords are valid. So a
// client can use a new one before this pod has read it, and an old one after this pod has restarted. The nil Password means
// that clients need none.
type Password struct {
	*Secret
	mu      sync.Mutex
	known   Validities
	changed time.Time     // when known or this pod's file last changed
	readAt  time.Time     // when this pod first read its password
	learned chan struct{} // see Learned
}

// Validities are passwords by their hashes.
type Validities map[string]Validity

// Validity says since when a password is the latest, or until when it is valid.
type Validity struct {
	At    time.Time `json:"at,omitzero"`    // when that was decided; zero: before the pod started
	Until time.Time `json:"until,omitzero"` // zero: it is the latest
	Read  time.Time `json:"read,omitzero"`  // when a pod last found it in its file
}

func (v Validity) valid() bool { return v.Until.IsZero() || time.Now().Before(v.Until) }

const (
	// settleTime is longer than any pod needs to read a change.
	settleTime = 3 * time.Minute
	// maxKnown is how many passwords a pod remembers, including expired ones. Otherwise a pod that was away for long could
	// make an expired one valid again.
	maxKnown = 50
)

// NewPassword returns the Password in a Secret.
func NewPassword(s *Secret) *Password {
	now := time.Now()
	return &Password{Secret: s, changed: now, readAt: now, known: Validities{Hash(s.Latest()): {Read: now}}, learned: make(chan struct{}, 1)}
}

// Values returns the passwords that this pod has read, the latest first.
func (p *Password) Values() []string {
	if p == nil {
		return []string{""}
	}
	return p.Secret.Values()
}

// Latest returns the latest password; "" if there is none.
func (p *Password) Latest() string { return p.Values()[0] }

// Overlap returns how long a password stays valid after it was replaced.
func (p *Password) Overlap() time.Duration { return p.overlap }

// EndsAtOnce reports whether a password is invalid as soon as it was replaced.
func (p *Password) EndsAtOnce() bool { return p != nil && p.overlap == 0 }

// Hash returns the hash by which a server knows a password.
func Hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

// Hashes returns the hashes of the passwords that clients may use.
func (p *Password) Hashes() (valid []string) {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for hash, v := range p.known {
		if v.valid() {
			valid = append(valid, hash)
		}
	}
	slices.Sort(valid)
	return valid
}

// Known returns all known passwords, for the other pods.
func (p *Password) Known() Validities {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.known)
}

// Since returns when the latest password became valid; zero if no other one is valid.
func (p *Password) Since() time.Time {
	if len(p.Hashes()) < 2 {
		return time.Time{}
	}
	return p.Known().decided()
}

// decided returns when the last decision was made.
func (k Validities) decided() (at time.Time) {
	for _, v := range k {
		if v.At.After(at) {
			at = v.At
		}
	}
	return at
}

// oldest returns the password that was decided on first.
func (k Validities) oldest() (oldest string) {
	for hash, v := range k {
		if oldest == "" || v.At.Before(k[oldest].At) {
			oldest = hash
		}
	}
	return oldest
}

func (k Validities) trim() {
	for len(k) > maxKnown {
		delete(k, k.oldest())
	}
}

// Learned returns a channel for one reader, which gets a value when this pod has learned something from another one.
func (p *Password) Learned() <-chan struct{} {
	if p == nil {
		return nil
	}
	return p.learned
}

// Learn merges what another pod knows. The later decision on a password wins.
func (p *Password) Learn(other Validities) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	changed := false
	for hash, v := range other {
		own, known := p.known[hash]
		if !known && (len(p.known) < maxKnown || v.At.After(p.known[p.known.oldest()].At)) || known && v.At.After(own.At) {
			if own.Read.After(v.Read) {
				v.Read = own.Read
			}
			p.known[hash], changed = v, true
		} else if known && v.Read.After(own.Read) {
			own.Read = v.Read
			p.known[hash] = own
		}
	}
	p.known.trim()
	if changed {
		p.changed = time.Now()
		select {
		case p.learned <- struct{}{}:
		default:
		}
	}
}

// Restore restores what this pod knew before it was restarted. The password may have changed since.
func (p *Password) Restore(before Validities) {
	p.Learn(before)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.replace(time.Time{}) // other pods know better when that was
}

// Reload reads the file again, and reports whether the password has changed.
func (p *Password) Reload() (changed bool, err error) {
	if p == nil {
		return false, nil
	}
	changed, err = p.Secret.Reload()
	p.mu.Lock()
	defer p.mu.Unlock()
	mine := Hash(p.Latest())
	own, known := p.known[mine]
	settled := time.Since(p.changed) > settleTime
	if changed {
		p.readAt, p.changed = time.Now(), time.Now()
		own.Read = p.readAt
		p.known[mine] = own
	}
	if changed && !known || settled && (changed || p.shouldBeLatest(mine)) {
		p.replace(time.Now())
	}
	return changed, err
}

// shouldBeLatest reports whether this pod's password should be the latest and is not yet, because no pod saw it change, or
// because it was the latest before. The file that was read last wins: another one may be outdated, or from a Secret that
// the release no longer uses.
func (p *Password) shouldBeLatest(mine string) bool {
	ended := !p.known[mine].Until.IsZero()
	for hash, v := range p.known {
		if hash == mine || !v.Until.IsZero() {
			continue
		}
		if v.Read.After(p.readAt) {
			return false
		}
		ended = true // another password counts as the latest
	}
	return ended && p.readAt.Add(settleTime).After(p.known.decided()) // clocks differ
}

// replace makes this pod's password the latest, and ends the others after the overlap. If it is the latest already, nothing
// changes.
func (p *Password) replace(at time.Time) {
	if last := p.known.decided(); !at.After(last) { // clocks differ
		at = last.Add(1)
	}
	latest, changed := Hash(p.Latest()), false
	for hash, v := range p.known {
		if hash != latest && v.Until.IsZero() {
			p.known[hash], changed = Validity{At: at, Until: time.Now().Add(p.overlap), Read: v.Read}, true
		}
	}
	if changed || !p.known[latest].Until.IsZero() {
		p.known[latest] = Validity{At: at, Read: p.readAt}
	}
	p.known.trim()
}
