//go:build bench

package bench

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/tests/e2e/cluster"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

// TestManyShards measures how long a release with many shards takes to form, and what its pods use when
// nobody uses them.
func TestManyShards(t *testing.T) {
	const (
		idle    = 20 * time.Second
		podNeed = 64 << 10 // KiB of memory for each pod
	)
	for _, shards := range []int{3, 12, 24, 48} {
		t.Run(strconv.Itoa(shards), func(t *testing.T) {
			if available := memoryAvailable(t); available < 2*shards*podNeed {
				t.Skipf("only %d MiB of memory are available", available>>10)
			}
			r := release.New(t, release.Options{Shards: shards, Replicas: 1, Password: "secret", ProbeEvery: time.Second})
			began := time.Now()
			r.Start()
			release.Eventually(t, 15*time.Minute, "a whole cluster", r.Sharded)
			formed := time.Since(began)
			time.Sleep(idle / 2) // the last changes spread
			entrypoints, servers := used(t, r)
			time.Sleep(idle)
			entrypointsAfter, serversAfter := used(t, r)
			percent := func(d time.Duration) float64 { return 100 * d.Seconds() / idle.Seconds() / float64(len(r.Pods())) }
			topic := fmt.Sprintf("%d shards with one replica each", shards)
			record(
				Figure{Topic: topic, What: "from the start of all pods to a whole cluster", Value: formed.Seconds(), Unit: "s", Runs: 1},
				// Unlike the time to form, it hardly depends on what else the machine does.
				Figure{Topic: topic, What: "CPU time of a pod until 10 s later", Value: (entrypoints + servers).Seconds() / float64(len(r.Pods())), Unit: "s", Runs: 1},
				Figure{Topic: topic, What: "CPU of a pod's entrypoint when idle", Value: percent(entrypointsAfter - entrypoints), Unit: "% of a core", Runs: 1},
				Figure{Topic: topic, What: "CPU of a pod's server when idle", Value: percent(serversAfter - servers), Unit: "% of a core", Runs: 1},
			)
		})
	}
}

// TestIdleShards compares what a pod uses when idle, server included, with and without shards.
func TestIdleShards(t *testing.T) {
	const idle = 30 * time.Second
	plain := release.New(t, release.Options{Replicas: 2, Password: "secret", Failover: "safe"})
	plain.Start()
	plain.WaitSettled()
	sharded := release.Run(t, release.Options{Shards: 3, Replicas: 1, Password: "secret"})
	time.Sleep(idle / 3) // the last changes spread
	perPod := func(r *release.Release) float64 {
		entrypoints, servers := used(t, r)
		return 100 * (entrypoints + servers).Seconds() / idle.Seconds() / float64(len(r.Pods()))
	}
	plainBefore, shardedBefore := perPod(plain), perPod(sharded)
	time.Sleep(idle)
	without, with := perPod(plain)-plainBefore, perPod(sharded)-shardedBefore
	const topic = "CPU of a pod when idle"
	record(
		Figure{Topic: topic, What: "one master with two replicas", Value: without, Unit: "% of a core", Runs: 1},
		Figure{Topic: topic, What: "3 shards with one replica each", Value: with, Unit: "% of a core", Runs: 1},
		Figure{Topic: topic, What: "with shards compared with without", Value: with / without, Unit: "x", Goal: "<= 2", Runs: 1},
	)
}

// TestShardsThroughput compares applications that know nothing of shards with those that do.
func TestShardsThroughput(t *testing.T) {
	const password = "secret"
	r := release.Run(t, release.Options{Shards: 3, Password: password})
	for pipeline, count := range map[string]string{"1": "30000", "16": "200000"} {
		t.Run("pipeline "+pipeline, func(t *testing.T) {
			measured := map[string][]run{}
			for range proxyRounds {
				for name, args := range map[string][]string{"endpoint": {"-p", release.ProxyPort}, "cluster": {"-p", release.Port, "--cluster"}} {
					all := make([]map[string]run, len(r.Masters))
					var done sync.WaitGroup
					for i, p := range r.Masters {
						done.Go(func() {
							assert.NoError(t, r.AsClient(func() error {
								all[i] = generate(t, append(args, "-h", p.IP, "-a", password, "-c", "18", "-P", pipeline, "-n", count, "-t", "set,get")...)
								return nil
							}))
						})
					}
					done.Wait()
					for _, test := range []string{"SET", "GET"} {
						var sum run
						for _, runs := range all {
							sum.rate += runs[test].rate
						}
						measured[test+name] = append(measured[test+name], sum)
					}
				}
			}
			rate := func(r run) float64 { return r.rate }
			for _, test := range []string{"SET", "GET"} {
				what := fmt.Sprintf("%s, 54 clients, pipeline %s: ", test, pipeline)
				record(
					Figure{Topic: "3 shards", What: what + "through the endpoints", Value: middle(measured[test+"endpoint"], rate), Unit: "1/s", Runs: proxyRounds},
					Figure{Topic: "3 shards", What: what + "endpoints / clients of the cluster", Value: ratio(measured[test+"endpoint"], measured[test+"cluster"], rate), Unit: "x", Goal: ">= 0.7", Runs: proxyRounds},
				)
			}
		})
	}
}

