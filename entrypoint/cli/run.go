//go:build linux

package cli

import (
	"context"
	"io"
	"log/slog"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/agent"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/port"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
	"github.com/helm-valkey/helm-valkey/entrypoint/web"
)

// gcPercent keeps the process under 10 MiB, and costs little CPU time. The pod's memory is shared with the server.
const gcPercent = 20

// settleTime is longer than a start usually takes.
const settleTime = 10 * time.Second

// run runs a pod until it is told to stop, and returns the exit code.
func run(ctx context.Context, environ []string, stdout, stderr io.Writer) int {
	// Probes have to be answered until the process ends, so their server uses ctx, not stopping.
	stopping, stop := untilStopped(ctx)
	defer stop()
	lines, output := newLogWriter(stderr), newLogWriter(stdout)
	defer lines.flush()
	defer output.flush()
	s, err := settings.Read(environ)
	log := slog.New(slog.NewJSONHandler(lines, &slog.HandlerOptions{Level: s.LogLevel})).With("pod", s.PodName)
	if err != nil {
		log.Error("invalid settings", "error", err)
		return exit.Misused
	}
	path, err := engine.Find(s.Server.Binary)
	var release engine.Release
	if err == nil {
		release, err = engine.Detect(ctx, path)
	}
	if err != nil {
		log.Error("no usable server binary", "error", err)
		return exit.Failure
	}
	debug.SetGCPercent(gcPercent)
	claim, children, code := claimData(ctx, stopping, s, log)
	if children == nil {
		return code
	}
	var a *agent.Agent
	pages := web.Pod
	if s.Role == settings.Sentinel {
		a, pages = agent.NewSentinel(s, release, log), web.Sentinel
	} else {
		a = agent.New(s, path, release, children, log, output)
	}
	if err := a.Listen(ctx); err != nil {
		log.Error("can't serve clients", "error", err)
		return exit.Failure
	}
	claim.pages.Store(pages(a))
	if err := port.Serve(ctx, s.Peers.ControlAddress, log, a.PeerHandler()); err != nil {
		log.Error("can't serve peers", "address", s.Peers.ControlAddress, "error", err)
		return exit.Failure
	}
	// Return the memory that only the start needed.
	time.AfterFunc(settleTime, debug.FreeOSMemory)
	go children.Reap(ctx)
	return a.Run(stopping)
}

// untilStopped returns a context that is done at SIGTERM or SIGINT. Other signals are ignored: by default, Go would end this
// process, and the server would be killed without saving. SIGPIPE comes from writing to the log when its reader is gone.
func untilStopped(ctx context.Context) (context.Context, context.CancelFunc) {
	signal.Ignore(syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGABRT, syscall.SIGPIPE)
	return signal.NotifyContext(ctx, syscall.SIGTERM, syscall.SIGINT)
}
