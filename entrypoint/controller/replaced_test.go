//go:build linux

package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// A replica must not be sent to the old pod if the new one is master.
func TestIgnoresAReplacedPod(t *testing.T) {
	c, _ := newController(settings.Settings{Home: "a-0", Election: settings.Election{Failover: true}})
	refuses := func(at time.Duration, p Peer) bool {
		in := Incoming{Envelope{Sender: p}, make(chan Envelope, 1)}
		c.Handle(at, in)
		return (<-in.Answer).Replaced
	}
	old, next := Peer{Name: "b-0", Address: "10.0.0.2:6379", Created: 1}, Peer{Name: "b-0", Address: "10.0.0.3:6379", Created: 2}
	require.False(t, refuses(time.Second, old))
	require.False(t, refuses(time.Second, next))
	require.True(t, refuses(2*time.Second, old))
	require.Equal(t, "10.0.0.3", c.registry.ip("b-0"))

	require.False(t, refuses(time.Second+rememberFor, old), "the clock of the other pod may have been ahead")
	require.Equal(t, "10.0.0.2", c.registry.ip("b-0"))
}

// The write endpoint of the old pod would count its own server as a replica that confirms writes.
func TestDisconnectsAReplacedPod(t *testing.T) {
	c, o := newController(settings.Settings{Home: "a-0", Election: settings.Election{Failover: true}})
	c.Handle(time.Second, peer.Survey{Listed: true, Hosts: []peer.Host{{Name: "b-0", Addresses: []string{"10.0.0.2"}}}})
	master := detached(time.Second)
	master.Info = info.Info{"role": "master", "connected_slaves": "1", "slave0": "ip=10.0.0.2,port=6379,state=online"}
	for _, p := range []Peer{{Name: "b-0", Address: "10.0.0.2:6379", Created: 1}, {Name: "b-0", Address: "10.0.0.3:6379", Created: 2}} {
		require.Empty(t, o.closed)
		c.Handle(time.Second, Incoming{Envelope{Sender: p}, make(chan Envelope, 1)})
		c.Handle(time.Second, master)
	}
	require.Equal(t, []string{"10.0.0.2"}, o.closed)
}

func (o *orders) DisconnectReplica(ip string) { o.closed = append(o.closed, ip) }
func (o *orders) WithdrawVotes()              {}
func (o *orders) Stop(time.Duration)          { o.stopped = true }

func TestReplacedPodLeaves(t *testing.T) {
	c, o := newController(settings.Settings{Home: "a-0", Election: settings.Election{Failover: true}})
	c.Handle(time.Second, Delivered{To: "b-0", Answer: Envelope{Sender: Peer{Name: "b-0"}}})
	require.False(t, o.stopped)
	c.Handle(time.Second, Delivered{To: "b-0", Answer: Envelope{Sender: Peer{Name: "b-0"}, Replaced: true}})
	require.True(t, o.stopped)
}

// The kubelet of a node that has come back tells the pod to stop, too. It must not send messages again then.
func TestReplacedPodStaysSilent(t *testing.T) {
	c, _ := newController(settings.Settings{Home: "a-0", GracePeriod: time.Hour, Election: settings.Election{Failover: true}})
	c.Handle(time.Second, Delivered{To: "b-0", Answer: Envelope{Sender: Peer{Name: "b-0"}, Replaced: true}})
	before := c.leaving
	c.Handle(2*time.Second, Stop{})
	require.Equal(t, before, c.leaving)
}
