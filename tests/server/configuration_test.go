//go:build server

package server

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// A change of the configuration reaches every server without a restart. What they can't change, or
// don't understand, is said and does no harm: not even to a server that crashes then.
func TestConfigurationChanges(t *testing.T) {
	t.Parallel()
	for _, engine := range engines(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			r := release.New(t, release.Options{Engine: engine, Moves: true, Replicas: 1, Password: password, Configuration: "maxmemory 100mb\nmaxmemory-policy allkeys-lru\ntimeout 700"})
			r.Start()
			r.WaitInSync()
			servers := map[string]int{}
			for _, p := range r.Pods() {
				servers[p.Name] = p.ServerPID()
			}
			configured(t, r, map[string]string{"maxmemory": "104857600", "maxmemory-policy": "allkeys-lru", "timeout": "700", "databases": "16"})

			r.Configure("maxmemory 200mb\nmaxmemory-policy allkeys-lru\nclient-output-buffer-limit normal 1mb 0 0\nclient-output-buffer-limit pubsub 2mb 0 0\ndatabases 20\nnotify-keyspace-events \"Ex\"\nslowlog-log-slower-than 5")
			running := map[string]string{
				"maxmemory": "209715200", "maxmemory-policy": "allkeys-lru", "timeout": "700", "slowlog-log-slower-than": "5", "databases": "16", "notify-keyspace-events": "xE",
				"client-output-buffer-limit": "normal 1048576 0 0 slave 268435456 67108864 60 pubsub 2097152 0 0",
			}
			const timeout = "timeout was taken out, which needs a restart of the pod"
			configured(t, r, running, "databases needs a restart of the pod", timeout)

			// What was there before such a line is known, and comes back without it.
			r.Configure("maxmemory 1Gi\nmaxmemory-policy allkeys-lru\nmin-replicas-to-write 7")
			running["slowlog-log-slower-than"], running["notify-keyspace-events"] = "10000", ""
			running["client-output-buffer-limit"] = "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60"
			configured(t, r, running, "the server refuses maxmemory: argument must be a memory value", timeout)
			for _, p := range r.Pods() {
				require.Equal(t, servers[p.Name], p.ServerPID(), "%s was restarted", p.Name)
				require.Error(t, has(p, map[string]string{"min-replicas-to-write": "7"}), "the entrypoint sets it")
			}

			r.Leader().KillServer()
			r.WaitSettled()
			configured(t, r, running, "the server refuses maxmemory: argument must be a memory value", timeout)
			r.Configure("maxmemory 300mb\ndatabases 20")
			for _, p := range r.Pods() {
				p.Terminate()
				p.Start()
				r.WaitSettled()
			}
			configured(t, r, map[string]string{"maxmemory": "314572800", "maxmemory-policy": "noeviction", "timeout": "0", "databases": "20"})
		})
	}
}

// configured waits until all servers have these directives, and their pods say this of the others.
func configured(t *testing.T, r *release.Release, want map[string]string, problems ...string) {
	t.Helper()
	everywhere(t, r, func(p *release.Pod) error {
		status, err := p.Status()
		if err == nil && !slices.Equal(status.Configuration.Pending, problems) {
			err = fmt.Errorf("%s says %q of its configuration", p.Name, status.Configuration.Pending)
		}
		return errors.Join(err, has(p, want))
	})
}

func has(p *release.Pod, want map[string]string) error {
	for name, value := range want {
		reply, err := p.Try("CONFIG", "GET", name)
		if err != nil || len(reply.Array) != 2 || reply.Array[1].Str != value {
			return fmt.Errorf("%s has %s %v instead of %s: %w", p.Name, name, reply.Array, value, err)
		}
	}
	return nil
}
