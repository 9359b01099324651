package migrate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
	helmyaml "sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// input is what a conversion works on.
type input struct {
	value any
	path  []string
	to    [][]string
	word  string         // what follows the conversion's name in the table
	given map[string]any // all values of the other chart
	chart string         // the other chart's name

	owned       map[string]string   // directives that this chart sets itself
	labels      manifest.Labels     // those of the other chart's pods with data
	chartLabels map[string][]string // those that the chart gives them by itself
}

// result is what a conversion makes of a value.
type result struct {
	same   bool      // the value stays as it is written
	value  any       // the new value, or
	lines  []string  // lines of configuration
	also   []setting // more values
	off    string    // why there is nothing to do, or
	absent string    // why there is no counterpart
	note   string
	todo   string
	losses []loss
}

// loss is a protection that goes with a part of a value.
type loss struct {
	protection string
	why        string
}

// setting is a value for this chart.
type setting struct {
	path  []string
	value any
}

var conversions = map[string]func(input) result{
	"shards":          shards,
	"per-shard":       perShard,
	"set":             given(isSet),
	"one-less":        oneLess,
	"nodes":           nodes,
	"seconds":         seconds,
	"with-replicas":   withReplicas,
	"selectors":       given(selectors),
	"objects":         objects,
	"stay":            stay,
	"apart":           apart,
	"beside":          given(beside),
	"beside-hard":     given(besideHard),
	"names":           secretNames,
	"not-empty":       notEmpty,
	"probe":           given(probe),
	"only-if-enabled": onlyIfEnabled,
	"outside":         given(outside),
	"grace":           grace,
	"list":            given(list),
	"environment":     environment,
	"preset":          preset,
	"registry":        given(registry),
	"repository":      repository,
	"tag":             tag,
	"digest":          given(digest),
	"mapping":         given(mapping),
	"users":           users,
	"acl-file":        aclFile,
	"bitnami-users":   bitnamiUsers,
	"configuration":   configuration,
	"directive":       directive,
	"directives":      directives,
	"flags":           flags,
	"commands":        commands,
	"alone":           alone,
	"on":              on,
	"alerts":          given(alerts),
	"policy":          given(policyRules),
	"spread":          spreadConstraint,
}

// convert puts an entry to its place in another form.
func (m *migration) convert(e entry, path []string, value any, r *rule) {
	name, word, _ := strings.Cut(r.as, " ")
	conversion := conversions[name]
	if r.words != nil {
		conversion = r.translate
	}
	res := conversion(input{value, path, r.to, word, m.given, m.chart.Name, m.chart.owned, m.chart.podLabels(m.given), m.chart.labels})
	for _, l := range res.losses {
		text := m.chart.protections.named(l.protection).Loss + ": " + l.why
		m.note(Lost, path, text)
		e.key.HeadComment = lines(e.key.HeadComment, wrap("LOST: "+dotted(path)+": "+text))
	}
	note := joined(r.note, res.note)
	if res.off == "" && res.absent == "" {
		m.todo(e, path, joined(r.todo, res.todo))
	}
	switch {
	case res.off != "":
		m.keep(e, path, r, Needless, res.off)
	case res.absent != "":
		m.keep(e, path, r, Absent, res.absent)
	case res.lines != nil:
		m.note(Differs, path, note)
		comments := commentsOf(e.key, e.value)
		if r.note != "" {
			comments = lines(comments, wrap(r.note))
		}
		m.configure(r.to[0], res.lines, comments)
	case res.same || res.value != nil:
		m.move(e, path, r, res.value, note)
	default:
		m.keep(e, path, r, Differs, note)
	}
	for _, s := range res.also {
		m.setAlso(s)
	}
}

// translate is the conversion for a value that has another word here.
func (r *rule) translate(in input) result {
	word, ok := r.words[fmt.Sprint(in.value)]
	if !ok {
		return result{absent: "it is neither " + strings.Join(slices.Sorted(maps.Keys(r.words)), " nor ")}
	}
	return result{value: word}
}

