// Package conf writes the server's configuration file.
package conf

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// Start says how to start the server.
type Start struct {
	External   bool // a server in cluster mode connects to the external master at once
	AppendOnly bool // load the append-only file
	Users      []acl.User
	Release    engine.Release // of the server
}

// Detached is an address without a server. Every server starts as its replica: so it keeps its data, and waits until the
// entrypoint gives it a master.
const Detached = "127.0.0.1:1"

// Variable returns the first part of the configuration file, which may change while the server runs: the defaults, and the
// lines of the user's files. Memory is the container's limit in bytes; 0: none.
func Variable(s settings.Settings, release engine.Release, lines string, memory int64) string {
	var c config
	c.comment("Written by the entrypoint at every start of the server: changes to this file are lost.")
	defaults(&c, s, release)
	if memory > 0 && s.Server.MaxmemoryPercent > 0 {
		c.set("maxmemory", strconv.FormatInt(memory/100*int64(s.Server.MaxmemoryPercent), 10))
	}
	c.raw(strings.TrimSuffix(lines, "\n"))
	return c.String()
}

// Fixed returns the second part: the directives that the pod depends on.
func Fixed(s settings.Settings, start Start) string {
	var c config
	c.comment("From here on the pod depends on it, so it comes last and wins.")
	owned(&c, s, start)
	return c.String()
}

func defaults(c *config, s settings.Settings, release engine.Release) {
	switch s.Data.Persistence {
	case settings.RDB:
		c.raw("save 3600 1 300 100 60 10000")
	case settings.AOF:
		c.set("save", "")
		c.set("appendfsync", "everysec")
	case settings.None:
		c.set("save", "")
	}
	c.set("repl-diskless-sync", "yes")
	c.set("repl-diskless-sync-delay", "0")
	c.set("repl-diskless-load", disklessLoad(s))
	// Otherwise a replica with a full disk crashes at the next write. Its data in memory is still needed.
	c.set("replica-ignore-disk-write-errors", "yes")
	c.set("tcp-keepalive", "60")
	if s.Sharded() && release.Engine == engine.Valkey && release.Since(9, 1) {
		// Otherwise a server with a full disk exits whenever any shard gets another master.
		c.set("cluster-config-save-behavior", "best-effort")
	}
}

// disklessLoad returns repl-diskless-load: how a replica loads a full sync. Both values keep the old data until the new data
// is complete. The others don't work: swapdb needs memory for both data sets, and flush-before-load leaves an empty replica
// behind if the master fails during the sync.
//
// Without a volume an empty replica loads from the socket and needs no disk. With
// one the snapshot goes to disk first, and is there after a restart.
func disklessLoad(s settings.Settings) string {
	if s.Data.Volume && s.Role == settings.Replica && s.Data.Persistence == settings.RDB {
		return "disabled"
	}
	return "on-empty-db"
}

func owned(c *config, s settings.Settings, start Start) {
	c.raw("bind " + s.Server.Bind)
	c.set("port", strconv.Itoa(s.PlainPort()))
	if s.TLS.Certs != nil {
		c.set("tls-port", strconv.Itoa(s.TLS.Port))
		c.raw(Encryption(s))
		if field := s.TLS.ClientsUser; field != "" && start.Release.NamesUsers(field) {
			c.set("tls-auth-clients-user", field)
		}
		// Without shards, this is set again for each master.
		c.set("tls-replication", yesNo(start.External && s.TLS.External != nil || !start.External && s.Sharded() && s.TLS.Only()))
	}
	c.set("protected-mode", "no")
	c.set("unixsocket", s.ServerSocket())
	c.set("unixsocketperm", "700")
	c.set("dir", s.Data.Dir)
	c.set("dbfilename", SnapshotName)
	c.set("daemonize", "no")
	c.set("supervised", "no")
	c.set("logfile", "")
	c.set("appendonly", yesNo(start.AppendOnly))
	if start.Release.Engine == engine.Valkey && start.Release.Since(9, 1) && s.Key != nil {
		// Otherwise a SCAN that goes on at the next master misses keys. Nobody else may know the seed.
		c.set("hash-seed", s.PasswordOf("hash-seed"))
	}
	for _, user := range start.Users {
		c.raw("user " + quoteAll(append([]string{user.Name}, user.Rules...)))
	}
	if s.Key != nil {
		// A master needs it too: after a handover it is a replica.
		c.set("masteruser", acl.Replication)
		c.set("masterauth", s.PasswordOf(acl.Replication))
	}
	if s.PodIP != "" {
		c.set("replica-announce-ip", s.PodIP)
		if port := AnnouncedPort(s); port != 0 {
			c.set("replica-announce-port", strconv.Itoa(port))
		}
	}
	c.set("replica-read-only", "yes")
	for _, directive := range ReadsWithoutMaster(s.Sharded()) {
		c.set(directive, "no")
	}
	lag := seconds(s.Replication.MaxLag)
	if s.Election.Failover {
		lag = 2 // it protects writes if the server was frozen together with the entrypoint, and wakes up first
	}
	c.set("min-replicas-to-write", strconv.Itoa(s.Replication.MinReplicasToWrite))
	c.set("min-replicas-max-lag", strconv.Itoa(lag))
	if s.HasSentinels() {
		// A Sentinel outside the release must not promote a replica.
		c.set("replica-priority", "0")
	}
	if s.Sharded() {
		shard(c, s)
	} else {
		c.raw("replicaof " + strings.Replace(Detached, ":", " ", 1))
	}
}

