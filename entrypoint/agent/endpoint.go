//go:build linux

package agent

import (
	"context"
	"crypto/x509"
	"fmt"
	"net"
	"runtime"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// The write endpoint has a thread for each processorsPerThread, at most maxThreads: the server can't run more commands than
// these forward.
const (
	processorsPerThread = 4
	maxThreads          = 4
)

// Listen serves clients until ctx ends: at the write endpoint, if the settings ask for one, or as a Sentinel.
func (a *Agent) Listen(ctx context.Context) error {
	if a.sentinel != nil {
		return a.listenAsSentinel(ctx)
	}
	s := a.settings
	if !s.HasEndpoint() {
		return nil
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.Proxy.Address)
	if err != nil {
		return fmt.Errorf("listen: %w", err)
	}
	options := endpoint.Options{
		Listener: listener.(*net.TCPListener), Threads: min(runtime.GOMAXPROCS(0)/processorsPerThread, maxThreads), HoldTimeout: s.Proxy.HoldTimeout,
		MaxConnections: s.Proxy.MaxConnections, MaxStaleness: s.Proxy.MaxStaleness,
		Login: func() (user string, passwords []string) { return acl.Replication, s.PasswordsOf(acl.Replication) }, Log: a.log,
		Password: s.Password.Latest, Guests: a.server.Guests, OnScript: a.addScript,
		OnSetting: func(name, value string) {
			if a.server.LearnSetting(name, value) {
				a.pushShared()
			}
		},
		// The endpoint must not block, and may call this only once.
		OnRefused: func() {
			select {
			case a.notMaster <- struct{}{}:
			default: // the loop has not read the last one yet
			}
		},
	}
	if certs := s.TLS.Certs; certs != nil {
		options.TLS, options.Plaintext = certs.Server(), s.TLS.Plaintext
		options.Identify = func(c *x509.Certificate) (user string, passwords []string) {
			if user = a.server.Identify(c); user != "" {
				passwords = s.PasswordsOf(user)
			}
			return user, passwords
		}
	}
	if s.Proxy.Durability == settings.Replicated {
		options.Durability = endpoint.Durability{Replicas: 1, Timeout: s.Proxy.DurabilityTimeout}
	}
	if a.endpoint, err = endpoint.New(options); err != nil {
		listener.Close()
		return err
	}
	a.controller.Endpoint = writeEndpoint{a.endpoint}
	go func() {
		if err := a.endpoint.Serve(ctx); err != nil {
			a.log.Error("the write endpoint ended", "error", err)
		}
	}()
	return nil
}

// writeEndpoint is the write endpoint as the controller sees it.
type writeEndpoint struct{ endpoint *endpoint.Endpoint }

func (e writeEndpoint) Master(shard string) controller.Master { return e.endpoint.Master(shard) }

func (e writeEndpoint) ReadFrom(replica endpoint.Target) error { return e.endpoint.ReadFrom(replica) }

func (e writeEndpoint) Assign(assigned map[string]slot.Set) {
	masters := new([slot.Count]*endpoint.Master)
	for shard, slots := range assigned {
		for _, r := range slots.Ranges() {
			for i := r[0]; i <= r[1]; i++ {
				masters[i] = e.endpoint.Master(shard)
			}
		}
	}
	e.endpoint.Assign(masters)
}
