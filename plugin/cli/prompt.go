package cli

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

func (a *app) prompt() *cobra.Command {
	var timeout time.Duration
	c := &cobra.Command{
		Use:   "cli RELEASE [POD] [-- COMMAND]",
		Short: "Open a prompt on the master, or run one command there",
		Long: `Runs valkey-cli or redis-cli in the master's pod, logged in as the default user.
With shards, commands go to the shard that has their key. With a POD, they go
to the server of that pod. Everything after -- is for the client.

It needs kubectl, and the right to run commands in the release's pods.`,
		Example: `  helm valkey cli my-cache
  helm valkey cli my-cache -- SLOWLOG GET 5
  helm valkey cli my-cache my-cache-valkey-replica-0 -- --bigkeys`,
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	c.RunE = a.does(func(ctx context.Context, args []string) (int, error) {
		own, command := splitAtDash(c, args)
		if len(own) == 0 || len(own) > 2 {
			return 0, &usageError{"give a release, and a command after --"}
		}
		return a.runPrompt(ctx, own[0], append(own, "")[1], command, timeout)
	})
	c.Flags().DurationVar(&timeout, "timeout", 5*time.Second, "how long to wait for a pod's answer")
	return c
}

// splitAtDash returns the arguments before and after "--".
func splitAtDash(c *cobra.Command, args []string) (before, after []string) {
	if dash := c.ArgsLenAtDash(); dash >= 0 {
		return slices.Clip(args[:dash]), args[dash:]
	}
	return args, nil
}

func (a *app) runPrompt(ctx context.Context, release, pod string, args []string, timeout time.Duration) (int, error) {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	releases, err := readReleases(ctx, kubectl, release, timeout)
	if err != nil {
		return 0, err
	}
	r, command := releases[0], []string{entrypoint, "cli"}
	p, err := r.PromptPod(pod)
	if err != nil {
		return 0, err
	}
	if pod == "" && p.Server.Clients.MaxProxied > 0 { // it has a write endpoint
		command = append(command, "--endpoint")
	}
	in := driver.Container{Namespace: r.Namespace, Pod: p.Name, Name: ours.ServerContainer}
	stdin := a.stdin
	// A command must not consume the input of a loop that runs it.
	readsInput := func(arg string) bool { return arg == "-x" || strings.HasPrefix(arg, "--") || arg == "-X" }
	if len(args) > 0 && !isTerminal(stdin) && !slices.ContainsFunc(args, readsInput) {
		stdin = nil
	}
	err = kubectl.Interact(ctx, in, stdin, a.out, a.err, isTerminal(a.stdin) && isTerminal(a.out), append(command, args...)...)
	var failed *exec.ExitError
	if errors.As(err, &failed) && ctx.Err() == nil {
		return Failure, nil // it has said why
	}
	return Clean, err
}
