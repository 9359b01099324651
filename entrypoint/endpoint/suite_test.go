package endpoint_test

import (
	"context"
	"flag"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
)

var suite = flag.String("suite", "", "folder with the source of Valkey 8.0, for TestValkeySuite")

// knownDifferences are the tests of Valkey's suite that can't pass through the write endpoint.
var knownDifferences = []string{
	// It kills the endpoint's connection to the server. The client is idle, so it gets a new one.
	"CLIENT KILL SKIPME YES/NO will kill all clients",
}

// Each test of Valkey's own suite that passes at a plain server also passes through the write endpoint.
func TestValkeySuite(t *testing.T) {
	if *suite == "" {
		t.Skip("needs -suite")
	}
	args := []string{"--enable-protected-configs", "yes", "--enable-debug-command", "yes", "--enable-module-command", "yes"}
	var plainTotal, endpointTotal atomic.Int64
	t.Cleanup(func() {
		t.Logf("passed: %d at a plain server, %d through the write endpoint", plainTotal.Load(), endpointTotal.Load())
	})
	for _, unit := range suiteUnits(t) {
		t.Run(strings.ReplaceAll(unit, "/", " "), func(t *testing.T) {
			t.Parallel()
			plain, _ := runUnit(t, unit, start(t, args...).address)
			if len(plain) == 0 {
				t.Skip("none of its tests passes at an external server")
			}
			through, output := runUnit(t, unit, insist(t, start(t, args...)).address)
			plainTotal.Add(int64(len(plain)))
			endpointTotal.Add(int64(len(through)))
			t.Logf("%d and %d", len(plain), len(through))
			missing := slices.DeleteFunc(plain, func(name string) bool {
				return slices.Contains(through, name) || slices.Contains(knownDifferences, name)
			})
			require.Empty(t, missing, "%s", suitePassed.ReplaceAll(output, nil))
		})
	}
}

// insist starts an endpoint that goes on with the same server after a refusal: some tests make it refuse writes.
func insist(t *testing.T, s *server) *instance {
	t.Helper()
	var running atomic.Pointer[instance]
	running.Store(front(t, s, endpoint.Options{OnRefused: func() {
		if e := running.Load(); e != nil {
			go e.Point(s.target())
		}
	}}))
	return running.Load()
}

func suiteUnits(t *testing.T) (units []string) {
	t.Helper()
	for _, folder := range []string{"unit", "unit/type", "integration"} {
		files, err := filepath.Glob(filepath.Join(*suite, "tests", folder, "*.tcl"))
		require.NoError(t, err)
		require.NotEmpty(t, files, "no tests in %s of %s", folder, *suite)
		for _, file := range files {
			units = append(units, folder+"/"+strings.TrimSuffix(filepath.Base(file), ".tcl"))
		}
	}
	return units
}

var (
	suitePassed = regexp.MustCompile(`(?m)^\[ok\]: (.*) \(\d+ ms\)\n`)
	suiteRuns   atomic.Int64
)

// runUnit runs one file of the suite, and returns the names of the tests that passed.
func runUnit(t *testing.T, unit, address string) (passed []string, output []byte) {
	t.Helper()
	host, port, err := net.SplitHostPort(address)
	require.NoError(t, err)
	// Runs at the same time need their own folders and ports.
	dir, ports := t.TempDir(), 12_000+100*suiteRuns.Add(1)
	require.NoError(t, os.CopyFS(filepath.Join(dir, "tests"), os.DirFS(filepath.Join(*suite, "tests"))))
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Minute)
	defer cancel()
	command := exec.CommandContext(ctx, "tclsh", "tests/test_helper.tcl", "--host", host, "--port", port,
		"--baseport", strconv.FormatInt(ports, 10), "--durable", "--tags", "-slow", "--single", unit,
		// These fail at Valkey 9.1, and then a later test of their unit waits forever.
		"--skiptest", "SWAPDB wants to wake blocked client, but the key already expired",
		"--skiptest", "MULTI + LPUSH + EXPIRE + DEBUG SLEEP on blocked client, key already expired")
	command.Dir, command.Env, command.WaitDelay = dir, append(os.Environ(), "TERM=dumb"), time.Second
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGKILL) } // it starts a second process
	output, err = command.CombinedOutput()
	// The exit code says nothing: some tests of 8.0 fail at every later server.
	require.Contains(t, string(output), "Testing "+unit, "it did not start: %v", err)
	require.NoError(t, ctx.Err(), "%s", output)
	for _, match := range suitePassed.FindAllSubmatch(output, -1) {
		passed = append(passed, string(match[1]))
	}
	return passed, output
}
