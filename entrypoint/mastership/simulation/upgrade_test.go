package simulation

import (
	"fmt"
	"slices"
	"time"
)

// upgrade changes the values, so that all StatefulSets replace their pods. Until that is done, pods have different settings.
type upgrade struct {
	at   time.Duration
	sets []*set
	old  int // pods with a lower id have the old values; 0 before the upgrade
}

func newUpgrade(w *world) *upgrade {
	return &upgrade{at: w.between(2*second, 6*second), sets: newRoll(w, false).sets}
}

func (u *upgrade) step(w *world, _ *operated) {
	if w.now < u.at {
		return
	}
	if u.old == 0 {
		u.old = len(w.pods)
		w.changeValues()
	}
	for _, s := range u.sets {
		// A StatefulSet replaces its last old pod, once the new ones behind that are ready.
		for _, slot := range slices.Backward(s.slots) {
			p := w.named[slot]
			if int(p.id) < u.old {
				p.terminate()
				break
			}
			if !p.alive || !w.serves(p) {
				break
			}
		}
	}
}

// changeValues changes any of the settings that elections depend on.
func (w *world) changeValues() {
	if w.witnesses == 0 && w.chance(50) {
		w.failover = !w.failover
	}
	if w.chance(50) {
		w.confirm = w.rng.IntN(w.data - 1)
	}
	if w.chance(30) {
		w.reserve = uint(w.rng.IntN(1 << w.data))
	}
	if w.history.head > 0 && w.chance(30) {
		w.restores, w.backup = true, newBucket(w) // it must not replace the data
		w.backup.refuses = 0
	}
	w.trace(nil, "upgrade: failover %t, confirm %d, reserve %b, restore %t", w.failover, w.confirm, w.reserve, w.restores)
}

func (u *upgrade) pending(w *world) (string, time.Duration) {
	within := settleWithin + time.Duration(w.data+w.witnesses)*2*leaveWithin
	for _, p := range w.named {
		if p != nil && (u.old == 0 || int(p.id) < u.old || !p.alive) {
			return p.name + " was not replaced", within
		}
	}
	if m := w.master(); m != nil {
		l := &m.latest.Members
		for _, e := range l.Pods {
			if e.Vote != (w.failover || e.Pod == m.name) {
				return fmt.Sprintf("%s has a vote: %t", e.Pod, e.Vote), within
			}
		}
		if w.confirm > 0 && l.Confirm != w.confirm {
			return fmt.Sprintf("%d replicas confirm a write instead of %d", l.Confirm, w.confirm), within
		}
	}
	return "", 0
}

// relocation is a release whose architecture or name was changed in the values. Its pods start empty, and must elect no
// master until the operator has deleted what points to the old data.
type relocation struct {
	secretUntil time.Duration        // the Secret names the old location until then, ...
	late        [slots]time.Duration // ... and each pod's file for so much longer
	podsUntil   time.Duration        // pods of the other architecture run until then
}

func newRelocation(w *world) *relocation {
	r := &relocation{}
	if w.location = r; w.chance(50) {
		r.podsUntil = w.between(2*second, 12*second)
	} else {
		r.secretUntil = w.between(2*second, 12*second)
		for slot := range r.late {
			r.late[slot] = w.between(0, 5*second)
		}
	}
	return r
}

// dataLocation returns what the pod's file says.
func (p *pod) dataLocation() string {
	if r := p.world.location; r != nil && r.secretUntil > 0 && p.world.now < r.secretUntil+r.late[p.slot] {
		return "another release"
	}
	return ""
}

// previous returns the Service of the other architecture, if that has pods.
func (r *relocation) previous(w *world) string {
	if r != nil && w.now < r.podsUntil {
		return "previous"
	}
	return ""
}

func (r *relocation) step(w *world, _ *operated) {
	if w.counted.masters > 0 && w.now < max(r.secretUntil, r.podsUntil) {
		w.fail(nil, "a master was elected beside the old data")
	}
}

func (r *relocation) pending(w *world) (string, time.Duration) {
	if w.now < max(r.secretUntil+slices.Max(r.late[:]), r.podsUntil) {
		return "the old data is still there", settleWithin
	}
	return "", 0
}
