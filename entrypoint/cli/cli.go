//go:build linux

// Package cli is the entrypoint's command line.
package cli

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
)

// version is set when a release is built.
var version = "dev"

const usage = `usage: entrypoint COMMAND

  install DIR          copy the programs into DIR, for an init container
  run                  run a pod: start and guard the server, or tell clients where the master is, as
                       Sentinels do; settings: ENTRYPOINT_* (see the documentation)
  check [PROBE]        ask this pod's own probe: startup, live or ready (default: ready)
  status [--text]      print this pod's status as JSON. With --text: the whole release, with its problems
  clients [--each | --json]
                       show who is connected to this pod: sums by address, user and name, or each connection
  cli [--endpoint] [ARGUMENT...]
                       run valkey-cli or redis-cli, logged in to this pod's server or its write endpoint
  verify --write HOST:PORT [--read HOST:PORT] [--sentinel HOST:PORT] [--master-set NAME]
         [--cluster-id NAMESPACE/RELEASE --release-key-file FILE] [--timeout 30s]
         [--ca-file FILE --cert-file FILE --key-file FILE]
                       write a key through one endpoint, read it through the other, and write
                       it to the master that the Sentinel names. It expires. With --ca-file over TLS
  promote [--timeout 60s] [--no-fence | --source-is-gone]
                       make this release the master in place of the external server that it follows:
                       that server first stops accepting writes, so that none is lost
  switchover [--timeout 30s] [POD]
                       hand mastership over to POD, or to the best replica. With shards: in this pod's shard
  check-shards [--watch 30s]
                       find keys and commands of this release that would not work with shards
  repair [--set-aside] if the server can't load this pod's data, load the part before the damage.
                       With --set-aside, start without the damaged files, which are kept
  shrink --shards N --pods HOST,... [--port 9122] [--cluster-id NAMESPACE/RELEASE] [--release-key-file FILE]
         [--patience 1m]
                       make the pods move all keys to the first N shards, before the others are
                       removed. HOST is a pod, or a headless Service with all of them
  backup               copy the data of a release to a bucket; settings: the same, with ENTRYPOINT_BACKUP_*
  archive              copy every write to the bucket, for a restore to a point in time, until it is stopped
  backups              list the backups in that bucket
  version              print the version
`

// Run runs one command and returns the exit code.
func Run(ctx context.Context, args, environ []string, stdout, stderr io.Writer) int {
	if len(args) == 0 {
		fmt.Fprint(stderr, usage)
		return exit.Misused
	}
	command, rest := args[0], args[1:]
	switch command {
	case "install":
		return report(install(rest), stderr)
	case "run":
		return run(ctx, environ, stdout, stderr)
	case "check":
		return report(check(ctx, rest, environ), stderr)
	case "status":
		if slices.Contains(rest, "--text") {
			return report(runJob(args, environ), stderr)
		}
		return report(status(ctx, rest, environ, stdout), stderr)
	case "verify", "promote", "switchover", "clients", "check-shards", "repair", "shrink", "backup", "backups", "archive", "cli":
		return report(runJob(args, environ), stderr)
	case "version":
		fmt.Fprintln(stdout, version)
		return exit.OK
	case "help", "-h", "--help":
		fmt.Fprint(stdout, usage)
		return exit.OK
	default:
		fmt.Fprintf(stderr, "entrypoint: unknown command %q\n\n%s", command, usage)
		return exit.Misused
	}
}

func report(err error, stderr io.Writer) int { return exit.Report("entrypoint", err, stderr) }
