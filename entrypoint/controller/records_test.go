//go:build linux

package controller

import (
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// orders keeps what a controller orders.
type orders struct {
	Workers
	Server
	records int // how many records were to be saved
	sent    []mastership.Message
	desired server.Desired
	stopped bool
	closed  []string // the addresses of replicas
}

func (o *orders) SaveRecord(mastership.Record, int) { o.records++ }
func (o *orders) SetDesired(d server.Desired)       { o.desired = d }
func (o *orders) Wake()                             {}
func (o *orders) SetMissing(peer.Missing)           {}
func (o *orders) SetPeerIPs([]string)               {}
func (o *orders) Send(_, _ string, message Envelope, _ func(Delivered)) {
	o.sent = append(o.sent, message.Messages...)
}

func detached(now time.Duration) Observed {
	return Observed{Status: &server.Status{Asked: now, Process: 1, State: mastership.Up, Info: info.Info{"role": "slave", "master_replid": "r"}}}
}

func newController(s settings.Settings) (*Controller, *orders) {
	return restarted(s, mastership.Record{})
}

func restarted(s settings.Settings, record mastership.Record) (*Controller, *orders) {
	o := &orders{}
	s.PodName = "a-0"
	return New(Options{Settings: s, Log: slog.New(slog.DiscardHandler), Server: o, Workers: o}, Start{ID: 1, Record: record}, 0), o
}

// A pod that restarts must remember what it told others.
func TestMessagesWaitForTheirRecord(t *testing.T) {
	c, o := newController(settings.Settings{Home: "a-0", Election: settings.Election{Failover: true}})
	c.Handle(0, peer.Survey{Listed: true, Hosts: []peer.Host{{Name: "b-0", Addresses: []string{"10.0.0.2"}}}})
	c.Handle(2*time.Second, detached(2*time.Second))
	c.Handle(2*time.Second, mastership.Tick{})
	require.Positive(t, o.records)
	require.Empty(t, o.sent)
	c.Handle(2*time.Second, Saved{0})
	require.Empty(t, o.sent, "an earlier record")
	c.Handle(2*time.Second, Saved{o.records})
	require.NotEmpty(t, o.sent)
}

// A server becomes master once the record says so. It never waits to refuse writes.
func TestServerWaitsForTheRecord(t *testing.T) {
	c, o := newController(settings.Settings{})
	c.Handle(0, mastership.Pods{{Name: "a-0", Expected: true, Presence: mastership.Exists}})
	c.Handle(2*time.Second, detached(2*time.Second))
	for before := -1; o.records > before; {
		require.Equal(t, mastership.Detached, o.desired.Role)
		before = o.records
		c.Handle(3*time.Second, Saved{before - 1})
		require.Equal(t, mastership.Detached, o.desired.Role, "an earlier record")
		c.Handle(3*time.Second, Saved{before})
	}
	require.Equal(t, mastership.Master, o.desired.Role)
	require.Less(t, o.desired.MinReplicas, mastership.Fenced)

	c.Handle(4*time.Second, Flush{make(chan struct{})}) // another record
	c.Handle(4*time.Second, Observed{Status: &server.Status{Asked: 4 * time.Second}})
	require.True(t, c.records.saving())
	require.Equal(t, mastership.Detached, o.desired.Role, "its server has died")
	require.Equal(t, mastership.Fenced, o.desired.MinReplicas)
}
