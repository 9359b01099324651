package values

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Section is the part of a file that holds a chart's values: of a Flux HelmRelease, of an
// Argo CD Application, or of the values of an umbrella chart.
type Section struct {
	Chart string // what a manifest says of the chart: its name, its source and its version
	Key   string // of a dependency
	// Global is the umbrella chart's own key global, which Helm passes on to the dependency.
	Global map[string]any
	// ArgoCD says that the manifest is an Application that has all its values here, and ignores no differences.
	ArgoCD bool

	lines       []string // of the file
	first, last int      // the lines with the values, counted from 0; last is behind them
	column      int      // where they begin in the first line, if they stand behind their key
	indent      int
}

// Where manifests have the values of a chart, and what they say of the chart.
var (
	manifest    = regexp.MustCompile(`(?m)^kind: *["']?(HelmRelease|Application)\b`)
	valuePlaces = []string{
		"spec.values", "spec.source.helm.valuesObject", "spec.source.helm.values",
		"spec.sources[0].helm.valuesObject", "spec.sources[0].helm.values", "spec.sources[1].helm.valuesObject", "spec.sources[1].helm.values",
	}
	chartPlaces = []string{
		"spec.chart.spec.chart", "spec.chart.spec.sourceRef.name", "spec.chart.spec.version", "spec.url", "spec.ref.tag",
		"spec.source.chart", "spec.source.repoURL", "spec.source.targetRevision",
		"spec.sources[0].chart", "spec.sources[0].repoURL", "spec.sources[0].targetRevision", "spec.sources[1].chart", "spec.sources[1].repoURL",
	}
	otherSources    = []string{"spec.ignoreDifferences", "spec.source.helm.valueFiles", "spec.sources[0].helm.valueFiles", "spec.sources[1].helm.valueFiles"}
	parameterPlaces = []string{"spec.source.helm.parameters", "spec.sources[0].helm.parameters", "spec.sources[1].helm.parameters"}
)

// ErrNoValues is a manifest whose values are elsewhere.
var ErrNoValues = errors.New("the manifest holds no values of its own: name the file that does")

// FindSection finds the values in a file, and among them those under a key, that of a
// dependency. It returns nil where the file has nothing but the values.
func FindSection(data []byte, key string) (*Section, error) {
	if key == "" && !manifest.Match(data) {
		return nil, nil
	}
	s := &Section{Key: key, lines: strings.Split(string(data), "\n")}
	d := newDocument("", data)
	var all []entry
	for decoder := yaml.NewDecoder(bytes.NewReader(data)); ; {
		var document yaml.Node
		if decoder.Decode(&document) != nil {
			break // what is no YAML is reported where the values are read
		}
		if !manifest.Match(data) {
			all = append(all, entry{value: document.Content[0]})
			continue
		}
		for _, place := range chartPlaces {
			if n := d.lookUp(document.Content[0], place).value; n != nil {
				s.Chart = strings.TrimSpace(s.Chart + " " + n.Value)
			}
		}
		for _, place := range parameterPlaces {
			if e := d.lookUp(document.Content[0], place); e.key != nil && len(e.value.Content) > 0 {
				return nil, fmt.Errorf("line %d: parameters win over the values: write them into helm.valuesObject first", e.key.Line)
			}
		}
		for _, place := range valuePlaces {
			if e := d.lookUp(document.Content[0], place); e.key != nil && (e.value.Kind == yaml.MappingNode || e.value.Style&yaml.LiteralStyle != 0) {
				all = append(all, e)
				s.ArgoCD = place != "spec.values" && !slices.ContainsFunc(otherSources, func(p string) bool { return d.lookUp(document.Content[0], p).key != nil })
				break
			}
		}
	}
	switch {
	case len(all) == 0:
		return nil, ErrNoValues
	case len(all) > 1:
		return nil, errors.New("the file holds the values of several releases: give each a file of its own")
	}
	e := all[0]
	if key != "" {
		if global := d.lookUp(e.value, "global").value; global != nil {
			_ = global.Decode(&s.Global) // Helm passes on only a mapping
		}
		if e = d.lookUp(e.value, key); e.key == nil || e.value.Kind != yaml.MappingNode {
			return nil, fmt.Errorf("there is no mapping %q", key)
		}
	}
	s.cut(e)
	return s, s.resolve(e.value)
}

func (d *Document) lookUp(n *yaml.Node, path string) entry {
	e := entry{value: n}
	for _, step := range ParsePath(path) {
		if e = d.child(e.value, step); e.value == nil {
			return entry{}
		}
	}
	return e
}

// cut finds the lines of the values.
func (s *Section) cut(e entry) {
	s.first, s.last = e.key.Line, e.key.Line
	if e.value.Line == e.key.Line && e.value.Kind == yaml.MappingNode {
		s.first, s.column = e.key.Line-1, e.value.Column-1
	}
	for i := e.key.Line; i < len(s.lines); i++ {
		text := strings.TrimSpace(s.lines[i])
		indent := len(s.lines[i]) - len(strings.TrimLeft(s.lines[i], " "))
		switch {
		case text == "":
		case s.indent == 0 && indent >= e.key.Column:
			s.indent, s.last = indent, i+1
		case s.indent > 0 && indent >= s.indent:
			s.last = i + 1
		case text[0] != '#':
			return
		}
	}
}

// resolve writes out the aliases of what is outside of the values.
func (s *Section) resolve(n *yaml.Node) error {
	for i := len(n.Content) - 1; i >= 0; i-- { // from the end, so that columns stay right
		if err := s.resolve(n.Content[i]); err != nil {
			return err
		}
	}
	if n.Kind != yaml.AliasNode || n.Alias.Line > s.first && n.Alias.Line <= s.last {
		return nil
	}
	var value any
	if err := n.Alias.Decode(&value); err != nil {
		return fmt.Errorf("line %d: %w", n.Line, err)
	}
	text, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("line %d: %w", n.Line, err)
	}
	line := []rune(s.lines[n.Line-1])
	s.lines[n.Line-1] = string(line[:n.Column-1]) + string(text) + string(line[n.Column+len([]rune(n.Value)):])
	return nil
}

// InPlace are the values alone, in the lines and columns that they have in the file.
func (s *Section) InPlace() []byte {
	lines := make([]string, s.first, s.last)
	lines = append(lines, s.lines[s.first:s.last]...)
	if s.column > 0 {
		lines[s.first] = strings.Repeat(" ", s.column) + lines[s.first][s.column:]
	}
	return []byte(strings.Join(lines, "\n") + "\n")
}

// Replace is the file with other values.
func (s *Section) Replace(text []byte) []byte {
	indent := max(s.indent, 2)
	out := append([]string{}, s.lines[:s.first]...)
	if s.column > 0 {
		key := s.lines[s.first]
		indent = len(key) - len(strings.TrimLeft(key, " ")) + 2
		out = append(out, strings.TrimRight(key[:s.column], " "))
	}
	for line := range strings.SplitSeq(strings.TrimSuffix(string(text), "\n"), "\n") {
		if line != "" {
			line = strings.Repeat(" ", indent) + line
		}
		out = append(out, line)
	}
	return []byte(strings.Join(append(out, s.lines[s.last:]...), "\n"))
}
