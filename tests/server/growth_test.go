//go:build server

package server

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

// A release with one master becomes one with shards, while clients write.
func TestGrowth(t *testing.T) {
	t.Parallel()
	for _, engine := range release.Few([]release.Engine{release.DefaultEngine(t)}, release.Engines(t)) {
		t.Run(engine.Name, func(t *testing.T) { growsIntoShards(t, engine) })
	}
	if !testing.Short() {
		t.Run("cancelled", growthIsCancelled)
		t.Run("the only old pod fails", growthOfASinglePod)
		t.Run("too early", growthComesTooEarly)
		t.Run("rolled back too late", growthIsRolledBackTooLate)
		t.Run("back to one server", backToOneServer)
	}
}

func growing(t *testing.T, engine release.Engine) *release.Release {
	t.Helper()
	return release.Run(t, release.Options{Engine: engine, Replicas: 2, Failover: "safe", Persistence: "aof", Password: password, ProbeEvery: time.Second, Env: map[string]string{"GRACE_PERIOD": "50s"}})
}

func prepared(r *release.Release) *release.Growth {
	r.TB.Helper()
	g := r.Prepare()
	for _, p := range g.New {
		p.Create()
	}
	for _, p := range g.New {
		p.WaitReady()
	}
	return g
}

func growsIntoShards(t *testing.T, engine release.Engine) {
	r := growing(t, engine)
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 100)
	g := prepared(r)
	require.Equal(t, g.Old[0], r.Leader())
	g.Switch()
	time.Sleep(time.Second) // the Service leads to the new pods, and these to the old master
	options := r.Clients()
	options.Prefix += ":new"
	next := r.LoadWith(options)
	r.WaitAcknowledged(next, 20)
	g.Stop(g.Old)
	r.WaitBalanced()
	r.WaitAcknowledged(load, 100)
	for _, ledger := range []*writer.Ledger{load.Stop(), next.Stop()} {
		require.Empty(t, ledger.Errors, "what clients were told: %v", ledger.Said)
		require.Zero(t, r.RequireKept(ledger).Lost)
	}
	requireNoFalseAlarm(t, r)
}

// What does not fit is not copied, and the old pods go on as before.
func growthIsCancelled(t *testing.T) {
	r := growing(t, release.DefaultEngine(t))
	r.Master.Do("EVAL", "redis.call('SELECT', 1) for i = 1, 200 do redis.call('SET', i, 1) end", "0")
	load := r.LoadWith(r.Clients())
	g := r.Prepare()
	for _, p := range g.New {
		p.Create()
	}
	waitReasonOf(t, g.New[0], "it has 200 keys in database 1")
	r.Master.Do("FLUSHALL", "SYNC")
	load.Stop()
	load = r.LoadWith(r.Clients())
	g.New[0].WaitReady()
	r.Master.Do("EVAL", "redis.call('SELECT', 1) redis.call('SET', 1, 1)", "0")
	waitReasonOf(t, g.New[0], "the copy is wrong")
	g.Cancel()
	r.WaitAcknowledged(load, 100)
	ledger := load.Stop()
	r.WaitSettled()
	requireUnnoticed(t, r, ledger)
}

// The first shard takes over for a moment, hands back, and has to follow the same address again.
func growthOfASinglePod(t *testing.T) {
	r := release.Run(t, release.Options{Failover: "safe", Persistence: "aof", ProbeEvery: time.Second, Env: map[string]string{"GRACE_PERIOD": "50s"}})
	g := prepared(r)
	r.Isolate(release.Drop, r.Master)
	r.Master.WaitState("fenced")
	g.New[0].WaitState("master")
	r.Heal()
	r.Master.WaitState("master")
	for _, p := range g.New[:2] {
		p.WaitState("replica")
	}
}

// The old pods are removed before any new one has started, as Argo CD may do. The shards must not begin without the data.
func growthComesTooEarly(t *testing.T) {
	r := growing(t, release.DefaultEngine(t))
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 100)
	ledger := load.Stop()
	g := r.Prepare()
	g.Switch()
	g.Stop(g.Old)
	for _, p := range g.New {
		p.Create()
	}
	waitReasonOf(t, g.New[0], "the old pods have not handed over")
	g.SwitchBack()
	r.Start()
	finishGrowth(g)
	requireAllKept(t, r, ledger)
}

func finishGrowth(g *release.Growth) {
	g.TB.Helper()
	for _, p := range g.New {
		p.WaitReady()
	}
	g.Switch()
	g.Stop(g.Old)
	g.WaitBalanced()
}

// The old master comes back with its volume, after the slots have moved.
func growthIsRolledBackTooLate(t *testing.T) {
	r := growing(t, release.DefaultEngine(t))
	g := prepared(r)
	finishGrowth(g)
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 100)
	ledger := load.Stop()
	g.SwitchBack()
	r.Start()
	waitReasonOf(t, g.New[0], "If the release has grown already")
	time.Sleep(5 * time.Second)
	for _, p := range g.Old {
		p.WaitState("waiting")
	}
	g.Switch()
	for _, p := range g.Old {
		p.ForceDelete()
	}
	r.WaitBalanced()
	requireAllKept(t, r, ledger)
}

