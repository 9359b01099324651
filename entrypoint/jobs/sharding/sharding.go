// Package sharding finds what clients of a single server do that would not work with shards. It does no I/O.
package sharding

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// Check collects findings. The zero value is ready to use.
type Check struct {
	findings     map[string]*Finding  // by Problem
	transactions map[string]*[]string // the keys so far, by client
	script       *script              // the one that runs
}

// Finding is one kind of problem.
type Finding struct {
	Problem, Fix, Example string
	Count                 int64
}

type script struct {
	name string
	keys []string // that it has declared, or used so far
}

const (
	fixTag      = "give these keys the same {tag}"
	fixDatabase = "use prefixes in database 0. From Valkey 9.0 on, the directive cluster-databases adds databases"
)

// split are the commands that the write endpoint runs on several shards.
var split = []string{"MGET", "MSET", "DEL", "UNLINK", "EXISTS", "TOUCH"}

// queues are job queues that need several keys at once, by how their keys begin.
var queues = [][2]string{{"bull:", "Bull or BullMQ"}, {"_kombu.binding.", "Celery"}, {"queue:", "Sidekiq"}, {"rq:", "RQ"}}

// Findings returns all findings, the most frequent first.
func (c *Check) Findings() []*Finding {
	return slices.SortedFunc(maps.Values(c.findings), func(a, b *Finding) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Problem, b.Problem))
	})
}

func (c *Check) add(n int64, problem, fix string, example ...string) {
	if c.findings == nil {
		c.findings = map[string]*Finding{}
	}
	if c.findings[problem] == nil {
		c.findings[problem] = &Finding{Problem: problem, Fix: fix}
		if len(example) > 0 {
			c.findings[problem].Example = fmt.Sprintf("%.80q", example)
		}
	}
	c.findings[problem].Count += n
}

// Database checks a database that has keys.
func (c *Check) Database(number int, keys int64) {
	if number > 0 {
		c.add(keys, fmt.Sprintf("keys in database %d", number), fixDatabase)
	}
}

// Key checks the name of a key.
func (c *Check) Key(key string) {
	for _, queue := range queues {
		if strings.HasPrefix(key, queue[0]) && !strings.Contains(key, "{") {
			c.add(1, "keys of "+queue[1]+" without a tag", "see https://github.com/helm-valkey/helm-valkey/blob/main/docs/cluster.md#job-queues", key)
		}
	}
}

// Command checks the next command that the server ran, with its keys.
func (c *Check) Command(m Monitored, keys []string) {
	name := strings.ToUpper(m.Args[0])
	if m.Client == "lua" {
		c.inScript(keys)
		return
	}
	if m.Database > 0 {
		c.add(1, fmt.Sprintf("commands in database %d", m.Database), fixDatabase, name)
	}
	c.script = nil
	switch transaction := c.transactions[m.Client]; {
	case name == "MULTI" && !strings.HasPrefix(m.Client, "unix:"): // all clients of a socket have the same name
		if c.transactions == nil {
			c.transactions = map[string]*[]string{}
		}
		c.transactions[m.Client] = new([]string)
	case transaction != nil && (name == "EXEC" || name == "DISCARD"):
		c.together("transactions", *transaction)
		delete(c.transactions, m.Client)
	case transaction != nil:
		*transaction = append(*transaction, keys...)
	case !slices.Contains(split, name):
		c.together(name, keys)
	}
	if strings.HasPrefix(name, "EVAL") || strings.HasPrefix(name, "FCALL") {
		c.script = &script{name, keys}
	}
}

// inScript checks the keys of a command of the script that runs. The write endpoint sends a script to the shard of its first key.
func (c *Check) inScript(keys []string) {
	s := c.script
	if s == nil {
		return
	}
	for _, key := range keys {
		if !slices.Contains(s.keys, key) && (len(s.keys) == 0 || slotOf(key) != slotOf(s.keys[0])) {
			c.add(1, s.name+" with keys that it does not declare", "pass them as KEYS, with the same {tag}", key)
			c.script = nil
			return
		}
	}
}

// together checks keys that have to be in one slot.
func (c *Check) together(what string, keys []string) {
	if i := slices.IndexFunc(keys, func(key string) bool { return slotOf(key) != slotOf(keys[0]) }); i > 0 {
		c.add(1, what+" with keys of several slots", fixTag, keys[0], keys[i])
	}
}

func slotOf(key string) int { return slot.Of([]byte(key)) }

// Monitored is a command as MONITOR shows it.
type Monitored struct {
	Database int
	Client   string // its address, or "lua"
	Args     []string
}

// ParseMonitored reads a line such as: 1339518083.107412 [0 127.0.0.1:60866] "get" "key". It leaves out an argument that was cut off.
func ParseMonitored(line string) (m Monitored, ok bool) {
	_, rest, _ := strings.Cut(line, " [")
	database, rest, _ := strings.Cut(rest, " ")
	m.Client, rest, _ = strings.Cut(rest, `] "`)
	m.Database, _ = strconv.Atoi(database)
	for rest = `"` + rest; ; {
		quoted, err := strconv.QuotedPrefix(rest)
		if err != nil {
			return m, len(m.Args) > 0
		}
		arg, _ := strconv.Unquote(quoted)
		m.Args, rest = append(m.Args, arg), strings.TrimPrefix(rest[len(quoted):], " ")
	}
}
