// Package component puts the cluster's programs into the cache. It compiles only what neither Debian
// nor conda-forge has built.
package component

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/helm-valkey/helm-valkey/ci/internal/apt"
	"github.com/helm-valkey/helm-valkey/ci/internal/archive"
	"github.com/helm-valkey/helm-valkey/ci/internal/cache"
	"github.com/helm-valkey/helm-valkey/ci/internal/command"
	"github.com/helm-valkey/helm-valkey/ci/internal/conda"
	"github.com/helm-valkey/helm-valkey/ci/internal/progress"

	"github.com/helm-valkey/helm-valkey/ci/cluster/layout"
)

// source provides some programs.
type source interface {
	Current(cache.Dir) bool
	Install(context.Context, cache.Dir) error
}

type component struct {
	what string
	source
}

func components(root, compiler string) []component {
	module := filepath.Join(root, "cluster", "components")
	all := []component{
		// A released suite keeps its versions, and the C library that they need.
		{"download etcd and containerd from Debian", apt.Programs{
			Suite: "trixie", Packages: []string{"etcd-server", "containerd"}, Names: []string{"etcd", "containerd", "containerd-shim-runc-v2", "ctr"},
		}},
		{"build pause", compiled{compiler: compiler, module: root, packages: []string{"./cluster/pause"}}},
		{"build CoreDNS (a few minutes)", compiled{compiler: compiler, module: module, packages: []string{"./coredns"}}},
	}
	if conda.Supported() {
		for _, p := range conda.Kubernetes() {
			all = append(all, component{"download " + p.File + " from conda-forge", p})
		}
		return all
	}
	const version = "v1.36.3" // what the programs say they are; go.mod decides which they really are
	kubernetes := compiled{
		compiler: compiler, module: module,
		flags: "-X k8s.io/component-base/version.gitVersion=" + version + " -X k8s.io/client-go/pkg/version.gitVersion=" + version,
	}
	for _, p := range conda.Kubernetes() {
		for _, name := range p.Programs {
			kubernetes.packages = append(kubernetes.packages, "k8s.io/kubernetes/cmd/"+name)
		}
	}
	return append(all, component{"build Kubernetes " + version + " (several minutes)", kubernetes})
}

// PauseImage is the archive of the sandbox containers' image.
func PauseImage(dir cache.Dir) string { return filepath.Join(string(dir), "cluster", "pause.tar") }

// Build provides what is missing in the cache, or came from somewhere else.
func Build(ctx context.Context, out io.Writer, dir cache.Dir) error {
	root, err := moduleRoot(ctx)
	if err != nil {
		return err
	}
	compiler, err := command.Run(ctx, "go", "env", "GOVERSION")
	if err != nil {
		return err
	}
	missing := slices.DeleteFunc(components(root, strings.TrimSpace(compiler)), func(c component) bool { return c.Current(dir) })
	steps := progress.New(out, len(missing))
	failed := make([]error, len(missing))
	var group sync.WaitGroup
	for i, c := range missing {
		group.Go(func() { failed[i] = steps.Step(c.what, func() error { return c.Install(ctx, dir) }) })
	}
	group.Wait()
	if err := errors.Join(failed...); err != nil {
		return err
	}
	return pauseImage(dir)
}

// moduleRoot is the folder of the module ci, in which `go -C ci run` starts this program.
func moduleRoot(ctx context.Context) (string, error) {
	file, err := command.Run(ctx, "go", "env", "GOMOD")
	if err != nil {
		return "", err
	}
	root := filepath.Dir(strings.TrimSpace(file))
	if _, err := os.Stat(filepath.Join(root, "cluster", "components", "go.mod")); err != nil {
		return "", errors.New("this must be started as `go -C ci run ./cluster` from the root of the repository")
	}
	return root, nil
}

// compiled are programs that are built from a Go module's packages.
type compiled struct {
	compiler, module, flags string
	packages                []string
}

func (c compiled) names() (names []string) {
	for _, p := range c.packages {
		names = append(names, path.Base(p))
	}
	return names
}

// recipe changes when the programs have to be built again.
func (c compiled) recipe() (string, error) {
	h := sha256.New()
	files := []string{"go.mod", "go.sum"}
	for _, p := range c.packages {
		if local, ok := strings.CutPrefix(p, "./"); ok {
			files = append(files, local+"/main.go")
		}
	}
	for _, name := range files {
		text, err := os.ReadFile(filepath.Join(c.module, name))
		if err != nil {
			return "", err
		}
		fmt.Fprintf(h, "%s %d\n%s", name, len(text), text)
	}
	return fmt.Sprintf("%s %x %s\n", c.compiler, h.Sum(nil), c.flags), nil
}

func (c compiled) Current(dir cache.Dir) bool {
	recipe, err := c.recipe()
	return err == nil && dir.Has(c.names(), recipe)
}

// Install compiles with low priority, so that other work on the machine is not disturbed.
func (c compiled) Install(ctx context.Context, dir cache.Dir) error {
	recipe, err := c.recipe()
	if err != nil {
		return err
	}
	return dir.Install(c.names(), recipe, func(tmp string) (string, error) {
		do := command.Command{Dir: c.module, Env: []string{"CGO_ENABLED=0", "GOFLAGS=", "GOWORK=off"}}
		args := []string{"-n", "10", "go", "build", "-trimpath", "-buildvcs=false", "-ldflags", "-s -w " + c.flags, "-o", tmp}
		_, err := do.Run(ctx, "nice", append(args, c.packages...)...)
		return tmp, err
	})
}

func pauseImage(dir cache.Dir) error {
	file := PauseImage(dir)
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	binary, err := os.ReadFile(dir.Bin("pause"))
	if err != nil {
		return err
	}
	_, err = archive.Image{
		Names: []string{layout.Pause}, User: "65535:65535", Entrypoint: []string{"/pause"},
		Files: []archive.File{{Path: "/pause", Mode: 0o755, Data: binary}},
	}.Write(file)
	return err
}
