package migrate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// makes is what the old chart creates, as far as the move depends on it.
type makes struct {
	Name        string    `yaml:"name"` // objects are called <release>-<name>
	Services    []service `yaml:"services"`
	Pod         string    `yaml:"pod"`         // a server with a Sentinel is called <release>-<name><pod>-N
	Headless    string    `yaml:"headless"`    // what the Service that names these pods adds to the name
	PasswordKey string    `yaml:"passwordKey"` // of a generated password in the Secret
	Volume      string    `yaml:"volume"`      // the name of the data volume in a pod
	Folders     []string  `yaml:"folders"`     // that only its pods have
	ClientLabel bool      `yaml:"clientLabel"` // its NetworkPolicy admits pods with the label <release>-<name>-client
	// SentinelLogin are the conditions under which its Sentinels don't ask for the servers' password.
	SentinelLogin []string `yaml:"sentinelLogin"`
	TLSPorts      tlsPorts `yaml:"tlsPorts"`
}

// tlsPorts are for a chart that has other ports with TLS.
type tlsPorts struct {
	Server   string `yaml:"server"`   // the key of the servers' port
	Default  int    `yaml:"default"`  // of that key
	Sentinel string `yaml:"sentinel"` // the key of the Sentinels' port
	Services bool   `yaml:"services"` // the Services have the servers' port, too
}

// service is a Service of the old chart.
type service struct {
	Suffix string   `yaml:"suffix"`
	To     string   `yaml:"to"` // master, replica, sentinel, cluster; any: all servers
	In     []string `yaml:"in"` // the architectures that have it; sentinel counts as one
	If     []string `yaml:"if"`
}

// renamed is the same for a chart with other names.
func (k makes) renamed(names *strings.Replacer) makes {
	k.Name, k.PasswordKey, k.Volume = names.Replace(k.Name), names.Replace(k.PasswordKey), names.Replace(k.Volume)
	for i, s := range k.Services {
		k.Services[i].Suffix, k.Services[i].If = names.Replace(s.Suffix), renamed(s.If, names)
	}
	return k
}

// majorVersion finds the version in what a manifest or a Chart.yaml says of a chart.
var majorVersion = regexp.MustCompile(`(?:^|[ ^~=v])(\d+)\.[\dx*]`)

// earlierDefaults returns the defaults of the version that is named, where they differ from the table's.
func (c *Chart) earlierDefaults(section *values.Section) map[string]any {
	all := map[string]any{}
	if section == nil {
		return all
	}
	if m := majorVersion.FindStringSubmatch(section.Chart); m != nil {
		major, _ := strconv.Atoi(m[1])
		for version, defaults := range c.before {
			if major < version {
				all = values.Merge(all, defaults)
			}
		}
	}
	return all
}

// newName stands for the beginning of the names of the new release's objects.
const newName = "<new>-valkey"

const guide = "https://github.com/helm-valkey/helm-valkey/blob/main/docs/migrate.md"

// oldRelease is the release that clients and data move away from.
type oldRelease struct {
	makes
	setup
	given    options
	fullname string // the beginning of the names of its objects
	sharded  bool
}

func (c *Chart) oldRelease(given options, section *values.Section) oldRelease {
	old := oldRelease{makes: c.makes, setup: setups[c.Name](given, c.podLabels(given)), given: given, sharded: isSharded(c.Name, given)}
	name := old.Name
	if section != nil && section.Chart != "" && section.Key != "" { // an alias replaces the chart's name
		name = section.Key
	}
	name = cmp.Or(values.Text(given["nameOverride"]), name)
	old.fullname = cmp.Or(c.Release, "<old>") + "-" + name
	if strings.Contains(c.Release, name) {
		old.fullname = c.Release
	}
	old.fullname = cmp.Or(values.Text(given["fullnameOverride"]), old.fullname)
	return old
}

// services returns the Services that the release has.
func (old oldRelease) services() []service {
	architecture := "standalone"
	switch {
	case old.sharded:
		architecture = "cluster"
	case old.sentinel:
		architecture = "sentinel"
	case old.servers > 1:
		architecture = "replication"
	}
	var all []service
	for _, s := range old.Services {
		if slices.Contains(s.In, architecture) && old.given.allHold(s.If) && !slices.Contains(suffixes(all, s.To), s.Suffix) {
			all = append(all, s)
		}
	}
	return all
}

