package cli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/helm-valkey/helm-valkey/entrypoint/clients"
	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// clientsOptions are the flags of clients.
type clientsOptions struct {
	each    bool
	timeout time.Duration
}

func (a *app) clients() *cobra.Command {
	var o clientsOptions
	c := &cobra.Command{
		Use:   "clients RELEASE",
		Short: "Show who is connected",
		Long: `Shows the clients of all pods, at the write endpoint and at the server. A line
sums up the connections with the same address, user and name: AGE is that of the
oldest, IDLE the time since one of them sent something, and COMMANDS are under
way. What clients send is never shown.

It needs kubectl, and the right to run commands in the release's pods.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              a.does(func(ctx context.Context, args []string) (int, error) { return a.runClients(ctx, args[0], o) }),
	}
	c.Flags().BoolVar(&o.each, "each", false, "show each connection, with its pod and its state")
	c.Flags().DurationVar(&o.timeout, "timeout", 30*time.Second, "how long to wait for a pod's answer")
	return c
}

func (s streams) runClients(ctx context.Context, release string, o clientsOptions) (int, error) {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	releases, err := findReleases(ctx, kubectl, release)
	if err != nil {
		return 0, err
	}
	ctx, cancel := context.WithTimeout(ctx, o.timeout)
	defer cancel()
	r := releases[0]
	found, problems := make([][]clients.Client, len(r.Pods)), make([]string, len(r.Pods))
	var all sync.WaitGroup
	for i, p := range r.Pods {
		if p.Down == "" && p.Component != ours.Sentinel {
			all.Go(func() {
				found[i], problems[i] = askClients(ctx, kubectl, driver.Container{Namespace: r.Namespace, Pod: p.Name, Name: ours.ServerContainer})
			})
		}
	}
	all.Wait()
	code, write := Clean, clients.WriteSums
	if o.each {
		write = clients.WriteEach
	}
	err = write(s.out, slices.Concat(found...))
	for i, problem := range problems {
		if problem != "" {
			fmt.Fprintf(s.err, "the list is not complete: %s: %s\n", r.Pods[i].Name, problem)
			code = Findings
		}
	}
	return code, err
}

// askClients returns the clients of a pod. If there is a problem, some may be missing.
func askClients(ctx context.Context, kubectl driver.Kubectl, in driver.Container) (found []clients.Client, problem string) {
	var answer, said bytes.Buffer
	err := kubectl.Exec(ctx, in, &answer, &said, entrypoint, "clients", "--json")
	if err = cmp.Or(err, json.Unmarshal(answer.Bytes(), &found)); err != nil {
		problem = cmp.Or(strings.Join(strings.Fields(said.String()), " "), cmp.Or(ctx.Err(), err).Error())
	}
	return found, problem
}
