// Package status shows the state of a release, finds its problems, and suggests fixes.
package status

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// Release is a snapshot of the state of a release.
type Release struct {
	Name      string    `json:"release"`
	Namespace string    `json:"namespace"`
	Problems  []Problem `json:"problems"`
	Pods      []*Pod    `json:"pods"`
	History   []Change  `json:"history"` // of all pods
	Backups   []Backups `json:"backups,omitempty"`

	now time.Time // when it was judged
}

// Pod is the state of a pod, according to Kubernetes and to the pod itself.
type Pod struct {
	Name      string `json:"name"`
	Component string `json:"component"`
	Fullname  string `json:"fullname"` // of its copy of the chart: a release can have several
	// Group is the common name prefix of the pods that elect a master together: those of a release, or of
	// a shard.
	Group    string    `json:"group"`
	Node     string    `json:"node,omitempty"`
	Down     string    `json:"down,omitempty"`     // why it does not run, such as Pending
	Message  string    `json:"message,omitempty"`  // details of Down
	Stopping string    `json:"stopping,omitempty"` // for how long
	Killed   string    `json:"killed,omitempty"`   // time since it was OOMKilled, if that is recent
	Silent   string    `json:"silent,omitempty"`   // why it does not answer although it runs
	Late     bool      `json:"late,omitempty"`     // that is a timeout
	Server   *Server   `json:"server,omitempty"`
	Sentinel *Sentinel `json:"sentinel,omitempty"`

	uid       string // of the pod; of its StatefulSet if it is missing
	claims    []string
	tlsSecret string
	container string // that doesn't run
	ready     bool
	byName    bool  // only its name is known: see ByName
	claimed   int64 // the size of its data volume, as requested
	upgrading bool  // its StatefulSet has pods of an earlier revision
}

// Server is the status that a pod with data reports. agent.Status documents the fields.
type Server struct {
	State         string        `json:"state"`
	Reason        string        `json:"reason,omitempty"`
	Elsewhere     bool          `json:"elsewhere,omitempty"`
	Unready       string        `json:"unready,omitempty"`
	Term          uint64        `json:"term"`
	Leader        string        `json:"leader"`
	Peers         []Peer        `json:"peers,omitempty"`
	Address       string        `json:"address"`
	Engine        string        `json:"engine"`
	Release       string        `json:"release"`
	Data          Data          `json:"data"`
	Replication   Replication   `json:"replication"`
	Memory        Memory        `json:"memory"`
	Clients       Clients       `json:"clients"`
	Configuration Configuration `json:"configuration,omitzero"`
	Slots         *Slots        `json:"slots,omitempty"`
	Certificate   *Certificate  `json:"certificate,omitempty"`
	Loss          Loss          `json:"loss,omitzero"`
	External      *External     `json:"external,omitempty"`
	History       []Change      `json:"history,omitempty"`
}

// Peer is what a pod knows about another one.
type Peer struct {
	Name    string `json:"name"`
	Address string `json:"address"`
	Answer  string `json:"answer"` // ok, unknown, or absent from DNS
}

// Data describes the server's data and its files.
type Data struct {
	Keys      int64  `json:"keys"`
	DiskFails bool   `json:"diskFails,omitempty"`
	Damaged   bool   `json:"damaged,omitempty"`
	Usage     *Usage `json:"usage,omitempty"`
}

// Usage is how full a volume is, in bytes.
type Usage struct {
	Used int64 `json:"used"`
	Size int64 `json:"size"`
}

// Replication is the state of a replica.
type Replication struct {
	Lag int64 `json:"lag"`
}

// Memory is the server's memory, in bytes.
type Memory struct {
	Used   int64 `json:"used"`
	Max    int64 `json:"max"`
	Evicts bool  `json:"evicts"`
	Killed int64 `json:"killed,omitempty"`
}

