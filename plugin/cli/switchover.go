package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
	"github.com/helm-valkey/helm-valkey/plugin/status"
)

func (a *app) switchover() *cobra.Command {
	var timeout time.Duration
	c := &cobra.Command{
		Use:   "switchover RELEASE [POD]",
		Short: "Make another pod master, without losing a write",
		Long: `Hands mastership over to POD, or to the best replica. No write is lost, and no
pod restarts. With shards, POD is needed: it becomes master of its shard.

The pod stays master until it stops or fails, or until the next switchover,
whatever master.failback says.

It needs kubectl, and the right to run commands in the release's pods.`,
		Args:              cobra.RangeArgs(1, 2),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: a.does(func(ctx context.Context, args []string) (int, error) {
			return a.runSwitchover(ctx, args[0], args[1:], timeout)
		}),
	}
	c.Flags().DurationVar(&timeout, "timeout", 30*time.Second, "how long it may take, including the wait until the pod is in sync")
	return c
}

// execMargin is how much longer than its command kubectl exec may take.
const execMargin = 30 * time.Second

func (s streams) runSwitchover(ctx context.Context, release string, to []string, timeout time.Duration) (int, error) {
	if timeout < time.Second {
		return 0, &usageError{fmt.Sprintf("--timeout %s is too short: give a second or more", timeout)}
	}
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	releases, err := findReleases(ctx, kubectl, release)
	if err != nil {
		return 0, err
	}
	pod, err := switchoverPod(releases[0].Pods, strings.Join(to, ""))
	if err != nil {
		return 0, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout+execMargin)
	defer cancel()
	in := driver.Container{Namespace: releases[0].Namespace, Pod: pod.Name, Name: ours.ServerContainer}
	return s.runIn(ctx, kubectl, in, append([]string{entrypoint, "switchover", "--timeout", timeout.String()}, to...)...)
}

// switchoverPod returns the pod that runs the command: the named one, because it knows the master of its shard.
func switchoverPod(pods []*status.Pod, name string) (*status.Pod, error) {
	var names []string
	for _, p := range pods {
		if p.Component != ours.Sentinel {
			names = append(names, p.Name)
		}
	}
	named := slices.IndexFunc(pods, func(p *status.Pod) bool { return p.Name == name })
	switch {
	case name == "" && slices.ContainsFunc(pods, func(p *status.Pod) bool { return p.Group != pods[0].Group }):
		return nil, &usageError{"this release has several masters. Name the pod that should be one: " + strings.Join(names, ", ")}
	case name == "" || len(pods) == 0:
		return runningPod(pods)
	case named < 0:
		return nil, &usageError{fmt.Sprintf("this release has no pod %q. It has: %s", name, strings.Join(names, ", "))}
	case pods[named].Down != "":
		return nil, fmt.Errorf("%s doesn't run: %s", name, pods[named].Down)
	}
	return pods[named], nil
}

// runningPod returns a pod with data that runs, if possible one that is ready: the node of another may be lost.
func runningPod(pods []*status.Pod) (found *status.Pod, err error) {
	for _, p := range pods {
		if p.Down == "" && p.Component != ours.Sentinel && (found == nil || !found.Serves()) {
			found = p
		}
	}
	if found == nil {
		return nil, errors.New("no pod with data runs: helm valkey status says why")
	}
	return found, nil
}
