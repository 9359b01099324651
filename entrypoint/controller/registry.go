//go:build linux

package controller

import (
	"net"
	"slices"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
)

// registry holds the addresses of the release's pods, from their own messages and from DNS. Known addresses
// stay in use while DNS does not answer.
type registry struct {
	self   string
	pods   map[string]*entry
	sorted []string    // the names of all pods
	survey peer.Survey // the last lookup
	listed bool        // DNS has known this pod
	now    time.Duration
	// waitUntil is how long a pod that has never had a master waits for its first complete lookup; 0: there was one.
	waitUntil time.Duration

	byAddress map[string]string // see names; nil: it has to be made again
}

// entry is what the registry knows about a pod.
type entry struct {
	Peer                     // what it last reported
	lastHeard  time.Duration // when that was; 0: never
	lastAnswer time.Duration // when it last answered a message: its own messages may have waited while this pod was frozen
	earlier    string        // the IP of the previous pod of this name, ...
	movedAt    time.Duration // ... and when this one first reported another
	addresses  []string      // its addresses in DNS
	absent     bool          // DNS says that there is no such pod
	witness    bool          // it has a vote and no data
	foreign    bool          // it has another key
}

// recent reports whether the pod's last report still counts.
func (e *entry) recent(now time.Duration) bool {
	return e.lastHeard > 0 && now-e.lastHeard < 2*mastership.LeaseTime
}

func newRegistry(self string) registry { return registry{self: self, pods: map[string]*entry{}} }

// entry returns what is known of a pod, and adds the pod if it is new.
func (b *registry) entry(name string) *entry {
	if b.pods[name] == nil {
		b.pods[name] = &entry{}
		i, _ := slices.BinarySearch(b.sorted, name)
		b.sorted = slices.Insert(b.sorted, i, name)
	}
	return b.pods[name]
}

// update stores what a pod reports about itself.
func (b *registry) update(p Peer) {
	e := b.entry(p.Name)
	if e.lastHeard == 0 || e.Address != p.Address {
		b.byAddress = nil
	}
	if e.lastHeard > 0 && e.Address != p.Address {
		e.earlier, e.movedAt = e.ip(), b.now
	}
	e.Peer, e.lastHeard, e.foreign = p, b.now, false
	// The pod that had this address before is gone.
	b.remove(func(name string, other *entry) bool {
		return name != p.Name && (name == p.ip() || other.lastHeard > 0 && other.ip() == p.ip())
	})
}

func (b *registry) remove(gone func(name string, e *entry) bool) {
	b.sorted = slices.DeleteFunc(b.sorted, func(name string) bool {
		if !gone(name, b.pods[name]) {
			return false
		}
		delete(b.pods, name)
		b.byAddress = nil
		return true
	})
}

// ip returns a pod's address: the one that it last reported. If the pod is silent, the address from DNS takes
// precedence.
func (b *registry) ip(name string) string {
	e := b.pods[name]
	switch {
	case e == nil:
		return ""
	case e.lastHeard > 0 && (b.now-e.lastHeard < mastership.LeaseTime || len(e.addresses) == 0 || slices.Contains(e.addresses, e.ip())):
		return e.ip()
	case len(e.addresses) > 0:
		return e.addresses[0]
	default:
		return ""
	}
}

// name returns the pod at an address, or the address itself if the pod is unknown.
func (b *registry) name(ip string) string {
	for _, name := range b.sorted {
		if e := b.pods[name]; e.lastHeard > 0 && e.ip() == ip {
			return name
		}
	}
	for _, name := range b.sorted {
		if slices.Contains(b.pods[name].addresses, ip) && !b.replacedAt(ip) {
			return name
		}
	}
	return ip
}

// names returns the pods by address. The map must not be changed.
func (b *registry) names() map[string]string {
	if b.byAddress != nil {
		return b.byAddress
	}
	names := make(map[string]string, len(b.pods))
	for name, e := range b.pods {
		for _, ip := range e.addresses {
			names[ip] = name
		}
	}
	for name, e := range b.pods {
		if e.lastHeard > 0 {
			names[e.ip()] = name
		}
	}
	b.byAddress = names
	return names
}

