package migrate

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	helmyaml "sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// labelsOfUsers are where other charts have the labels that users add to pods.
var labelsOfUsers = []string{"commonLabels", "extraLabels", "labels", "podLabels"}

// podLabels are the labels of the other chart's pods with data.
func (c *Chart) podLabels(given map[string]any) manifest.Labels {
	all := manifest.Labels{}
	for key, values := range c.labels {
		all[key] = values
		if name, ok := given["nameOverride"].(string); ok && name != "" && !slices.Contains(values, "*") && isName(key) {
			all[key] = []string{name}
		}
	}
	addLabels(all, given)
	return all
}

// isName reports whether a label has the name of the chart.
func isName(label string) bool { return label == "app.kubernetes.io/name" || label == "app" }

// addLabels adds the labels that users have set for all pods, or for the pods of a role.
func addLabels(l manifest.Labels, given map[string]any) {
	for key, value := range given {
		table, ok := value.(map[string]any)
		switch {
		case !ok:
		case slices.Contains(labelsOfUsers, key):
			for label, value := range table {
				l[label] = append(slices.Clone(l[label]), fmt.Sprint(value))
			}
		case table["podLabels"] != nil:
			addLabels(l, map[string]any{"podLabels": table["podLabels"]})
		}
	}
}

// selectors removes a selector from an anti-affinity or a spread constraint if it selected
// the old release's pods by the labels of its chart. This chart then selects its own pods.
func selectors(in input) result {
	value := cloned(in.value)
	changed := false
	for _, term := range terms(value) {
		if selector := term["labelSelector"]; in.ofChart(selector) && in.labels.SelectedBy(selector) {
			delete(term, "labelSelector")
			changed = true
		}
	}
	switch use := templateUseOf(value); {
	case use == namedTemplate:
		return result{absent: usesTemplates}
	case use == plainTemplate && !changed:
		return result{same: true, todo: notRendered}
	case !changed:
		return result{same: true}
	}
	return result{value: value, note: "The labelSelector named the old pods. Without it, this chart selects its own"}
}

// besideHard adds the anti-affinity that redis-ha has by default to an affinity: here an
// affinity replaces the preset.
func besideHard(in input) result {
	given, ok := in.value.(map[string]any)
	if !ok {
		return mapping(in)
	}
	value := cloned(given).(map[string]any)
	if values.At(value, []string{"podAntiAffinity"}) != nil {
		return selectors(in)
	}
	term := map[string]any{"topologyKey": "kubernetes.io/hostname"}
	if values.Find(in.given, "hardAntiAffinity") == false {
		value["podAntiAffinity"] = map[string]any{"preferredDuringSchedulingIgnoredDuringExecution": []any{map[string]any{"weight": 100, "podAffinityTerm": term}}}
	} else {
		value["podAntiAffinity"] = map[string]any{"requiredDuringSchedulingIgnoredDuringExecution": []any{term}}
	}
	return result{value: value, note: "with the anti-affinity that the chart adds to it"}
}

// ofChart reports whether a selector names a label that the other chart gives its pods.
func (in input) ofChart(selector any) bool {
	text, err := json.Marshal(selector)
	if err != nil {
		return false
	}
	for label := range in.chartLabels {
		if strings.Contains(string(text), `"`+label+`"`) {
			return true
		}
	}
	return false
}

// terms are the parts of an affinity, or of spread constraints, that keep pods apart.
func terms(value any) []map[string]any {
	var all []map[string]any
	add := func(items any, below string) {
		list, _ := items.([]any)
		for _, item := range list {
			term, _ := item.(map[string]any)
			if below != "" {
				term, _ = term[below].(map[string]any)
			}
			if term != nil {
				all = append(all, term)
			}
		}
	}
	add(value, "")
	add(values.At(value, []string{"podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"}), "")
	add(values.At(value, []string{"podAntiAffinity", "preferredDuringSchedulingIgnoredDuringExecution"}), "podAffinityTerm")
	return all
}

