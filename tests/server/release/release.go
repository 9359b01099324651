//go:build linux

// Package release runs one release of the chart as real processes on loopback,
// without Kubernetes: a master's pod and its replicas', each the real entrypoint
// with a real server, in its own directories, at its own address 127.x.y.z.
//
// Hosts files stand for the DNS. The package never restarts a container by
// itself: a test sees what the kubelet would see, and decides.
package release

import (
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Options is how a release is set up. The zero value is a master alone on the
// default engine, without persistence and authentication.
type Options struct {
	Engine         Engine
	Standalone     bool // no peers at all, rather than a master that may get replicas
	Replicas       int
	Persistence    string // aof, rdb or none
	ReplicaVolumes bool
	Password       string
	User           string        // that the test itself logs in as; by default the default user
	BootstrapWait  time.Duration // default a minute: longer than any test may wait by accident
	Configuration  string        // of the server, for every pod
	Env            map[string]string
	PIDNamespace   bool          // the entrypoint is process 1, as in a container
	Moves          bool          // mastership moves: every pod has a write endpoint, and it never goes back by itself
	Failover       string        // policy of a failover: safe or available; implies Moves and Network
	Sentinels      int           // how many Sentinels decide; implies Moves
	SentinelVolume bool          // they have volumes
	Masters        int           // pods of the master's StatefulSet; default 1, more with Sentinels only
	Shards         int           // the release is sharded: each shard has a pod more than Replicas; implies Moves and Network
	Network        bool          // pods have network namespaces of their own, and can be cut off each other
	ProbeEvery     time.Duration // how often pods are asked whether they are ready; default probeEvery
}

const (
	fullname      = "hv"
	namespaceName = "test"
	ClusterID     = namespaceName + "/" + fullname
	domain        = ".svc.cluster.local"

	readyService = fullname + "-ready." + namespaceName + domain
)

// Release is a master's pod, its replicas', and the DNS between them. Masters are all
// pods of the master's StatefulSet, Master the first of them.
type Release struct {
	TB        testing.TB
	Options   Options
	Master    *Pod
	Masters   []*Pod
	Replicas  []*Pod
	Sentinels []*Pod
	Encrypted atomic.Bool // clients use TLS at write endpoints

	removed   []*Pod // pods of removed shards
	aside     []*Pod // pods of the other architecture, while the release grows into shards
	dir       string
	network   *network   // nil: all on loopback
	beside    *Release   // see Beside
	endpoints *endpoints // nil where mastership does not move
	http      *http.Client

	mu    sync.Mutex
	names map[string][]string // host name to addresses
	ready []string            // addresses of pods that are ready
	dns   bool                // false: no name is known to anybody
}

// New lays a release out and registers its end with the test. Nothing runs yet.
func New(tb testing.TB, options Options) *Release {
	tb.Helper()
	options.complete(tb)
	// Not TempDir of the test: its path is too long for a Unix socket.
	dir, err := os.MkdirTemp("", "hv-")
	require.NoError(tb, err)
	r := &Release{TB: tb, Options: options, dir: dir, names: map[string][]string{}, dns: true}
	tb.Cleanup(r.end)
	r.http = &http.Client{Transport: &http.Transport{
		DialContext:       func(ctx context.Context, _, address string) (net.Conn, error) { return r.Dial(ctx, address) },
		DisableKeepAlives: true,
	}}
	if options.Network {
		r.network, err = newNetwork()
		require.NoError(tb, err)
	}
	require.NoError(tb, os.Mkdir(filepath.Join(dir, shardsTopology), 0o750))
	r.write("password", options.Password+"\n")
	r.write("key", rand.Text())
	r.SetUsers("")
	r.Configure(options.Configuration)
	if options.Shards > 0 {
		r.AddShards(options.Shards)
	} else {
		for ordinal := range options.Masters {
			r.Masters = append(r.Masters, r.pod("master", ordinal, true))
		}
		for ordinal := range options.Replicas {
			r.Replicas = append(r.Replicas, r.pod("replica", ordinal, options.ReplicaVolumes))
		}
	}
	r.Master = r.Masters[0]
	for ordinal := range options.Sentinels {
		r.Sentinels = append(r.Sentinels, r.pod("sentinel", ordinal, options.SentinelVolume))
	}
	r.WritePeers()
	if options.Moves {
		r.endpoints = newEndpoints(r)
	}
	return r
}

// Run is New, Start and WaitInSync.
func Run(tb testing.TB, options Options) *Release {
	tb.Helper()
	r := New(tb, options)
	if options.Failover != "" {
		// On a busy machine, another one may be ready long before the first pod, and be elected.
		r.Master.Create()
		Eventually(tb, Patience, "the first server", func() error { _, err := r.Master.Info(); return err })
	}
	r.Start()
	switch {
	case options.Sentinels > 0:
		r.WaitWatched()
	case options.Shards > 0:
		r.WaitSharded()
	default:
		r.WaitInSync()
	}
	return r
}

// complete fills in what follows from other options, and what none says.
func (o *Options) complete(tb testing.TB) {
	tb.Helper()
	if o.Engine.Name == "" {
		o.Engine = DefaultEngine(tb)
	}
	if o.BootstrapWait == 0 {
		o.BootstrapWait = time.Minute
	}
	if o.Persistence == "" {
		o.Persistence = "none"
	}
	if o.Failover != "" {
		o.Moves, o.Network = true, true
	}
	if o.Sentinels > 0 || o.Shards > 0 {
		o.Moves, o.Network = true, true
	}
	o.Masters = max(o.Masters, 1)
}

// Start starts every pod that does not run yet, at once.
func (r *Release) Start() {
	r.TB.Helper()
	for _, p := range r.all() {
		if !p.Running() {
			p.Create()
		}
	}
}

// Pods returns all pods of servers, the master's first.
func (r *Release) Pods() []*Pod { return slices.Concat(r.Masters, r.Replicas) }

func (r *Release) all() []*Pod {
	return slices.Concat(r.Masters, r.Replicas, r.Sentinels, r.removed, r.aside)
}

// Leader returns the pod that is master, by its own word, and that of its server.
func (r *Release) Leader() *Pod {
	r.TB.Helper()
	var leader *Pod
	Eventually(r.TB, Patience, "a single master", func() (err error) {
		leader, err = masterOf(r.Pods())
		return err
	})
	return leader
}

// Others are all pods but some.
func (r *Release) Others(except ...*Pod) []*Pod {
	return slices.DeleteFunc(r.Pods(), func(p *Pod) bool { return slices.Contains(except, p) })
}

// AddReplica returns one more replica's pod, and leaves the file of peers as it is. The pod does not run, unless it was
// removed and has not ended yet.
func (r *Release) AddReplica() *Pod {
	name := podName("replica", len(r.Replicas))
	i := slices.IndexFunc(r.removed, func(p *Pod) bool { return p.Name == name })
	var p *Pod
	if i < 0 {
		p = r.pod("replica", len(r.Replicas), r.Options.ReplicaVolumes)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if i >= 0 {
		p = r.removed[i]
		r.removed = slices.Delete(r.removed, i, i+1)
	}
	r.Replicas = append(r.Replicas, p)
	return p
}

// RemoveReplica takes the last replica's pod off the list of peers, and returns it. It still runs.
func (r *Release) RemoveReplica() *Pod {
	r.TB.Helper()
	last := len(r.Replicas) - 1
	p := r.Replicas[last]
	r.mu.Lock()
	r.Replicas, r.removed = r.Replicas[:last:last], append(r.removed, p)
	r.mu.Unlock()
	r.WritePeers()
	return p
}

// WritePeers writes the file of expected pods, as the chart's ConfigMap has it.
func (r *Release) WritePeers() {
	r.TB.Helper()
	if r.Options.Shards > 0 {
		r.write(shardsTopology+"/peers", hostsOf(r.Pods()))
	} else {
		r.write("peers", hostsOf(r.Pods()))
	}
	r.write("sentinels", hostsOf(r.Sentinels))
}

// Configure replaces the server's configuration, for pods that start later.
func (r *Release) Configure(configuration string) {
	r.TB.Helper()
	r.write("valkey.conf", configuration+"\n")
}

// Publish makes the DNS answer for a pod with these addresses; none: NXDOMAIN.
func (r *Release) Publish(p *Pod, addresses ...string) {
	r.TB.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(addresses) == 0 {
		delete(r.names, p.Host)
	} else {
		r.names[p.Host] = addresses
	}
	require.NoError(r.TB, r.writeAllHosts())
}

// SetDNS makes the DNS answer for all pods, or for none.
func (r *Release) SetDNS(answers bool) {
	r.TB.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.dns = answers
	require.NoError(r.TB, r.writeAllHosts())
}

// listReady makes the DNS answer for the Service of pods that are ready.
func (r *Release) listReady(addresses []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ready = addresses
	if err := r.writeAllHosts(); err != nil {
		r.TB.Errorf("list the pods that are ready: %v", err)
	}
}

// writeAllHosts is called with mu held.
func (r *Release) writeAllHosts() error {
	for _, viewer := range r.all() {
		if err := viewer.writeHosts(); err != nil {
			return err
		}
	}
	return nil
}

// hosts renders the DNS as one pod sees it, in the form of hosts(5). A headless
// Service has the addresses of its pods.
func (r *Release) hosts(hidden map[string]bool) string {
	var lines strings.Builder
	if !r.dns {
		return ""
	}
	for _, address := range r.ready {
		fmt.Fprintf(&lines, "%s\t%s\n", address, readyService)
	}
	for _, name := range slices.Sorted(maps.Keys(r.names)) {
		if hidden[name] {
			continue
		}
		_, service, _ := strings.Cut(name, ".")
		for _, address := range r.names[name] {
			fmt.Fprintf(&lines, "%s\t%s %s\n", address, name, service)
		}
	}
	return lines.String()
}

func podName(component string, ordinal int) string {
	return fmt.Sprintf("%s-%s-%d", fullname, component, ordinal)
}

func (r *Release) pod(component string, ordinal int, volume bool) *Pod {
	name := podName(component, ordinal)
	p := &Pod{
		release: r,
		Name:    name,
		Host:    fmt.Sprintf("%s.%s-%s-headless.%s%s", name, fullname, component, namespaceName, domain),
		Role:    component,
		Volume:  volume,
		Env:     map[string]string{},
		dir:     filepath.Join(r.dir, name),
		hidden:  map[string]bool{},
	}
	for _, dir := range []string{p.Data(), p.run()} {
		require.NoError(r.TB, os.MkdirAll(dir, 0o750))
	}
	require.NoError(r.TB, p.writeHosts())
	if r.network != nil {
		require.NoError(r.TB, r.network.add(name))
	}
	return p
}

func (r *Release) write(name, content string) {
	r.TB.Helper()
	require.NoError(r.TB, replaceFile(filepath.Join(r.dir, name), content))
}

// end is the release's last act: everything that it started ends, and a failed
// test gets to see what the pods said.
func (r *Release) end() {
	if r.TB.Failed() {
		for _, p := range r.all() {
			p.describe()
		}
	}
	for _, p := range r.all() {
		p.KillIfRunning()
	}
	if r.endpoints != nil {
		r.endpoints.close()
	}
	if r.network != nil {
		r.network.close()
	}
	// A server that is killed may leave a child that is still writing a snapshot.
	Eventually(r.TB, 10*time.Second, "the removal of "+r.dir, func() error { return os.RemoveAll(r.dir) })
}

// replaceFile writes a file as the kubelet does: readers see the old content or
// the new one, never a part.
func replaceFile(path, content string) error {
	temporary := path + ".new"
	if err := os.WriteFile(temporary, []byte(content), 0o600); err != nil {
		return err
	}
	return os.Rename(temporary, path)
}

// SetUsers has all pods find an ACL file with these users.
func (r *Release) SetUsers(lines ...string) {
	r.TB.Helper()
	r.write("users.acl", strings.Join(lines, "\n"))
}

// ChangePassword has all pods find another password in their file.
func (r *Release) ChangePassword(to string) {
	r.TB.Helper()
	r.Options.Password = to
	r.write("password", to+"\n")
}

// KeyFile is where all pods find the release's key.
func (r *Release) KeyFile() string { return filepath.Join(r.dir, "key") }

// ChangeKey has all pods find another key.
func (r *Release) ChangeKey() { r.write("key", rand.Text()) }