// Clients counts connections and commands.
type Clients struct {
	Connected  int64 `json:"connected"`
	Max        int64 `json:"max"`
	Proxied    int64 `json:"proxied"`
	MaxProxied int64 `json:"maxProxied"`
	Operations int64 `json:"operations"`
}

// Configuration is where the server differs from the values.
type Configuration struct {
	Pending []string          `json:"pending,omitempty"`
	Users   []string          `json:"users,omitempty"`
	Changed map[string]string `json:"changed,omitempty"`
}

// Slots are those of a release with shards.
type Slots struct {
	Served  int  `json:"served"`
	Covered int  `json:"covered"`
	Moving  bool `json:"moving"`
}

// Loss is a mastership whose writes are lost, with its Unix times.
type Loss struct {
	Master string `json:"master"`
	Since  int64  `json:"since"`
	Until  int64  `json:"until"`
}

// Certificate is the TLS certificate of the server.
type Certificate struct {
	Expires time.Time `json:"expires"`
	Problem string    `json:"problem,omitempty"`
}

// External is a master outside the release that the release copies.
type External struct {
	Address string `json:"address"`
	LinkUp  bool   `json:"linkUp"`
	Lag     int64  `json:"lag"`
	Problem string `json:"problem,omitempty"`
}

// Sentinel is the status that a Sentinel's pod reports.
type Sentinel struct {
	Reason string `json:"reason,omitempty"` // why it does not know the master
	Master string `json:"master"`
}

// Releases returns the releases that these StatefulSets, CronJobs and pods belong to, in order. Their pods have not been asked yet.
func Releases(objects []manifest.Object, now time.Time) (releases []*Release) {
	byRelease := map[string][]manifest.Object{}
	for _, o := range objects {
		key := o.Namespace() + "/" + o.Label(ours.InstanceLabel)
		byRelease[key] = append(byRelease[key], o)
	}
	for _, key := range slices.Sorted(maps.Keys(byRelease)) {
		if own := byRelease[key]; slices.ContainsFunc(own, ours.Is) {
			namespace, name, _ := strings.Cut(key, "/")
			releases = append(releases, &Release{Name: name, Namespace: namespace, Pods: Pods(own, now), Backups: backupsOf(own)})
		}
	}
	return releases
}

// Pods returns all pods that the StatefulSets of a release should have, also missing ones. A hibernating
// release has none.
func Pods(objects []manifest.Object, now time.Time) []*Pod {
	found := map[string]manifest.Object{}
	for _, o := range objects {
		if o.Kind() == "Pod" {
			found[o.Name()] = o
		}
	}
	all := []*Pod{}
	for _, set := range objects {
		if set.Kind() != "StatefulSet" || !ours.Is(set) {
			continue
		}
		component := set.Label(ours.ComponentLabel)
		for ordinal := range int(set.Number(1, "spec", "replicas")) {
			p := &Pod{Name: fmt.Sprintf("%s-%d", set.Name(), ordinal), Component: component, Fullname: set.Label(ours.FullnameLabel), Group: strings.TrimSuffix(set.Name(), "-"+component)}
			if set.Name() == p.Fullname+"-shard-0" && slices.ContainsFunc(objects, func(o manifest.Object) bool { return o.Kind() == "StatefulSet" && o.Name() == p.Fullname+"-master" }) {
				p.Group = p.Fullname // the release grows into shards
			}
			p.upgrading = set.Text("status", "currentRevision") != set.Text("status", "updateRevision")
			claim, _ := ours.Claim(set, ours.DataVolume)
			size, _ := resource.ParseQuantity(claim.Text("spec", "resources", "requests", "storage"))
			p.claimed = size.Value()
			if o, ok := found[p.Name]; ok {
				p.describe(o, now)
			} else {
				p.Down, p.uid = "Missing", set.Text("metadata", "uid")
			}
			all = append(all, p)
		}
	}
	slices.SortStableFunc(all, (*Pod).compare)
	return all
}

