package migrate

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	chart "github.com/helm-valkey/helm-valkey/charts/valkey"
	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// ownedDirectives are those that the chart sets itself, and why: rule VK109 refuses them.
var ownedDirectives = sync.OnceValue(func() map[string]string {
	text, err := chart.Files.ReadFile("templates/_directives.tpl")
	must(err)
	_, table, _ := strings.Cut(string(text), "define \"valkey.ownedDirectives\" }}\n")
	table, _, _ = strings.Cut(table, "{{ end")
	all := map[string]string{}
	for line := range strings.Lines(table) {
		name, why, _ := strings.Cut(strings.TrimSpace(line), " ")
		all[name] = why
	}
	return all
})

// spoken are commands that pods need under their names.
var spoken = []string{"acl", "auth", "bgsave", "client", "config", "dbsize", "exec", "failover", "hello", "info", "multi", "ping", "psync", "publish", "replconf", "replicaof", "role", "save", "shutdown", "slaveof", "subscribe", "sync", "wait"}

// secretDirectives are those whose value is a secret.
var secretDirectives = []string{"requirepass", "masterauth", "primaryauth"}

// directiveValues are the directives that have become values, with what turns the one
// into the other.
var directiveValues = map[string]struct {
	path string
	form func(string) any
}{
	"requirepass":           {"auth.password", asText},
	"min-replicas-to-write": {"minReplicasToWrite", asNumber},
	"min-slaves-to-write":   {"minReplicasToWrite", asNumber},
	"min-replicas-max-lag":  {"timeouts.replicaLag", asSeconds},
	"min-slaves-max-lag":    {"timeouts.replicaLag", asSeconds},
	"replica-priority":      {"replica.lastResort", asZero},
	"slave-priority":        {"replica.lastResort", asZero},
}

func asText(text string) any { return text }

func asNumber(text string) any {
	if n, ok := number(text); ok {
		return n
	}
	return nil
}

func asZero(text string) any {
	if text == "0" {
		return true
	}
	return nil
}

func asSeconds(text string) any {
	if n, ok := number(text); ok {
		return fmt.Sprintf("%ds", n)
	}
	return nil
}

// reading goes through lines of configuration: what the chart sets by values
// becomes values.
type reading struct {
	result
	owned map[string]string
	moved []string // directives that are not for the configuration
	disk  disk
}

// disk is what directives say of how data are kept.
type disk struct {
	aof    string // of appendonly
	saves  int    // times of snapshots
	stated bool   // that there are some, or none
}

func configured(in input, lines []string) result {
	r := reading{result: result{lines: []string{}}, owned: in.owned, disk: before(in)}
	start := r.disk
	for _, line := range lines {
		r.read(strings.TrimRight(line, " \t\r"))
	}
	if mode := r.disk.mode(); mode != "" && r.disk != start {
		r.also = append(r.also, setting{modePath(in.to[0]), mode})
	}
	if len(r.moved) > 0 {
		r.note = "commented out: " + strings.Join(r.moved, ", ")
	}
	return r.result
}

// read goes through one line.
func (r *reading) read(line string) {
	words := strings.Fields(line)
	if len(words) == 0 || strings.HasPrefix(words[0], "#") {
		r.lines = append(r.lines, line)
		return
	}
	name, argument := strings.ToLower(unquoted(words[0])), unquoted(strings.Join(words[1:], " "))
	r.disk.read(name, argument)
	why := r.whyNot(name, argument)
	if why == "" {
		r.lines = append(r.lines, line)
		return
	}
	if !slices.Contains(r.moved, name) {
		r.moved = append(r.moved, name)
	}
	if p := protectionOf(name, argument); p != "" {
		what := name
		if p == "commands" {
			what += " " + unquoted(words[1])
		}
		r.lose(p, what)
	}
	if slices.Contains(secretDirectives, name) {
		line = words[0] // its value must not be in a ConfigMap
	}
	r.lines = append(r.lines, "# "+line+" ("+why+")")
	if to, ok := directiveValues[name]; ok && to.form(argument) != nil {
		r.also = append(r.also, setting{split(to.path), to.form(argument)})
	}
}

// whyNot is why a directive is not for the configuration; empty: it is.
func (r *reading) whyNot(name, argument string) string {
	command, _, _ := strings.Cut(strings.ToLower(argument), " ")
	switch {
	case name == "rename-command" && slices.Contains(spoken, unquoted(command)):
		return "pods need the command"
	case name == "appendonly":
		return "now persistenceMode"
	case name == "aclfile":
		return "put the file into a Secret, and name that in auth.acl.existingSecret"
	case name == "replica-priority", name == "slave-priority":
		return "set replica.lastResort instead"
	}
	return r.owned[name]
}

