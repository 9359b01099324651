package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// programs puts scripts into PATH, in place of Helm and kubectl.
func programs(t *testing.T, scripts map[string]string) {
	t.Helper()
	dir := t.TempDir()
	for name, script := range scripts {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script), 0o700))
	}
	t.Setenv("PATH", dir+":/usr/bin:/bin")
	t.Setenv("HELM_BIN", "")
}

func TestBackup(t *testing.T) {
	manifest, err := filepath.Abs("../../tests/render/testdata/tls.golden.yaml")
	require.NoError(t, err)
	helm := `case "$1" in history) echo '[{"revision":1,"status":"deployed"}]';; get) cat ` + manifest + `;; esac`
	kubectl := `case "$2 $3" in
"create job") [ "$5" = --from=cronjob/rel-valkey-backup ] || exit 9;;
"logs --follow") # kubectl 1.34 does not wait for the container
	if mkdir "$0.asked" 2>/dev/null; then echo 'container "backup" is waiting to start: ContainerCreating' >&2; exit 1; fi
	echo "what it says";;
"get pod") echo Completed %s;;
"get job") echo -n %s;;
esac`
	for _, tt := range []struct {
		state, reason string
		code          int
		want          string
	}{
		{"1/", "Completed", Clean, ""},
		{"/1", "Error", Failure, ""},
		{"/1", "OOMKilled", Failure, "raise backup.resources.limits.memory"},
	} {
		programs(t, map[string]string{"helm": helm, "kubectl": fmt.Sprintf(kubectl, tt.reason, tt.state)})
		stdout, stderr, code := execute("", "backup", "rel")
		require.Equal(t, tt.code, code, stderr)
		require.Contains(t, stdout, "what it says")
		require.Contains(t, stderr, tt.want)
	}
	programs(t, map[string]string{"helm": `[ "$1" = get ] || echo '[{"revision":1,"status":"deployed"}]'`, "kubectl": ""})
	_, stderr, code := execute("", "backup", "rel")
	require.Equal(t, Failure, code)
	require.Contains(t, stderr, "set backup.enabled")
}
