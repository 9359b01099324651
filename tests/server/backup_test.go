//go:build server

package server

import (
	"bufio"
	"bytes"
	"crypto/rand"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

const lastBackup = "valkey_backup_last_success_timestamp_seconds"

func TestBackup(t *testing.T) {
	t.Parallel()
	store := release.RunStore(t)
	r := release.New(t, release.Options{Replicas: 1, Password: password, Persistence: "aof"})
	r.OnlyTLS(certstest.New("test"))
	r.Start()
	r.WaitInSync()
	r.Fill("key", 1000, 100)

	verify := []string{"ENTRYPOINT_BACKUP_VERIFY=true", "ENTRYPOINT_DATA_DIR=" + t.TempDir()}
	said, err := r.Backup(store, verify...)
	require.NoError(t, err, said)
	require.Contains(t, said, "copying the data of "+r.Replicas[0].Name)
	require.Contains(t, said, "a server has loaded 1000 keys")
	require.NotEqual(t, "0", r.Master.Metric("valkey_backup_last_verified_timestamp_seconds"))
	good := store.Names()
	require.Len(t, good, 1)
	require.FileExists(t, store.File(good[0], "manifest.json"))
	var last string
	release.Eventually(t, release.Patience, "the time of the backup", func() error {
		if last = r.Master.Metric(lastBackup); last == "0" {
			return errors.New("none has succeeded")
		}
		return nil
	})

	t.Run("with wrong credentials", func(t *testing.T) {
		store.Login("key", "another secret")
		defer store.Login("key", "secret")
		said, err := r.Backup(store)
		require.Error(t, err)
		require.Contains(t, said, "SignatureDoesNotMatch")
	})
	t.Run("in a bucket that loses it", func(t *testing.T) {
		losing := store.Proxy(r, "127.0.0.1", "*.rdb.gz", func(file string) { _ = os.RemoveAll(filepath.Dir(file)) })
		said, err := r.Backup(store, "ENTRYPOINT_BACKUP_KEEP=1", "ENTRYPOINT_BACKUP_ENDPOINT="+losing)
		require.Error(t, err)
		require.Contains(t, said, "NoSuchKey")
	})
	t.Run("without its bucket", func(t *testing.T) {
		said, err := r.Backup(store, "ENTRYPOINT_BACKUP_BUCKET=gone")
		require.Error(t, err)
		require.Contains(t, said, "NoSuchBucket")
	})
	t.Run("in the folder of another release", func(t *testing.T) {
		require.NoError(t, os.WriteFile(store.File("owner-other_hv"), nil, 0o600))
		said, err := r.Backup(store, "ENTRYPOINT_BACKUP_KEEP=1")
		require.NoError(t, os.Remove(store.File("owner-other_hv")))
		require.Error(t, err)
		require.Contains(t, said, "belongs to another release")
	})
	require.Equal(t, good, store.Names(), "the last good backup is as it was")
	require.Equal(t, last, r.Replicas[0].Metric(lastBackup))

	t.Run("of a master alone, after a restart", func(t *testing.T) {
		r.Replicas[0].Delete()
		r.Master.Kill()
		r.Master.Start()
		r.Master.WaitReady()
		require.Equal(t, last, r.Master.Metric(lastBackup))
		said, err := r.Backup(store, "ENTRYPOINT_BACKUP_KEEP=1")
		require.NoError(t, err, said)
		require.Contains(t, said, "copying the data of "+r.Master.Name)
		require.NoFileExists(t, store.File(good[0], "manifest.json"))
		require.Len(t, store.Names(), 1)
	})
}

// A backup that fails its test fails the job, and replaces no other.
func TestBackupFailsItsTest(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long")
	}
	t.Parallel()
	store := release.RunStore(t)
	r := release.Run(t, release.Options{Standalone: true, Configuration: "databases 32"})
	sendAll(t, connectToServer(t, r), "SELECT 20", "SET key value")
	verify := []string{"ENTRYPOINT_BACKUP_VERIFY=true", "ENTRYPOINT_BACKUP_KEEP=1", "ENTRYPOINT_DATA_DIR=" + t.TempDir()}
	load := r.Load()
	said, err := r.Backup(store, verify...)
	require.NoError(t, err, said)
	load.Stop()
	good := r.Master.Metric(lastBackup)

	said, err = r.Backup(store, append(verify, "ENTRYPOINT_CONFIG_FILES=")...) // so the server has 16 databases
	require.Error(t, err)
	require.Contains(t, said, "has failed its test")
	require.Contains(t, said, "more than 16 databases")
	require.Len(t, store.Names(), 2)
	require.Equal(t, good, r.Master.Metric(lastBackup))
}

