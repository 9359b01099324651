//go:build linux

package agent

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// shards holds what a pod does for the other shards of its release: it polls them (othershards.go), and is a
// witness in some of them. A shard of two pods needs a witness, or neither pod could go on without the other.
// Each witness is an agent of its own, without a server.
type shards struct {
	voting   context.Context // done when this pod gives up its votes
	withdraw context.CancelFunc
	pollers  map[string]*shardPoller

	mu    sync.Mutex // held for a moment only: the agent's loop waits for it
	votes map[string]*vote
	// opening limits how many sessions the pollers open at a time. Each needs much CPU: all at once would time out.
	opening chan struct{}
}

const maxOpening = 4

type vote struct {
	*Agent
	withdraw context.CancelFunc
}

const shardsEvery = 5 * time.Second

// run reads the list of all pods periodically, until the pod is told to stop.
func (s *shards) run(stopping, ending context.Context, a *Agent) {
	s.pollers, s.opening = map[string]*shardPoller{}, make(chan struct{}, maxOpening)
	for stopping.Err() == nil {
		all, err := peer.Shards(a.settings.Peers.File)
		growth, _, growthErr := peer.ReadGrowth(a.settings.Peers.File)
		if err = cmp.Or(err, growthErr); err != nil {
			a.log.Warn("can't read the list of shards", "error", err)
		} else {
			s.update(ending, a, all, growth)
			a.report(controller.Layout(all))
		}
		_ = clock.Sleep(stopping, shardsEvery)
	}
}

func (s *shards) update(ending context.Context, a *Agent, all []peer.Shard, growth peer.Growth) {
	for i, shard := range all {
		own := func(host string) bool { return peer.PodOf(host) == a.settings.PodName }
		wanted := slices.ContainsFunc(peer.WitnessesOf(shard.Name, all), own)
		wanted = wanted && (i > 0 || growth != peer.Prepared) // the old pods don't know this vote
		if has := s.vote(shard.Name); has != nil && !wanted {
			has.withdraw()
		} else if has == nil && wanted {
			s.addWitness(a, shard)
		}
		if shard.Name != a.settings.Shard && s.pollers[shard.Name] == nil {
			ctx, cancel := context.WithCancel(ending)
			p := &shardPoller{Agent: a, shard: shard, cancel: cancel}
			p.answered.Store(int64(clock.Now()))
			s.pollers[shard.Name] = p
			go p.run(ctx)
		}
	}
	for name, p := range s.pollers {
		listed := slices.ContainsFunc(all, func(shard peer.Shard) bool { return shard.Name == name })
		if listed || clock.Now()-time.Duration(p.answered.Load()) < controller.ShardGoneAfter {
			continue
		}
		p.cancel()
		delete(s.pollers, name)
		if has := s.vote(name); has != nil {
			has.withdraw()
		}
		a.report(controller.ShardGone(name))
	}
}

// vote returns the pod's vote in another shard; nil if it has none.
func (s *shards) vote(shard string) *vote {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.votes[shard]
}

// addWitness makes this pod a witness of another shard. It still votes after it was told to stop, because shards that
// restart at the same time need each other's witnesses. It gives up all votes just before it exits, so that they do not
// wait for it.
func (s *shards) addWitness(a *Agent, shard peer.Shard) {
	set := a.settings
	set.Role, set.Shard, set.Home = settings.Sentinel, shard.Name, shard.Hosts[0]
	set.External = settings.External{}
	witness := NewWitness(set, a.log.With("shard", shard.Name))
	witness.sender = a.sender
	ctx, withdraw := context.WithCancel(s.voting)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.votes == nil {
		s.votes = map[string]*vote{}
	}
	s.votes[shard.Name] = &vote{witness, withdraw}
	go func() {
		defer withdraw()
		witness.Run(ctx) // returns once the shard no longer needs this vote
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.votes, shard.Name)
	}()
}

// voterFor returns the agent that votes in the elections of a shard; nil if this pod has no vote there.
func (a *Agent) voterFor(shard string) *Agent {
	if shard == a.settings.Shard || a.settings.MayGrow() && (shard == "") != (a.settings.Shard == "") {
		return a
	}
	if vote := a.shards.vote(shard); vote != nil {
		return vote.Agent
	}
	return nil
}
