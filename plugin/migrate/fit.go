package migrate

import (
	"fmt"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// privateNetworks are those that a load balancer without a password is left open to.
var privateNetworks = []any{"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"}

// misfit is a value that worked in the old chart, and doesn't work here or beside the old release.
type misfit struct {
	path  string
	kind  Kind
	why   string
	value any  // takes its place; nil: it is left out
	stays bool // it only gets a comment
}

// misfits looks for them in the values of a release, laid over the chart's.
func misfits(o options) []misfit {
	var found []misfit
	pods := map[string]int{"master": o.count("master.replicaCount", 1), "replica": o.count("replica.replicaCount", 0)}
	roles := []string{"master", "replica"}
	switch {
	case o.is("architecture", "standalone"):
		roles, pods["replica"] = roles[:1], 0
	case o.is("architecture", "cluster"):
		roles, pods = []string{"cluster"}, map[string]int{"cluster": 1 + o.count("cluster.replicasPerShard", 0)}
	}
	if !o.on("auth.enabled", true) && o.has("auth.password") {
		found = append(found, misfit{path: "auth.password", kind: Differs, why: "left out, because auth.enabled is off"})
	}
	for _, role := range append(slices.Clone(roles), "sentinel") {
		service := role + ".service"
		switch open := !o.on("auth.enabled", true) && !o.has(service+".loadBalancerSourceRanges"); {
		case open && o.is(service+".type", "LoadBalancer"):
			found = append(found, misfit{path: service + ".loadBalancerSourceRanges", kind: ToDo, value: privateNetworks, why: "check that your clients are in these networks: without a password, only they may use the load balancer"})
		case open && o.is(service+".type", "NodePort"):
			found = append(found, misfit{path: service + ".type", kind: Lost, why: "access from outside the cluster: a NodePort needs a password. Set auth.enabled to true"})
		}
	}
	for _, role := range roles {
		n, budget := pods[role], role+".pdb."
		if role == "cluster" {
			budget = "pdb."
		}
		stay := fmt.Sprint(o.at(budget + "minAvailable"))
		if least, ok := number(o.at(budget + "minAvailable")); ok && n > 0 && least >= n || stay == "100%" {
			found = append(found, misfit{path: budget + "minAvailable", kind: Differs, why: "left out, because no pod could be evicted, and no node drained"})
		}
		if most := fmt.Sprint(o.at(budget + "maxUnavailable")); most == "0" || most == "0%" {
			found = append(found, misfit{path: budget + "maxUnavailable", kind: Differs, why: "left out, because no pod could be evicted, and no node drained"})
		}
	}
	if copies := pods["master"] + pods["replica"] + pods["cluster"] - 1; o.count("minReplicasToWrite", 0) > copies {
		found = append(found, misfit{path: "minReplicasToWrite", kind: Differs, why: fmt.Sprintf("left out, because there are only %d replicas, so that nobody could write", copies)})
	}
	return found
}

// misplaced are the fields that belong into the other security context. Helm 3 drops them with a warning, and
// kubectl refuses them, even if they are null.
var misplaced = []string{
	"containerSecurityContext.{fsGroup,fsGroupChangePolicy,supplementalGroups,sysctls}",
	"podSecurityContext.{allowPrivilegeEscalation,capabilities,privileged,readOnlyRootFilesystem}",
}

func (m *migration) leaveOutMisplaced() {
	for _, place := range places {
		for _, pattern := range misplaced {
			for _, path := range spread(place + pattern) {
				if lookUp(m.root, split(path)).key != nil {
					m.correct(split(path), misfit{path: path, kind: Differs, why: "left out, because Kubernetes has no such field here"})
				}
			}
		}
	}
}

// fit corrects the results of all layers, so that together they run beside the old release.
func fit(old oldRelease, layers []*migration) {
	for _, m := range layers {
		m.leaveOutMisplaced()
	}
	all := merged(layers)
	for _, f := range slices.Concat(misfits(all), exclusive(all), old.leftovers(all)) {
		path := split(f.path)
		for _, m := range slices.Backward(layers) {
			there := values.At(m.want, path) != nil || f.value != nil && !all.has(f.path) && values.At(m.want, path[:len(path)-1]) != nil
			if !there {
				continue
			}
			if m.correct(path, f); f.value != nil || f.stays {
				break // earlier layers don't count
			}
		}
	}
}

// merged returns the results of all layers over this chart's defaults.
func merged(layers []*migration) options {
	all := defaults()
	for _, m := range layers {
		all = values.Merge(all, m.want)
	}
	return all
}

// correct changes one value of the result.
func (m *migration) correct(path []string, f misfit) {
	m.notes = append(m.notes, Note{Kind: f.kind, Path: f.path, Text: f.why})
	reason := wrap(map[Kind]string{Lost: "LOST: ", ToDo: "To do: "}[f.kind] + f.path + ": " + f.why)
	m.want, _ = cloned(m.want).(map[string]any) // roles share their values
	e := lookUp(m.root, path)
	switch text, isText := f.value.(string); {
	case f.stays:
		e.key.HeadComment = lines(e.key.HeadComment, reason)
	case f.value == nil:
		m.leaveOut(path, reason)
	case e.key == nil:
		m.put(path, entry{&yaml.Node{Kind: yaml.ScalarNode, HeadComment: reason}, nodeOf(f.value)}, f.value)
	case isText:
		e.key.HeadComment, e.value.Value = lines(e.key.HeadComment, reason), text
		set(m.want, path, text)
	default:
		e.key.HeadComment = lines(e.key.HeadComment, reason, commented(e))
		*e.value = *nodeOf(f.value)
		set(m.want, path, f.value)
	}
}

// leaveOut turns a value into a comment, with the mappings around it that have nothing else.
func (m *migration) leaveOut(path []string, reason string) {
	for len(path) > 1 && len(lookUp(m.root, path[:len(path)-1]).value.Content) == 2 {
		path = path[:len(path)-1]
	}
	above, key := path[:len(path)-1], path[len(path)-1]
	parent := lookUp(m.root, above).value
	i := slices.IndexFunc(entriesOf(parent), func(e entry) bool { return e.key.Value == key })
	e := remove(parent, key)
	table, _ := values.At(m.want, above).(map[string]any)
	delete(table, key)
	text := lines(e.key.HeadComment, reason, commented(e))
	for n := range len(path) {
		lookUp(m.root, path[:n]).value.Style &^= yaml.FlowStyle // it has no room for comments
	}
	switch rest := entriesOf(parent); {
	case i < len(rest):
		rest[i].key.HeadComment = lines(text, rest[i].key.HeadComment)
	case i > 0:
		rest[i-1].key.FootComment = lines(rest[i-1].key.FootComment, text)
	default:
		parent.FootComment = lines(text, parent.FootComment)
	}
}