// A backup waits for pods that restart. With repl-diskless-sync off, the server announces the snapshot's size.
func TestBackupWaitsForPods(t *testing.T) {
	t.Parallel()
	store := release.RunStore(t)
	r := release.Run(t, release.Options{Standalone: true, Persistence: "aof", Configuration: "repl-diskless-sync no"})
	r.Fill("key", 1000, 100)
	r.Master.Kill()
	job := r.BackupJob(store)
	output, err := job.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, job.Start())
	said := ""
	for lines := bufio.NewScanner(output); lines.Scan(); {
		said += lines.Text() + "\n"
		if strings.HasPrefix(lines.Text(), "trying again") && !r.Master.Running() {
			r.Master.Start()
		}
	}
	require.NoError(t, job.Wait(), said)
	require.Len(t, store.Names(), 1)
}

// A release that still copies an outside server has no master of its own, but all data.
func TestBackupOfACopy(t *testing.T) {
	t.Parallel()
	store := release.RunStore(t)
	outside := release.RunOutside(t, release.DefaultEngine(t), password, "")
	outside.Do("SET", "key", "value")
	for _, replicas := range []int{0, 1} {
		r := release.New(t, release.Options{Standalone: replicas == 0, Replicas: replicas, Password: password})
		r.Follow(outside)
		r.Start()
		r.WaitFollowing(outside)
		said, err := r.Backup(store)
		require.NoError(t, err, said)
		require.Equal(t, 1, store.Keys())
	}
}

// fillSlowly adds three parts that don't compress, which a server needs two seconds to send.
func fillSlowly(r *release.Release) {
	value := make([]byte, 2<<20)
	for i := range 24 {
		_, _ = rand.Read(value)
		r.Master.Do("SET", "large:"+strconv.Itoa(i), string(value))
	}
	r.WaitInSync()
	slowly(r, "100000") // microseconds
}

func slowly(r *release.Release, delay string) {
	for _, p := range r.Pods() {
		p.Do("CONFIG", "SET", "rdb-key-save-delay", delay)
	}
}

// With TLS, a server that is killed while it sends a snapshot leaves half an encrypted record.
func TestServerDiesDuringBackup(t *testing.T) {
	t.Parallel()
	store := release.RunStore(t)
	r := release.New(t, release.Options{Standalone: true, Persistence: "aof"})
	r.OnlyTLS(certstest.New("test"))
	r.Start()
	r.Master.WaitReady()
	fillSlowly(r)
	job := r.BackupJob(store)
	var said bytes.Buffer
	job.Stdout, job.Stderr = &said, &said
	store.WaitPart(func() { require.NoError(t, job.Start()) })
	// A job that is slow, as with a slow store, leaves no room for all of the last record.
	require.NoError(t, job.Process.Signal(syscall.SIGSTOP))
	time.Sleep(2 * time.Second)
	r.Master.KillServer()
	require.NoError(t, job.Process.Signal(syscall.SIGCONT))
	require.NoError(t, job.Wait(), said.String())
	require.Contains(t, said.String(), "trying again")
	require.Equal(t, 24, store.Keys())
}

// The store or the job is killed in the middle of an upload. A restore takes the last complete backup, and the
// next backup works.
func TestBackupInterrupted(t *testing.T) {
	t.Parallel()
	store := release.RunStore(t)
	r := release.Run(t, release.Options{Replicas: 1})
	r.Fill("key", 10, 10)
	r.WaitInSync()
	said, err := r.Backup(store)
	require.NoError(t, err, said)

	fillSlowly(r)
	interrupt := func(kill func(job *exec.Cmd)) string {
		job := r.BackupJob(store)
		var said bytes.Buffer
		job.Stdout, job.Stderr = &said, &said
		store.WaitPart(func() { require.NoError(t, job.Start()) })
		kill(job)
		killed := time.Now()
		require.Error(t, job.Wait())
		require.Less(t, time.Since(killed), time.Minute)
		return said.String()
	}

	old := store.Abandon("2026-01-01T000000Z")
	said = interrupt(func(*exec.Cmd) { store.Kill() })
	require.Contains(t, said, "no backup was made, and earlier ones are as they were")
	require.Equal(t, 1, strings.Count(said, "copying the data of"), "another pod can't help:\n%s", said)
	require.NotContains(t, store.Parts(), old, "parts don't pile up while backups fail")
	store.Start()
	interrupt(func(job *exec.Cmd) { _ = job.Process.Kill() })

	other := release.New(t, release.Options{Standalone: true, Env: fromBackup(store)})
	other.Start()
	other.Master.WaitReady()
	require.Equal(t, 10, other.Master.Keys())

	slowly(r, "0")
	said, err = r.Backup(store)
	require.NoError(t, err, said)
}

// fromBackup returns the settings of a release that begins with the latest backup.
func fromBackup(store *release.Store) map[string]string {
	env := store.Env()
	env["RESTORE_FROM"] = "latest"
	return env
}

const debug = "enable-debug-command yes"

