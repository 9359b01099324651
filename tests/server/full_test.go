//go:build server

package server

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// small is a release whose volumes are small. Its first pod is master whenever it can be.
func small(t *testing.T, change func(*release.Options)) *release.Release {
	t.Helper()
	options := release.Options{Moves: true, Replicas: 2, Persistence: "aof"}
	options.Env = map[string]string{"FAILOVER": "true", "FAILBACK": "auto", "FAILBACK_AFTER": "2s"}
	change(&options)
	r := release.New(t, options)
	r.LimitVolumes()
	r.Start()
	waitHome(t, r)
	return r
}

func waitHome(t *testing.T, r *release.Release) {
	t.Helper()
	release.Eventually(t, release.Patience, "the first pod as master", func() error {
		if leader := r.WaitSettled(); leader != r.Master {
			return errors.New(leader.Name)
		}
		return nil
	})
}

// noise is a value that can't be compressed.
func noise(size int) string {
	value := make([]byte, size)
	_, _ = rand.Read(value) // never fails
	return string(value)
}

// overwrite writes the same few keys until the master's append-only file fills its disk.
func overwrite(t *testing.T, r *release.Release) {
	t.Helper()
	n := 0
	release.Eventually(t, release.Patience, "a full disk", func() error {
		conn, err := r.Connect(t.Context(), r.Replicas[0].Endpoint())
		if err != nil {
			return err
		}
		defer conn.Close()
		for err == nil && !strings.Contains(r.Master.Log(), "hort write") {
			n++
			_, err = conn.Do(t.Context(), "SET", "big:"+strconv.Itoa(n%5), noise(200_000))
		}
		if !strings.Contains(r.Master.Log(), "hort write") {
			return fmt.Errorf("after %d writes: %w", n, err)
		}
		return nil
	})
}

// The master's disk is full, and two healthy replicas have everything: one of them takes over. The old master deletes the
// files that fill its disk, and only then becomes master again.
func TestMasterWithAFullDisk(t *testing.T) {
	t.Parallel()
	all := release.Engines(t)
	for i, mode := range []struct {
		name   string
		change func(o *release.Options)
	}{
		{"failover", func(*release.Options) {}},
		{"without failover", func(o *release.Options) { o.Env["FAILOVER"] = "false" }},
		{"one replica", func(o *release.Options) { o.Replicas = 1 }},
		{"the replicas' disks are full, too", func(o *release.Options) { o.ReplicaVolumes = true }},
		{"each write is on disk", func(o *release.Options) { o.Configuration = "appendfsync always" }},
	} {
		t.Run(mode.name, func(t *testing.T) {
			t.Parallel()
			masterWithAFullDisk(t, small(t, func(o *release.Options) { o.Engine = all[i%len(all)]; mode.change(o) }))
		})
	}
}

func masterWithAFullDisk(t *testing.T, r *release.Release) {
	overwrite(t, r)
	began := time.Now()
	release.Eventually(t, release.Patience, "writes", func() error {
		conn, err := r.Connect(t.Context(), r.Replicas[0].Endpoint())
		if err != nil {
			return err
		}
		defer conn.Close()
		_, err = conn.Do(t.Context(), "SET", "a", "1")
		return err
	})
	t.Log("no writes for", time.Since(began).Round(time.Millisecond))
	waitHome(t, r)
	i := r.Master.MustInfo()
	require.Equal(t, []string{"1", "ok"}, []string{i["aof_enabled"], i["aof_last_write_status"]})
	if r.Options.Configuration == "" { // otherwise its server gives up by itself
		require.Equal(t, "0", r.Master.Metric("valkey_restarts_total"))
	}
	r.Master.Kill()
	r.Master.Start()
	r.WaitSettled()
	for _, p := range r.Pods() {
		require.Equal(t, 6, p.Keys(), p.Name)
	}
}

