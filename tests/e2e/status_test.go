//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/e2e/cluster"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// mistake is one that people make in a first installation.
type mistake struct {
	name   string
	create string // arguments of kubectl create, before the installation
	values values
	cause  string
}

// The first line of the status names the cause, and its fix can be pasted.
func TestStatusNamesTheCause(t *testing.T) {
	t.Parallel()
	secret := values{"auth": values{"existingSecret": "mine"}}
	huge := values{"memory": "900Gi"}
	mistakes := []mistake{
		{"no Secret", "", secret, "the Secret mine does not exist"},
		{"no key", "secret generic mine --from-literal=password=x", secret, "a Secret lacks the key valkey-password"},
		{"no ConfigMap", "", values{"existingConfigmap": "mine"}, "the ConfigMap mine does not exist"},
		{"a wrong directive", "configmap mine --from-literal=valkey.conf=maxmemroy", values{"existingConfigmap": "mine"}, "maxmemroy"},
		{"no StorageClass", "", values{"persistence": values{"storageClass": "fast"}}, "the StorageClass fast does not exist"},
		{"a quota", "quota small --hard=pods=0", nil, "the namespace's quota forbids it"},
		{"no image", "", values{"image": values{"tag": "9.9.9"}}, "9.9.9"},
		{"too much memory", "", values{"master": values{"resources": values{"requests": huge, "limits": huge}}}, "Insufficient memory"},
	}
	for _, m := range release.Few(mistakes[:1], mistakes) {
		t.Run(m.name, func(t *testing.T) {
			t.Parallel()
			r := cluster.New(t, "broken", cluster.Helm4, cluster.Newest(t, "valkey"))
			if m.create != "" {
				run(t, r, append([]string{"create"}, strings.Fields(m.create)...)...)
			}
			r.InstallInTheBackground(m.values)
			requireCause(t, r, m.cause)
			all, _ := r.Plugin("status")
			require.Regexp(t, r.Namespace+`/broken: \d+ problems?: broken-valkey-master-0 `, all)
		})
	}
}

// What an engineer on call does with a release that works, while clients write.
func TestOnCall(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long; the stage server tests the same commands without the plugin")
	}
	t.Parallel()
	r := cluster.New(t, "call", cluster.Helm4, cluster.Newest(t, "valkey"))
	r.Install(values{"timeouts": values{"failback": "1s"}})
	plugin := func(args ...string) string {
		said, err := r.Plugin(args...)
		require.NoError(t, err, said)
		t.Log("\n" + said)
		return said
	}
	chosen, lives := r.PodName(cluster.Replica, 1), r.Lives(cluster.Master)
	stopped(r, func() {
		require.Contains(t, plugin("switchover", r.Name, chosen), chosen+" is master now")
		require.Regexp(t, `\d +endpoint +\S+ +default`, plugin("clients", r.Name))
		require.Regexp(t, chosen+` .* switchover`, plugin("history", r.Name, "--timeout", "30s"))
		text, _ := r.TryKubectl(nil, "exec", r.PodName(cluster.Master, 0), "--", "/opt/entrypoint/entrypoint", "status", "--text")
		t.Log("\n" + text)
		require.Regexp(t, chosen+` +master (?s:.*)\ncall in namespace `+r.Namespace, text)
		require.Contains(t, plugin("switchover", r.Name), "in place of "+chosen)
	})
	require.Equal(t, lives, r.Lives(cluster.Master))
}

func requireCause(t *testing.T, r *cluster.Release, cause string) {
	t.Helper()
	var said string
	cluster.Eventually(t, "the cause", func() error {
		said, _ = r.Plugin("status", r.Name, "--timeout", "30s")
		if first, _, _ := strings.Cut(said, "\n"); !strings.Contains(first, cause) {
			return fmt.Errorf("the status is:\n%s", said)
		}
		return nil
	})
	t.Log(said)
	_, fix, _ := strings.Cut(said, "  fix: ")
	fix, _, _ = strings.Cut(fix, "\n")
	if _, command, ok := strings.Cut(fix, "kubectl "); ok {
		run(t, r, strings.Fields(command)...)
		return
	}
	_, command, _ := strings.Cut(fix, "helm ")
	output, err := r.TryHelm(strings.Fields(command)...)
	require.NoError(t, err, output)
}
