//go:build linux

package data

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc64"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	set   = "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$5\r\n*2\r\n1\r\n"
	stamp = "#TS:1766413200\r\n"
)

// snapshot is one as a server writes it: whatever its content is, a checksum follows its end.
func snapshotOf(content string) string {
	text := "REDIS0011" + content + "\xff"
	sum := ^crc64.Update(^uint64(0), crc64.MakeTable(0x95ac9329ac4bc9b5), []byte(text))
	return string(binary.LittleEndian.AppendUint64([]byte(text), sum))
}

func TestScan(t *testing.T) {
	base := snapshotOf("\xfa\x01a\x01b\xfe\x00 with \xff in it \xff\x00\x00\x00\x00\x00\x00\x00\x00")
	tests := []struct {
		name    string
		content string
		good    int
		damaged bool
	}{
		{"nothing", "", 0, false},
		{"commands and a comment", set + stamp + set, 2*len(set) + len(stamp), false},
		{"a snapshot", base, len(base), false},
		{"a snapshot and a command", base + set, len(base) + len(set), false},
		{"a damaged snapshot", strings.Replace(base, "with", "wish", 1) + set, 0, true},
		{"half a command", set + set[:20], len(set), false},
		{"half a number", set + "*3\r\n$", len(set), false},
		{"garbage", set + "garbage" + set, len(set), true},
		{"garbage in a command", set + strings.Replace(set, "$1", "?1", 1), len(set), true},
		{"a wrong length", set + strings.Replace(set, "$5", "$6", 1) + set, len(set), true},
		{"a number that is none", set + "*x\r\n", len(set), true},
		{"zeros", set + "\x00\x00", len(set), true},
		{"zeros in a number", set + "*3\r\n$3\x00\x00", len(set), true},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			good, err := scan(strings.NewReader(tt.content), int64(len(tt.content)))
			require.EqualValues(t, tt.good, good)
			require.Equal(t, tt.damaged, err == errFormat, "%v", err)
		})
	}
}

func FuzzScan(f *testing.F) {
	f.Add(set + stamp + set)
	f.Add(snapshotOf("x") + set)
	f.Fuzz(func(t *testing.T, content string) {
		good, err := scan(strings.NewReader(content), int64(len(content)))
		require.Error(t, err)
		require.LessOrEqual(t, good, int64(len(content)))
		again, err := scan(strings.NewReader(content), good)
		require.Equal(t, good, again, "what is kept is intact: %v", err)
	})
}

// parts writes an append-only file in parts, as servers do since 7.0.
func (d *Dir) parts(t *testing.T, contents ...string) {
	t.Helper()
	d.writeAOF(t)
	var manifest bytes.Buffer
	for i, content := range contents {
		name, kind := fmt.Sprintf("appendonly.aof.%d.incr.aof", i), "i"
		if i == 0 {
			name, kind = "appendonly.aof.1.base.rdb", "b"
		}
		fmt.Fprintf(&manifest, "file %s seq %d type %s\n", name, max(i, 1), kind)
		require.NoError(t, os.WriteFile(filepath.Join(d.path, conf.AppendDir, name), []byte(content), 0o600))
	}
	require.NoError(t, os.WriteFile(d.manifest(), manifest.Bytes(), 0o600))
}

