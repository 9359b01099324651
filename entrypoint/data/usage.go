//go:build linux

package data

import (
	"fmt"
	"syscall"
)

// Usage is how full a volume is, in bytes. As in df, space that is reserved for root does not count.
type Usage struct {
	Used int64 `json:"used"`
	Size int64 `json:"size"`
}

// UsageOf returns the usage of the volume that has this path.
func UsageOf(path string) (Usage, error) {
	var s syscall.Statfs_t
	if err := syscall.Statfs(path, &s); err != nil {
		return Usage{}, fmt.Errorf("read the free space of the volume: %w", err)
	}
	used := int64(s.Blocks-s.Bfree) * s.Bsize
	return Usage{Used: used, Size: used + int64(s.Bavail)*s.Bsize}, nil
}

// free returns how many bytes can still be written to a volume.
func free(path string) (int64, error) {
	u, err := UsageOf(path)
	return u.Size - u.Used, err
}
