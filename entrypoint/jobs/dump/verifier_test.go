package dump

import (
	"encoding/binary"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVerifier(t *testing.T) {
	const sum = 0xe9c6d914c4b8d9ca // crc64.c of the servers names it for these digits
	data := binary.LittleEndian.AppendUint64([]byte("123456789"), sum)
	check := func(data []byte, step int) error {
		var v Verifier
		for rest := data; len(rest) > 0; rest = rest[min(step, len(rest)):] {
			_, _ = v.Write(rest[:min(step, len(rest))])
		}
		require.EqualValues(t, len(data), v.Size)
		return v.Check()
	}
	for step := 1; step <= len(data); step++ {
		require.NoError(t, check(data, step), "written in pieces of %d", step)
	}
	require.Error(t, check(data[:len(data)-1], 5), "truncated")
	require.Error(t, check(data[:3], 5), "hardly begun")
	require.NoError(t, check(append([]byte("123456789"), make([]byte, 8)...), 5), "without a checksum")
	data[4]++
	require.Error(t, check(data, 5), "changed")
}
