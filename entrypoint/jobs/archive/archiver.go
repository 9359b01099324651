package archive

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/dump"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/objects"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	surveyEvery = time.Second
	surveyFor   = 2 * time.Second
	// If this many bytes or segments wait for the bucket, the archiver disconnects. So neither its own memory grows, nor
	// that of a server.
	maxQueued   = 32 << 20
	maxWaiting  = 1000
	putFor      = 30 * time.Second
	flushFor    = 20 * time.Second // after SIGTERM
	firstRetry  = time.Second
	lastRetry   = 10 * time.Second
	reviewEvery = 10 * time.Minute
)

// archiver has four goroutines: survey asks the pods, follow reads the stream, upload sends segments, and maintain takes
// bases and deletes old files.
type archiver struct {
	store    bucket.Store
	settings settings.Settings
	log      *slog.Logger

	position position // the end of the last segment; only for follow
	marked   int64    // the time of the last mark; only for follow
	bases    pace     // only for maintain

	surveys chan survey // the latest one
	queue   chan upload
	queued  atomic.Int64 // bytes
	wake    chan struct{}
	source  atomic.Pointer[backup.Pod] // nil: no pod is followed

	broken   atomic.Int64 // when the stream last began anew
	checked  atomic.Int64 // the end of the archive in the last listing, if it could be restored
	uploaded atomic.Int64 // the time of the last mark in the bucket
}

type survey struct {
	pods []backup.Pod // those with all data, the master last
	err  error
}

type upload struct {
	*segment
	content []byte
}

// Run archives a release until the context ends.
func Run(ctx context.Context, store bucket.Store, s settings.Settings, log *slog.Logger) error {
	a := &archiver{store: store, settings: s, log: log, surveys: make(chan survey, 1), queue: make(chan upload, 2*maxWaiting), wake: make(chan struct{}, 1)}
	if err := store.Claim(ctx, s.ClusterID); err != nil {
		return err
	}
	if err := a.resume(ctx); err != nil {
		return err
	}
	ctx, stop := context.WithCancelCause(ctx)
	uploads, giveUp := context.WithCancel(context.WithoutCancel(ctx))
	defer giveUp()
	var all sync.WaitGroup
	all.Go(func() { stop(a.survey(ctx)) })
	all.Go(func() { a.maintain(ctx) })
	all.Go(func() { a.upload(uploads) })
	a.follow(ctx)
	close(a.queue)
	defer time.AfterFunc(flushFor, giveUp).Stop()
	all.Wait()
	if a.queued.Load() > 0 {
		return errors.New("the last segments did not reach the bucket")
	}
	if err := context.Cause(ctx); errors.Is(err, errPassphrase) {
		return err
	}
	return nil
}

// resume finds the end of the archive.
func (a *archiver) resume(ctx context.Context) error {
	c, err := List(ctx, a.store)
	s := c.newest()
	if err != nil || s == nil {
		return err
	}
	a.marked = s.last
	switch _, _, err := readSegment(ctx, a.store, s); {
	case errors.As(err, new(*objects.Failure)):
		return err
	case err != nil: // for example, the passphrase is a new one
		a.log.Warn("can't build on the end of the archive", "error", err)
	default:
		a.position = s.to
	}
	return nil
}

func now() int64 { return time.Now().UnixMilli() }

func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}

// sound reports whether the segments that are uploaded now lead back to a base.
func (a *archiver) sound() bool { return a.checked.Load() > a.broken.Load() }

var errPassphrase = errors.New("the passphrase has changed: restarting, to begin with a new base")

// survey asks the pods for their roles, and tells them how far the archive reaches.
func (a *archiver) survey(ctx context.Context) error {
	for {
		if passphrase, err := bucket.Passphrase(a.settings.Backup); err == nil && passphrase != a.store.Passphrase {
			return errPassphrase
		}
		_, _ = a.settings.Key.Reload() // after an error, the last one stays valid
		if certs := a.settings.TLS.Certs; certs != nil {
			certs.Reload()
			certs.Use(certs.Bundle())
		}
		var record backup.Record
		if a.sound() {
			record.Archived = max(a.checked.Load(), a.uploaded.Load()) / 1000
		}
		asking, cancel := context.WithTimeout(ctx, surveyFor)
		pods, err := bucket.Sources(asking, a.settings, record)
		cancel()
		select {
		case <-a.surveys:
		default:
		}
		a.surveys <- survey{pods, err}
		if !sleep(ctx, surveyEvery) {
			return nil
		}
	}
}

