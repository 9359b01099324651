//go:build linux

package server

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

func TestMemoryKills(t *testing.T) {
	for file, content := range map[string]string{
		"memory.events":             "low 0\nhigh 0\nmax 9\noom 3\noom_kill 2\noom_group_kill 0\n",
		"memory/memory.oom_control": "oom_kill_disable 0\nunder_oom 0\noom_kill 2\n",
	} {
		group := t.TempDir()
		require.Zero(t, MemoryKills(group))
		require.NoError(t, os.Mkdir(filepath.Join(group, "memory"), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(group, file), []byte(content), 0o600))
		require.Equal(t, 2, MemoryKills(group), file)
	}
}

func TestMemoryLimit(t *testing.T) {
	for name, tt := range map[string]struct {
		file, content string
		want          int64
	}{
		"version 2":                {"memory.max", "536870912\n", 512 << 20},
		"version 2, without limit": {"memory.max", "max\n", 0},
		"version 1":                {"memory/memory.limit_in_bytes", "536870912\n", 512 << 20},
		"version 1, without limit": {"memory/memory.limit_in_bytes", "9223372036854771712\n", 0},
		"none":                     {"other", "1", 0},
	} {
		t.Run(name, func(t *testing.T) {
			group := t.TempDir()
			path := filepath.Join(group, tt.file)
			require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
			require.NoError(t, os.WriteFile(path, []byte(tt.content), 0o600))
			require.Equal(t, tt.want, MemoryLimit(group))
		})
	}
}

// The value of a directive may be a secret, and pods show their status to everybody.
func TestRefusedDirective(t *testing.T) {
	for refused, want := range map[resp.Error]string{
		"ERR CONFIG SET failed (possibly related to argument 'x') - can't set immutable config":     "x needs a restart of the pod",
		"ERR CONFIG SET failed (possibly related to argument 'x') - argument must be 'yes' or 'no'": "the server refuses x: argument must be 'yes' or 'no'",
		"ERR Invalid argument 's3cret' for CONFIG SET 'x' - argument must be a memory value":        "the server refuses x: argument must be a memory value",
		"ERR Unsupported CONFIG parameter: x":                                                       "x needs a restart of the pod",
	} {
		require.Equal(t, want, refusedDirective("x", refused))
	}
}
