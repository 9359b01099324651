package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"

	"github.com/spf13/cobra"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// promoteOptions are the flags of promote.
type promoteOptions struct {
	timeout       time.Duration
	noFence, gone bool
}

func (a *app) promote() *cobra.Command {
	var o promoteOptions
	c := &cobra.Command{
		Use:   "promote RELEASE",
		Short: "Make a release the master in place of the server that it follows",
		Long: `Makes a release that replicates from an external server (externalMaster in its
values) the master. The external server stops accepting writes first, and the
release waits until it has every acknowledged write. If that fails, nothing
changes, and the command can be repeated.

It needs kubectl, and the right to run commands in the release's pods.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              a.does(func(ctx context.Context, args []string) (int, error) { return a.runPromote(ctx, args[0], o) }),
	}
	flags := c.Flags()
	flags.DurationVar(&o.timeout, "timeout", time.Minute, "how long it may take, including the wait for the copy")
	flags.BoolVar(&o.noFence, "no-fence", false, "leave the external server as it is; its clients must have stopped writing")
	flags.BoolVar(&o.gone, "source-is-gone", false, "the external server is lost, with the writes that the release has not received")
	return c
}

// entrypoint is where the chart puts the program.
const entrypoint = "/opt/entrypoint/entrypoint"

// runPromote runs the command in the pod that leads the release.
func (s streams) runPromote(ctx context.Context, release string, o promoteOptions) (int, error) {
	if o.timeout < time.Second {
		return 0, &usageError{fmt.Sprintf("--timeout %s is too short: give a second or more", o.timeout)}
	}
	if o.noFence && o.gone {
		return 0, &usageError{"give --no-fence or --source-is-gone, not both"}
	}
	command := []string{entrypoint, "promote", "--timeout", o.timeout.String()}
	if o.noFence {
		command = append(command, "--no-fence")
	}
	if o.gone {
		command = append(command, "--source-is-gone")
	}
	return s.runInFirstPod(ctx, release, command...)
}

// runInFirstPod runs a command in the first pod of a release, which prints its errors itself.
func (s streams) runInFirstPod(ctx context.Context, release string, command ...string) (int, error) {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	pod, err := leader(ctx, release)
	if err != nil {
		return 0, fmt.Errorf("read release %s: %w", release, err)
	}
	return s.runIn(ctx, kubectl, pod, command...)
}

// runIn runs a command that prints its errors itself.
func (s streams) runIn(ctx context.Context, kubectl driver.Kubectl, in driver.Container, command ...string) (int, error) {
	err := kubectl.Exec(ctx, in, s.out, s.err, command...)
	var failed *exec.ExitError
	if errors.As(err, &failed) && ctx.Err() == nil {
		return Failure, nil // it has said why
	}
	return Clean, err
}

// installed returns the objects in a release's manifest.
func installed(ctx context.Context, release string) ([]manifest.Object, error) {
	helm, err := driver.FindHelm()
	if err != nil {
		return nil, err
	}
	manifests, err := helm.Manifests(ctx, release)
	if err != nil {
		return nil, err
	}
	return ours.Read(bytes.NewReader(bytes.Join(manifests, []byte("\n---\n"))))
}

// follower returns the StatefulSet of the master, or of the first shard. If the release has several copies of the chart, it is that of
// the copy that follows an external server.
func follower(objects []manifest.Object) (manifest.Object, bool) {
	for _, o := range objects {
		if ours.Setting(o, "ENTRYPOINT_EXTERNAL_MASTER") != "" {
			return o, true
		}
	}
	if set, ok := ours.StatefulSet(objects, ours.Master); ok {
		return set, true
	}
	return ours.StatefulSet(objects, ours.Cluster)
}

// leader returns the container of the master's first pod.
func leader(ctx context.Context, release string) (driver.Container, error) {
	objects, err := installed(ctx, release)
	if err != nil {
		return driver.Container{}, err
	}
	set, ok := follower(objects)
	if !ok {
		return driver.Container{}, errors.New("it is not of the valkey chart: it has no StatefulSet of a master")
	}
	return driver.Container{Namespace: cmp.Or(set.Namespace(), os.Getenv("HELM_NAMESPACE")), Pod: set.Name() + "-0", Name: ours.ServerContainer}, nil
}
