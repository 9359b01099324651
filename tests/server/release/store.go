//go:build linux

package release

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/archive"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// Store is an S3 server with an empty bucket for backups.
type Store struct {
	tb      testing.TB
	dir     string
	address string
	local   string // an address for the test itself, if the other is in another network namespace
	folder  string // of the release
	command *exec.Cmd
}

const bucketName = "backups"

// RunStore starts a Store, which stops at the end of the test.
func RunStore(tb testing.TB) *Store {
	tb.Helper()
	s := &Store{tb: tb, dir: tb.TempDir(), folder: ClusterID, address: net.JoinHostPort(freeAddress(tb), "7070")}
	require.NoError(tb, os.MkdirAll(filepath.Join(s.dir, "objects", bucketName), 0o700))
	s.Login("key", "secret")
	s.Start()
	tb.Cleanup(s.Kill)
	store, err := bucket.Open(s.settings())
	require.NoError(tb, err)
	Eventually(tb, Patience, "a store", func() error {
		_, err := store.Bucket.List(context.Background(), "")
		return err
	})
	return s
}

// Beside returns the same store with an address that the pods of a release can reach.
func (s *Store) Beside(r *Release) *Store {
	s.tb.Helper()
	return s.In(r.AsClient, "10.0.0.1")
}

// In returns the same store with an address in another network namespace, in which run runs what it is given.
func (s *Store) In(run func(func() error) error, host string) *Store {
	s.tb.Helper()
	near := *s
	near.local = cmp.Or(s.local, s.address)
	near.address = net.JoinHostPort(host, "7070")
	require.NoError(s.tb, run(func() error { near.Start(); return nil }))
	s.tb.Cleanup(near.Kill)
	return &near
}

// Of returns the same store with the folder of another release.
func (s *Store) Of(folder string) *Store {
	other := *s
	other.folder = folder
	return &other
}

// Start starts the server.
func (s *Store) Start() {
	s.tb.Helper()
	s.command = exec.Command(filepath.Join(Cache(), "bin", "versitygw"), "--port", s.address, "--quiet", "posix", filepath.Join(s.dir, "objects"))
	s.command.Env = []string{"ROOT_ACCESS_KEY=key", "ROOT_SECRET_KEY=secret"}
	s.command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(s.tb, s.command.Start(), "a store is needed: go -C ci run ./tools s3")
}

// Kill ends the server at once.
func (s *Store) Kill() {
	_ = s.command.Process.Kill()
	_ = s.command.Wait()
}

// Login sets the credentials that pods and backup jobs use.
func (s *Store) Login(id, secret string) {
	s.tb.Helper()
	s.Secret("AWS_ACCESS_KEY_ID", id)
	s.Secret("AWS_SECRET_ACCESS_KEY", secret)
}

// Secret sets a key of the Secret with the credentials.
func (s *Store) Secret(key, value string) {
	s.tb.Helper()
	require.NoError(s.tb, os.WriteFile(filepath.Join(s.dir, key), []byte(value), 0o600))
}

// File returns the path of a stored object, so that a test can change it.
func (s *Store) File(name ...string) string {
	return filepath.Join(append([]string{s.dir, "objects", bucketName, s.folder}, name...)...)
}

func (s *Store) settings() settings.Store {
	return settings.Store{Endpoint: "http://" + cmp.Or(s.local, s.address), Region: "us-east-1", Bucket: bucketName, Folder: s.folder, SecretDir: s.dir}
}

// Values returns backup.s3 of the values with a Secret of the store's credentials.
func (s *Store) Values(secret string) map[string]any {
	return map[string]any{"endpoint": "http://" + s.address, "bucket": bucketName, "existingSecret": secret}
}

// Env returns the environment variables for the store, without their prefix.
func (s *Store) Env() map[string]string {
	return map[string]string{"BACKUP_ENDPOINT": "http://" + s.address, "BACKUP_BUCKET": bucketName, "BACKUP_SECRET_DIR": s.dir}
}

