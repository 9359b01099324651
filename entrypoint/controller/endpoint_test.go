//go:build linux

package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func TestNearestReplica(t *testing.T) {
	for name, tt := range map[string]struct {
		role   string // of the pod's server
		inSync []string
		source string
		want   string
	}{
		"the pod's server":             {role: "slave", inSync: []string{"b"}, want: "/run/server.sock"},
		"another, for the master":      {role: "master", inSync: []string{"gone", "b"}, want: "10.0.0.2:6379"},
		"none is in sync":              {role: "master"},
		"a copy of an external master": {role: "slave", inSync: []string{"b"}, source: "old:6379"},
	} {
		t.Run(name, func(t *testing.T) {
			c := Controller{Options: Options{Settings: settings.Settings{PodName: "a", Server: settings.Server{RunDir: "/run", Port: 6379}}}, registry: newRegistry("a")}
			c.observed.Status = &server.Status{Process: 1, Info: info.Info{"role": tt.role}}
			c.registry.update(Peer{Name: "b", Address: "10.0.0.2:6379", Role: RoleReplica})
			c.status = mastership.Status{InSync: tt.inSync}
			got := c.nearestReplica(mastership.Target{Source: tt.source})
			require.Equal(t, tt.want, got.Address)
			require.Equal(t, tt.want == "", got == endpoint.Target{})
		})
	}
}

// master records what the write endpoint is told.
type master struct{ told []string }

func (m *master) Master(string) Master           { return m }
func (m *master) Assign(map[string]slot.Set)     {}
func (m *master) ReadFrom(endpoint.Target) error { return nil }
func (m *master) Confirm(int)                    {}
func (m *master) Renew(time.Duration)            { m.told = append(m.told, "renew") }
func (m *master) Hold()                          { m.told = append(m.told, "hold") }
func (m *master) Abandon()                       { m.told = append(m.told, "abandon") }
func (m *master) PointUntil(t endpoint.Target, _ time.Duration) error {
	m.told = append(m.told, "point "+t.Address)
	return nil
}

// Replies that were withheld when a lease ran out must not reach clients once the same pod is master again: another one may
// have been master meanwhile, without these writes.
func TestAbandonsRepliesOfAnEarlierMastership(t *testing.T) {
	m, p := &master{}, &route{}
	c := Controller{Options: Options{Endpoint: m}}
	a := endpoint.Target{Address: "a"}
	at := func(now time.Duration, term uint64, until time.Duration, to endpoint.Target) []string {
		m.told, c.now = nil, now
		c.setRoute(p, "", mastership.Target{Term: mastership.Term{Number: term}, Until: until}, to)
		return m.told
	}
	require.Equal(t, []string{"point a"}, at(1, 1, 10, a))
	require.Equal(t, []string{"renew"}, at(5, 1, 15, a))
	require.Equal(t, []string{"hold"}, at(15, 1, 15, a))
	require.Equal(t, []string{"point a"}, at(16, 1, 20, a), "the same mastership goes on")
	require.Equal(t, []string{"hold"}, at(17, 0, 0, endpoint.Target{}))
	require.Equal(t, []string{"abandon", "point a"}, at(25, 3, 30, a))
	require.Equal(t, []string{"point a"}, at(26, 4, 40, a), "the lease has not run out")
}
