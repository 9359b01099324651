package lint

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"text/template"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// allRoles lists the roles of pods.
var allRoles = []string{"master", "replica", "sentinel", "cluster"}

// settings are the values as rules see them, with what the chart's templates derive from them.
type settings struct {
	chart    *Chart
	values   map[string]any // with the settings for all pods copied into each role
	given    map[string]any // what the user wrote
	lines    []line         // the server's configuration
	roles    []string       // the roles that have pods
	copies   int            // pods with data, without the one that is master
	confirms int            // replicas that confirm each write, with "durability: replicated"
	proxy    bool           // clients reach the master through the write endpoint
	argoCD   bool           // Argo CD renders these values, and overwrites Secrets

	input map[string]any // for the chart's templates
	err   error          // the first error of a template

	found []evidence // findings of the current rule
}

// evidence is a finding on the value at a path.
type evidence struct {
	path    values.Path
	message string
}

// line is a directive in the server's configuration.
type line struct {
	Path      string // of the text that has the line: commonConfiguration
	At        string // the path with the line's number: commonConfiguration[3]
	Directive string
	Values    []string // with their quotes
}

// first returns the first value without its quotes, or "".
func (l line) first() string {
	if len(l.Values) == 0 {
		return ""
	}
	return strings.Trim(l.Values[0], `"'`)
}

// newSettings prepares values for rules, with the chart's templates.
func (c *Chart) newSettings(merged map[string]any) *settings {
	all := maps.Clone(merged)
	s := &settings{chart: c, values: all}
	s.input = map[string]any{"Values": all, "Chart": &c.Metadata, includedKey: map[string]string{}}
	var roles map[string]any
	s.read("valkey.allSettings", &roles)
	maps.Copy(all, roles)
	var configuration struct{ Lines json.RawMessage }
	var forTemplates []any
	s.read("valkey.configurationLines", &configuration)
	s.fail(errors.Join(json.Unmarshal(configuration.Lines, &forTemplates), json.Unmarshal(configuration.Lines, &s.lines)))
	s.input["Configuration"] = forTemplates
	s.roles = strings.Split(s.ask("valkey.roles"), ",")
	s.copies, _ = strconv.Atoi(s.ask("valkey.copies"))
	s.confirms, _ = strconv.Atoi(s.ask("valkey.confirms"))
	s.proxy = s.ask("valkey.routing") == "proxy"
	return s
}

// ask returns the output of one of the chart's templates for the values.
func (s *settings) ask(template string) string {
	var out strings.Builder
	s.fail(s.chart.helpers.ExecuteTemplate(&out, template, s.input))
	return strings.TrimSpace(out.String())
}

// read runs a template that prints JSON, and stores the result in answer.
func (s *settings) read(template string, answer any) {
	s.fail(json.Unmarshal([]byte(s.ask(template)), answer))
}

// fail keeps the first error. Later ones are mostly consequences of it.
func (s *settings) fail(err error) {
	if s.err == nil {
		s.err = err
	}
}

// servers returns the roles whose pods have data.
func (s *settings) servers() []string {
	return slices.DeleteFunc(slices.Clone(s.roles), func(role string) bool { return role == "sentinel" })
}

// hasSentinels reports whether the release has Sentinels.
func (s *settings) hasSentinels() bool { return slices.Contains(s.roles, "sentinel") }

// at returns the value at a path, or nil.
func (s *settings) at(path string) any { return values.Find(s.values, path) }

// has reports whether the value at a path is set, and is not empty, 0 or false.
func (s *settings) has(path string) bool {
	truth, _ := template.IsTrue(s.at(path))
	return truth
}

func (s *settings) text(path string) string    { return values.Text(s.at(path)) }
func (s *settings) number(path string) float64 { return numberOf(s.at(path)) }

// items returns the mappings in the list at a path.
func (s *settings) items(path string) []map[string]any { return items(s.at(path)) }

// items returns the mappings in a list, with nil in the place of other items.
func items(value any) []map[string]any {
	list, _ := value.([]any)
	all := make([]map[string]any, len(list))
	for i, item := range list {
		all[i], _ = item.(map[string]any)
	}
	return all
}

// numberOf returns the number in a value, which may be text. Without a number it returns 0.
func numberOf(value any) float64 {
	number, err := strconv.ParseFloat(values.Text(value), 64)
	if err != nil {
		return 0
	}
	return number
}

// quantity returns the Kubernetes quantity at a path, such as 8Gi or 500m. Without one it returns 0.
func (s *settings) quantity(path string) float64 {
	q, err := resource.ParseQuantity(s.text(path))
	if err != nil {
		return 0
	}
	return q.AsApproximateFloat64()
}

// says adds a finding on the value at a path.
func (s *settings) says(path, format string, args ...any) {
	s.found = append(s.found, evidence{values.ParsePath(path), fmt.Sprintf(format, args...)})
}
