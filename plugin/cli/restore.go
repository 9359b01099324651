package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/helm-valkey/helm-valkey/plugin/driver"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
	"github.com/helm-valkey/helm-valkey/plugin/restore"
)

// restoreOptions are the arguments and flags of restore.
type restoreOptions struct {
	old, name, backup, chart string
	helmFlags                []string
}

func (a *app) restore() *cobra.Command {
	var o restoreOptions
	c := &cobra.Command{
		Use:   "restore RELEASE NEW_RELEASE [-- HELM_FLAGS]",
		Short: "Install a new release that begins with a backup of another one",
		Long: `Installs a new release in the same namespace, with the values and the chart's
version of the old one, and with restore.from. The old release stays as it is.

The new one has its own folder for backups. It gets nothing that only one
release can have, such as claims, node ports and load balancers. Everything
after -- is for helm install.`,
		Example: `  helm valkey restore my-cache my-copy
  helm valkey restore my-cache my-copy --backup 2026-12-21T030000Z -- --wait`,
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	c.RunE = a.does(func(ctx context.Context, args []string) (int, error) {
		names, flags := splitAtDash(c, args)
		if len(names) != 2 || names[0] == names[1] {
			return 0, &usageError{"give the name of a release, and another name for the new one"}
		}
		if o.backup == "" || strings.Contains(o.backup, "/") {
			return 0, &usageError{"--backup takes a name without a folder: helm valkey backups lists them"}
		}
		o.old, o.name, o.helmFlags = names[0], names[1], flags
		return Clean, a.runRestore(ctx, o)
	})
	c.Flags().StringVar(&o.backup, "backup", "latest", "which backup, as in restore.from")
	c.Flags().StringVar(&o.chart, "chart", "oci://ghcr.io/helm-valkey/charts/valkey", "where the chart is")
	return c
}

func (s streams) runRestore(ctx context.Context, o restoreOptions) error {
	helm, err := driver.FindHelm()
	if err != nil {
		return err
	}
	chart, version, err := helm.Chart(ctx, o.old)
	if err != nil {
		return fmt.Errorf("read release %s: %w", o.old, err)
	}
	objects, err := installed(ctx, o.old)
	if err != nil {
		return fmt.Errorf("read release %s: %w", o.old, err)
	}
	set, ok := follower(objects)
	if chart != "valkey" || !ok {
		return fmt.Errorf("release %s is not of this chart alone: install the new one with restore.from in its values", o.old)
	}
	given, err := helm.Values(ctx, o.old)
	if err != nil {
		return fmt.Errorf("read release %s: %w", o.old, err)
	}
	removed, err := restore.Values(given, ours.Setting(set, "ENTRYPOINT_CLUSTER_ID"), o.backup, o.name)
	if err != nil {
		return fmt.Errorf("restore release %s: %w", o.old, err)
	}
	namespace := cmp.Or(set.Namespace(), os.Getenv("HELM_NAMESPACE"))
	if err := requireNoClaims(ctx, namespace, o.name); err != nil {
		return err
	}
	if len(removed) > 0 {
		fmt.Fprintf(s.out, "%s does not get these values: %s\n", o.name, strings.Join(removed, ", "))
	}
	if err := helm.Install(ctx, o.name, o.chart, version, given, s.out, o.helmFlags...); err != nil {
		return fmt.Errorf("install %s: %w", o.name, err)
	}
	_, err = fmt.Fprintf(s.out, "\n%s has no master until it has the backup. This shows when it has, or why not:\n    helm -n %s valkey status %[1]s --watch\n", o.name, namespace)
	return err
}

// requireNoClaims fails if a release of this name has left volumes. The new one would start with their data, and restore nothing.
func requireNoClaims(ctx context.Context, namespace, release string) error {
	kubectl, err := driver.FindKubectl(os.Environ())
	if err != nil {
		return err
	}
	claims, err := getObjects(ctx, kubectl, namespace, "persistentvolumeclaims", selectorOf(release))
	if err == nil && len(claims) > 0 {
		err = errors.New("the claim " + claims[0].Name() + " exists, and its data would be used instead of the backup: choose another name")
	}
	return err
}
