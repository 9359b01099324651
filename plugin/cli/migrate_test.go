package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMigrate(t *testing.T) {
	in, out := t.TempDir(), t.TempDir()
	file := func(name, text string) string {
		return fileWith(t, filepath.Join(in, name), text)
	}
	base := file("base.yaml", "# sessions\nprimary:\n  persistence:\n    size: 20Gi # big\nauth: {existingSecret: s}\n")
	over := file("over.yaml", "auth:\n  existingSecretPasswordKey: k\n")
	cache := file("cache.yaml", "valkeyConfig: maxmemory 100mb\nreplica: {enabled: false}\n")

	stdout, stderr, code := execute("", "migrate", base)
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, stdout, "# sessions\nmaster:\n  persistence:\n    size: 20Gi # big\n")
	require.Contains(t, stdout, "existingSecretPasswordKey: valkey-password")
	require.Contains(t, stderr, "\n- Move clients from <old>-valkey-primary to <new>-valkey-master")
	require.Contains(t, stderr, "\nChanged: auth.existingSecretPasswordKey, ")

	_, stderr, code = execute("", "migrate", "-f", base, "-f", over, "-o", out)
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, contents(t, filepath.Join(out, "base.yaml")), "persistence:\n    size: 20Gi # big\n")
	require.NotContains(t, contents(t, filepath.Join(out, "base.yaml")), "existingSecretPasswordKey", "the other layer has it")
	require.Equal(t, "# Migrated from bitnami/valkey\nauth:\n  existingSecretPasswordKey: k\n", contents(t, filepath.Join(out, "over.yaml")), "no defaults in a layer over others")

	_, stderr, code = execute("", "migrate", "--from", "valkey-helm-0", cache, "-o", filepath.Join(out, "new", "cache.yaml"))
	require.Equal(t, Clean, code, stderr)
	require.NotContains(t, contents(t, filepath.Join(out, "new", "cache.yaml")), "valkey-lint")
	require.Contains(t, stderr, "without a volume and without a replica all data is gone with the master's pod", "it was so before, and is worth knowing")

	stdout, stderr, code = execute("", "migrate", "--from", "valkey-helm-0", cache, "-o", "-")
	require.Equal(t, Clean, code, stderr)
	require.Contains(t, stdout, "commonConfiguration: |\n  maxmemory 100mb\n")
	require.NoFileExists(t, "-")

	_, stderr, code = execute(stdout, "migrate", "-")
	require.Equal(t, Usage, code)
	require.Contains(t, stderr, "is migrated already", "a second time would count the master off again")

	stdout, stderr, code = execute("master: {count: 3}\n", "migrate", "--from=bitnami-redis", "-")
	require.Equal(t, Findings, code)
	require.Contains(t, stdout, "  replicaCount: 3\n")
	require.Contains(t, stderr, "To do:\n- <stdin> (migrated):3: master.replicaCount: more than one master needs Sentinel")
}

func TestMigrateRefuses(t *testing.T) {
	folder := t.TempDir()
	file := fileWith(t, filepath.Join(folder, "a.yaml"), "primary: {replicaCount: 1}\n")
	twice := fileWith(t, filepath.Join(folder, "b", "a.yaml"), "primary: {replicaCount: 1}\n")
	ours := fileWith(t, filepath.Join(folder, "ours.yaml"), "persistenceMode: aof\n")
	strange := fileWith(t, filepath.Join(folder, "strange.yaml"), "nobody: {knows: this}\n")
	several := fileWith(t, filepath.Join(folder, "several.yaml"), "primary: {}\n---\nauth: {}\n")
	broken := fileWith(t, filepath.Join(folder, "broken.yaml"), "primary: [\n")
	tests := []struct {
		name string
		args []string
		code int
		want string
	}{
		{"nothing", nil, Usage, "no values"},
		{"no chart", []string{"--from", "redis", file}, Usage, `unknown chart "redis": it is bitnami-redis, `},
		{"values for this chart", []string{ours}, Usage, "these are values for this chart"},
		{"which chart", []string{strange}, Usage, "cannot tell which chart it is for: the nearest, bitnami-redis, does not know most of its keys"},
		{"several to the standard output", []string{"-f", file, "-f", twice}, Usage, "give the directory for the results with -o"},
		{"several releases", []string{file, twice}, Usage, "accepts at most 1 arg"},
		{"standard input into a directory", []string{"-", "-o", folder}, Usage, "the result's name with -o"},
		{"two results of one name", []string{"-f", file, "-f", twice, "-o", filepath.Join(folder, "new")}, Failure, "is there already"},
		{"over a file", []string{file, "-o", ours}, Failure, "is there already"},
		{"several documents", []string{several}, Failure, several + ":3:1: "},
		{"no YAML", []string{broken}, Failure, broken + ":"},
		{"no file", []string{"/nowhere.yaml"}, Failure, "/nowhere.yaml"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			stdout, stderr, code := execute("", append([]string{"migrate"}, tt.args...)...)
			require.Equal(t, tt.code, code, stderr)
			require.Empty(t, stdout)
			require.Contains(t, stderr, tt.want)
		})
	}
	require.NoFileExists(t, filepath.Join(folder, "new", "a.yaml"))
}

func fileWith(t *testing.T, name, text string) string {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
	require.NoError(t, os.WriteFile(name, []byte(text), 0o644))
	return name
}

func contents(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(text)
}
