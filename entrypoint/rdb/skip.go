package rdb

import (
	"bufio"
	"encoding/binary"
	"errors"
	"hash/crc64"
)

// SumLength is the length of the checksum at the end of a snapshot.
const SumLength = 8

// CRC is the table for that checksum: the polynomial of Valkey's crc64.c, with reversed bits.
var CRC = crc64.MakeTable(0x95ac9329ac4bc9b5)

// Begins reports whether a file begins with a snapshot: an append-only file may.
func Begins(r *bufio.Reader) bool {
	magic, _ := r.Peek(len("VALKEY"))
	return string(magic) == "VALKEY" || string(magic[:min(len(magic), 5)]) == "REDIS"
}

// Skip reads a snapshot, which the file may go on after, and returns its length. The end is where the checksum of all
// before it follows.
func Skip(r *bufio.Reader) (length int64, err error) {
	for sum := uint64(0); ; {
		b, err := r.ReadByte()
		if err != nil {
			return 0, errors.New("the snapshot is damaged")
		}
		length++
		sum = CRC[byte(sum)^b] ^ sum>>8
		if b != opEOF {
			continue
		}
		next, _ := r.Peek(SumLength + 1)
		if len(next) < SumLength {
			continue
		}
		// With rdbchecksum off there are zeros, which could be anywhere: they count at the end of the file.
		if written := binary.LittleEndian.Uint64(next); written == sum || written == 0 && len(next) == SumLength {
			_, err = r.Discard(SumLength)
			return length + SumLength, err
		}
	}
}
