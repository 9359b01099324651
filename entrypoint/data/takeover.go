//go:build linux

package data

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
)

// dataFiles are the names of a server's data files. Only one of them has the newest data.
var dataFiles = []string{conf.SnapshotName, conf.AppendDir, conf.AppendFile}

// TakeOver copies the data that another server left at the top of the volume, when this release uses the volume for the
// first time. It returns the path of what it copied, or "". The other server's files stay as they are, and keep room to
// grow: it may still run.
func TakeOver(volume, dir string) (from string, err error) {
	for _, name := range append([]string{MetadataFile}, dataFiles...) {
		if _, err := os.Lstat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return "", err // this release has its own data
		}
	}
	var newest, size int64
	for _, name := range dataFiles {
		path := filepath.Join(volume, name)
		written, bytes, err := measure(path)
		if err != nil {
			return "", fmt.Errorf("find the data of another server: %w", err)
		}
		if written > newest {
			from, newest, size = path, written, bytes
		}
	}
	if from == "" {
		return "", nil
	}
	copied := filepath.Join(dir, "temp-copy")
	if err := os.RemoveAll(copied); err != nil { // an earlier attempt was interrupted
		return "", fmt.Errorf("copy %s: %w", from, err)
	}
	if free, err := free(volume); err != nil || free < 2*size {
		return "", errors.Join(err, fmt.Errorf("copy %s: the volume needs %d MB of free space, and has %d MB", from, 2*size>>20+1, free>>20))
	}
	if err := copyTree(from, copied); err != nil {
		return "", fmt.Errorf("copy %s: %w", from, err)
	}
	return from, os.Rename(copied, filepath.Join(dir, filepath.Base(from)))
}

// measure returns when any file at a path was last written, and the size of all; zeros if there is none.
func measure(path string) (written, size int64, err error) {
	err = filepath.WalkDir(path, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		info, err := entry.Info()
		if err == nil {
			written, size = max(written, info.ModTime().UnixNano()), size+info.Size()
		}
		return err
	})
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return written, size, err
}

// copyTree copies a file, or a directory of files. The manifest of append-only files is the last one in the directory, and
// is copied first. If the other server starts new files meanwhile, a listed file is missing, which is an error.
func copyTree(from, to string) error {
	entries, err := os.ReadDir(from)
	if errors.Is(err, syscall.ENOTDIR) {
		return copyFile(from, 0, to)
	}
	if err == nil {
		err = os.Mkdir(to, 0o700)
	}
	for _, entry := range slices.Backward(entries) {
		if err == nil {
			err = copyFile(filepath.Join(from, entry.Name()), 0, filepath.Join(to, entry.Name()))
		}
	}
	return err
}

// copyFile copies a file from an offset on, and waits for the disk.
func copyFile(from string, offset int64, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	if _, err := in.Seek(offset, io.SeekStart); err != nil {
		return err
	}
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Sync(), out.Close())
}