// upload sends the segments in order. It skips none.
func (a *archiver) upload(ctx context.Context) {
	for u := range a.queue {
		for rest := firstRetry; ; rest = min(2*rest, lastRetry) {
			attempt, cancel := context.WithTimeout(ctx, putFor)
			err := a.store.Bucket.Put(attempt, key(a.store, u.name()), u.content)
			cancel()
			if err == nil {
				break
			}
			a.log.Error("can't upload a segment: trying again", "error", err, "waiting", a.queued.Load())
			if !sleep(ctx, rest) {
				return
			}
		}
		if a.queued.Add(-int64(len(u.content))); u.first != 0 {
			a.uploaded.Store(u.last)
		}
	}
}

// maintain reviews the archive: soon after the stream was broken, and otherwise now and then.
func (a *archiver) maintain(ctx context.Context) {
	for rest := firstRetry; ; rest = min(2*rest, reviewEvery) {
		select {
		case <-ctx.Done():
			return
		case <-a.wake:
			rest = firstRetry
		case <-time.After(rest):
		}
		if err := a.review(ctx); err != nil && ctx.Err() == nil {
			a.log.Error("can't maintain the archive: trying again", "error", err)
		} else if a.sound() {
			rest = reviewEvery
		}
	}
}

// review takes a base if one is due. Otherwise it deletes old files. While the release is down it does neither: somebody may
// be about to restore it.
func (a *archiver) review(ctx context.Context) error {
	pod := a.source.Load()
	if pod == nil {
		return nil
	}
	c, err := List(ctx, a.store)
	if err != nil {
		return err
	}
	a.checked.Store(0)
	if s := c.newest(); s != nil && s.restorable() {
		a.checked.Store(s.last)
	}
	if !c.due(now(), a.broken.Load()) {
		return a.prune(ctx, c)
	}
	if !a.bases.allows(now()) {
		return nil
	}
	defer func() { a.bases.ended(now()) }()
	return a.takeBase(ctx, *pod)
}

// pace spreads bases that follow each other. If the bucket is slower than the writes, the stream breaks again and again, and a
// server would fork each time.
type pace struct{ last, rest int64 }

const firstBaseRest = 2000

func (p *pace) allows(now int64) bool { return now >= p.last+p.rest }

func (p *pace) ended(now int64) {
	if now-p.last > hour {
		p.rest = 0
	}
	p.last, p.rest = now, min(max(2*p.rest, firstBaseRest), baseAtMost)
}

func (a *archiver) takeBase(ctx context.Context, pod backup.Pod) error {
	snapshot, err := dump.Open(ctx, bucket.Login(a.settings, pod), pod.Version)
	if err != nil {
		return err
	}
	defer snapshot.Close()
	b := &base{position: position{snapshot.History, snapshot.Offset}, time: now()}
	if err := saveBase(ctx, a.store, b, snapshot); err != nil {
		return fmt.Errorf("take a base from %s: %w", pod.Name, err)
	}
	a.log.Info("took a base", "pod", pod.Name, "took", time.Since(at(b.time)).Round(time.Millisecond).String())
	return nil
}

func (a *archiver) prune(ctx context.Context, c Catalog) error {
	for _, file := range c.superfluous(now(), now()-int64(a.settings.Backup.ArchiveHours)*hour) {
		if err := a.store.Bucket.Delete(ctx, key(a.store, file)); err != nil {
			return err
		}
	}
	uploads, err := a.store.Bucket.Unfinished(ctx, key(a.store, ""))
	for _, u := range uploads {
		var b base // a younger one may be that of another archiver
		if scan(u.Key[len(key(a.store, "")):], baseName, &b.time, &b.history, &b.offset) && now()-b.time > 24*hour {
			err = errors.Join(err, a.store.Bucket.Abort(ctx, u))
		}
	}
	return err
}
