package status

import (
	"cmp"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// Problem is a problem of a release, with a fix.
type Problem struct {
	Where   string   `json:"where"`          // a pod, or the common prefix of several pods
	Also    []string `json:"also,omitempty"` // others with the same problem
	What    string   `json:"what"`
	Fixes   []string `json:"fixes"` // more than one if each of them needs its own
	Runbook string   `json:"runbook"`
}

// Runbooks in the documentation.
const (
	pages          = "https://github.com/helm-valkey/helm-valkey/blob/main/docs/"
	somethingWrong = "operations.md#something-is-wrong"
	noMaster       = "operations.md#there-is-no-master"
	dataElsewhere  = "operations.md#change-the-architecture-or-a-name"
	cutOff         = "operations.md#a-pod-is-cut-off"
	missing        = "operations.md#replicas-are-missing"
	crashes        = "operations.md#the-server-crashes"
	upgradeHangs   = "operations.md#an-upgrade-hangs"
	diskFails      = "operations.md#the-disk-fails-or-is-full"
	damaged        = "operations.md#the-data-is-damaged"
	memoryFull     = "operations.md#memory-is-almost-full"
	refused        = "operations.md#connections-are-refused"
	expires        = "operations.md#the-certificate-expires"
	oldServer      = "operations.md#the-old-server-cant-be-reached"
	sentinelBroken = "operations.md#a-sentinel-doesnt-know-the-master"
	restoreFails   = "backup.md#restore"
	backupFails    = "operations.md#a-backup-fails-or-is-late"
	writesLost     = "operations.md#writes-are-lost"
	userBroken     = "users.md#if-a-user-doesnt-work"
	unconfigured   = "operations.md#change-the-servers-configuration"
)

const (
	allSlots = 16384
	// almostFull is the fraction of a limit from which on usage is reported.
	almostFull = 0.9
	// volumeFull is the same for volumes: a server needs room to write its files anew.
	volumeFull = 0.8
	// sharedDiskFull is for volumes that are much larger than their claims, such as folders on a node.
	sharedDiskFull = 0.95
	// maxLag is how many seconds a replica may be behind, also if timeouts.replicaLag allows more.
	maxLag = 10
	// lossFor is how long lost writes are reported.
	lossFor = 24 * time.Hour
)

// Judge finds the problems of a release. Causes come before their effects.
func (r *Release) Judge(now time.Time) {
	r.Problems, r.now = []Problem{}, now
	r.mergeHistory()
	for _, p := range r.Pods {
		r.container(p)
	}
	if r.apiTooSlow() {
		return
	}
	for _, p := range r.Pods {
		if p.Server != nil && p.Stopping == "" {
			r.outage(p, now)
		}
	}
	masters := map[string]*Pod{}
	for i, p := range r.Pods {
		if i == 0 || p.Group != r.Pods[i-1].Group {
			masters[p.Group] = r.master(p.Group)
		}
	}
	r.slots()
	for _, p := range r.Pods {
		r.pod(p, masters[p.Group], now)
	}
	if len(r.Pods) == 0 {
		return // it hibernates
	}
	for _, b := range r.Backups {
		r.backups(b, now)
	}
}

// container reports a container that doesn't run, or was killed.
func (r *Release) container(p *Pod) {
	if s := p.Server; s != nil && r.now.Sub(time.Unix(s.Memory.Killed, 0)) < recent {
		p.Killed = age(r.now.Sub(time.Unix(s.Memory.Killed, 0)))
	}
	if p.Killed != "" {
		r.add(p.Name, memoryFull, "raise the memory limit, or lower maxmemory to at most three quarters of it. The values are: helm get values RELEASE", "ran out of memory %s ago (OOMKilled)", p.Killed)
	}
	if p.Down != "" && p.Stopping == "" {
		r.down(p)
	}
}

// outage reports what a running pod knows that can stop replication or elections.
func (r *Release) outage(p *Pod, now time.Time) {
	s := p.Server
	if s.Certificate != nil && !s.Certificate.Expires.After(now) {
		r.certificate(p)
	}
	if s.Data.DiskFails {
		r.volume(p)
		r.add(p.Name, diskFails, "kubectl logs POD --tail=50", "can't write its data to disk")
	}
	unreachable := func(peer Peer) bool {
		runs := slices.ContainsFunc(r.Pods, func(o *Pod) bool { return o.Name == peer.Name && o.Server != nil && o.Stopping == "" })
		return runs && peer.Answer == "unknown" && peer.Address != ""
	}
	if (s.State == "waiting" || s.State == "fenced") && slices.ContainsFunc(s.Peers, unreachable) {
		r.add(p.Name, cutOff, network, "can't reach other pods on the control port (9122 by default), although they run")
	}
}

const network = "check the network of its node, service meshes and network policies: kubectl get networkpolicies"

// apiTooSlow reports whether all running pods are ready, but none has answered in time. Then kubectl exec is the likely
// cause, so this adds one problem instead of one for each pod. A single pod is not enough to tell.
func (r *Release) apiTooSlow() bool {
	running := slices.DeleteFunc(slices.Clone(r.Pods), func(p *Pod) bool { return p.Down != "" })
	if len(running) < 2 || slices.ContainsFunc(running, func(p *Pod) bool { return !p.Late || !p.ready }) {
		return false
	}
	r.add(r.Name, somethingWrong, "helm valkey status RELEASE --timeout 1m", "can't be checked: kubectl exec takes too long in all pods, so the API server or their node may be slow")
	return true
}

// add adds a problem, or adds the pod and its fix to a problem with the same text.
func (r *Release) add(where, runbook, fix, what string, args ...any) {
	what = fmt.Sprintf(what, args...)
	fix = strings.NewReplacer("POD", where, "RELEASE", r.Name, "kubectl ", "kubectl -n "+r.Namespace+" ", "helm ", "helm -n "+r.Namespace+" ").Replace(fix)
	i := slices.IndexFunc(r.Problems, func(p Problem) bool { return p.What == what })
	if i < 0 {
		r.Problems = append(r.Problems, Problem{Where: where, What: what, Fixes: []string{fix}, Runbook: pages + runbook})
		return
	}
	same := &r.Problems[i]
	if where != same.Where && !slices.Contains(same.Also, where) {
		same.Also = append(same.Also, where)
	}
	if !slices.Contains(same.Fixes, fix) {
		same.Fixes = append(same.Fixes, fix)
	}
}

// master returns the master of a group according to the pods with the latest term, or nil.
func (r *Release) master(group string) *Pod {
	var newest *Server
	var reason string
	answers, silent := 0, 0
	runbook, fix := noMaster, "bring back the pods that are missing: the election then takes seconds"
	// These reasons end with what to do.
	advice := func(reason string) (why, advice string) {
		end := max(strings.LastIndex(reason, ". "), 0)
		return reason[:end], strings.TrimPrefix(reason[end:], ". ")
	}
	for _, p := range r.Pods {
		if p.Group != group || p.Component == ours.Sentinel {
			continue
		}
		switch s := p.Server; {
		case p.Silent != "":
			silent++
			continue
		case s == nil:
			continue
		case s.Data.Damaged:
			runbook = damaged
			reason, fix = advice(s.Reason)
		case strings.HasPrefix(s.Reason, "can't restore backup"):
			runbook, reason, fix = restoreFails, s.Reason, "correct restore.from or the bucket in the values, and upgrade again. They are: helm get values RELEASE"
		case strings.HasPrefix(s.Reason, "restoring backup"):
			runbook, reason, fix = restoreFails, s.Reason, "wait until it has the data"
		case s.Leader == "" || s.State == "fenced":
			if s.Elsewhere {
				runbook = dataElsewhere
				reason, fix = advice(s.Reason)
			}
			reason = cmp.Or(reason, s.Reason)
		case newest == nil || s.Term > newest.Term:
			newest = s
		}
		answers++
	}
	if newest == nil {
		if answers > 0 || silent == 0 {
			r.add(group, runbook, fix, "has no master, and writes fail: %s", cmp.Or(reason, "no pod with data runs"))
		}
		return nil
	}
	for _, p := range r.Pods {
		if p.Name == newest.Leader {
			return p
		}
	}
	return &Pod{Name: newest.Leader} // its pod has just been removed
}

// slots reports slots without a master.
func (r *Release) slots() {
	covered := map[string]int{}
	for _, p := range r.Pods {
		if p.Server != nil && p.Server.Slots != nil {
			covered[p.Fullname] = max(covered[p.Fullname], p.Server.Slots.Covered)
		}
	}
	for _, fullname := range slices.Sorted(maps.Keys(covered)) {
		if lost := allSlots - covered[fullname]; lost > 0 {
			r.add(fullname, noMaster, "bring back the pods that are missing, and the shards that were removed too early", "lacks a master for %d of %d slots, and commands on their keys fail", lost, allSlots)
		}
	}
}

func (r *Release) pod(p, master *Pod, now time.Time) {
	switch {
	case p.Stopping != "":
		r.add(p.Name, upgradeHangs, "wait: it may stay until other pods are in sync. Don't delete it with --force", "has been stopping for %s", p.Stopping)
	case p.Down != "": // see container
	case p.Silent != "":
		r.add(p.Name, cutOff, "check its node, network policies and service meshes", "doesn't answer: %s", p.Silent)
	case p.Component == ours.Sentinel:
		r.sentinel(p, master)
	case p.Server != nil:
		r.state(p, master)
		r.loss(p, now)
		r.limits(p)
		r.volume(p)
		r.certificate(p)
		r.settings(p)
	}
}

// sentinel checks the master that a Sentinel reports, by address or host name.
func (r *Release) sentinel(p, master *Pod) {
	const fix = "kubectl logs POD --tail=50"
	switch s := p.Sentinel; {
	case s == nil:
	case s.Reason != "":
		r.add(p.Name, sentinelBroken, fix, "can't tell clients where the master is: %s", s.Reason)
	case master != nil && master.Server != nil:
		host, _, _ := net.SplitHostPort(s.Master)
		address, _, _ := net.SplitHostPort(master.Server.Address)
		if host != address && !strings.HasPrefix(host, master.Name+".") {
			r.add(p.Name, sentinelBroken, fix, "tells clients that %s is the master, and not %s", host, master.Name)
		}
	}
}

// state checks a server's replication state. A missing master is reported once for the group, not for
// each pod.
func (r *Release) state(p, master *Pod) {
	s := p.Server
	switch {
	case s.State == "fenced":
		r.add(p.Name, cutOff, network, "was master, and refuses writes: %s", s.Reason)
	case master == nil:
	case s.State == "waiting":
		r.add(p.Name, cutOff, network, "sees no master, although %s is one: %s", master.Name, s.Reason)
	case s.State == "master" && master != p:
		r.add(p.Name, cutOff, network, "is master in term %d, although %s has replaced it", s.Term, master.Name)
	case s.Unready != "", s.State == "replica" && s.Replication.Lag > maxLag:
		r.sync(p, master)
	}
	if e := s.External; e != nil && (e.Problem != "" || s.State == "following" && !e.LinkUp) {
		r.add(p.Name, oldServer, "check that server, and externalMaster in the values", "can't copy %s: %s", e.Address, cmp.Or(e.Problem, "there is no connection"))
	}
}

// sync reports a replica that is not ready, or lags. Its reason has the server's own words.
func (r *Release) sync(p, master *Pod) {
	s, log := p.Server, "kubectl logs "+master.Name+" --tail=50"
	switch {
	case strings.Contains(s.Reason, "client-output-buffer-limit"):
		r.add(p.Name, missing, "raise that limit in commonConfiguration, or write less until it has the data. The master's side: "+log, "can't finish its %s", s.Reason)
	case strings.Contains(s.Reason, "Timeout connecting"), strings.Contains(s.Reason, "Error condition on socket"):
		_, words, _ := strings.Cut(s.Reason, ": ")
		r.add(p.Name, cutOff, network, "can't connect to the server of %s (port 6379 by default): %s", master.Name, words)
	case s.State == "replica" && s.Replication.Lag > 1:
		r.add(p.Name, missing, "if that grows, see whether it gets too little CPU, or "+network, "is %ds behind %s", s.Replication.Lag, master.Name)
	default:
		why := s.Unready
		if !strings.Contains(why, s.Reason) {
			why += ": " + s.Reason
		}
		r.add(p.Name, missing, "wait until it has the data. If that never ends: "+log, "is not ready: %s", why)
	}
}

func (r *Release) loss(p *Pod, now time.Time) {
	l := p.Server.Loss
	since, until := time.Unix(l.Since, 0).UTC(), time.Unix(l.Until, 0).UTC()
	if l.Until == 0 || now.Sub(until) >= lossFor {
		return
	}
	const fix = "repeat what was written then, if you can"
	between := fmt.Sprintf("from %s to %s, in UTC", since.Format(time.DateTime), until.Format(time.TimeOnly))
	if l.Master == "" {
		r.add(p.Name, writesLost, fix, "became master after it was away, and the others have lost their data. If one of them was master meanwhile, its writes are lost: %s", between)
	} else {
		r.add(p.Name, writesLost, fix, "became master without the writes of %s, whose data is lost: %s", l.Master, between)
	}
}

func (r *Release) limits(p *Pod) {
	s := p.Server
	full := func(used, limit int64) bool { return limit > 0 && float64(used) > almostFull*float64(limit) }
	if full(s.Memory.Used, s.Memory.Max) && !s.Memory.Evicts {
		r.add(p.Name, memoryFull, "raise maxmemory and the memory limit, delete keys, or set expiry times. The largest keys: helm valkey cli RELEASE POD -- --memkeys", "uses %s of %s memory, and refuses writes when that is full", size(s.Memory.Used), size(s.Memory.Max))
	}
	const leaks = "look for clients that don't close connections, or raise the limit: "
	if full(s.Clients.Connected, s.Clients.Max) {
		r.add(p.Name, refused, leaks+"maxclients. These are connected: helm valkey cli RELEASE POD -- CLIENT LIST", "has %d of %d connections", s.Clients.Connected, s.Clients.Max)
	}
	if full(s.Clients.Proxied, s.Clients.MaxProxied) {
		r.add(p.Name, refused, leaks+"proxy.maxConnections", "has %d of %d connections at its write endpoint", s.Clients.Proxied, s.Clients.MaxProxied)
	}
}

func (r *Release) volume(p *Pod) {
	u := p.Server.Data.Usage
	if u == nil {
		return
	}
	limit, fix := volumeFull, fmt.Sprintf("helm valkey resize RELEASE %dGi", 2*((max(u.Size, p.claimed)-1)>>30+1))
	switch {
	case p.byName:
		fix = "enlarge the volume, or free space if it shares a disk with others: kubectl get pvc"
	case p.claimed == 0 && len(p.claims) > 0: // an existingClaim
		fix = "enlarge its claim: kubectl describe pvc " + strings.Join(p.claims, " ")
	case p.claimed > 0 && u.Size > 2*p.claimed:
		limit, fix = sharedDiskFull, "free space on that disk: the volume shares it with others"
	case p.Component != ours.Cluster: // the volumes of the other component may be larger already
		fix += " --component " + p.Component
	}
	if float64(u.Used) > limit*float64(u.Size) {
		r.add(p.Name, diskFails, fix, "uses %s of its volume's %s, and refuses writes when that is full", size(u.Used), size(u.Size))
	}
}

// certificate reports what the pod says: only it knows for how long its certificate was issued.
func (r *Release) certificate(p *Pod) {
	if c := p.Server.Certificate; c != nil && c.Problem != "" {
		r.add(p.Name, expires, "put a valid certificate into its Secret: kubectl describe secret "+p.tlsSecret, "has a problem with TLS: %s", c.Problem)
	}
}

func (r *Release) settings(p *Pod) {
	if len(p.Server.Configuration.Pending) > 0 {
		r.add(p.Name, unconfigured, "correct the values, or restart the pods: kubectl rollout restart statefulset -l app.kubernetes.io/instance=RELEASE",
			"doesn't run with its new configuration: %s", strings.Join(p.Server.Configuration.Pending, "; "))
	}
	if len(p.Server.Configuration.Users) > 0 {
		r.add(p.Name, userBroken, "correct auth.acl in the values", "lacks users: %s", strings.Join(p.Server.Configuration.Users, "; "))
	}
}
