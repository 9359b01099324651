//go:build unix

package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/plugin/status"
)

// kubectl answers for a release whose pods are as real ones were, except one that hangs and one that is Pending.
const kubectl = `#!/bin/sh
case "$*" in
*" get "*) cat "$ANSWERS/objects.json" ;;
*" exec hv-replica-1 "*) exec sleep 60 ;;
*" exec hv-"*" --container=valkey -- /opt/entrypoint/entrypoint status") while [ "$1" != exec ]; do shift; done; cat "$ANSWERS/${2#hv-}.json" ;;
*) echo "what is $*" >&2; exit 1 ;;
esac
`

func fakeKubectl(t *testing.T) {
	t.Helper()
	answers, err := filepath.Abs("../status/testdata")
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kubectl"), []byte(kubectl), 0o755))
	t.Setenv("ANSWERS", answers)
	t.Setenv("HELM_NAMESPACE", "shop")
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
}

// A pod that hangs costs no more than the timeout, and nothing of what the others say.
func TestStatus(t *testing.T) {
	fakeKubectl(t)
	began := time.Now()
	stdout, stderr, code := execute("", "status", "hv", "--timeout", "3s")
	require.Less(t, time.Since(began), 20*time.Second)
	require.Equal(t, Findings, code, stderr)
	want, err := os.ReadFile("../status/testdata/text.golden")
	require.NoError(t, err)
	require.Equal(t, string(want), stdout)

	stdout, stderr, code = execute("", "status", "hv", "--timeout", "3s", "-o", "json")
	require.Equal(t, Findings, code, stderr)
	var r status.Release
	require.NoError(t, json.Unmarshal([]byte(stdout), &r))
	require.Len(t, r.Problems, 2)
	require.EqualValues(t, 10, r.Pods[0].Server.Data.Keys)
	require.Equal(t, "10.0.1.2:6379", r.Pods[len(r.Pods)-1].Sentinel.Master)
}

// once ends a command when it has written something.
type once struct {
	bytes.Buffer
	end context.CancelFunc
}

func (o *once) Write(text []byte) (int, error) {
	defer o.end()
	return o.Buffer.Write(text)
}

func TestStatusIsWatched(t *testing.T) {
	fakeKubectl(t)
	ctx, end := context.WithCancel(t.Context())
	stdout := once{end: end}
	require.Equal(t, Findings, Run(ctx, []string{"status", "hv", "--watch", "--timeout", "100ms"}, strings.NewReader(""), &stdout, io.Discard))
	require.True(t, strings.HasPrefix(stdout.String(), clearTerminal+"hv"), stdout.String())
}

func TestStatusWithoutARelease(t *testing.T) {
	fakeKubectl(t)
	t.Setenv("ANSWERS", t.TempDir())
	require.NoError(t, os.WriteFile(filepath.Join(os.Getenv("ANSWERS"), "objects.json"), []byte(`{"kind":"List","items":[]}`), 0o644))
	_, stderr, code := execute("", "status", "hv")
	require.Equal(t, Failure, code)
	require.Contains(t, stderr, "no release hv of the valkey chart in namespace shop")

	const asleep = `{"kind":"StatefulSet","metadata":{"namespace":"shop","labels":{"app.kubernetes.io/instance":"hv","helm.sh/chart":"valkey-0.1.0"}},"spec":{"replicas":0}}`
	require.NoError(t, os.WriteFile(filepath.Join(os.Getenv("ANSWERS"), "objects.json"), []byte(`{"kind":"List","items":[`+asleep+`]}`), 0o644))
	stdout, stderr, code := execute("", "status", "hv")
	require.Equal(t, Clean, code, stderr)
	require.Equal(t, "hv in namespace shop hibernates: it has no pods\n", stdout)
}
