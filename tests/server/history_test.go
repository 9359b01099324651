//go:build server

package server

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

var (
	historySeed = flag.Uint64("history.seed", 0, "seed of the one history of TestHistories; 0: another one for each")
	histories   = flag.Int("histories", 0, "how many histories TestHistories has; 0: 20, in a short run 3")
)

// Users combine what other tests try one by one: they install, restore, scale, upgrade, hibernate, delete by force and
// change the architecture, while pods start late, die and come back. Two rules hold all the time. A write that a replica
// has acknowledged is there at the end. And there is a master again within a minute of the last fault.
func TestHistories(t *testing.T) {
	t.Parallel()
	seeds := make([]uint64, cmp.Or(*histories, release.Few(2, 20)))
	for i := range seeds {
		seeds[i] = rand.Uint64N(1 << 40)
	}
	if *historySeed > 0 {
		seeds = []uint64{*historySeed}
	}
	for _, seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			t.Logf("-run TestHistories -history.seed %d", seed)
			newHistory(t, seed).run()
		})
	}
}

// history is a release, and the StatefulSets' controllers and kubelets that keep it running.
type history struct {
	t    *testing.T
	r    *release.Release
	dice *rand.Rand // for what happens: a seed has the same events each time, if not at the same moments
	late *rand.Rand // for how late pods start
	pods map[*release.Pod]*life
	load *writer.Load
	// store has the backups; nil before the first one. Each release that was restored reaches it at the same address.
	store *release.Store
	// ledgers are of earlier loads.
	ledgers []*writer.Ledger
}

// life is what a pod's StatefulSet and its kubelet know of it.
type life struct {
	removed bool      // the StatefulSet has no such pod any more
	deleted bool      // the pod was told to stop, or deleted: the next one is new, with a new address
	starts  time.Time // when the next one does; zero: nobody has noticed yet that it is needed
}

func newHistory(t *testing.T, seed uint64) *history {
	h := &history{t: t, dice: rand.New(rand.NewPCG(seed, 0)), late: rand.New(rand.NewPCG(seed, 1))}
	if h.dice.IntN(6) == 0 {
		h.install(h.withShards())
	} else {
		h.install(h.withOneMaster())
	}
	return h
}

func (h *history) withOneMaster() release.Options {
	options := failover("safe")
	options.Replicas = 1 + h.dice.IntN(3)
	options.Persistence = []string{"aof", "rdb"}[h.dice.IntN(2)]
	options.ReplicaVolumes = h.dice.IntN(3) == 0
	if options.Replicas == 1 {
		options.Sentinels = 3
	}
	return options
}

func (h *history) withShards() release.Options {
	options := sharded(1)
	options.Persistence, options.ReplicaVolumes = []string{"aof", "rdb"}[h.dice.IntN(2)], true
	return options
}

func (h *history) sharded() bool { return h.r.Options.Shards > 0 }

// install goes on with a new release. Its pods start as time passes.
func (h *history) install(o release.Options) {
	h.t.Logf("%d shards, %d replicas, %d Sentinels, %s, replicas with volumes: %t", o.Shards, o.Replicas, o.Sentinels, o.Persistence, o.ReplicaVolumes)
	h.r, h.pods = release.New(h.t, o), map[*release.Pod]*life{}
	for _, p := range slices.Concat(h.r.Pods(), h.r.Sentinels) {
		h.pods[p] = &life{deleted: true}
	}
}

func (h *history) run() {
	h.settle()
	h.write()
	for range release.Few(5, 8) {
		e := events[h.dice.IntN(len(events))]
		h.t.Logf("%s: %s", time.Now().UTC().Format("15:04:05.000"), e.name)
		e.happen(h)
		// The next one begins while pods still start, but not before the data is on two pods again.
		h.pass(h.upTo(3 * time.Second))
		h.settle()
	}
	h.stopWriting()
	for _, ledger := range h.ledgers {
		h.r.RequireKept(ledger)
	}
}

