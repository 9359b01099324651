package sharding

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestParseMonitored(t *testing.T) {
	m, ok := ParseMonitored(`1339518083.107412 [2 [::1]:60866] "set" "a \"b\"\xff" "cut o`)
	require.True(t, ok)
	require.Equal(t, Monitored{2, "[::1]:60866", []string{"set", "a \"b\"\xff"}}, m)
	_, ok = ParseMonitored("OK")
	require.False(t, ok)
}

// The commands of two clients are mixed.
func TestTransactionsOfTwoClients(t *testing.T) {
	for client, findings := range map[string]int{"10.0.0.1:1": 1, "unix:/run/s": 0} {
		var c Check
		run := func(client string, args ...string) { c.Command(Monitored{0, client, args}, args[1:]) }
		run(client, "multi")
		run("other", "get", "c")
		run(client, "incr", "{a}1")
		run(client, "incr", "{a}2")
		run(client, "exec")
		require.Empty(t, c.Findings())
		run(client, "multi")
		run(client, "del", "a", "b")
		run(client, "exec")
		require.Len(t, c.Findings(), findings, client)
	}
}
