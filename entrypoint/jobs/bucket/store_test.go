package bucket

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/objects"
)

// memory is a bucket.
func memory(t *testing.T) (*objects.Bucket, map[string][]byte) {
	t.Helper()
	contents := map[string][]byte{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		key := strings.TrimPrefix(r.URL.Path, "/bucket/")
		w.Header().Set("Last-Modified", "Mon, 21 Dec 2026 03:00:00 GMT")
		switch content, found := contents[key]; {
		case r.Method == http.MethodPut:
			contents[key], _ = io.ReadAll(r.Body)
		case r.Method == http.MethodDelete:
			delete(contents, key)
			w.WriteHeader(http.StatusNoContent)
		case key == "":
			fmt.Fprint(w, "<ListBucketResult>")
			for key, content := range contents {
				if strings.HasPrefix(key, r.FormValue("prefix")) {
					fmt.Fprintf(w, "<Contents><Key>%s</Key><Size>%d</Size></Contents>", key, len(content))
				}
			}
			fmt.Fprint(w, "</ListBucketResult>")
		case found:
			_, _ = w.Write(content)
		default:
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(server.Close)
	bucket, err := objects.S3{Endpoint: server.URL, Bucket: "bucket", Region: "us-east-1", Transport: http.DefaultTransport.(*http.Transport), Login: func() (objects.Login, error) { return objects.Login{ID: "id"}, nil }}.Open()
	require.NoError(t, err)
	return bucket, contents
}

var snapshot = append([]byte("REDIS0011\xfe\x00\xfb\x40\xc8\x07"+strings.Repeat("data", 50_000)), make([]byte, 8)...)

// backUp makes a backup with a snapshot for each of two shards.
func backUp(t *testing.T, s Store, name string) Manifest {
	t.Helper()
	m := newManifest(name, 2)
	for i := range m.Snapshots {
		require.NoError(t, s.save(t.Context(), &m, i, bytes.NewReader(snapshot)))
	}
	require.NoError(t, s.finish(t.Context(), m))
	return m
}

const monday, tuesday = "2026-12-21T030000Z", "2026-12-22T030000Z"

func TestSaveAndLoad(t *testing.T) {
	bucket, objects := memory(t)
	s := Store{Bucket: bucket, Folder: "ns/r"}
	_, err := s.Find(t.Context(), Latest)
	require.ErrorContains(t, err, "there is no backup in ns/r")

	saved := backUp(t, s, monday)
	require.EqualValues(t, len(snapshot), saved.Snapshots[1].Size)
	elsewhere, latest := Store{Bucket: bucket, Folder: "other"}.At("ns/r/latest")
	m, err := elsewhere.Find(t.Context(), latest)
	require.NoError(t, err)
	require.Equal(t, saved, m)
	var got bytes.Buffer
	require.NoError(t, elsewhere.Load(t.Context(), m, m.Snapshots[1], &got))
	require.True(t, bytes.Equal(snapshot, got.Bytes()))

	file := "ns/r/" + monday + "/" + m.Snapshots[1].File
	objects[file] = objects[file][:len(objects[file])-20]
	require.ErrorContains(t, s.Load(t.Context(), m, m.Snapshots[1], io.Discard), "damaged")
}

// Who can write to the bucket can't have other data restored than the release's own.
func TestEncryption(t *testing.T) {
	bucket, objects := memory(t)
	plain, s := Store{Bucket: bucket, Folder: "ns/r"}, Store{Bucket: bucket, Folder: "ns/r", Passphrase: "secret"}
	m, later := backUp(t, s, monday), backUp(t, s, tuesday)
	load := func(s Store, m Manifest) error { return s.Load(t.Context(), m, m.Snapshots[0], io.Discard) }
	require.NoError(t, load(s, m))
	require.ErrorContains(t, load(plain, m), "the Secret has no BACKUP_PASSPHRASE")
	require.ErrorContains(t, load(Store{Bucket: bucket, Folder: "ns/r", Passphrase: "other"}, m), "can't be decrypted")

	file := func(m Manifest, shard int) string { return s.path(&m, m.Snapshots[shard]) }
	own := objects[file(m, 0)]
	for name, other := range map[string][]byte{"another backup": objects[file(later, 0)], "another shard": objects[file(m, 1)]} {
		objects[file(m, 0)] = other
		require.ErrorContains(t, load(s, m), "can't be decrypted", name)
	}
	objects[file(m, 0)] = own
	m.Snapshots = m.Snapshots[:1]
	require.ErrorContains(t, load(s, m), "can't be decrypted", "a shard less")
	later.Snapshots[0], later.Snapshots[1] = later.Snapshots[1], later.Snapshots[0]
	require.ErrorContains(t, later.check(tuesday), "not that of a backup", "shards in another order")

	m = backUp(t, plain, monday)
	require.ErrorContains(t, load(s, m), "it is not encrypted, though the Secret has a BACKUP_PASSPHRASE")
	require.NoError(t, load(plain, m), "after the key was removed")
}

// What is wrong with the source, and a snapshot without its end, leaves nothing behind.
func TestSaveOfABrokenSource(t *testing.T) {
	bucket, objects := memory(t)
	m := newManifest(monday, 1)
	save := func(from io.Reader) error {
		return Store{Bucket: bucket, Folder: "ns/r"}.save(t.Context(), &m, 0, from)
	}
	require.ErrorContains(t, save(strings.NewReader("REDIS")), "the snapshot has no end")
	for _, err := range []error{io.ErrUnexpectedEOF, io.ErrClosedPipe, fmt.Errorf("read: %w", io.EOF)} {
		require.ErrorIs(t, save(io.MultiReader(bytes.NewReader(snapshot), iotest.ErrReader(err))), err)
	}
	require.Empty(t, objects)
}

// A bucket may lose an object after it has accepted it.
func TestLostObject(t *testing.T) {
	bucket, objects := memory(t)
	s := Store{Bucket: bucket, Folder: "ns/r"}
	m := newManifest(monday, 2)
	for i := range m.Snapshots {
		require.NoError(t, s.save(t.Context(), &m, i, bytes.NewReader(snapshot)))
	}
	delete(objects, s.path(&m, m.Snapshots[0]))
	require.ErrorContains(t, s.finish(t.Context(), m), m.Snapshots[0].File+" has 0 of ")
	require.Len(t, objects, 1, "no manifest makes it look complete")
}

// Two jobs start in the same second. Whichever ends last, there is one good backup.
func TestTwoJobs(t *testing.T) {
	bucket, _ := memory(t)
	s := Store{Bucket: bucket, Folder: "ns/r"}
	first, second := newManifest(monday, 1), newManifest(monday, 1)
	require.NoError(t, s.save(t.Context(), &first, 0, bytes.NewReader(snapshot)))
	require.NoError(t, s.save(t.Context(), &second, 0, bytes.NewReader(append([]byte("REDIS0011\xff"), make([]byte, 8)...))))
	for _, m := range []Manifest{second, first} {
		require.NoError(t, s.finish(t.Context(), m))
		found, err := s.Find(t.Context(), Latest)
		require.NoError(t, err)
		require.NoError(t, s.Load(t.Context(), found, found.Snapshots[0], io.Discard))
	}
}

func TestTidy(t *testing.T) {
	bucket, objects := memory(t)
	s := Store{Bucket: bucket, Folder: "ns/r"}
	var made []Manifest
	for day := range 5 {
		made = append(made, backUp(t, s, fmt.Sprintf("2026-12-1%dT030000Z", day)))
	}
	objects[s.path(&made[4], made[4].Snapshots[1])] = []byte("damaged")
	delete(objects, s.path(&made[2], made[2].Snapshots[0]))
	err := s.tidy(t.Context(), 2, time.Date(2026, 12, 20, 12, 0, 0, 0, time.UTC))
	require.ErrorContains(t, err, "backup 2026-12-14T030000Z is incomplete: "+made[4].Snapshots[1].File+" has 7 of")
	require.ErrorContains(t, err, "backup 2026-12-12T030000Z is incomplete: "+made[2].Snapshots[0].File+" has 0 of")
	_, err = s.Find(t.Context(), Latest)
	require.ErrorContains(t, err, "instead of latest", "an earlier backup is only restored if somebody chooses it")
	sizes, err := s.sizes(t.Context())
	require.NoError(t, err)
	require.Equal(t, []string{"2026-12-14T030000Z", "2026-12-13T030000Z", "2026-12-12T030000Z", "2026-12-11T030000Z"}, names(sizes))
}

func TestFolderHasOneOwner(t *testing.T) {
	b, _ := memory(t)
	s := Store{Bucket: b, Folder: "backups"}
	require.NoError(t, s.Claim(t.Context(), "shop/cache"))
	require.NoError(t, s.Claim(t.Context(), "shop/cache"))
	err := s.Claim(t.Context(), "shop/copy")
	require.ErrorIs(t, err, ErrForeign)
	require.ErrorContains(t, err, "delete backups/owner-shop_cache")
	require.NoError(t, Store{Bucket: b, Folder: "backups-copy"}.Claim(t.Context(), "shop/copy"))
}

// A backup that has failed its test neither replaces a good one, nor is it the latest.
func TestUnprovedBackup(t *testing.T) {
	b, _ := memory(t)
	s := Store{Bucket: b, Folder: "backups"}
	good, bad := backUp(t, s, "2026-01-01T030000Z"), backUp(t, s, "2026-01-02T030000Z")
	bad.Unproved = true
	require.NoError(t, s.finish(t.Context(), bad))
	require.ErrorContains(t, s.tidy(t.Context(), 1, began(bad.Name)), "has not passed its test")
	_, err := s.Find(t.Context(), Latest)
	require.ErrorContains(t, err, "give restore.from the name "+good.Name)
	_, err = s.Find(t.Context(), bad.Name)
	require.NoError(t, err, "the operator may still choose it")
}