// given returns a conversion that does the same, but leaves out empty values.
func given(convert func(input) result) func(input) result {
	return func(in input) result {
		if isOff(in.value) {
			return result{off: isEmpty}
		}
		return convert(in)
	}
}

// joined makes one note of those of a table and of a conversion.
func joined(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + "; " + b
}

// setAlso adds a value, if its place is free. An append-only file wins over
// snapshots, as in the server, wherever one or the other is asked for.
func (m *migration) setAlso(s setting) {
	if there := lookUp(m.root, s.path); there.key != nil && s.value == "aof" {
		there.value.Value = "aof"
		set(m.want, s.path, "aof")
	}
	if !m.taken(s.path) {
		m.put(s.path, entry{scalar(""), nodeOf(s.value)}, s.value)
	}
}

// configure adds lines to a text of configuration.
func (m *migration) configure(path, more []string, comments string) {
	e := lookUp(m.root, path)
	if e.key == nil {
		e = entry{&yaml.Node{Kind: yaml.ScalarNode, HeadComment: comments}, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Style: yaml.LiteralStyle}}
		m.put(path, e, nil)
	} else if comments = strings.TrimSpace(emptyLine.ReplaceAllString(comments, "")); comments != "" {
		e.value.Value += comments + "\n"
	}
	for _, line := range more {
		if there := strings.Split(e.value.Value, "\n"); line == "" || !slices.Contains(there, line) {
			e.value.Value += line + "\n"
		}
	}
	set(m.want, path, e.value.Value)
}

// isSet is for a switch here that follows from a value there.
func isSet(input) result { return result{value: true} }

func number(value any) (int, bool) {
	switch value := value.(type) {
	case float64:
		return int(value), true
	case int:
		return value, true
	case string:
		n, err := strconv.Atoi(value)
		return n, err == nil
	}
	return 0, false
}

// isAlone reports whether the other chart makes one server, without replicas.
func (in input) isAlone() bool {
	mode := values.Find(in.given, "architecture")
	return mode == "standalone" ||
		in.chart == "cloudpirates" && mode != "replication" ||
		in.chart == "cloudpirates-redis" && isOff(mode) ||
		in.chart == "valkey-helm" && values.Find(in.given, "replica.enabled") != true ||
		in.chart == "bitnami-redis-13" && values.Find(in.given, "cluster.enabled") == false
}

// withReplicas is for Sentinels, which no chart starts for a server alone.
func withReplicas(in input) result {
	switch {
	case in.value == true && in.isAlone():
		return result{off: "there are none without replicas"}
	case in.value == true && in.isSharded():
		return result{off: "there are none in a cluster"}
	}
	return result{same: true}
}

// oneLess turns a number of pods into one of replicas.
func oneLess(in input) result {
	n, ok := number(in.value)
	if !ok || n < 1 {
		return result{absent: "it is no number of pods"}
	}
	switch {
	case in.isAlone():
		return result{off: "standalone has one pod"}
	case in.isSharded():
		return shards(in)
	}
	if n == 1 && in.hasSentinels() {
		return result{value: 1, note: "1 pod before, 2 now: Sentinels need a replica that can take over"}
	}
	return result{value: n - 1, note: fmt.Sprintf("%d pods before = 1 master and %d replicas now", n, n-1), todo: in.word, also: sentinels(in, n)}
}

// nodes is a number that counts the master too once there are Sentinels.
func nodes(in input) result {
	if values.Find(in.given, "sentinel.enabled") == true {
		return oneLess(in)
	}
	return result{same: true}
}

// leastSentinels are the chart's default.
const leastSentinels = 3

// sentinels are as many as there were: one in each pod.
func sentinels(in input, pods int) []setting {
	if !in.hasSentinels() || pods < leastSentinels || values.Find(in.given, "sentinel.replicas") != nil {
		return nil
	}
	return []setting{{split("sentinel.replicaCount"), pods}}
}