// cloned is a copy of a value, with whole numbers as such.
func cloned(value any) any {
	switch value := value.(type) {
	case map[string]any:
		out := map[string]any{}
		for key, inner := range value {
			out[key] = cloned(inner)
		}
		return out
	case []any:
		out := []any{}
		for _, inner := range value {
			out = append(out, cloned(inner))
		}
		return out
	case float64:
		if value == float64(int64(value)) {
			return int(value)
		}
	}
	return value
}

// objects looks for selectors of the old release's pods in the user's own objects: they
// select no pods of this release.
func objects(in input) result {
	own := manifest.Labels{
		"app.kubernetes.io/name":      {"valkey"},
		"app.kubernetes.io/instance":  {anyText}, // this release has another name
		"app.kubernetes.io/component": {"master", "replica"},
	}
	if in.isSharded() {
		own["app.kubernetes.io/component"] = []string{"cluster"}
	}
	addLabels(own, in.given)
	items, _ := in.value.([]any)
	note := ""
	for _, item := range items {
		if text, ok := item.(string); ok {
			item = nil
			if err := helmyaml.Unmarshal(wholeAction.ReplaceAll([]byte(text), []byte(anyText)), &item); err != nil {
				continue // only Helm can read it
			}
		}
		if in.missesPods(item, own) {
			return result{same: true, losses: []loss{{"objects", "a selector has labels that only the old release's pods have"}}}
		}
		if o, _ := item.(map[string]any); !strings.Contains(fmt.Sprint(values.At(o, []string{"metadata", "name"})), anyText) {
			note = "rename these objects: the old release has the same ones, and Helm would refuse to install them"
		}
	}
	return result{same: true, todo: note}
}

// anyText stands for what a template renders.
const anyText = "template"

var wholeAction = regexp.MustCompile(`\{\{[^}]*\}\}`)

// missesPods reports whether an object has a selector of the old release's pods that does
// not select those of this release.
func (in input) missesPods(object any, own manifest.Labels) bool {
	if items, ok := object.([]any); ok {
		return slices.ContainsFunc(items, func(item any) bool { return in.missesPods(item, own) })
	}
	table, _ := object.(map[string]any)
	for key, value := range table {
		if selector, ok := value.(map[string]any); ok && slices.Contains([]string{"selector", "podSelector", "labelSelector"}, key) {
			if selector["matchLabels"] == nil && selector["matchExpressions"] == nil { // that of a Service
				selector = map[string]any{"matchLabels": selector}
			}
			if in.ofChart(selector) && in.labels.SelectedBy(selector) && !own.SelectedBy(selector) {
				return true
			}
		}
		if in.missesPods(value, own) {
			return true
		}
	}
	return false
}

// stay is for one budget of all pods. Here each role or shard has one, and each lets one pod go.
func stay(in input) result {
	away, each, budgets := 2, "role", "set master.pdb and replica.pdb"
	if in.isSharded() {
		pods, replicas := clusterPods(in.chart, in.given)
		away, each, budgets = pods/(replicas+1), "shard", "pdb is for each"
	}
	if n, ok := number(in.value); ok && n <= setups[in.chart](in.given, nil).servers-away {
		return result{off: "as many stay here: one pod of each " + each + " is evicted at a time"}
	}
	return result{absent: "each " + each + " has its own budget here: " + budgets}
}

// apart is for a preset that kept the pods of one role apart. Here it is for all servers.
func apart(in input) result {
	s := setups[in.chart](in.given, nil)
	switch {
	case in.value != "hard" || s.sentinel || s.servers < 2:
		return result{same: true}
	case in.isSharded():
		return result{same: true, note: "it keeps the pods of each shard apart, not those of different shards"}
	}
	return result{same: true, todo: fmt.Sprintf("check that you have %d nodes: this also keeps the master apart from the replicas", s.servers)}
}
