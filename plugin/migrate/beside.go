package migrate

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// places are where a result has settings for pods: for all of them, or for those of a role.
var places = []string{"", "master.", "replica.", "cluster.", "sentinel."}

// address matches the annotations with which a Service claims a host name, an IP address or a load balancer.
var address = regexp.MustCompile(`(?i)[/.-](hostname|ips|ip|ipv[46]|ip-addresses|loadbalancerips|eip-allocations|ipv[46]-addresses|load-balancer-name|pip-name|dns-label-name)$`)

// exclusive returns the values that only one release can have. The old one has them until it is removed.
func exclusive(o options) (found []misfit) {
	taken := func(path string) {
		found = append(found, misfit{path: path, kind: ToDo, why: "left out, because the old release uses it. Set it again when that is uninstalled"})
	}
	for _, place := range places {
		if claim := place + "persistence.existingClaim"; o.has(claim) {
			f := misfit{path: claim, kind: Lost, why: "the data on this volume, unless you copy it: the old server still writes there, so the new release gets its own volume"}
			if !o.on(place+"persistence.enabled", true) {
				f.kind, f.why = Differs, "left out, because persistence is off"
			}
			found = append(found, f)
		}
		if selector := place + "persistence.selector"; o.has(selector) {
			found = append(found, misfit{path: selector, kind: ToDo, stays: true, why: "create more volumes with these labels: the old release keeps its own"})
		}
		if slices.ContainsFunc(o.items(place+"extraVolumes"), func(v map[string]any) bool { return v["persistentVolumeClaim"] != nil }) {
			found = append(found, misfit{path: place + "extraVolumes", kind: ToDo, stays: true, why: "both releases mount this claim. Name another one, unless it can be shared"})
		}
		for _, key := range []string{"clusterIP", "loadBalancerIP", "nodePorts.valkey", "nodePorts.sentinel"} {
			if path := place + "service." + key; o.has(path) && !o.is(path, "None") {
				taken(path)
			}
		}
		annotations, _ := o.at(place + "service.annotations").(map[string]any)
		for _, key := range slices.Sorted(maps.Keys(annotations)) {
			if address.MatchString(key) {
				taken(place + "service.annotations." + dotted([]string{key}))
			}
		}
		if account := place + "serviceAccount"; o.has(account+".name") && o.on(account+".create", o.on("serviceAccount.create", true)) {
			taken(account + ".name")
		}
	}
	return found
}

// leftovers returns the values that refer to volumes, files or ports of the old chart's pods.
func (old oldRelease) leftovers(o options) (found []misfit) {
	for _, place := range places {
		volumes := []string{dataVolume}
		for _, v := range o.items(place + "extraVolumes") {
			volumes = append(volumes, values.Text(v["name"]))
		}
		for _, key := range []string{"extraVolumeMounts", "initContainers", "sidecars"} {
			found = append(found, old.mounts(place+key, o.items(place+key), volumes)...)
		}
		hooks := fmt.Sprint(o.at(place + "lifecycleHooks"))
		if needed := cmp.Or(old.ownFile(o, place, hooks), oldVariable.FindString(hooks)); needed != "" {
			found = append(found, misfit{path: place + "lifecycleHooks", kind: ToDo, why: "left out, because only the old pods have " + needed})
		}
		for _, key := range []string{"extraEnvVars", "extraEnvVarsCM", "extraEnvVarsSecret", "extraVolumes", "initContainers", "sidecars"} {
			found = append(found, old.objects(o, place+key)...)
		}
	}
	for _, path := range []string{"auth.existingSecret", "tls.existingSecret", "existingConfigmap"} {
		found = append(found, old.objects(o, path)...)
	}
	for key, place := range map[string]string{"commonConfiguration": "master.", "master.configuration": "master.", "replica.configuration": "replica."} {
		found = append(found, old.files(o, place, key)...)
	}
	slices.SortStableFunc(found, func(a, b misfit) int { return strings.Compare(a.path, b.path) })
	return append(found, old.policyPorts(o)...)
}

// oldVariable matches the environment variables that the other charts give their scripts.
var oldVariable = regexp.MustCompile(`\$\{?(?:REDIS|VALKEY)\w+\}?`)

// objects finds Secrets and ConfigMaps that the old release seems to own: they have the names that its chart gives them.
func (old oldRelease) objects(o options, path string) []misfit {
	owned := regexp.MustCompile(`(?:^|name:|secretName:)(` + regexp.QuoteMeta(old.fullname) + `(?:-(?:scripts|health|configuration|config|crt|auth))?)(?:$|[ \]])`)
	match := owned.FindStringSubmatch(fmt.Sprint(o.at(path)))
	if match == nil {
		return nil
	}
	return []misfit{{path: path, kind: ToDo, stays: true, why: "if " + match[1] + " belongs to the old release, name a copy: it is deleted with that release"}}
}

