//go:build linux

package data

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/rdb"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// MetadataFile is the name of the file with the Metadata, beside the data.
const MetadataFile = "entrypoint-data"

// Dir is a data directory. It is used by one goroutine.
type Dir struct {
	Last int64 // the Unix time when the Metadata on disk was written; 0: there was none

	path        string
	persistence string // as the settings ask for it
	bootID      string
	timeout     time.Duration // see saveTimeout
	process     uint64        // number of the last server process
	meta        Metadata
	saved       Metadata
	pair        Pair       // the Metadata on disk; a Pair can be saved even if the disk is full
	writing     sync.Mutex // held while the pair is written
	durable     uint64     // the last server process whose Metadata was synced to the disk
	start       Start      // of the current server
}

// Open reads the Metadata of a directory. After an error the Dir works without it: such data never counts as complete. Process
// is the highest number of a server process in the pod's other records.
func Open(path, persistence string, process uint64) (*Dir, error) {
	d := &Dir{path: path, persistence: persistence, bootID: bootID(), timeout: saveTimeout}
	d.pair.Path = d.file(MetadataFile)
	if file, err := os.Stat(d.pair.Path); err == nil {
		d.Last = file.ModTime().Unix()
	}
	err := d.pair.Load(&d.meta)
	if err != nil {
		d.meta = Metadata{}
	}
	d.process = max(process, d.meta.Process)
	return d, err
}

func (d *Dir) file(name string) string { return filepath.Join(d.path, name) }

// Start says which data on disk a new server loads, and how complete it is.
type Start struct {
	AppendOnly bool     // it loads the append-only file
	Process    uint64   // its number: grows with each process that the data has had
	Since      uint64   // the first process from which on nothing was lost; Process itself if in doubt
	Position   Position // of an append-only file, which does not contain its replication offset
	Forks      []Fork   // where earlier histories of the data ended
}

// Start returns how to start the next server: with the files that have the newest data, whatever persistence the settings
// ask for. With the wrong persistence, the server would start empty.
func (d *Dir) Start() Start {
	d.remove("temp-*.rdb", 0) // left by a server that was killed while it saved
	d.remove("temp-*.aof", 0)
	m := &d.meta
	d.process++
	start := Start{Process: d.process, Since: d.process, AppendOnly: d.newestInAOF(), Forks: m.Forks}
	complete := false
	if start.AppendOnly {
		// A machine that went down may have lost the end of the file.
		if m.Clean || m.Complete && m.BootID == d.bootID {
			start.Position = m.Position
			complete = m.Clean || m.Alone
		}
	} else {
		// The server exits if it can't load the snapshot.
		header, err := rdb.ReadFile(d.file(conf.SnapshotName))
		start.AppendOnly = errors.Is(err, fs.ErrNotExist) && d.persistence == settings.AOF && !d.hasAOF()
		complete = err == nil && m.Clean && header.Replid == m.Replid && header.Offset >= m.Offset
		if err != nil || header.Replid != m.Replid || header.Offset < m.Written {
			// The writes after the snapshot are lost.
			m.Written = 0
			m.HasData = err == nil && header.HasData
		}
		if header.Replid != m.Replid {
			start.Forks = nil
		}
	}
	if complete && m.Since > 0 {
		start.Since = m.Since
	}
	m.Clean = false
	d.start = start
	return start
}

func (d *Dir) newestInAOF() bool {
	switch d.meta.Files {
	case settings.AOF:
		return d.hasAOF()
	case "":
		// There is no Metadata.
		_, err := os.Stat(d.file(conf.SnapshotName))
		return d.hasAOF() && (d.persistence == settings.AOF || err != nil)
	default:
		return false
	}
}

func (d *Dir) hasAOF() bool {
	for _, name := range []string{conf.AppendDir, conf.AppendFile} {
		if _, err := os.Stat(d.file(name)); err == nil {
			return true
		}
	}
	return false
}

// Update updates the Metadata from a server's INFO. Master is the position of its master, if it has one.
func (d *Dir) Update(i info.Info, master Position) error {
	m := &d.meta
	before := m.Position
	if !m.update(i, d.persistence) {
		return nil
	}
	m.BootID, m.Process, m.Since = d.bootID, d.start.Process, d.start.Since
	switch {
	case m.Replid == master.Replid:
		m.Forks = master.Forks
	case d.start.Position.Replid != "" && m.Replid != before.Replid:
		// The server loaded an append-only file, and continues it with a new replication id.
		offset := m.Offset
		before.fork(before.Offset)
		m.Position = Position{HasData: m.HasData, Replid: m.Replid, Offset: offset, Forks: before.Forks}
	}
	d.start.Position = Position{}
	return d.save(Cached)
}

// errDiskStalls means that the disk is slow. The write goes on in the background.
var errDiskStalls = errors.New("the disk stalls")

// saveTimeout is how long the goroutine that polls the server waits for the disk.
const saveTimeout = 100 * time.Millisecond

