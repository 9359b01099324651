//go:build linux

package agent

import (
	"net"
	"os"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/image"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// answerBackup answers a backup job with the state of this pod, and records what the job reports.
func (a *Agent) answerBackup(r backup.Record) backup.Pod {
	s := a.snapshot()
	if known := s.Backups.Join(r); known != s.Backups {
		// The archiver reports every few seconds, and must go on while the disk stalls.
		if known.Archived = s.Backups.Archived; known != s.Backups {
			a.save(backupFile, known, data.Cached)
		}
		a.report(r)
	}
	p := backup.Pod{
		Name: a.settings.PodName, Address: controller.Address(a.settings), Shard: a.settings.Shard, Engine: a.release.Engine, Version: a.release.Version(),
		Master: s.State == mastership.StateMaster && s.Observed.Master() || s.State == mastership.StateFollowing && s.Observed.Linked(),
		InSync: s.State == mastership.StateReplica && s.Observed.Linked(), Slots: s.Serves, State: s.State,
	}
	if tls := a.settings.TLS; tls.Certs != nil {
		p.Address, p.Certificates = net.JoinHostPort(a.settings.PodIP, strconv.Itoa(tls.Port)), tls.Certs.Report()
	}
	p.History, p.Offset = s.Observed.Position()
	if s.Slots != nil && !s.Slots.Moving {
		p.Settled = clock.Now() - s.SlotsMoved
	}
	return p
}

func (w workers) SaveChosen(chosen backup.Chosen) {
	go func() { // the disk may stall
		if chosen == (backup.Chosen{}) {
			os.Remove(w.agent.path(restoreFile))
		} else {
			w.agent.save(restoreFile, chosen, data.Durable)
		}
	}()
}

func (w workers) DropFetched() {
	go os.Remove(w.agent.path(data.Restored)) // the disk may stall
}

func (w workers) FetchBackup(name string, shard, shards int) {
	go func() { w.agent.report(w.agent.fetch(name, shard, shards)) }()
}

// fetch downloads the snapshot of one shard. An empty name means the backup from the settings.
func (a *Agent) fetch(name string, shard, shards int) controller.Fetched {
	program, err := image.Path(image.Jobs)
	if err != nil {
		return controller.Fetched{Err: err}
	}
	var chosen backup.Chosen
	job := backup.Restore{Program: program, Children: a.children, Log: a.log, Chosen: func(c backup.Chosen) {
		chosen = c
		a.report(c)
	}}
	f := controller.Fetched{}
	if f.Empty, f.Err = job.Fetch(name, shard, shards); f.Err == nil {
		f.Err = data.Save(a.path(restoreFile), chosen, data.Durable)
	}
	return f
}
