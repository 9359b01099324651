package settings

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The chart sets no variable that has its default. So each default in its table has to be the real one.
func TestDefaultsOfTheChart(t *testing.T) {
	text, err := os.ReadFile("../../charts/valkey/templates/_environment.tpl")
	require.NoError(t, err)
	_, table, found := strings.Cut(string(text), `define "valkey.defaultSettings" }}`+"\n")
	require.True(t, found)
	table, _, _ = strings.Cut(table, "{{ end")

	base := []string{"ENTRYPOINT_POD_NAME=v-master-0", "ENTRYPOINT_ROLE=master", "ENTRYPOINT_PASSWORD_FILE=" + write(t, "secret")}
	type result struct {
		Settings
		overlap time.Duration
		err     error
	}
	read := func(more ...string) result {
		s, err := Read(slices.Concat(base, more))
		overlap := s.Password.overlap
		s.Password = nil // it holds the time at which it was read
		return result{s, overlap, err}
	}
	want := read()
	require.NoError(t, want.err)
	for line := range strings.Lines(table) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), ": ")
		require.Equal(t, want, read(prefix+name+"="+strings.Trim(value, `"`)), name)
		require.NotEqual(t, want, read(prefix+name+"=other"), "%s is no setting", name)
	}
}
