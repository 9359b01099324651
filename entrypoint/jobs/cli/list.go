//go:build linux

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"text/tabwriter"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/archive"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const listTimeout = 3 * time.Minute

// listBackups prints the backups of a release, and the times in its archive. It asks only the store.
func listBackups(ctx context.Context, environ []string, stdout io.Writer) error {
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("invalid settings: %w", err)
	}
	store, err := bucket.Open(s.Backup)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	all, err := store.List(ctx)
	if err != nil {
		return fmt.Errorf("list the backups: %w", err)
	}
	var problems error
	if len(all) == 0 {
		fmt.Fprintf(stdout, "there is no backup in %s of bucket %s\n", store.Folder, store.Bucket.Name)
	} else {
		problems = writeBackups(stdout, all, time.Now())
	}
	catalog, err := archive.List(ctx, store)
	if err != nil {
		return errors.Join(problems, fmt.Errorf("list the archive: %w", err))
	}
	for i, span := range catalog.Spans() {
		if i == 0 {
			fmt.Fprintln(stdout, "\nthe archive can restore any time from")
		}
		fmt.Fprintln(stdout, " ", span)
	}
	return problems
}

// writeBackups writes the backups that can be restored as a table. Its error names the others.
func writeBackups(w io.Writer, all []bucket.Listed, now time.Time) error {
	var problems []error
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "NAME\tAGE\tSIZE\tSHARDS\tSERVER")
	for _, b := range all {
		if b.Problem != nil {
			problems = append(problems, b.Problem)
			continue
		}
		var stored int64
		for _, s := range b.Snapshots {
			stored += s.Stored
		}
		fmt.Fprintf(table, "%s\t%s\t%.1fMi\t%d\t%s\n", b.Name, age(now.Sub(b.Began())), float64(stored)/(1<<20), len(b.Snapshots), b.Server)
	}
	return errors.Join(append(problems, table.Flush())...)
}

// age formats a duration like kubectl, such as 3h.
func age(d time.Duration) string {
	switch {
	case d < 2*time.Hour:
		return fmt.Sprintf("%dm", int(max(0, d).Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("%dh", int(d.Hours()))
	default:
		return fmt.Sprintf("%dd", int(d.Hours()/24))
	}
}
