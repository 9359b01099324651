//go:build linux

// Package metrics writes a pod's metrics in Prometheus' text format. They cover common alerts, so the server needs no
// exporter.
package metrics

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
)

// Pod has the values for a pod's metrics.
type Pod struct {
	Info            info.Info // the server's last answer; nil before the first
	Engine, Release string
	Role            string // of the server: master, replica or none
	Up              bool   // the server answers
	Ready           bool
	Waiting         bool // there has been no master for longer than a failover takes
	Fenced          bool // this master may not accept writes
	Leaving         bool // told to stop
	Term            uint64
	Restarts        int               // of the server in place
	Failovers       int               // in which this pod became master
	Handovers       map[string]int    // by result
	Diverged        int               // how often writes were saved that no other pod had
	Lost            int64             // the Unix time when this pod became master without the writes of a later one; 0: never
	FailedSyncs     int               // from the master
	Copies          int               // of the data that there should be
	Lag             time.Duration     // how far this replica is behind its master
	MaxLag          time.Duration     // a replica further behind does not count
	Names           map[string]string // pods by address
	OldLogins       int               // clients that logged in with an old password
	Endpoint        *endpoint.Stats   // nil if there is no write endpoint
	External        *External         // nil unless this pod follows an external master
	Expires         time.Time         // the server's certificate; zero without TLS
	Slots           *Slots            // nil unless the release has shards
	Exporter        bool              // also write them with redis_exporter's names
	BackupBegan     int64             // the Unix time when the last backup started; 0: none did
	BackupGood      int64             // the same for the last one that succeeded
	BackupProved    int64             // when a backup last passed its test
	Archived        int64             // the last time that the archive can restore
	VolumeUsed      int64
	VolumeSize      int64 // 0: there is no volume
}

// Slots are those that the keys of a release with shards are divided into.
type Slots struct {
	Served  int  `json:"served"`  // by this server
	Covered int  `json:"covered"` // by any, of 16384
	Moving  bool `json:"moving"`  // to another shard
}

// External is the state of replication from an external master.
type External struct {
	LinkUp bool
	Lag    int64 // in bytes
}

// metric is one field of INFO as a metric. Kind is gauge or counter.
type metric struct{ field, name, kind, help string }

