package migrate

import (
	"slices"
	"strings"
)

// together says when another chart makes all servers by the values of one role, and does
// not read those of the other.
type together struct {
	If     []string `yaml:"if"`     // only where all of these hold
	Role   string   `yaml:"role"`   // whose values are for all servers then
	Unread string   `yaml:"unread"` // the other role, whose values are not read
	Each   []string `yaml:"each"`   // keys that are read for each role by itself all the same
	Never  []string `yaml:"never"`  // keys that are not read for either role
	Once   []string `yaml:"once"`   // keys that are for the role only: they count pods
}

// renamed is the same for a chart with other names.
func (t together) renamed(names *strings.Replacer) *together {
	return &together{
		If: renamed(t.If, names), Role: names.Replace(t.Role), Unread: names.Replace(t.Unread),
		Each: t.Each, Never: t.Never, Once: t.Once,
	}
}

// placement are the keys that say where pods run.
var placement = []string{"affinity", "nodeSelector", "podAntiAffinityPreset", "priorityClassName", "schedulerName", "tolerations", "topologySpreadConstraints"}

// together returns the rule of a value, changed where one role's values are for all
// servers; or why the value had no effect.
func (m *migration) together(path []string, r *rule) (*rule, string) {
	t := m.chart.together
	if t == nil || len(path) < 2 || !m.given.allHold(t.If) {
		return r, ""
	}
	below := dotted(path[1:])
	under := func(keys []string) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return covers(split(key), split(below)) })
	}
	switch {
	case path[0] != t.Role && path[0] != t.Unread, under(t.Each):
		return r, ""
	case path[0] == t.Unread, under(t.Never):
		return r, m.chart.Title + " does not read it with Sentinel: all servers have the values of " + t.Role
	case under(t.Once) || r.kind != Differs:
		return r, ""
	}
	twin := m.chart.root.at(append([]string{t.Unread}, path[1:]...))
	if twin == nil || twin.rule == nil || twin.rule.kind != Differs {
		return r, ""
	}
	both := *r
	both.to = slices.Concat(r.to, twin.rule.to)
	return &both, ""
}

// withSentinels adds the Sentinels to a rule for where pods run: they ran in the servers' pods.
func (m *migration) withSentinels(r *rule) *rule {
	if r.kind != Differs || len(r.to[0]) != 2 || r.to[0][0] == "sentinel" || !slices.Contains(placement, r.to[0][1]) || !setups[m.chart.Name](m.given, nil).sentinel {
		return r
	}
	place := []string{"sentinel", r.to[0][1]}
	if slices.ContainsFunc(r.to, func(to []string) bool { return slices.Equal(to, place) }) {
		return r
	}
	all := *r
	all.to = append(slices.Clone(r.to), place)
	return &all
}
