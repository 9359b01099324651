package bucket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/dump"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/objects"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// Job makes one backup.
type Job struct {
	Store    Store
	Settings settings.Settings
	Out      io.Writer // for people
	// Load starts a server with a snapshot, and returns how many keys it has loaded. Nil: backups are not tested.
	Load func(ctx context.Context, snapshot func(io.Writer) error) (keys int64, err error)
}

// ErrUnproved marks the error of a backup that is in the bucket, but has failed its test.
var ErrUnproved = errors.New("the backup is in the bucket, but has failed its test")

const (
	askFor = 5 * time.Second // timeout for one pod
	// The delay before the first retry; each further delay is twice as long. Together they outlast a failover, and
	// the two minutes until all pods know a new password or certificate.
	firstRetry = 5 * time.Second
	lastRetry  = 80 * time.Second
)

// Run makes a backup, and then deletes old ones. After an error of a pod it tries again. An error of the store is
// final: the client has retried already.
func (j Job) Run(ctx context.Context) error {
	for rest := firstRetry; ; rest *= 2 {
		err := j.try(ctx)
		var store *objects.Failure
		if err == nil || errors.As(err, &store) || errors.Is(err, ErrUnproved) || errors.Is(err, ErrForeign) || rest > lastRetry || ctx.Err() != nil {
			return err
		}
		fmt.Fprintf(j.Out, "%v\ntrying again in %s\n", err, rest)
		select {
		case <-ctx.Done():
			return err
		case <-time.After(rest):
		}
	}
}

func (j Job) try(ctx context.Context) error {
	start := time.Now()
	record := backup.Record{Began: start.Unix()}
	shards, err := j.survey(ctx, record)
	if err != nil {
		return err
	}
	if err := j.Store.Claim(ctx, j.Settings.ClusterID); err != nil { // also checks access before a server creates a snapshot
		return err
	}
	sizes, err := j.Store.sizes(ctx)
	if err != nil {
		return err
	}
	j.tidy(ctx, 0) // at the start too, because a job that fails never reaches its end
	m := newManifest(newName(sizes, start), len(shards))
	if shards[0].name == "" {
		err = j.take(ctx, &m, 0, shards[0])
	} else {
		err = j.takeAll(ctx, &m, shards)
	}
	if err != nil {
		return err
	}
	m.Unproved = j.Load != nil
	if err := j.Store.finish(ctx, m); err != nil {
		return err
	}
	if j.Load != nil {
		if err := j.prove(ctx, m); err != nil {
			return fmt.Errorf("%w, so no earlier one was deleted: %s: %w", ErrUnproved, m.Name, err)
		}
		record.Proved = time.Now().Unix()
	}
	record.Good = record.Began
	fmt.Fprintf(j.Out, "backup %s is complete (%s)\n", m.Name, time.Since(start).Round(time.Millisecond))
	if _, err := j.survey(ctx, record); err != nil {
		fmt.Fprintln(j.Out, "not all pods could be told, so their metric of the last backup may be old:", err)
	}
	j.tidy(ctx, j.Settings.Backup.Keep)
	return nil
}

// prove loads each snapshot from the bucket into a server, counts the keys, and records that in the manifest.
func (j Job) prove(ctx context.Context, m Manifest) error {
	for _, s := range m.Snapshots {
		keys, err := j.Load(ctx, func(to io.Writer) error { return j.Store.Load(ctx, m, s, to) })
		if err != nil {
			return err
		}
		if keys < s.Keys-s.KeysMargin || keys > s.Keys+s.KeysMargin {
			return fmt.Errorf("a server has loaded %d keys from %s, and the manifest says %d", keys, s.File, s.Keys)
		}
		fmt.Fprintf(j.Out, "tested: a server has loaded %d keys from %s\n", keys, s.File)
	}
	m.Unproved = false
	return j.Store.finish(ctx, m)
}

// tidy deletes what failed jobs left behind, and all backups but the newest ones. With keep 0 it deletes no backup.
func (j Job) tidy(ctx context.Context, keep int) {
	if err := j.Store.tidy(ctx, keep, time.Now()); err != nil {
		fmt.Fprintf(j.Out, "while deleting old backups: %v\n", err)
	}
}

// takeAll uploads the data of all shards. It fails if slots move meanwhile.
func (j Job) takeAll(ctx context.Context, m *Manifest, shards []shard) error {
	if err := settled(shards, 0); err != nil {
		return err
	}
	start := time.Now()
	for i, s := range shards {
		if err := j.take(ctx, m, i, s); err != nil {
			return fmt.Errorf("back up %s: %w", s.name, err)
		}
	}
	took := time.Since(start)
	after, err := j.survey(ctx, backup.Record{})
	if err != nil {
		return err
	}
	return settled(after, took)
}

// take uploads the data of a shard, from an in-sync replica if there is one, otherwise from the master.
func (j Job) take(ctx context.Context, m *Manifest, i int, s shard) error {
	master, err := s.master()
	if err != nil {
		return err
	}
	m.Snapshots[i].Slots = master.Slots
	var failures []error
	for _, pod := range s.sources() {
		fmt.Fprintf(j.Out, "copying the data of %s to %s in bucket %s\n", pod.Name, j.Store.path(m, m.Snapshots[i]), j.Store.Bucket.Name)
		if err = j.copy(ctx, m, i, pod, master); err == nil {
			fmt.Fprintf(j.Out, "%d bytes, compressed to %d, and read back\n", m.Snapshots[i].Size, m.Snapshots[i].Stored)
			m.Server = pod.Engine + " " + pod.Version
			return nil
		}
		failures = append(failures, fmt.Errorf("%s: %w", pod.Name, err))
		var store *objects.Failure
		if errors.As(err, &store) || ctx.Err() != nil {
			break // another pod would fail in the same way
		}
	}
	return errors.Join(failures...)
}

// copy uploads the data of a pod.
func (j Job) copy(ctx context.Context, m *Manifest, i int, pod, master backup.Pod) error {
	source, err := dump.Open(ctx, Login(j.Settings, pod), pod.Version)
	if err != nil {
		return err
	}
	defer source.Close()
	if !pod.Master && master.Ahead(source.History, source.Offset) {
		return errors.New("it lacks data that its master had when the backup began")
	}
	if err := j.count(ctx, pod, source, &m.Snapshots[i]); err != nil {
		return err
	}
	return j.Store.save(ctx, m, i, source)
}

// count asks a server for its keys, just after it has begun a snapshot.
func (j Job) count(ctx context.Context, pod backup.Pod, source *dump.Dump, s *Snapshot) error {
	const shortestKey = int64(len("$0\r\n\r\n")) // in a command
	login := Login(j.Settings, pod)
	login.Timeout = askFor
	conn, err := resp.Dial(ctx, login)
	if err != nil {
		return err
	}
	defer conn.Close()
	reply, err := conn.Do(ctx, "INFO", "replication", "keyspace")
	now := info.Parse(reply.Str)
	s.Keys, s.KeysMargin = now.Keys(), max(0, now.Int("master_repl_offset")-source.Offset)/shortestKey
	return err
}
