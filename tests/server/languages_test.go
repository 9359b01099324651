//go:build server

package server

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

// programs are client libraries, each with the program that uses it.
func programs(t *testing.T) map[string][]string {
	t.Helper()
	const folder = "../library/program/"
	self, err := os.Executable()
	require.NoError(t, err)
	all := map[string][]string{
		"go-redis":  {self, asClient, "go-redis"},
		"valkey-go": {self, asClient, "valkey-go"},
		"redis-py":  {"/usr/bin/python3", folder + "redis-py.py"},
		"php-redis": {"php", folder + "php-redis.php"},
	}
	if !testing.Short() {
		all["ioredis"] = []string{"node", folder + "ioredis.js"}
		all["node-redis"] = []string{"node", folder + "node-redis.js"}
	}
	return all
}

// Applications know the write Service's name, the CA, and a user. They write on through planned stops
// and the loss of a master, and keep every write. None talks to somebody else's server.
func TestClientLibrariesWithTLS(t *testing.T) {
	t.Parallel()
	const name, other, user, secret = "valkey", "other", "shop", "alpha7"
	authority := certstest.New("first")
	r := release.New(t, durable(failover("safe")))
	r.SetUsers("user " + user + " on >" + secret + " ~* +@all -@admin")
	r.OnlyTLS(authority)
	r.Start()
	r.WaitSettled()
	ca, wrong := authority.Write(t.TempDir(), time.Hour).CA, certstest.New("wrong").Write(t.TempDir(), time.Hour).CA
	start := func(command []string, host, ca string) *release.Program {
		args := append(command[1:len(command):len(command)], host, release.ProxyPort, ca, user, secret)
		return r.Program([]string{name, other}, command[0], args...)
	}

	clients, loads := map[string]*release.Program{}, map[string]*writer.Load{}
	for library, command := range programs(t) {
		for what, wrongly := range map[string][2]string{"a wrong CA": {name, wrong}, "a wrong name": {other, ca}} {
			client := start(command, wrongly[0], wrongly[1])
			go client.Do(t.Context(), "SET", "refused", library)
			release.Eventually(t, release.Patience, library+" to refuse "+what, func() error {
				said := strings.ToLower(client.Said())
				if strings.Contains(said, "no route to host") { // the network is as new as the release
					client.Close()
					client = start(command, wrongly[0], wrongly[1])
					go client.Do(t.Context(), "SET", "refused", library)
				}
				return mentions(said, "certificate")
			})
			client.Close()
		}
		clients[library] = start(command, name, ca)
		options := r.Clients()
		options.Writers, options.Set = 1, clients[library].Set
		loads[library] = r.LoadWith(options)
	}
	everybodyWrites := func() {
		for _, load := range loads {
			r.WaitAcknowledged(load, 50)
		}
	}
	everybodyWrites()
	const stops = 2
	for range stops {
		r.Leader().Replace()
		everybodyWrites()
	}
	for library, load := range loads {
		// A pod that stops closes its connections between two commands. Not all libraries notice
		// that before they send the next one.
		require.LessOrEqual(t, load.Failures(), stops, "%s during planned stops: %v", library, load.Said())
	}
	r.Leader().ForceDelete()
	everybodyWrites()
	for library, load := range loads {
		ledger := load.Stop()
		t.Logf("%s: %+v, %v", library, ledger.Summary(), ledger.Said)
		requireNothingLost(t, r, ledger)
		ctx, cancel := context.WithTimeout(t.Context(), release.Patience)
		for _, w := range ledger.Writes {
			value, err := clients[library].Do(ctx, "GET", ledger.Key(w))
			require.NoError(t, err)
			require.Equal(t, ledger.Value(w), value)
		}
		cancel()
	}
	require.True(t, r.Leader().Do("GET", "refused").Null)
}

// Libraries of other languages ask the Sentinels for the master, as a user who has only some keys. They find each new one.
func TestClientLibrariesWithSentinels(t *testing.T) {
	t.Parallel()
	const folder, user, secret = "../library/program/", "shop", "alpha7"
	all := map[string][]string{"redis-py": {"/usr/bin/python3", folder + "redis-py-sentinel.py"}}
	if !testing.Short() {
		all["ioredis"] = []string{"node", folder + "node-sentinel.js", "ioredis"}
		all["node-redis"] = []string{"node", folder + "node-sentinel.js", "node-redis"}
		all["redis-rb"] = []string{"ruby", folder + "redis-rb-sentinel.rb"}
	}
	r := release.New(t, watched(1, 2))
	r.SetUsers("user " + user + " on >" + secret + " ~load:* +@all confined")
	r.Start()
	r.WaitWatched()
	clients := map[string]*release.Program{}
	for library, command := range all {
		args := append(command[1:], user, secret)
		for _, p := range r.Sentinels {
			args = append(args, p.IP)
		}
		clients[library] = r.Program(nil, command[0], args...)
	}
	// writeDuring returns how many acknowledged writes were lost.
	writeDuring := func(event func(master *release.Pod)) (lost int) {
		loads := map[string]*writer.Load{}
		for library, client := range clients {
			options := r.Clients()
			options.Writers, options.Timeout, options.Set = 1, release.Patience, client.Set
			loads[library] = r.LoadWith(options)
			r.WaitAcknowledged(loads[library], 20)
		}
		before := r.Leader()
		event(before)
		release.Eventually(t, release.Patience, "another master", func() error {
			if r.WaitWatched() == before {
				return errors.New("it is the same")
			}
			return nil
		})
		for _, load := range loads {
			r.WaitAcknowledged(load, 20)
			load.Stop()
		}
		for library, load := range loads {
			t.Log(library)
			lost += r.RequireKept(load.Stop()).Lost
		}
		return lost
	}
	require.Zero(t, writeDuring((*release.Pod).Replace))
	require.Zero(t, writeDuring(func(*release.Pod) {
		_, err := r.Sentinels[0].AskSentinel("SENTINEL", "FAILOVER", "mymaster")
		require.NoError(t, err)
	}))
	writeDuring(func(master *release.Pod) { master.KillServer() }) // its last writes may be lost
}
