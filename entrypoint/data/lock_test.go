//go:build linux

package data

import (
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/process"
)

// The lock lasts until the server has ended, too, whatever became of the process that took it.
func TestLock(t *testing.T) {
	dir := t.TempDir()
	lock, err := Lock(dir, "hv-master-0 10.0.0.1")
	require.NoError(t, err)
	children := process.Children{Inherited: lock}
	server, err := children.Start("/bin/sleep", io.Discard, "60")
	require.NoError(t, err)
	for range 2 {
		_, err = Lock(dir, "another")
		require.ErrorIs(t, err, ErrInUse)
		require.ErrorContains(t, err, "hv-master-0 10.0.0.1")
		_ = lock.Close()
	}
	server.Signal(syscall.SIGKILL)
	<-server.Done()
	lock, err = Lock(dir, "a")
	require.NoError(t, err)
	defer lock.Close()
	_, err = Lock(dir, "another")
	require.EqualError(t, err, ErrInUse.Error()+": a")
	// Somebody who knows better deletes the file.
	require.NoError(t, os.Remove(filepath.Join(dir, LockFile)))
	again, err := Lock(dir, "b")
	require.NoError(t, err)
	require.NoError(t, again.Close())
}

func TestLockIsNotSupported(t *testing.T) {
	_, err := Lock("/proc", "a")
	require.Error(t, err)
	require.NotErrorIs(t, err, ErrInUse)
}

// What another server wrote last is copied, once.
func TestTakeOver(t *testing.T) {
	volume := t.TempDir()
	dir := filepath.Join(volume, "valkey")
	require.NoError(t, os.Mkdir(dir, 0o700))
	from, err := TakeOver(volume, dir)
	require.NoError(t, err)
	require.Empty(t, from)

	write := func(at time.Time, path ...string) string {
		name := filepath.Join(append([]string{volume}, path...)...)
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte(name), 0o600))
		require.NoError(t, os.Chtimes(name, at, at))
		return name
	}
	now := time.Now()
	write(now.Add(-time.Hour), "dump.rdb")
	log := write(now, "appendonlydir", "appendonly.aof.1.incr.aof")
	write(now.Add(-2*time.Hour), "appendonlydir", "appendonly.aof.manifest")
	from, err = TakeOver(volume, dir)
	require.NoError(t, err)
	require.Equal(t, filepath.Dir(log), from)
	copied, err := os.ReadFile(filepath.Join(dir, "appendonlydir", filepath.Base(log)))
	require.NoError(t, err)
	require.Equal(t, log, string(copied))
	require.NoFileExists(t, filepath.Join(dir, "dump.rdb"))

	write(now.Add(time.Hour), "dump.rdb")
	from, err = TakeOver(volume, dir)
	require.NoError(t, err)
	require.Empty(t, from, "the release has data of its own")
}
