package main

import (
	"context"
	"io"

	"github.com/helm-valkey/helm-valkey/ci/internal/apt"
	"github.com/helm-valkey/helm-valkey/ci/internal/cache"
	"github.com/helm-valkey/helm-valkey/ci/internal/progress"
)

// unpackMonitoring installs Prometheus and redis_exporter in the cache.
func unpackMonitoring(ctx context.Context, out io.Writer, dir cache.Dir) error {
	names := []string{"prometheus", "prometheus-redis-exporter", "promtool"}
	programs := apt.Programs{Suite: "sid", Packages: names, Names: names}
	steps := progress.New(out, 1)
	if programs.Current(dir) {
		steps.Skip("unpack Prometheus", "it is there already")
		return nil
	}
	return steps.Step("unpack Prometheus", func() error { return programs.Install(ctx, dir) })
}
