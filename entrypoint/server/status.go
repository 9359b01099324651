//go:build linux

package server

import (
	"net"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// Status is the server's last known state.
type Status struct {
	Asked        time.Duration // when, by package clock
	State        mastership.ServerState
	Process      uint64        // the number of the process; 0 if none runs
	Answered     time.Duration // when it last answered
	Start        data.Start    // the data that it was started with
	Info         info.Info     // the last answer; nil before the first
	firstHistory string        // its replication id at first
	syncAfter    time.Duration // the full sync that runs, or else the next one, began after this
	Resynced     time.Duration // syncAfter of a full sync that ended since the server was last up; 0: none did
	SyncDropped  bool          // a full sync has dropped the old data, and has not ended
	Flushed      bool          // all keys are about to be deleted; true in one status only
	MinReplicas  int           // min-replicas-to-write
	forks        []data.Fork   // where the earlier histories of the data ended
	Nodes        string        // the reply to CLUSTER NODES
	Joined       bool          // it has seen cluster_state ok
	Databases    int           // how many a seeding server has; 0: not known
	CommandsID   int           // the last Desired.Commands that it got
	Restored     bool          // it started with a restored backup
	ReadOnly     bool          // the disk is read-only or gone: no record can be saved

	UnwritableSince time.Duration // since when the server can't write its files; 0: it can

	Warnings       string   // that the server has logged in the last minute, if it can't write its files
	ConfigProblems []string // parts of the configuration that the server does not use yet, and why
	Overflows      bool     // the server has just closed the link of a replica that reads too slowly
	Lasting
}

// Lasting is the part of the status that outlives a process.
type Lasting struct {
	Damaged        bool              // no server runs, because it can't load its data
	WrongCopy      bool              // its copy of an external master is wrong
	Problem        string            // why the server can't load its data, or can't copy the master's; "": it can
	UserProblems   []string          // what is wrong with the server's users
	ClientSettings map[string]string // what clients have set at run time
	OutdatedLogins map[string]int    // connections with an outdated password, by address; nil: not counted
	Diverged       int               // how often writes were saved that no other pod had
	FailedSyncs    int               // how many full syncs have failed
}

// Master reports whether the server is a master.
func (s *Status) Master() bool { return s.Info["role"] == "master" }

func (s *Status) replica() bool { return s.Info["role"] == "slave" }

// Linked reports whether a replica follows the stream of its master.
func (s *Status) Linked() bool { return s.Info["master_link_status"] == "up" && !s.Syncing() }

// idle reports whether no full sync is under way, or about to begin. In a shard, one may go on though the server is
// detached.
func (s *Status) idle() bool { return s.Source() == "" && !s.Syncing() }

// Syncing reports whether a full sync is under way.
func (s *Status) Syncing() bool { return s.Info.Is("master_sync_in_progress") }

// Loading reports whether the server loads its own data, and can't say yet what it holds.
func (s *Status) Loading() bool { return s.Info.Is("loading") && !s.Syncing() }

// Source is the address that a replica replicates from; "" for a master, and if it is
// detached.
func (s *Status) Source() string {
	if source := net.JoinHostPort(s.Info["master_host"], s.Info["master_port"]); s.replica() && source != conf.Detached {
		return source
	}
	return ""
}

// Position returns where the data ends. A server that loaded an append-only file begins again at 0, with a random
// replication id, until it is promoted or syncs.
func (s *Status) Position() (history string, offset int64) {
	history, offset = s.Info["master_replid"], s.Info.Int("master_repl_offset")
	if s.Start.AppendOnly && s.replica() && history == s.firstHistory {
		return s.Start.Position.Replid, s.Start.Position.Offset
	}
	return history, offset
}

// Forks returns where the earlier histories of the data ended, the latest first.
func (s *Status) Forks() []data.Fork {
	if end := s.Info.Int("second_repl_offset") - 1; end >= 0 {
		// What the server itself reports is the newest.
		return append([]data.Fork{{Replid: s.Info["master_replid2"], End: end}}, s.forks...)
	}
	return s.forks
}
