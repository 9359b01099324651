//go:build bench

package bench

import (
	"context"
	"encoding/hex"
	"math/rand/v2"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// TestArchive measures an archive of 1 GB: what it costs, and what is lost when the release and the archiver are killed.
func TestArchive(t *testing.T) {
	const keys, size, rounds = 100_000, 10_000, 5
	topic := "archive of 1 GB"
	store := release.RunStore(t)
	store.Secret("BACKUP_PASSPHRASE", "open sesame")
	r := release.Run(t, release.Options{Replicas: 1, Configuration: "repl-backlog-size 100mb"})
	conn, err := r.Connect(t.Context(), r.Master.Address())
	require.NoError(t, err)
	value := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(value) // never fails
	for i := range keys {
		_, err := conn.Do(t.Context(), "SET", "large:"+strconv.Itoa(i), string(value))
		require.NoError(t, err)
	}
	r.WaitInSync()
	archiver := r.Archive(store)
	release.Eventually(t, 10*time.Minute, "a base", func() error {
		time.Sleep(time.Second)
		return archiver.HasSaid("took a base")
	})

	// As many writes as the master takes, in turns with and without the archiver.
	rate := func() run {
		return generate(t, "-h", r.Master.IP, "-p", release.Port, "-c", "50", "-n", "100000", "-t", "set", "-d", "100")["SET"]
	}
	var with, without []run
	for range rounds {
		store.WaitArchived()
		with = append(with, rate())
		archiver.Stop()
		without = append(without, rate())
		archiver = r.Archive(store)
	}
	store.WaitArchived()
	record(Figure{Topic: topic, What: "most writes a second, compared with those without", Value: ratio(with, without, func(r run) float64 { return r.rate }), Goal: ">= 0.95", Runs: rounds})
	t.Log("with", with, "without", without)

	const steady = 30 * time.Second
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var writes atomic.Int64
	go thousandASecond(ctx, r, &writes)
	processes := map[string]int{"master": r.Master.ServerPID(), "replica": r.Replicas[0].ServerPID(), "archiver": archiver.Process.Pid}
	before := map[string]time.Duration{}
	for name, pid := range processes {
		before[name] = processorTime(t, pid)
	}
	var behind time.Duration
	for began := time.Now(); time.Since(began) < steady; time.Sleep(250 * time.Millisecond) {
		spans := store.Spans()
		behind = max(behind, time.Since(spans[len(spans)-1].To))
	}
	for name, pid := range processes {
		record(Figure{Topic: topic, What: "processor time of the " + name + " in 30 s", Value: (processorTime(t, pid) - before[name]).Seconds(), Unit: "s", Runs: 1})
	}
	record(
		Figure{Topic: topic, What: "writes a second meanwhile", Value: float64(writes.Load()) / steady.Seconds(), Runs: 1},
		Figure{Topic: topic, What: "greatest age of the archive's end", Value: behind.Seconds(), Unit: "s", Goal: "<= 10", Runs: 1},
		Figure{Topic: topic, What: "memory of the archiver", Value: resident(t, archiver.Process.Pid, "VmHWM"), Unit: "MiB", Runs: 1},
	)
	burnt := time.Now()
	require.NoError(t, archiver.Process.Kill())
	for _, p := range r.Pods() {
		p.Kill()
	}
	stop()

	env := store.Env()
	env["RESTORE_FROM"] = "latest"
	began := time.Now()
	restored := release.New(t, release.Options{Standalone: true, Env: env})
	restored.Start()
	release.Eventually(t, 10*time.Minute, "the restored release", restored.Master.Ready)
	took := time.Since(began)
	last, err := strconv.ParseInt(restored.Master.Do("GET", "time").Str, 10, 64)
	require.NoError(t, err)
	require.Greater(t, restored.Master.Keys(), keys)
	record(
		Figure{Topic: topic, What: "writes lost when all is killed", Value: burnt.Sub(time.UnixMilli(last)).Seconds(), Unit: "s", Goal: "<= 10", Runs: 1},
		Figure{Topic: topic, What: "restore, with a million writes to replay", Value: took.Seconds(), Unit: "s", Runs: 1},
	)
}

// thousandASecond writes 100 bytes and the time, once for each millisecond.
func thousandASecond(ctx context.Context, r *release.Release, writes *atomic.Int64) {
	conn, err := r.Connect(ctx, r.Master.Address())
	random, value := rand.NewChaCha8([32]byte{1}), make([]byte, 50)
	for began := time.Now(); err == nil; {
		time.Sleep(time.Until(began.Add(time.Duration(writes.Add(1)) * time.Millisecond)))
		_, _ = random.Read(value) // never fails
		_, err = conn.Do(ctx, "MSET", "small:"+strconv.Itoa(rand.N(100_000)), hex.EncodeToString(value), "time", strconv.FormatInt(time.Now().UnixMilli(), 10))
	}
}
