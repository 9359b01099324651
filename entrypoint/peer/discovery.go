package peer

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"
)

const (
	resolveEvery = 5 * time.Second
	resolveSoon  = 300 * time.Millisecond // while pods have just gone missing
)

// Discovery looks up the pods of the release periodically, and reports each Survey.
type Discovery struct {
	directory Directory
	log       *slog.Logger
	report    func(Survey)
	missing   Missing                   // as last set by SetMissing
	since     atomic.Pointer[time.Time] // when that began; nil: no pod is missing
	wake      chan struct{}             // a pod has just gone missing
	hadMaster atomic.Bool               // there has been a master: pods of another architecture no longer matter
}

// NewDiscovery returns a Discovery that does not run yet.
func NewDiscovery(d Directory, log *slog.Logger, report func(Survey)) *Discovery {
	return &Discovery{directory: d, log: log, report: report, wake: make(chan struct{}, 1)}
}

// Run looks up the pods until ctx is done.
func (d *Discovery) Run(ctx context.Context) {
	for ctx.Err() == nil {
		began := time.Now()
		if d.hadMaster.Load() {
			d.directory.Previous = nil
		}
		survey, err := d.directory.Survey(ctx)
		if err != nil {
			d.log.Warn("can't look up the other pods", "error", err)
		} else {
			d.report(survey)
		}
		select {
		case <-ctx.Done():
			return
		case <-d.wake:
		case <-time.After(d.pause()):
		}
		time.Sleep(resolveSoon - time.Since(began))
	}
}

// pause returns the time until the next lookup. The longer pods are missing, the longer it is: a pod that comes back
// finds this one, and sends messages.
func (d *Discovery) pause() time.Duration {
	since := d.since.Load()
	if since == nil {
		return resolveEvery
	}
	return min(max(time.Since(*since)/10, resolveSoon), resolveEvery)
}

// Missing describes which pods are missing. The zero value means none.
type Missing struct {
	Leaving  bool // this pod is shutting down, and needs others to take over
	Master   bool // there is none
	Replicas int  // how many replicas the master lacks
}

// SetMissing sets which pods are missing now. Only one goroutine may call it.
func (d *Discovery) SetMissing(m Missing) {
	if !m.Master {
		d.hadMaster.Store(true)
	}
	if m == d.missing {
		return
	}
	d.missing = m
	if m == (Missing{}) {
		d.since.Store(nil)
		return
	}
	now := time.Now()
	d.since.Store(&now)
	select {
	case d.wake <- struct{}{}:
	default:
	}
}