// lose adds a directive to those that a protection is lost with.
func (r *reading) lose(protection, directive string) {
	at := slices.IndexFunc(r.losses, func(l loss) bool { return l.protection == protection })
	if at < 0 {
		r.losses = append(r.losses, loss{protection, directive})
		return
	}
	r.losses[at].why += ", " + directive
}

// protectionOf names the protection that is lost with a directive that becomes a comment.
func protectionOf(name, argument string) string {
	switch {
	case name == "rename-command":
		return "commands"
	case name == "aclfile" && argument != "":
		return "users"
	case name == "tls-port" && argument != "0" && argument != "no" && argument != "":
		return "encryption"
	}
	return ""
}

func unquoted(word string) string { return strings.Trim(word, `"'`) }

func (d *disk) read(name, argument string) {
	switch {
	case name == "appendonly":
		d.aof = argument
	case name == "save" && argument == "":
		d.saves, d.stated = 0, true
	case name == "save":
		d.saves, d.stated = d.saves+1, true
	}
}

// mode is the persistence mode that directives amount to; empty: they say
// nothing.
func (d disk) mode() string {
	switch {
	case d.aof == "yes":
		return "aof"
	case d.saves > 0:
		return "rdb"
	case d.stated:
		return "none"
	case d.aof == "no":
		return "rdb"
	}
	return ""
}

// before is what the configuration of both roles says where that of one is
// read: in Bitnami's charts it is read first, and by default it is an
// append-only file.
func before(in input) disk {
	var d disk
	if len(in.to[0]) == 1 {
		return d
	}
	common, ok := values.Find(in.given, "commonConfiguration").(string)
	if !ok {
		return disk{aof: "yes", stated: true}
	}
	for line := range strings.Lines(common) {
		if words := strings.Fields(line); len(words) > 0 {
			d.read(strings.ToLower(unquoted(words[0])), unquoted(strings.Join(words[1:], " ")))
		}
	}
	return d
}

// modePath is the persistence mode of those whose configuration it is.
func modePath(to []string) []string {
	if len(to) == 1 {
		return []string{"persistenceMode"}
	}
	return []string{to[0], "persistenceMode"}
}

func configuration(in input) result {
	text, _ := in.value.(string)
	if strings.TrimSpace(text) == "" {
		return result{off: isEmpty}
	}
	return configured(in, strings.Split(strings.TrimRight(text, "\n"), "\n"))
}

// directive is a value that is one directive; its name is in the table.
func directive(in input) result {
	if in.word == "save" && in.value == "" {
		return configured(in, []string{`save ""`})
	}
	if isOff(in.value) {
		return result{off: isEmpty}
	}
	if items, ok := in.value.([]any); ok {
		var lines []string
		for _, item := range items {
			lines = append(lines, strings.TrimSpace(in.word+" "+fmt.Sprint(item)))
		}
		return configured(in, lines)
	}
	return configured(in, []string{in.word + " " + plain(in.value)})
}

// directives is a mapping of directives.
func directives(in input) result {
	table, ok := in.value.(map[string]any)
	if !ok || len(table) == 0 {
		return result{off: isEmpty}
	}
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(table)) {
		items, ok := table[name].([]any)
		switch {
		case table[name] == nil:
			lines = append(lines, "# "+name+": null: the server's default")
		case !ok:
			items = []any{table[name]}
		}
		for _, item := range items {
			lines = append(lines, name+" "+plain(item))
		}
	}
	return configured(in, lines)
}

// plain writes a value as the server reads it.
func plain(value any) string {
	if text := values.Text(value); text != "" {
		return text
	}
	return `""`
}

// flags are directives as on the server's command line.
func flags(in input) result {
	items, ok := in.value.([]any)
	if !ok || len(items) == 0 {
		return result{off: isEmpty}
	}
	var words []string
	for _, item := range items {
		words = append(words, plain(item))
	}
	var lines []string
	for _, line := range strings.Split(" "+strings.Join(words, " "), " --") {
		if strings.TrimSpace(line) != "" {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return configured(in, lines)
}

// commands are those that are taken away.
func commands(in input) result {
	for _, role := range []string{"master", "primary"} {
		if there, ok := values.Find(in.given, role+".disableCommands").([]any); ok && len(there) == 0 {
			return result{off: role + ".disableCommands is empty, and any pod may become master"}
		}
	}
	items, ok := in.value.([]any)
	if !ok || len(items) == 0 {
		return result{off: isEmpty}
	}
	var lines []string
	for _, item := range items {
		lines = append(lines, fmt.Sprintf(`rename-command %v ""`, item))
	}
	return configured(in, lines)
}
