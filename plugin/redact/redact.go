// Package redact removes secrets from values, Kubernetes objects and logs.
package redact

import (
	"cmp"
	"encoding/base64"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// Hidden stands for what was removed.
const Hidden = "(hidden)"

// minLength is the length from which a secret is also removed from other places. Shorter ones occur in any text.
const minLength = 6

var (
	// secretName matches keys and variables that hold a secret, unless reference says that they only name one.
	secretName = regexp.MustCompile(`(?i)pass|pwd|secret|token|credential|auth$|(api|access|private|license|storage)[-_]?key`)
	reference  = regexp.MustCompile(`^existing|(Name|Keys?Ref|[a-z]Secrets|[pP]asswordKeys?|AccountToken)$|_(FILE|DIR|OVERLAP)$`)

	// The last group of each of these is a secret.
	secretTexts = []*regexp.Regexp{
		regexp.MustCompile(`(?i)((?:requirepass|masterauth|primaryauth|-pass|rename-command)["']?[ \t]+)(.+)`),
		regexp.MustCompile(`(?i)((?:password|passwd|passphrase|secret|token|[-_]key|_auth)["']?(?:=|:[ \t]*)["']?|--[a-z.-]*pass[a-z]* )([^\s"']+)`),
		regexp.MustCompile(`(://[^/\s:]*:)([^/\s]+@)`),
		regexp.MustCompile(`(>>> '\S+ )(.+)`), // the server quotes a directive that it refuses, such as a misspelt requirepass
	}
	// aclPassword matches a password or its hash in the rules of a user.
	aclPassword = regexp.MustCompile(`((?:^|[\s"'])[<>#!])(\S+)`)
	aclLine     = regexp.MustCompile(`(?i)\b(?:set)?user\s.*`)
)

// Redactor remembers the secrets that it has removed, to remove them from all other places too.
type Redactor struct{ known map[string]bool }

// New returns a Redactor that knows no secrets yet.
func New() *Redactor { return &Redactor{known: map[string]bool{}} }

// Tree returns a copy of values or of an object, without secrets.
func (r *Redactor) Tree(tree any) any { return r.walk("", tree) }

func (r *Redactor) walk(key string, tree any) any {
	switch tree := tree.(type) {
	case map[string]any:
		return r.fields(tree)
	case []any:
		items := make([]any, len(tree))
		for i, item := range tree {
			items[i] = r.walk(key, item)
		}
		return items
	case nil, bool:
		return tree
	}
	text := values.Text(tree)
	switch _, isText := tree.(string); {
	case text == "":
		return tree
	case holdsSecret(key):
		r.learn(text)
		return Hidden
	case !isText:
		return tree
	case key == "rules":
		return r.hide(aclPassword, text)
	}
	return r.Text(text)
}

func holdsSecret(name string) bool {
	return secretName.MatchString(name) && !reference.MatchString(name)
}

func (r *Redactor) fields(from map[string]any) map[string]any {
	to := map[string]any{}
	name, _ := from["name"].(string)
	for key, value := range from {
		to[key] = r.walk(key, value)
		switch {
		case from["kind"] == "Secret" && (key == "data" || key == "stringData"):
			to[key] = r.secretData(value, key == "data")
		case key == "value" && name != "" && (holdsSecret(name) || !strings.HasPrefix(name, "ENTRYPOINT_")): // a variable, or a header
			r.walk(name, value)
			to[key] = Hidden
		case key == "command", key == "args", key == "extraDeploy", strings.HasSuffix(key, "/last-applied-configuration"):
			to[key] = Hidden // anything may be in them, in any form
		case strings.HasPrefix(key, "checksum/"):
			to[key] = Hidden // it would confirm a guess
		}
	}
	return to
}

// secretData returns the keys of a Secret.
func (r *Redactor) secretData(data any, encoded bool) map[string]any {
	entries, _ := data.(map[string]any)
	keys := map[string]any{}
	for key, value := range entries {
		keys[key] = Hidden
		if decoded, err := base64.StdEncoding.DecodeString(values.Text(value)); encoded && err == nil {
			value = string(decoded)
		}
		r.walk(key, value)
	}
	return keys
}

// Text removes what looks like a secret from a configuration or a log.
func (r *Redactor) Text(text string) string {
	for _, pattern := range secretTexts {
		text = r.hide(pattern, text)
	}
	return aclLine.ReplaceAllStringFunc(text, func(line string) string { return r.hide(aclPassword, line) })
}

func (r *Redactor) hide(pattern *regexp.Regexp, text string) string {
	return pattern.ReplaceAllStringFunc(text, func(match string) string {
		groups := pattern.FindStringSubmatch(match)
		r.learn(strings.Trim(groups[2], "\"'@ \r"))
		return groups[1] + Hidden
	})
}

func (r *Redactor) learn(secret string) {
	if len(secret) >= minLength && secret != Hidden {
		r.known[secret], r.known[base64.StdEncoding.EncodeToString([]byte(secret))] = true, true
	}
}

// Known removes all secrets that Tree and Text have found, wherever they occur. It is the last step.
func (r *Redactor) Known(text string) string {
	var pairs []string
	// One secret may be the beginning of another.
	for _, secret := range slices.SortedFunc(maps.Keys(r.known), func(a, b string) int { return cmp.Compare(len(b), len(a)) }) {
		pairs = append(pairs, secret, Hidden)
	}
	return strings.NewReplacer(pairs...).Replace(text)
}