// waysToShards are how clients reach a release with shards.
func waysToShards(r *cluster.Release, clients func(node string) writer.Options) []way {
	return []way{{cluster.WriteEndpoint, clients}, {"clients of the cluster", func(node string) writer.Options { return r.Direct(clients(node)) }}}
}

// TestShardHandsOver measures a planned stop of one master at a time, without Kubernetes, which needs most of a small
// machine while it replaces pods.
func TestShardHandsOver(t *testing.T) {
	const runs = 9
	r := release.Run(t, release.Options{Shards: 3, Replicas: 1, Password: "secret", Persistence: "aof", ReplicaVolumes: true})
	gaps := map[string][]time.Duration{}
	for n := range runs {
		loads := map[string]*writer.Load{cluster.WriteEndpoint: r.LoadWith(r.Clients()), "clients of the cluster": r.LoadWith(r.Direct(r.Clients()))}
		for _, load := range loads {
			r.WaitAcknowledged(load, writesAround)
		}
		master := r.LeaderOf(n % 3)
		master.Terminate()
		for name, load := range loads {
			r.WaitAcknowledged(load, writesAround)
			_, gap := cluster.Gap(load.Stop(), time.Second/2) // without the first connections
			gaps[name] = append(gaps[name], gap)
		}
		master.Remove()
		master.Create()
		r.WaitSharded()
	}
	for name, all := range gaps {
		spread("3 shards, a master stops, "+name, "longest gap without an acknowledged write", "<= 0.1", time.Second, all)
	}
}

// TestShardsDisturbed measures what clients of three shards notice of planned stops, and of faults that happen to one
// master.
func TestShardsDisturbed(t *testing.T) {
	cluster.StepBack(t)
	r := cluster.New(t, "disturbed", cluster.Helm3, cluster.Newest(t, "valkey"))
	r.Install(values{"architecture": "cluster"})
	revision := 0
	for _, f := range []fault{
		{"rolling restart", "<= 0.1", 3, func(r *cluster.Release, _ string) { r.Restart() }},
		{"helm upgrade", "<= 0.1", 3, func(r *cluster.Release, _ string) {
			revision++
			r.Upgrade(cluster.Merge(r.Values, values{"podAnnotations": values{"example.com/revision": strconv.Itoa(revision)}}))
		}},
	} {
		disturb(r, f, r.Clients)
	}
	for _, f := range []fault{
		{"server killed -9", "<= 0.2", 7, (*cluster.Release).KillServer},
		{"pod force-deleted", "<= 3", 3, deletedByForce},
		{"master's node cut off", "<= 5", 2, func(r *cluster.Release, _ string) {
			node := nodeWithMaster(r)
			cluster.Cut(r.TB, node)
			time.Sleep(15 * time.Second)
			cluster.Heal(r.TB, node)
		}},
	} {
		disturb(r, f, r.Confirmed)
	}
}

// disturb has something happen to a release with shards as often as it says, and records what clients of the shard
// that suffered most noticed.
func disturb(r *cluster.Release, f fault, clients func(node string) writer.Options) {
	r.TB.Helper()
	ways := waysToShards(r, clients)
	var each []way // each way, to each shard
	for _, w := range ways {
		for shard := range 3 {
			each = append(each, way{w.name, func(node string) writer.Options { return writesTo(shard, w.clients(node)) }})
		}
	}
	outcomes := make([]outcome, len(each))
	for range f.runs {
		f.happen(r, r.MasterOf(0), each, outcomes)
	}
	for i, w := range ways {
		slowest := outcomes[3*i]
		for _, o := range outcomes[3*i+1 : 3*i+3] {
			slowest.kept.sum(o.kept)
			for run, gap := range o.gaps {
				slowest.gaps[run] = max(slowest.gaps[run], gap)
			}
		}
		slowest.record("3 shards, "+f.name+", "+w.name, f.goal)
	}
}

// writesTo is one writer that needs only one of three shards, so that no other can stop it. Three of them write as
// much as the usual four.
func writesTo(shard int, options writer.Options) writer.Options {
	for i := 0; ; i++ {
		if tag := strconv.Itoa(i); slot.Of([]byte(tag))*3/slot.Count == shard {
			options.Writers, options.Pause, options.Prefix = 1, options.Pause*3/4, "{"+tag+"}:"+options.Prefix
			return options
		}
	}
}

// nodeWithMaster returns one that the clients are not on.
func nodeWithMaster(r *cluster.Release) string {
	r.TB.Helper()
	for shard := range 3 {
		pod, err := r.Pod(r.MasterOf(shard))
		require.NoError(r.TB, err)
		if pod.Spec.NodeName != clientNode {
			return pod.Spec.NodeName
		}
	}
	require.FailNow(r.TB, "all masters are on "+clientNode)
	return ""
}

