//go:build unix

package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
)

// Pod a has restarted, b gets a new line and then fails, and c has never run.
const kubectlWithLogs = `case "$*" in
*"get pods"*) echo '{"items":[
	{"metadata":{"name":"a"},"status":{"containerStatuses":[{"name":"valkey","state":{"running":{}},"lastState":{"terminated":{"finishedAt":"2026-06-01T12:00:01Z"}}}]}},
	{"metadata":{"name":"b"},"status":{"containerStatuses":[{"name":"proxy","state":{"running":{}}}]}},
	{"metadata":{"name":"c"},"status":{"containerStatuses":[{"name":"valkey","state":{"waiting":{}}}]}}]}';;
*"logs a "*--previous=true) echo '2026-06-01T12:00:01Z one';;
*"logs a "*) echo '2026-06-01T14:00:03.5+02:00 three';;
*"logs b "*T12:00:04Z*) echo 'no route to its node' >&2; exit 1;;
*"logs b "*T12:00:02Z*) echo '2026-06-01T12:00:02.25Z two'; echo '2026-06-01T12:00:04Z four';;
*"logs b "*) echo '2026-06-01T12:00:02.25Z two';;
*) exit 9;;
esac`

func TestLogs(t *testing.T) {
	programs(t, map[string]string{"kubectl": kubectlWithLogs})
	kubectl, err := driver.FindKubectl(os.Environ())
	require.NoError(t, err)
	reader := newLogReader(kubectl, "rel", 0)
	var text strings.Builder
	require.NoError(t, reader.copyNew(t.Context(), &text))
	require.NoError(t, reader.copyNew(t.Context(), &text))
	require.EqualError(t, reader.copyNew(t.Context(), &text), "read the log of b/proxy: no route to its node")
	require.Equal(t, `2026-06-01T12:00:01.000Z a one
2026-06-01T12:00:02.250Z b/proxy two
2026-06-01T12:00:03.500Z a three
2026-06-01T12:00:04.000Z b/proxy four
`, text.String())
}
