package migrate

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	helmyaml "sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// All returns all charts that have a table.
var All = sync.OnceValue(func() []*Chart {
	var all []*Chart
	for _, name := range names {
		c, err := Open(name)
		must(err)
		all = append(all, c)
	}
	return all
})

// condition is the key that switches a dependency on, by convention: an umbrella chart has a line like
// "condition: redis.enabled". Only Helm reads it, not the chart.
const condition = "enabled"

// Guess is what can be said of the chart that values are for.
type Guess struct {
	Charts []*Chart // that know the most of the keys, the likeliest first
	Said   bool     // a manifest says which chart it is
	There  Fit      // of the likeliest chart
	Here   Fit      // of this chart
}

// Fit says how well a chart knows values.
type Fit struct {
	Known   int // values
	Unknown int // keys, each with all that is below it; one at the top counts twice

	marks int // keys that no other vendor's chart has
	core  int // the score without the common keys
}

// common are keys at the top that most charts have, for whatever application. People write them by habit, even
// if their chart ignores them. So they say little about the chart.
var common = []string{
	"affinity", "annotations", "autoscaling", "env", "extraEnvVars", "image", "imagePullSecrets", "ingress", "labels", "livenessProbe",
	"nodeSelector", "persistence", "podAnnotations", "podLabels", "podSecurityContext", "containerSecurityContext", "readinessProbe", "replicaCount", "resources",
	"securityContext", "service", "serviceAccount", "tolerations",
}

// IsGood reports whether enough is known.
func (f Fit) IsGood() bool { return f.core >= 0 || f.marks > 0 && f.score() >= 0 }

// score is greater, the better a chart knows values.
func (f Fit) score() int { return f.Known - f.Unknown }

// IsOurs reports whether the values are for this chart: they have keys that only it has, and few that it hasn't.
func (g Guess) IsOurs() bool {
	return !g.Said && g.Here.Unknown < g.There.Unknown && g.Here.marks > g.Here.Unknown
}

// IsClear reports whether the values are for the likeliest chart.
func (g Guess) IsClear() bool { return g.Said || g.There.IsGood() && !g.IsOurs() }

// GuessChart returns the charts that values may be for. The text said may name the chart. If that is
// certain, because it comes from a manifest, only this chart counts. Otherwise it is the path of the
// file, and decides between charts that know the values about equally well.
func GuessChart(given map[string]any, said string, certain bool) Guess {
	charts := All()
	said = strings.ToLower(said + " " + fmt.Sprint(values.Find(given, "image.repository")))
	if given = maps.Clone(given); given != nil {
		delete(given, condition)
	}
	fits := map[*Chart]Fit{}
	named := map[*Chart]int{} // the length of all words of the chart that are in said
	for _, c := range charts {
		fits[c] = c.root.match(given, c.words[0])
		for _, word := range c.words {
			if strings.Contains(said, word) {
				named[c] += len(word)
			}
		}
	}
	all := slices.Clone(charts)
	if isNamed := func(c *Chart) bool { return named[c] == len(strings.Join(c.words, "")) }; certain && slices.ContainsFunc(all, isNamed) {
		all = slices.DeleteFunc(all, func(c *Chart) bool { return !isNamed(c) })
	} else {
		certain = false
	}
	slices.SortStableFunc(all, func(a, b *Chart) int {
		return cmp.Or(cmp.Compare(fits[b].core, fits[a].core), cmp.Compare(fits[b].score(), fits[a].score()), cmp.Compare(named[b], named[a]))
	})
	best, fit := all[0], fits[all[0]]
	// Some vendors have a chart for Redis and one for Valkey. Files for one may have a few keys of the
	// other: then the name decides.
	for _, c := range all {
		if c.words[0] == best.words[0] && named[c] > named[best] && fits[c].Unknown <= fits[best].Unknown+2 {
			best = c
			break
		}
	}
	all = slices.DeleteFunc(all, func(c *Chart) bool {
		return c == best || fits[c].score() < fits[best].score() || fits[c].core < fits[best].core
	})
	all = slices.Insert(all, 0, best)
	return Guess{all, certain, fit, ownKeys().match(given, "")}
}