// events are what users do, and what happens to them.
var events = []struct {
	name   string
	happen func(h *history)
}{
	{"the release is scaled", (*history).scale},
	{"the release is scaled, and a pod dies", func(h *history) {
		h.scale()
		h.pass(h.upTo(time.Second))
		h.one().KillIfRunning()
	}},
	{"a rolling restart", (*history).upgrade},
	{"all pods are deleted", func(h *history) {
		for p := range h.pods {
			h.stop(p)
		}
	}},
	{"a pod is deleted by force", func(h *history) { h.forceDelete(h.one()) }},
	{"all pods with a volume are deleted by force", (*history).forceDeleteAll},
	{"a container is killed", func(h *history) { h.one().KillIfRunning() }},
	{"a server is killed", func(h *history) { h.one().KillServerIfRunning() }},
	{"the release hibernates", func(h *history) { h.hibernate(func() {}) }},
	{"the architecture is changed by mistake, and changed back", func(h *history) { h.hibernate(h.runOtherArchitecture) }},
	{"the release is lost, and restored from a backup", (*history).restore},
	{"a node is cut off", func(h *history) {
		h.r.Isolate(release.Drop, h.one())
		h.pass(h.upTo(8 * time.Second))
		h.r.Heal()
	}},
}

func (h *history) upTo(most time.Duration) time.Duration {
	return time.Duration(h.dice.Int64N(int64(most)))
}

// one returns a pod with data.
func (h *history) one() *release.Pod {
	pods := h.r.Pods()
	return pods[h.dice.IntN(len(pods))]
}

func (h *history) stop(p *release.Pod) {
	if l := h.pods[p]; p.Running() && !l.deleted {
		l.deleted = true
		p.BeginTerminate()
	}
}

func (h *history) forceDelete(p *release.Pod) {
	p.KillIfRunning()
	h.pods[p].deleted = true
}

// forceDeleteAll leaves only what is in the append-only files. Snapshots would be older than the last writes, so a
// release that has nothing else loses just one pod.
func (h *history) forceDeleteAll() {
	if h.r.Options.Persistence != "aof" {
		h.forceDelete(h.one())
		return
	}
	h.stopWriting()
	h.pass(2 * time.Second) // for so long a server delays writes to the file while its disk is busy
	for _, p := range h.r.Pods() {
		if p.Volume {
			h.forceDelete(p)
		}
	}
	h.settle()
	h.write()
}

func (h *history) scale() {
	if h.sharded() {
		h.scaleShards()
	} else {
		h.scaleReplicas()
	}
	h.r.WritePeers()
}

// scaleShards adds a fourth shard, or removes it as "helm upgrade" does.
func (h *history) scaleShards() {
	if h.r.Shards() == 3 {
		for _, p := range h.r.AddShards(1) {
			h.pods[p] = &life{deleted: true}
		}
		return
	}
	said, err := h.r.Shrink(3)
	require.NoError(h.t, err, said)
	for _, p := range h.r.ForgetShards(1) {
		h.pods[p].removed = true
		h.stop(p)
	}
}

func (h *history) scaleReplicas() {
	want := 1 + h.dice.IntN(4)
	if h.r.Options.Sentinels == 0 {
		want = max(want, 2)
	}
	h.t.Logf("from %d to %d replicas", len(h.r.Replicas), want)
	for len(h.r.Replicas) > want {
		p := h.r.RemoveReplica()
		h.pods[p].removed = true
		h.stop(p)
	}
	for len(h.r.Replicas) < want {
		h.pods[h.r.AddReplica()] = &life{deleted: true}
	}
}

// upgrade replaces the pods of each StatefulSet one by one, all sets at once.
func (h *history) upgrade() {
	sets := [][]*release.Pod{slices.Clone(h.r.Masters), slices.Clone(h.r.Replicas), slices.Clone(h.r.Sentinels)}
	if h.sharded() {
		sets = slices.Collect(slices.Chunk(sets[0], h.r.Options.Replicas+1))
	}
	waiting := make([]*release.Pod, len(sets))
	h.until("the end of a rolling restart", func() error {
		for i, set := range sets {
			if p := waiting[i]; p != nil && (h.pods[p].deleted || p.Ready() != nil) {
				continue
			}
			if waiting[i] = nil; len(set) > 0 {
				waiting[i], sets[i] = set[len(set)-1], set[:len(set)-1]
				h.stop(waiting[i])
			}
		}
		for i, p := range waiting {
			if p != nil || len(sets[i]) > 0 {
				return fmt.Errorf("%s is not ready, and %d pods wait", p.Name, len(sets[i]))
			}
		}
		return nil
	})
}

// hibernate stops all pods, after the clients, as the documentation says. Then it starts them again.
func (h *history) hibernate(meanwhile func()) {
	h.stopWriting()
	h.settle()
	h.removeAll()
	meanwhile()
	h.r.SetDNS(true)
	for _, p := range slices.Concat(h.r.Pods(), h.r.Sentinels) {
		h.pods[p].removed = false
	}
	h.settle()
	h.write()
}

