package cli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
	"github.com/helm-valkey/helm-valkey/plugin/status"
)

// statusOptions are the flags of status.
type statusOptions struct {
	format  *choice
	watch   bool
	timeout time.Duration
}

func (a *app) status() *cobra.Command {
	o := statusOptions{format: newChoice("text", "json")}
	c := &cobra.Command{
		Use:   "status [RELEASE]",
		Short: "Show how a release is, what is wrong with it, and what to do",
		Long: `Shows the pods of a release: which is master, which replicas are in sync, how
much they have to do, and what is wrong. The exit code is 1 if anything is.
Without a name, it shows one line for each release, in all namespaces.

It needs kubectl, and the right to run commands in the release's pods.`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: a.does(func(ctx context.Context, args []string) (int, error) {
			return a.runStatus(ctx, strings.Join(args, ""), o)
		}),
	}
	o.format.addTo(c, "output", "o", "output format")
	c.Flags().BoolVarP(&o.watch, "watch", "w", false, "show it again every two seconds")
	c.Flags().DurationVar(&o.timeout, "timeout", 5*time.Second, "how long to wait for a pod's answer")
	return c
}

const (
	watchEvery = 2 * time.Second
	// clearTerminal moves the cursor to the top left and clears the screen.
	clearTerminal = "\x1b[H\x1b[J"
)

func (s streams) runStatus(ctx context.Context, release string, o statusOptions) (int, error) {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	if !o.watch {
		return s.showStatus(ctx, kubectl, release, o)
	}
	for {
		// Keep watching: an error of the API server may be temporary.
		code, err := s.showStatus(ctx, kubectl, release, o)
		if err != nil && ctx.Err() == nil {
			fmt.Fprintln(s.err, err)
		}
		select {
		case <-ctx.Done():
			return code, nil
		case <-time.After(watchEvery):
		}
	}
}

func (s streams) showStatus(ctx context.Context, kubectl driver.Kubectl, name string, o statusOptions) (int, error) {
	releases, err := readReleases(ctx, kubectl, name, o.timeout)
	if err != nil {
		return 0, err
	}
	var page bytes.Buffer
	if o.watch && o.format.value == "text" {
		page.WriteString(clearTerminal)
	}
	code := Clean
	for _, r := range releases {
		if len(r.Problems) > 0 {
			code = Findings
		}
		switch {
		case o.format.value == "json":
			err = json.NewEncoder(&page).Encode(r)
		case name == "":
			err = r.Summary(&page)
		default:
			err = r.Text(&page)
		}
		if err != nil {
			return 0, err
		}
	}
	_, err = page.WriteTo(s.out)
	return code, err
}

func (a *app) history() *cobra.Command {
	var timeout time.Duration
	c := &cobra.Command{
		Use:   "history RELEASE",
		Short: "Show when and why the master of a release has changed",
		Long: `Shows the last changes of the master, as the pods remember them. GAP is the time
from the last sign of the old master to the election of the new one.

It needs kubectl, and the right to run commands in the release's pods.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              a.does(func(ctx context.Context, args []string) (int, error) { return a.runHistory(ctx, args[0], timeout) }),
	}
	c.Flags().DurationVar(&timeout, "timeout", 5*time.Second, "how long to wait for a pod's answer")
	return c
}

func (s streams) runHistory(ctx context.Context, name string, timeout time.Duration) (int, error) {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	releases, err := readReleases(ctx, kubectl, name, timeout)
	if err != nil {
		return 0, err
	}
	code := Clean
	for _, p := range releases[0].Pods {
		if reason := cmp.Or(p.Down, p.Silent); reason != "" {
			fmt.Fprintf(s.err, "%s can't be asked (%s): changes may be missing\n", p.Name, reason)
			code = Findings
		}
	}
	return code, status.WriteHistory(s.out, releases[0].History)
}

// readReleases collects the state of a release from Kubernetes and from its pods. Without a name, it does so for all releases in
// all namespaces.
func readReleases(ctx context.Context, kubectl driver.Kubectl, name string, timeout time.Duration) ([]*status.Release, error) {
	releases, err := findReleases(ctx, kubectl, name)
	for _, r := range releases {
		ask(ctx, kubectl, r.Namespace, r.Pods, timeout)
		findCauses(ctx, kubectl, r, timeout)
		r.Judge(time.Now())
	}
	return releases, err
}

// findReleases is readReleases with only what Kubernetes knows.
func findReleases(ctx context.Context, kubectl driver.Kubectl, name string) ([]*status.Release, error) {
	namespace, selector, flags := os.Getenv("HELM_NAMESPACE"), ours.InstanceLabel+"="+name, []string{}
	if name == "" {
		selector, flags = ours.FullnameLabel, []string{"--all-namespaces"}
	}
	objects, err := getObjects(ctx, kubectl, namespace, "statefulsets,pods", selector, flags...)
	if err != nil {
		return nil, fmt.Errorf("read the pods: %w", err)
	}
	cronJobs, _ := getObjects(ctx, kubectl, namespace, "cronjobs", selector, flags...) // not everybody may list them
	cronJobs = slices.DeleteFunc(cronJobs, func(o manifest.Object) bool { return o.Kind() != "CronJob" })
	releases := status.Releases(append(objects, cronJobs...), time.Now())
	switch {
	case len(releases) > 0:
	case name == "":
		return nil, errors.New("no release of the valkey chart in any namespace")
	default:
		return nil, fmt.Errorf("no release %s of the valkey chart in namespace %s: name another with --namespace", name, cmp.Or(namespace, "default"))
	}
	return releases, nil
}

func getObjects(ctx context.Context, kubectl driver.Kubectl, namespace, kinds, selector string, flags ...string) ([]manifest.Object, error) {
	list, err := kubectl.Get(ctx, namespace, kinds, selector, flags...)
	if err != nil {
		return nil, err
	}
	return manifest.Parse(list)
}

// findCauses reads events and logs for pods that don't run. Without the right to that, their status has to do.
func findCauses(ctx context.Context, kubectl driver.Kubectl, r *status.Release, timeout time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	events := sync.OnceValue(func() []manifest.Object {
		events, _ := getObjects(ctx, kubectl, r.Namespace, "events", "", "--field-selector=type=Warning")
		return events
	})
	var all sync.WaitGroup
	for _, p := range r.Pods {
		all.Go(func() {
			if container := p.Crashed(); container != "" {
				log, _ := kubectl.Logs(ctx, driver.Container{Namespace: r.Namespace, Pod: p.Name, Name: container})
				p.ReadLog(log)
			} else if p.Down != "" {
				p.ReadEvents(events())
			}
		})
	}
	all.Wait()
}

// ask queries all pods concurrently. The timeout applies to each of them.
func ask(ctx context.Context, kubectl driver.Kubectl, namespace string, pods []*status.Pod, timeout time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var all sync.WaitGroup
	for _, p := range pods {
		if p.Down != "" {
			continue
		}
		all.Go(func() {
			var answer, said bytes.Buffer
			err := kubectl.Exec(ctx, driver.Container{Namespace: namespace, Pod: p.Name, Name: ours.ServerContainer}, &answer, &said, entrypoint, "status")
			switch {
			case err == nil:
				p.Hear(answer.Bytes())
			case ctx.Err() != nil:
				p.Silent, p.Late = fmt.Sprintf("timeout of %s", timeout), true
			default:
				p.Silent = cmp.Or(strings.Join(strings.Fields(said.String()), " "), err.Error())
			}
		})
	}
	all.Wait()
}