// Serves reports whether Kubernetes sends clients to the pod.
func (p *Pod) Serves() bool { return p.ready && p.Stopping == "" }

// compare orders pods by group and component.
func (p *Pod) compare(q *Pod) int {
	order := []string{ours.Cluster, ours.Master, ours.Replica, ours.Sentinel}
	return cmp.Or(cmp.Compare(len(p.Group), len(q.Group)), cmp.Compare(p.Group, q.Group), cmp.Compare(slices.Index(order, p.Component), slices.Index(order, q.Component)))
}

// recent is how long an OOMKilled container is reported.
const recent = time.Hour

// describe reads the state of the pod from its Kubernetes object.
func (p *Pod) describe(o manifest.Object, now time.Time) {
	p.Node, p.uid = o.Text("spec", "nodeName"), o.Text("metadata", "uid")
	for _, volume := range o.Parts("spec", "volumes") {
		if claim := volume.Text("persistentVolumeClaim", "claimName"); claim != "" {
			p.claims = append(p.claims, claim)
		}
	}
	certificate, _ := o.Item("certificate", "spec", "volumes")
	p.tlsSecret = certificate.Text("secret", "secretName")
	if deadline, err := time.Parse(time.RFC3339, o.Text("metadata", "deletionTimestamp")); err == nil {
		began := deadline.Add(-time.Duration(o.Number(0, "metadata", "deletionGracePeriodSeconds")) * time.Second)
		p.Stopping = age(now.Sub(began))
	}
	ready, _ := condition(o, "Ready")
	p.ready = ready.Text("status") == "True"
	server, _ := o.Item(ours.ServerContainer, "status", "containerStatuses")
	last := server.Part("lastState", "terminated")
	if ended, err := time.Parse(time.RFC3339, last.Text("finishedAt")); err == nil && last.Text("reason") == "OOMKilled" && now.Sub(ended) < recent {
		p.Killed = age(now.Sub(ended))
	}
	if _, runs := server.Value("state", "running"); runs {
		return
	}
	p.Down, p.Message = cmp.Or(o.Text("status", "reason"), o.Text("status", "phase"), "Pending"), o.Text("status", "message")
	if scheduled, ok := condition(o, "PodScheduled"); ok && scheduled.Text("status") == "False" {
		p.Message = scheduled.Text("message")
	}
	for _, container := range append(o.Parts("status", "initContainerStatuses"), o.Parts("status", "containerStatuses")...) {
		waiting := container.Part("state", "waiting")
		if reason := waiting.Text("reason"); reason != "" && reason != "PodInitializing" {
			p.Down, p.Message, p.container = reason, waiting.Text("message"), container.Text("name")
		}
	}
	if _, ended := server.Value("state", "terminated"); ended && p.Down == "Running" {
		p.Down = "Error" // it is about to be restarted
	}
}

func condition(o manifest.Object, kind string) (manifest.Object, bool) {
	for _, c := range o.Parts("status", "conditions") {
		if c.Text("type") == kind {
			return c, true
		}
	}
	return manifest.Object{}, false
}

// age formats a duration like kubectl, such as 3m.
func age(d time.Duration) string {
	switch {
	case d < 2*time.Minute:
		return fmt.Sprintf("%ds", int(max(0, d).Seconds()))
	case d < 2*time.Hour:
		return fmt.Sprintf("%dm", int(d.Minutes()))
	default:
		return fmt.Sprintf("%dh", int(d.Hours()))
	}
}

// Hear parses the output of "entrypoint status" in the pod.
func (p *Pod) Hear(answer []byte) {
	var err error
	if p.Component == ours.Sentinel {
		err = json.Unmarshal(answer, &p.Sentinel)
	} else {
		err = json.Unmarshal(answer, &p.Server)
	}
	if err != nil {
		p.Server, p.Sentinel, p.Silent = nil, nil, "its answer makes no sense: "+err.Error()
	}
}
