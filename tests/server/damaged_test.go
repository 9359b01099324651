//go:build server

package server

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// A replica whose snapshot can't be loaded does without.
func TestReplicasDamagedSnapshot(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Replicas: 1, ReplicaVolumes: true, Persistence: "rdb"})
	r.Fill("key", 1000, 100)
	require.Zero(t, r.Replicas[0].Terminate())
	path := filepath.Join(r.Replicas[0].Data(), snapshot)
	info, err := os.Stat(path)
	require.NoError(t, err)
	require.NoError(t, os.Truncate(path, info.Size()/2))
	r.Replicas[0].Start()
	r.WaitInSync()
	r.Replicas[0].RequireFilled("key", 1000)
	require.Contains(t, r.Replicas[0].Files(), snapshot+".damaged", "what is left of it is kept")
}

// A master whose files can't be loaded takes the data of a replica.
func TestDamagedFiles(t *testing.T) {
	t.Parallel()
	damages := []struct {
		name, persistence string
		damage            func(t *testing.T, data string)
	}{
		{"snapshot whose end is missing", "rdb", func(t *testing.T, data string) {
			path := filepath.Join(data, snapshot)
			info, err := os.Stat(path)
			require.NoError(t, err)
			require.NoError(t, os.Truncate(path, info.Size()/2))
		}},
		{"snapshot that is none", "rdb", func(t *testing.T, data string) {
			require.NoError(t, os.WriteFile(filepath.Join(data, snapshot), []byte("nothing of the kind"), 0o600))
		}},
		{"append-only file with garbage in it", "aof", func(t *testing.T, data string) {
			files, err := filepath.Glob(filepath.Join(data, "appendonlydir", "*.incr.aof"))
			require.NoError(t, err)
			require.Len(t, files, 1)
			content, err := os.ReadFile(files[0])
			require.NoError(t, err)
			copy(content[len(content)/2:], "\r\n*?garbage")
			require.NoError(t, os.WriteFile(files[0], content, 0o600))
		}},
	}
	for _, d := range damages {
		t.Run(d.name, func(t *testing.T) {
			t.Parallel()
			r := release.Run(t, release.Options{Replicas: 2, Persistence: d.persistence, Password: password})
			r.Fill("key", 1000, 100)
			require.Zero(t, r.Master.Terminate())
			d.damage(t, r.Master.Data())
			r.Master.Start()
			r.WaitInSync()
			for _, p := range r.Pods() {
				p.RequireFilled("key", 1000)
			}
		})
	}
}

// appendOnly returns the part of a pod's append-only file that is written to.
func appendOnly(t *testing.T, p *release.Pod) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(p.Data(), "appendonlydir", "*.incr.aof"))
	require.NoError(t, err)
	require.Len(t, files, 1)
	return files[0]
}

// lastCopy is a release of which only the first pod's append-only file is left.
func lastCopy(t *testing.T, engine release.Engine) *release.Release {
	t.Helper()
	r := release.Run(t, release.Options{Engine: engine, Replicas: 1, Persistence: "aof", Password: password})
	r.FillSingly("key", 1000, 100)
	release.Eventually(t, release.Patience, "all of that on disk", func() error {
		if waits := r.Master.MustInfo()["aof_buffer_length"]; waits != "0" {
			return errors.New(waits + " bytes wait")
		}
		return nil
	})
	for _, p := range r.Pods() {
		p.Kill()
		p.Remove()
	}
	return r
}

// The append-only file is damaged, and there is no other copy. The pod stays, so that people can repair the file in it.
func TestDamagedFileWithoutACopy(t *testing.T) {
	t.Parallel()
	for _, engine := range engines(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			damagedFileWithoutACopy(t, lastCopy(t, engine))
		})
	}
}

func damagedFileWithoutACopy(t *testing.T, r *release.Release) {
	path := appendOnly(t, r.Master)
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	copy(content[len(content)/2:], strings.Repeat("garbage", 100))
	require.NoError(t, os.WriteFile(path, content, 0o600))
	r.Start()
	says(t, r.Master, "the server can't load its data: Bad file format reading the append only file")
	require.NoError(t, r.Master.Live())
	check, err := r.Master.Probe("/startup")
	require.NoError(t, err)
	require.True(t, check.OK, "Kubernetes would restart it")

	printed, err := r.Master.Exec("repair")
	require.NoError(t, err)
	t.Log(printed)
	r.WaitInSync()
	r.Master.RequireFilled("key", 490)
	require.Less(t, r.Master.Keys(), 510)
	kept, err := filepath.Glob(filepath.Join(r.Master.Data(), filepath.Base(path)+".*.damaged"))
	require.NoError(t, err)
	require.Len(t, kept, 1)
	rest, err := os.ReadFile(kept[0])
	require.NoError(t, err)
	require.Equal(t, string(content[len(content)-len(rest):]), string(rest))
	require.Greater(t, len(rest), len(content)/2-1)
	_, err = r.Master.Exec("repair")
	require.ErrorContains(t, err, "no damaged data")
}