// The shards shrink to one, and a release without shards copies that.
func backToOneServer(t *testing.T) {
	old := release.Run(t, sharded(1))
	options := old.Clients()
	options.Wait = 0
	load := old.LoadWith(options)
	_, err := old.Shrink(1)
	require.NoError(t, err)
	old.RemoveShards(2)
	r := old.Beside(release.Options{Standalone: true, Persistence: "aof"})
	r.FollowAddress(old.Shard(0)[1].Address(), password) // the Service leads to any pod
	r.Start()
	r.Master.WaitReady()
	old.WaitAcknowledged(load, 200)
	_, err = r.Master.Promote()
	require.NoError(t, err)
	time.Sleep(3 * time.Second) // the old release must go on refusing writes
	requireAllKept(t, r, load.Stop())
}

var growths = flag.Int("growths", 0, "how many releases TestGrowthIsDisturbed takes to shards, instead of 2")

// A pod is killed or cut off, or the second upgrade stops halfway, at any moment.
func TestGrowthIsDisturbed(t *testing.T) {
	if testing.Short() {
		t.Skip("a long run has it")
	}
	for range cmp.Or(*growths, 2) {
		seed := rand.Uint64()
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			disturbGrowth(t, rand.New(rand.NewPCG(seed, 0)))
		})
	}
}

func disturbGrowth(t *testing.T, rng *rand.Rand) {
	r := growing(t, release.DefaultEngine(t))
	options := r.Clients()
	options.Writers, options.Wait, options.Pause = 2, 100*time.Millisecond, 30*time.Millisecond
	load := r.LoadWith(options)
	g := r.Prepare()
	all := slices.Concat(g.Old, g.New)
	target := all[max(0, rng.IntN(8)-3)] // the master in half of all runs, or another pod that has the data
	fault, moment := rng.IntN(3), rng.IntN(4)
	removed := false // the old pods are not replaced any more
	at := func(now int) {
		if now != moment {
			return
		}
		delay := time.Duration(rng.IntN(5000)) * time.Millisecond
		t.Logf("fault %d of %s, %s after step %d", fault, target.Name, delay, moment)
		switch time.Sleep(delay); {
		case !target.Running():
		case fault == 0:
			target.Kill()
			if target.Remove(); !removed || slices.Contains(g.New, target) {
				target.Create()
			}
		case fault == 1:
			r.Isolate(release.Drop, target)
			time.Sleep(4 * time.Second)
			r.Heal()
		default:
			time.Sleep(5 * time.Second) // Helm was interrupted, and is run again
		}
	}
	for _, p := range g.New {
		p.Create()
	}
	at(0)
	for _, p := range all {
		p.WaitReady()
	}
	g.Switch()
	at(1)
	first := g.Old[:1] // Helm deletes one StatefulSet after the other
	if rng.IntN(2) == 0 {
		first = g.Old[1:]
	}
	g.BeginStop(first)
	removed = slices.Contains(first, target)
	at(2)
	g.BeginStop(g.Old)
	removed = true
	at(3)
	g.Stop(g.Old)
	r.WaitBalanced()
	r.WaitReplicated(load, 20)
	r.RequireKept(load.Stop())
}

func TestCheckShards(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Replicas: 1, Password: password})
	r.Master.Do("SET", "bull:mail:id", "1")
	r.Master.Do("EVAL", "redis.call('SELECT', 3) redis.call('SET', 'a', 1)", "0")
	conn, err := r.Connect(t.Context(), r.Master.Address())
	require.NoError(t, err)
	done := make(chan struct{})
	defer close(done)
	go func() {
		for {
			for _, command := range []string{
				"MSET a 1 b 2", "SUNION {s}1 {s}2", "MULTI", "INCR {s}3", "INCR {s}4", "EXEC", "EVAL return(redis.call('GET','{s}3')) 1 {s}4", // these are fine
				"SINTER s1 s2", "MULTI", "INCR a", "INCR b", "EXEC", "EVAL return(redis.call('GET','hidden')) 0",
			} {
				_, _ = conn.Do(context.Background(), strings.Fields(command)...) // the findings show that they ran
			}
			select {
			case <-done:
				return
			case <-time.After(50 * time.Millisecond):
			}
		}
	}()
	said, err := r.Replicas[0].Exec("check-shards", "--watch", "2s")
	require.ErrorContains(t, err, "these would fail with shards")
	var problems []string
	for _, match := range regexp.MustCompile(`× (.*)`).FindAllStringSubmatch(said, -1) {
		problems = append(problems, match[1])
	}
	require.ElementsMatch(t, []string{
		"keys in database 3", "keys of Bull or BullMQ without a tag", "SINTER with keys of several slots", "transactions with keys of several slots",
		"EVAL with keys that it does not declare",
	}, problems, said)
	require.Contains(t, said, `such as: ["a" "b"]`)
	require.Contains(t, said, `such as: ["hidden"]`)
}