// BackupJob returns the command of the chart's CronJob.
func (r *Release) BackupJob(s *Store, env ...string) *exec.Cmd {
	r.TB.Helper()
	command := exec.Command(Entrypoint(r.TB), "backup")
	command.Env = append(r.Master.environ(), "ENTRYPOINT_ROLE=backup", "ENTRYPOINT_MASTER="+r.Master.Host)
	for name, value := range s.Env() {
		command.Env = append(command.Env, "ENTRYPOINT_"+name+"="+value)
	}
	command.Env = append(command.Env, env...)
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return command
}

// Backup runs the backup job, and returns its output.
func (r *Release) Backup(s *Store, env ...string) (said string, err error) {
	r.TB.Helper()
	command := r.BackupJob(s, env...)
	err = r.AsClient(func() error {
		output, err := command.CombinedOutput()
		said = string(output)
		return err
	})
	return said, err
}

// Archiver is the process of the chart's Deployment.
type Archiver struct {
	*exec.Cmd
	tb   testing.TB
	said output
}

// Archive starts an Archiver, which is killed at the end of the test.
func (r *Release) Archive(s *Store) *Archiver {
	r.TB.Helper()
	a := &Archiver{Cmd: r.BackupJob(s), tb: r.TB}
	a.Args[1], a.Stdout, a.Stderr = "archive", &a.said, &a.said
	require.NoError(r.TB, r.AsClient(a.Start))
	r.TB.Cleanup(func() {
		_ = a.Process.Kill()
		if _ = a.Wait(); r.TB.Failed() {
			r.TB.Logf("the archiver said:\n%s", a.said.String())
		}
	})
	return a
}

// HasSaid returns an error unless its log has a text.
func (a *Archiver) HasSaid(text string) error {
	if !strings.Contains(a.said.String(), text) {
		return fmt.Errorf("the archiver has not said %q", text)
	}
	return nil
}

// Stop ends it as Kubernetes does.
func (a *Archiver) Stop() {
	a.tb.Helper()
	require.NoError(a.tb, a.Process.Signal(syscall.SIGTERM))
	require.NoError(a.tb, a.Wait())
}

// Spans returns the times that the archive can restore.
func (s *Store) Spans() []archive.Span {
	s.tb.Helper()
	store, err := bucket.Open(s.settings())
	require.NoError(s.tb, err)
	catalog, err := archive.List(context.Background(), store)
	require.NoError(s.tb, err)
	return catalog.Spans()
}

// WaitArchived waits until the archive has all writes so far, and returns its end.
func (s *Store) WaitArchived() (end time.Time) {
	s.tb.Helper()
	began := time.Now()
	Eventually(s.tb, Patience, "an archive with all writes", func() error {
		spans := s.Spans()
		// The offset of a mark is read a moment before its time.
		if len(spans) == 0 || spans[len(spans)-1].To.Sub(began) < time.Second {
			time.Sleep(250 * time.Millisecond)
			return fmt.Errorf("it has %v", spans)
		}
		end = spans[len(spans)-1].To
		return nil
	})
	return end
}

// Parts returns the parts of uploads that were not completed.
func (s *Store) Parts() []string {
	s.tb.Helper()
	parts, err := filepath.Glob(filepath.Join(s.dir, "objects", bucketName, ".sgwtmp", "multipart", "*", "*", "[0-9]*"))
	require.NoError(s.tb, err)
	return parts
}

// WaitPart begins an upload, and returns its first part once it is there.
func (s *Store) WaitPart(begin func()) (part string) {
	s.tb.Helper()
	before := s.Parts()
	begin()
	Eventually(s.tb, Patience, "a part", func() error {
		for _, part = range s.Parts() {
			if !slices.Contains(before, part) {
				return nil
			}
		}
		return errors.New("it is not there")
	})
	return part
}

