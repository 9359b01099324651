//go:build linux

package agent

import (
	"net"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// backedUp answers a backup job with the state of this pod, and records what the job reports.
func (a *Agent) backedUp(r backup.Record) backup.Pod {
	s := a.snapshot()
	if known := s.Backups.Join(r); known != s.Backups {
		a.save(backupFile, known, data.Cached)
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
