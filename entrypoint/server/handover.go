//go:build linux

package server

import (
	"net"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// announceDelay is how long it takes until the clients of Sentinels know a new master.
const announceDelay = 100 * time.Millisecond

// resumeWrites ends the pause of a handover once the server redirects writes to the new master. It reports whether the
// server may change its role: clients of Sentinels have to know the new master before.
func (w *watcher) resumeWrites() bool {
	until := time.Duration(w.pausedUntil.Load()) // before the desired state, which could be from before the handover
	d, now := w.desired.Load(), w.now()
	switch {
	case until == 0:
		return true
	case d.Role == mastership.Master: // the handover failed
	case w.settings.HasSentinels() && w.status.Master() && now < until:
		if d.MasterReady {
			w.pausedUntil.Store(int64(min(until, now+announceDelay)))
		}
		return false
	case !w.redirectsWrites(d) && (now < until || !w.settings.Sharded()):
		return true
	}
	if !w.pausedUntil.CompareAndSwap(int64(until), 0) {
		return true // another handover has begun
	}
	w.setMinReplicas()
	w.command("CLIENT", "UNPAUSE")
	return true
}

// redirectsWrites reports whether the server sends writes to another server. A replica does. In a cluster, so does a master
// without slots, because an old master does not always become a replica by itself. During a handover, such a master does not
// count: it may be about to get its first slots.
func (w *watcher) redirectsWrites(d *Desired) bool {
	if !w.settings.Sharded() {
		return !w.status.Master()
	}
	if w.gate.source != "" {
		return true
	}
	view, err := cluster.ParseView(w.status.Nodes)
	return err == nil && view.Self().Slots == slot.Set{} && d.Role != mastership.HandsOff
}

// disconnectClients closes the connections of a former master's clients, as Sentinels do, so that they ask for the new one. The
// pods' write endpoints keep theirs.
func (w *watcher) disconnectClients() {
	pods := w.desired.Load().Pods
	isClient := func(host string) bool {
		ip := net.ParseIP(host) // none: a connection within the pod
		return ip != nil && !ip.IsLoopback() && pods[host] == ""
	}
	w.disconnect("normal", isClient)
	w.disconnect("pubsub", isClient)
}
