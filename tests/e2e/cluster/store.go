//go:build e2e || bench

package cluster

import (
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// storePort lets one test at a time have a store: all listen at the same address.
var storePort sync.Mutex

// RunStore starts an S3 server that pods can reach. It stops at the end of the test.
func RunStore(tb testing.TB) *release.Store {
	tb.Helper()
	storePort.Lock()
	tb.Cleanup(storePort.Unlock)
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	require.NoError(tb, err, howToStart)
	host := ""
	require.NoError(tb, onNode(client, func() error {
		conn, err := net.DialTimeout("tcp", strings.TrimPrefix(config.Host, "https://"), requestPatience)
		if err != nil {
			return err
		}
		defer conn.Close()
		host, _, err = net.SplitHostPort(conn.LocalAddr().String())
		return err
	}))
	return release.RunStore(tb).In(func(start func() error) error { return onNode(client, start) }, host)
}
