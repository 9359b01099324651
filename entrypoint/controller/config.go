//go:build linux

package controller

import (
	"cmp"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func (c *Controller) witness() bool { return c.Settings.Role == settings.Sentinel }

// config returns the machine's configuration.
func (c *Controller) config(start Start) mastership.Config {
	s := c.Settings
	m := mastership.Config{
		Pod: s.PodName, ID: start.ID, Epoch: start.Epoch, Last: start.Last, Witness: c.witness(), Reserve: s.Election.Priority == 0, Home: cmp.Or(s.HomePod(), s.PodName),
		Failover: s.Election.Failover, Confirm: s.Replication.MinReplicasToWrite, External: c.external.address != "",
		Restore: s.Data.RestoreFrom != "",
	}
	switch {
	case s.Sharded():
		// Its pods are alike, so mastership has no home.
	case !s.HasEndpoint():
		// Clients find the master in its own pod only.
		m.Failback = time.Millisecond
	case s.Election.Failback == settings.Auto:
		m.Failback = max(s.Election.FailbackAfter, time.Millisecond)
	}
	if s.Election.Failover && s.Election.FailoverPolicy == settings.Available {
		m.GiveUp = max(s.Election.BootstrapWait, time.Millisecond)
	}
	return m
}