// Abandon leaves a backup unfinished, as a job does that was killed, and returns its first part.
func (s *Store) Abandon(name string) (part string) {
	s.tb.Helper()
	store, err := bucket.Open(s.settings())
	require.NoError(s.tb, err)
	endless, _ := io.Pipe()
	content := io.MultiReader(bytes.NewReader(make([]byte, 17<<20)), endless)
	return s.WaitPart(func() {
		go func() {
			_, _ = store.Bucket.Upload(context.Background(), path.Join(store.Folder, name, "0.rdb.gz"), func(to io.Writer) error {
				_, err := io.Copy(to, content)
				return err
			})
		}()
	})
}

// Proxy returns the address of a proxy before the store, which a backup job of r can reach at the host. It calls stored
// after the store has accepted a file whose name matches the pattern, and before the job hears of it.
func (s *Store) Proxy(r *Release, host, pattern string, stored func(file string)) string {
	s.tb.Helper()
	address, err := url.Parse("http://" + s.address)
	require.NoError(s.tb, err)
	proxy := httputil.NewSingleHostReverseProxy(address)
	proxy.ModifyResponse = func(r *http.Response) error {
		file := filepath.Join(s.dir, "objects", r.Request.URL.Path)
		matches, err := filepath.Match(pattern, filepath.Base(file))
		if matches && r.Request.Method == http.MethodPut {
			stored(file)
		}
		return err
	}
	server := httptest.NewUnstartedServer(proxy)
	server.Listener.Close()
	require.NoError(s.tb, r.AsClient(func() error {
		server.Listener, err = net.Listen("tcp", net.JoinHostPort(host, "0"))
		return err
	}))
	server.Start()
	s.tb.Cleanup(server.Close)
	return server.URL
}

// Snapshot returns the path of a shard's snapshot in the only backup.
func (s *Store) Snapshot(shard int) string {
	s.tb.Helper()
	files, err := filepath.Glob(s.File("*", strconv.Itoa(shard)+"-*"))
	require.NoError(s.tb, err)
	require.Len(s.tb, files, 1)
	return files[0]
}

// Latest returns the manifest of the newest backup.
func (s *Store) Latest() bucket.Manifest {
	s.tb.Helper()
	store, err := bucket.Open(s.settings())
	require.NoError(s.tb, err)
	m, err := store.Find(context.Background(), bucket.Latest)
	require.NoError(s.tb, err)
	return m
}

// Keys returns how many keys the newest backup has, as a server counts them.
func (s *Store) Keys() (keys int) {
	s.tb.Helper()
	store, err := bucket.Open(s.settings())
	require.NoError(s.tb, err)
	m := s.Latest()
	for _, snapshot := range m.Snapshots {
		dir := s.tb.TempDir()
		file, err := os.Create(filepath.Join(dir, "dump.rdb"))
		require.NoError(s.tb, err)
		require.NoError(s.tb, store.Load(context.Background(), m, snapshot, file))
		require.NoError(s.tb, file.Close())
		socket := filepath.Join(dir, "socket")
		server := exec.Command(DefaultEngine(s.tb).Server(), "--port", "0", "--unixsocket", socket, "--dir", dir, "--save", "")
		require.NoError(s.tb, server.Start())
		Eventually(s.tb, Patience, "a server with the snapshot", func() error {
			conn, err := resp.Dial(context.Background(), resp.Options{Network: "unix", Addr: socket})
			if err != nil {
				return err
			}
			defer conn.Close()
			size, err := conn.Do(context.Background(), "DBSIZE")
			if err == nil {
				keys += int(size.Int)
			}
			return err
		})
		require.NoError(s.tb, server.Process.Kill())
		_ = server.Wait()
	}
	return keys
}

// Names returns the names of all backups, complete or not.
func (s *Store) Names() (names []string) {
	s.tb.Helper()
	entries, err := os.ReadDir(s.File())
	if err != nil && !os.IsNotExist(err) {
		require.NoError(s.tb, err)
	}
	for _, e := range entries {
		if e.IsDir() {
			names = append(names, e.Name())
		}
	}
	return names
}
