//go:build linux

// Package cli is the command line of the jobs.
package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
)

const usage = "usage: jobs COMMAND. The entrypoint runs this program, and explains the commands: entrypoint help\n"

// Run runs one command and returns the exit code.
func Run(ctx context.Context, args, environ []string, stdout, stderr io.Writer) int {
	if len(args) == 0 {
		fmt.Fprint(stderr, usage)
		return exit.Misused
	}
	command, rest := args[0], args[1:]
	var err error
	switch command {
	case "verify":
		err = verify(ctx, rest, stdout)
	case "promote":
		err = promote(ctx, rest, environ, stdout)
	case "switchover":
		err = runSwitchover(ctx, rest, environ, stdout)
	case "status":
		err = printStatus(ctx, rest, environ, stdout)
	case "clients":
		err = listClients(ctx, rest, environ, stdout)
	case "check-shards":
		err = checkShards(ctx, rest, environ, stdout)
	case "repair":
		err = repair(ctx, rest, environ, stdout)
	case "shrink":
		err = runShrink(ctx, rest, stdout)
	case "backup":
		err = runBackup(ctx, environ, stdout)
	case "archive":
		err = runArchive(ctx, environ, stdout)
	case "backups":
		err = listBackups(ctx, environ, stdout)
	case "cli":
		err = prompt(rest, environ)
	case "restore":
		err = restore(ctx, rest, environ, stdout)
	default:
		fmt.Fprintf(stderr, "jobs: unknown command %q\n%s", command, usage)
		return exit.Misused
	}
	return exit.Report("entrypoint", err, stderr)
}
