//go:build linux

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/archive"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/scratch"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// gcPercent keeps the job's memory low, and costs little CPU time.
const gcPercent = 20

// runBackup runs the backup job.
func runBackup(ctx context.Context, environ []string, stdout io.Writer) error {
	return withStore(ctx, environ, func(ctx context.Context, s settings.Settings, store bucket.Store) error {
		job := bucket.Job{Store: store, Settings: s, Out: stdout}
		if s.Backup.Verify {
			job.Load = func(ctx context.Context, snapshot func(io.Writer) error) (int64, error) {
				return scratch.Server{Settings: s, Fill: func(file *os.File, _ io.Writer) error { return snapshot(file) }}.Run(ctx)
			}
		}
		err := job.Run(ctx)
		if err != nil && !errors.Is(err, bucket.ErrUnproved) {
			err = fmt.Errorf("no backup was made, and earlier ones are as they were: %w", err)
		}
		return err
	})
}

// runArchive copies the replication stream to the bucket, until it gets a signal.
func runArchive(ctx context.Context, environ []string, stdout io.Writer) error {
	return withStore(ctx, environ, func(ctx context.Context, s settings.Settings, store bucket.Store) error {
		return archive.Run(ctx, store, s, slog.New(slog.NewTextHandler(stdout, nil)))
	})
}

func withStore(ctx context.Context, environ []string, run func(context.Context, settings.Settings, bucket.Store) error) error {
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
	return run(ctx, s, store)
}
