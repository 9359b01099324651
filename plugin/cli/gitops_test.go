package cli

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Values are read where GitOps keeps them, and positions are those of the file.
func TestValuesInManifests(t *testing.T) {
	folder := t.TempDir()
	flux := fileWith(t, filepath.Join(folder, "flux.yaml"), `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: sessions}
spec:
  chart:
    spec: {chart: valkey, sourceRef: {kind: HelmRepository, name: bitnami}}
  values:
    auth: {enabled: "${AUTH:-true}"}
    replica:
      replicaCount: ${REPLICAS}
      persistence: {size: "${SIZE:-8Gi}"}
      persistance: {}
`)
	stdout, stderr, code := execute("", "lint", flux)
	require.Equal(t, Findings, code, stderr)
	require.Contains(t, stdout, flux+`:12:7: error: replica: unknown key "persistance"`)
	require.NotContains(t, stdout, "${", "what a variable stands for is not known")

	umbrella := fileWith(t, filepath.Join(folder, "umbrella.yaml"), "web: {port: 80}\ncache:\n  replica: {replicaCount: many}\n")
	stdout, _, code = execute("", "lint", "--key", "cache", umbrella)
	require.Equal(t, Findings, code)
	require.Contains(t, stdout, umbrella+":3:27: error: replica.replicaCount")

	found := fileWith(t, filepath.Join(folder, "found.yaml"), "web: {port: 80}\nvalkey:\n  persistenceMode: disk\n")
	stdout, _, code = execute("", "lint", found)
	require.Equal(t, Findings, code)
	require.Contains(t, stdout, found+":3:20: error: persistenceMode")
}

// A migrated manifest is the same manifest with other values.
func TestMigrateManifests(t *testing.T) {
	const before = "kind: Application\nspec:\n  source:\n    repoURL: https://charts.bitnami.com/bitnami\n    chart: redis\n    helm:\n      valuesObject:\n"
	stdout, stderr, code := execute(before+"        architecture: standalone\n        master: {persistence: {size: 3Gi}}\n  project: x\n", "migrate", "-")
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, stderr, "<stdin>: values for bitnami/redis\n")
	require.Contains(t, stdout, before+"        # Migrated from bitnami/redis\n        architecture: standalone\n")
	require.Contains(t, stdout, "          persistence:\n            size: 3Gi\n")
	require.Contains(t, stdout, "\n  project: x\n")

	_, stderr, code = execute(stdout, "migrate", "-")
	require.Equal(t, Usage, code)
	require.Contains(t, stderr, "is migrated already")

	stdout, stderr, code = execute("redis:\n  architecture: standalone\n  sentinel: {enabled: false}\nweb: {port: 1}\n", "migrate", "-")
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, stdout, "redis:\n  # Migrated from bitnami/redis\n  architecture: standalone\n")
	require.Contains(t, stdout, "\nweb: {port: 1}\n")
}

// TestMigrateDependency migrates the values of an umbrella chart. Its Chart.yaml, in the same
// folder, says which chart the dependency is.
func TestMigrateDependency(t *testing.T) {
	folder := t.TempDir()
	fileWith(t, filepath.Join(folder, "Chart.yaml"), `apiVersion: v2
name: shop
version: 1.0.0
dependencies:
  - {name: postgresql, version: 16.x.x, repository: "https://charts.bitnami.com/bitnami"}
  - {name: valkey, alias: redis, version: 0.9.x, repository: "https://valkey.io/valkey-helm/", condition: redis.enabled}
`)
	values := fileWith(t, filepath.Join(folder, "values.yaml"), "web: {port: 1}\nredis:\n  enabled: false\n  metrics: {enabled: true}\n")
	stdout, stderr, code := execute("", "migrate", values)
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, stderr, "values for valkey-io/valkey-helm before 1.0")
	require.Contains(t, stderr, "Add this chart to Chart.yaml, and put these values below its name or alias. Keep the old values below redis")
	require.Contains(t, stdout, "  architecture: standalone\n")
	require.Contains(t, stdout, "\n  enabled: false\n")
}
