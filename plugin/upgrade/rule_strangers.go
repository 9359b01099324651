package upgrade

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// shared are the settings that pods must have in common. The chart leaves out those that have the default.
var shared = []struct{ name, standard string }{{"ENTRYPOINT_PORT", "6379"}, {"ENTRYPOINT_CONTROL_ADDRESS", ":9122"}, {"ENTRYPOINT_CLUSTER_ID", ""}}

func findStrangers(c change, report *finding.Report) {
	p, ok := c.first(ours.Cluster)
	if !ok {
		p, ok = c.master()
		ok = ok && c.old.copies() > 0
	}
	if !ok || c.old.replicas(p.old) == 0 {
		return // there are no other pods
	}
	var what []string
	for _, s := range shared {
		old, current := cmp.Or(ours.Setting(p.old, s.name), s.standard), cmp.Or(ours.Setting(p.current, s.name), s.standard)
		if old != current {
			what = append(what, fmt.Sprintf("%s %q → %q", s.name, old, current))
		}
	}
	if before, after := keySecret(p.old), keySecret(p.current); before != after {
		what = append(what, fmt.Sprintf("Secret %q → %q", before, after))
	}
	if len(what) == 0 {
		return
	}
	report.On(p.old.ID(), "spec.template",
		strings.Join(what, ", ")+": old and new pods do not know each other", strangersRemedy(c, p))
}

// keySecret is the Secret with the key by which pods know each other.
func keySecret(o manifest.Object) string {
	sources, _ := field(volume(o, "secrets"), "projected", "sources").([]any)
	for _, source := range sources {
		secret, _ := source.(map[string]any)["secret"].(map[string]any)
		if strings.Contains(text(secret["items"]), `"path":"key"`) {
			name, _ := secret["name"].(string)
			return name
		}
	}
	return ""
}

func strangersRemedy(c change, p pair) string {
	if !durable(p.old) {
		return "keep it; the master keeps nothing on disk, so that the data come through only in a second release that they are moved to"
	}
	if p.old.Label(ours.ComponentLabel) == ours.Cluster {
		return "keep it; or stop all pods first, with an upgrade that only sets hibernate to true; the next one may change both"
	}
	first := ""
	if _, ok := c.old.of(ours.Sentinel); ok {
		first = "switch sentinel.enabled off in an upgrade of its own; "
	}
	return "keep it; or, while clients do not write: " + first + scaledDown(c, p) + "then upgrade"
}
