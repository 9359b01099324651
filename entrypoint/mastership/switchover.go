package mastership

import "fmt"

// A switchover is a handover that an operator asks for. Its successor is chosen: it does not give mastership back to
// Config.Home. That ends when it is no longer master.

// Switchover says whether a switchover can begin.
type Switchover struct {
	To      string `json:"to,omitempty"`      // the successor
	Refusal string `json:"refusal,omitempty"` // why it can't begin
	Final   bool   `json:"final,omitempty"`   // waiting does not help
}

// CheckSwitchover decides whether a pod can be master now. Without a name, it chooses the best replica.
func (m *Machine) CheckSwitchover(to string) Switchover {
	wait := func(format string, args ...any) Switchover { return Switchover{Refusal: fmt.Sprintf(format, args...)} }
	refuse := func(format string, args ...any) Switchover {
		return Switchover{Refusal: fmt.Sprintf(format, args...), Final: true}
	}
	switch {
	case m.followsExternal():
		return refuse("this release follows an external master: promote it first")
	case m.role != master:
		return wait("%s is not master any more", m.config.Pod)
	case m.leading.handover.to != "":
		return wait("%s is handing over to %s", m.config.Pod, m.leading.handover.to)
	case !m.majorityAnswers(""):
		return wait("most pods do not answer %s", m.config.Pod)
	}
	if to == "" {
		if to = m.Successor(); to == "" {
			return wait("no replica is in sync and may be master")
		}
	}
	p, state := m.peer(to), m.state()
	if p != nil {
		state = p.state
	}
	switch {
	case p == nil && to != m.config.Pod:
		return refuse("%s is not a replica of %s", to, m.config.Pod)
	case p != nil && p.Witness:
		return refuse("%s has a vote, but none of the master's data", to)
	case state.Leaving:
		return refuse("%s was told to stop", to)
	case state.Reserve:
		return refuse("%s is master only if no other pod can be: it is a last resort, its disk fails, or the release grows into shards", to)
	case p == nil, m.canTakeOver(p):
		return Switchover{To: to}
	case m.now-p.echo >= 2*HeartbeatInterval:
		return wait("%s does not answer the master", to)
	case p.handoverFailed > 0 && m.now-p.handoverFailed < handoverRetry:
		return wait("a handover to %s has just failed", to)
	default:
		return wait("%s is not in sync", to)
	}
}

// switchesOver reports whether the handover under way is a switchover.
func (m *Machine) switchesOver() bool {
	h := &m.leading.handover
	return h.chosen && h.to != "" && h.to == h.order
}
