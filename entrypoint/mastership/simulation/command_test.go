package simulation

import (
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// command runs a command of the entrypoint. Those that change nothing here are just accepted.
func (s *valkey) command(args []string) (resp.Value, error) {
	w := s.pod.world
	if s.loads && args[0] != "INFO" && args[0] != "AUTH" {
		return resp.Value{}, resp.Error("LOADING the data")
	}
	switch strings.Join(args[:min(2, len(args))], " ") {
	case "INFO", "INFO replication":
		return resp.Value{Str: s.info()}, nil
	case "REPLICAOF NO":
		s.promote()
	case "CONFIG SET":
		if args[2] == "min-replicas-to-write" {
			s.least, _ = strconv.Atoi(args[3])
		}
		if args[2] == "masteruser" {
			s.logsIn = args[3] == acl.Replication
		}
	case "ACL SETUSER":
		if args[2] == acl.Replication {
			s.serves = !slices.Contains(args, "off")
		}
	case "FLUSHALL ASYNC":
		if !s.master || w.now < s.pausedTo {
			return resp.Value{}, resp.Error("READONLY")
		}
		w.trace(s.pod, "FLUSHALL")
		s.data, s.offset = 0, s.offset+30
	case "CLIENT PAUSE":
		ms, _ := strconv.Atoi(args[2])
		s.pausedTo = w.now + millisecond*time.Duration(ms)
	case "CLIENT UNPAUSE":
		s.pausedTo = 0
	case "CLIENT LIST":
		text := ""
		for i := range s.slots {
			if args[3] == "replica" {
				text += "addr=" + s.slots[i].conn.ends[toReplica].pod.address() + "\n"
			}
		}
		return resp.Value{Str: text}, nil
	case "CLIENT KILL":
		switch {
		case args[2] == "ADDR":
			s.disconnectReplica(w.at(args[3]))
		case args[3] == "replica":
			s.drop()
		case args[3] == "master" && s.up: // a full sync goes on
			s.disconnect()
		}
	case "REPLCONF GETACK":
		if s.link != nil && s.up {
			s.acknowledge()
		}
	default:
		if args[0] == "REPLICAOF" {
			s.follow(net.JoinHostPort(args[1], args[2]))
		}
		if args[0] == "CLUSTER" {
			reply, err := s.clusterCommand(args[1:])
			return resp.Value{Str: reply}, err
		}
	}
	return resp.Value{Str: "OK"}, nil
}

func (s *valkey) follow(address string) {
	if address == conf.Detached {
		s.replicaof(nil)
	} else {
		s.replicaof(s.pod.world.at(address))
	}
}

// info is the reply to INFO.
func (s *valkey) info() string {
	var b strings.Builder
	field := func(name, value string) {
		b.WriteString(name)
		b.WriteByte(':')
		b.WriteString(value)
		b.WriteString("\r\n")
	}
	if s.loads {
		field("loading", "1")
	}
	field("master_replid", s.replid)
	field("master_repl_offset", strconv.FormatInt(s.offset, 10))
	field("rdb_last_bgsave_status", "ok")
	if s.replid2 != "" {
		field("master_replid2", s.replid2)
		field("second_repl_offset", strconv.FormatInt(s.second, 10))
	}
	field("repl_backlog_active", strconv.Itoa(count(s.backlog != noBacklog)))
	if s.data != 0 {
		field("db0", "keys=1")
	}
	if s.master {
		field("role", "master")
	} else {
		source, link := conf.Detached, "down"
		if s.source != nil {
			source = s.source.address()
		}
		if s.up && s.link != nil {
			link = "up"
		}
		host, port, _ := net.SplitHostPort(source)
		field("role", "slave")
		field("master_host", host)
		field("master_port", port)
		field("master_link_status", link)
		if s.syncs {
			field("master_sync_in_progress", "1")
		}
		if s.dropped && s.syncs {
			field("loading", "1")
		}
	}
	field("connected_slaves", strconv.Itoa(len(s.slots)))
	for i := range s.slots {
		l, state := &s.slots[i], "send_bulk"
		if l.online {
			state = "online"
		}
		field("slave"+strconv.Itoa(i), fmt.Sprintf("ip=%s,port=%d,state=%s,offset=%d,lag=%d", l.conn.ends[toReplica].pod.ip, port, state, l.offset, s.seconds()-l.acked))
	}
	return b.String()
}