// Nothing can be loaded any more. The release goes on without data only if somebody says so.
func TestNothingIsLeftOfTheFile(t *testing.T) {
	t.Parallel()
	r := lastCopy(t, release.DefaultEngine(t))
	path := appendOnly(t, r.Master)
	require.NoError(t, os.WriteFile(path, []byte("garbage"), 0o600))
	r.Start()
	says(t, r.Master, "the server can't load its data")
	_, err := r.Master.Exec("repair")
	require.ErrorContains(t, err, "repair --set-aside")
	_, err = r.Master.Exec("repair", "--set-aside")
	require.NoError(t, err)
	r.WaitInSync()
	require.Zero(t, r.Master.Keys())
	require.FileExists(t, filepath.Join(r.Master.Data(), "appendonlydir.damaged", filepath.Base(path)))
}

// A machine that went down leaves zeros where it had not written yet. Nothing is lost by cutting them off.
func TestAppendOnlyFileEndsWithZeros(t *testing.T) {
	t.Parallel()
	r := lastCopy(t, release.DefaultEngine(t))
	file, err := os.OpenFile(appendOnly(t, r.Master), os.O_APPEND|os.O_WRONLY, 0)
	require.NoError(t, err)
	_, err = file.Write(append([]byte("*3\r\n$3\r\nSET\r\n$5"), make([]byte, 5000)...))
	require.NoError(t, errors.Join(err, file.Close()))
	r.Start()
	r.WaitInSync()
	r.Master.RequireFilled("key", 1000)
}

// A replica that stopped as planned has left a snapshot and an append-only file, with the same data. Nobody else has it.
func TestEitherFileWillDo(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Replicas: 1, ReplicaVolumes: true, Persistence: "aof"})
	r.Fill("key", 1000, 100)
	p := r.Replicas[0]
	complete := func() error {
		var noted data.Metadata
		err := (&data.Pair{Path: filepath.Join(p.Data(), data.MetadataFile)}).Load(&noted)
		if err == nil && !noted.Complete {
			err = errors.New("it is being written")
		}
		return err
	}
	for stopped := errors.New("not yet"); stopped != nil; stopped = complete() {
		if !p.Running() {
			p.Start() // it began the file anew as it stopped
		}
		release.Eventually(t, release.Patience, "an append-only file with everything", complete)
		require.Zero(t, p.Terminate())
	}
	path := filepath.Join(p.Data(), snapshot)
	info, err := os.Stat(path)
	require.NoError(t, err)
	require.NoError(t, os.Truncate(path, info.Size()/2))
	r.Master.Kill()
	r.Master.EmptyVolume()
	r.Start()
	r.WaitInSync()
	require.Contains(t, p.Log(), "nothing is lost")
	r.Master.RequireFilled("key", 1000)
}

// The data of a newer server is not damaged: it is all there once the version is right again.
func TestServerIsOlderThanItsData(t *testing.T) {
	t.Parallel()
	all := release.Engines(t)
	older := slices.IndexFunc(all, func(e release.Engine) bool { return e.Kind == "valkey" && e.Name < "valkey-9" })
	if older < 0 {
		t.Skip("there is no older Valkey in the cache")
	}
	for _, persistence := range []string{"rdb", "aof"} {
		t.Run(persistence, func(t *testing.T) {
			t.Parallel()
			r := release.Run(t, release.Options{Standalone: true, Persistence: persistence})
			r.Fill("key", 100, 100)
			r.Master.Do("BGREWRITEAOF")
			require.Zero(t, r.Master.Terminate())
			r.Options.Engine = all[older]
			r.Master.Start()
			says(t, r.Master, "the server can't load its data")
			said, err := r.Master.Exec("repair")
			require.NoError(t, err)
			require.Contains(t, said, "not damaged")
			r.Master.Terminate() // while the server tries again
			r.Options.Engine = all[0]
			r.Master.Start()
			r.Master.WaitReady()
			r.Master.RequireFilled("key", 100)
		})
	}
}
