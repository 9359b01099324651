//go:build linux

package controller

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/sentinel"
)

// Sentinel is a server of the Sentinel protocol.
type Sentinel interface {
	View() *sentinel.View
	SetView(*sentinel.View)
}

// SetSentinel sets the Sentinel whose view the controller keeps up to date.
func (c *Controller) SetSentinel(s Sentinel) {
	c.Sentinel = s
	c.updateSentinel()
}

// updateSentinel updates what the Sentinel tells clients.
func (c *Controller) updateSentinel() {
	before, s := c.Sentinel.View(), c.Settings
	v := &sentinel.View{Name: s.Sentinel.Name, Master: before.Master, Epoch: before.Epoch, DownAfter: s.Sentinel.DownAfter}
	target := c.machine.Target()
	if c.target(target).Address != "" { // the master accepts writes
		v.Master, v.Epoch = c.instance(target.Pod, s.Server.Port, s.TLS.Port), target.Term.Number
	}
	v.Master.Down = c.election.noMasterSince > 0 && c.now-c.election.noMasterSince > s.Sentinel.DownAfter
	for _, pod := range c.registry.others() {
		if n := c.instance(pod, s.Server.Port, s.TLS.Port); n.Host != "" && n.ID != v.Master.ID {
			v.Replicas = append(v.Replicas, n)
		}
	}
	v.Voters = 1
	for pod, e := range c.registry.pods {
		if !e.witness || pod == s.PodName {
			continue
		}
		v.Voters++
		if n := c.instance(pod, s.Sentinel.Port, s.TLS.SentinelPort); n.Host != "" {
			v.Sentinels = append(v.Sentinels, n)
		}
	}
	slices.SortFunc(v.Sentinels, func(a, b sentinel.Node) int { return strings.Compare(a.ID, b.ID) })
	if v.Quorum = s.Sentinel.Quorum; v.Quorum == 0 {
		v.Quorum = v.Voters/2 + 1
	}
	c.Sentinel.SetView(v)
}

// announceInterval is the interval of Sentinel's own hello messages.
const announceInterval = 2 * time.Second

// announceMaster tells Sentinels outside this release which pod is master. They can't find out after a failover. So this
// pod publishes the hello message of one of the release's Sentinels. Nothing waits for that, because a server that
// pauses writes delays it.
func (c *Controller) announceMaster() {
	s, target := c.Settings, c.machine.Target()
	master, host := c.registry.pods[target.Pod], s.AnnounceHost
	if master != nil {
		host, _, _ = net.SplitHostPort(master.Announced)
	}
	if c.now-c.routes.announcedAt < announceInterval || host == "" || master == nil && target.Pod != s.PodName {
		return
	}
	for pod, e := range c.registry.pods {
		if !e.witness || e.lastHeard == 0 {
			continue
		}
		c.routes.announcedAt = c.now
		own, _, _ := net.SplitHostPort(e.Announced)
		term := target.Term.Number
		c.Workers.Announce(fmt.Sprintf("%s,%d,%s,%d,%s,%s,%d,%d", own, s.AnnouncedSentinelPort(), sentinel.ID(s.ClusterID, pod), term, s.Sentinel.Name, host, s.AnnouncedPort(), term))
		return
	}
}

// instance returns another pod as a Sentinel describes it to clients.
func (c *Controller) instance(pod string, port, tlsPort int) sentinel.Node {
	e, s := c.registry.pods[pod], c.Settings
	if e == nil || e.lastHeard == 0 {
		return sentinel.Node{ID: sentinel.ID(s.ClusterID, pod), Down: true}
	}
	n := sentinel.Node{ID: sentinel.ID(s.ClusterID, pod), Silent: c.now - e.lastHeard, Offset: e.Position.Offset, Linked: e.Linked}
	n.Host, _, _ = net.SplitHostPort(e.Announced)
	n.Down = n.Silent > s.Sentinel.DownAfter || !e.witness && e.Role == RoleNone
	if !s.TLS.Only() {
		n.Port = port
	}
	if s.TLS.Certs != nil {
		n.TLSPort = tlsPort
	}
	return n
}

// Failover asks the master to hand over, as before a planned stop.
type Failover struct{ Answer chan error }

// NoReplica is the error code when no replica can take over.
const NoReplica = "NOGOODSLAVE"

var errUnderWay = errors.New("INPROG Failover already in progress")

// failOver forwards the request to the master, or starts a handover if this pod is master.
func (c *Controller) failOver(f Failover) {
	s := &c.status
	switch {
	case s.Leader == "" || s.State == mastership.StateHandover:
		f.Answer <- errUnderWay
	case s.Leader != c.Settings.PodName:
		c.Workers.Send(s.Leader, c.registry.ip(s.Leader), Envelope{HandOver: "now"}, func(d Delivered) {
			switch {
			case d.Err != nil:
				f.Answer <- fmt.Errorf("ERR the master does not answer: %w", d.Err)
			case d.Answer.HandOver != "":
				f.Answer <- errors.New(d.Answer.HandOver)
			default:
				f.Answer <- nil
			}
		})
	case c.machine.Successor() == "":
		f.Answer <- errors.New(NoReplica + " No suitable replica to promote")
	default:
		c.step(mastership.Order{HandoverTo: c.machine.Successor(), Once: true})
		f.Answer <- nil
	}
}