// ClosedPort is the port that a server of the release announces to an external master. The Sentinels of that master would
// otherwise find the server, promote it in their failovers, and turn it back into a replica after its promotion.
const ClosedPort = 1

// AnnouncedPort returns the port that a replica names to its master. With 0, it names the one that fits its link.
func AnnouncedPort(s settings.Settings) int {
	if s.TLS.Certs != nil {
		return 0
	}
	return s.Server.Port
}

// NodeTimeout is after how many milliseconds the servers of a cluster take a silent one for failed.
const NodeTimeout = 5000

// shard makes the server a node of a cluster. The cluster never elects a master: the pods of a shard do.
func shard(c *config, s settings.Settings) {
	c.set("cluster-enabled", "yes")
	c.set("cluster-config-file", NodesFile)
	c.set("cluster-port", strconv.Itoa(s.Server.BusPort))
	c.set("cluster-announce-ip", s.PodIP)
	if s.AnnouncesNames() {
		c.set("cluster-announce-hostname", s.AnnounceHost)
		c.set("cluster-preferred-endpoint-type", "hostname")
	}
	if s.TLS.Only() {
		c.set("tls-cluster", "yes")
	}
	c.set("cluster-node-timeout", strconv.Itoa(NodeTimeout))
	c.set("cluster-replica-no-failover", "yes")
	c.set("cluster-allow-replica-migration", "no")
	c.set("cluster-require-full-coverage", "no")
	// Whatever role the cluster gives it, the server neither replicates nor accepts writes before its pod allows it.
	c.set("masteruser", acl.Nobody)
	c.set("masterauth", acl.Nobody)
	c.set("min-replicas-to-write", strconv.Itoa(mastership.Fenced))
}

// ReadsWithoutMaster returns the directives that let a server answer reads while it has no connection to a master, or to
// the cluster. They are off when it starts: if it has lost its data, clients must not see an empty server. They are turned
// on once it is master, or was in sync with one.
func ReadsWithoutMaster(cluster bool) []string {
	if cluster {
		return []string{"replica-serve-stale-data", "cluster-allow-reads-when-down"}
	}
	return []string{"replica-serve-stale-data"}
}

// Encryption returns the directives for the files that package certs writes.
func Encryption(s settings.Settings) string {
	file := func(name string) string { return Quote(filepath.Join(s.Server.RunDir, name)) }
	return "tls-cert-file " + file(certs.CertFile) + "\ntls-key-file " + file(certs.KeyFile) + "\ntls-ca-cert-file " + file(certs.CAFile) +
		"\ntls-auth-clients " + s.TLS.Clients
}

// SnapshotName is the name of the snapshot in the data directory, AppendDir that of the
// directory with the append-only files since 7.0, AppendFile that of the single file before.
const (
	SnapshotName = "dump.rdb"

	AppendDir  = "appendonlydir"
	AppendFile = "appendonly.aof"

	NodesFile = "nodes.conf" // the cluster's nodes, in a sharded release
)

type config struct{ strings.Builder }

func (c *config) comment(text string)    { c.raw("# " + text) }
func (c *config) set(name, value string) { c.raw(name + " " + Quote(value)) }
func (c *config) raw(line string)        { c.WriteString(line + "\n") }
func yesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// seconds rounds up, because zero would mean no limit.
func seconds(d time.Duration) int { return int((d + time.Second - 1) / time.Second) }

func quoteAll(words []string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = Quote(word)
	}
	return strings.Join(quoted, " ")
}

// Quote writes an argument so that the server's parser (sdssplitargs) reads back
// the same bytes.
func Quote(s string) string {
	plain := s != ""
	for _, b := range []byte(s) {
		if b <= ' ' || b >= 0x7F || b == '"' || b == '\'' || b == '\\' || b == '#' {
			plain = false
		}
	}
	if plain {
		return s
	}
	var q strings.Builder
	q.WriteByte('"')
	for _, b := range []byte(s) {
		switch {
		case b == '"' || b == '\\':
			q.WriteByte('\\')
			q.WriteByte(b)
		case b < ' ' || b >= 0x7F:
			fmt.Fprintf(&q, `\x%02x`, b)
		default:
			q.WriteByte(b)
		}
	}
	q.WriteByte('"')
	return q.String()
}
