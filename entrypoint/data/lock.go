//go:build linux

package data

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// LockFile is locked for as long as a process may write to its directory.
const LockFile = "entrypoint-lock"

// ErrInUse means that another process has the lock.
var ErrInUse = errors.New("another process uses the data directory")

// lockFor is the timeout for the lock. A file system whose lock service is unreachable never answers.
const lockFor = 10 * time.Second

// Lock locks a data directory. The lock belongs to the open file, and to all processes that inherit it. Other processes
// see owner in their error.
func Lock(dir, owner string) (*os.File, error) {
	file, err := os.OpenFile(filepath.Join(dir, LockFile), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("lock the data directory: %w", err)
	}
	done := make(chan error, 1)
	go func() { done <- syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) }()
	select {
	case err = <-done:
	case <-time.After(lockFor):
		return nil, errors.New("lock the data directory: the file system does not answer")
	}
	switch {
	case errors.Is(err, syscall.EWOULDBLOCK):
		text := make([]byte, 100)
		n, _ := file.ReadAt(text, 0)
		err = fmt.Errorf("%w: %s", ErrInUse, strings.TrimSpace(string(text[:n])))
	case err != nil:
		err = fmt.Errorf("lock the data directory: %w", err)
	default:
		// On a full disk, the owner's name is missing.
		_ = file.Truncate(0)
		_, _ = file.WriteAt([]byte(owner+"\n"), 0)
		return file, nil
	}
	return nil, errors.Join(err, file.Close())
}
