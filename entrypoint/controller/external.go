//go:build linux

package controller

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// external is what a pod knows about the external master that it follows.
type external struct {
	address       string         // "" in all other pods
	memoryLimit   int64          // of this container; 0: there is none
	follows       bool           // the release may follow it
	obstacle      string         // why it may not
	survey        migrate.Survey // the last one
	linkDownSince time.Duration  // since when the pod's server has had no link to it; 0: it has one
}

// externalMaster returns the external master that this pod has to follow; "" if the release has a master of its own, or
// another pod follows it.
func externalMaster(s settings.Settings, m mastership.Members) string {
	if m.Own || !s.IsHome() {
		return ""
	}
	return cmp.Or(s.External.Address, migrate.ParseOrigin(m.Source).Address)
}

// copies reports whether a release follows an external master, according to a pod's record.
func copies(m mastership.Members) bool { return m.Source != "" && !m.Own }

func (c *Controller) surveyed(s migrate.Survey) {
	c.external.survey = s
	c.step(mastership.Tick{})
}

// origin returns what this pod copies, or is to copy. A shard keeps the slots that it began with.
func (c *Controller) origin() migrate.Origin {
	e := &c.external
	switch recorded := migrate.ParseOrigin(c.machine.Record().Members.Source); {
	case recorded.Address == e.address:
		return recorded
	case c.Settings.External.Shards > 1:
		return migrate.Origin{Address: e.address, Slots: e.survey.State.Slots}
	default:
		return migrate.Origin{Address: e.address, Slots: slot.All()}
	}
}

// copyTarget describes this pod's server as the target of the copy.
func (c *Controller) copyTarget() migrate.Target {
	return migrate.Target{Release: c.Release, Room: c.room(), Slots: c.origin().Slots}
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
			c.Log.Info("following an external master", "address", c.origin())
			e.follows = true
			c.step(mastership.Order{Follow: c.origin().String()})
		}
	}
}

// externalObstacle returns why the release may not follow its external master yet.
func (c *Controller) externalObstacle() string {
	if !c.Settings.Standalone() && len(c.registry.survey.Hosts) == 0 {
		return "looking for the other pods"
	}
	if c.origin().Slots == (slot.Set{}) {
		return c.surveyObstacle() // it is not known yet which slots this shard gets
	}
	in := migrate.Admission{Source: c.origin().String(), Copied: c.machine.Record().Members.Source, HasData: c.observed.hasData}
	for _, name := range c.registry.others() {
		p := c.registry.pods[name]
		in.Peers = append(in.Peers, migrate.Peer{
			Name: name, Absent: p.absent && !c.hasVolume(name), Copied: p.Copied, HasData: p.Position.HasData,
			Answers: p.recent(c.now) && !p.Loading,
		})
	}
	obstacle := in.Obstacle()
	if obstacle == "" && in.Copied != in.Source {
		obstacle = c.shardsObstacle()
	}
	if obstacle == "" && c.Settings.External.Address != "" && c.external.survey.Err == nil {
		return c.surveyObstacle() // each attempt would cost the external master a snapshot
	}
	return obstacle
}

func (c *Controller) surveyObstacle() string {
	e := &c.external
	if e.survey.At == 0 {
		return "asking " + e.address
	}
	if problem := e.survey.Problem(c.copyTarget()); problem != "" {
		return e.address + " can't be followed: " + problem
	}
	return ""
}

// shardsObstacle returns why this shard may not follow the external master because of the other shards. It will take the slots
// of that master, so no other shard may know an owner for them. They do if this shard has lost its volumes after the promotion.
func (c *Controller) shardsObstacle() string {
	if c.Settings.Sharded() && len(c.expectedPods) == 0 {
		return "looking for the other shards"
	}
	slots := c.origin().Slots
	overlaps := func(n cluster.Node) bool {
		return n.Slots.Or(n.Owned).Or(n.Lost[c.Settings.Shard]).And(slots) != slot.Set{}
	}
	for _, shard := range cluster.Shards(c.expectedPods) {
		switch other := c.otherShards[shard]; {
		case shard == c.Settings.Shard:
		case other == nil || len(other.report.Nodes) == 0 && !other.report.Seeding:
			return shard + " does not answer, and may hold data"
		case slices.ContainsFunc(other.report.Nodes, overlaps):
			return fmt.Sprintf("%s holds data of its own, which following %s would replace: take externalMaster out of the values", shard, c.external.address)
		}
	}
	return ""
}

