package cli

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

func (a *app) backups() *cobra.Command {
	return &cobra.Command{
		Use:   "backups RELEASE",
		Short: "List the backups of a release",
		Long: `Lists the backups in the release's bucket, the newest first. A Job reads them, so
the credentials stay in the cluster, and no server has to run.

It needs kubectl, and the right to create Jobs.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              a.does(func(ctx context.Context, args []string) (int, error) { return a.runBackups(ctx, args[0]) }),
	}
}

func (s streams) runBackups(ctx context.Context, release string) (int, error) {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return 0, err
	}
	cronJobs, err := getObjects(ctx, kubectl, os.Getenv("HELM_NAMESPACE"), "cronjobs", selectorOf(release)+","+ours.ComponentLabel+"="+ours.Backup)
	if err != nil {
		return 0, fmt.Errorf("read release %s: %w", release, err)
	}
	if len(cronJobs) == 0 {
		return 0, errors.New("no release " + release + " in this namespace makes backups: set backup.enabled in its values")
	}
	code := Clean
	for _, cronJob := range cronJobs { // one for each copy of the chart
		if len(cronJobs) > 1 {
			fmt.Fprintf(s.out, "%s:\n", cronJob.Label(ours.FullnameLabel))
		}
		name := cronJob.Name() + "s-" + strings.ToLower(rand.Text()[:5])
		spec, err := listingJob(cronJob)
		if err != nil {
			return 0, err
		}
		succeeded, err := kubectl.RunOnce(ctx, cronJob.Namespace(), name, spec, s.out)
		if err != nil {
			return 0, err
		}
		if !succeeded {
			code = Failure // the job has printed the reason
		}
	}
	return code, nil
}

// listingJob returns the spec of a Job that lists backups, with the rights of the Job that makes them. Its container has another
// name, so that status does not take it for a backup.
func listingJob(cronJob manifest.Object) (map[string]any, error) {
	template := cronJob.Part("spec", "jobTemplate", "spec", "template")
	container, ok := template.Item(ours.Backup, "spec", "containers")
	command, _ := container.Fields()["command"].([]any) // the path of the entrypoint depends on backup.verify
	if !ok || len(command) == 0 {
		return nil, fmt.Errorf("CronJob %s has no container %s", cronJob.Name(), ours.Backup)
	}
	container.Fields()["name"], container.Fields()["command"] = "backups", []any{command[0], "backups"}
	// The limits remove it even if the plugin is killed.
	return map[string]any{"template": template.Fields(), "backoffLimit": 0, "activeDeadlineSeconds": 600, "ttlSecondsAfterFinished": 600}, nil
}
