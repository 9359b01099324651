package simulation

import (
	"errors"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
)

// bucket has the release's backup.
type bucket struct {
	data      int32         // of the backup
	takes     time.Duration // a download, at most
	refuses   int           // so many of the next downloads fail
	downloads int           // that have begun
}

// newBucket returns one with a backup that has nothing in common with any other data.
func newBucket(w *world) bucket {
	h := &w.history
	h.nodes = append(h.nodes, node{depth: 1})
	return bucket{data: int32(len(h.nodes) - 1), takes: pick(w, 50*millisecond, second, 4*second), refuses: count(w.chance(10))}
}

// restore installs a release with a backup. Some pods are late, and all may be lost with their data once more. No master
// may begin without the backup. That a second restore replaces no confirmed write is checked as in all schedules.
type restore struct {
	begun   bool
	lostAt  time.Duration // when all pods are lost; 0: never
	checked int           // how many nodes of the history
}

func newRestore(w *world) *restore {
	w.restores, w.backup = true, newBucket(w)
	r := &restore{checked: len(w.history.nodes)}
	if w.chance(20) {
		r.lostAt = w.between(3*second, 10*second)
	} else if w.failover && w.chance(25) {
		w.giveUp = second // so another pod may be elected while the first one restores
	}
	return r
}

func (r *restore) step(w *world, s *operated) {
	if !r.begun {
		r.begun = true
		for _, p := range w.present() {
			if w.chance(20) {
				w.recreate(s, p)
			}
		}
	}
	if r.lostAt > 0 && w.now >= r.lostAt && w.now < s.calm && len(s.faults) == 0 {
		r.lostAt = 0
		w.trace(nil, "all pods are lost with their volumes")
		w.history.waive(w.now)
		for _, p := range w.present() {
			w.recreate(s, p)
		}
	}
	for nodes := w.history.nodes; r.checked < len(nodes); r.checked++ {
		if !w.history.within(w.backup.data, int32(r.checked)) {
			w.fail(nil, "a master without the backup accepted write %d", r.checked)
		}
	}
	for _, p := range w.present() {
		if p.server.loads && p.server.data == w.backup.data && !p.frozen && w.now < s.calm && w.chance(15) {
			s.until(w, w.strike(pick(w, serverDies, containerDies, podDies, serverHangs, podFreezes, processFreezes), p)) // the moment is short
		}
		// With shards, the two servers would take the slots from each other.
		if l := p.controller.Snapshot().Observed; l.Restored && l.Process == uint64(p.server.gen) && p.masterNumber == 0 && p.latest.Promised.Pod != p.name {
			w.fail(p, "%s keeps the backup that it loaded, although another pod restores it", p.name)
		}
	}
	if len(w.history.nodes) == int(w.backup.data)+1 {
		clear(w.damaged[:]) // until the first write, any number of servers may die
	}
}

// recreate ends a pod. The next one comes after a while, with an empty disk.
func (w *world) recreate(s *operated, p *pod) {
	p.end(false, false)
	p.disk = &disk{}
	s.until(w, over{at: w.now + w.between(0, 6*second), end: func() { w.back(p, p.disk) }})
}

func (r *restore) pending(w *world) (string, time.Duration) {
	if slices.ContainsFunc(w.present(), func(p *pod) bool { return p.leads() && p.server.accepts() }) {
		return "", 0
	}
	// After a download that failed, a pod waits for 10 s, and then twice as long each time.
	return "no master has the backup", settleWithin + 10*second<<min(w.backup.downloads, 3)
}

func (w workers) FetchBackup(string, int, int) {
	b := &w.world.backup
	b.downloads++
	takes := w.world.between(10*millisecond, b.takes)
	w.report(takes/2, backup.Chosen{Name: "backup"})
	if b.refuses > 0 {
		b.refuses--
		w.report(takes, controller.Fetched{Err: errors.New("the bucket does not answer")})
		return
	}
	w.disk.backup = b.data
	w.report(takes, controller.Fetched{})
}

// SaveChosen only matters to other shards.
func (w workers) SaveChosen(backup.Chosen) {}

func (w workers) DropFetched() { w.disk.backup = 0 }

// LoadBackup also kills the process: package server can't signal a model.
func (s *watched) LoadBackup() {
	s.Server.LoadBackup()
	s.pod.server.kill(false)
}

// DropBackup does the same.
func (s *watched) DropBackup() {
	s.Server.DropBackup()
	s.pod.server.kill(false)
}

func (f files) LoadRestored() error {
	d := f.pod.disk
	if f.Drop(); d.backup == 0 {
		return errors.New("no backup was downloaded")
	}
	d.saved, d.seen, d.backup = saved{data: d.backup}, saved{}, 0
	if f.pod.world.persists != appendOnly {
		d.saved.replid, d.saved.offset = "backup", 1000 // a snapshot has the position of the server that saved it
	}
	return nil
}

func (f files) Drop() { f.pod.disk.saved = saved{} }
