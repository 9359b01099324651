package migrate

import (
	"fmt"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// privateNetworks are those that a load balancer without a password is left open to.
var privateNetworks = []any{"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"}

// misfit is a value that this chart refuses beside the others, though the other chart took it.
type misfit struct {
	path string
	why  string
	lost bool  // access goes with it
	add  []any // is added there, so that other values may stay
}

// misfits looks for them in the values of a release, laid over the chart's.
func misfits(all map[string]any) []misfit {
	var found []misfit
	o := options(all)
	pods := map[string]int{"master": o.count("master.replicaCount", 1), "replica": o.count("replica.replicaCount", 0)}
	roles := []string{"master", "replica"}
	switch {
	case o.is("architecture", "standalone"):
		roles, pods["replica"] = roles[:1], 0
	case o.is("architecture", "cluster"):
		roles, pods = []string{"cluster"}, map[string]int{"cluster": 1 + o.count("cluster.replicasPerShard", 0)}
	}
	if !o.on("auth.enabled", true) && o.has("auth.password") {
		found = append(found, misfit{path: "auth.password", why: "left out, because auth.enabled is off"})
	}
	for _, role := range append(slices.Clone(roles), "sentinel") {
		service := role + ".service"
		switch open := !o.on("auth.enabled", true) && !o.has(service+".loadBalancerSourceRanges"); {
		case open && o.is(service+".type", "LoadBalancer"):
			found = append(found, misfit{path: service + ".loadBalancerSourceRanges", add: privateNetworks, why: "without a password, private networks alone may use the load balancer"})
		case open && o.is(service+".type", "NodePort"):
			found = append(found, misfit{path: service + ".type", lost: true, why: "clients outside the cluster will NOT reach the servers: a NodePort needs a password: switch auth.enabled on"})
		}
	}
	for _, role := range roles {
		n, budget := pods[role], role+".pdb."
		if role == "cluster" {
			budget = "pdb."
		}
		stay := fmt.Sprint(values.Find(all, budget+"minAvailable"))
		if least, ok := number(values.Find(all, budget+"minAvailable")); ok && n > 0 && least >= n || stay == "100%" {
			found = append(found, misfit{path: budget + "minAvailable", why: "left out, because no pod could be evicted, and no node drained"})
		}
		if most := fmt.Sprint(values.Find(all, budget+"maxUnavailable")); most == "0" || most == "0%" {
			found = append(found, misfit{path: budget + "maxUnavailable", why: "left out, because no pod could be evicted, and no node drained"})
		}
	}
	if copies := pods["master"] + pods["replica"] + pods["cluster"] - 1; o.count("minReplicasToWrite", 0) > copies {
		found = append(found, misfit{path: "minReplicasToWrite", why: fmt.Sprintf("left out, because there are only %d replicas, so that nobody could write", copies)})
	}
	return append(found, exclusive(o)...)
}

// exclusive returns the values that only one release can have. The old one has them until it is removed.
func exclusive(o options) (found []misfit) {
	const why = "left out, because the old release has it while both run. Set it here once that is removed"
	for _, role := range []string{"", "master.", "replica.", "cluster.", "sentinel."} {
		if claim := role + "persistence.existingClaim"; o.has(claim) {
			found = append(found, misfit{path: claim, lost: o.on(role+"persistence.enabled", true), why: "the new release will NOT have the data on this volume before you copy it: " +
				"the old server still writes there, and the new one would miss that"})
		}
		for _, key := range []string{"clusterIP", "loadBalancerIP", "nodePorts.valkey", "nodePorts.sentinel"} {
			if path := role + "service." + key; o.has(path) && !o.is(path, "None") {
				found = append(found, misfit{path: path, why: why})
			}
		}
		if account := role + "serviceAccount"; o.has(account+".name") && o.on(account+".create", role == "") {
			found = append(found, misfit{path: account + ".name", why: why})
		}
	}
	return found
}

// fit looks for what the chart would refuse, and migrates the files again without that.
func fit(files []File, layers []*migration) error {
	all := defaults()
	for _, m := range layers {
		all = values.Merge(all, m.want)
	}
	found := misfits(all)
	if len(found) == 0 {
		return nil
	}
	for i, m := range layers {
		before := m.want
		m.misfits = found
		if err := m.run(files[i]); err != nil {
			return err
		}
		for _, f := range found {
			if path := split(f.path); values.At(before, path) != nil || f.add != nil && values.At(m.want, path) != nil {
				kind := Differs
				if f.lost {
					kind = Lost
				}
				m.notes = append(m.notes, Note{Kind: kind, Path: f.path, Text: f.why})
			}
		}
	}
	return nil
}

// misfit is what must not be at a place; nil: the value fits.
func (m *migration) misfit(place []string) *misfit {
	at := slices.IndexFunc(m.misfits, func(f misfit) bool { return f.add == nil && f.path == dotted(place) })
	if at < 0 {
		return nil
	}
	return &m.misfits[at]
}

// addMisfits adds what has to be beside other values, in the file that has those.
func (m *migration) addMisfits() {
	for _, f := range m.misfits {
		path := split(f.path)
		if f.add != nil && lookUp(m.root, path[:len(path)-1]).key != nil && !m.taken(path) {
			m.put(path, entry{&yaml.Node{Kind: yaml.ScalarNode, HeadComment: wrap("added: " + f.why)}, nodeOf(f.add)}, f.add)
		}
	}
}
