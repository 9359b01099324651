package mastership

import (
	"math"
	"slices"
	"time"
)

// member returns an entry for the list. Without failover only the master has a vote, so its lease needs no
// promises, and no majority can elect another pod.
func (m *Machine) member(pod string, id uint64, witness bool) Member {
	e := Member{Pod: pod, ID: id, Vote: m.mayVote(pod), Data: !witness}
	l := &m.record.Members
	if e.Joined = l.joined(pod, id); e.Joined == 0 {
		e.Joined = m.record.Promised.Number<<20 + uint64(l.Number) + 1
	}
	return e
}

func (m *Machine) mayVote(pod string) bool { return m.config.Failover || pod == m.config.Pod }

// wins reports whether the votes are enough to become master. Waited is how long there has been no master.
func (m *Machine) wins(waited time.Duration) bool {
	majority := m.majority()
	tired := m.config.GiveUp > 0 && waited > m.config.GiveUp
	switch {
	case m.followsExternal():
		return m.orders.follow != ""
	case majority && m.hasConfirmedWrites():
		return true
	case m.allDataVotes():
		// No other pod can have data, so the most recent data wins, whatever was lost.
		return true
	default:
		return m.orders.force || tired && (majority || m.config.Failover)
	}
}

// hasConfirmedWrites reports whether each confirmed write is on one of the voters. Such a write is on more than
// Members.Confirm pods. So all members with data, except that many, have to vote and must have lost nothing. None
// of them votes for a candidate with less data.
func (m *Machine) hasConfirmedWrites() bool {
	data, intact := 0, 0
	for _, member := range m.record.Members.Pods {
		s, ok := m.voteOf(member.Pod)
		ok = ok && s.ID == member.ID && s.Intact
		if ok && member.Pod == m.record.Members.Term.Pod && !s.Replaced {
			return true // the last master itself has everything
		}
		data += count(member.Data)
		intact += count(member.Data && ok)
	}
	return intact >= max(1, data-m.confirm())
}

// allDataVotes reports whether every pod that may have data votes, even if it lost its record or its data. Then
// no other pod can be elected, and there is no better data. A few pods may be gone. The votes of all members are
// not enough: this pod's list may be outdated, and the master that changed it may have lost its record.
func (m *Machine) allDataVotes() bool {
	l := &m.record.Members
	gone := 0
	for _, member := range l.Pods {
		s, ok := m.voteOf(member.Pod)
		p := m.peer(member.Pod)
		switch {
		case !member.Data:
			if !ok && p != nil && p.sentPreVote(m.now) {
				return false // its vote will arrive soon
			}
		case ok && !s.Loading:
		case p != nil && m.gone(p):
			gone += count(!p.removed())
		default:
			return false
		}
	}
	return (gone == 0 || 2*gone < l.data()) && m.unknownData() == ""
}

// unknownData returns a pod whose data is unknown; "" if there is none.
func (m *Machine) unknownData() string {
	for _, p := range m.peers {
		if !p.Witness && !m.gone(p) && (!p.vote || p.voterState.Loading) {
			return p.Name
		}
	}
	return ""
}

// gone reports whether neither the pod nor its data exists. DNS may not list an expected pod yet, because pods that
// start together do not see each other at once. Only the home pod and pods with data trust DNS then, because one of
// them should become master. The others trust it after a while: the pod may never be scheduled.
func (m *Machine) gone(p *peer) bool {
	return p.Presence == Absent && !p.Volume && !p.sentPreVote(m.now) &&
		(!p.Expected || m.config.Pod == m.config.Home || m.server.State == Up && !m.server.Empty || m.now-p.absentSince >= unscheduled)
}

// unscheduled is how long a pod that starts may be missing in DNS.
const unscheduled = 30 * time.Second

// sentPreVote reports whether a pod has just sent a pre-vote.
func (p *peer) sentPreVote(now time.Duration) bool {
	return p.lastPreVote > 0 && now-p.lastPreVote <= 3*retryInterval
}

func (m *Machine) hasVoted(pod string) bool {
	_, ok := m.voteOf(pod)
	return ok
}

// voteOf returns the state of a pod that votes.
func (m *Machine) voteOf(pod string) (State, bool) {
	if pod == m.config.Pod {
		return m.state(), true
	}
	if p := m.peer(pod); p != nil && p.vote {
		return p.voterState, true
	}
	return State{}, false
}

// majority reports whether a majority votes for this pod.
func (m *Machine) majority() bool {
	return m.majorityOf(func(p *peer, id uint64) bool { return p.vote && p.voterState.ID == id })
}

// stored reports whether this pod and a majority have the current list on disk. If the last change only removed a
// witness, it is enough that all pods with data have it: no other can be elected.
func (m *Machine) stored() bool {
	if m.unsaved || m.out.Save {
		return false
	}
	has := func(p *peer, id uint64) bool { return p.stored == m.record.Members.Version && p.state.ID == id }
	return m.majorityOf(has) || m.leading.fewer && !slices.ContainsFunc(m.record.Members.Pods, func(e Member) bool {
		p := m.peer(e.Pod)
		return e.Data && !m.isSelf(e) && (p == nil || !has(p, e.ID))
	})
}

// majorityOf reports whether a condition holds for a majority of the voters. This pod always counts.
func (m *Machine) majorityOf(holds func(p *peer, id uint64) bool) bool {
	voters, n := 0, 0
	for _, member := range m.record.Members.Pods {
		if !member.Vote {
			continue
		}
		voters++
		p := m.peer(member.Pod)
		n += count(m.isSelf(member) || p != nil && holds(p, member.ID))
	}
	return 2*n > voters
}

// isSelf reports whether a member is this pod with its current record.
func (m *Machine) isSelf(member Member) bool {
	return member.Pod == m.config.Pod && member.ID == m.record.ID
}

// hasVeto reports whether no other pod can be elected without this pod's vote.
func (m *Machine) hasVeto() bool {
	voters, own := 0, false
	for _, member := range m.record.Members.Pods {
		voters += count(member.Vote)
		own = own || member.Vote && m.isSelf(member)
	}
	return own && voters <= 2
}

// forever is the end of a lease that needs no promises.
const forever = time.Duration(math.MaxInt64)

// lease returns the time until which a majority has promised to elect no other pod. The promises of all pods with
// data are as good, because only these can be elected.
func (m *Machine) lease() time.Duration {
	var buffer [16]time.Duration
	ends, others := buffer[:0], forever
	for _, member := range m.record.Members.Pods {
		if !member.Vote {
			continue
		}
		end := time.Duration(0)
		if p := m.peer(member.Pod); m.isSelf(member) {
			end = forever
		} else if p != nil && p.state.ID == member.ID {
			end = p.promised
		}
		ends = append(ends, end)
		if member.Data {
			others = min(others, end)
		}
	}
	if len(ends) == 0 {
		return 0
	}
	slices.Sort(ends)
	most := ends[(len(ends)-1)/2]
	if most < others && others < forever && (m.leading.fewer || m.stored()) {
		return others
	}
	return most
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}