func TestRepair(t *testing.T) {
	d := open(t, settings.AOF)
	d.parts(t, snapshotOf("x"), set+"garbage", set)
	d.start = d.Start()
	done, err := d.Recover()
	require.NoError(t, err)
	require.Empty(t, done, "something would be lost")
	r, err := d.Repair()
	require.NoError(t, err)
	require.Equal(t, Repaired{File: "appendonly.aof.1.incr.aof", Kept: int64(len(set)), Lost: int64(len("garbage") + len(set))}, r)
	for name, want := range map[string]string{
		fmt.Sprintf("appendonly.aof.1.incr.aof.%d.damaged", len(set)): "garbage",
		"appendonly.aof.2.incr.aof.damaged":                           set,
		"appendonlydir/appendonly.aof.1.incr.aof":                     set,
		"appendonlydir/appendonly.aof.manifest":                       "file appendonly.aof.1.base.rdb seq 1 type b\nfile appendonly.aof.1.incr.aof seq 1 type i\n",
	} {
		content, err := os.ReadFile(d.file(name))
		require.NoError(t, err)
		require.Equal(t, want, string(content), name)
	}
	r, err = d.Repair()
	require.NoError(t, err)
	require.Equal(t, Repaired{}, r, "it is not damaged any more")
	require.True(t, d.Start().AppendOnly)
}

// What came after the last rewrite is damaged from its first byte on. All that is in the file before it stays.
func TestRepairKeepsTheBase(t *testing.T) {
	d := open(t, settings.AOF)
	d.parts(t, snapshotOf("x"), "garbage")
	d.start = d.Start()
	r, err := d.Repair()
	require.NoError(t, err)
	require.Equal(t, Repaired{File: "appendonly.aof.1.incr.aof", Lost: int64(len("garbage"))}, r)
}

func TestNothingIsLeftBesideAnEmptyBase(t *testing.T) {
	d := open(t, settings.AOF)
	d.parts(t, snapshotOf(""), "garbage")
	d.start = d.Start()
	_, err := d.Repair()
	require.ErrorIs(t, err, ErrNothingLeft)
}

func TestRepairOfOneFile(t *testing.T) {
	d := open(t, settings.AOF)
	require.NoError(t, os.WriteFile(d.file(conf.AppendFile), []byte(snapshotOf("x")+set+"garbage"), 0o600))
	d.start = d.Start()
	r, err := d.Repair()
	require.NoError(t, err)
	require.Equal(t, conf.AppendFile, r.File)
	require.EqualValues(t, len("garbage"), r.Lost)
}

func TestNothingToRepairWith(t *testing.T) {
	d := open(t, settings.AOF)
	d.parts(t, snapshotOf("x")[:12], set)
	d.start = d.Start()
	_, err := d.Repair()
	require.ErrorIs(t, err, ErrNothingLeft)
	d = open(t, settings.RDB)
	d.writeSnapshot(t, "a", "1")
	d.start = d.Start()
	_, err = d.Repair()
	require.ErrorIs(t, err, ErrNothingLeft)

	// It may just be of a newer version.
	require.NoError(t, os.WriteFile(d.file(conf.SnapshotName), []byte(snapshotOf("x")), 0o600))
	r, err := d.Repair()
	require.NoError(t, err)
	require.Equal(t, Repaired{}, r)
}

// Another file is used only if nothing is lost by that.
func TestHeal(t *testing.T) {
	const poll = aof + "master_replid:b master_repl_offset:50 db0:keys=1 rdb_changes_since_last_save:1"
	header := func(offset string) string {
		return snapshotOf("\xfa\x07repl-id\x01b\xfa\x0brepl-offset\x02" + offset + "\xfe")
	}
	tests := []struct {
		name, snapshot string
		healed         bool
	}{
		{"a snapshot with as much", header("50"), true},
		{"a snapshot with less", header("49"), false},
		{"a damaged snapshot", strings.Replace(header("50"), "\xfe", "\xfd", 1), false},
		{"no snapshot", "", false},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			d := open(t, settings.AOF)
			update(t, d, poll)
			d.parts(t, snapshotOf("x"), set+"garbage")
			if tt.snapshot != "" {
				require.NoError(t, os.WriteFile(d.file(conf.SnapshotName), []byte(tt.snapshot), 0o600))
			}
			require.True(t, d.Start().AppendOnly)
			done, err := d.Recover()
			require.NoError(t, err)
			require.Equal(t, tt.healed, done != "", done)
			require.Equal(t, !tt.healed, d.Start().AppendOnly)
		})
	}
}
