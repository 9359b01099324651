package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/ci/internal/cache"
	"github.com/helm-valkey/helm-valkey/ci/internal/command"
	"github.com/helm-valkey/helm-valkey/ci/internal/conda"
	"github.com/helm-valkey/helm-valkey/ci/internal/progress"
)

// job is what the command line asks for.
type job struct {
	context, image, namespace, release string

	root, helmPath string
	cache          cache.Dir
	out            io.Writer
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	j := job{out: stdout}
	flags := flag.NewFlagSet("up", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.StringVar(&j.context, "context", "", "use this context of your kubeconfig instead of a cluster of our own")
	flags.StringVar(&j.image, "image", "", "the entrypoint's image that the context's nodes pull, registry/name:tag (default: the chart's)")
	flags.StringVar(&j.namespace, "namespace", "valkey", "namespace of the release")
	flags.StringVar(&j.release, "release", "valkey", "name of the release")
	down := flags.Bool("down", false, "remove everything instead")
	if err := flags.Parse(args); err != nil || flags.NArg() > 0 {
		return 2
	}
	do := j.up
	if *down {
		do = j.down
	}
	if err := j.prepare(); err != nil {
		fmt.Fprintln(stderr, "up:", err)
		return 1
	}
	if err := do(ctx); err != nil {
		fmt.Fprintln(stderr, "up:", err)
		return 1
	}
	return 0
}

func (j *job) prepare() error {
	dir, err := os.Getwd()
	if err != nil {
		return fmt.Errorf("find the project: %w", err)
	}
	// Commands of this module run in its folder, "go -C ci run …".
	j.root = filepath.Dir(dir)
	if _, err := os.Stat(filepath.Join(j.root, "charts", "valkey", "Chart.yaml")); err != nil {
		return fmt.Errorf("run this as go -C ci run ./up, from the project's root: %w", err)
	}
	j.cache, err = cache.Open()
	return err
}

func (j *job) up(ctx context.Context) error {
	began := time.Now()
	if err := j.step("build the entrypoint", func() error { return j.build(ctx) }); err != nil {
		return err
	}
	t, err := j.target()
	if err != nil {
		return err
	}
	fmt.Fprintf(j.out, "Kubernetes: %s\n", t.name)
	if err := j.getHelm(ctx); err != nil {
		return err
	}
	// The cluster's own part prints its progress itself: it is the long one.
	if err := t.start(ctx); err != nil {
		return err
	}
	if err := j.install(ctx, t); err != nil {
		return err
	}
	if t.local {
		if err := j.step("write the names of its Services into /etc/hosts", func() error { return j.helper(ctx, "./cluster", "names", j.namespace) }); err != nil {
			return err
		}
	}
	fmt.Fprintf(j.out, "\nUp after %s.\n\n", progress.Seconds(time.Since(began)))
	j.tell(t)
	return nil
}

// step prints one line before and one after a part of the job.
func (j *job) step(what string, do func() error) error {
	return progress.New(j.out, 1).Step(what, do)
}

func (j *job) build(ctx context.Context) error {
	_, err := command.Command{Dir: j.root}.Run(ctx, "make", "--no-print-directory", "entrypoint")
	return err
}

func (j *job) binary() string { return filepath.Join(j.root, "bin", "entrypoint") }

// getHelm provides Helm. A download is minutes faster than building the one that the tests use.
func (j *job) getHelm(ctx context.Context) error {
	if !conda.Supported() {
		j.helmPath = j.cache.Bin("helm3")
		return j.helper(ctx, "./tools", "helm3")
	}
	j.helmPath = j.cache.Bin("helm")
	if p := conda.Helm(); !p.Current(j.cache) {
		return j.step("download "+p.File+" from conda-forge", func() error { return p.Install(ctx, j.cache) })
	}
	return nil
}

// helper runs another command of this module with its output shown.
func (j *job) helper(ctx context.Context, args ...string) error {
	return command.Helper(ctx, j.out, args...)
}

func (j *job) install(ctx context.Context, t target) error {
	args := []string{
		"upgrade", "--install", j.release, filepath.Join(j.root, "charts", "valkey"), "--namespace", j.namespace, "--create-namespace",
		"--wait", "--timeout", "5m",
	}
	for _, value := range t.values {
		args = append(args, "--set-string", value)
	}
	if err := j.step("helm upgrade --install "+j.release+" charts/valkey", func() error {
		_, err := j.helm(ctx, t, args...)
		return err
	}); err != nil {
		return err
	}
	return j.step("write a key through the write endpoint, read it through the read endpoint", func() error {
		_, err := j.helm(ctx, t, "test", j.release, "--namespace", j.namespace, "--timeout", "2m")
		return err
	})
}

// kubectl runs it in the release's namespace.
func (j *job) kubectl(ctx context.Context, t target, args ...string) (string, error) {
	return command.Command{Env: t.env}.Run(ctx, "kubectl", append(append([]string{"--namespace", j.namespace}, t.kubectlFlags...), args...)...)
}

// name is the one that the chart gives the release's objects.
func (j *job) name() string {
	if strings.Contains(j.release, "valkey") {
		return j.release
	}
	return j.release + "-valkey"
}

func (j *job) helm(ctx context.Context, t target, args ...string) (string, error) {
	return command.Command{Env: t.env}.Run(ctx, j.helmPath, append(args, t.flags...)...)
}

// tell prints commands to paste.
func (j *job) tell(t target) {
	kubectl := strings.Join(append(append([]string{"kubectl"}, t.kubectlFlags...), "-n", j.namespace), " ")
	fmt.Fprint(j.out, "Paste this to write a value and read it:\n\n")
	for _, env := range t.env {
		fmt.Fprintf(j.out, "  export %s\n", env)
	}
	client := fmt.Sprintf(`%s exec %s-replica-0 -- valkey-cli --no-auth-warning -a "$REDISCLI_AUTH"`, kubectl, j.name())
	if t.local {
		fmt.Fprintf(j.out, "  export PATH=\"%s:$PATH\"\n", j.cache.Bin(""))
		client = "valkey-cli"
	}
	fmt.Fprintf(j.out, `  export REDISCLI_AUTH="$(%[1]s get secret %[2]s -o jsonpath='{.data.valkey-password}' | base64 -d)"
  cli() { %[3]s -h %[2]s-master.%[4]s.svc "$@"; }
  cli set greeting hello && cli get greeting

Then this, to see a failover. The master's server ends without warning, and a client goes on counting:

  (sleep 2; cli shutdown nosave now) &
  for i in $(seq 15); do echo "$(cli incr counter) from master $(cli config get replica-announce-ip | tail -1)"; sleep 0.3; done

To remove everything: %[5]s
`, kubectl, j.name(), client, j.namespace, j.undo())
}

// undo is the command that removes what this one made.
func (j *job) undo() string {
	if j.context == "" {
		return "make down"
	}
	return fmt.Sprintf("make down CONTEXT=%s NAMESPACE=%s RELEASE=%s", j.context, j.namespace, j.release)
}
