package migrate

import (
	"embed"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

//go:embed tables/*.yaml
var tables embed.FS

// names are the charts that there are tables for, the likeliest first.
var names = []string{"bitnami-redis", "bitnami-redis-13", "bitnami-valkey", "cloudpirates-redis", "cloudpirates", "redis-ha", "valkey-helm-0", "valkey-helm", "bitnami-redis-cluster", "bitnami-valkey-cluster"}

// Names are the charts that values can be migrated from.
func Names() []string { return slices.Clone(names) }

// Chart is another chart, and what becomes of its values.
type Chart struct {
	Name    string // as in --from
	Title   string // as its users know it
	Version string // the one that the table was made from
	Source  string // where that can be read
	Release string // the name of the old release, if the user gave it

	words       []string // that what is said of the chart has in it
	root        *step
	added       []addition
	makes       makes
	before      map[int]map[string]any // other defaults, by the major version that ended them
	together    *together
	labels      map[string][]string // of the pods with data; a star is any value
	protections protections
	owned       map[string]string // directives that this chart sets itself, and why
}

// base is another table that holds for a chart, too, but for what its own table says.
type base struct {
	Table   string            `yaml:"table"`
	Names   map[string]string `yaml:"names"`   // words in its keys that are others here
	Without []string          `yaml:"without"` // its keys, and additions to this chart, that do not hold
}

// tableFile is the form of a table.
type tableFile struct {
	Title    string                 `yaml:"title"`
	Version  string                 `yaml:"version"`
	Source   string                 `yaml:"source"`
	Words    []string               `yaml:"words"` // that what is said of the chart has in it
	Makes    *makes                 `yaml:"makes"`
	Before   map[int]map[string]any `yaml:"before"`
	Labels   map[string][]string    `yaml:"labels"`
	Together *together              `yaml:"together"`
	Base     *base                  `yaml:"base"`
	Same     []string               `yaml:"same"`
	Moved    yaml.Node              `yaml:"moved"`
	Absent   []group                `yaml:"absent"`
	Needless []group                `yaml:"needless"`
	Added    []addition             `yaml:"added"`
}

// group is a number of keys that share a reason.
type group struct {
	Why   string   `yaml:"why"`
	Loses string   `yaml:"loses"` // the protection that goes with them
	Needs []string `yaml:"needs"` // other keys without which they have no effect
	Keys  []string `yaml:"keys"`
}

// addition is a default of the other chart that is written out.
type addition struct {
	Key    string    `yaml:"key"`
	Value  yaml.Node `yaml:"value"`
	Unless []string  `yaml:"unless"` // not where one of these was given
	If     []string  `yaml:"if"`     // only where all of these hold
	Why    string    `yaml:"why"`
	ToDo   bool      `yaml:"todo"` // the user has to check it
}

// rule says what becomes of a value.
type rule struct {
	kind   Kind
	to     [][]string
	as     string         // name of a conversion; empty: the value stays as it is
	words  map[string]any // for values that have other words here
	note   string
	todo   string
	yields []string // other values of the same chart that win over this one
	needs  []string // others without which this has no effect
	loses  string   // the protection that goes with a value without a counterpart
	table  string   // title of the table that says so
}

// step is a node in the tree of a chart's keys.
type step struct {
	rule  *rule
	below map[string]*step
}

// must panics if a file that is embedded in the program is invalid.
func must(err error) {
	if err != nil {
		panic(err)
	}
}

// Open reads the table of a chart.
func Open(name string) (*Chart, error) {
	if !slices.Contains(names, name) {
		return nil, fmt.Errorf("unknown chart %q: it is %s", name, strings.Join(names, ", "))
	}
	c := &Chart{Name: name, root: &step{}, protections: allProtections(), owned: ownedDirectives()}
	c.read(name, strings.NewReplacer())
	return c, nil
}

// read adds a table to the chart, after the one that it is based on. There, words of keys are
// replaced by those of the chart.
func (c *Chart) read(name string, names *strings.Replacer) {
	data, err := tables.ReadFile("tables/" + name + ".yaml")
	must(err)
	var file tableFile
	must(yaml.Unmarshal(data, &file))
	if file.Base != nil {
		var words []string
		for there, here := range file.Base.Names {
			words = append(words, there, here)
		}
		c.read(file.Base.Table, strings.NewReplacer(words...))
		for _, key := range file.Base.Without {
			c.root.remove(split(key))
			c.added = slices.DeleteFunc(c.added, func(a addition) bool { return a.Key == key })
		}
	}
	c.Title, c.Version, c.Source = file.Title, file.Version, file.Source
	c.words, c.before = file.Words, file.Before
	if file.Makes != nil {
		c.makes = file.Makes.renamed(names)
	}
	if file.Together != nil {
		c.together = file.Together.renamed(names)
	}
	if file.Labels != nil {
		c.labels = map[string][]string{}
		for key, values := range file.Labels {
			c.labels[key] = renamed(values, names)
		}
	}
	c.fill(&file, names)
}

func renamed(keys []string, names *strings.Replacer) []string {
	all := slices.Clone(keys)
	for i, key := range all {
		all[i] = names.Replace(key)
	}
	return all
}

func (c *Chart) fill(file *tableFile, names *strings.Replacer) {
	for _, pattern := range file.Same {
		c.move(pattern, move{}, names)
	}
	for i := 0; i+1 < len(file.Moved.Content); i += 2 {
		pattern, to := file.Moved.Content[i].Value, file.Moved.Content[i+1]
		m := move{To: []string{to.Value}}
		if to.Kind == yaml.MappingNode {
			m = move{}
			must(to.Decode(&m))
		}
		c.move(pattern, m, names)
	}
	for _, a := range file.Added {
		a.If, a.Unless = renamed(a.If, names), renamed(a.Unless, names)
		a.Value.Value = names.Replace(a.Value.Value)
		c.added = append(c.added, a)
	}
	c.fillGroups(file.Absent, Absent, names)
	c.fillGroups(file.Needless, Needless, names)
}

func (c *Chart) fillGroups(groups []group, kind Kind, names *strings.Replacer) {
	for _, g := range groups {
		for _, pattern := range g.Keys {
			for _, path := range spread(pattern) {
				c.put(names.Replace(path), rule{kind: kind, note: strings.TrimSpace(g.Why), needs: renamed(g.Needs, names), loses: g.Loses})
			}
		}
	}
}

// move is a line under "moved": the new key, or more about it.
type move struct {
	To     []string       `yaml:"to"` // none: the same key
	As     string         `yaml:"as"`
	Words  map[string]any `yaml:"words"` // the value here for each value there
	Note   string         `yaml:"note"`  // for a comment
	ToDo   string         `yaml:"todo"`  // for a comment and the report
	Yields []string       `yaml:"yields"`
	Needs  []string       `yaml:"needs"`
	Loses  string         `yaml:"loses"` // the protection that goes where there is no counterpart
}

// move adds a rule for each path that a pattern stands for.
func (c *Chart) move(pattern string, m move, names *strings.Replacer) {
	if len(m.To) == 0 {
		m.To = []string{pattern}
	}
	for at, path := range spread(pattern) {
		r := rule{kind: Differs, as: m.As, words: m.Words, note: strings.TrimSpace(m.Note), todo: m.ToDo, yields: renamed(m.Yields, names), needs: renamed(m.Needs, names), loses: m.Loses}
		for _, to := range m.To {
			all := spread(to)
			r.to = append(r.to, split(all[min(at, len(all)-1)]))
		}
		c.put(names.Replace(path), r)
	}
}

// put adds the rule for a path. It replaces the rule of the table that this one is based on.
func (c *Chart) put(path string, r rule) {
	s := c.root
	for _, key := range split(path) {
		if s.below == nil {
			s.below = map[string]*step{}
		}
		if s.below[key] == nil {
			s.below[key] = &step{}
		}
		s = s.below[key]
	}
	r.table = c.Title
	if s.rule != nil && s.rule.table == r.table {
		panic(path + " is there twice in the table of " + c.Title)
	}
	if r.loses != "" && c.protections.named(r.loses) == nil {
		panic(path + " loses what is no protection: " + r.loses)
	}
	if name, _, _ := strings.Cut(r.as, " "); name != "" && conversions[name] == nil {
		panic(path + " has an unknown conversion: " + name)
	}
	s.rule = &r
}

// remove takes a key away, with all that is below it.
func (s *step) remove(path []string) {
	if parent := s.at(path[:len(path)-1]); parent != nil {
		delete(parent.below, path[len(path)-1])
	}
}

func split(path string) []string { return values.ParsePath(path) }

// spread writes out the alternatives between braces: a.{b,c} is a.b and a.c.
func spread(pattern string) []string {
	open := strings.Index(pattern, "{")
	if open < 0 {
		return []string{pattern}
	}
	inner, rest, _ := strings.Cut(pattern[open+1:], "}")
	var all []string
	for _, alternative := range strings.Split(inner, ",") {
		for _, tail := range spread(rest) {
			all = append(all, pattern[:open]+strings.TrimSpace(alternative)+tail)
		}
	}
	return all
}
