// Package info reads the answer to INFO.
package info

import (
	"maps"
	"strconv"
	"strings"
)

// Info is one answer to INFO: fields by name, without the headings. Fields that a
// release does not have are absent, and read as zero.
type Info map[string]string

// SlowCommands is a field that the entrypoint adds: how many commands the server has put into its slow log.
const SlowCommands = "total_slow_commands"

// Replica is one replica as its master lists it ("slave0:ip=…,port=…,state=…").
// Offset is the last acknowledged one in bytes, Lag the seconds since then.
type Replica struct {
	IP     string
	Port   string
	State  string
	Offset int64
	Lag    int64
}

// Parse parses the text of INFO. It ignores lines that are not fields.
func Parse(text string) Info {
	fields := Info{}
	for line := range strings.Lines(text) {
		line = strings.TrimRight(line, "\r\n")
		if strings.HasPrefix(line, "#") {
			continue
		}
		if name, value, ok := strings.Cut(line, ":"); ok {
			fields[name] = value
		}
	}
	return fields
}

// With returns i with new fields of the section "replication". It removes old fields that are missing in the new section.
func (i Info) With(replication Info) Info {
	all := make(Info, len(i)+len(replication))
	for name, value := range i {
		if !strings.HasPrefix(name, "slave") && !strings.HasPrefix(name, "master_") {
			all[name] = value
		}
	}
	maps.Copy(all, replication)
	return all
}

// Int is a field as an integer; zero if it is absent or not one.
func (i Info) Int(name string) int64 {
	value := i[name]
	if value == "" {
		return 0 // ParseInt would make an error
	}
	n, _ := strconv.ParseInt(value, 10, 64)
	return n
}

// Is reports whether a field is 1.
func (i Info) Is(name string) bool { return i[name] == "1" }

// Keys is the number of keys in all databases, from the keyspace section.
func (i Info) Keys() int64 {
	var keys int64
	for name, value := range i {
		if !isDatabase(name) {
			continue
		}
		n, _ := strconv.ParseInt(pairs(value)["keys"], 10, 64)
		keys += n
	}
	return keys
}

// KeysMemory returns how many bytes the server needs for its keys.
func (i Info) KeysMemory() int64 {
	used := i.Int("used_memory")
	for _, other := range []string{"used_memory_startup", "mem_clients_normal", "mem_clients_slaves", "mem_replication_backlog"} {
		used -= i.Int(other)
	}
	return max(used, 0)
}

// Diverges reports whether a replica has failed to run a command of its master.
func (i Info) Diverges() bool { return i.Int("unexpected_error_replies") > 0 }

// HasData reports whether the server has any data: keys or functions.
func (i Info) HasData() bool { return i.Keys() > 0 || i.Int("number_of_functions") > 0 }

// Databases lists keys, expires and so on by database number ("0").
func (i Info) Databases() map[string]map[string]string {
	databases := map[string]map[string]string{}
	for name, value := range i {
		if isDatabase(name) {
			databases[strings.TrimPrefix(name, "db")] = pairs(value)
		}
	}
	return databases
}

// Commands returns the fields of commandstats, such as calls and usec, by command name.
func (i Info) Commands() map[string]map[string]string {
	commands := map[string]map[string]string{}
	for name, value := range i {
		if command, ok := strings.CutPrefix(name, "cmdstat_"); ok {
			commands[command] = pairs(value)
		}
	}
	return commands
}

func isDatabase(name string) bool {
	number, ok := strings.CutPrefix(name, "db")
	if !ok {
		return false
	}
	_, err := strconv.Atoi(number)
	return err == nil
}

// Replicas are those connected to this server, in the server's order.
func (i Info) Replicas() []Replica {
	var replicas []Replica
	for n := range i.Int("connected_slaves") {
		line, ok := i["slave"+strconv.FormatInt(n, 10)]
		if !ok {
			break
		}
		p := pairs(line)
		if p["port"] == "0" {
			continue // it only downloads a snapshot
		}
		offset, _ := strconv.ParseInt(p["offset"], 10, 64)
		lag, _ := strconv.ParseInt(p["lag"], 10, 64)
		replicas = append(replicas, Replica{IP: p["ip"], Port: p["port"], State: p["state"], Offset: offset, Lag: lag})
	}
	return replicas
}

func pairs(text string) map[string]string {
	m := map[string]string{}
	for pair := range strings.SplitSeq(text, ",") {
		if key, value, ok := strings.Cut(pair, "="); ok {
			m[key] = value
		}
	}
	return m
}
