//go:build linux

package server

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// The user's configuration and the container's memory limit can change while the server runs. Then the server gets the
// directives whose lines have changed. What it refuses, the next process doesn't get either: the file that it starts with
// has only lines that a server has accepted.

// appliedConfig is the configuration as the server has it. It outlives a process.
type appliedConfig struct {
	variable, fixed string            // the two parts of the file: see package conf
	defaults        map[string]string // values of directives that had no line at first
	problems        []string          // directives that the server has not got, and why
}

// ControlGroup is where a container finds its own control group.
const ControlGroup = "/sys/fs/cgroup"

// ReloadConfiguration reads the user's configuration files and the container's memory limit again.
func (s *Server) ReloadConfiguration() error {
	var lines strings.Builder
	for _, file := range s.settings.Server.ConfigFiles {
		content, err := os.ReadFile(file)
		if err != nil {
			return fmt.Errorf("read the configuration: %w", err)
		}
		lines.Write(content)
		lines.WriteByte('\n')
	}
	now := conf.Variable(s.settings, s.release, lines.String(), MemoryLimit(ControlGroup))
	before := s.config.Load()
	if before != nil && *before == now {
		return nil
	}
	s.config.Store(&now)
	if before != nil {
		s.forgetSettings(*before, now)
		s.Wake()
	}
	return nil
}

// MemoryLimit returns the memory limit of a control group in bytes, or 0 if there is none.
func MemoryLimit(group string) int64 {
	// Version 1 reports "no limit" as the largest multiple of the page size.
	const unlimited = 1 << 60
	for _, file := range []string{"memory.max", "memory/memory.limit_in_bytes"} {
		content, err := os.ReadFile(filepath.Join(group, file))
		if limit, parseErr := strconv.ParseInt(strings.TrimSpace(string(content)), 10, 64); err == nil && parseErr == nil && limit < unlimited {
			return limit
		}
	}
	return 0
}

// MemoryKills returns how many processes of a control group the kernel has killed for memory. Kubernetes shows that only if the
// whole container ends, and with version 1 it goes on.
func MemoryKills(group string) (kills int) {
	for _, file := range []string{"memory.events", "memory/memory.oom_control"} {
		content, _ := os.ReadFile(filepath.Join(group, file))
		if _, rest, found := strings.Cut(string(content), "\noom_kill "); found {
			count, _, _ := strings.Cut(rest, "\n")
			kills, _ = strconv.Atoi(count)
		}
	}
	return kills
}

// applyConfiguration gives the server the directives that have changed.
func (w *watcher) applyConfiguration() {
	want := w.config.Load()
	if want == w.configured {
		return
	}
	w.applied.problems = nil
	for _, name := range conf.Changed(w.applied.variable, *want, w.applied.fixed) {
		reply, err := w.do("CONFIG", "GET", name)
		if err == nil && conf.Line(w.applied.variable, name) == "" && len(reply.Array) == 2 {
			w.applied.defaults[name] = reply.Array[1].Str
		}
		value, found := conf.Value(*want, name)
		if !found {
			value, found = w.applied.defaults[name]
		}
		if !found {
			w.applied.problems = append(w.applied.problems, name+" was taken out, which needs a restart of the pod")
			continue
		}
		_, err = w.do("CONFIG", "SET", name, value)
		var refused resp.Error
		switch {
		case err == nil:
			w.log.Info("changed the server's configuration", "directive", name)
			w.applied.variable = conf.Replace(w.applied.variable, name, *want)
		case errors.As(err, &refused):
			w.applied.problems = append(w.applied.problems, refusedDirective(name, refused))
		default:
			return // the next poll tries again
		}
	}
	w.configured = want
	if len(w.applied.problems) > 0 {
		w.log.Warn("some configuration changes are not applied", "problems", w.applied.problems)
	}
}

// refusedDirective says why a server refuses another value. It omits the value, which may be a secret.
func refusedDirective(name string, refused resp.Error) string {
	_, why, found := strings.Cut(string(refused), " - ")
	if !found || strings.Contains(why, "immutable") {
		return name + " needs a restart of the pod"
	}
	return "the server refuses " + name + ": " + why
}
