package simulation

import (
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
)

// forced is an operator who deletes pods by force, one at a time. Kubernetes creates the next pod of that name at once, while
// the old one still runs:
//
//   - With the same volume on the same node, the next pod waits for the lock of package data.
//   - Without volumes, it starts beside the old one, with a new record.
//   - If the old pod's node is cut off, its volume may be attached to another node. Both pods then have the same record, and
//     only the new one can save it. The node may come back before the old pod is killed.
type forced struct {
	old      *pod          // nil once it has ended
	at       time.Duration // when it is deleted, or the next one is chosen; 0: it was deleted
	returnAt time.Duration // when its node comes back
	killAt   time.Duration
}

func (f *forced) step(w *world, s *operated) {
	p := f.old
	switch {
	case p == nil:
		if w.now >= f.at && w.now < s.calm {
			f.choose(w)
		}
	case !p.alive:
		if damaged, _ := w.losses(); damaged > w.copies() && !w.volumes {
			w.tooMuchLost() // a full sync from the old pod began after it was deleted
		}
		f.finish(w)
	case f.at > 0:
		if w.now >= f.at {
			f.delete(w, p)
		}
	case w.now >= f.killAt:
		p.end(false, w.chance(50))
		s.exited(w, p)
	case w.named[p.slot] == p:
	case p.needsNoPromises():
		p.endpoint.Abandon() // nothing is promised to its clients
	default:
		w.writeAt(p) // its clients are still connected
	}
	if w.lostNode != nil && w.now >= f.returnAt && !f.unknown(w) {
		w.lostNode = nil
		w.mend()
	}
}

// unknown reports whether the old pod has a successor that some pod has not heard from. That pod would still listen to the old one.
func (f *forced) unknown(w *world) bool {
	if f.old == nil || w.named[f.old.slot] == f.old {
		return false
	}
	next := w.named[f.old.slot]
	return slices.ContainsFunc(w.present(), func(p *pod) bool { return p != next && p.askedBy&(1<<next.id) == 0 })
}

func (f *forced) choose(w *world) {
	if f.old = w.target(); f.old == nil {
		return
	}
	if f.at = w.now; w.chance(60) {
		w.trace(f.old, "its node is cut off")
		f.at += w.between(2*second, 4*second) // it takes longer than a lease to detach a volume
		f.returnAt, w.lostNode = f.at+w.between(0, 6*second), f.old
		w.keepCutOff()
	}
	f.killAt = f.at + w.between(300*millisecond, 10*second)
}

func (f *forced) finish(w *world) { f.old, f.at, f.returnAt = nil, w.now+w.between(0, 5*second), 0 }

func (f *forced) delete(w *world, p *pod) {
	if p.told || !w.mayHarm(p, !w.volumes) {
		f.finish(w)
		return
	}
	f.at, w.unlisted = 0, append(w.unlisted, p)
	if w.volumes && w.lostNode == nil {
		w.trace(p, "deleted by force: the next pod waits for its volume")
		p.terminate()
		return
	}
	w.trace(p, "deleted by force: the next pod starts beside it")
	left := w.leftOf(p)
	if w.volumes {
		p.server.save(false) // for the next pod, the old one has crashed
		copied := *left
		left, p.detached = &copied, true
	}
	if w.lostNode == nil && w.chance(50) {
		p.terminate()
	}
	w.spawn(p.slot, left)
}

// needsNoPromises reports whether a master keeps its lease while no other pod answers. Nothing can fence it then.
func (p *pod) needsNoPromises() bool {
	voters := 0
	for _, e := range p.latest.Members.Pods {
		voters += count(e.Vote)
	}
	return voters <= 2
}

// keepCutOff cuts the pod of the lost node off from all others, also from future ones.
func (w *world) keepCutOff() {
	if p := w.lostNode; p != nil {
		for id := range w.cut {
			w.cut[id] |= 1 << p.id
		}
		w.cut[p.id] = ^uint64(1 << p.id)
	}
}

func (f *forced) pending(*world) (string, time.Duration) {
	if f.old != nil {
		return f.old.name + " is to be deleted, or still runs", settleWithin
	}
	return "", 0
}

// waiting is the address of a pod that waits for its volume. It answers no other pod.
const waiting = "10.0.1.1"

// hideUnlisted removes the pods that were deleted from a survey.
func (p *pod) hideUnlisted(s *peer.Survey) {
	for _, old := range p.world.unlisted {
		s.Listed = s.Listed && old != p
		for i, h := range s.Hosts {
			if slices.Contains(h.Addresses, old.ip) {
				s.Hosts[i].Addresses = []string{waiting}
			}
		}
	}
}
