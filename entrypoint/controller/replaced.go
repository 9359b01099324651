//go:build linux

package controller

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// A pod that was deleted by force may still run beside the next pod of its name, for example when its node comes back. The
// others would take the two for one, and copy the old pod's data if the new one is master. So they ignore the pod that was
// created first, and tell it to exit.

// rememberFor is how long a pod that has fallen silent keeps its name against an earlier one. Only two wall clocks say which
// is earlier: if they are wrong, a new pod has to wait that long after the last message of the old one.
const rememberFor = time.Minute

// replaced reports whether a later pod has the name of this one.
func (b *registry) replaced(p *Peer) bool {
	e := b.pods[p.Name]
	return e != nil && p.Created < e.Created && p.Address != e.Address && b.now-e.lastHeard < rememberFor
}

// replacedAt reports whether the pod at an address was just replaced. Its server must not replicate: its own write endpoint
// still has a lease, and would count it as a replica that confirms writes.
func (b *registry) replacedAt(ip string) bool {
	return slices.ContainsFunc(b.sorted, func(name string) bool {
		e := b.pods[name]
		return e.earlier == ip && b.now-e.movedAt < 2*mastership.LeaseTime
	})
}

// leaveReplaced shuts this pod down, because a later one has its name. Its server is detached at once, and it waits for no other pod.
func (c *Controller) leaveReplaced(from string) {
	if c.leaving.exiting {
		return
	}
	c.Log.Error("a later pod has this pod's name: this one was deleted by force, or the clocks of their nodes differ", "peer", from)
	c.leaving.deadline, c.leaving.replaced = c.now+graceMargin, true
	c.setDesired(c.desired.Want)
	c.leave()
}
