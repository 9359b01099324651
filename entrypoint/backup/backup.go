// Package backup has the messages about backups between process 1 and the jobs.
package backup

import (
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// Record holds the times of the latest backups, in Unix seconds; 0 means none. The backup job sends it to
// the pods, and they share it with each other.
type Record struct {
	Began    int64 `json:"began,omitempty"`    // when the last backup started
	Good     int64 `json:"good,omitempty"`     // when the last successful backup started
	Proved   int64 `json:"proved,omitempty"`   // when a backup last passed its test
	Archived int64 `json:"archived,omitempty"` // the last time that the archive can restore
}

// Join returns the newer time of each kind.
func (r Record) Join(other Record) Record {
	return Record{max(r.Began, other.Began), max(r.Good, other.Good), max(r.Proved, other.Proved), max(r.Archived, other.Archived)}
}

// Note is the message that carries a Record to a pod.
type Note struct {
	Backup *Record `json:"backup,omitempty"`
}

// Pod is a pod's answer to a Note: whether and where its data can be copied.
type Pod struct {
	Name    string `json:"name"`
	Address string `json:"address"` // of its server
	// Certificates are those of its server.
	Certificates []certs.Reported `json:"certificates,omitempty"`
	Shard        string           `json:"shard,omitempty"`
	Engine       string           `json:"engine"`
	Version      string           `json:"version"`
	Master       bool             `json:"master,omitempty"` // the pod that the others copy, also while it copies an external master
	InSync       bool             `json:"inSync,omitempty"` // a replica that follows the master's stream
	State        string           `json:"state"`            // for people
	// History and Offset are the id and the end of the server's replication stream.
	History string `json:"history"`
	Offset  int64  `json:"offset"`
	// Slots are those that the server owns, and Settled is how long none has moved to or from its shard.
	Slots   slot.Set      `json:"slots,omitzero"`
	Settled time.Duration `json:"settled,omitempty"`
}

// Ahead reports whether a snapshot that ends at that offset lacks data that the pod had. It can't tell after a failover,
// and then says yes.
func (p Pod) Ahead(history string, offset int64) bool {
	return p.History != history || p.Offset > offset
}

// Chosen is the backup that a release is restored from.
type Chosen struct {
	Name   string `json:"name"`
	Server string `json:"server"` // engine and version
}
