//go:build linux

package metrics

import (
	"fmt"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
)

// exporter writes metrics with redis_exporter's names.
func (w writer) exporter(s Pod) {
	i := s.Info
	w.one("redis_up", gauge, "", bit(s.Up))
	if s.Slots != nil {
		w.one("redis_cluster_state", gauge, "", bit(s.Slots.Covered == slot.Count))
	}
	if i == nil {
		return
	}
	for _, m := range fields {
		w.field(i, metric{m.field, m.exported, m.kind, ""})
	}
	w.with("redis_instance_info", i, 1, "role", "redis_version", "redis_build_id", "redis_mode", "os", "maxmemory_policy",
		"tcp_port", "run_id", "process_id", "master_replid", "valkey_version", "valkey_release_stage")
	if i["role"] == "slave" {
		w.with("redis_master_link_up", i, bit(i["master_link_status"] == "up"), "master_host", "master_port")
		w.with("redis_master_last_io_seconds_ago", i, i.Int("master_last_io_seconds_ago"), "master_host", "master_port")
		w.with("redis_master_sync_in_progress", i, i.Int("master_sync_in_progress"), "master_host", "master_port")
	}
	for _, m := range []metric{{"lag", "redis_connected_slave_lag_seconds", gauge, ""}, {"offset", "redis_connected_slave_offset_bytes", gauge, ""}} {
		w.head(m.name, m.kind, m.help)
		for _, r := range i.Replicas() {
			figure := r.Lag
			if m.field == "offset" {
				figure = r.Offset
			}
			fmt.Fprintf(w, "%s{slave_ip=%s,slave_port=%s,slave_state=%s} %d\n", m.name, label(r.IP), label(r.Port), label(r.State), figure)
		}
	}
	databases, commands := i.Databases(), i.Commands()
	w.rows(metric{"keys", "redis_db_keys", gauge, ""}, `{db="db%s"} %s`, databases)
	w.rows(metric{"expires", "redis_db_keys_expiring", gauge, ""}, `{db="db%s"} %s`, databases)
	w.rows(metric{"calls", "redis_commands_total", counter, ""}, `{cmd="%s"} %s`, commands)
	w.rows(metric{"usec", "redis_commands_duration_seconds_total", counter, ""}, `{cmd="%s"} %se-6`, commands)
}

// with writes a gauge that has fields of INFO as labels.
func (w writer) with(name string, i info.Info, figure any, fields ...string) {
	var labels []string
	for _, field := range fields {
		if value, ok := i[field]; ok {
			labels = append(labels, field+"="+label(value))
		}
	}
	w.head(name, gauge, "")
	fmt.Fprintf(w, "%s{%s} %v\n", name, strings.Join(labels, ","), figure)
}
