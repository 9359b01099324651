package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/redact"
	"github.com/helm-valkey/helm-valkey/plugin/status"
)

// reportOptions are the flags of report.
type reportOptions struct {
	file           string
	since, timeout time.Duration
}

func (a *app) report() *cobra.Command {
	var o reportOptions
	c := &cobra.Command{
		Use:   "report RELEASE",
		Short: "Write one file for a support case, without secrets",
		Long: `Writes a text file with the status, history, values, manifests, pods, events and
logs of a release. It hides the contents of Secrets, passwords in values and in
the configuration, and the variables and commands of containers. Names and
addresses stay. Read the file before you send it.

It needs kubectl, and the right to run commands in the release's pods.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              a.does(func(ctx context.Context, args []string) (int, error) { return a.runReport(ctx, args[0], o) }),
	}
	c.Flags().StringVarP(&o.file, "file", "f", "", "where to write it (default: RELEASE-report-TIME.txt)")
	c.Flags().DurationVar(&o.since, "since", 24*time.Hour, "how far the logs go back")
	c.Flags().DurationVar(&o.timeout, "timeout", 30*time.Second, "how long to wait for a pod's answer")
	return c
}

func (s streams) runReport(ctx context.Context, release string, o reportOptions) (int, error) {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	releases, err := readReleases(ctx, kubectl, release, o.timeout)
	if err != nil {
		return 0, err
	}
	text, missing := supportCase{kubectl, releases[0], redact.New(), o.since}.collect(ctx)
	if ctx.Err() != nil {
		return 0, ctx.Err()
	}
	name := cmp.Or(o.file, release+"-report-"+time.Now().UTC().Format("20060102T150405Z")+".txt")
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return 0, err
	}
	_, err = file.WriteString(text)
	if err = errors.Join(err, file.Close()); err != nil {
		return 0, err
	}
	fmt.Fprintf(s.out, "wrote %s. Read it before you send it.\n", name)
	return Clean, missing
}

// supportCase collects the parts of a report.
type supportCase struct {
	kubectl  driver.Kubectl
	release  *status.Release
	redactor *redact.Redactor
	since    time.Duration
}

// collect returns the report. Its error names the parts that are incomplete.
func (c supportCase) collect(ctx context.Context) (report string, missing error) {
	var all bytes.Buffer
	for _, part := range []struct {
		name  string
		write func(context.Context, io.Writer) error
	}{
		{"status", c.status}, {"values", c.values}, {"manifests", c.manifests}, {"pods and claims", c.pods}, {"events", c.events}, {"logs", c.logs},
	} {
		fmt.Fprintf(&all, "\n======== %s ========\n", part.name)
		ctx, cancel := context.WithTimeout(ctx, logsTimeout)
		if err := part.write(ctx, &all); err != nil {
			fmt.Fprintf(&all, "incomplete: %s\n", c.redactor.Text(err.Error()))
			missing = errors.Join(missing, fmt.Errorf("the report lacks %s: %w", part.name, err))
		}
		cancel()
	}
	return c.redactor.Known(all.String()[1:]), missing
}

func (c supportCase) status(_ context.Context, w io.Writer) error {
	var text bytes.Buffer
	err := c.release.Text(&text)
	text.WriteString("\nhistory:\n")
	return errors.Join(err, status.WriteHistory(&text, c.release.History), c.writeText(w, text.String()))
}

func (c supportCase) values(ctx context.Context, w io.Writer) error {
	helm, err := driver.FindHelm()
	if err != nil {
		return err
	}
	if chart, _, err := helm.Chart(ctx, c.release.Name); err != nil || chart != "valkey" {
		fmt.Fprintln(w, "left out: the values of other charts may have secrets in any form")
		return err
	}
	given, err := helm.Values(ctx, c.release.Name)
	if err != nil {
		return err
	}
	return c.writeTree(w, given)
}

func (c supportCase) manifests(ctx context.Context, w io.Writer) error {
	objects, err := installed(ctx, c.release.Name)
	return errors.Join(err, c.writeObjects(w, objects))
}

func (c supportCase) pods(ctx context.Context, w io.Writer) error {
	objects, err := getObjects(ctx, c.kubectl, c.release.Namespace, "pods,persistentvolumeclaims", selectorOf(c.release.Name))
	return errors.Join(err, c.writeObjects(w, objects))
}

func (c supportCase) events(ctx context.Context, w io.Writer) error {
	events, err := getObjects(ctx, c.kubectl, c.release.Namespace, "events", "")
	return errors.Join(err, c.writeText(w, c.release.Events(events)))
}

func (c supportCase) logs(ctx context.Context, w io.Writer) error {
	var text bytes.Buffer
	err := newLogReader(c.kubectl, c.release.Name, c.since).copyNew(ctx, &text)
	return errors.Join(err, c.writeText(w, text.String()))
}

func (c supportCase) writeObjects(w io.Writer, objects []manifest.Object) (err error) {
	for _, o := range objects {
		err = errors.Join(err, c.writeTree(w, o.Fields()))
	}
	return err
}

func (c supportCase) writeTree(w io.Writer, tree any) error {
	text, err := yaml.Marshal(c.redactor.Tree(tree))
	if err == nil {
		_, err = fmt.Fprintf(w, "---\n%s", text)
	}
	return err
}

func (c supportCase) writeText(w io.Writer, text string) error {
	_, err := io.WriteString(w, c.redactor.Text(text))
	return err
}
