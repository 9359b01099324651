package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
)

func call(environ []string, args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	code = Run(context.Background(), args, environ, &out, &errs)
	return code, out.String(), errs.String()
}

func TestUsage(t *testing.T) {
	for name, args := range map[string][]string{
		"nothing": {}, "unknown": {"run"}, "verify without an endpoint": {"verify"}, "verify with an unknown flag": {"verify", "--wirte", "x"},
		"promote by two ways": {"promote", "--no-fence", "--source-is-gone"}, "promote in no time": {"promote", "--timeout", "0s"}, "promote of what": {"promote", "x"},
		"switchover to two pods": {"switchover", "a", "b"}, "switchover in no time": {"switchover", "--timeout", "0s"},
		"clients of what": {"clients", "x"}, "status of what": {"status", "--text", "x"},
		"restore of what": {"restore", "x"},
	} {
		t.Run(name, func(t *testing.T) {
			code, stdout, stderr := call(nil, args...)
			require.Equal(t, exit.Misused, code)
			require.Empty(t, stdout)
			require.NotEmpty(t, stderr)
		})
	}
}

func TestPromoteOutsideOfAPod(t *testing.T) {
	code, _, stderr := call(nil, "promote")
	require.Equal(t, exit.Failure, code)
	require.Contains(t, stderr, "run it in the container of the server")
}

// Process 1 has to get the reason.
func TestRestoreOutsideOfAPod(t *testing.T) {
	_, stdout, _ := call(nil, "restore")
	var progress backup.Progress
	require.NoError(t, json.Unmarshal([]byte(stdout), &progress))
	require.Contains(t, progress.Result.Error, "ENTRYPOINT_POD_NAME")
}
