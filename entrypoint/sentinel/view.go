// Package sentinel serves the Sentinel protocol: it tells clients which server is master. The pods of a release elect the
// master (package mastership), so nothing is decided here.
package sentinel

import (
	"crypto/sha1"
	"encoding/hex"
	"fmt"
	"net"
	"slices"
	"strconv"
	"time"
)

// View is the state of the release that clients see.
type View struct {
	Name      string // what clients call the master
	Master    Node   // the last known master; Host is "" if there was none
	Epoch     uint64 // the master's term
	Replicas  []Node
	Sentinels []Node // the other known ones
	Voters    int    // how many Sentinels there are
	Quorum    int
	DownAfter time.Duration
}

// Node is a server, or a Sentinel.
type Node struct {
	ID            string
	Host          string
	Port, TLSPort int // 0: it has none
	Silent        time.Duration
	Down          bool
	Offset        int64 // of replication
	Linked        bool  // a replica follows its master
}

// ID returns the ID of a Sentinel or a server. It depends only on the release and the pod's name.
func ID(clusterID, pod string) string {
	sum := sha1.Sum([]byte(clusterID + "/" + pod))
	return hex.EncodeToString(sum[:])
}

// port returns the port for clients that use TLS, or that do not.
func (n Node) port(encrypted bool) string {
	if n.TLSPort != 0 && (encrypted || n.Port == 0) {
		return strconv.Itoa(n.TLSPort)
	}
	return strconv.Itoa(n.Port)
}

func (n Node) address(encrypted bool) string { return net.JoinHostPort(n.Host, n.port(encrypted)) }

// fields returns the names and values that Sentinels report for every instance.
func (v *View) fields(n Node, name, role, flags string, encrypted bool) []string {
	silent := strconv.FormatInt(n.Silent.Milliseconds(), 10)
	down := []string(nil)
	if n.Down {
		flags = "s_down," + flags
		if role == "master" {
			flags = "s_down,o_down," + role
		}
		down = []string{"s-down-time", silent}
		if role == "master" {
			down = append(down, "o-down-time", silent)
		}
	}
	return slices.Concat([]string{
		"name", name, "ip", n.Host, "port", n.port(encrypted), "runid", n.ID, "flags", flags,
		"link-pending-commands", "0", "link-refcount", "1", "last-ping-sent", "0", "last-ok-ping-reply", silent, "last-ping-reply", silent,
	}, down, []string{"down-after-milliseconds", strconv.FormatInt(v.DownAfter.Milliseconds(), 10)})
}

func (v *View) master(encrypted bool) []string {
	silent := strconv.FormatInt(v.Master.Silent.Milliseconds(), 10)
	return append(v.fields(v.Master, v.Name, "master", "master", encrypted),
		"info-refresh", silent, "role-reported", "master", "role-reported-time", silent, "config-epoch", strconv.FormatUint(v.Epoch, 10),
		"num-slaves", strconv.Itoa(len(v.Replicas)), "num-other-sentinels", strconv.Itoa(len(v.Sentinels)), "quorum", strconv.Itoa(v.Quorum),
		"failover-timeout", "180000", "parallel-syncs", "1")
}

func (v *View) replica(n Node, encrypted bool) []string {
	silent, status, flags := strconv.FormatInt(n.Silent.Milliseconds(), 10), "ok", "slave"
	if n.Down {
		flags = "slave,disconnected"
	}
	if n.Down || !n.Linked {
		status = "err"
	}
	return append(v.fields(n, n.address(encrypted), "slave", flags, encrypted),
		"info-refresh", silent, "role-reported", "slave", "role-reported-time", silent, "master-link-down-time", "0", "master-link-status", status,
		"master-host", v.Master.Host, "master-port", v.Master.port(encrypted), "slave-priority", "100", "slave-repl-offset", strconv.FormatInt(n.Offset, 10), "replica-announced", "1")
}

func (v *View) sentinel(n Node, encrypted bool) []string {
	return append(v.fields(n, n.ID, "sentinel", "sentinel", encrypted),
		"last-hello-message", strconv.FormatInt(n.Silent.Milliseconds(), 10), "voted-leader", "?", "voted-leader-epoch", "0")
}

// usable returns how many Sentinels answer.
func (v *View) usable() int {
	return 1 + len(v.Sentinels) - len(slices.DeleteFunc(slices.Clone(v.Sentinels), func(n Node) bool { return !n.Down }))
}

// event is a message for subscribers.
type event struct {
	channel string
	text    func(encrypted bool) string
}

// events returns the events of a Sentinel for the differences between two views.
func (v *View) events(before *View) (all []event) {
	say := func(channel string, text func(encrypted bool) string) { all = append(all, event{channel, text}) }
	old := before.Master
	if moved := old.Host != v.Master.Host || old.Port != v.Master.Port || old.TLSPort != v.Master.TLSPort; moved && old.Host != "" {
		say("+new-epoch", func(bool) string { return strconv.FormatUint(v.Epoch, 10) })
		say("+failover-end", func(encrypted bool) string { return before.describe("master", v.Name, old, encrypted) })
		say("+switch-master", func(encrypted bool) string {
			return fmt.Sprint(v.Name, " ", old.Host, " ", old.port(encrypted), " ", v.Master.Host, " ", v.Master.port(encrypted))
		})
	} else if old.Down != v.Master.Down && old.Host != "" {
		sign := map[bool]string{true: "+", false: "-"}[v.Master.Down]
		for _, kind := range []string{"sdown", "odown"} {
			say(sign+kind, func(encrypted bool) string { return v.describe("master", v.Name, v.Master, encrypted) })
		}
	}
	compare := func(role string, before, now []Node) {
		for _, n := range now {
			i := slices.IndexFunc(before, func(o Node) bool { return o.ID == n.ID && o.Host == n.Host })
			text := func(encrypted bool) string { return v.describe(role, "", n, encrypted) }
			switch {
			case i < 0:
				say("+"+role, text)
			case n.Down != before[i].Down:
				say(map[bool]string{true: "+", false: "-"}[n.Down]+"sdown", text)
			}
		}
	}
	compare("slave", before.Replicas, v.Replicas)
	compare("sentinel", before.Sentinels, v.Sentinels)
	return all
}

// describe describes an instance in an event: its role, name and address, and those of its master.
func (v *View) describe(role, name string, n Node, encrypted bool) string {
	if role == "master" {
		return fmt.Sprint("master ", name, " ", n.Host, " ", n.port(encrypted))
	}
	if name = n.ID; role == "slave" {
		name = n.address(encrypted)
	}
	return fmt.Sprint(role, " ", name, " ", n.Host, " ", n.port(encrypted), " @ ", v.Name, " ", v.Master.Host, " ", v.Master.port(encrypted))
}
