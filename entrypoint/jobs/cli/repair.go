//go:build linux

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// repairFor is longer than it takes to read and copy the largest file.
const repairFor = time.Hour

// repair makes the server of this pod start with what it can load of damaged data.
func repair(ctx context.Context, args, environ []string, stdout io.Writer) error {
	const setAside = "--set-aside"
	if len(args) > 1 || len(args) == 1 && !slices.Contains(args, setAside) {
		return exit.Usage("repair takes nothing but " + setAside)
	}
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("run it in the container of the server: %w", err)
	}
	client, host, err := thisPod(s)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, repairFor)
	defer cancel()
	var done server.Repaired
	order := struct {
		Repair server.Repair `json:"repair"`
	}{server.Repair{SetAside: len(args) > 0}}
	if err := client.Ask(ctx, host, order, &done); err != nil {
		return err
	}
	switch {
	case done.NothingLeft:
		return errors.New(done.Error + ". If you have no backup either, repair " + setAside + " goes on with an older snapshot, or without data. The damaged files are kept")
	case done.Error != "":
		return errors.New(done.Error)
	case done.File == "" && len(args) == 0:
		fmt.Fprintln(stdout, "the data is not damaged: the server tries to load it again. If it can't, it is older than its data, or the disk fails")
	case len(args) > 0:
		fmt.Fprintf(stdout, "the damaged files were renamed to ….damaged in %s: the server starts without them\n", s.Data.Dir)
	default:
		fmt.Fprintf(stdout, "%s: the server loads the first %d bytes. The other %d bytes are damaged, or came later: they are kept as ….damaged in %s\n", done.File, done.Kept, done.Lost, s.Data.Dir)
	}
	return nil
}
