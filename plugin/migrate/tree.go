package migrate

import (
	"bytes"
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// entry is a key of a mapping, and its value.
type entry struct{ key, value *yaml.Node }

func entriesOf(n *yaml.Node) []entry {
	var all []entry
	for i := 0; i+1 < len(n.Content); i += 2 {
		all = append(all, entry{n.Content[i], n.Content[i+1]})
	}
	return all
}

// empty is a comment that stands for an empty line. The YAML library keeps comments, but not empty
// lines.
const empty = "#\u00a0"

var (
	emptyLine = regexp.MustCompile(`(?m)^[ \t]*#\x{a0}$`)                    // the comment for an empty line
	noLine    = regexp.MustCompile(`(?m)^\n`)                                // an empty line
	noBlock   = regexp.MustCompile(` \n| $|\n\n$|[^\n\t -~\x{a0}-\x{ffff}]`) // texts that cannot be a block, and need quotes
)

// readTree reads a file with its comments and empty lines. It replaces aliases and merge keys by the
// values that they stand for.
func readTree(text string) (*yaml.Node, error) {
	var plain, marked yaml.Node
	if err := yaml.Unmarshal([]byte(text), &plain); err != nil {
		return nil, fmt.Errorf("read the file: %w", err)
	}
	if err := yaml.Unmarshal([]byte(markEmptyLines(text, &plain)), &marked); err == nil {
		eachNode(&marked, func(n *yaml.Node) { n.Value = emptyLine.ReplaceAllString(n.Value, "") })
		if reflect.DeepEqual(decoded(&plain), decoded(&marked)) {
			plain = marked
		}
	}
	if len(plain.Content) == 0 || plain.Content[0].Kind != yaml.MappingNode {
		comments := regexp.MustCompile(`(?m)^[ \t]*#.*$`).FindAllString(text, -1)
		return &yaml.Node{Kind: yaml.MappingNode, FootComment: strings.Join(comments, "\n")}, nil
	}
	root := resolved(plain.Content[0])
	root.HeadComment, root.FootComment = lines(plain.HeadComment, root.HeadComment), lines(root.FootComment, plain.FootComment)
	return root, nil
}

func decoded(n *yaml.Node) any {
	var value any
	if err := n.Decode(&value); err != nil {
		return err
	}
	return value
}

func eachNode(n *yaml.Node, visit func(*yaml.Node)) {
	visit(n)
	for _, child := range n.Content {
		eachNode(child, visit)
	}
}

// markEmptyLines puts comments in the place of the empty lines above entries and above their comments.
// Other empty lines are parts of texts, and stay.
func markEmptyLines(text string, n *yaml.Node) string {
	starts := map[int]bool{}
	eachNode(n, func(n *yaml.Node) { starts[n.Line] = true })
	all := strings.Split(text, "\n")
	indent, above := "", false
	for i, line := range slices.Backward(all) {
		words := strings.TrimLeft(line, " \t")
		switch {
		case words == "" && above:
			all[i] = indent + empty
		case words != "":
			indent, above = line[:len(line)-len(words)], starts[i+1] || above && words[0] == '#'
		}
	}
	return strings.Join(all, "\n")
}

// resolved returns a copy of a node, with the values that aliases and merge keys stand for in their place.
// values.Parse has limited how many these are.
func resolved(n *yaml.Node) *yaml.Node {
	plain := *n
	if n.Kind == yaml.AliasNode {
		plain = *resolved(n.Alias)
		plain.HeadComment, plain.LineComment, plain.FootComment = n.HeadComment, n.LineComment, n.FootComment
		return &plain
	}
	plain.Anchor, plain.Content = "", nil
	if n.Kind == yaml.MappingNode {
		plain.Content = pairs(n)
		return &plain
	}
	for _, child := range n.Content {
		plain.Content = append(plain.Content, resolved(child))
	}
	return &plain
}

// pairs returns the keys and values of a mapping, including those from merge keys. If a key occurs
// more than once, the last one wins, even if it comes from a merge key. Helm's YAML library does the same.
func pairs(n *yaml.Node) []*yaml.Node {
	out := &yaml.Node{}
	put := func(e entry) {
		if old := remove(out, e.key.Value); old.key != nil {
			e.key.HeadComment = lines(old.key.HeadComment, e.key.HeadComment)
		}
		out.Content = append(out.Content, e.key, e.value)
	}
	own := map[string]entry{}
	for _, e := range entriesOf(n) {
		if e.key.ShortTag() != "!!merge" {
			e = entry{resolved(e.key), resolved(e.value)}
			if first, twice := own[e.key.Value]; twice {
				e.key.HeadComment = lines("# Helm ignored this, because the key is repeated below:", commented(first), e.key.HeadComment)
			}
			own[e.key.Value] = e
			put(e)
			continue
		}
		sources := resolved(e.value)
		if sources.Kind != yaml.SequenceNode {
			sources = &yaml.Node{Content: []*yaml.Node{sources}}
		}
		for _, source := range slices.Backward(sources.Content) {
			for _, merged := range entriesOf(source) {
				merged.key.Column = 0 // so that layoutOf ignores it: it is from another mapping
				put(merged)
			}
		}
	}
	return out.Content
}

// lines joins texts with line breaks, and leaves out empty ones.
func lines(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), "\n")
}

