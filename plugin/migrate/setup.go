package migrate

import (
	"fmt"
	"slices"
	"sync"

	helmyaml "sigs.k8s.io/yaml"

	chart "github.com/helm-valkey/helm-valkey/charts/valkey"
	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/values"
	"github.com/helm-valkey/helm-valkey/schema"
)

// setup is what values amount to, whichever keys say so. The setup before and the one
// after a migration are compared: that finds what the tables have missed.
type setup struct {
	servers  int // pods with data
	volumes  int // those of them that have a volume
	apart    int // those that must not share a node or a zone
	limited  int // those that have a memory limit
	password bool
	tls      bool
	sentinel bool
	outside  bool // clients outside of the cluster reach the servers
}

// options are values over defaults that are named where a value is read.
type options map[string]any

func (o options) at(path string) any { return values.Find(map[string]any(o), path) }

// items returns the mappings in the list at a path.
func (o options) items(path string) []map[string]any { return mappings(o.at(path)) }

func (o options) on(path string, standard bool) bool {
	switch value := o.at(path).(type) {
	case nil:
		return standard
	case bool:
		return value
	default:
		return fmt.Sprint(value) == "true"
	}
}

func (o options) count(path string, standard int) int {
	if n, ok := number(o.at(path)); ok {
		return n
	}
	return standard
}

func (o options) has(path string) bool { return !isOff(o.at(path)) }

func (o options) is(path, value string) bool {
	return fmt.Sprint(o.at(path)) == value
}

// opens reports whether a Service is for clients outside of the cluster.
func (o options) opens(service string) bool {
	return o.is(service+".type", "LoadBalancer") || o.is(service+".type", "NodePort")
}

// role adds the pods of a role, whose values are below a path: the top if it is empty.
func (s *setup) role(o options, labels manifest.Labels, path string, pods int, volumes bool) {
	below := map[string]any(o)
	if path != "" {
		below, _ = values.Find(below, path).(map[string]any)
	}
	s.servers += pods
	if volumes {
		s.volumes += pods
	}
	if keptApart(below, labels) {
		s.apart += pods
	}
	if options(below).has("resources.limits.memory") {
		s.limited += pods
	}
}

// preset adds the pods of a role of Bitnami's that get their memory limit from a preset. By default, they do.
func (s *setup) preset(o options, path string, pods int) {
	preset := o.at(path + ".resourcesPreset")
	if preset == nil && o.at(path+".resources") == nil || preset != nil && preset != "none" && !o.has(path+".resources") {
		s.limited += pods
	}
}

// keptApart reports whether a scheduler must keep a role's pods apart.
func keptApart(role map[string]any, labels manifest.Labels) bool {
	required, _ := values.At(role, []string{"affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"}).([]any)
	for _, term := range terms(required) {
		if labels.SelectedBy(term["labelSelector"]) {
			return true
		}
	}
	constraints, _ := role["topologySpreadConstraints"].([]any)
	for _, c := range terms(constraints) {
		if c["whenUnsatisfiable"] == "DoNotSchedule" && labels.SelectedBy(c["labelSelector"]) {
			return true
		}
	}
	return isOff(role["affinity"]) && role["podAntiAffinityPreset"] == "hard"
}

// setups are those of other charts, by their names.
var setups = map[string]func(options, manifest.Labels) setup{
	"bitnami-redis":      bitnamiSetup("master", "master.count"),
	"bitnami-valkey":     bitnamiSetup("primary", "primary.replicaCount"),
	"bitnami-redis-13":   oldBitnamiSetup,
	"cloudpirates":       cloudPiratesSetup,
	"cloudpirates-redis": cloudPiratesSetup,
	"redis-ha":           redisHASetup,
	"valkey-helm-0":      oldValkeyHelmSetup,
	"valkey-helm":        valkeyHelmSetup,

	"bitnami-redis-cluster":  bitnamiClusterSetup("redis"),
	"bitnami-valkey-cluster": bitnamiClusterSetup("valkey"),
}