// port returns the TLS port of the old servers or their Sentinels if there is one, and otherwise the plain one.
func (old oldRelease) port(role string, plain int) int {
	key, standard := old.TLSPorts.Server, old.TLSPorts.Default
	if role == "sentinel" {
		key, standard = old.TLSPorts.Sentinel, 0
	}
	if !old.tls || key == "" {
		return plain
	}
	return cmp.Or(old.given.count(key, standard), plain)
}

// servicePort returns the port of the old Service for a role of servers, and that of the new one.
func (old oldRelease) servicePort(now options, role string) (before, after int) {
	after = now.count(role+".service.ports.valkey", 6379)
	if old.TLSPorts.Services {
		return old.port(role, after), after
	}
	return after, after
}

// suffixes returns those of the Services that lead to a role.
func suffixes(all []service, to string) (found []string) {
	for _, s := range all {
		if s.To == to {
			found = append(found, s.Suffix)
		}
	}
	return found
}

// steps returns what it takes to move the data and the clients to a release with these values, in that order.
func (old oldRelease) steps(now options, section *values.Section) []string {
	var all []string
	add := func(needed bool, text string) {
		if needed {
			all = append(all, text)
		}
	}
	switch {
	case section == nil:
	case section.Key == "valkey":
		all = append(all, "Add this chart to Chart.yaml with an alias, and put these values below that. Keep the old values below valkey until the data is moved.")
	case section.Key != "": // Helm passes on only what is below the name or alias of a dependency
		all = append(all, fmt.Sprintf("Add this chart to Chart.yaml, and put these values below its name or alias. Keep the old values below %s until the data is moved.", section.Key))
	default:
		all = append(all, "Give this manifest a new release name, and point it to this chart. Keep the old manifest until the data is moved.")
	}
	password := now.on("auth.enabled", true)
	add(password && old.PasswordKey != "" && !now.has("auth.password") && !now.has("auth.existingSecret"),
		fmt.Sprintf("Keep the password: copy the key %s of the Secret %s into a Secret of your own, as valkey-password, and set auth.existingSecret.", old.PasswordKey, old.fullname))
	closed := now.on("networkPolicy.enabled", true) && !now.on("networkPolicy.allowExternal", true)
	copies := old.volumes > 0
	add(copies && closed && old.ClientLabel, fmt.Sprintf("Let the new pods reach the old ones: add %s-client: \"true\" to podLabels.", old.fullname))
	add(copies && closed && !old.ClientLabel, "Let the new pods through the old release's NetworkPolicy.")
	add(copies, old.copyStep(now))
	add(closed && (old.ClientLabel || !now.has("networkPolicy.extraIngress")), fmt.Sprintf("Give clients the label %s-client: \"true\". The NetworkPolicy blocks them otherwise.", newName))
	add(password && old.sentinel && old.SentinelLogin != nil && old.given.allHold(old.SentinelLogin), "Give clients the servers' password for Sentinels too. They get NOAUTH otherwise.")
	return append(all, old.clientsStep(now))
}

func (old oldRelease) copyStep(now options) string {
	if old.sharded {
		return fmt.Sprintf("Copy the data from %s (%d shards) with externalMaster: %s#clusters", old.fullname, now.count("cluster.shards", 3), guide)
	}
	host, chapter := fmt.Sprintf("%s%s-N.%[1]s%[3]s (the master's pod)", old.fullname, old.Pod, old.Headless), "#move-the-data"
	port := old.port("master", now.count("containerPorts.valkey", 6379))
	if masters := suffixes(old.services(), "master"); len(masters) > 0 {
		host = old.fullname + masters[0]
		port, _ = old.servicePort(now, "master")
	}
	if port != 6379 {
		host += fmt.Sprintf(", port %d,", port)
	}
	if old.sentinel {
		chapter = "#with-sentinel"
	}
	return fmt.Sprintf("Copy the data from %s with externalMaster: %s%s", host, guide, chapter)
}

func (old oldRelease) clientsStep(now options) string {
	var moves []string
	for _, s := range old.services() {
		role := s.To
		if role == "any" { // its clients may write
			role = "master"
		}
		from, to := old.fullname+s.Suffix, newName+"-"+role
		before, after := old.servicePort(now, role)
		if role == "sentinel" {
			after = now.count("sentinel.service.ports.sentinel", 26379)
			// In the charts that have sentinel.port, it is also the port of the Service.
			before = old.port(role, old.given.count("sentinel.port", after))
		}
		if role == "sentinel" || before != after {
			from, to = fmt.Sprintf("%s:%d", from, before), fmt.Sprintf("%s:%d", to, after)
		}
		moves = append(moves, "from "+from+" to "+to)
	}
	return "Move clients " + strings.Join(moves, ", ") + "."
}
