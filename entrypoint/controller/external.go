//go:build linux

package controller

import (
	"cmp"
	"fmt"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// external is what a pod knows about the external master that it follows.
type external struct {
	address       string         // "" in all other pods
	follows       bool           // the release may follow it
	obstacle      string         // why it may not
	survey        migrate.Survey // the last one
	linkDownSince time.Duration  // since when the pod's server has had no link to it; 0: it has one
}

// externalMaster returns the external master that this pod has to follow; "" if the release has a master of its own, or
// another pod follows it.
func externalMaster(s settings.Settings, m mastership.Members) string {
	if m.Own || !s.Standalone() && s.PodName != s.HomePod() {
		return ""
	}
	return cmp.Or(s.External.Address, m.Source)
}

// copies reports whether a release follows an external master, according to a pod's record.
func copies(m mastership.Members) bool { return m.Source != "" && !m.Own }

func (c *Controller) surveyed(s migrate.Survey) {
	c.external.survey = s
	c.step(mastership.Tick{})
}

// followExternal makes the release follow its external master as soon as no data is lost by that, and ends the surveys
// once the release is promoted.
func (c *Controller) followExternal() {
	e := &c.external
	switch {
	case e.address == "":
	case !c.status.Copies:
		c.Workers.StopSurveys()
		*e = external{}
	case !e.follows && c.observed.State == mastership.Up:
		if e.obstacle = c.externalObstacle(); e.obstacle == "" {
			c.Log.Info("following an external master", "address", e.address)
			e.follows = true
			c.step(mastership.Order{Follow: e.address})
		}
	}
}

// externalObstacle returns why the release may not follow its external master yet.
func (c *Controller) externalObstacle() string {
	if !c.Settings.Standalone() && len(c.registry.survey.Hosts) == 0 {
		return "looking for the other pods"
	}
	e := &c.external
	in := migrate.Admission{Source: e.address, Copied: c.machine.Record().Members.Source, HasData: c.observed.hasData}
	for _, name := range c.registry.others() {
		p := c.registry.pods[name]
		in.Peers = append(in.Peers, migrate.Peer{
			Name: name, Absent: p.absent && !c.hasVolume(name), Copied: p.Copied, HasData: p.Position.HasData,
			Answers: p.lastHeard > 0 && c.now-p.lastHeard < 2*mastership.LeaseTime && !p.Loading,
		})
	}
	obstacle := in.Obstacle()
	switch {
	case obstacle != "", c.Settings.External.Address == "":
	case e.survey.At == 0:
		return "asking " + e.address
	case e.survey.Err == nil:
		// Each attempt would cost the external master a snapshot.
		if problem := e.survey.State.Problem(c.Release); problem != "" {
			return e.address + " can't be followed: " + problem
		}
	}
	return obstacle
}

// externalAddress returns the address of the external master that the server has to replicate from. It is "" if another
// server may answer there, and if the external master is gone or may have lost its data, because a full sync would replace
// the server's data.
func (c *Controller) externalAddress() string {
	e, observed := &c.external, c.observed.Status
	switch {
	case c.Settings.External.Address == "", !e.survey.Proven:
		return ""
	case observed.Linked(), observed.Syncing(), !c.observed.hasData:
		return e.address
	case e.survey.Lost(), e.linkDownSince == 0, e.survey.Good <= e.linkDownSince: // 0: the link has just gone
		return ""
	default:
		// It may be silent for a while, because it makes a snapshot for this replica.
		return e.address
	}
}

// checkExternal handles a new server status in the pod that follows an external master.
func (c *Controller) checkExternal(observed *server.Status) {
	e := &c.external
	if s := &c.status; e.address == "" || !s.Copies || observed.State != mastership.Up {
		return
	} else if observed.Master() && s.Leader == c.Settings.PodName {
		// It may have accepted writes since then, which must not be lost.
		c.Log.Warn("the server was made master by hand: nothing keeps the external master from accepting writes as well", "external", e.address)
		c.step(mastership.Order{Promote: true})
	}
	switch {
	case observed.Linked():
		e.linkDownSince = 0
	case e.linkDownSince == 0:
		e.linkDownSince = observed.Asked
	}
}

// explainExternal adds the state of replication from an external master to the status.
func (c *Controller) explainExternal(s *mastership.Status) {
	e, o, outside := &c.external, c.observed, c.Settings.External.Address
	switch elsewhere := c.elsewhere(); {
	case s.State == mastership.StateWaiting && elsewhere != "":
		s.Reason = elsewhere
	case !s.Copies && outside != "" && outside != s.Source && s.Leader != "" && s.Reason == "":
		s.Reason = outside + " is not followed: this release has data of its own, and accepts writes"
	case s.State == mastership.StateWaiting && c.restore.reason != "":
		s.Reason = c.restore.reason
	case !s.Copies, e.address == "":
	case !e.follows:
		s.Reason = cmp.Or(e.obstacle, s.Reason)
	case s.State != mastership.StateFollowing:
	case outside == "":
		s.Reason = fmt.Sprintf("this release was not promoted, and its values do not name %s any more, which it followed: set externalMaster again, or promote it without that server (helm valkey promote --source-is-gone)", e.address)
	case o.Syncing():
		s.Reason = "full sync from " + e.address
	case o.Linked():
		s.Reason = readOnly(e.address)
	case e.survey.Lost() && c.observed.hasData:
		s.Reason = e.address + " holds nothing any more, and is not followed: promote this release without it (helm valkey promote --source-is-gone), or install another release to follow it all the same"
	default:
		s.Reason = "no link to " + e.address
		if problem := e.survey.Problem(c.Release); problem != "" {
			s.Reason += ": " + problem
		}
	}
}

// readOnly returns the error that the write endpoint answers until the release is promoted.
func readOnly(address string) string {
	return fmt.Sprintf("this release still follows %s, and accepts no writes until it is promoted (helm valkey promote)", address)
}
