//go:build linux

package agent

import (
	"context"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
)

// shardPoller polls the pods of another shard, one at a time.
type shardPoller struct {
	*Agent
	shard   peer.Shard
	lastIPs map[string]string // the last addresses of its pods, by name: DNS may fail

	cancel   context.CancelFunc
	answered atomic.Int64 // when a pod last answered, by package clock
}

// The pause between two polls of a shard that does not answer doubles, up to maxPollPause.
const (
	minPollPause = 50 * time.Millisecond
	maxPollPause = time.Second
)

func (p *shardPoller) run(ctx context.Context) {
	p.lastIPs = map[string]string{}
	pause := minPollPause
	// Begin with a random pod, so that not all ask the same one.
	for n := rand.IntN(len(p.shard.Hosts)); ctx.Err() == nil; n++ {
		host := p.shard.Hosts[n%len(p.shard.Hosts)]
		answered := false
		for _, ip := range p.addresses(ctx, host) {
			answered = p.poll(ctx, ip) || answered
		}
		if pause = min(2*pause, maxPollPause); answered {
			pause = minPollPause
		}
		_ = clock.Sleep(ctx, pause)
	}
}

func (p *shardPoller) addresses(ctx context.Context, host string) []string {
	if ip := p.lastIPs[peer.PodOf(host)]; ip != "" {
		delete(p.lastIPs, peer.PodOf(host)) // if it is wrong, DNS is asked next time
		return []string{ip}
	}
	return p.directory.Lookup(ctx, host).Addresses
}

// poll queries the pod at an address until it fails to answer, and reports whether it ever answered.
func (p *shardPoller) poll(ctx context.Context, ip string) (answered bool) {
	if !p.sender.Reaches(ctx, ip) {
		return false // unreachable pods must not use up the slots of shards.opening
	}
	p.shards.opening <- struct{}{}
	opening, cancel := context.WithTimeout(ctx, peer.OpenTimeout)
	session, err := p.sender.Open(opening, ip)
	cancel()
	<-p.shards.opening
	if err != nil {
		return false
	}
	defer session.Close()
	for last := (mastership.Term{}); ctx.Err() == nil; {
		asking, cancel := context.WithTimeout(ctx, peer.AnswerTimeout+controller.MaxQueryWait)
		began := clock.Now()
		var answer controller.Envelope
		err := session.Ask(asking, controller.Envelope{Shard: p.shard.Name, Query: &controller.ShardQuery{Term: last}}, &answer)
		cancel()
		if err != nil || answer.Report == nil {
			return answered
		}
		answered = true
		p.answered.Store(int64(clock.Now()))
		last = answer.Report.Term
		for _, node := range answer.Report.Nodes {
			p.lastIPs[node.Pod] = node.IP
		}
		p.report(controller.ShardReported{Shard: p.shard.Name, Report: *answer.Report, At: began + answer.Report.Waited})
	}
	return answered
}
