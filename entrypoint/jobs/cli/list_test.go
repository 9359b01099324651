//go:build linux

package cli

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
)

func TestWriteBackups(t *testing.T) {
	shards := []bucket.Snapshot{{Stored: 1 << 20}, {Stored: 1 << 19}}
	var text strings.Builder
	err := writeBackups(&text, []bucket.Listed{
		{Manifest: bucket.Manifest{Name: "2026-06-04T030000Z", Server: "valkey 9.1.2", Snapshots: shards}},
		{Manifest: bucket.Manifest{Name: "2026-06-03T030000Z", Snapshots: shards}, Problem: errors.New("it is incomplete")},
		{Manifest: bucket.Manifest{Name: "2026-06-01T030000Z", Server: "valkey 9.1.2", Snapshots: shards[:1]}},
	}, time.Date(2026, 6, 4, 12, 0, 0, 0, time.UTC))
	require.EqualError(t, err, "it is incomplete")
	require.Equal(t, `NAME                AGE  SIZE   SHARDS  SERVER
2026-06-04T030000Z  9h   1.5Mi  2       valkey 9.1.2
2026-06-01T030000Z  3d   1.0Mi  1       valkey 9.1.2
`, text.String())
}
