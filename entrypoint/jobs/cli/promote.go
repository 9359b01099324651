//go:build linux

package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"strconv"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const promoteUsage = "promote takes --timeout 60s, and one of --no-fence (all that write to the old server are stopped) and --source-is-gone (it is lost)"

// promote asks this pod's entrypoint to make the release the master in place of the server that it follows, and prints the
// result.
func promote(ctx context.Context, args, environ []string, stdout io.Writer) error {
	flags := flag.NewFlagSet("promote", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	timeout := flags.Duration("timeout", time.Minute, "")
	noFence := flags.Bool("no-fence", false, "")
	gone := flags.Bool("source-is-gone", false, "")
	if err := flags.Parse(args); err != nil {
		return exit.Usage("promote: " + err.Error())
	}
	order := migrate.Order{Timeout: *timeout}
	switch {
	case flags.NArg() > 0, *noFence && *gone, *timeout < time.Second:
		return exit.Usage(promoteUsage)
	case *noFence:
		order.Fence = migrate.FenceNone
	case *gone:
		order.Fence = migrate.FenceGone
	}
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("run it in the container of the server: %w", err)
	}
	p := promotion{settings: s, stdout: stdout}
	return p.run(ctx, order)
}

type promotion struct {
	settings settings.Settings
	stdout   io.Writer
}

// undoFor is how long a cutover may go on after its timeout, to undo what it did.
const undoFor = 10 * time.Second

func (p promotion) run(ctx context.Context, order migrate.Order) error {
	client, host, err := thisPod(p.settings)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, order.Timeout+undoFor)
	defer cancel()
	session, err := client.Open(ctx, host)
	if err != nil {
		return err
	}
	defer session.Close()
	var before, after migrate.Status
	if err := session.Ask(ctx, migrate.Message{Promote: &migrate.Order{}}, &before); err != nil {
		return err
	}
	if !before.Copies {
		return p.alreadyPromoted(ctx, before)
	}
	fmt.Fprintf(p.stdout, "%s follows %s, %d bytes behind; promoting it\n", before.Leader, before.Source, before.Lag)
	began := time.Now()
	if err := session.Ask(ctx, migrate.Message{Promote: &order}, &after); err != nil {
		return fmt.Errorf("it is not known whether the release was promoted: run the command again: %w", err)
	}
	switch {
	case after.Error != "" && after.Copies:
		return errors.New("not promoted: " + after.Error)
	case after.Error != "":
		return errors.New("promoted, but there is no master yet: " + after.Error)
	}
	fmt.Fprintf(p.stdout, "promoted: %s is master (%s)\n", after.Leader, time.Since(began).Round(time.Millisecond))
	p.explain(ctx, after.Source, order.Fence)
	return nil
}

// thisPod returns a client and an address for process 1 of this pod.
func thisPod(s settings.Settings) (client *peer.Client, host string, err error) {
	host, port, err := net.SplitHostPort(s.Peers.ControlAddress)
	if err != nil {
		return nil, "", fmt.Errorf("find this pod's own process: %w", err)
	}
	number, err := strconv.Atoi(port)
	if err != nil {
		return nil, "", fmt.Errorf("find this pod's own process: %w", err)
	}
	if ip := net.ParseIP(host); host == "" || ip.IsUnspecified() {
		host = "localhost"
	}
	return peer.NewClient(peer.NewKey(s.ClusterID, s.Key.Values), number), host, nil
}

// alreadyPromoted prints the state of a release that follows no external master.
func (p promotion) alreadyPromoted(ctx context.Context, s migrate.Status) error {
	if s.Source == "" {
		return errors.New("this release follows no external master: it has its own master, " + s.Leader)
	}
	fmt.Fprintf(p.stdout, "already promoted: %s is master, and %s is not followed any more\n", s.Leader, s.Source)
	p.explain(ctx, s.Source, migrate.FenceSource)
	return nil
}

// explain prints the state of the old server, and what the operator still has to do.
func (p promotion) explain(ctx context.Context, origin string, fence migrate.Fence) {
	if fence == migrate.FenceSource && origin == p.settings.External.Address {
		p.explainFence(ctx)
	}
	fmt.Fprintln(p.stdout, "take externalMaster out of the values with the next upgrade")
}

func (p promotion) explainFence(ctx context.Context) {
	source := migrate.At(p.settings)
	defer source.Close()
	fenced, err := source.Fenced(ctx)
	undo := migrate.Undo(fenced)
	switch {
	case err != nil:
		fmt.Fprintf(p.stdout, "%s can't be asked any more whether it refuses writes: %v\n", p.settings.External.Address, err)
	case undo == "":
		fmt.Fprintf(p.stdout, "%s accepts writes again, but this release does not get them: stop that server\n", p.settings.External.Address)
	default:
		fmt.Fprintf(p.stdout, "%s keeps its data and refuses writes until it is restarted; to go back to it: %s\n", p.settings.External.Address, undo)
		if state, err := source.Status(ctx); err == nil && !state.Release.Since(migrate.RefusesScripts, 0) {
			fmt.Fprintf(p.stdout, "it is %s, which does not refuse what scripts (EVAL) write: stop clients that use them\n", state.Release)
		}
	}
}
