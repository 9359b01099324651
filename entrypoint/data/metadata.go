// Package data keeps track of the files in the data directory: which of them have the newest data, up to which replication
// offset, and whether they have everything that the server had in memory.
package data

import (
	"os"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// Metadata describes the data at the last poll of the server.
type Metadata struct {
	Position
	Process  uint64 `json:"process"`            // the server process that had it
	Since    uint64 `json:"since"`              // the first process since which no data was lost
	BootID   string `json:"bootID"`             // of the machine then
	Files    string `json:"files,omitempty"`    // the newest data is in these: settings.AOF or settings.RDB
	Complete bool   `json:"complete,omitempty"` // the append-only file has every write up to Offset
	Alone    bool   `json:"alone,omitempty"`    // a master without an in-sync replica, so no other pod has more
	Clean    bool   `json:"clean,omitempty"`    // the server saved everything when it stopped

	// Written is the offset of the last write that this server accepted as master. Offset also grows with the pings that a
	// master sends to its replicas. 0: it accepted no write that a later master could lack.
	Written int64  `json:"written,omitempty"`
	changes string // the server's own count of writes, for Written
}

// maxLag is for how many seconds a silent replica counts as in sync: it may have more than the append-only file, because a
// busy disk delays writes.
const maxLag = 2

// update updates the Metadata from INFO. It returns false, and changes nothing, for a replica without a link to its master:
// its position is unknown.
func (m *Metadata) update(i info.Info, persistence string) bool {
	master := i["role"] == "master"
	if i.Is("loading") || !master && (i["master_link_status"] != "up" || i.Is("master_sync_in_progress")) {
		return false
	}
	offset := i.Int("master_repl_offset")
	if i.Int("aof_buffer_length") > 0 && i["master_replid"] == m.Replid {
		// The disk is busy, so the append-only file does not have these writes yet.
		offset = m.Offset
	}
	m.advance(i["master_replid"], offset, i["master_replid2"], i.Int("second_repl_offset")-1)
	m.HasData = i.HasData()
	m.Clean = false
	// A complete file stays complete during a rewrite.
	rewriting := i.Is("aof_rewrite_in_progress") || i.Is("aof_rewrite_scheduled")
	m.Complete = i.Is("aof_enabled") && i["aof_last_write_status"] == "ok" && (m.Complete || !rewriting)
	switch {
	case m.Complete:
		m.Files = settings.AOF
	case !i.Is("aof_enabled") && persistence != settings.AOF:
		m.Files = settings.RDB
	}
	m.Alone = master && !slices.ContainsFunc(i.Replicas(), func(r info.Replica) bool { return r.Lag <= maxLag })
	m.updateWritten(i, master)
	return true
}

func (m *Metadata) updateWritten(i info.Info, master bool) {
	if !master {
		m.Written, m.changes = 0, ""
		return
	}
	if changes := i["rdb_changes_since_last_save"] + " " + i["rdb_last_save_time"]; changes != m.changes {
		m.changes, m.Written = changes, m.Offset
	}
}

// writtenPosition returns the position of the last write that this server accepted as master.
func (m *Metadata) writtenPosition() Position {
	p := m.Position
	p.Offset, p.HasData = m.Written, m.HasData && m.Written > 0
	return p
}

// bootID identifies this boot of the machine; "" if it is unknown.
func bootID() string {
	id, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(id))
}
