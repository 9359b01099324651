//go:build linux

package cli

import (
	"context"
	"fmt"
	"io"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// gcPercent keeps the job's memory low, and costs little CPU time.
const gcPercent = 20

// runBackup runs the backup job.
func runBackup(ctx context.Context, environ []string, stdout io.Writer) error {
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("invalid settings: %w", err)
	}
	store, err := bucket.Open(s.Backup)
	if err != nil {
		return err
	}
	signal.Ignore(syscall.SIGPIPE) // nobody may read the log any more
	ctx, stop := signal.NotifyContext(ctx, syscall.SIGTERM, syscall.SIGINT)
	defer stop()
	debug.SetGCPercent(gcPercent)
	if err := (bucket.Job{Store: store, Settings: s, Out: stdout}).Run(ctx); err != nil {
		return fmt.Errorf("no backup was made, and earlier ones are as they were: %w", err)
	}
	return nil
}