func (in input) hasSentinels() bool {
	return values.Find(in.given, "sentinel.enabled") == true || in.chart == "redis-ha"
}

func seconds(in input) result {
	n, ok := number(in.value)
	if !ok {
		return result{absent: "it is no number of seconds"}
	}
	return result{value: fmt.Sprintf("%ds", n)}
}

// secretNames takes the names out of references to Secrets.
func secretNames(in input) result {
	items, _ := in.value.([]any)
	plain := []any{}
	for _, item := range items {
		if reference, ok := item.(map[string]any); ok {
			item = reference["name"]
		}
		plain = append(plain, item)
	}
	return result{value: plain}
}

// beside leaves out the names of the old release's objects.
func beside(input) result {
	return result{note: "left out, because the old release's objects have these names"}
}

func notEmpty(in input) result {
	if isOff(in.value) {
		return result{off: isEmpty}
	}
	return result{same: true}
}

// probe leaves out probes that run a command or name a port. They were written for the old pods: here they fail, and
// Kubernetes keeps restarting the server.
func probe(in input) result {
	p, _ := in.value.(map[string]any)
	if _, numbered := number(cmp.Or(options(p).at("tcpSocket.port"), options(p).at("httpGet.port"))); !numbered {
		return result{absent: "it was written for the old pods. This chart's own probe is used"}
	}
	return result{same: true}
}

// onlyIfEnabled is for values beside an "enabled".
func onlyIfEnabled(in input) result {
	beside := slices.Concat(in.path[:len(in.path)-1], []string{"enabled"})
	if isOff(values.At(in.given, beside)) {
		return result{off: dotted(beside) + " is off"}
	}
	return notEmpty(in)
}

// outside is for fields of a Service that have a meaning only for traffic from
// outside of the cluster.
func outside(in input) result {
	service := slices.IndexFunc(in.path, func(key string) bool { return strings.HasSuffix(key, "ervice") })
	beside := slices.Concat(in.path[:service+1], []string{"type"})
	kind := values.At(in.given, beside)
	if kind == "NodePort" || kind == "LoadBalancer" {
		return result{same: true}
	}
	return result{off: "it has no effect while " + dotted(beside) + " is ClusterIP"}
}

// leastGrace is what a stop may take by default.
const leastGrace = 60

func grace(in input) result {
	if n, ok := number(in.value); ok && n < leastGrace {
		return result{off: fmt.Sprintf("handing over and saving may take %d seconds, which is the least here", leastGrace)}
	}
	return result{same: true}
}

// list makes a list of one.
func list(in input) result {
	return result{value: []any{in.value}}
}

// environment turns a mapping of variables into Kubernetes' list.
func environment(in input) result {
	table, ok := in.value.(map[string]any)
	if !ok {
		return result{absent: "it is no mapping of variables"}
	}
	entries := []any{}
	for _, name := range slices.Sorted(maps.Keys(table)) {
		entries = append(entries, map[string]any{"name": name, "value": values.Text(table[name])})
	}
	return result{value: entries}
}

// mapping is for an affinity that may be written as a text. It refuses templates.
func mapping(in input) result {
	if _, ok := in.value.(map[string]any); ok {
		return selectors(in)
	}
	var table map[string]any
	if templateUseOf(in.value) != noTemplate || helmyaml.Unmarshal([]byte(values.Text(in.value)), &table) != nil {
		return result{absent: "it is a template. Write out the result"}
	}
	in.value = table
	r := selectors(in)
	if r.same {
		r.same, r.value = false, cloned(table)
	}
	return r
}

// alone is for values that valkey-helm reads without replicas only.
func alone(in input) result {
	if values.Find(in.given, "replica.enabled") == true {
		return result{off: "it has no effect with replica.enabled"}
	}
	if in.value == false {
		return result{same: true}
	}
	return notEmpty(in)
}

// on is for what must not be switched off.
func on(in input) result {
	if in.value == false {
		return result{off: "the probe stays on: a pod that is not in sync must not serve clients"}
	}
	return result{same: true}
}
