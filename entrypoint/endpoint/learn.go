//go:build linux

package endpoint

import (
	"context"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

const (
	learnPause        = 200 * time.Millisecond
	learnPauseRefused = 5 * time.Second
)

// learnCommands asks the target for its commands and gives them to the loops. Until it answers, every client
// has an upstream of its own. The caller holds the mutex.
func (m *Master) learnCommands(target Target) {
	m.retry(learnPause, "the master refuses to list its commands: every client gets its own connection, and writes that replicas have to confirm wait",
		target, func(ctx context.Context) error {
			t, err := m.endpoint.commands(ctx, target)
			if err == nil {
				m.setTable(ctx, t)
			}
			return err
		})
}

// retry calls a function until it succeeds or there is another target. The message is logged if a server
// denies access. The caller holds the mutex.
func (m *Master) retry(pause time.Duration, denied string, target Target, try func(context.Context) error) {
	m.stopLearning()
	ctx, cancel := context.WithCancel(context.Background())
	m.stopLearning = cancel
	m.endpoint.learning.Go(func() {
		for ctx.Err() == nil {
			err := try(ctx)
			if err == nil {
				return
			}
			wait := pause
			if refused(err) {
				// A wrong password stays wrong, and the operator should know.
				wait = learnPauseRefused
				m.endpoint.options.Log.Warn(denied, "target", target.Address, "error", err)
			}
			select {
			case <-ctx.Done():
			case <-time.After(wait):
			}
		}
	})
}

// refused reports whether a server denies access to the endpoint's own user.
func refused(err error) bool {
	return resp.IsCode(err, "WRONGPASS") || resp.IsCode(err, "NOAUTH") || resp.IsCode(err, "NOPERM")
}

func (m *Master) setTable(ctx context.Context, t command.Table) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if ctx.Err() != nil {
		return
	}
	for _, b := range m.backends {
		b.loop.post(func() {
			b.loop.table = t
			b.loop.wake()
		})
	}
}

// commands returns the table of a server, and asks for it unless the release and its modules
// are known.
func (e *Endpoint) commands(ctx context.Context, target Target) (command.Table, error) {
	server, err := e.dial(ctx, target, 0)
	if err != nil {
		return nil, err
	}
	defer server.Close()
	about, err := server.Do(ctx, "INFO", "server")
	if err != nil {
		return nil, err
	}
	// Modules add commands to those of the release. An external Redis 6.2 takes only one section at once.
	modules, err := server.Do(ctx, "INFO", "modules")
	if err != nil {
		return nil, err
	}
	release := info.Parse(about.Str)
	name := release["redis_version"] + "/" + release["valkey_version"] + "/" + release["redis_build_id"] + "/" + modules.Str
	if known, ok := e.tables.Load(name); ok {
		return known.(command.Table), nil
	}
	if err := server.Send(ctx, "COMMAND"); err != nil {
		return nil, err
	}
	t, err := command.ReadTable(server.Reader())
	if err == nil {
		e.tables.Store(name, t)
	}
	return t, err
}

// dial connects to a server as the endpoint's own user.
func (e *Endpoint) dial(ctx context.Context, target Target, timeout time.Duration) (*resp.Conn, error) {
	user, passwords := e.options.Login()
	return resp.DialAny(ctx, resp.Options{Network: target.Network, Addr: target.Address, TLS: target.TLS, Username: user, Timeout: timeout}, passwords)
}