func bitnamiSetup(master, count string) func(options, manifest.Labels) setup {
	return func(o options, labels manifest.Labels) setup {
		replicas := o.count("replica.replicaCount", 3)
		for _, scaling := range []string{"replica.autoscaling.", "replica.autoscaling.hpa."} {
			if o.on(scaling+"enabled", false) {
				replicas = o.count(scaling+"minReplicas", 1)
			}
		}
		s := setup{password: o.on("auth.enabled", true), tls: o.on("tls.enabled", false)}
		replicated := !o.is("architecture", "standalone")
		if s.sentinel = replicated && o.on("sentinel.enabled", false); s.sentinel {
			s.role(o, labels, "replica", replicas, o.on("replica.persistence.enabled", true))
			s.preset(o, "replica", replicas)
			s.outside = o.opens("sentinel.service") || o.opens("sentinel.masterService")
			return s
		}
		s.role(o, labels, master, o.count(count, 1), o.on(master+".persistence.enabled", true))
		s.preset(o, master, o.count(count, 1))
		s.outside = o.opens(master + ".service")
		if replicated {
			s.role(o, labels, "replica", replicas, o.on("replica.persistence.enabled", true))
			s.preset(o, "replica", replicas)
			s.outside = s.outside || o.opens("replica.service")
		}
		return s
	}
}

func bitnamiClusterSetup(server string) func(options, manifest.Labels) setup {
	return func(o options, labels manifest.Labels) setup {
		s := setup{password: o.on("usePassword", true), tls: o.on("tls.enabled", false), outside: o.opens("service") || o.on("cluster.externalAccess.enabled", false)}
		s.role(o, labels, server, o.count("cluster.nodes", 6), o.on("persistence.enabled", true))
		s.preset(o, server, s.servers)
		return s
	}
}

func oldBitnamiSetup(o options, labels manifest.Labels) setup {
	s := setup{password: o.on("usePassword", true), tls: o.on("tls.enabled", false)}
	replicated := o.on("cluster.enabled", true)
	s.sentinel = replicated && o.on("sentinel.enabled", false)
	s.outside = s.sentinel && o.opens("sentinel.service")
	if !s.sentinel {
		s.role(o, labels, "master", 1, o.on("master.persistence.enabled", true))
		s.outside = o.opens("master.service") || replicated && o.opens("slave.service")
	}
	if replicated {
		s.role(o, labels, "slave", o.count("cluster.slaveCount", 2), o.on("slave.persistence.enabled", true))
	}
	return s
}

func cloudPiratesSetup(o options, labels manifest.Labels) setup {
	s := setup{
		password: o.on("auth.enabled", true),
		tls:      o.on("tls.enabled", false),
		sentinel: o.is("architecture", "replication") && o.on("sentinel.enabled", false),
		outside:  o.opens("service") || o.opens("sentinel.masterService") || o.opens("sentinel.masterProxy.service") || o.on("cluster.externalAccess.enabled", false),
	}
	pods := 1
	if o.is("architecture", "replication") || o.is("architecture", "cluster") {
		pods = o.count("replicaCount", 3)
	}
	s.role(o, labels, "", pods, o.on("persistence.enabled", true))
	return s
}

func redisHASetup(o options, labels manifest.Labels) setup {
	s := setup{password: o.on("auth", false), tls: o.has("redis.tlsPort"), sentinel: true, outside: o.on("haproxy.enabled", false) && o.opens("haproxy.service")}
	s.role(o, labels, "redis", o.count("replicas", 3), o.on("persistentVolume.enabled", true))
	if keptApart(o, labels) || o.on("hardAntiAffinity", true) && !o.has("affinity") {
		s.apart = s.servers
	}
	return s
}

func oldValkeyHelmSetup(o options, labels manifest.Labels) setup {
	s := setup{password: o.on("auth.enabled", false), tls: o.on("tls.enabled", false), outside: o.opens("service")}
	if o.on("replica.enabled", false) {
		s.outside = s.outside || o.opens("replica.service")
		s.role(o, labels, "", 1+o.count("replica.replicas", 2), true)
		return s
	}
	s.role(o, labels, "", 1, o.on("dataStorage.enabled", false))
	return s
}

func valkeyHelmSetup(o options, labels manifest.Labels) setup {
	s := setup{password: o.on("auth.enabled", false), tls: o.on("tls.enabled", false), outside: o.opens("service"), sentinel: o.on("sentinel.enabled", false)}
	pods := 1
	if o.on("replica.enabled", false) {
		s.outside = s.outside || o.opens("replica.service") || o.on("haproxy.enabled", false) && o.opens("haproxy.service")
		pods = o.count("replica.replicas", 3)
	}
	s.role(o, labels, "", pods, o.on("persistence.enabled", false))
	return s
}

