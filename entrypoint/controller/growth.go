//go:build linux

package controller

import (
	"slices"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// A release grows from one master into shards in two upgrades. The first one adds the shards. The pods of the first shard become
// members and replicas, like any new pod, but their servers do not join the cluster yet. The second one removes the old pods. So the master hands
// over to the first shard, as in any planned stop. When the last old pod has left, the first shard joins the others with all slots.

// oldPodsGone is how long the first shard has no master before it asks for the old pods.
const oldPodsGone = 10 * time.Second

// growth is what a pod knows about that.
type growth struct {
	state  peer.Growth
	known  bool          // this pod's server has said which others it knows
	joined bool          // it is in the cluster: there is no way back
	size   *migrate.Size // of an old pod's data
}

// inFirstShard reports whether this pod has data, and is in the first shard.
func (c *Controller) inFirstShard() bool {
	return c.Settings.Role == settings.Shard && c.Settings.MayGrow()
}

// isOld reports whether a pod is in no shard, for a pod of the first shard.
func (c *Controller) isOld(pod string) bool {
	return c.inFirstShard() && !strings.HasPrefix(pod, strings.TrimSuffix(c.Settings.Shard, "0"))
}

// updateGrowth handles a new status of the server.
func (c *Controller) updateGrowth() {
	g := &c.growth
	g.known = g.known || len(c.view.Members) > 0
	g.joined = g.joined || len(c.view.Members) > 2 // more than itself and a placeholder
	if g.size = nil; g.state != peer.NotGrowing && !c.Settings.Sharded() {
		size := migrate.SizeOf(c.observed.Info)
		g.size = &size
	}
}

// grows reports whether this pod of the first shard still shares the data with the old pods.
func (c *Controller) grows() bool {
	if !c.inFirstShard() || c.growth.joined {
		return false
	}
	// An old pod that was let go still has clients for a moment, and its write endpoint knows no shards.
	answers := func(name string) bool {
		e := c.registry.pods[name]
		return e.Size != nil && e.recent(c.now)
	}
	return c.growth.state == peer.Prepared || c.awaitsOldPods() || len(c.oldMembers()) > 0 || slices.ContainsFunc(c.registry.sorted, answers)
}

// awaitsOldPods reports whether this pod of the first shard has not met the old pods yet. It must not be elected: it is empty,
// and they may have exited with the data on their volume.
func (c *Controller) awaitsOldPods() bool {
	return c.inFirstShard() && c.growth.state != peer.NotGrowing && len(c.status.Members) == 0
}

func (c *Controller) oldMembers() (pods []string) {
	for _, member := range c.status.Members {
		if member.Data && c.isOld(member.Pod) {
			pods = append(pods, member.Pod)
		}
	}
	return pods
}

// ignoresOldPods reports whether the slots may have begun to move. Old pods that come back with a rollback must not be elected then.
func (c *Controller) ignoresOldPods() bool {
	return c.inFirstShard() && (c.growth.joined || !c.growth.known)
}

// ignores reports whether the messages of a pod must not reach the machine.
func (c *Controller) ignores(p *Peer) bool {
	return (p.Size != nil || c.growth.state != peer.NotGrowing && c.isOld(p.Name)) && c.ignoresOldPods()
}

// oldMaster reports whether the last master that this pod of the first shard knows is an old pod.
func (c *Controller) oldMaster() bool {
	last := c.machine.Record().Members.Term.Pod
	return last != "" && c.isOld(last)
}

// withOldMembers makes sure that no old pod counts as gone before the first shard has taken over. Its StatefulSet and its Service
// are deleted, but it may still run, or have exited with newer data than the first shard has.
func (c *Controller) withOldMembers(pods mastership.Pods) mastership.Pods {
	if !c.oldMaster() {
		return pods
	}
	for _, name := range c.oldMembers() {
		pods = slices.DeleteFunc(pods, func(p mastership.Pod) bool { return p.Name == name })
		pods = append(pods, mastership.Pod{Name: name, Set: statefulSet(name), Expected: true, Volume: true})
	}
	return pods
}

// handoverDelay returns how long a master that is told to stop waits before it hands over. In the second upgrade, the other old pods
// are told a moment later. If one of them took over, the first shard would have to copy all data again.
func (c *Controller) handoverDelay() time.Duration {
	if c.growth.state == peer.Prepared && !c.Settings.Sharded() {
		return 3 * time.Second
	}
	return 0
}

// copyProblem returns why this pod can't have the data of the old master; "" if it can. It takes no part in elections then, so the master
// removes it from the members. Otherwise writes and elections would wait for it.
func (c *Controller) copyProblem() string {
	if !c.grows() {
		return ""
	}
	if c.observed.WrongCopy {
		return "the copy is wrong, most likely because a client has selected a database that the shards don't have: the server's log names the command. Stop that client, " + beginAgain
	}
	for _, name := range c.registry.sorted {
		if e := c.registry.pods[name]; e.Size != nil && e.Role == RoleMaster && e.recent(c.now) && c.status.Leader != c.Settings.PodName {
			if misfit := e.Size.Misfit(c.room()); misfit != "" {
				return name + " can't be copied: " + misfit
			}
		}
	}
	return ""
}

const beginAgain = "set cluster.grow to false, delete the volumes of the shards, and begin again"

// explainGrowth adds to the status why the release can't grow, and reports whether that is so.
func (c *Controller) explainGrowth(s *mastership.Status) (stuck bool) {
	switch problem := c.copyProblem(); {
	case c.inFirstShard() && c.growth.joined && c.growth.state == peer.Prepared:
		s.Reason = "the shards have data of their own, and don't copy the old pods. If the release has grown already, go to its revision with architecture cluster: helm rollback. If not, " + beginAgain
	case problem != "":
		s.Reason = problem
	case c.grows() && c.growth.state == peer.Switched && (c.awaitsOldPods() || c.oldMaster()) && s.Leader == "" && c.now-c.election.noMasterSince > oldPodsGone:
		s.Reason = "the old pods have not handed over, and their volume has the data. Set architecture to replication again"
	default:
		return false
	}
	return true
}
