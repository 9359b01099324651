//go:build linux

package server

import (
	"cmp"
	"fmt"
	"time"
)

// resync counts the full syncs that a server can't finish. Each costs its master a fork and a snapshot, so the pause
// between them grows.
type resync struct {
	source   string        // the master
	running  bool          // a full sync is under way ...
	began    time.Duration // ... since then, or was last
	linked   time.Duration // since when the server follows the master's stream; 0: it does not
	failures int           // in a row
	next     time.Duration // when the next attempt may begin
}

const (
	firstResync = time.Second // as long as the server itself waits
	lastResync  = time.Minute
	// A link that ends sooner after a full sync did not last: the master's buffer for this replica was full.
	stable = 10 * time.Second
)

// update handles a new status. With warned, the server has logged a replication error since the
// full sync began. It reports whether that sync has failed: the server may have begun the next one already.
func (r *resync) update(now time.Duration, status *Status, warned bool) (failed bool) {
	if source := status.Source(); source != "" && source != r.source {
		*r = resync{source: source}
	}
	switch {
	case status.Linked():
		r.running, r.next = false, 0
		if r.linked == 0 {
			r.linked = now
		}
		if now-r.linked >= stable {
			r.failures = 0
		}
	case status.Syncing() && r.running:
		failed = warned
	case status.Syncing():
		failed = r.linked > 0 && now-r.linked < stable && r.began > 0
		r.running, r.began, r.linked = true, now, 0
	default:
		failed, r.running = r.running, false
	}
	if failed {
		r.running = false
		r.next = now + min(firstResync<<min(r.failures, 10), lastResync)
		r.failures++
	}
	return failed
}

// pauses reports whether the server has to wait before it copies a master again.
func (r *resync) pauses(source string, now time.Duration) bool {
	return source == r.source && now < r.next
}

// trackFullSync notices a full sync that fails, and delays the next one.
func (w *watcher) trackFullSync() {
	r := &w.resync
	began := r.began
	warned := w.output.warnings(began, "PRIMARY")+w.output.warnings(began, "MASTER") != ""
	if !r.update(w.now(), &w.status, warned) {
		if w.status.Linked() {
			w.lasting.Problem = ""
		} else if why := w.output.warnings(w.now()-5*time.Second, ""); why != "" && w.status.Source() != "" && !w.status.Syncing() {
			w.lasting.Problem = why // no full sync has begun
		}
		return
	}
	w.lasting.FailedSyncs++
	why := cmp.Or(w.output.warnings(began, ""), "the link to the master was lost")
	w.log.Warn("a full sync has failed", "source", r.source, "reason", why, "failures", r.failures, "pause", (r.next - w.now()).Round(time.Second).String())
	w.lasting.Problem = fmt.Sprintf("failed %d times, trying again after a pause: %s", r.failures, why)
	w.freeDisk()
}
