package simulation

import (
	"fmt"
	"log/slog"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// otherShard is a pod of another shard, whose clients write to this one. It gets no heartbeats: it asks any pod for the
// master and the lease. Its controller is the one that ships. The worker that asks is a model, and Valkey Cluster is missing.
type otherShard struct {
	pod   *pod
	asked *pod            // nil: the next one is still to be chosen
	term  mastership.Term // of its last answer
	began time.Duration   // when the query was sent, by the clock of pod
	query *controller.Incoming
}

const thisShard = "this"

// shardsEndpoint is a write endpoint that only has clients for this shard.
type shardsEndpoint struct{ *writeEndpoint }

func (e shardsEndpoint) Master(shard string) controller.Master {
	if shard == thisShard {
		return e.writeEndpoint
	}
	return &writeEndpoint{pod: e.pod}
}

func (o *otherShard) start(w *world) {
	p := &pod{world: w, id: int16(len(w.pods)), name: "other-0", ip: fmt.Sprintf("10.0.0.%d", len(w.pods)+1), witness: true, alive: true, rate: 1, epoch: w.between(100*second, 1000*second), disk: &disk{}}
	o.pod, w.pods, p.endpoint.pod = p, append(w.pods, p), p
	options := controller.Options{
		Settings: settings.Settings{PodName: p.name, Role: settings.Sentinel, Shard: "other"},
		Log:      slog.New(slog.DiscardHandler), Workers: workers{pod: p}, Endpoint: shardsEndpoint{&p.endpoint},
	}
	p.watched = p.newServer(options)
	options.Server = p.watched
	p.startChecker()
	p.controller = controller.New(options, controller.Start{ID: 1}, p.clock())
}

func (o *otherShard) step(w *world, _ *operated) {
	if o.pod == nil {
		o.start(w)
	}
	o.poll(w)
	w.writeAt(o.pod)
}

// poll asks the same pod again and again, until it fails to answer.
func (o *otherShard) poll(w *world) {
	p := o.pod
	if o.query != nil {
		select {
		case answer := <-o.query.Answer:
			p.stood = max(p.stood, o.asked.stood) // it trusts the clock of that pod
			p.report(w.delay()+w.late(), controller.ShardReported{Shard: thisShard, Report: *answer.Report, At: o.began + answer.Report.Waited})
			o.term, o.query = answer.Report.Term, nil
		default:
			if p.clock()-o.began < peer.AnswerTimeout+controller.MaxQueryWait {
				return
			}
			o.asked, o.query = nil, nil
		}
	}
	if o.asked == nil || !o.asked.alive {
		if o.asked, o.term = w.named[w.rng.IntN(w.data)], (mastership.Term{}); o.asked == nil {
			return
		}
	}
	o.began = p.clock()
	o.query = &controller.Incoming{Envelope: controller.Envelope{Query: &controller.ShardQuery{Term: o.term}}, Answer: make(chan controller.Envelope, 1)}
	o.asked.report(w.delay()+w.late(), *o.query)
}

func (o *otherShard) pending(w *world) (string, time.Duration) {
	if m := w.master(); m == nil || o.pod.endpoint.master() != m {
		return "the other shard has no lease", settleWithin + maxData*leaveWithin
	}
	return "", 0
}
