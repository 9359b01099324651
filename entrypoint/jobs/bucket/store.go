// Package bucket makes backups: it uploads the data of a release to a bucket, and downloads it for a restore.
//
// Each backup is a folder named after its start time. It has a snapshot for each shard and a manifest.
// The manifest is written last: a folder without one is not a complete backup.
package bucket

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/objects"
)

// Store is the folder in a bucket that holds the backups of one release.
type Store struct {
	Bucket *objects.Bucket
	Folder string
	// Passphrase encrypts new backups. Plain ones are refused then: anybody who can write to the bucket could have
	// replaced the release's own. "": backups are plain.
	Passphrase string
}

// Manifest describes a backup.
type Manifest struct {
	Name      string     `json:"name"`
	Server    string     `json:"server"`             // engine and version
	Snapshots []Snapshot `json:"snapshots"`          // one for each shard, in order
	Unproved  bool       `json:"unproved,omitempty"` // it has failed its test, or that has not ended
}

// Snapshot is the data set of one server.
type Snapshot struct {
	File     string   `json:"file"`
	Size     int64    `json:"size"`     // uncompressed, in bytes
	Stored   int64    `json:"stored"`   // in the bucket, in bytes
	Checksum string   `json:"checksum"` // CRC-64 of the snapshot, without its last eight bytes
	Slots    slot.Set `json:"slots,omitzero"`
	// Keys is how many the server had just after the snapshot began. The writes in between can have added or removed KeysMargin.
	Keys       int64 `json:"keys"`
	KeysMargin int64 `json:"keysMargin,omitempty"`
}

const (
	manifestFile = "manifest.json"
	// Latest selects the newest backup.
	Latest = "latest"
)

// newManifest returns the manifest of a backup that has no data yet. Another job may have started in the same second, so
// the names of files end with random letters: each of the two manifests names only files of its own job.
func newManifest(name string, shards int) Manifest {
	m, job := Manifest{Name: name, Snapshots: make([]Snapshot, shards)}, strings.ToLower(rand.Text()[:4])
	for i := range m.Snapshots {
		m.Snapshots[i].File = fmt.Sprintf("%d-%s.rdb.gz", i, job)
	}
	return m
}

// check reports what is wrong with a manifest that was read under a name. Anybody who can write to the bucket may have
// changed it.
func (m Manifest) check(name string) error {
	valid := m.Name == name && len(m.Snapshots) > 0
	for i, s := range m.Snapshots {
		valid = valid && strings.HasPrefix(s.File, strconv.Itoa(i)+"-") && path.Base(s.File) == s.File
	}
	if !valid {
		return errors.New("it is not that of a backup")
	}
	return nil
}

// complete reports whether the store has all snapshots. Sizes are those of all objects in the release's folder.
func (m Manifest) complete(sizes map[string]int64) error {
	for _, s := range m.Snapshots {
		if size, found := sizes[path.Join(m.Name, s.File)]; !found || size != s.Stored {
			return fmt.Errorf("backup %s is incomplete: %s has %d of %d bytes", m.Name, s.File, size, s.Stored)
		}
	}
	return nil
}

// good reports whether a backup can stand in for earlier ones.
func (m Manifest) good(sizes map[string]int64) error {
	if m.Unproved {
		return fmt.Errorf("backup %s has not passed its test", m.Name)
	}
	return m.complete(sizes)
}

// At resolves restore.from to a store and the name of a backup. The value can start with the folder of
// another release, as in "namespace/release/latest".
func (s Store) At(from string) (Store, string) {
	folder, name := path.Split(from)
	if folder != "" {
		s.Folder = strings.Trim(folder, "/")
	}
	return s, name
}

// Newest returns when the newest backup began; zero if there is none.
func (s Store) Newest(ctx context.Context) (time.Time, error) {
	sizes, err := s.sizes(ctx)
	if all := names(sizes); len(all) > 0 {
		return began(all[0]), err
	}
	return time.Time{}, err
}

// Find returns a backup. The name Latest selects the newest one. If that has lost data, the operator has to choose: an
// earlier one may be days older.
func (s Store) Find(ctx context.Context, name string) (Manifest, error) {
	if name != Latest {
		return s.manifest(ctx, name)
	}
	sizes, err := s.sizes(ctx)
	if err != nil {
		return Manifest{}, err
	}
	all := names(sizes)
	if len(all) == 0 {
		return Manifest{}, fmt.Errorf("there is no backup in %s of bucket %s", s.Folder, s.Bucket.Name)
	}
	m, err := s.manifest(ctx, all[0])
	if err == nil {
		err = m.good(sizes)
	}
	if err != nil && len(all) > 1 {
		err = fmt.Errorf("%w. To restore the one before it, give restore.from the name %s instead of latest", err, all[1])
	}
	return m, err
}

func (s Store) manifest(ctx context.Context, name string) (m Manifest, err error) {
	content, err := s.Bucket.Get(ctx, path.Join(s.Folder, name, manifestFile))
	if err == nil {
		err = json.Unmarshal(content, &m)
	}
	if err == nil {
		err = m.check(name)
	}
	if err != nil {
		return m, fmt.Errorf("read the manifest of backup %s: %w", name, err)
	}
	return m, nil
}

// finish writes the manifest, if the store still has all snapshots. That makes the backup a good one.
func (s Store) finish(ctx context.Context, m Manifest) error {
	sizes, err := s.sizes(ctx)
	if err != nil {
		return err
	}
	if err := m.complete(sizes); err != nil {
		return err
	}
	content, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	if err := s.Bucket.Put(ctx, path.Join(s.Folder, m.Name, manifestFile), append(content, '\n')); err != nil {
		return err
	}
	_, err = s.Find(ctx, m.Name)
	return err
}

// sizes returns the size of each object of all backups. Their names begin with the year, so this skips the many files of an archive.
func (s Store) sizes(ctx context.Context) (map[string]int64, error) {
	objects, err := s.Bucket.List(ctx, s.Folder+"/2")
	sizes := map[string]int64{}
	for key, size := range objects {
		sizes[strings.TrimPrefix(key, s.Folder+"/")] = size
	}
	return sizes, err
}
