package migrate

import (
	_ "embed"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

//go:embed protections.yaml
var protectionsFile []byte

// protection is something that protects data, availability or access, such as volumes or a password.
// A migration reports each that is lost.
type protection struct {
	Name  string   `yaml:"name"`
	Loss  string   `yaml:"loss"`  // completes "You would lose:"
	Keys  []string `yaml:"keys"`  // of this chart
	Words []string `yaml:"words"` // in the names of keys that no table knows
}

// allProtections returns all protections, in the order of their file.
var allProtections = sync.OnceValue(func() protections {
	var all protections
	must(yaml.Unmarshal(protectionsFile, &all))
	return all
})

// protections looks for what a value protects.
type protections []*protection

func (all protections) named(name string) *protection {
	for _, p := range all {
		if p.Name == name {
			return p
		}
	}
	return nil
}

// of returns what a key of this chart protects, nil if nothing.
func (all protections) of(path []string) *protection {
	for _, p := range all {
		for _, pattern := range p.Keys {
			if slices.ContainsFunc(spread(pattern), func(key string) bool { return covers(split(key), path) }) {
				return p
			}
		}
	}
	return nil
}

// covers reports whether a path is that key or below it; a star is any key.
func covers(key, path []string) bool {
	if len(path) < len(key) {
		return false
	}
	for i, name := range key {
		if name != "*" && name != path[i] {
			return false
		}
	}
	return true
}

// like returns what a key that no table knows protects, as far as its name tells.
func (all protections) like(path []string) *protection {
	name := strings.ToLower(path[len(path)-1])
	if path[0] == "metrics" || path[0] == "sentinel" {
		return nil // neither holds data
	}
	for _, p := range all {
		if slices.ContainsFunc(p.Words, func(word string) bool { return strings.Contains(name, word) }) {
			return p
		}
	}
	return nil
}

// loss returns the sentence about what is lost with a value that is not carried over,
// empty if it protected nothing or was off.
func (m *migration) loss(path []string, r *rule, kind Kind) string {
	if isOff(values.At(map[string]any(m.given), path)) {
		return ""
	}
	all := m.chart.protections
	switch {
	case kind == Unknown && !m.chart.hasKey(path[len(path)-1]): // one in a wrong place did nothing
		if p := all.like(path); p != nil && !setups[m.chart.Name](m.given, nil).has(p.Name) {
			return p.Loss + ", if the old release read this key"
		}
	case kind == Absent && r.loses != "":
		return all.named(r.loses).Loss
	case kind == Absent:
		for _, to := range r.to {
			if p := all.of(to); p != nil {
				return p.Loss
			}
		}
	}
	return ""
}

// hasKey reports whether the chart has a key of that name anywhere.
func (c *Chart) hasKey(name string) bool {
	found := false
	c.root.walk(nil, func(path []string, _ *rule) { found = found || slices.Contains(path, name) })
	return found
}