func (d *Dir) save(durability Durability) error {
	if durability == Durable {
		d.writing.Lock()
		defer d.writing.Unlock()
		return d.pair.Save(d.meta, durability)
	}
	if reflect.DeepEqual(d.saved, d.meta) {
		return nil
	}
	if !d.writing.TryLock() {
		return errDiskStalls
	}
	state := d.meta
	state.Forks = slices.Clone(state.Forks)
	done := make(chan error, 1)
	go func() {
		// After a crash of the machine, the Metadata of an earlier process would say that the server shut down cleanly.
		err := d.pair.Save(state, Durability(state.Process > d.durable))
		if err == nil {
			d.durable = state.Process
		}
		d.writing.Unlock()
		done <- err
	}()
	select {
	case err := <-done:
		if err == nil {
			d.saved = state
		}
		return err
	case <-time.After(d.timeout):
		return errDiskStalls
	}
}

// Restored is the name of a downloaded snapshot, which LoadRestored moves into place. The next start deletes a
// leftover.
const Restored = "temp-restored.rdb"

// LoadRestored makes the next server process load the downloaded snapshot. With the append-only file enabled,
// the snapshot becomes its beginning, so that new writes are logged at once.
func (d *Dir) LoadRestored() error {
	d.Drop()
	name := conf.SnapshotName
	if d.persistence == settings.AOF {
		name = conf.AppendFile
	}
	d.meta = Metadata{Files: d.persistence}
	if err := d.save(Durable); err != nil { // no server is running that would have to wait
		return err
	}
	return os.Rename(d.file(Restored), d.file(name))
}

// Drop deletes all data files that a server would load.
func (d *Dir) Drop() {
	for _, name := range dataFiles {
		_ = os.RemoveAll(d.file(name)) // if it stays, the server reports a load error
	}
}

// HasRoom returns an error if the volume has less room for data than it needs, even without the present files.
func (d *Dir) HasRoom(need int64) error {
	room, err := free(d.path)
	for _, name := range dataFiles {
		_, size, _ := measure(d.file(name))
		room += size
	}
	if err == nil && room < need {
		err = fmt.Errorf("it needs %d MB, and there are %d MB", need>>20+1, room>>20)
	}
	return err
}

// IsFree reports whether the volume has room for more data.
func (d *Dir) IsFree(need int64) bool {
	room, err := free(d.path)
	return err == nil && room >= need
}

// Clear deletes the data files. The running server must write new ones.
func (d *Dir) Clear() error {
	d.Drop()
	d.meta.Files, d.meta.Complete, d.meta.Clean = settings.RDB, false, false
	return d.save(Cached)
}

// Complete reports whether the append-only file has every write up to the last Update.
func (d *Dir) Complete() bool { return d.meta.Complete }

// Position returns the position of the data at the last Update.
func (d *Dir) Position() Position { return d.meta.Position }

// MarkStopped records that a server shut down cleanly, and whether it saved a snapshot at the end.
func (d *Dir) MarkStopped(snapshot bool) error {
	m := &d.meta
	m.Clean = m.Complete
	if snapshot {
		header, err := rdb.ReadFile(d.file(conf.SnapshotName))
		if err != nil {
			return fmt.Errorf("read the last snapshot: %w", err)
		}
		m.Clean = header.Replid == m.Replid && header.Offset >= m.Offset
		m.Files, m.Offset = settings.RDB, max(m.Offset, header.Offset)
	}
	return d.save(Durable)
}

// Diverged reports whether this server accepted writes as master that the other one does not have.
func (d *Dir) Diverged(other Position) bool { return !d.meta.writtenPosition().Within(other) }

// maxPreserved is how many snapshots are kept of writes that no other pod had: more could fill
// the volume.
const maxPreserved = 3

// Preserve renames the snapshot that was just saved, because it has writes that no other pod has. It returns the new name.
func (d *Dir) Preserve() (string, error) {
	name := fmt.Sprintf("diverged-%s-%d.rdb", d.meta.Replid, max(d.meta.Written, d.meta.Offset))
	if err := os.Rename(d.file(conf.SnapshotName), d.file(name)); err != nil {
		return "", fmt.Errorf("keep the writes that no other pod has: %w", err)
	}
	d.remove("diverged-*.rdb", maxPreserved)
	d.meta.Written, d.meta.HasData = 0, false
	return name, d.save(Cached)
}

// remove deletes the files that match a pattern, except the newest ones.
func (d *Dir) remove(pattern string, newest int) {
	paths, _ := filepath.Glob(d.file(pattern)) // no pattern here is wrong
	written := func(path string) (at int64) {
		if info, err := os.Stat(path); err == nil {
			at = info.ModTime().UnixNano()
		}
		return at
	}
	slices.SortFunc(paths, func(a, b string) int { return cmp.Compare(written(b), written(a)) })
	for _, path := range paths[min(newest, len(paths)):] {
		_ = os.RemoveAll(path) // the next start tries again
	}
}