func (h *history) removeAll() {
	h.r.SetDNS(false)
	for p, l := range h.pods {
		l.removed = true
		h.stop(p)
	}
	h.until("all pods to stop", func() error {
		for p := range h.pods {
			if p.Running() {
				return fmt.Errorf("%s runs", p.Name)
			}
		}
		return nil
	})
}

// runOtherArchitecture runs the pods that "kubectl apply --prune" leaves of a release whose architecture was changed.
// If they accept clients, their writes count like all others.
func (h *history) runOtherArchitecture() {
	r, pods := h.r, h.pods
	defer func() { h.r, h.pods = r, pods }()
	options, data := h.withShards(), "test/hv-master"
	if h.sharded() {
		options, data = h.withOneMaster(), "test/hv-shard"
	}
	location := filepath.Join(h.t.TempDir(), "hv-data-location")
	require.NoError(h.t, os.WriteFile(location, []byte(data), 0o600))
	options.Env = map[string]string{"LOCATION_FILE": location}
	h.install(options)
	h.pass(latest + h.upTo(6*time.Second))
	if h.r.Endpoint() != "" {
		h.write()
		h.r.WaitReplicated(h.load, 1)
		h.stopWriting()
	}
	h.removeAll()
}

// restore goes on with a new release, which may have shards now. One of its pods dies while they start. The values keep
// naming the backup, so all that follows must not load it again.
func (h *history) restore() {
	h.stopWriting()
	if h.store == nil {
		h.store = release.RunStore(h.t).Beside(h.r)
	}
	said, err := h.r.Backup(h.store)
	require.NoError(h.t, err, said)
	for p := range h.pods {
		p.KillIfRunning()
	}
	if h.sharded() || h.dice.IntN(3) == 0 {
		options := h.withShards()
		options.Shards = max(options.Shards, h.r.Shards())
		h.install(options)
	} else {
		h.install(h.withOneMaster())
	}
	h.r.Options.Env = fromBackup(h.store.Beside(h.r))
	h.pass(h.upTo(2 * latest))
	h.one().KillIfRunning()
	h.settle()
	h.write()
}

// write starts two slow writers, so that many histories can share the machine.
func (h *history) write() {
	options := writer.Defaults("")
	options.Endpoint, options.Writers, options.Pause = h.r.Endpoint, 2, 30*time.Millisecond
	h.load = h.r.LoadWith(options)
}

func (h *history) stopWriting() {
	ledger := h.load.Stop()
	h.ledgers = append(h.ledgers, ledger)
	s := ledger.Summary()
	h.t.Logf("longest time without a write: %s, from %s", s.LongestGap, time.Now().UTC().Add(s.GapStart-s.Elapsed).Format("15:04:05.000"))
}

// settle lets time pass until there is one master, or one in each shard, and all other pods are in sync with it.
func (h *history) settle() {
	h.until("a release in sync with one master", func() error {
		for _, p := range h.r.Pods() {
			if !p.Running() || h.pods[p].deleted {
				return fmt.Errorf("%s has not started", p.Name)
			}
		}
		if h.sharded() {
			return h.r.Sharded()
		}
		_, err := h.r.Settled()
		return err
	})
}

func (h *history) until(what string, reached func() error) {
	h.t.Helper()
	var err error
	for deadline := time.Now().Add(release.Patience); time.Now().Before(deadline); {
		h.pass(100 * time.Millisecond)
		if err = reached(); err == nil {
			return
		}
	}
	require.NoError(h.t, err, "waited in vain for %s", what)
}

// latest is how late a pod may start.
const latest = 4 * time.Second

// pass lets time pass. Meanwhile containers that ended are started again, and pods that were deleted are replaced.
func (h *history) pass(d time.Duration) {
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		for p, l := range h.pods {
			switch {
			case p.Running():
			case l.removed:
				if l.deleted {
					p.Remove()
				}
			case l.starts.IsZero():
				l.starts = time.Now().Add(time.Duration(h.late.Int64N(int64(latest))))
				if l.deleted {
					p.Remove()
				}
			case time.Now().After(l.starts):
				if l.starts = (time.Time{}); l.deleted {
					l.deleted = false
					p.Create()
				} else {
					p.Start()
				}
			}
		}
	}
}