// The master's disk gets full while there is no replica. Such a master refuses replicas, too, but no other pod could take
// over without its data.
func TestNoReplicaOfAFullDisk(t *testing.T) {
	t.Parallel()
	for _, persistence := range []string{"aof", "rdb"} {
		t.Run(persistence, func(t *testing.T) {
			t.Parallel()
			r := small(t, func(o *release.Options) { o.Env["FAILOVER"], o.Persistence = "false", persistence })
			for _, p := range r.Replicas {
				p.Kill()
			}
			r.Master.Do("SET", "key", "value")
			mend := r.Master.FillVolume()
			release.Eventually(t, release.Patience, "a write that is refused", func() error {
				_, _ = r.Master.Try("BGSAVE")
				_, err := r.Master.Try("SET", "a", noise(10_000))
				if !resp.IsCode(err, "MISCONF") {
					return fmt.Errorf("not yet: %w", err)
				}
				return nil
			})
			for _, p := range r.Replicas {
				p.Start()
			}
			release.Eventually(t, release.Patience, "another master", func() error {
				if r.WaitSettled() == r.Master {
					return errors.New("it is the same")
				}
				return nil
			})
			r.Leader().Do("SET", "later", "value")
			// By itself, the server tries again only after a minute then.
			release.Eventually(t, release.Patience, "rewrites that fail", func() error {
				if persistence == "aof" && !strings.Contains(r.Master.Log(), "has repeatedly failed") {
					return errors.New("not yet")
				}
				return nil
			})
			mend()
			waitHome(t, r)
			require.EqualValues(t, 2, r.Master.Do("EXISTS", "key", "later").Int)
			require.NotEmpty(t, r.Master.Do("CONFIG", "GET", "save").Array)
		})
	}
}

// The pod is replaced when its disk is full. Its old append-only file leaves no room for the master's data.
func TestPodWithAFullDiskRestarts(t *testing.T) {
	t.Parallel()
	all := release.Engines(t)
	for i, lose := range []struct {
		name string
		lose func(p *release.Pod)
	}{
		{"its server is killed", func(p *release.Pod) { p.KillServer() }},
		{"the pod is killed", func(p *release.Pod) { p.Kill(); p.Start() }},
		{"the pod is deleted", func(p *release.Pod) { p.Delete(); p.Create() }},
	} {
		t.Run(lose.name, func(t *testing.T) {
			t.Parallel()
			r := small(t, func(o *release.Options) { o.Engine = all[len(all)-1-i%len(all)] })
			overwrite(t, r)
			lose.lose(r.Master)
			r.WaitSettled()
			for _, p := range r.Pods() {
				require.Equal(t, 5, p.Keys(), p.Name)
			}
		})
	}
}

// A replica can't write the master's data to its disk, whatever it deletes. It says so, and tries less and less often: each
// time the master has to fork.
func TestReplicaWithoutRoom(t *testing.T) {
	t.Parallel()
	for _, engine := range engines(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			replicaWithoutRoom(t, small(t, func(o *release.Options) { o.Engine, o.Persistence, o.ReplicaVolumes = engine, "rdb", true }))
		})
	}
}

func replicaWithoutRoom(t *testing.T, r *release.Release) {
	for i := range 10 {
		r.Master.Do("SET", fmt.Sprint("key:", i), noise(100_000))
	}
	replica := r.Replicas[0]
	replica.Kill()
	require.NoError(t, os.RemoveAll(filepath.Join(replica.Data(), snapshot)))
	mend := replica.FillVolume()
	replica.Start()
	says(t, replica, "No space left on device")
	release.Eventually(t, release.Patience, "longer pauses", func() error {
		if !strings.Contains(replica.Log(), `"pause":"8s"`) {
			return errors.New("none")
		}
		return nil
	})
	require.NotEqual(t, "0", replica.Metric("valkey_failed_full_syncs_total"))
	mend()
	r.WaitSettled()
	replica.RequireFilled("key", 10)
}

// The master can't keep up with sending its data, and closes the link: the replica says why.
func TestReplicaIsCutOffInAFullSync(t *testing.T) {
	t.Parallel()
	for _, engine := range engines(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			options := failover("safe")
			options.Engine = engine
			r := release.New(t, options)
			r.Start()
			replicaIsCutOffInAFullSync(t, r)
		})
	}
}

func replicaIsCutOffInAFullSync(t *testing.T, r *release.Release) {
	r.WaitSettled()
	r.Fill("key", 300, 20_000)
	master := r.Leader()
	replica := r.Others(master)[0]
	replica.Kill()
	master.Do("CONFIG", "SET", "repl-backlog-size", "16kb", "client-output-buffer-limit", "replica 1mb 1mb 1")
	stop := make(chan struct{})
	conn := master.Connect()
	go func() {
		for {
			select {
			case <-stop:
				return
			default:
				_, _ = conn.Do(t.Context(), "SET", "busy", strings.Repeat("x", 500_000))
			}
		}
	}()
	replica.Start()
	release.Eventually(t, release.Patience, "the reason", func() error {
		status, err := replica.Status()
		if err == nil && status.State == release.Replica {
			replica.KillServerIfRunning() // it was quick enough
		}
		if err == nil && !strings.Contains(status.Reason, "client-output-buffer-limit") {
			err = errors.New(status.Reason)
		}
		return err
	})
	close(stop)
	r.WaitSettled()
}
