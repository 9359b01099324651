//go:build linux

package server

import (
	"cmp"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/handover"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// Desired is the state that the server should have. It is immutable: a change replaces it.
type Desired struct {
	mastership.Want
	MasterAddress  string        // of the pod in Want.Source, or of the external master; "" if unknown
	MasterNode     string        // its id in the cluster of a sharded release
	ClusterMaster  string        // the id of the server's present master in the cluster, as the agent knows it
	InOtherShard   bool          // ClusterMaster belongs to another shard
	Seeding        bool          // the server must not join the cluster yet: see seeding.go
	SeededSlots    slot.Set      // the slots whose keys it copies then
	MasterReady    bool          // the server at MasterAddress accepts replicas
	MasterPosition data.Position // how far the data of that server reaches
	OthersHoldData bool          // another pod holds data
	CanBeCopied    bool          // the disk has failed for a while, and another pod answers that could copy the data
	Plaintext      bool          // some clients or pods connect without TLS

	CommandsID int        // grows with each change of Commands
	Commands   [][]string // of package cluster, to be run once

	Pods map[string]string // their names by address, if clients connect to the server itself
}

// waits reports whether the server has not reached the desired state yet.
func (d *Desired) waits(status *Status) bool {
	switch d.Role {
	case mastership.Master:
		return !status.Master()
	case mastership.Replica:
		return !status.Linked()
	case mastership.HandsOff:
		return true
	case mastership.External:
		return !status.Linked() && d.MasterAddress != ""
	default:
		return status.Master() || status.Source() != ""
	}
}

// reconcile brings the server to its desired state. It reports whether it gave it commands that change its role: their
// result shows in the next status.
func (w *watcher) reconcile() bool {
	d := w.desired.Load()
	if d.Frozen {
		return false
	}
	if !w.resumeWrites() {
		return false
	}
	acted := w.setMinReplicas()
	if !w.answersReads && (w.status.Master() || w.status.Linked()) {
		w.answersReads = w.allowReads("yes")
	}
	w.reconcileSeeding(d.Seeding)
	w.renewPassword()
	w.applyConfiguration()
	w.countOldLogins()
	w.reloadCertificate()
	w.setPlainPort(d.Plaintext)
	w.disconnectReplicas()
	w.loadUnreplicated()
	if external := d.Role == mastership.External; (external != w.externalLogin || w.loginChanged.Load()) && !w.setMasterLogin(external, !w.gateClosed()) {
		return acted // a password must not go to the wrong server
	}
	source := w.status.Source()
	switch d.Role {
	case mastership.Detached:
		if w.status.Master() || source != "" {
			acted = w.follow(conf.Detached)
		}
	case mastership.Replica:
		pauses := w.resync.pauses(d.MasterAddress, w.now())
		switch {
		case source == d.MasterAddress && source != "" && !pauses:
		case w.status.Master(), source != "":
			// Until it is known that nothing is lost, its data stays as it is.
			acted = w.follow(conf.Detached)
		case !pauses && d.MasterReady && w.mayFollow(d.MasterPosition):
			acted = w.follow(d.MasterAddress)
		}
	case mastership.External:
		want := d.MasterAddress
		if w.resync.pauses(want, w.now()) {
			want = ""
		}
		if source != want && !w.status.Master() {
			acted = w.follow(cmp.Or(want, conf.Detached))
		}
	case mastership.Master:
		if !w.status.Master() {
			acted = w.promote()
		} else if w.settings.Sharded() {
			w.fenceReplicas(d.MinReplicas == mastership.Fenced)
		}
	}
	if !acted {
		w.persist()
	}
	return w.runCommands() || acted
}

// allowReads sets whether the server answers reads while it has no master: "yes" or "no".
func (w *watcher) allowReads(yesNo string) bool {
	for _, directive := range conf.ReadsWithoutMaster(w.settings.Sharded()) {
		if !w.command("CONFIG", "SET", directive, yesNo) {
			return false
		}
	}
	return true
}

// setMinReplicas sets how many replicas the server needs to accept writes, and reports whether that has changed.
func (w *watcher) setMinReplicas() bool {
	d := w.desired.Load()
	if d.Frozen {
		return false
	}
	n := w.minReplicas(d)
	if w.disk.suspended {
		n = max(n, 1)
	}
	if n == w.status.MinReplicas {
		return false
	}
	if until := time.Duration(w.pausedUntil.Load()); n == mastership.Fenced && until > 0 && w.now() < until+handover.Margin {
		return false // a fence would refuse the writes that a handover has paused
	}
	if !w.command("CONFIG", "SET", "min-replicas-to-write", strconv.Itoa(n)) {
		return false
	}
	w.status.MinReplicas = n
	w.report(w.status)
	return true
}

// disconnectReplicas ends the replication of pods that are not members. A server knows its replicas
// by what they announce, and closes connections by where they come from.
func (w *watcher) disconnectReplicas() {
	for {
		select {
		case ip := <-w.disconnects:
			if n := w.disconnect("replica", func(host string) bool { return host == ip }); n > 0 {
				w.log.Info("closed the link of a replica that is no member", "address", ip)
			}
		default:
			return
		}
	}
}

// disconnect closes the connections of a type that come from some hosts, and returns how many there were.
func (w *watcher) disconnect(kind string, from func(host string) bool) (n int) {
	for _, client := range w.clients(kind) {
		address := client["addr"]
		if host, _, err := net.SplitHostPort(address); err == nil && from(host) {
			if _, err := w.do("CLIENT", "KILL", "ADDR", address); err == nil {
				n++
			}
		}
	}
	return n
}

// clients returns the fields of CLIENT LIST for each connection of a type; nil if the server does not answer.
func (w *watcher) clients(kind string) []map[string]string {
	reply, err := w.do("CLIENT", "LIST", "TYPE", kind)
	if err != nil {
		return nil
	}
	all := []map[string]string{}
	for line := range strings.Lines(reply.Str) {
		client := map[string]string{}
		for field := range strings.FieldsSeq(line) {
			name, value, _ := strings.Cut(field, "=")
			client[name] = value
		}
		all = append(all, client)
	}
	return all
}

// minReplicas returns how many replicas the server needs to accept writes. Without failover the user decides, unless the
// write endpoint waits for replicas itself.
func (w *watcher) minReplicas(d *Desired) int {
	if w.settings.Sharded() && d.MinReplicas != mastership.Fenced {
		// Here many clients are connected to the server itself, and would get an error each time the
		// last of these replicas restarts.
		return max(0, min(d.MinReplicas, len(w.status.Info.Replicas())-1))
	}
	if w.settings.Election.Failover || w.settings.Proxy.Durability == settings.Replicated {
		return d.MinReplicas
	}
	return max(d.MinReplicas, w.settings.Replication.MinReplicasToWrite)
}

func (w *watcher) promote() bool {
	w.log.Info("promoting the server")
	if w.settings.Sharded() {
		return w.promoteInCluster()
	}
	return w.command("REPLICAOF", "NO", "ONE")
}

func (w *watcher) follow(source string) bool {
	w.changingSince = 0 // poll often: the result shows soon
	if w.status.idle() {
		w.status.syncAfter = w.now()
	}
	if w.settings.Sharded() {
		return w.followInCluster(source)
	}
	w.log.Info("following", "address", source, "before", w.status.Source())
	if w.status.Master() && w.settings.HasSentinels() {
		w.disconnectClients()
		defer w.disconnectClients() // and those that have come back meanwhile
	}
	encrypted := w.settings.TLSTo(source) != nil
	if w.externalLogin {
		encrypted = w.settings.TLS.External != nil
	}
	if source != conf.Detached && !w.encryptReplication(encrypted) {
		return false
	}
	return w.command(replicaOf(source)...)
}

func replicaOf(address string) []string {
	host, port, _ := net.SplitHostPort(address)
	return []string{"REPLICAOF", host, port}
}

// command runs a command, and reports whether the server accepted it.
func (w *watcher) command(args ...string) bool {
	_, err := w.do(args...)
	if err != nil && !resp.IsCode(err, "LOADING") {
		w.log.Warn("the server refuses a command", "command", args[:min(2, len(args))], "error", err)
	}
	return err == nil
}

// commands runs commands until the server refuses one, and reports whether it accepted all.
func (w *watcher) commands(all [][]string) bool {
	return !slices.ContainsFunc(all, func(command []string) bool { return !w.command(command...) })
}
