package migrate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/helm-valkey/helm-valkey/plugin/spelling"
	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// migration is the work on one file.
type migration struct {
	chart  *Chart
	source *values.Document
	given  options // the values of all layers
	over   bool    // it lies over another layer, which has the other chart's defaults

	root   *yaml.Node // the result
	layout layout
	want   map[string]any // the values in the result

	above   []string     // comments of each mapping around the current entry, until one of its entries is added
	waiting string       // comments for the next entry that is added
	last    []*yaml.Node // keys of the path of the last entry that was added from the same mapping

	notes   []Note
	restore func(string) string // restores the file's own line breaks
}

func (m *migration) walk(mapping *yaml.Node, from *step, path []string) {
	for _, e := range entriesOf(mapping) {
		here := append(slices.Clone(path), e.key.Value)
		next := from.child(e.key.Value)
		switch {
		case next == nil:
			m.unknown(e, here, from)
		case next.below != nil && e.value.Kind == yaml.MappingNode && len(e.value.Content) > 0:
			m.enter(e, next, here)
		case next.rule != nil:
			m.apply(e, here, next.rule)
		case isOff(values.At(m.source.Values, here)):
			m.keep(e, here, nil, Needless, isEmpty)
		default:
			m.keep(e, here, nil, Unknown, m.chart.Title+" has a mapping here")
		}
	}
}

// enter migrates the entries of a mapping, and the comments around its key.
func (m *migration) enter(e entry, from *step, path []string) {
	last := m.last
	own := lines(m.waiting, e.key.HeadComment, e.key.LineComment, e.value.HeadComment, e.value.LineComment)
	m.above, m.waiting, m.last = append(m.above, own), "", nil
	m.walk(e.value, from, path)
	left := lines(m.above[len(m.above)-1], m.waiting) // comments that still wait for an entry
	m.above, m.waiting = m.above[:len(m.above)-1], ""
	if m.last == nil {
		m.last = last
	}
	m.comment(lines(left, e.value.FootComment, e.key.FootComment))
}

// patience is how many notes there may be for an unknown key to be compared
// with those that there are: a file with more is not for that chart.
const patience = 1000

func (m *migration) unknown(e entry, path []string, at *step) {
	if len(path) == 1 && e.key.Value == condition {
		m.put(path, e, values.At(m.source.Values, path))
		return
	}
	text := m.chart.Title + " has no such key in " + m.chart.Version
	if len(m.notes) < patience {
		if near := spelling.Nearest(e.key.Value, slices.Sorted(maps.Keys(at.below))); len(near) > 0 {
			text += fmt.Sprintf("; did you mean %q?", near[0])
		}
	}
	m.keep(e, path, nil, Unknown, text)
}

// apply does with a value what its rule says.
func (m *migration) apply(e entry, path []string, r *rule) {
	value := values.At(m.source.Values, path)
	r, unread := m.together(path, r)
	if unread != "" {
		m.keep(e, path, r, Needless, unread)
		return
	}
	r = m.inShards(m.withSentinels(r))
	if kind, why := m.reasonToKeep(value, r); kind != Differs {
		m.keep(e, path, r, kind, why)
		return
	}
	if !r.readsTemplates() && templateUseOf(value) == plainTemplate && !renders(r.to[0]) {
		m.todo(e, path, notRendered)
	}
	if r.as == "" && r.words == nil {
		m.todo(e, path, r.todo)
		m.move(e, path, r, nil, r.note)
		return
	}
	m.convert(e, path, value, r)
}

// reasonToKeep says why a value stays as a comment; the kind is Differs if
// there is no reason to.
func (m *migration) reasonToKeep(value any, r *rule) (Kind, string) {
	if r.kind == Absent && isOff(value) {
		return Needless, r.note
	}
	for _, other := range r.needs {
		if !m.given.holds(other) {
			return Needless, "it has no effect without " + strings.TrimSuffix(other, "!=false")
		}
	}
	switch {
	case r.kind != Differs:
		return r.kind, r.note
	case value == nil:
		return Needless, "null: here the default stands"
	case !r.readsTemplates() && templateUseOf(value) == namedTemplate:
		return Absent, usesTemplates
	}
	for _, other := range r.yields {
		if !isOff(value) && m.given.has(other) {
			return Needless, other + " wins over it"
		}
	}
	return Differs, ""
}

