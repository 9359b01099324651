package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/logs"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

func (a *app) logs() *cobra.Command {
	var since time.Duration
	var follow bool
	c := &cobra.Command{
		Use:   "logs RELEASE",
		Short: "Show the logs of all pods of a release, in the order of time",
		Long: `Shows the logs of all containers of a release as one, also those from before a
container's last restart. Times are in UTC, by the clock of each pod's node.

It needs kubectl, and the right to read logs.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              a.does(func(ctx context.Context, args []string) (int, error) { return a.runLogs(ctx, args[0], since, follow) }),
	}
	c.Flags().DurationVar(&since, "since", 0, "show only lines that are newer, such as 30m (default: all)")
	c.Flags().BoolVarP(&follow, "follow", "f", false, "show new lines every two seconds, also those of new pods")
	return c
}

func (s streams) runLogs(ctx context.Context, release string, since time.Duration, follow bool) (int, error) {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	reader := newLogReader(kubectl, release, since)
	for {
		err := reader.copyNew(ctx, s.out)
		if !follow {
			return Clean, err
		}
		if err != nil && ctx.Err() == nil {
			fmt.Fprintln(s.err, err) // pods come and go
		}
		select {
		case <-ctx.Done():
			return Clean, nil
		case <-time.After(watchEvery):
		}
	}
}

const (
	logsTimeout = 2 * time.Minute
	logsAtOnce  = 8 // each is a kubectl
)

// logReader reads each line of a release's logs once.
type logReader struct {
	kubectl  driver.Kubectl
	release  string
	since    time.Time
	last     map[string]time.Time // of the last line, by the name of its source
	complete map[logs.Source]bool // it has ended, and was read
}

func newLogReader(kubectl driver.Kubectl, release string, since time.Duration) *logReader {
	r := &logReader{kubectl: kubectl, release: release, since: time.Unix(0, 0), last: map[string]time.Time{}, complete: map[logs.Source]bool{}}
	if since > 0 {
		r.since = time.Now().Add(-since)
	}
	return r
}

// copyNew writes the lines that it has not written before. Its error names the logs that are missing.
func (r *logReader) copyNew(ctx context.Context, w io.Writer) error {
	ctx, cancel := context.WithTimeout(ctx, logsTimeout)
	defer cancel()
	namespace := os.Getenv("HELM_NAMESPACE")
	pods, err := getObjects(ctx, r.kubectl, namespace, "pods", selectorOf(r.release))
	if err != nil {
		return fmt.Errorf("read the pods: %w", err)
	}
	if len(pods) == 0 {
		return fmt.Errorf("release %s has no pods in namespace %s", r.release, cmp.Or(namespace, "default"))
	}
	sources := slices.DeleteFunc(logs.Sources(pods), func(s logs.Source) bool { return r.complete[s] })
	read, problems := make([][]logs.Line, len(sources)), make([]error, len(sources))
	var all sync.WaitGroup
	running := make(chan struct{}, logsAtOnce)
	for i, s := range sources {
		running <- struct{}{}
		all.Go(func() {
			defer func() { <-running }()
			after := cmp.Or(r.last[s.Name()], r.since)
			log, err := r.kubectl.LogsSince(ctx, driver.Container{Namespace: namespace, Pod: s.Pod, Name: s.Container}, after, s.Previous)
			if err != nil {
				problems[i] = fmt.Errorf("read the log of %s: %w", s.Name(), err)
				return
			}
			// Kubernetes rounds the time down to a second.
			read[i] = slices.DeleteFunc(logs.Parse(s.Name(), log), func(l logs.Line) bool { return !l.Time.After(after) })
		})
	}
	all.Wait()
	for i, s := range sources {
		r.complete[s] = problems[i] == nil && !s.Ended.IsZero()
		if n := len(read[i]); n > 0 {
			r.last[s.Name()] = read[i][n-1].Time
		}
	}
	return errors.Join(append(problems, logs.Write(w, slices.Concat(read...)))...)
}

// selectorOf selects the objects of this chart in a release, which may have other charts too.
func selectorOf(release string) string {
	return ours.InstanceLabel + "=" + release + "," + ours.FullnameLabel
}
