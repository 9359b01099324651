//go:build server

package server

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// restoreTo starts a release that begins with a point in time; with the zero time, the latest.
func restoreTo(t *testing.T, store *release.Store, engine release.Engine, at time.Time) *release.Pod {
	env := fromBackup(store)
	if !at.IsZero() {
		env["RESTORE_FROM"] = release.ClusterID + "/" + at.Format(time.RFC3339Nano)
	}
	r := release.New(t, release.Options{Engine: engine, Standalone: true, Persistence: "aof", Env: env, Configuration: debug})
	r.Start()
	return r.Master
}

func digest(p *release.Pod) string {
	p.WaitReady()
	return p.Do("DEBUG", "DIGEST").Str
}

func requireRefused(t *testing.T, p *release.Pod, why string) (reason string) {
	t.Helper()
	release.Eventually(t, release.Patience, "a restore that fails with "+why, func() error {
		status, err := p.Status()
		if reason = status.Reason; err == nil && !strings.Contains(reason, why) {
			err = errors.New(status.State + ": " + reason)
		}
		return err
	})
	p.Kill()
	return reason
}

func connectToServer(t *testing.T, r *release.Release) *resp.Conn {
	conn, err := r.Connect(t.Context(), r.Master.Address())
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	return conn
}

func sendAll(t *testing.T, conn *resp.Conn, commands ...string) {
	t.Helper()
	for _, command := range commands {
		_, err := conn.Do(t.Context(), strings.Fields(command)...)
		require.NoError(t, err, command)
	}
}

func archived(t *testing.T, store *release.Store, kind string) []string {
	files, err := filepath.Glob(store.File("archive", kind, "*"))
	require.NoError(t, err)
	return files
}

// Somebody runs FLUSHALL, and the release goes back to just before.
func TestPointInTime(t *testing.T) {
	t.Parallel()
	for _, engine := range release.Few([]release.Engine{release.DefaultEngine(t)}, release.Engines(t)) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			store := release.RunStore(t)
			if !testing.Short() { // deriving the key is slow
				store.Secret("BACKUP_PASSPHRASE", "open sesame")
			}
			r := release.Run(t, release.Options{Engine: engine, Replicas: 1, Password: password, Configuration: debug})
			conn := connectToServer(t, r)
			sendAll(t, conn, "SELECT 3", "SET in-base 1 EX 15") // the stream has no other SELECT
			expired := time.After(15 * time.Second)
			r.WaitInSync()
			archiver := r.Archive(store)
			release.Eventually(t, release.Patience, "a base", func() error { return archiver.HasSaid("took a base") })
			sendAll(t, conn, "MULTI", "SET extended 1 PX 500", "INCR extended", "PEXPIRE extended 3600000", "EXEC", "EXPIRE in-base 3600", "PUBLISH news 1", "WAIT 1 0")
			want := digest(r.Master)
			before := store.WaitArchived()
			sendAll(t, conn, "FLUSHALL")
			restored := restoreTo(t, store, engine, before)
			if !testing.Short() {
				store.WaitArchived()
				<-expired
				require.NotEqual(t, "0", r.Master.Metric("valkey_backup_archived_timestamp_seconds"))
				require.Equal(t, want, digest(restoreTo(t, store, engine, before)))
				require.Equal(t, digest(r.Master), digest(restoreTo(t, store, engine, time.Time{})))
			}
			require.Equal(t, want, digest(restored))
			require.NoError(t, archiver.HasSaid("pod="+r.Replicas[0].Name))
		})
	}
}

// transactions adds 1 to the keys a and b again and again, and notes when each sum was acknowledged.
func transactions(t *testing.T, r *release.Release) (stop func() map[int64]time.Time) {
	ctx, cancel := context.WithCancel(t.Context())
	acknowledged := map[int64]time.Time{}
	var writer sync.WaitGroup
	writer.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
			conn, err := r.Connect(ctx, r.Endpoint())
			if err != nil {
				continue
			}
			for ; err == nil; time.Sleep(5 * time.Millisecond) {
				var reply resp.Value
				for _, command := range []string{"MULTI", "INCR a", "INCR b", "EXEC"} {
					if err == nil {
						reply, err = conn.Do(ctx, strings.Fields(command)...)
					}
				}
				if err == nil {
					acknowledged[reply.Array[0].Int] = time.Now()
				}
			}
			conn.Close()
		}
	})
	return func() map[int64]time.Time {
		cancel()
		writer.Wait()
		return acknowledged
	}
}

