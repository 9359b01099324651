//go:build e2e || bench

package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/gruntwork-io/terratest/modules/logger"
	"github.com/gruntwork-io/terratest/modules/shell"
	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// TryUpgrade gives the release other values with "helm upgrade".
func (r *Release) TryUpgrade(values map[string]any) (string, error) {
	r.TB.Helper()
	r.write(values)
	return r.tryHelm("upgrade", r.Name, filepath.Join(Root(r.TB), chartPath), "--values", r.values, "--wait", "--timeout", helmTimeout)
}

// RequireRolledBack upgrades the release to values that can't work, and requires that Helm rolls back. Helm waits
// for the upgrade and for the rollback as long as is given.
func (r *Release) RequireRolledBack(values map[string]any, wait time.Duration) {
	r.TB.Helper()
	good := r.Values
	r.write(Merge(good, values))
	rollback := map[string]string{Helm3: "--atomic", Helm4: "--rollback-on-failure"}[r.Helm]
	output, err := r.tryHelm("upgrade", r.Name, filepath.Join(Root(r.TB), chartPath), "--values", r.values, "--wait", rollback, "--timeout", wait.String())
	require.Error(r.TB, err)
	require.Contains(r.TB, output, "rolled back")
	r.write(good)
	r.WaitReady()
}

// CheckUpgrade compares the release with what other values render, as users do before an
// upgrade: helm template … | helm valkey diff-check --release …
func (r *Release) CheckUpgrade(values map[string]any) (string, error) {
	r.TB.Helper()
	manifests := r.manifests(values)
	command := HelmCommand(r.TB, r.Helm, "valkey", "diff-check", "--release", r.Name, "--kubeconfig", kubeconfig, "--namespace", r.Namespace)
	command.Stdin = bytes.NewReader(manifests)
	output, err := command.CombinedOutput()
	return string(output), err
}

// manifests renders values without looking into the cluster.
func (r *Release) manifests(values map[string]any) []byte {
	r.TB.Helper()
	r.write(values)
	command := HelmCommand(r.TB, r.Helm, "template", r.Name, filepath.Join(Root(r.TB), chartPath), "--no-hooks", "--values", r.values, "--namespace", r.Namespace)
	manifests, err := command.Output()
	require.NoError(r.TB, err)
	return manifests
}

// TryApply gives the release other values with "helm template | kubectl apply".
func (r *Release) TryApply(values map[string]any) (string, error) {
	r.TB.Helper()
	return r.TryKubectl(r.manifests(values), "apply", "-f", "-")
}

// TryKubectl runs kubectl in the release's namespace.
func (r *Release) TryKubectl(input []byte, args ...string) (string, error) {
	r.TB.Helper()
	command := exec.Command(filepath.Join(release.Cache(), "bin", "kubectl"), append([]string{"--kubeconfig", kubeconfig, "--namespace", r.Namespace}, args...)...)
	command.Stdin = bytes.NewReader(input)
	output, err := command.CombinedOutput()
	return string(output), err
}

// TryHelm runs Helm with these arguments, and no namespace but theirs.
func (r *Release) TryHelm(args ...string) (string, error) {
	r.TB.Helper()
	output, err := HelmCommand(r.TB, r.Helm, append(args, "--kubeconfig", kubeconfig)...).CombinedOutput()
	return string(output), err
}

// Plugin runs a command of the plugin with kubectl in PATH.
func (r *Release) Plugin(args ...string) (string, error) {
	r.TB.Helper()
	return shell.RunCommandAndGetOutputE(r.TB, shell.Command{
		Command: helmPath(r.TB, r.Helm),
		Args:    slices.Concat([]string{"valkey"}, args, []string{"--kubeconfig", kubeconfig, "--namespace", r.Namespace}),
		Env: map[string]string{
			"HELM_PLUGINS": pluginDirs(r.TB, r.Helm),
			"PATH":         filepath.Join(release.Cache(), "bin") + string(os.PathListSeparator) + os.Getenv("PATH"),
		},
		Logger: logger.Discard,
	})
}

// WaitWell waits until `helm valkey status` reports no problem.
func (r *Release) WaitWell() {
	r.TB.Helper()
	Eventually(r.TB, "a status without a problem", func() error {
		// On a busy machine, a command in a pod may take many seconds to start.
		said, err := r.Plugin("status", r.Name, "--timeout", "30s")
		if err == nil && !strings.Contains(said, "all is well") {
			err = errors.New("it doesn't say that all is well")
		}
		if err != nil {
			err = fmt.Errorf("%w:\n%s", err, said)
		}
		return err
	})
}

// Resize enlarges the volumes of the release with the plugin.
func (r *Release) Resize(size string) {
	r.TB.Helper()
	said, err := r.Plugin("resize", r.Name, size)
	require.NoError(r.TB, err, said)
}

// CheckShards runs `helm valkey check-shards`, which has to succeed, and returns its output.
func (r *Release) CheckShards() string {
	r.TB.Helper()
	said, err := r.Plugin("check-shards", r.Name, "--watch", "1s")
	require.NoError(r.TB, err, said)
	return said
}

// CLI runs `helm valkey cli`, which has to succeed, and returns its output.
func (r *Release) CLI(args ...string) string {
	r.TB.Helper()
	said, err := r.Plugin(append([]string{"cli", r.Name, "--timeout", "30s"}, args...)...)
	require.NoError(r.TB, err, said)
	return strings.TrimSpace(said)
}

// Restore runs `helm valkey restore`, and waits until the new release is ready. It ends with the namespace.
func (r *Release) Restore(name, backup string) *Release {
	r.TB.Helper()
	said, err := r.Plugin("restore", r.Name, name, "--backup", backup, "--chart", filepath.Join(Root(r.TB), chartPath))
	require.NoError(r.TB, err, said)
	restored := *r
	restored.Name = name
	restored.WaitReady()
	return &restored
}

// Backup runs `helm valkey backup`, and returns its output.
func (r *Release) Backup() (string, error) {
	r.TB.Helper()
	return r.Plugin("backup", r.Name)
}
