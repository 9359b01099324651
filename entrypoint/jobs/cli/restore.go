//go:build linux

package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/archive"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/scratch"
	"github.com/helm-valkey/helm-valkey/entrypoint/rdb"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// restore downloads the snapshot of one shard for this pod's server, and prints a backup.Progress in each line.
func restore(ctx context.Context, args, environ []string, stdout io.Writer) error {
	flags := flag.NewFlagSet("restore", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	name := flags.String("backup", "", "")
	shard := flags.Int("shard", 0, "")
	shards := flags.Int("shards", 1, "")
	if err := flags.Parse(args); err != nil || flags.NArg() > 0 {
		return exit.Usage("restore takes --backup NAME, --shard N and --shards N")
	}
	debug.SetGCPercent(gcPercent)
	d := download{lines: json.NewEncoder(stdout)}
	result := backup.Fetched{}
	s, err := settings.Read(environ)
	if err == nil {
		result.Empty, err = d.fetch(ctx, s, *name, *shard, *shards)
	}
	if err != nil {
		result.Error = err.Error()
	}
	return d.lines.Encode(backup.Progress{Result: &result})
}

type download struct {
	lines   *json.Encoder
	loaded  int64
	printed time.Time // when the last line was printed
}

// fetch downloads the snapshot of a shard. An empty name means the backup from the settings.
func (d *download) fetch(ctx context.Context, s settings.Settings, name string, shard, shards int) (empty bool, err error) {
	store, err := bucket.Open(s.Backup)
	if err != nil {
		return false, err
	}
	store, from := store.At(s.Data.RestoreFrom)
	name = cmp.Or(name, from)
	if point, err := findPoint(ctx, store, name); err != nil {
		return false, err
	} else if point != nil {
		return d.replay(ctx, s, point, shard)
	}
	m, err := store.Find(ctx, name)
	if err != nil {
		return false, err
	}
	if err := d.lines.Encode(backup.Progress{Chosen: &backup.Chosen{Name: m.Name, Server: m.Server}}); err != nil {
		return false, err
	}
	if len(m.Snapshots) > shards {
		return false, fmt.Errorf("backup %s is of %d shards: the release needs as many", m.Name, len(m.Snapshots))
	}
	if shard < 0 || shard >= len(m.Snapshots) { // negative: it is being removed
		return true, nil // the other shards will move keys to it
	}
	path := filepath.Join(s.Data.Dir, data.Restored)
	if err := d.save(ctx, store, m, m.Snapshots[shard], path); err != nil {
		os.Remove(path)
		return false, err
	}
	header, err := rdb.ReadFile(path)
	return !header.HasData, err
}

// findPoint returns the point in time that a name stands for; nil if it stands for a backup.
func findPoint(ctx context.Context, store bucket.Store, name string) (*archive.Point, error) {
	t, err := time.Parse(time.RFC3339, name)
	if err != nil && strings.Contains(name, ":") {
		return nil, fmt.Errorf("%s is not a time such as 2026-01-31T03:00:00Z: %w", name, err)
	} else if err != nil && name != bucket.Latest {
		return nil, nil
	}
	catalog, err := archive.List(ctx, store)
	if err != nil {
		return nil, err
	}
	if name == bucket.Latest {
		// Names of backups have whole seconds. One is newer if the archive was switched off, or has stopped.
		if newest, err := store.Newest(ctx); err != nil || !catalog.End().After(newest) {
			return nil, err
		}
		if t, err = catalog.Latest(); err != nil {
			return nil, err
		}
	}
	point, err := archive.Find(ctx, store, catalog, t)
	return &point, err
}

// replay makes the snapshot of a point in time. An archive has one shard.
func (d *download) replay(ctx context.Context, s settings.Settings, point *archive.Point, shard int) (empty bool, err error) {
	if err := d.lines.Encode(backup.Progress{Chosen: &backup.Chosen{Name: point.Time.Format(time.RFC3339Nano), Server: point.Server}}); err != nil || shard != 0 {
		return true, err
	}
	fill := func(snapshot *os.File, commands io.Writer) error {
		if err := point.Base(ctx, io.MultiWriter(snapshot, d)); err != nil {
			return err
		}
		header, err := rdb.ReadFile(snapshot.Name())
		if err != nil {
			return err
		}
		if _, err := commands.Write(resp.Append(nil, "SELECT", strconv.Itoa(header.Database))); err != nil {
			return err
		}
		return point.Stream(ctx, io.MultiWriter(commands, d))
	}
	if _, err := (scratch.Server{Settings: s, Fill: fill, Progress: func() { _, _ = d.Write(nil) }, Save: true}).Run(ctx); err != nil {
		return false, err
	}
	header, err := rdb.ReadFile(filepath.Join(s.Data.Dir, data.Restored))
	return !header.HasData, err
}

func (d *download) save(ctx context.Context, store bucket.Store, m bucket.Manifest, s bucket.Snapshot, path string) error {
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	err = store.Load(ctx, m, s, io.MultiWriter(file, d))
	if err == nil {
		err = file.Sync() // the server assumes that its data files are complete
	}
	return errors.Join(err, file.Close())
}

const printEvery = 5 * time.Second

// Write counts what is on disk, and prints it now and then.
func (d *download) Write(p []byte) (int, error) {
	d.loaded += int64(len(p))
	if time.Since(d.printed) < printEvery {
		return len(p), nil
	}
	d.printed = time.Now()
	return len(p), d.lines.Encode(backup.Progress{Loaded: d.loaded})
}
