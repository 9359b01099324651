package lint

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/migrate"
	"github.com/helm-valkey/helm-valkey/plugin/spelling"
	"github.com/helm-valkey/helm-valkey/plugin/values"
	"github.com/helm-valkey/helm-valkey/schema"
)

const (
	// suggestions is how many an unknown key gets at most.
	suggestions = 3
	// patience is how many unknown keys get suggestions, and how many values of
	// a wrong type are put right: a file with more is none for this chart.
	patience = 100
)

// suggest finds keys that an unknown key may stand for, the best first: those beside it that
// are spelt nearly so, or what this chart has in place of another chart's key. Its second
// result says why there is no such key.
func (c *Chart) suggest(path values.Path, value any) ([]values.Path, string, error) {
	outline, err := c.outline()
	if err != nil {
		return nil, "", err
	}
	parent, key := path[:len(path)-1], path[len(path)-1]
	var found []values.Path
	names := slices.DeleteFunc(outline.Keys(parent), func(name string) bool { return !lacksWords(key, name) })
	if len(names) == 0 {
		names = spelling.Nearest(key, outline.Keys(parent))
	}
	for _, name := range names {
		if beside := append(slices.Clone(parent), name); fits(outline.Types(beside), value) {
			found = append(found, beside)
		}
	}
	if len(found) > 0 {
		return found[:min(len(found), suggestions)], "", nil
	}
	for _, name := range append([]string{key}, spelling.Nearest(key, migrate.Keys(parent))...) {
		names, why := migrate.Here(append(slices.Clone(parent), name))
		for _, name := range names {
			found = append(found, name)
		}
		if len(found) > 0 || why != "" {
			return found, why, nil
		}
	}
	return nil, "", nil
}

// lacksWords reports whether a key is a name without some of its inner words, as existingSecretKey is for
// existingSecretPasswordKey.
func lacksWords(key, name string) bool {
	for i, letter := range key {
		rest, found := strings.CutPrefix(name, key[:i])
		if i > 0 && unicode.IsUpper(letter) && found && strings.HasSuffix(rest, key[i:]) {
			return true
		}
	}
	return false
}

// withIndentation corrects the findings for keys that are not indented far enough: the line above has a key
// without a value, and the schema knows them below that one. The empty key is no mistake of its own.
func (c *Chart) withIndentation(v *values.Values, violations []schema.Violation, found []finding.Finding) ([]finding.Finding, error) {
	for _, violation := range violations[:min(len(violations), patience)] {
		path := values.Path(violation.Path)
		above := emptyKeyAbove(v, v.Key(path))
		if violation.Kind != schema.UnknownKey || above == nil {
			continue
		}
		outline, err := c.outline()
		if err != nil {
			return nil, err
		}
		at, key, parent := v.Key(path), path[len(path)-1], above[len(above)-1]
		if !slices.Contains(outline.Keys(above), key) {
			continue
		}
		found = slices.DeleteFunc(found, func(f finding.Finding) bool {
			return f.Position == at || f.Position.Name == at.Name && f.Position.Line == at.Line-1
		})
		message := fmt.Sprintf("unknown key %q: it belongs under %s, which is empty", key, parent)
		found = append(found, unknownKey.At(at, path[:len(path)-1].String(), message, "indent "+key+" further than "+parent))
	}
	return found, nil
}

// emptyKeyAbove returns the path of the key in the line before a position, if that key has no value.
func emptyKeyAbove(v *values.Values, at finding.Position) values.Path {
	for _, s := range v.Scalars() {
		if s.Read == nil && s.Written == "" && s.Position.Name == at.Name && s.Position.Line == at.Line-1 {
			return s.Path
		}
	}
	return nil
}

// fits says whether a key takes mappings, if the value is one, and others if it
// is none.
func fits(types []string, value any) bool {
	if len(types) == 0 || value == nil {
		return true
	}
	if _, isMapping := value.(map[string]any); isMapping {
		return slices.Contains(types, "object")
	}
	return types[0] != "object"
}

// didYouMean is what a message says of suggestions, empty if there are none.
func didYouMean(key string, found []values.Path) string {
	var words []string
	for _, path := range found {
		word := `"` + path[len(path)-1] + `"`
		if path[len(path)-1] == key {
			word = path.String()
		}
		if !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	if len(words) == 0 {
		return ""
	}
	return "; did you mean " + either(words) + "?"
}

// either lists words with "or" before the last.
func either(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:len(words)-1], ", ") + " or " + words[len(words)-1]
}