func TestRestore(t *testing.T) {
	t.Parallel()
	store := release.RunStore(t)
	old := release.Run(t, release.Options{Replicas: 1, Persistence: "aof", Configuration: debug})
	old.Fill("key", 1000, 100)
	said, err := old.Backup(store)
	require.NoError(t, err, said)
	digest := old.Master.Do("DEBUG", "DIGEST").Str
	for _, p := range old.Pods() {
		p.Kill()
	}

	r := release.New(t, release.Options{Replicas: 2, Persistence: "aof", Moves: true, Env: fromBackup(store), Configuration: debug})
	r.Options.Env["FAILOVER"] = "true"
	r.Start()
	r.WaitSettled()
	for _, p := range r.Pods() {
		require.Equal(t, digest, p.Do("DEBUG", "DIGEST").Str, p.Name)
	}

	t.Run("does not touch newer data", func(t *testing.T) {
		r.Fill("new", 10, 10)
		for _, p := range r.Pods() {
			p.Kill()
		}
		for _, p := range r.Pods() {
			p.Start()
		}
		r.WaitSettled().RequireFilled("new", 10)
	})
}

// A server that can't read a backup costs nothing but time.
func TestRestoreOfANewerEngine(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long")
	}
	t.Parallel()
	store := release.RunStore(t)
	old := release.Run(t, release.Options{})
	old.Fill("key", 10, 10)
	said, err := old.Backup(store)
	require.NoError(t, err, said)

	engines := release.Engines(t)
	r := release.New(t, release.Options{Engine: engines[len(engines)-1], Standalone: true, Persistence: "aof", Env: fromBackup(store)})
	r.Start()
	release.Eventually(t, release.Patience, "the reason", func() error {
		status, err := r.Master.Status()
		if err == nil && !strings.Contains(status.Reason, "can't load it: it is of valkey") {
			err = errors.New(status.Reason)
		}
		return err
	})
	require.NoError(t, r.Master.Live())
	require.Error(t, r.Master.Ready())
}

// lostShards returns a release with three shards whose pods are lost with their data, and the backup of its 1,000 keys.
func lostShards(t *testing.T, persistence string) (*release.Release, *release.Store) {
	t.Helper()
	r := release.Run(t, release.Options{Shards: 3, Password: password, Persistence: persistence})
	store := release.RunStore(t).Beside(r)
	conn := r.Masters[0].Connect()
	for i := range 1000 {
		_, err := conn.Do(t.Context(), "SET", "key:"+strconv.Itoa(i), "value")
		require.NoError(t, err)
	}
	said, err := r.Backup(store)
	require.NoError(t, err, said)
	require.Equal(t, 3, strings.Count(said, "copying the data of"))
	for _, p := range r.Masters {
		p.ForceDelete()
		p.EmptyVolume()
	}
	return r, store
}

// Slots move after the first shards were copied. No key may be missing then, or in two snapshots.
func TestBackupWhileSlotsMove(t *testing.T) {
	t.Parallel()
	for _, engine := range release.Few([]release.Engine{release.DefaultEngine(t)}, release.Engines(t)) {
		t.Run(engine.Name, func(t *testing.T) {
			backUpWhileSlotsMove(t, release.Run(t, release.Options{Engine: engine, Shards: 3, Password: password}))
		})
	}
}

func backUpWhileSlotsMove(t *testing.T, r *release.Release) {
	conn := r.Masters[0].Connect()
	for i := range 1000 {
		_, err := conn.Do(t.Context(), "SET", "key:"+strconv.Itoa(i), "value")
		require.NoError(t, err)
	}
	store, moved := release.RunStore(t), false
	proxy := store.Proxy(r, "10.0.0.1", "1-*.rdb.gz", func(string) {
		if moved {
			return
		}
		moved = true
		for _, p := range r.AddShards(1) {
			p.Create()
		}
		r.WritePeers()
		r.WaitBalanced()
		time.Sleep(4 * time.Second) // until nothing shows that they have moved
	})
	said, err := r.Backup(store, "ENTRYPOINT_BACKUP_ENDPOINT="+proxy)
	require.NoError(t, err, said)
	require.Equal(t, 1000, store.Keys(), said)
}

// keysOf counts the keys of all shards.
func keysOf(r *release.Release) (keys int) {
	for shard := range r.Shards() {
		keys += r.LeaderOf(shard).Keys()
	}
	return keys
}

// All pods of a sharded release are lost with their data.
func TestRestoreOfShards(t *testing.T) {
	t.Parallel()
	r, store := lostShards(t, "")
	r.Options.Env = fromBackup(store)
	r.Start()
	r.WaitSharded()
	require.Equal(t, 1000, keysOf(r))
	conn := r.Masters[0].Connect()
	for i := range 1000 {
		value, err := conn.Do(t.Context(), "GET", "key:"+strconv.Itoa(i))
		require.NoError(t, err)
		require.Equal(t, "value", value.Str)
	}
}
