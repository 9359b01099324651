// Package lint checks values against a chart: its schema, its rules, and what
// goes wrong with YAML itself.
package lint

import (
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/values"
	"github.com/helm-valkey/helm-valkey/schema"
)

// Check returns all that is wrong with the values.
func (c *Chart) Check(v *values.Values) ([]finding.Finding, error) {
	found, err := c.check(v)
	if err != nil {
		return nil, err
	}
	found = c.suppress(v, found)
	hideSecrets(v, found)
	return finding.Sort(found), nil
}

func (c *Chart) check(v *values.Values) ([]finding.Finding, error) {
	if v.Broken {
		return problemFindings(v, nil), nil
	}
	violations, err := c.schema.Validate(v.Merged)
	if err != nil {
		return nil, err
	}
	if other := otherChartFinding(v, violations); other != nil {
		return append(other, problemFindings(v, nil)...), nil
	}
	mistyped := append(mistypedPaths(v, violations), variables(v)...)
	merged := repaired(v.Merged, c.Defaults.Values, mistyped[:min(len(mistyped), patience)])
	if violations, err = c.withoutFollowUps(violations, merged, len(mistyped)); err != nil {
		return nil, err
	}
	byRules, err := c.ruleFindings(v, merged, mistyped)
	if err != nil && len(violations) == 0 {
		return nil, err // a rule stumbles over values that the schema allows
	}
	byRules = append(byRules, c.templateFindings(v)...)
	found, err := c.schemaFindings(v, violations, byRules)
	if err != nil {
		return nil, err
	}
	wrong := wrongPaths(violations, byRules)
	found = slices.DeleteFunc(append(found, byRules...), func(f finding.Finding) bool { return strings.Contains(f.Position.Text, variable) })
	found = append(found, problemFindings(v, wrong)...)
	traps, err := c.trapFindings(v, wrong)
	if err != nil {
		return nil, err
	}
	return c.withIndentation(v, violations, append(found, traps...))
}

// variable begins a variable that Flux or a script fills in before Helm reads the values:
// ${SIZE:-8Gi}. What it stands for is not known, and not wrong.
const variable = "${"

// variables are the paths of the values that hold one.
func variables(v *values.Values) []values.Path {
	var paths []values.Path
	v.Walk(func(path values.Path, value any) {
		if text, ok := value.(string); ok && strings.Contains(text, variable) && !strings.Contains(text, "\n") {
			paths = append(paths, slices.Clone(path))
		}
	})
	return paths
}

// wrongPaths are the paths at which the schema or a rule finds something.
func wrongPaths(violations []schema.Violation, byRules []finding.Finding) map[string]bool {
	paths := map[string]bool{}
	for _, violation := range violations {
		paths[values.Path(violation.Path).String()] = true
	}
	for _, f := range byRules {
		paths[f.Path] = true
	}
	return paths
}

// mistypedPaths are the paths of values of a wrong type. A null that the schema
// refuses is none: it takes a key away.
func mistypedPaths(v *values.Values, violations []schema.Violation) []values.Path {
	var paths []values.Path
	for _, violation := range violations {
		if violation.Kind == schema.WrongType && v.Has(violation.Path) {
			paths = append(paths, violation.Path)
		}
	}
	return paths
}

// withoutFollowUps drops the violations of the schema's conditions that are not
// there once the values of a wrong type are put right.
func (c *Chart) withoutFollowUps(violations []schema.Violation, merged map[string]any, mistyped int) ([]schema.Violation, error) {
	if mistyped == 0 || mistyped == len(violations) {
		return violations, nil
	}
	rest, err := c.schema.Validate(merged)
	if err != nil {
		return nil, err
	}
	text := func(v schema.Violation) string { return values.Path(v.Path).String() + " " + v.Message }
	left := map[string]bool{}
	for _, v := range rest {
		left[text(v)] = true
	}
	return slices.DeleteFunc(violations, func(v schema.Violation) bool {
		return (v.Kind == schema.Combined || v.Kind == schema.NotAllowed) && !left[text(v)]
	}), nil
}

// ruleFindings runs every rule. What they say of values of a wrong type is left
// out: that is not what is wrong there.
func (c *Chart) ruleFindings(v *values.Values, merged map[string]any, mistyped []values.Path) ([]finding.Finding, error) {
	wrong := map[string]bool{}
	for _, path := range mistyped {
		wrong[path.String()] = true
	}
	var found []finding.Finding
	s := c.newSettings(merged)
	s.given, s.argoCD = v.Given(), v.ArgoCD
	for _, rule := range slices.Concat(c.rules, warnings) {
		s.found = nil
		rule.check(s)
		shared := map[string]bool{}
		for _, e := range s.found {
			path := c.settingPath(v, e.path)
			if within(wrong, path) || shared[path.String()] { // one finding is enough for all roles
				continue
			}
			shared[path.String()] = len(path) < len(e.path)
			found = append(found, rule.At(v.Value(path), path.String(), e.message, rule.fix))
		}
	}
	return found, s.err
}

// settingPath returns the path at which a role's setting is written. If the role has no value of its
// own, this is the setting for all pods: the same path without the role.
func (c *Chart) settingPath(v *values.Values, path values.Path) values.Path {
	role := len(path) > 1 && slices.Contains(allRoles, path[0])
	if role && !v.Has(path) && c.Defaults.At(path) == nil && v.Has(path[1:]) {
		return path[1:]
	}
	return path
}

// within says whether a value is one of those, or below one.
func within(paths map[string]bool, path values.Path) bool {
	if len(paths) == 0 {
		return false
	}
	for n := len(path); n > 0; n-- {
		if paths[path[:n].String()] {
			return true
		}
	}
	return false
}
