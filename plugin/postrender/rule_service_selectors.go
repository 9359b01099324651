package postrender

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// podLabel has the pod's own name. Kubernetes sets it on the pods of a StatefulSet.
const podLabel = "statefulset.kubernetes.io/pod-name"

const (
	fixSelector = "give the Service's selector and the pods' labels the same values again"
	fixRouting  = "leave the target port to master.service.routing in the values, from which the pods' settings come too"
)

func findSelectors(r release, report *finding.Report) {
	if len(r.of("StatefulSet")) == 0 {
		return // it is only a part of a release, without the pods
	}
	pods := r.pods()
	for _, service := range r.of("Service") {
		if service.Text("spec", "type") == "ExternalName" {
			continue
		}
		selected := selectedBy(service, pods)
		if len(selected) == 0 {
			report.On(service.ID(), "spec.selector", "selects no pod of this release", fixSelector)
			continue
		}
		deadPorts(service, selected, report)
		if service.Text("spec", "selector", podLabel) == "" { // of a single pod, clients want the server itself
			wrongRoles(service, selected, pods, report)
			wrongPorts(service, selected, report)
		}
	}
}

func selectedBy(service manifest.Object, pods []podSet) []podSet {
	if len(service.Texts("spec", "selector")) == 0 {
		return nil
	}
	var selected []podSet
	for _, p := range pods {
		if p.owner.Namespace() == service.Namespace() && p.isBehind(service) {
			selected = append(selected, p)
		}
	}
	return selected
}

// isBehind reports whether a Service selects the pods.
func (p podSet) isBehind(service manifest.Object) bool {
	pairs, _ := service.Value("spec", "selector")
	labels := p.labels
	if name := service.Text("spec", "selector", podLabel); strings.HasPrefix(name, p.owner.Name()+"-") {
		labels = maps.Clone(labels)
		labels[podLabel] = []string{name}
	}
	return labels.SelectedBy(map[string]any{"matchLabels": pairs})
}

// servedBy returns the roles whose pods a Service is for; none: it may select
// all that it likes. The write endpoint is at all pods with data, and several masters
// without other replicas are replicas, all but one.
func servedBy(service manifest.Object, selected, pods []podSet) []string {
	role := component(service)
	switch {
	case role != ours.Master && role != ours.Replica && role != ours.Sentinel && role != ours.Cluster:
		return nil
	case role == ours.Cluster, number(pods, ours.Cluster) > 0 && number(pods, ours.Master) == 0:
		return []string{ours.Cluster}
	case writes(service) && slices.ContainsFunc(selected, func(p podSet) bool { return p.targeted(service, proxyPort) }):
		return []string{ours.Master, ours.Replica}
	case reads(service) && number(pods, ours.Replica) == 0 && number(pods, ours.Master) > 1:
		return []string{ours.Master}
	}
	return []string{role}
}

// number is how many pods of a role there are.
func number(pods []podSet, role string) int {
	n := 0
	for _, p := range pods {
		if p.serves(role) {
			n += p.count
		}
	}
	return n
}

// reads says whether clients read through the Service.
func reads(service manifest.Object) bool {
	return component(service) == ours.Replica && service.Text("spec", "clusterIP") != "None"
}

// writes says whether clients write through the Service. The headless one of
// the same role gives pods their names.
func writes(service manifest.Object) bool {
	return component(service) == ours.Master && service.Text("spec", "clusterIP") != "None"
}

// wrongRoles finds what the Services of a role select of other pods, and what
// they miss of their own.
func wrongRoles(service manifest.Object, selected, pods []podSet, report *finding.Report) {
	roles := servedBy(service, selected, pods)
	if roles == nil {
		return
	}
	of := func(p podSet) bool { return slices.ContainsFunc(roles, p.serves) }
	for _, p := range selected {
		if !of(p) {
			report.On(service.ID(), "spec.selector",
				fmt.Sprintf("selects the pods of %s %s too: this Service is for the %s only", p.owner.Kind(), p.owner.Name(), strings.Join(roles, " and the ")), fixSelector)
		}
	}
	for _, p := range pods {
		if of(p) && !p.isBehind(service) {
			report.On(service.ID(), "spec.selector",
				fmt.Sprintf("does not select the pods of %s %s", p.owner.Kind(), p.owner.Name()), fixSelector)
		}
	}
}

// wrongPorts finds Services that lead to the wrong one of a pod's two ports for
// clients: the server's and the write endpoint's.
func wrongPorts(service manifest.Object, selected []podSet, report *finding.Report) {
	const field = "spec.ports"
	for _, p := range selected {
		moves := ours.Setting(p.owner, ours.ProxyVariable) != ""
		switch {
		case !p.serves(ours.Master) && !p.serves(ours.Replica) && !p.serves(ours.Cluster):
		case reads(service) && p.targeted(service, proxyPort):
			report.On(service.ID(), field,
				fmt.Sprintf("leads to the write endpoint of the pods of StatefulSet %s, which forwards to the master: this Service is for reading from replicas", p.owner.Name()), fmt.Sprintf("let its targetPort be %q", serverPort))
		case writes(service) && moves && p.targeted(service, serverPort):
			report.On(service.ID(), field,
				fmt.Sprintf("leads past the write endpoint to the server of the pods of StatefulSet %s, which is not always the master (%s)", p.owner.Name(), ours.ProxyVariable), fixRouting)
		case writes(service) && !moves && p.targeted(service, proxyPort):
			report.On(service.ID(), field,
				fmt.Sprintf("leads to a write endpoint that the pods of StatefulSet %s do not have (no %s)", p.owner.Name(), ours.ProxyVariable), fixRouting)
		}
	}
}

// deadPorts finds named target ports that no container of the selected pods
// has.
func deadPorts(service manifest.Object, selected []podSet, report *finding.Report) {
	names := map[string]bool{}
	for _, p := range selected {
		for _, c := range append(p.spec.Parts("containers"), p.spec.Parts("initContainers")...) {
			for _, port := range c.Parts("ports") {
				names[port.Text("name")] = true
			}
		}
	}
	for i, port := range service.Parts("spec", "ports") {
		target, _ := port.Value("targetPort")
		if name, isName := target.(string); isName && name != "" && !names[name] {
			report.On(service.ID(), fmt.Sprintf("spec.ports[%d].targetPort", i),
				fmt.Sprintf("no container of the pods that it selects has a port named %q", name),
				"name a port of the pods")
		}
	}
}