// TestShardsComeAndGo measures what clients notice while 1 GB moves to new shards, and back.
func TestShardsComeAndGo(t *testing.T) {
	cluster.StepBack(t)
	r := cluster.New(t, "reshard", cluster.Helm4, cluster.Newest(t, "valkey"))
	sized := func(shards int) values {
		return values{"architecture": "cluster", "cluster": values{"shards": shards}, "persistence": values{"size": "4Gi"}}
	}
	r.Install(sized(3))
	r.Fill("filled", 10_000, 100_000)
	ways := waysToShards(r, r.Clients)
	for _, change := range []struct {
		what string
		do   func()
	}{
		{"3 to 5 shards", func() {
			r.Upgrade(sized(5))
			r.WaitShare(3)
			r.WaitShare(4)
		}},
		{"5 to 3 shards", func() { r.Upgrade(sized(3)) }},
	} {
		var took time.Duration
		loads, begins := underLoad(r, ways, func() {
			began := time.Now()
			change.do()
			took = time.Since(began)
		})
		topic := "1 GB, " + change.what
		record(Figure{Topic: topic, What: "time", Value: took.Seconds(), Unit: "s", Runs: 1})
		for i, load := range loads {
			ledger := load.Stop()
			at, gap := cluster.Gap(ledger, begins[i])
			var kept losses
			kept.add(r, ledger)
			record(
				Figure{Topic: topic, What: ways[i].name + ": longest gap without an acknowledged write", Value: ms(gap), Unit: "ms", Goal: "<= 250", Runs: 1},
				Figure{Topic: topic, What: ways[i].name + ": lost", Value: float64(kept.lost), Unit: "writes", Goal: "0", Runs: 1},
				Figure{Topic: topic, What: ways[i].name + ": failed", Value: float64(load.Failures()), Unit: "commands", Goal: "0", Runs: 1},
			)
			t.Logf("%s, %s: longest gap after %s, errors %v", change.what, ways[i].name, at.Round(time.Millisecond), ledger.Said)
		}
		found, err := r.CountFilled(r.Endpoint(cluster.Master), "filled", 10_000)
		require.NoError(t, err)
		require.Equal(t, 10_000, found)
	}
}

// TestGrowth takes 1 GB from one master with two replicas to three shards of two pods, while clients write.
func TestGrowth(t *testing.T) {
	cluster.StepBack(t)
	r := cluster.New(t, "growth", cluster.Helm4, cluster.Newest(t, "valkey"))
	step := func(architecture string, grow bool) values {
		return values{"architecture": architecture, "cluster": values{"grow": grow}, "persistence": values{"size": "4Gi"}}
	}
	r.Install(step("replication", false))
	r.Fill("filled", 10_000, 100_000)
	const topic = "1 GB, one master to 3 shards"
	timed := func(what string, do func()) {
		began := time.Now()
		do()
		record(Figure{Topic: topic, What: what, Value: time.Since(began).Seconds(), Unit: "s", Runs: 1})
	}
	loads, begins := underLoad(r, waysToShards(r, r.Clients)[:1], func() {
		timed("time of the first upgrade", func() { r.Upgrade(step("replication", true)) })
		timed("time of the second upgrade, until the keys are spread", func() {
			r.Upgrade(step("cluster", true))
			r.WaitShare(1)
			r.WaitShare(2)
		})
	})
	ledger := loads[0].Stop()
	at, gap := cluster.Gap(ledger, begins[0])
	var kept losses
	kept.add(r, ledger)
	record(
		Figure{Topic: topic, What: "longest gap without an acknowledged write", Value: ms(gap), Unit: "ms", Goal: "<= 250", Runs: 1},
		Figure{Topic: topic, What: "lost", Value: float64(kept.lost), Unit: "writes", Goal: "0", Runs: 1},
		Figure{Topic: topic, What: "failed", Value: float64(loads[0].Failures()), Unit: "commands", Goal: "0", Runs: 1},
	)
	t.Logf("longest gap after %s, errors %v", at.Round(time.Millisecond), ledger.Said)
	found, err := r.CountFilled(r.Endpoint(cluster.Master), "filled", 10_000)
	require.NoError(t, err)
	require.Equal(t, 10_000, found)
}

// used is the time for which all pods' processes have used a CPU.
func used(t *testing.T, r *release.Release) (entrypoints, servers time.Duration) {
	t.Helper()
	for _, p := range r.Pods() {
		entrypoints += processorTime(t, p.EntrypointPID())
		servers += processorTime(t, p.ServerPID())
	}
	return entrypoints, servers
}

// memoryAvailable is in KiB.
func memoryAvailable(t *testing.T) int {
	t.Helper()
	content, err := os.ReadFile("/proc/meminfo")
	require.NoError(t, err)
	_, rest, _ := strings.Cut(string(content), "MemAvailable:")
	n, err := strconv.Atoi(strings.Fields(rest)[0])
	require.NoError(t, err)
	return n
}
