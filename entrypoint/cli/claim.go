//go:build linux

package cli

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/port"
	"github.com/helm-valkey/helm-valkey/entrypoint/process"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
	"github.com/helm-valkey/helm-valkey/entrypoint/web"
)

// claim locks the data directory for this pod. Until then the pod's HTTP port reports what it waits for.
type claim struct {
	settings settings.Settings
	log      *slog.Logger
	pages    atomic.Pointer[web.Pages]
}

// claimData serves the pod's HTTP port until ctx ends, and waits until no other process uses the data directory. If children
// is nil, the caller must exit with code.
func claimData(ctx, stopping context.Context, s settings.Settings, log *slog.Logger) (c *claim, children *process.Children, code int) {
	c = &claim{settings: s, log: log}
	c.pages.Store(web.Blocked(s.PodName, "starting"))
	if err := port.Serve(ctx, s.HTTPAddress, log, func(conn net.Conn, _ func()) { c.pages.Load().Serve(conn) }); err != nil {
		log.Error("can't serve probes", "address", s.HTTPAddress, "error", err)
		return c, nil, exit.Failure
	}
	lock, err := c.lock(stopping)
	if err == nil && c.ownsFirstData() {
		err = c.retry(stopping, c.takeOver)
	}
	if err != nil {
		return c, nil, exit.OK // told to stop
	}
	return c, &process.Children{Inherited: lock}, exit.OK
}

// lock returns the file that locks the data directory, or nil if the file system has no locks. An old
// pod of the same name may still have it.
func (c *claim) lock(stopping context.Context) (lock *os.File, err error) {
	err = c.retry(stopping, func() error {
		if err := os.MkdirAll(c.settings.Data.Dir, 0o750); err != nil {
			return err
		}
		lock, err = data.Lock(c.settings.Data.Dir, c.settings.PodName+" "+c.settings.PodIP)
		if err != nil && !errors.Is(err, data.ErrInUse) {
			c.log.Warn("can't lock the data directory: another process could use it", "error", err)
			return nil
		}
		return err
	})
	return lock, err
}

func (c *claim) takeOver() error {
	from, err := data.TakeOver(filepath.Dir(c.settings.Data.Dir), c.settings.Data.Dir)
	if from != "" && err == nil {
		c.log.Warn("this release starts with a copy of another server's data. Later writes to that server are missing here", "from", from)
	}
	return err
}

// ownsFirstData reports whether the release starts with the data of this pod.
func (c *claim) ownsFirstData() bool {
	home := c.settings.HomePod()
	return c.settings.Role == settings.Master && c.settings.External.Address == "" && (home == "" || home == c.settings.PodName)
}

const retryClaim = 500 * time.Millisecond

// retry tries until there is no error, or the pod has to stop.
func (c *claim) retry(stopping context.Context, try func() error) error {
	for last := ""; ; {
		err := try()
		if err == nil {
			return nil
		}
		if err.Error() != last {
			last = err.Error()
			c.log.Warn("this pod can't start yet", "reason", last)
			c.pages.Store(web.Blocked(c.settings.PodName, last))
		}
		if err := clock.Sleep(stopping, retryClaim); err != nil {
			return err
		}
	}
}
