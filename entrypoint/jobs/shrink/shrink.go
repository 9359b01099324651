// Package shrink decides whether shards can be removed, and when that is done. It does no I/O and reads no clock.
package shrink

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
)

// Progress tracks the slots that still have to move.
type Progress struct {
	Shards  int           // number of shards that stay
	Timeout time.Duration // how long there may be no progress

	began     bool
	remaining int
	moved     time.Duration // when the last slot moved
}

const (
	// Interval is the time between two steps.
	Interval = time.Second
	// orderFor is how long the pods follow an order. If the job dies, the slots move back after that.
	orderFor = 20 * time.Second
	// lastOrderFor is how long they follow the last order: until Helm has removed the pods, and the others know it.
	lastOrderFor = 5 * time.Minute
)

// Step sends the next order to all pods, and reports whether the other shards can be removed. The first order is empty. It only
// reads the states, to check that the keys fit before any slot moves.
func (p *Progress) Step(now time.Duration, send func(cluster.Order) []cluster.ShrinkStatus) (done bool, err error) {
	var order cluster.Order
	if p.began {
		order = cluster.Order{Shards: p.Shards, For: orderFor}
	}
	states := send(order)
	if p.done(states) {
		send(cluster.Order{Shards: p.Shards, For: lastOrderFor})
		return true, nil
	}
	_, err = p.update(now, states)
	return false, err
}

// Left returns how many slots still had to move at the last step.
func (p *Progress) Left() int { return p.remaining }

// done reports whether the other shards can be removed, given the states of all pods.
func (p *Progress) done(states []cluster.ShrinkStatus) bool {
	shards, nodes := p.split(states)
	return cluster.Shrunk(p.Shards, shards, nodes)
}

// split returns the shards that stay, and the servers of all shards.
func (p *Progress) split(states []cluster.ShrinkStatus) (shards []string, nodes []cluster.Node) {
	for _, state := range states {
		nodes = append(nodes, state.Node)
		if p.stays(state) {
			shards = append(shards, cluster.Shard(state.Pod))
		}
	}
	return shards, nodes
}

// update returns how many slots still have to move. It returns an error if there is no progress.
func (p *Progress) update(now time.Duration, states []cluster.ShrinkStatus) (left int, err error) {
	left = cluster.Missing(p.split(states))
	moving := slices.ContainsFunc(states, func(state cluster.ShrinkStatus) bool { return state.Moving })
	if !p.began && left > 0 {
		if err := p.shortage(states); err != nil {
			return left, err
		}
	}
	if !p.began || left < p.remaining || moving {
		p.began, p.moved = true, now
	}
	p.remaining = left
	switch {
	case now-p.moved <= p.Timeout:
		return left, nil
	case left == 0:
		return left, fmt.Errorf("not all masters have confirmed within %s that they move no slots to the removed shards", p.Timeout)
	default:
		return left, fmt.Errorf("%d slots of the removed shards have not moved for %s: %s", left, p.Timeout, p.obstacles(states))
	}
}

func (p *Progress) stays(state cluster.ShrinkStatus) bool {
	return state.Shard >= 0 && state.Shard < p.Shards
}

func (p *Progress) obstacles(states []cluster.ShrinkStatus) string {
	var all []string
	for _, state := range states {
		if !p.stays(state) && state.Obstacle != "" {
			all = append(all, state.Obstacle)
		}
	}
	slices.Sort(all)
	return cmp.Or(strings.Join(slices.Compact(all), "; "), "their shards report no master")
}

// shortage returns an error if the keys of all shards do not fit into the memory of those that stay.
func (p *Progress) shortage(states []cluster.ShrinkStatus) error {
	var keys int64
	for _, state := range states {
		if state.Master {
			keys += state.Memory.Keys
		}
	}
	for _, state := range states {
		m := state.Memory
		if need := m.Used - m.Keys + keys/int64(p.Shards); p.stays(state) && m.Limit > 0 && need > m.Limit {
			return fmt.Errorf("%s would need %d MiB of memory, and may use %d: raise its limit, or keep more shards", state.Pod, need>>20, m.Limit>>20)
		}
	}
	return nil
}