// defaults are this chart's.
var defaults = sync.OnceValue(func() map[string]any {
	text, err := chart.Files.ReadFile("values.yaml")
	must(err)
	var values map[string]any
	must(helmyaml.Unmarshal(text, &values))
	return values
})

// outline has all settings of this chart.
var outline = sync.OnceValue(func() *schema.Outline {
	text, err := chart.Files.ReadFile("values.schema.json")
	must(err)
	compiled, err := schema.Compile(text)
	must(err)
	o, err := compiled.Outline()
	must(err)
	return o
})

// isSetting reports whether this chart has a setting. An object of Kubernetes may have any keys.
func isSetting(path []string) bool {
	for i, key := range path {
		if keys := outline().Keys(path[:i]); len(keys) == 0 {
			break
		} else if !slices.Contains(keys, key) {
			return false
		}
	}
	return true
}

// ownSetup is that of values for this chart. Here terms without a selector are about the
// release's pods.
func ownSetup(given map[string]any) setup {
	merged := values.Merge(defaults(), given)
	o := options(merged)
	labels := manifest.Labels{"app.kubernetes.io/name": {"valkey"}, "app.kubernetes.io/instance": {"*"}, "app.kubernetes.io/component": {"master", "replica"}}
	addLabels(labels, merged)
	s := setup{password: o.on("auth.enabled", true), tls: o.on("tls.enabled", false), sentinel: o.on("sentinel.enabled", false)}
	if o.is("architecture", "cluster") {
		labels["app.kubernetes.io/component"] = []string{"cluster"}
		s.role(selectingOwn(merged), labels, "", o.count("cluster.shards", 3)*(1+o.count("cluster.replicasPerShard", 0)), o.on("cluster.persistence.enabled", true))
		s.outside = o.opens("cluster.service")
		return s
	}
	roles := []string{"master"}
	if !o.is("architecture", "standalone") {
		roles = append(roles, "replica")
	}
	for _, role := range roles {
		table, _ := merged[role].(map[string]any)
		own := map[string]any{role: selectingOwn(table)}
		s.role(own, labels, role, o.count(role+".replicaCount", 1), o.on(role+".persistence.enabled", true))
		s.outside = s.outside || o.opens(role+".service")
	}
	return s
}

// selectingOwn writes out the selectors that the chart's templates fill in.
func selectingOwn(role map[string]any) map[string]any {
	out, _ := cloned(role).(map[string]any)
	for _, term := range append(terms(out["affinity"]), terms(out["topologySpreadConstraints"])...) {
		if _, ok := term["labelSelector"].(map[string]any); !ok {
			term["labelSelector"] = map[string]any{}
		}
	}
	return out
}

// has reports whether a setup certainly has a protection.
func (s setup) has(protection string) bool {
	return map[string]bool{"password": s.password, "encryption": s.tls, "volumes": s.volumes > 0, "copies": s.servers > 1, "failover": s.sentinel}[protection]
}

// losses are the protections that the one setup has and the other has not, with the numbers.
func (before setup) losses(after setup) map[string]string {
	all := map[string]string{}
	fewer := func(name string, before, after int, what string) {
		if after < before {
			all[name] = fmt.Sprintf("%d %s, now %d", before, what, after)
		}
	}
	fewer("copies", before.servers, after.servers, "pods held the data")
	fewer("volumes", before.volumes, after.volumes, "pods had a volume")
	fewer("spreading", before.apart, after.apart, "pods were kept apart")
	fewer("memory", before.limited, after.limited, "pods had a limit")
	if before.password && !after.password {
		all["password"] = "auth was on"
	}
	if before.tls && !after.tls {
		all["encryption"] = "TLS was on"
	}
	if before.sentinel && !after.sentinel {
		all["failover"] = "Sentinels did it"
	}
	if after.outside && !before.outside {
		all["exposure"] = "all Services were of type ClusterIP"
	}
	if before.outside && !after.outside {
		all["reach"] = "an old Service was open to them. Set master.service.type"
	}
	return all
}