// fields are passed on as they are, except that a state is 1 for "ok" and 0 for anything else. Absent ones, which the release
// does not know, are left out.
var fields = []struct {
	metric
	exported string // the name that redis_exporter gives it, if its dashboards or common alerts need it
}{
	{metric{"uptime_in_seconds", "valkey_uptime_seconds", gauge, "Seconds since the server started."}, "redis_uptime_in_seconds"},
	{metric{"connected_clients", "valkey_connected_clients", gauge, "Client connections, replicas not among them."}, "redis_connected_clients"},
	{metric{"blocked_clients", "valkey_blocked_clients", gauge, "Clients in a blocking command."}, "redis_blocked_clients"},
	{metric{"maxclients", "valkey_max_clients", gauge, "Limit of client connections."}, "redis_max_clients"},
	{metric{"rejected_connections", "valkey_rejected_connections_total", counter, "Connections refused for the limit."}, "redis_rejected_connections_total"},
	{metric{"total_connections_received", "valkey_connections_received_total", counter, "Connections accepted."}, "redis_connections_received_total"},
	{metric{"used_memory", "valkey_memory_used_bytes", gauge, "Memory that the allocator gave the server."}, "redis_memory_used_bytes"},
	{metric{"used_memory_rss", "valkey_memory_rss_bytes", gauge, "Resident memory."}, "redis_memory_used_rss_bytes"},
	{metric{"used_memory_peak", "valkey_memory_peak_bytes", gauge, "Highest use of memory."}, "redis_memory_used_peak_bytes"},
	{metric{"used_memory_dataset", "valkey_memory_dataset_bytes", gauge, "Memory of the data set."}, ""},
	{metric{"maxmemory", "valkey_memory_max_bytes", gauge, "Limit of memory; 0 is none."}, "redis_memory_max_bytes"},
	{metric{"mem_fragmentation_ratio", "valkey_memory_fragmentation_ratio", gauge, "Resident memory to memory in use."}, "redis_mem_fragmentation_ratio"},
	{metric{"total_commands_processed", "valkey_commands_processed_total", counter, "Commands run."}, "redis_commands_processed_total"},
	{metric{"instantaneous_ops_per_sec", "valkey_ops_per_second", gauge, "Commands a second, as the server samples them."}, ""},
	{metric{"total_net_input_bytes", "valkey_net_input_bytes_total", counter, "Bytes received."}, "redis_net_input_bytes_total"},
	{metric{"total_net_output_bytes", "valkey_net_output_bytes_total", counter, "Bytes sent."}, "redis_net_output_bytes_total"},
	{metric{"total_error_replies", "valkey_error_replies_total", counter, "Commands answered with an error."}, ""},
	{metric{"keyspace_hits", "valkey_keyspace_hits_total", counter, "Lookups of keys that exist."}, "redis_keyspace_hits_total"},
	{metric{"keyspace_misses", "valkey_keyspace_misses_total", counter, "Lookups of keys that do not exist."}, "redis_keyspace_misses_total"},
	{metric{"evicted_keys", "valkey_evicted_keys_total", counter, "Keys evicted for the limit of memory."}, "redis_evicted_keys_total"},
	{metric{"expired_keys", "valkey_expired_keys_total", counter, "Keys that expired."}, "redis_expired_keys_total"},
	{metric{"loading", "valkey_loading", gauge, "1 while the server loads data."}, ""},
	{metric{"rdb_changes_since_last_save", "valkey_rdb_changes_since_last_save", gauge, "Writes since the last snapshot."}, "redis_rdb_changes_since_last_save"},
	{metric{"rdb_last_save_time", "valkey_rdb_last_save_timestamp_seconds", gauge, "Time of the last snapshot."}, "redis_rdb_last_save_timestamp_seconds"},
	{metric{"rdb_last_bgsave_time_sec", "valkey_rdb_last_bgsave_duration_seconds", gauge, "How long the last snapshot took; -1 for none."}, ""},
	{metric{"rdb_bgsave_in_progress", "valkey_rdb_bgsave_in_progress", gauge, "1 while a snapshot is taken."}, ""},
	{metric{"aof_enabled", "valkey_aof_enabled", gauge, "1 while the append-only file is on."}, ""},
	{metric{"aof_rewrite_in_progress", "valkey_aof_rewrite_in_progress", gauge, "1 while the append-only file is rewritten."}, ""},
	{metric{"aof_current_size", "valkey_aof_current_size_bytes", gauge, "Size of the append-only file."}, ""},
	{metric{"aof_delayed_fsync", "valkey_aof_delayed_fsync_total", counter, "Writes that waited for the disk."}, ""},
	{metric{"latest_fork_usec", "valkey_latest_fork_microseconds", gauge, "How long the last fork took."}, ""},
	{metric{"sync_full", "valkey_full_resyncs_total", counter, "Full resyncs given to replicas."}, ""},
	{metric{"sync_partial_ok", "valkey_partial_resyncs_total", counter, "Partial resyncs given to replicas."}, ""},
	{metric{"sync_partial_err", "valkey_partial_resyncs_denied_total", counter, "Partial resyncs that became full ones."}, ""},
	{metric{"repl_backlog_size", "valkey_replication_backlog_size_bytes", gauge, "Size of the replication backlog."}, ""},
	{metric{"pubsub_channels", "valkey_pubsub_channels", gauge, "Channels with subscribers."}, ""},
	{metric{info.SlowCommands, "valkey_slow_commands_total", counter, "Commands that took longer than slowlog-log-slower-than."}, ""},
	{metric{"rdb_last_bgsave_status", "valkey_rdb_last_bgsave_ok", gauge, "1 if the last snapshot succeeded."}, "redis_rdb_last_bgsave_status"},
	{metric{"aof_last_write_status", "valkey_aof_last_write_ok", gauge, "1 if the last write to the append-only file succeeded."}, "redis_aof_last_write_status"},
	{metric{"aof_last_bgrewrite_status", "valkey_aof_last_rewrite_ok", gauge, "1 if the last rewrite of the append-only file succeeded."}, ""},
	{metric{"total_system_memory", "", gauge, ""}, "redis_total_system_memory_bytes"},
	{metric{"used_cpu_sys", "", counter, ""}, "redis_cpu_sys_seconds_total"},
	{metric{"used_cpu_user", "", counter, ""}, "redis_cpu_user_seconds_total"},
	{metric{"connected_slaves", "", gauge, ""}, "redis_connected_slaves"},
	{metric{"master_repl_offset", "", gauge, ""}, "redis_master_repl_offset"},
	{metric{"cluster_enabled", "", gauge, ""}, "redis_cluster_enabled"},
}

