package migrate

import (
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// add writes out what the other chart does by default and this one does not. A layer over
// others gets only the lines of a configuration that it replaces.
func (m *migration) add() {
	for _, a := range m.chart.added {
		path := split(a.Key)
		isText := strings.HasSuffix(a.Key, "onfiguration")
		isThere := values.At(m.want, path) != nil
		if !m.applies(a) || m.over && !(isText && isThere) || !isText && (isThere || m.taken(path)) {
			continue
		}
		var value any
		must(a.Value.Decode(&value))
		why := strings.TrimSpace(a.Why)
		note := Note{Kind: Added, Path: a.Key, Text: why}
		if a.ToDo {
			note.Kind = ToDo
		}
		m.notes = append(m.notes, note)
		comment := wrap("Added: " + why)
		if items, ok := value.([]any); ok && isText {
			var text []string
			for _, line := range items {
				text = append(text, fmt.Sprint(line))
			}
			m.configure(path, text, comment)
			continue
		}
		m.put(path, entry{&yaml.Node{Kind: yaml.ScalarNode, HeadComment: comment}, nodeOf(value)}, value)
	}
}

// applies says whether an addition's conditions hold.
func (m *migration) applies(a addition) bool {
	for _, key := range a.Unless {
		if m.given.has(key) {
			return false
		}
	}
	return m.given.allHold(a.If)
}

func (o options) allHold(conditions []string) bool {
	return !slices.ContainsFunc(conditions, func(condition string) bool { return !o.holds(condition) })
}

// holds reads a condition: "key" (is given), "key=value" or "key!=value".
func (o options) holds(condition string) bool {
	key, value, compared := strings.Cut(condition, "=")
	given := o.at(strings.TrimSuffix(key, "!"))
	switch {
	case !compared:
		return !isOff(given)
	case strings.HasSuffix(key, "!"):
		return fmt.Sprint(given) != value
	}
	return fmt.Sprint(given) == value
}
