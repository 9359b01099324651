// Package apt downloads packages of any Debian suite without installing them.
package apt

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/helm-valkey/helm-valkey/ci/internal/cache"
	"github.com/helm-valkey/helm-valkey/ci/internal/command"
)

const (
	defaultMirror = "http://deb.debian.org/debian"
	keyring       = "/usr/share/keyrings/debian-archive-keyring.gpg"
)

// State is a private state of apt, in which nothing is installed. The machine's own is not touched.
type State struct {
	dir  string
	args []string
}

// New prepares a state in dir, and downloads the package lists of the suites.
func New(ctx context.Context, dir string, suites ...string) (State, error) {
	for _, sub := range []string{"lists/partial", "cache/archives/partial"} {
		if err := os.MkdirAll(filepath.Join(dir, sub), 0o755); err != nil {
			return State{}, fmt.Errorf("prepare apt: %w", err)
		}
	}
	configured, err := command.Run(ctx, "apt-get", "indextargets", "--no-release-info", "--format", "$(RELEASE) $(COMPONENT) $(REPO_URI)")
	if err != nil {
		return State{}, err
	}
	system, err := os.ReadFile("/etc/os-release")
	if err != nil {
		return State{}, fmt.Errorf("prepare apt: %w", err)
	}
	var sources string
	for _, suite := range suites {
		sources += fmt.Sprintf("deb [signed-by=%s] %s %s main\n", keyring, mirror(string(system), configured), suite)
	}
	for name, text := range map[string]string{"status": "", "sources.list": sources} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			return State{}, fmt.Errorf("prepare apt: %w", err)
		}
	}
	var args []string
	for _, option := range []string{
		"Dir::State=" + dir,
		"Dir::State::lists=" + dir + "/lists",
		"Dir::State::status=" + dir + "/status",
		"Dir::Cache=" + dir + "/cache",
		"Dir::Etc::sourcelist=" + dir + "/sources.list",
		"Dir::Etc::sourceparts=/dev/null",
		"Dir::Etc::preferences=/dev/null",
		"Dir::Etc::preferencesparts=/dev/null",
		"APT::Install-Recommends=false",
		// The folder may be one that the user _apt cannot enter.
		"APT::Sandbox::User=root",
		// Descriptions for people are most of what a suite's lists weigh.
		"Acquire::Languages=none",
		"Acquire::IndexTargets::deb::DEP-11::DefaultEnabled=false",
		"Acquire::IndexTargets::deb::Contents-deb::DefaultEnabled=false",
		"Acquire::Retries=3",
		"Acquire::http::Timeout=30",
	} {
		args = append(args, "-o", option)
	}
	s := State{dir: dir, args: args}
	_, err = s.Run(ctx, "-qq", "--error-on=any", "update")
	return s, err
}

// mirror finds Debian's archive among the machine's sources, which are lines of SUITE COMPONENT URI.
// Vendors name their suites after Debian's, too, but they have no suite of updates.
func mirror(osRelease, configured string) string {
	codename := regexp.MustCompile(`(?m)^VERSION_CODENAME=(\w+)$`).FindStringSubmatch(osRelease)
	if codename == nil || !strings.Contains("\n"+osRelease, "\nID=debian\n") {
		return defaultMirror
	}
	for _, suite := range []string{codename[1] + "-updates", "stable-updates", codename[1], "stable"} {
		for line := range strings.Lines(configured) {
			if uri, ok := strings.CutPrefix(line, suite+" main "); ok {
				return strings.TrimSpace(uri)
			}
		}
	}
	return defaultMirror
}

// Run calls apt-get.
func (s State) Run(ctx context.Context, args ...string) (string, error) {
	c := command.Command{Dir: s.dir, Env: []string{"LC_ALL=C", "DEBIAN_FRONTEND=noninteractive", "APT_CONFIG="}}
	return c.Run(ctx, "apt-get", append(append([]string{}, s.args...), args...)...)
}

// Download downloads packages and returns their files.
func (s State) Download(ctx context.Context, packages ...string) ([]string, error) {
	if _, err := s.Run(ctx, append([]string{"-qq", "download"}, packages...)...); err != nil {
		return nil, err
	}
	return filepath.Glob(filepath.Join(s.dir, "*.deb"))
}

// Programs are programs in packages of one suite. They must need no library but an old C library.
type Programs struct {
	Suite           string
	Packages, Names []string
}

// Current reports whether the cache has them.
func (p Programs) Current(dir cache.Dir) bool { return dir.Has(p.Names, p.recipe()) }

func (p Programs) recipe() string { return "Debian " + p.Suite + "\n" }

// Install unpacks them into the cache.
func (p Programs) Install(ctx context.Context, dir cache.Dir) error {
	return dir.Install(p.Names, p.recipe(), func(tmp string) (string, error) {
		s, err := New(ctx, filepath.Join(tmp, "apt"), p.Suite)
		if err != nil {
			return "", err
		}
		debs, err := s.Download(ctx, p.Packages...)
		if err != nil {
			return "", err
		}
		for _, deb := range debs {
			if _, err := command.Run(ctx, "dpkg-deb", "-x", deb, tmp); err != nil {
				return "", err
			}
		}
		return filepath.Join(tmp, "usr", "bin"), nil
	})
}
