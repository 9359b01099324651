//go:build linux

package data

import (
	"bufio"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/rdb"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// damaged is the suffix of files that no server loads any more. They are kept for an investigation.
const damaged = ".damaged"

// Recover replaces files that the server could not load by others, if no data is lost by that. It returns what it did, or
// "".
func (d *Dir) Recover() (done string, err error) {
	m := &d.meta
	clean := d.start.Since < d.start.Process // before the server tried to load the files
	if !d.start.AppendOnly {
		if !m.Complete || !d.hasAOF() {
			return "", nil
		}
		m.Files, m.Clean = settings.AOF, clean
		return "the append-only file has the same data as the snapshot", d.setAside(conf.SnapshotName)
	}
	// A master's offset grows even without writes.
	has := m.Offset
	if m.Written > 0 {
		has = m.Written
	}
	header, err := rdb.ReadFile(d.file(conf.SnapshotName))
	if err == nil && m.Replid != "" && header.Replid == m.Replid && header.Offset >= has && intactSnapshot(d.file(conf.SnapshotName)) {
		m.Files, m.Clean = settings.RDB, clean
		return "the snapshot has the same data as the append-only file", d.setAside(conf.AppendDir, conf.AppendFile)
	}
	found, later, err := d.findDamage()
	if err != nil || !found.torn || len(later) > 0 {
		return "", err
	}
	return "removed zeros from the end of the append-only file: the machine went down before it had written there", os.Truncate(found.path, found.good)
}

func intactSnapshot(path string) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()
	_, err = rdb.Skip(bufio.NewReaderSize(file, 64<<10))
	return err == nil
}

// SetAside renames the newest files, which a server could not load, so that the next one starts without them.
func (d *Dir) SetAside() error {
	names := []string{conf.SnapshotName}
	if d.newestInAOF() {
		names = []string{conf.AppendDir, conf.AppendFile}
	}
	d.meta = Metadata{}
	return d.setAside(names...)
}

func (d *Dir) setAside(names ...string) error {
	var errs []error
	for _, name := range names {
		if _, err := os.Stat(d.file(name)); err == nil {
			errs = append(errs, os.RemoveAll(d.file(name+damaged)), os.Rename(d.file(name), d.file(name+damaged)))
		}
	}
	return errors.Join(append(errs, d.save(Cached))...)
}

// Repaired is the result of repairing an append-only file.
type Repaired struct {
	File string // the damaged file
	Kept int64  // bytes before the damage
	Lost int64  // bytes that no server loads any more, in this file and later ones
}

// ErrNothingLeft means that a server can't load any part of its newest files.
var ErrNothingLeft = errors.New("no part of it can be loaded")

// Repair cuts the append-only file at the first damage. The rest is kept in other files. If there is no damage, it changes
// nothing, and returns no file.
func (d *Dir) Repair() (r Repaired, err error) {
	if !d.start.AppendOnly {
		if intactSnapshot(d.file(conf.SnapshotName)) {
			return r, nil
		}
		return r, fmt.Errorf("the snapshot is damaged: %w", ErrNothingLeft)
	}
	found, later, err := d.findDamage()
	switch {
	case err != nil:
		return r, err
	case found.path == "":
		return r, nil
	case found.good == 0 && found.alone:
		return r, fmt.Errorf("%s is damaged at its beginning: %w", filepath.Base(found.path), ErrNothingLeft)
	}
	r = Repaired{File: filepath.Base(found.path), Kept: found.good, Lost: found.size - found.good}
	if err := copyFile(found.path, found.good, d.file(fmt.Sprintf("%s.%d%s", r.File, r.Kept, damaged))); err != nil {
		return r, fmt.Errorf("keep the damaged rest: %w", err)
	}
	if err := d.removeFromManifest(later); err != nil {
		return r, err
	}
	for _, path := range later {
		_, size, _ := measure(path)
		r.Lost += size
		if err := os.Rename(path, d.file(filepath.Base(path)+damaged)); err != nil {
			return r, fmt.Errorf("keep what came after the damage: %w", err)
		}
	}
	// The saved Metadata does not describe the repaired data.
	d.meta = Metadata{Files: settings.AOF}
	return r, errors.Join(os.Truncate(found.path, found.good), d.save(Cached))
}

func (d *Dir) manifest() string {
	return filepath.Join(d.path, conf.AppendDir, conf.AppendFile+".manifest")
}

// findDamage returns the first damage in the append-only file, and the files that come after that. Its path is empty if
// there is none.
func (d *Dir) findDamage() (found damage, later []string, err error) {
	paths := []string{d.file(conf.AppendFile)}
	manifest, err := os.ReadFile(d.manifest())
	if err == nil {
		paths = nil
		for line := range strings.Lines(string(manifest)) {
			if name, kind := manifestLine(line); name != "" && kind != "h" {
				paths = append(paths, filepath.Join(d.path, conf.AppendDir, name))
			}
		}
	} else if !errors.Is(err, fs.ErrNotExist) {
		return found, nil, fmt.Errorf("find the append-only file: %w", err)
	}
	alone := true
	for i, path := range paths {
		found, intact, err := inspect(path)
		if err != nil {
			return found, nil, err
		}
		found.alone = alone
		if last := i == len(paths)-1; !intact || found.good < found.size && !last {
			return found, paths[i+1:], nil
		}
		header, err := rdb.ReadFile(path) // the first part is a snapshot, often an empty one
		alone = alone && err == nil && !header.HasData
	}
	return damage{}, nil, nil
}

// manifestLine returns the name and type of a part of the append-only file: "b" is the base, "i" has the writes after that,
// and "h" is outdated.
func manifestLine(line string) (name, kind string) {
	fields := strings.Fields(line)
	for i := 0; i+1 < len(fields); i += 2 {
		switch fields[i] {
		case "file":
			name = fields[i+1]
		case "type":
			kind = fields[i+1]
		}
	}
	return name, kind
}

// removeFromManifest removes parts from the list of those that a server loads.
func (d *Dir) removeFromManifest(paths []string) error {
	if len(paths) == 0 {
		return nil
	}
	content, err := os.ReadFile(d.manifest())
	if err != nil {
		return fmt.Errorf("read the list of append-only files: %w", err)
	}
	var kept strings.Builder
	for line := range strings.Lines(string(content)) {
		name, _ := manifestLine(line)
		if !slices.Contains(paths, filepath.Join(d.path, conf.AppendDir, name)) {
			kept.WriteString(line)
		}
	}
	if err := Replace(d.manifest(), []byte(kept.String()), Durable); err != nil {
		return fmt.Errorf("write the list of append-only files: %w", err)
	}
	return nil
}
