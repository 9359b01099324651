package mastership

import (
	"slices"
	"time"
)

// leaving is the state of a pod that was told to stop.
type leaving struct {
	deadline      time.Duration // 0: it was not told to stop
	toldAt        time.Duration // when it was told to stop
	handOverAt    time.Duration // see Stop.Delay
	allowed       bool          // the master allows it to exit
	exits         bool          // see State.Exits
	unlistedSince time.Duration // since when no name of the release is in DNS; 0: one is
	releaseStops  bool          // the whole release was told to stop: see detectReleaseStop
	shardsStay    bool          // see OtherShards
	// foreign is true if some pods have another key. They can't take over, so this pod counts them as gone and does not wait
	// for them. But they may have newer data, so it must not be elected.
	foreign bool
}

// orphaned is how long a pod that was told to stop waits for a master, if its data outlives it. The pods may need the
// very change that this stop is part of.
const orphaned = 30 * time.Second

// uninstalled is how long no name may be in DNS before the release counts as uninstalled. During a rollout, at least
// this pod's name is there.
const uninstalled = 3 * time.Second

// returns is how soon a StatefulSet replaces a pod that has exited. A master whose data would be lost with its pod
// waits twice as long.
const returns = 15 * time.Second

// After an election, a pod that has to stop stays for subscribersMove, and until it is in sync, but no longer than syncBeforeLeaving.
const (
	subscribersMove   = 300 * time.Millisecond
	syncBeforeLeaving = 2 * time.Second
)

// handleStop handles the order to stop. A master hands over at once. The pod stays as a replica, a voter and a write
// endpoint until the others don't need it.
func (m *Machine) handleStop(e Stop) {
	m.leaving.deadline, m.leaving.toldAt = max(e.Deadline, 1), m.now
	// A pod without peers exits at once, and saves then if its persistence asks for it.
	m.out.Snapshot = m.role == master && len(m.peers) > 0 && m.handoverTarget() == ""
	m.leaving.handOverAt = m.now + e.Delay
}

func (m *Machine) stepLeaving() {
	l := &m.leaving
	if l.deadline == 0 {
		return
	}
	abandoned := m.abandoned()
	m.out.Exit = l.allowed || m.now >= l.deadline || abandoned || m.followsExternal()
	if abandoned && m.role == master && !m.record.Ended {
		m.record.Ended, m.out.Save = true, true
	}
	m.wake(l.deadline)
	if m.role == follower && m.leader == "" && (m.self.Volume || m.config.Witness || l.foreign) {
		m.out.Exit = m.out.Exit || m.now-m.candidacy.noMasterSince >= orphaned
		m.wake(m.candidacy.noMasterSince + orphaned)
	}
	l.exits = l.exits || m.out.Exit
}

// abandoned reports whether the release was uninstalled and no other pod needs this one. The master exits after all
// replicas. It doesn't wait for witnesses: they can be masters of other shards, which would wait for this one.
func (m *Machine) abandoned() bool {
	l := &m.leaving
	if len(m.peers) == 0 {
		return m.self.Name != ""
	}
	if l.unlistedSince > 0 {
		m.wake(l.unlistedSince + uninstalled)
	}
	if !m.releaseStops() && (l.unlistedSince == 0 || m.now-l.unlistedSince < uninstalled) {
		return false
	}
	for _, p := range m.peers {
		if m.role == master && !p.state.Witness && m.now-p.echo < removeAfter {
			return false
		}
	}
	return true
}

// trackUnlisted records since when no name of the release is in DNS.
func (m *Machine) trackUnlisted() {
	exists := m.self.Presence != Absent
	for _, p := range m.peers {
		exists = exists || p.Presence != Absent
	}
	switch {
	case exists:
		m.leaving.unlistedSince = 0
	case m.leaving.unlistedSince == 0:
		m.leaving.unlistedSince = m.now
	}
}

// detectReleaseStop detects that the whole release has to stop: every pod with data that answers was told to stop, and
// so were two pods of one StatefulSet. A rollout never does that. DNS does not show it, because Kubernetes deletes the
// pods of a namespace before its Services.
func (m *Machine) detectReleaseStop() {
	stays, pair := m.leaving.deadline == 0, false
	told := func(p *peer) bool { return m.now-p.echo < removeAfter && p.state.Leaving }
	for i, p := range m.peers {
		if told(p) {
			pair = pair || p.Set == m.self.Set || slices.ContainsFunc(m.peers[:i], func(q *peer) bool { return told(q) && q.Set == p.Set })
		} else {
			stays = stays || !p.Witness && m.now-p.echo < removeAfter
		}
	}
	m.leaving.releaseStops = !stays && (m.leaving.releaseStops || pair)
}

// releaseStops reports whether all pods stop for good. The first pod that exits shows it: if it is replaced, somebody
// has only deleted all pods, and the others wait until the new one has the data. If other shards stay, this one is being
// removed, and its master has to move the slots to them first.
func (m *Machine) releaseStops() bool {
	wait := returns
	if !m.self.Volume {
		wait *= 2
	}
	return m.role == master && m.leaving.releaseStops && !m.leaving.shardsStay && slices.ContainsFunc(m.peers, func(p *peer) bool {
		return !p.Witness && p.mayLeave && p.Presence == Absent && m.now-p.echo >= wait
	})
}

// canLeave reports whether a pod that was told to stop may exit: every other pod that exists or is expected has to be
// healthy. So a rollout whose new pods can't start stops only one pod. Members that are lost for good are removed
// first, because that takes pods that have their writes.
func (m *Machine) canLeave(leaver *peer) bool {
	if m.leaving.releaseStops {
		first := func(p *peer) bool {
			keepsLess := leaver.Volume && !p.Volume && m.now-p.echo < removeAfter
			return p != leaver && !p.Witness && (p.mayLeave || keepsLess)
		}
		return leaver.Witness || m.releaseStops() || !slices.ContainsFunc(m.peers, first)
	}
	if m.servesSubscribers(leaver) {
		return false
	}
	for _, p := range m.peers {
		counts := p.Expected || p.Presence != Absent || m.record.Members.has(p.Name)
		// The previous master may have allowed a pod to exit that has not answered this one yet.
		if p != leaver && counts && (p.echo < m.leaderSince || !m.healthy(p)) {
			return false
		}
	}
	return true
}

// servesSubscribers reports whether a pod may have been master a moment ago, and still have subscribers. They go on at this master
// once that pod's server has replicated a mark: see endpoint/subscriber.go.
func (m *Machine) servesSubscribers(p *peer) bool {
	since := m.now - m.leaderSince
	return !p.Witness && !p.mayLeave && (since < subscribersMove || since < syncBeforeLeaving && !p.state.InSync)
}