// move puts an entry at its new places. If the new value is nil, the entry stays as it is written.
func (m *migration) move(e entry, path []string, r *rule, value any, note string) {
	comments, node := e.key.HeadComment, e.value
	if value == nil {
		value = values.At(m.source.Values, path)
	} else {
		comments, node = commentsOf(e.key, e.value), nodeOf(value)
	}
	to := m.free(r.to, e.key.Value, value)
	if len(to) == 0 {
		m.second(e, path, r, value)
		return
	}
	m.note(Differs, path, note)
	key := &yaml.Node{Kind: yaml.ScalarNode}
	if node == e.value {
		key = e.key
	}
	if key.HeadComment = comments; note != "" {
		key.HeadComment = lines(comments, wrap(note))
	}
	m.put(to[0], entry{key, node}, value)
	last := m.last
	for _, place := range to[1:] {
		m.put(place, entry{scalar(""), resolved(node)}, value)
	}
	m.last = last
}

// free are the places that nothing has been put to; an empty value makes room
// for one that is not. A star among their keys is the entry's own.
func (m *migration) free(places [][]string, key string, value any) [][]string {
	var free [][]string
	for _, p := range places {
		if at := slices.Index(p, "*"); at >= 0 {
			p = slices.Clone(p)
			p[at] = key
		}
		if there := lookUp(m.root, p); there.key != nil && isOff(values.At(m.want, p)) && !isOff(value) {
			old := remove(lookUp(m.root, p[:len(p)-1]).value, there.key.Value)
			m.waiting = lines(m.waiting, old.key.HeadComment, commented(old))
		}
		if !m.taken(p) {
			free = append(free, p)
		}
	}
	return free
}

// taken reports whether there is a value at the path, or one above it that is no mapping.
func (m *migration) taken(path []string) bool {
	e := entry{value: m.root}
	for _, key := range path {
		if e = at(e.value, key); e.key == nil {
			return false
		}
		if e.value.Kind != yaml.MappingNode {
			return true
		}
	}
	return true
}

// second is a value for a place that another one has taken.
func (m *migration) second(e entry, path []string, r *rule, value any) {
	kind := Differs
	if isOff(value) || fmt.Sprint(value) == fmt.Sprint(values.At(m.want, r.to[0])) {
		kind = Needless
	}
	m.keep(e, path, r, kind, dotted(r.to[0])+" is set already")
}

// put adds an entry to the result, with the comments that waited for one. Comments of the mappings
// around it in the source go above the keys that are new in the result.
func (m *migration) put(path []string, e entry, value any) {
	set(m.want, path, value)
	e.key.HeadComment = lines(m.waiting, e.key.HeadComment)
	keys, made := insert(m.root, path, e)
	at := len(keys) - 1
	for i := len(m.above) - 1; i >= 0; i-- {
		at = max(at-1, made)
		keys[at].HeadComment = lines(m.above[i], keys[at].HeadComment)
		m.above[i] = ""
	}
	m.waiting, m.last = "", keys
}

// comment adds a comment below the last entry that was added from the same mapping. If there is none,
// the comment goes above the next entry.
func (m *migration) comment(text string) {
	if m.last == nil {
		m.waiting = lines(m.waiting, text)
		return
	}
	key := m.last[min(len(m.last)-1, len(m.above))] // on the same level as in the source
	key.FootComment = lines(key.FootComment, text)
}

// isEmpty is why an empty value is not carried over.
const isEmpty = "empty"

// keep leaves an entry in its place as a comment. Its rule is nil if there is none.
func (m *migration) keep(e entry, path []string, r *rule, kind Kind, why string) {
	text := dotted(path) + ": " + why
	if loss := m.loss(path, r, kind); loss != "" {
		kind, why = Lost, loss+": "+why
		text = "LOST: " + dotted(path) + ": " + why
	}
	m.note(kind, path, why)
	reason := wrap(text)
	if why == isEmpty {
		reason = "" // an empty value explains itself
	}
	m.comment(lines(e.key.HeadComment, reason, commented(e)))
}

// lineWidth is where comments are wrapped.
const lineWidth = 88

func wrap(text string) string {
	out, width := "#", 1
	for word := range strings.FieldsSeq(text) {
		if width+1+len(word) > lineWidth && width > 1 {
			out, width = out+"\n#", 1
		}
		out, width = out+" "+word, width+1+len(word)
	}
	return out
}

func (m *migration) note(kind Kind, path []string, text string) {
	if text != "" {
		m.notes = append(m.notes, Note{Kind: kind, Path: dotted(path), Line: m.source.Line(path), Text: text})
	}
}

// todo tells the user to act: in the report, and in a comment above the entry.
func (m *migration) todo(e entry, path []string, text string) {
	if text != "" {
		m.note(ToDo, path, text)
		e.key.HeadComment = lines(e.key.HeadComment, wrap("To do: "+text))
	}
}

func dotted(path []string) string { return values.Path(path).String() }