// room returns what this pod can copy from the external master.
func (c *Controller) room() migrate.Room {
	if !c.Settings.Sharded() {
		return migrate.Room{}
	}
	room := migrate.Room{Databases: max(1, c.observed.Databases)}
	if limit := cmp.Or(c.observed.Info.Int("maxmemory"), c.external.memoryLimit); limit > 0 {
		room.Memory = max(1, limit-c.observed.Info.Int("used_memory_startup"))
	}
	return room
}

// awaitsExternal reports whether this pod's shard follows an external master, or is to. Only its home pod may lead it then.
func (c *Controller) awaitsExternal() bool {
	if c.Settings.Role != settings.Shard {
		return false
	}
	m := c.machine.Record().Members
	return !m.Own && cmp.Or(c.Settings.External.Address, m.Source) != ""
}

// seeding reports whether this pod's server must not meet the others of the cluster. That is so until the shard's
// master has replaced the external one, or the old pods. In a cluster, the replica of a replica would follow the external master itself.
func (c *Controller) seeding() bool {
	if c.awaitsExternal() || c.grows() {
		return true
	}
	return c.view.FollowsPlaceholder() && !slices.ContainsFunc(c.shardNodes(), func(n cluster.Node) bool { return n.Master })
}

// seededSlots returns the slots whose keys a seeding shard copies; none until this pod knows them.
func (c *Controller) seededSlots() slot.Set {
	source := c.machine.Record().Members.Source
	if source == "" && c.Settings.External.Shards > 1 {
		return slot.Set{}
	}
	return migrate.ParseOrigin(source).Slots
}

// othersSeed reports whether another shard is seeding. No slots move until that ends.
func (c *Controller) othersSeed() bool {
	for _, other := range c.otherShards {
		if other.report.Seeding {
			return true
		}
	}
	return false
}

// externalAddress returns the address of the external master that the server has to replicate from. It is "" if another
// server may answer there, and if the external master is gone or may have lost its data, because a full sync would replace
// the server's data.
func (c *Controller) externalAddress() string {
	e, observed := &c.external, c.observed.Status
	address := e.address
	if c.Settings.Sharded() || e.survey.State.Cluster {
		address = e.survey.State.Address // the nodes of a cluster have no names
	}
	switch {
	case c.Settings.External.Address == "", !e.survey.Proven, e.survey.State.Slots != c.origin().Slots, e.survey.State.Misfit(c.room()) != "":
		return ""
	case observed.Linked(), observed.Syncing(), !c.observed.hasData:
		return address
	case e.survey.Lost(), e.linkDownSince == 0, e.survey.Good <= e.linkDownSince: // 0: the link has just gone
		return ""
	default:
		// It may be silent for a while, because it makes a snapshot for this replica.
		return address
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
	case !s.Copies && outside != "" && outside != migrate.ParseOrigin(s.Source).Address && s.Leader != "" && s.Reason == "":
		s.Reason = outside + " is not followed: this release has data of its own, and accepts writes"
	case s.Reason == "" && !c.desired.Seeding && c.othersSeed():
		s.Reason = "no slots move until all shards have taken over their data"
	case s.State == mastership.StateWaiting && c.restore.reason != "":
		s.Reason = c.restore.reason
	case !s.Copies, e.address == "":
	case !e.follows:
		s.Reason = cmp.Or(e.obstacle, s.Reason)
	case s.State != mastership.StateFollowing:
	case o.WrongCopy:
		s.Reason = migrate.ErrWrongCopy.Error()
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
		if problem := e.survey.Problem(c.copyTarget()); problem != "" {
			s.Reason += ": " + problem
		}
	}
}

// readOnly returns the error that the write endpoint answers until the release is promoted.
func readOnly(address string) string {
	return fmt.Sprintf("this release still follows %s, and accepts no writes until it is promoted (helm valkey promote)", address)
}
