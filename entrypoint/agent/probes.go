//go:build linux

package agent

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/metrics"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	// freshFor is how old the server's last answer may be while the pod is ready.
	freshFor = 5 * time.Second
	// hangFor is how long a server may hang while the pod is live.
	hangFor = 3 * time.Second
	// waitingAfter is how long a failover may take before the pod reports that it waits for a master.
	waitingAfter = 5 * time.Second
	// startFor is how long a server may take until it listens.
	startFor = 75 * time.Second
)

// Started fails until there is something to probe.
func (a *Agent) Started() error {
	if s := a.snapshot(); s.Observed.Process == 0 && !s.Observed.Damaged {
		return errors.New("no server runs yet")
	}
	return nil
}

// Live fails when only a restart can help: the server runs, and neither answers nor uses the
// CPU. It never fails for a lack of peers, of data, or of a master.
func (a *Agent) Live() error {
	s := a.snapshot()
	observed := s.Observed
	silent := clock.Now() - observed.Answered
	switch {
	case observed.Process == 0 || s.Frozen:
		return nil
	case observed.State == mastership.Hung && silent > hangFor:
		return fmt.Errorf("the server has hung for %s", silent.Round(time.Second))
	case observed.Info == nil && silent > startFor:
		return fmt.Errorf("the server has not answered since its start %s ago", silent.Round(time.Second))
	}
	return nil
}

// Ready fails while clients should use other pods. A pod with the data serves reads even if there is no master.
func (a *Agent) Ready() error { return a.ready(a.snapshot()) }

func (a *Agent) ready(s *controller.Snapshot) error {
	observed := s.Observed
	leads := s.Leader == a.settings.PodName && observed.Master()
	switch {
	case a.clientsGone.Load():
		return errors.New("leaving: clients use other pods")
	case s.Elsewhere, s.Stuck:
		return errors.New(s.Reason)
	case s.Leaving && (leads || !s.MasterLeaves || a.endpoint == nil):
		// Kubernetes sends no clients to a terminating pod once another pod is ready.
		return nil
	case s.Leaving:
		return errors.New("leaving: clients use the master's pod, which is leaving too")
	case observed.Damaged, observed.WrongCopy && s.Copies:
		return errors.New(s.Reason)
	case observed.Process == 0 || observed.Info == nil:
		return errors.New("the server has not started yet")
	case observed.Loading():
		return errors.New("loading")
	case a.settings.Sharded() && !observed.Joined && !s.OthersSeed:
		return errors.New("the server has not joined the others yet")
	case clock.Now()-observed.Answered > freshFor:
		return fmt.Errorf("the server last answered %s ago", (clock.Now() - observed.Answered).Round(time.Second))
	case leads, s.State == mastership.StateFollowing && observed.Linked():
		return nil
	case s.State == mastership.StateFollowing:
		return errors.New(s.Reason)
	case !a.settings.HasEndpoint() && a.settings.Role == settings.Master:
		return fmt.Errorf("not master yet: %s", s.Reason)
	case observed.Syncing():
		return errors.New(cmp.Or(s.Reason, "full sync"))
	case s.Behind.Process != observed.Process:
		return fmt.Errorf("it has never been in sync with a master: %s", s.Reason)
	case lag(s) > a.settings.Replication.MaxLag:
		return fmt.Errorf("%s behind %s", lag(s).Round(time.Second), s.Leader)
	}
	return nil
}

// lag returns how far a replica is behind its master.
func lag(s *controller.Snapshot) time.Duration {
	if s.Leader == "" || s.Behind.Since == 0 {
		return 0
	}
	return clock.Now() - s.Behind.Since
}

// Metrics returns the pod's metrics as of the last snapshot.
func (a *Agent) Metrics() metrics.Pod {
	s := a.snapshot()
	p := metrics.Pod{
		Info: s.Observed.Info, Engine: a.release.Engine, Release: a.release.Version(), Role: controller.RoleOf(s.Observed),
		Up: s.Observed.Process != 0 && clock.Now()-s.Observed.Answered <= freshFor, Ready: a.ready(s) == nil,
		Waiting: s.NoMasterSince > 0 && clock.Now()-s.NoMasterSince >= min(waitingAfter, a.settings.Election.BootstrapWait), Fenced: s.State == mastership.StateFenced, Leaving: s.Leaving, Term: s.Promised.Number,
		Restarts: s.Counters.Restarts, Failovers: s.Counters.Failovers, Handovers: s.Counters.Handovers, Diverged: s.Observed.Diverged, FailedSyncs: s.Observed.FailedSyncs,
		Lost:   s.Loss.Until,
		Copies: 1 + len(s.Peers), Lag: lag(s), MaxLag: a.settings.Replication.MaxLag, Names: s.Names, OldLogins: a.oldLogins(s), Slots: s.Slots,
		Exporter: a.settings.ExporterNames,
	}
	if s.State == mastership.StateFollowing {
		p.External = &metrics.External{LinkUp: s.Observed.Linked(), Lag: s.Lag()}
	}
	p.BackupBegan, p.BackupGood, p.BackupProved, p.Archived = s.Backups.Began, s.Backups.Good, s.Backups.Proved, s.Backups.Archived
	if usage := a.volume.Load(); usage != nil {
		p.VolumeUsed, p.VolumeSize = usage.Used, usage.Size
	}
	if certs := a.settings.TLS.Certs; certs != nil {
		p.Expires = certs.Expires()
	}
	if a.endpoint != nil {
		stats := a.endpoint.Stats()
		p.Endpoint = &stats
	}
	return p
}