// at returns the entry of a key in a mapping, without key and value if there is none.
func at(n *yaml.Node, key string) entry {
	if n != nil && n.Kind == yaml.MappingNode {
		for _, e := range entriesOf(n) {
			if e.key.Value == key {
				return e
			}
		}
	}
	return entry{}
}

// lookUp returns the entry at a path, without key and value if there is none.
func lookUp(n *yaml.Node, path []string) entry {
	e := entry{value: n}
	for _, key := range path {
		e = at(e.value, key)
	}
	return e
}

// remove removes a key from a mapping, and returns its entry.
func remove(n *yaml.Node, key string) entry {
	for i, e := range entriesOf(n) {
		if e.key.Value == key {
			n.Content = slices.Delete(n.Content, 2*i, 2*i+2)
			return e
		}
	}
	return entry{}
}

// insert adds an entry at a path, and the mappings above it that are missing. It returns the keys of
// the path: keys[made:] are new.
func insert(n *yaml.Node, path []string, e entry) (keys []*yaml.Node, made int) {
	last := len(path) - 1
	for _, key := range path[:last] {
		next := at(n, key)
		if next.key == nil {
			next = entry{scalar(key), &yaml.Node{Kind: yaml.MappingNode}}
			n.Content = append(n.Content, next.key, next.value)
		} else {
			made++
		}
		keys, n = append(keys, next.key), next.value
		n.Style &^= yaml.FlowStyle
	}
	e.key.Value, e.key.Style = path[last], 0
	n.Content = append(n.Content, e.key, e.value)
	return append(keys, e.key), made
}

func scalar(text string) *yaml.Node { return &yaml.Node{Kind: yaml.ScalarNode, Value: text} }

// nodeOf returns a value as a YAML node.
func nodeOf(value any) *yaml.Node {
	n := &yaml.Node{}
	if err := n.Encode(value); err != nil {
		return scalar(fmt.Sprint(value))
	}
	return n
}

// commentsOf returns all comments of nodes, and of the nodes below them.
func commentsOf(nodes ...*yaml.Node) string {
	var all []string
	for _, n := range nodes {
		eachNode(n, func(n *yaml.Node) { all = append(all, n.HeadComment, n.LineComment, n.FootComment) })
	}
	return lines(all...)
}

// commented returns the text of an entry as a comment.
func commented(e entry) string {
	key := *e.key
	key.HeadComment, key.FootComment = "", ""
	text := writeTree(&yaml.Node{Kind: yaml.MappingNode, Content: []*yaml.Node{&key, e.value}}, layout{})
	var all []string
	for line := range strings.Lines(text) {
		all = append(all, strings.TrimRight("# "+line, " \n"))
	}
	return lines(append(all, e.key.FootComment)...)
}

// layout is how a file is indented.
type layout struct {
	level   int  // spaces for each level; 0 means the default, 2
	compact bool // the items of lists are not indented
}

func layoutOf(root *yaml.Node) layout {
	var l layout
	eachNode(root, func(n *yaml.Node) {
		for _, e := range entriesOf(n) {
			if n.Kind != yaml.MappingNode || e.value.Style&yaml.FlowStyle != 0 || len(e.value.Content) == 0 {
				continue
			}
			first := e.value.Content[0] // the value's own column may be that of an anchor
			switch {
			case e.value.Kind == yaml.SequenceNode:
				l.compact = l.compact || e.value.Column == e.key.Column
			case l.level == 0 && first.Column > e.key.Column:
				l.level = first.Column - e.key.Column
			}
		}
	})
	return l
}

// writeTree returns a mapping as YAML. It removes the empty lines that the YAML library adds, and puts
// back those of the file.
func writeTree(root *yaml.Node, l layout) string {
	if len(root.Content) == 0 {
		return lines(root.HeadComment, root.FootComment) + "\n"
	}
	eachNode(root, func(n *yaml.Node) {
		switch {
		case n.Kind != yaml.ScalarNode || !strings.Contains(n.Value, "\n"):
		case n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) == 0 || noBlock.MatchString(n.Value):
			n.Style = yaml.DoubleQuotedStyle
		default:
			n.Style = yaml.LiteralStyle
			n.Value = strings.ReplaceAll(strings.ReplaceAll(n.Value, "\n\n", "\n"+empty+"\n"), "\n\n", "\n"+empty+"\n")
		}
	})
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(cmp.Or(l.level, 2))
	if l.compact {
		encoder.CompactSeqIndent()
	}
	if err := encoder.Encode(root); err != nil {
		return "" // migration.text then finds that all values are missing
	}
	return emptyLine.ReplaceAllString(noLine.ReplaceAllString(out.String(), ""), "")
}