// dataVolume is the name of the data volume in this chart's pods.
const dataVolume = "data"

// mounts checks a list of mounts, or of containers with mounts. Those of the old data volume get its new name.
// An item that needs another volume of the old chart is left out: Kubernetes would refuse the pod.
func (old oldRelease) mounts(path string, items []map[string]any, volumes []string) []misfit {
	var kept []any
	var missing []string
	data := false
	for _, item := range items {
		item, _ = cloned(item).(map[string]any)
		mounts, before := options(item).items("volumeMounts"), len(missing)
		if item["mountPath"] != nil {
			mounts = []map[string]any{item}
		}
		for _, mount := range mounts {
			switch name := values.Text(mount["name"]); {
			case name == old.Volume && !slices.Contains(volumes[1:], name):
				mount["name"], data = dataVolume, true
			case !slices.Contains(volumes, name):
				missing = append(missing, name)
			}
		}
		if len(missing) == before {
			kept = append(kept, item)
		}
	}
	f := misfit{path: path, kind: ToDo, why: "check the paths: the data is now in the folder valkey of the volume data"}
	if kept != nil {
		f.value = kept
	}
	switch {
	case missing != nil:
		f.kind, f.why = Lost, "what mounts "+strings.Join(missing, ", ")+": only the old pods have that volume. Add it to extraVolumes"
	case !data:
		return nil
	}
	return []misfit{f}
}

var absolutePath = regexp.MustCompile(`(?:^|[\s"'=\[])(/[\w./-]+)`)

// ownFile returns a file in a text that only the old chart's pods have; "" if there is none.
func (old oldRelease) ownFile(o options, place, text string) string {
	var mounted []string
	for _, mount := range slices.Concat(o.items(place+"extraVolumeMounts"), o.items("extraVolumeMounts")) {
		mounted = append(mounted, values.Text(mount["mountPath"]))
	}
	for _, m := range absolutePath.FindAllStringSubmatch(text, -1) {
		has := func(folder string) bool { return strings.HasPrefix(m[1]+"/", strings.TrimSuffix(folder, "/")+"/") }
		if slices.ContainsFunc(old.Folders, has) && !slices.ContainsFunc(mounted, has) {
			return m[1]
		}
	}
	return ""
}

// files comments out the directives that name a file of the old chart's pods: the server would not start.
func (old oldRelease) files(o options, place, path string) []misfit {
	text, _ := o.at(path).(string)
	f, kept := misfit{path: path, kind: Differs}, ""
	for line := range strings.Lines(text) {
		if file := old.ownFile(o, place, line); file != "" && !strings.HasPrefix(strings.TrimSpace(line), "#") {
			switch {
			case strings.Contains(strings.ToLower(line), "loadmodule"):
				f.kind, f.why = Lost, "your modules: only the old image has "+file+". The official image of Redis 8 has its modules in /usr/local/lib/redis/modules"
			case f.why == "":
				f.why = "only the old pods have " + file
			}
			line = "# " + line
		}
		kept += line
	}
	if f.value = kept; kept == text {
		return nil
	}
	return []misfit{f}
}

// policyPorts opens the ports of the new pods to the clients that a rule of the NetworkPolicy let through to the old ones.
func (old oldRelease) policyPorts(o options) []misfit {
	const path = "networkPolicy.extraIngress"
	server, sentinel, proxy := o.count("containerPorts.valkey", 6379), o.count("containerPorts.sentinel", 26379), o.count("containerPorts.proxy", 6380)
	// In some charts, the pods have the port of their Service.
	servers := []string{"redis", "valkey", "tcp", fmt.Sprint(server), fmt.Sprint(old.port("master", server)), fmt.Sprint(o.count("master.service.ports.valkey", server))}
	sentinels := []string{"redis-sentinel", "valkey-sentinel", fmt.Sprint(sentinel), fmt.Sprint(old.port("sentinel", sentinel))}
	if o.on("tls.enabled", false) {
		server, sentinel = o.count("containerPorts.valkeyTls", 6390), o.count("containerPorts.sentinelTls", 26390)
	}
	rules, _ := cloned(o.at(path)).([]any)
	changed := false
	for _, rule := range mappings(rules) {
		ports := options(rule).items("ports")
		opened := false
		for _, p := range ports {
			switch port := values.Text(p["port"]); {
			case slices.Contains(servers, port):
				p["port"], opened = server, true
			case slices.Contains(sentinels, port) && port != fmt.Sprint(sentinel):
				p["port"], changed = sentinel, true
			}
		}
		if opened {
			rule["ports"], changed = append(rule["ports"].([]any), map[string]any{"port": proxy, "protocol": "TCP"}), true
		}
	}
	if !changed {
		return nil
	}
	return []misfit{{path: path, kind: Differs, value: rules, why: fmt.Sprintf("the new pods have other ports, and clients write through port %d", proxy)}}
}