// updatePods handles the result of a DNS survey. A lookup that fails does not show that a pod is gone: it may have been
// removed from the list of peers, and still have the only copy of the data.
func (c *Controller) updatePods(s peer.Survey) {
	b := &c.registry
	if c.growth.state = s.Growth; c.ignoresOldPods() {
		s.Hosts = slices.DeleteFunc(s.Hosts, func(h peer.Host) bool { return !h.Witness && c.isOld(h.Pod()) })
	}
	for _, member := range c.status.Members {
		if member.Pod != b.self && b.pods[member.Pod] == nil {
			b.entry(member.Pod).witness = !member.Data
		}
	}
	if !s.Partial {
		b.waitUntil = 0
	}
	if pods := b.resolve(s, c.leaving.requested(), c.hasVolume); len(c.status.Members) > 0 || c.now >= b.waitUntil {
		c.step(c.withOldMembers(pods))
	}
	c.updatePeerIPs()
}

// resolve stores the result of a DNS survey, and returns the pods of the release.
func (b *registry) resolve(s peer.Survey, leaving bool, volume func(pod string) bool) mastership.Pods {
	b.byAddress = nil
	if s.Partial && s.Previous == "" {
		s.Previous = b.survey.Previous // a failed lookup does not show that those pods are gone
	}
	b.survey, b.listed = s, b.listed || s.Listed
	// If DNS does not list this pod, it may not list the others yet either. Once this pod was told to stop, the whole
	// release may also be gone.
	trusted := s.Listed || s.Nothing && leaving
	listed := map[string]bool{}
	pods := mastership.Pods{{Name: b.self, Set: statefulSet(b.self), Expected: true, Volume: volume(b.self), Presence: presence(s.Listed, s.Nothing && leaving)}}
	for _, host := range s.Hosts {
		name := host.Pod()
		if name == "" && len(host.Addresses) > 0 {
			name = b.name(host.Addresses[0])
		}
		if name == "" || name == b.self || listed[name] {
			continue
		}
		listed[name] = true
		e := b.entry(name)
		e.absent, e.witness = host.Absent && trusted, host.Witness
		if len(host.Addresses) > 0 || e.absent {
			e.addresses = host.Addresses
		}
		pods = append(pods, mastership.Pod{
			Name: name, Set: statefulSet(name), Witness: host.Witness, Expected: host.Name != "", Volume: volume(name),
			Presence: presence(len(host.Addresses) > 0, host.Absent && trusted), Foreign: e.foreign,
		})
	}
	b.remove(func(name string, e *entry) bool {
		return !listed[name] && name != b.self && trusted && !s.Partial && b.now-e.lastHeard > 2*mastership.LeaseTime
	})
	for _, name := range b.sorted {
		if !listed[name] && name != b.self {
			// Not in the list of peers, but it was there.
			pods = append(pods, mastership.Pod{Name: name, Set: statefulSet(name), Witness: b.pods[name].witness, Volume: volume(name)})
		}
	}
	return pods
}

// statefulSet returns the name of a pod's StatefulSet.
func statefulSet(pod string) string { return pod[:max(0, strings.LastIndexByte(pod, '-'))] }

// retryForeign makes this pod try pods with another key again.
func (b *registry) retryForeign() {
	for _, e := range b.pods {
		e.foreign = false
	}
}

func presence(exists, absent bool) mastership.Presence {
	switch {
	case exists:
		return mastership.Exists
	case absent:
		return mastership.Absent
	default:
		return mastership.Unknown
	}
}

// others returns the names of the known pods with data, sorted.
func (b *registry) others() []string {
	return slices.DeleteFunc(slices.Clone(b.sorted), func(name string) bool { return name == b.self || b.pods[name].witness })
}

func (p *Peer) ip() string {
	host, _, _ := net.SplitHostPort(p.Address)
	return host
}

// updatePeerIPs passes the addresses of the other pods with data to the workers.
func (c *Controller) updatePeerIPs() {
	var ips []string
	for _, pod := range c.registry.others() {
		if ip := c.registry.ip(pod); ip != "" {
			ips = append(ips, ip)
		}
	}
	for _, other := range c.otherShards {
		for _, node := range other.report.Nodes {
			ips = append(ips, node.IP)
		}
	}
	c.Workers.SetPeerIPs(ips)
}