// One base is enough for a restart of the archiver, a second archiver, a failover and a handover.
func TestArchiveContinues(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long")
	}
	t.Parallel()
	r := release.New(t, release.Options{Replicas: 2, Failover: "safe", Persistence: "aof", Password: password, Configuration: debug})
	r.OnlyTLS(certstest.New("test"))
	r.Start()
	r.WaitSettled()
	outside := release.RunStore(t)
	store := outside.Beside(r)
	stop := transactions(t, r)
	first := r.Archive(store)
	var times []time.Time
	for _, event := range []func(){
		func() {},
		func() { _ = first.Process.Kill(); r.Archive(store) },
		func() { r.Archive(store) },
		func() { r.Master.Kill(); r.Master.WaitOtherMaster(); r.Master.Start(); r.WaitSettled() },
		func() { r.Leader().Replace(); r.WaitSettled() },
	} {
		event()
		store.WaitArchived()
		times = append(times, store.WaitArchived().Add(-time.Second)) // within a segment
	}
	acknowledged := stop()
	store.WaitArchived()
	t.Log(store.Spans())
	require.Len(t, archived(t, store, "base"), 1)
	engine := release.DefaultEngine(t)
	require.Equal(t, digest(r.Leader()), digest(restoreTo(t, outside, engine, time.Time{})))
	for _, at := range times {
		p := restoreTo(t, outside, engine, at)
		p.WaitReady()
		a, err := strconv.ParseInt(p.Do("GET", "a").Str, 10, 64)
		require.NoError(t, err)
		require.Equal(t, p.Do("GET", "a").Str, p.Do("GET", "b").Str, "half a transaction")
		require.False(t, acknowledged[a-1].After(at), "it has writes from after %s", at)
		next, known := acknowledged[a+1]
		require.False(t, known && next.Before(at.Add(-2*time.Second)), "it lacks writes from before %s", at) // the timeout of INFO
		p.Kill()
	}
}

// Without a replica the archiver follows the master. No write may rely on it, and no shutdown wait for it.
func TestArchiverIsNoReplica(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long")
	}
	t.Parallel()
	for _, engine := range release.Engines(t) {
		t.Run("WAIT of "+engine.Name, func(t *testing.T) {
			t.Parallel()
			store := release.RunStore(t)
			r := release.Run(t, release.Options{Engine: engine, Persistence: "aof", Configuration: debug})
			r.Archive(store)
			store.WaitArchived()
			conn := connectToServer(t, r)
			sendAll(t, conn, "SET key value")
			replicas, err := conn.Do(t.Context(), "WAIT", "1", "1500")
			require.NoError(t, err)
			require.Zero(t, replicas.Int)
			require.Equal(t, "0", r.Master.Metric("valkey_connected_replicas"))

			require.Zero(t, r.Master.Terminate())
			require.NotContains(t, r.Master.Log(), "Lagging replica")
			r.Master.Start()
			want := digest(r.Master)
			store.WaitArchived()
			require.Equal(t, want, digest(restoreTo(t, store, engine, time.Time{})))
		})
	}
	t.Run("min-replicas-to-write", func(t *testing.T) {
		t.Parallel()
		store := release.RunStore(t)
		r := release.Run(t, release.Options{Replicas: 1, Env: map[string]string{"MIN_REPLICAS_TO_WRITE": "1"}})
		r.Archive(store)
		store.WaitArchived()
		r.Replicas[0].Kill()
		refused := func() error {
			if _, err := r.Master.Try("SET", "key", "value"); !resp.IsCode(err, "NOREPLICAS") {
				return errors.Join(errors.New("the write is not refused"), err)
			}
			return nil
		}
		release.Eventually(t, release.Patience, "a master without replicas", refused)
		release.Throughout(t, 6*time.Second, "a master without replicas", refused)
	})
}

// What an archive lacks is an error that names what it has.
func TestArchiveHidesNoGap(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long")
	}
	t.Parallel()
	store, engine, latest := release.RunStore(t), release.DefaultEngine(t), time.Time{}
	r := release.Run(t, release.Options{Standalone: true, Configuration: debug})
	r.Fill("key", 100, 10)
	archiver := r.Archive(store)
	first := store.WaitArchived()
	requireRefused(t, restoreTo(t, store, engine, first.Add(-time.Hour)), "It can restore "+store.Spans()[0].String()[:20])
	requireRefused(t, restoreTo(t, store, engine, first.Add(time.Hour)), "the archive does not have")

	// The bucket is down for more writes than the archiver and the backlog hold.
	store.Kill()
	value := make([]byte, 1<<20)
	write := func() {
		_, _ = rand.Read(value)
		r.Master.Do("SET", "large", string(value))
	}
	release.Eventually(t, release.Patience, "an archiver that lets go", func() error {
		write()
		return archiver.HasSaid("the bucket does not keep up")
	})
	for range 20 {
		write()
	}
	require.Equal(t, "0", r.Master.MustInfo()["connected_slaves"])
	gap := time.Now()
	time.Sleep(4 * time.Second) // so that it is longer than the time between two marks
	store.Start()
	release.Eventually(t, release.Patience, "a second base", func() error {
		if len(archived(t, store, "base")) < 2 {
			return errors.New("there is none")
		}
		return nil
	})
	store.WaitArchived()
	requireRefused(t, restoreTo(t, store, engine, gap), "the archive does not have")
	store.WaitArchived()
	good, want := store.WaitArchived(), digest(r.Master)
	require.Equal(t, want, digest(restoreTo(t, store, engine, latest)))

	// The release loses its data, and goes on.
	r.Master.Kill()
	r.Master.Start()
	r.Master.WaitReady()
	store.WaitArchived()
	requireRefused(t, restoreTo(t, store, engine, latest), "the release had 101 keys")
	require.Equal(t, want, digest(restoreTo(t, store, engine, good)))

	// A segment before the end is damaged.
	store.WaitArchived()
	end := store.WaitArchived()
	archiver.Stop()
	var broken string
	for _, file := range archived(t, store, "stream") {
		if filepath.Base(file) < strconv.FormatInt(end.UnixMilli(), 10) {
			broken = file
		}
	}
	require.NoError(t, os.Truncate(broken, 30))
	requireRefused(t, restoreTo(t, store, engine, end), "damaged")
}