const (
	gauge   = "gauge"
	counter = "counter"
)

// Write writes all metrics of a pod.
func Write(to io.Writer, s Pod) error {
	w := writer{bufio.NewWriter(to)}
	w.pod(s)
	w.endpoint(s)
	w.replication(s)
	w.external(s.External)
	w.certificate(s.Expires)
	w.slots(s.Slots)
	if s.VolumeSize > 0 {
		w.one("valkey_volume_used_bytes", gauge, "Space in use on the data volume.", s.VolumeUsed)
		w.one("valkey_volume_size_bytes", gauge, "Size of the data volume.", s.VolumeSize)
	}
	if s.BackupBegan > 0 {
		w.one("valkey_backup_last_attempt_timestamp_seconds", gauge, "Time when the last backup started.", s.BackupBegan)
		w.one("valkey_backup_last_success_timestamp_seconds", gauge, "Time of the data in the last good backup; 0 if none succeeded.", s.BackupGood)
	}
	if s.BackupProved > 0 {
		w.one("valkey_backup_last_verified_timestamp_seconds", gauge, "Time when a server last loaded a backup as a test.", s.BackupProved)
	}
	w.one("valkey_backup_archived_timestamp_seconds", gauge, "Latest point in time that can be restored; 0 without an archive.", s.Archived)
	for _, m := range fields {
		w.field(s.Info, m.metric)
	}
	databases, commands := s.Info.Databases(), s.Info.Commands()
	w.rows(metric{"keys", "valkey_db_keys", gauge, "Keys by database."}, `{db="%s"} %s`, databases)
	w.rows(metric{"expires", "valkey_db_expiring_keys", gauge, "Keys with an expiry by database."}, `{db="%s"} %s`, databases)
	w.rows(metric{"calls", "valkey_commands_total", counter, "Calls by command."}, `{command="%s"} %s`, commands)
	w.rows(metric{"usec", "valkey_commands_duration_seconds_total", counter, "Time that the server spent on them by command."}, `{command="%s"} %se-6`, commands)
	if s.Exporter {
		w.exporter(s)
	}
	return w.Flush()
}

type writer struct{ *bufio.Writer }

func (w writer) head(name, kind, help string) {
	if help != "" {
		fmt.Fprintf(w, "# HELP %s %s\n", name, help)
	}
	fmt.Fprintf(w, "# TYPE %s %s\n", name, kind)
}

func (w writer) one(name, kind, help string, value any) {
	w.head(name, kind, help)
	fmt.Fprintf(w, "%s %v\n", name, value)
}

// field writes a field of INFO, if the metric has a name.
func (w writer) field(i info.Info, m metric) {
	value := i[m.field]
	if value == "ok" || value == "err" {
		value = strconv.Itoa(bit(value == "ok"))
	}
	if value != "" && m.name != "" {
		w.one(m.name, m.kind, m.help, value)
	}
}

func (w writer) labelled(name, key, value string, figure any) {
	fmt.Fprintf(w, "%s{%s=%s} %v\n", name, key, label(value), figure)
}

func (w writer) pod(s Pod) {
	w.one("valkey_up", gauge, "1 if the server answers.", bit(s.Up))
	w.head("valkey_info", gauge, "Engine and release of the server.")
	fmt.Fprintf(w, "valkey_info{engine=%s,release=%s} 1\n", label(s.Engine), label(s.Release))
	w.head("valkey_role", gauge, "1 for the server's role.")
	fmt.Fprintf(w, "valkey_role{role=%s} 1\n", label(s.Role))
	w.one("valkey_ready", gauge, "1 if the pod is ready.", bit(s.Ready))
	w.one("valkey_holding", gauge, "1 while there is no master, and pods are missing that an election needs.", bit(s.Waiting))
	w.one("valkey_term", gauge, "Number of the mastership that this pod follows.", s.Term)
	w.one("valkey_failovers_total", counter, "Times that this pod became master without a handover.", s.Failovers)
	w.one("valkey_restarts_total", counter, "Restarts of the server in place, after it died.", s.Restarts)
	w.one("valkey_failed_full_syncs_total", counter, "Full resyncs from the master that failed.", s.FailedSyncs)
	w.one("valkey_old_password_connections", gauge, "Connections of clients that logged in with an old password.", s.OldLogins)
	w.head("valkey_handovers_total", counter, "Handovers of mastership from this pod, by result.")
	for _, result := range []string{"done", "failed"} {
		w.labelled("valkey_handovers_total", "result", result, s.Handovers[result])
	}
}

