package simulation

import (
	"fmt"
	"log/slog"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// otherShard is a pod of another shard, whose clients write to this one. It gets no heartbeats: it asks any pod for the
// master and the lease. Its controller is the one that ships. Valkey Cluster is missing here: see shards.
type otherShard struct{ pod *pod }

func (o *otherShard) start(w *world) {
	p := &pod{world: w, id: int16(len(w.pods)), name: "other-0", ip: fmt.Sprintf("10.0.0.%d", len(w.pods)+1), witness: true, alive: true, rate: 1, epoch: w.between(100*second, 1000*second), disk: &disk{}}
	o.pod, w.pods, p.endpoint.pod = p, append(w.pods, p), p
	options := controller.Options{
		Settings: settings.Settings{PodName: p.name, Role: settings.Sentinel, Shard: "other"},
		Log:      slog.New(slog.DiscardHandler), Workers: workers{pod: p}, Endpoint: shardsEndpoint{&p.endpoint, w.name},
	}
	p.watched = p.newServer(options)
	options.Server = p.watched
	p.startChecker()
	p.controller = controller.New(options, controller.Start{ID: 1}, p.clock())
	p.run(func(t *task) { p.poll(t, w) })
}

func (o *otherShard) step(w *world, _ *operated) {
	if o.pod == nil {
		o.start(w)
	}
	w.writeAt(o.pod)
}

func (o *otherShard) pending(w *world) (string, time.Duration) {
	if m := w.master(); m == nil || o.pod.endpoint.master() != m {
		return "the other shard has no lease", settleWithin + maxData*leaveWithin
	}
	return "", 0
}
