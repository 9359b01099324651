package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/ci/internal/command"
)

// tags are all build tags that tests stand behind.
const tags = "render,helm,release,server,e2e,bench"

func (s *suite) lint(ctx context.Context) error {
	staticcheck, chart := s.cache.Bin("staticcheck"), filepath.Join("charts", "valkey")
	checks := []struct {
		name, folder string
		program      []string
	}{
		{"vet", ".", []string{"go", "vet", "-tags", tags, "./..."}},
		{"vet of tests", "tests", []string{"go", "vet", "-tags", tags, "./..."}},
		{"vet of ci", "ci", []string{"go", "vet", "./..."}},
		{"staticcheck", ".", []string{staticcheck, "-tags", tags, "./..."}},
		{"staticcheck of tests", "tests", []string{staticcheck, "-tags", tags, "./..."}},
		{"staticcheck of ci", "ci", []string{staticcheck, "./..."}},
		{"shellcheck", ".", []string{"shellcheck", ".ci/run", "ci/action/install.sh", "ci/action/lint.sh", "plugin/plugin.complete"}},
		{"helm lint, Helm 3", ".", []string{s.cache.Bin("helm3"), "lint", "--strict", chart}},
		{"helm lint, Helm 4", ".", []string{s.cache.Bin("helm4"), "lint", "--strict", chart}},
	}
	failures := []error{s.count("gofmt", s.gofmt(ctx)), s.count("go.mod tidy", s.tidy(ctx))}
	for _, c := range checks {
		_, err := command.Command{Dir: filepath.Join(s.root, c.folder)}.Run(ctx, c.program[0], c.program[1:]...)
		failures = append(failures, s.count(c.name, err))
	}
	return errors.Join(failures...)
}

// count makes a check one of the tests.
func (s *suite) count(name string, err error) error {
	if err != nil {
		s.totals.failed++
		return fmt.Errorf("%s: %w", name, err)
	}
	s.totals.passed++
	return nil
}

func (s *suite) gofmt(ctx context.Context) error {
	said, err := command.Command{Dir: s.root}.Run(ctx, "gofmt", "-l", "charts", "ci", "entrypoint", "plugin", "schema", "tests")
	if err == nil && said != "" {
		err = fmt.Errorf("run gofmt -w on:\n%s", said)
	}
	return err
}

func (s *suite) tidy(ctx context.Context) error {
	for _, folder := range []string{".", "tests", "ci", "ci/cluster/components", "ci/tools/chart-testing"} {
		if _, err := (command.Command{Dir: filepath.Join(s.root, folder)}).Run(ctx, "go", "mod", "tidy", "-diff"); err != nil {
			return err
		}
	}
	return nil
}

const simulation = "./entrypoint/mastership/simulation"

// unit runs tests that mostly wait for servers and, at the same time, tests that only compute. Those
// have the lowest priority, and get the time that is left over. The stage helm runs the plugin's tests.
func (s *suite) unit(ctx context.Context) error {
	const seal = "./entrypoint/jobs/seal"
	// The race detector makes these ten times slower: a simulation, and the derivation of keys.
	slow := []string{simulation, seal}
	listed, err := command.Command{Dir: s.root}.Run(ctx, "go", "list", "./entrypoint/endpoint", "./charts/...", "./entrypoint/...") // the longest first
	if err != nil {
		return err
	}
	raced := slices.DeleteFunc(strings.Fields(listed), func(pkg string) bool {
		return slices.ContainsFunc(slow, func(folder string) bool { return strings.HasSuffix(pkg, folder[1:]) })
	})
	computed := make(chan error)
	go func() {
		const idle = "-exec=nice -n 19"
		computed <- errors.Join(
			// The seeds are always the same, so a change is what makes them fail. New ones fail now and then: see SAFETY.md.
			s.goTest(ctx, ".", nil, idle, "-timeout", "30m", simulation, "-first", "1"),
			s.goTest(ctx, ".", nil, idle, "-timeout", "10m", "./schema/...", seal),
			s.goTest(ctx, "ci", nil, "-timeout", "5m", "./..."),
		)
	}()
	// By default, each package sleeps for a second at its end.
	err = s.goTest(ctx, ".", []string{"GORACE=atexit_sleep_ms=0"}, append([]string{"-race", "-short", "-parallel", "5", "-timeout", "10m"}, raced...)...)
	return errors.Join(err, <-computed)
}

const clusterState = "/var/lib/helm-valkey/cluster"

// e2e uses the cluster of make up if it is there, and else one that it takes down at the end.
func e2e(timeout time.Duration, flags ...string) func(*suite, context.Context) error {
	return func(s *suite, ctx context.Context) error {
		return s.onCluster(ctx, func(env []string) error {
			// The first command of the README, which installs a release beside those of the tests.
			if err := s.count("make up", s.firstSteps(ctx)); err != nil {
				return err
			}
			return s.goTest(ctx, "tests", env, append(flags, lessGC, "-tags", "e2e", "-timeout", timeout.String(), "./e2e/...")...)
		})
	}
}

// firstSteps runs make up, and pastes the commands that it ends with into a shell.
func (s *suite) firstSteps(ctx context.Context) error {
	var said strings.Builder
	if err := command.Helper(ctx, io.MultiWriter(s.out, &said), "./up"); err != nil {
		return err
	}
	_, advice, _ := strings.Cut(said.String(), "\nPaste this")
	commands := regexp.MustCompile(`(?m)^  .*\n`).FindAllString(advice, -1)
	got, err := command.Run(ctx, "bash", "-ec", strings.Join(commands, ""))
	if err == nil && !regexp.MustCompile(`(?s)^OK\nhello\n.*\n\d+ from master [\d.]+\n$`).MatchString(got) {
		err = fmt.Errorf("its commands printed:\n%s", got)
	}
	return err
}

// long runs every case of the tests of which other stages run a choice.
func (s *suite) long(ctx context.Context) error {
	return errors.Join(
		s.goTest(ctx, ".", nil, "-timeout", "4h", "-run", "TestSchedules", simulation, "-times", "25"),
		s.goTest(ctx, ".", nil, "-timeout", "1h", "-run", "TestExplore", simulation, "-depth", "2"),
		goTests(".", "helm", "./plugin/...", 20*time.Minute, lessGC)(s, ctx),
		goTests("tests", "release", "./release/...", 20*time.Minute)(s, ctx),
		goTests("tests", "server", "./server/...", time.Hour)(s, ctx),
		e2e(time.Hour)(s, ctx),
	)
}

func (s *suite) bench(ctx context.Context) error {
	return s.onCluster(ctx, func(env []string) error {
		cmd := exec.CommandContext(ctx, "go", "test", "-count=1", "-tags", "bench", "-timeout", "90m", "-v", "./bench/...")
		cmd.Dir, cmd.Env = filepath.Join(s.root, "tests"), append(os.Environ(), env...)
		cmd.Stdout, cmd.Stderr = s.out, s.out
		return s.count("bench", cmd.Run())
	})
}

func (s *suite) onCluster(ctx context.Context, do func(env []string) error) (err error) {
	if _, err := (command.Command{Dir: s.root}).Run(ctx, "make", "--no-print-directory", "entrypoint", "plugin"); err != nil {
		return err
	}
	if _, err := os.Stat(clusterState); errors.Is(err, os.ErrNotExist) {
		defer func() {
			err = errors.Join(err, command.Helper(context.WithoutCancel(ctx), s.out, "./cluster", "down"))
		}()
	}
	if err := command.Helper(ctx, s.out, "./cluster", "up"); err != nil {
		return err
	}
	return do(nil)
}