func (w writer) certificate(expires time.Time) {
	if !expires.IsZero() {
		w.one("valkey_certificate_expiry_seconds", gauge, "Seconds until the server's certificate expires.", int(time.Until(expires).Seconds()))
	}
}

func (w writer) slots(s *Slots) {
	if s == nil {
		return
	}
	w.one("valkey_cluster_slots", gauge, "Slots whose keys this server serves.", s.Served)
	w.one("valkey_cluster_slots_covered", gauge, "Slots that any server serves: 16384 if none is missing.", s.Covered)
	w.one("valkey_cluster_slots_moving", gauge, "1 while this pod gives slots to another shard.", bit(s.Moving))
}

func (w writer) replication(s Pod) {
	switch s.Role {
	case "replica":
		w.one("valkey_master_link_up", gauge, "1 if this replica's link to its master is up.", bit(s.Info["master_link_status"] == "up"))
		w.one("valkey_master_sync_in_progress", gauge, "1 during a full sync from the master.", bit(s.Info.Is("master_sync_in_progress")))
		w.one("valkey_master_last_io_seconds", gauge, "Seconds since this replica last heard of its master; -1 without a link.", s.Info.Int("master_last_io_seconds_ago"))
		w.one("valkey_master_lag_seconds", gauge, "Seconds by which this replica's data is behind its master's.", int(s.Lag.Seconds()))
	case "master":
		w.master(s)
	default:
		return
	}
	w.one("valkey_replication_offset_bytes", gauge, "Replication offset.", s.Info.Int("master_repl_offset"))
}

func (w writer) external(e *External) {
	if e == nil {
		return
	}
	w.one("valkey_external_master_link_up", gauge, "1 if the link to the external master is up and no full resync is under way.", bit(e.LinkUp))
	if e.LinkUp {
		w.one("valkey_external_master_lag_bytes", gauge, "Bytes of the external master's replication stream that are missing here.", e.Lag)
	}
}

func (w writer) master(s Pod) {
	replicas := s.Info.Replicas()
	w.one("valkey_connected_replicas", gauge, "Replicas connected to this master.", len(replicas))
	effective := 1
	w.head("valkey_replica_lag_seconds", gauge, "Seconds since the replica last acknowledged.")
	for _, r := range replicas {
		fmt.Fprintf(w, "valkey_replica_lag_seconds{replica=%s} %d\n", label(cmp.Or(s.Names[r.IP], r.IP)), r.Lag)
	}
	w.head("valkey_replica_lag_bytes", gauge, "Bytes of the replication stream that the replica has not acknowledged.")
	for _, r := range replicas {
		fmt.Fprintf(w, "valkey_replica_lag_bytes{replica=%s} %d\n", label(cmp.Or(s.Names[r.IP], r.IP)), max(0, s.Info.Int("master_repl_offset")-r.Offset))
		if r.State == "online" && time.Duration(r.Lag)*time.Second <= s.MaxLag {
			effective++
		}
	}
	w.one("valkey_effective_rf_min", gauge, "Copies of the data that are in sync: the master and its replicas within the lag bound.", effective)
	w.one("valkey_underreplicated", gauge, "Copies of the data that are missing.", max(0, s.Copies-effective))
}

// rows writes one metric for several items. The format takes the name of an item and its value.
func (w writer) rows(m metric, sample string, all map[string]map[string]string) {
	w.head(m.name, m.kind, m.help)
	for _, name := range slices.SortedFunc(maps.Keys(all), byNumber) {
		fmt.Fprintf(w, m.name+sample+"\n", name, cmp.Or(all[name][m.field], "0"))
	}
}

func byNumber(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b)) }

func bit(b bool) int {
	if b {
		return 1
	}
	return 0
}

var labels = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`)

func label(value string) string { return `"` + labels.Replace(value) + `"` }
