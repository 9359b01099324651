package dump

import (
	"encoding/binary"
	"errors"
	"hash/crc64"

	"github.com/helm-valkey/helm-valkey/entrypoint/rdb"
)

// Verifier verifies a snapshot that is written to it. The last eight bytes of a snapshot are the checksum of
// all bytes before.
type Verifier struct {
	Size int64
	sum  uint64 // of all but the last bytes
	last []byte
}

// Write never fails.
func (v *Verifier) Write(p []byte) (int, error) {
	v.Size += int64(len(p))
	if len(p) >= rdb.SumLength {
		v.add(v.last)
		v.add(p[:len(p)-rdb.SumLength])
		v.last = append(v.last[:0], p[len(p)-rdb.SumLength:]...)
		return len(p), nil
	}
	v.last = append(v.last, p...)
	if more := len(v.last) - rdb.SumLength; more > 0 {
		v.add(v.last[:more])
		v.last = append(v.last[:0], v.last[more:]...)
	}
	return len(p), nil
}

// add undoes the inversion before and after each update in Go's crc64. Valkey's has none.
func (v *Verifier) add(p []byte) { v.sum = ^crc64.Update(^v.sum, rdb.CRC, p) }

// Sum returns the checksum.
func (v *Verifier) Sum() uint64 { return v.sum }

// Check reports whether the snapshot is complete. With rdbchecksum off, there is no checksum to compare.
func (v *Verifier) Check() error {
	if len(v.last) < rdb.SumLength {
		return errors.New("the snapshot has no end")
	}
	if written := binary.LittleEndian.Uint64(v.last); written != 0 && written != v.sum {
		return errors.New("the snapshot is damaged: its checksum is wrong")
	}
	return nil
}