// ownKeys returns the keys of this chart.
var ownKeys = sync.OnceValue(func() *step {
	all := maps.Clone(defaults())
	for _, role := range []string{"master", "replica", "sentinel", "cluster"} { // a role may override the settings for all pods
		own, _ := all[role].(map[string]any)
		all[role] = values.Merge(defaults(), own)
	}
	return keysOf(all)
})

// keysOf returns the keys of default values. A mapping that is empty by default may have any keys.
func keysOf(value any) *step {
	table, _ := value.(map[string]any)
	s := &step{}
	for key, inner := range table {
		if s.below == nil {
			s.below = map[string]*step{}
		}
		s.below[key] = keysOf(inner)
	}
	return s
}

// dependency matches a key that may be that of a dependency.
var dependency = regexp.MustCompile(`([\w.-]*(?:redis|valkey)[\w.-]*)["']?:`)

// Dependency returns the key under which an umbrella chart's file has the values for one of the
// charts, or for this one; empty if there is none.
func Dependency(data []byte) string {
	matches := dependency.FindAllSubmatch(data, -1)
	var given map[string]any
	if matches == nil || helmyaml.Unmarshal(data, &given) != nil {
		return ""
	}
	whole := GuessChart(given, "", false)
	best, most := "", 0
	for _, m := range matches {
		key := string(m[1])
		values, ok := given[key].(map[string]any)
		if !ok || len(values) == 0 {
			continue
		}
		g := GuessChart(values, "", false)
		if own := whole.Charts[0].root.child(key); own != nil && whole.There.IsGood() && own.fit(values, 2).Unknown <= g.There.Unknown {
			continue // some charts have such a key themselves
		}
		if whole.There.marks > g.There.marks && whole.There.core > max(g.There.score(), g.Here.score()) {
			continue // a stray key in values for the chart itself
		}
		for _, f := range []Fit{g.There, g.Here} {
			if score := 1 + f.score(); score > most {
				best, most = key, score
			}
		}
	}
	return best
}

// match compares values with the keys of a vendor's chart.
func (s *step) match(given map[string]any, vendor string) Fit {
	telling := maps.Clone(given)
	maps.DeleteFunc(telling, func(key string, _ any) bool { return slices.Contains(common, key) })
	var others []*step
	for _, c := range All() {
		if c.words[0] != vendor {
			others = append(others, c.root)
		}
	}
	f := s.fit(given, 2)
	f.marks, f.core = s.marks(telling, others), s.fit(telling, 2).score()
	return f
}

// marks counts the values that a chart knows, and none of the others.
func (s *step) marks(given map[string]any, others []*step) int {
	n := 0
	for key, value := range given {
		next := s.child(key)
		if next == nil {
			continue
		}
		var known []*step
		for _, other := range others {
			if other.below == nil { // it may have any keys
				known = append(known, other)
			} else if below := other.child(key); below != nil {
				known = append(known, below)
			}
		}
		if table, ok := value.(map[string]any); ok && next.below != nil {
			n += next.marks(table, known)
		} else if len(known) == 0 {
			n++
		}
	}
	return n
}

// fit compares values with the keys of a chart. An unknown key counts as often as given.
func (s *step) fit(given map[string]any, weight int) Fit {
	var f Fit
	for key, value := range given {
		next := s.child(key)
		table, isTable := value.(map[string]any)
		switch {
		case next == nil:
			f.Unknown += weight
		case isTable && len(table) > 0 && next.below != nil:
			below := next.fit(table, 1)
			f.Known, f.Unknown = f.Known+below.Known, f.Unknown+below.Unknown
		default:
			f.Known += count(value)
		}
	}
	return f
}

// count returns how many values there are within a value.
func count(value any) int {
	table, ok := value.(map[string]any)
	if !ok || len(table) == 0 {
		return 1
	}
	n := 0
	for _, inner := range table {
		n += count(inner)
	}
	return n
}
