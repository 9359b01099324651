//go:build linux

package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const promoteUsage = "promote takes --timeout 60s, and one of --no-fence (all that write to the old server are stopped) and --source-is-gone (it is lost)"

// promote makes the release the master in place of the server that it follows, and prints the result.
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

// follower is a pod that follows an external master, or did.
type follower struct {
	host, shard string
	order       migrate.Order
	status      migrate.Status // its last answer
}

func (p promotion) run(ctx context.Context, order migrate.Order) error {
	client, host, err := thisPod(p.settings)
	if err != nil {
		return err
	}
	all := []*follower{{host: host}}
	if p.settings.Sharded() {
		if all, err = p.firstPods(ctx); err != nil {
			return err
		}
	}
	if err := ask(ctx, client, all); err != nil {
		return err
	}
	all, pending, err := p.plan(all, order)
	if err != nil {
		return err
	}
	if len(pending) > 0 {
		if err := p.cutOver(ctx, client, pending, len(all)); err != nil {
			return err
		}
	}
	for _, f := range all {
		if e := p.settings.External; f.order.Fence == migrate.FenceSource && migrate.ParseOrigin(f.status.Source).Address == e.Address {
			p.explainFence(ctx, migrate.At(p.settings, f.shard))
		}
	}
	fmt.Fprintln(p.stdout, "take externalMaster out of the values with the next upgrade")
	return nil
}

// firstPods returns the first pod of each shard that may follow an external master.
func (p promotion) firstPods(ctx context.Context) (all []*follower, err error) {
	shards, err := peer.Shards(p.settings.Peers.File)
	if err != nil {
		return nil, fmt.Errorf("read the list of shards: %w", err)
	}
	if e := p.settings.External; e.Address != "" && len(shards) < e.Shards {
		return nil, fmt.Errorf("the release has %d shards for %d external masters: set cluster.shards to %[2]d or more", len(shards), e.Shards)
	} else if e.Address != "" {
		shards = shards[:e.Shards]
	}
	for _, shard := range shards {
		found := peer.Directory{HostsFile: p.settings.Peers.HostsFile}.Lookup(ctx, shard.Hosts[0])
		if len(found.Addresses) == 0 {
			return nil, fmt.Errorf("%s has no address: run the command again when it is back", found.Pod())
		}
		all = append(all, &follower{host: found.Addresses[0], shard: shard.Name})
	}
	return all, nil
}

// plan returns the pods that have to do with an external master, and those among them that still follow it, with their orders.
func (p promotion) plan(asked []*follower, order migrate.Order) (all, pending []*follower, err error) {
	someGone := slices.ContainsFunc(asked, func(f *follower) bool { return f.status.Gone })
	for i, f := range asked {
		switch s := f.status; {
		case s.Copies:
			fmt.Fprintf(p.stdout, "%s follows %s, %d bytes behind; promoting it\n", s.Pod, s.Source, s.Lag)
			f.order, pending = order, append(pending, f)
			if order.Fence == migrate.FenceGone && someGone && !s.Gone {
				f.order.Fence = migrate.FenceSource // the rest of that cluster still has clients
			}
		case s.Source != "":
			fmt.Fprintf(p.stdout, "already promoted: %s is master, and %s is not followed any more\n", s.Leader, s.Source)
		case i == 0:
			return nil, nil, errors.New("this release follows no external master: it has its own master, " + s.Leader)
		case p.settings.External.Address != "":
			return nil, nil, fmt.Errorf("%s follows no external master, so the keys of one would be missing: uninstall this release, delete its volumes, and install it again", f.shard)
		default:
			continue
		}
		all = append(all, f)
	}
	return all, pending, nil
}

// cutOver promotes the pending pods, of a total. A promotion can't be undone, so none begins unless all can.
func (p promotion) cutOver(ctx context.Context, client *peer.Client, pending []*follower, total int) error {
	var began time.Time
	for _, dryRun := range []bool{true, false} {
		for _, f := range pending {
			f.order.DryRun = dryRun
		}
		if began = time.Now(); dryRun && len(pending) == 1 {
			continue
		}
		if err := ask(ctx, client, pending); err != nil {
			return fmt.Errorf("it is not known whether the release was promoted: run the command again: %w", err)
		}
		if err := failures(pending, total); err != nil {
			return err
		}
	}
	for _, f := range pending {
		fmt.Fprintf(p.stdout, "promoted: %s is master (%s)\n", f.status.Leader, time.Since(began).Round(time.Millisecond))
	}
	return nil
}

// failures returns what went wrong in the last orders, and how far the release has come.
func failures(asked []*follower, total int) error {
	var problems []string
	promoted := total
	for _, f := range asked {
		if f.status.Copies {
			promoted--
		}
		if f.status.Error != "" && total > 1 {
			problems = append(problems, "\n  "+f.shard+": "+f.status.Error)
		} else if f.status.Error != "" {
			problems = append(problems, " "+f.status.Error)
		}
	}
	switch text := strings.Join(problems, ""); {
	case text == "":
		return nil
	case promoted == 0:
		return errors.New("not promoted:" + text)
	case promoted < total:
		return fmt.Errorf("only %d of %d shards are promoted. Their old masters refuse writes, so run the command again soon:%s", promoted, total, text)
	default:
		return errors.New("promoted, but there is no master yet:" + text)
	}
}

// ask sends all pods their orders at the same time, and stores the answers.
func ask(ctx context.Context, client *peer.Client, pods []*follower) error {
	errs := make([]error, len(pods))
	var all sync.WaitGroup
	for i, f := range pods {
		all.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, f.order.Timeout+undoFor)
			defer cancel()
			f.status = migrate.Status{}
			errs[i] = client.Ask(ctx, f.host, migrate.Message{Promote: &f.order}, &f.status)
		})
	}
	all.Wait()
	return errors.Join(errs...)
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

// explainFence prints the state of an old server.
func (p promotion) explainFence(ctx context.Context, source *migrate.Source) {
	defer source.Close()
	state, err := source.Status(ctx)
	fenced := 0
	if err == nil {
		fenced, err = source.Fenced(ctx)
	}
	switch undo := migrate.Undo(fenced); {
	case err != nil:
		fmt.Fprintf(p.stdout, "%s can't be asked any more whether it refuses writes: %v\n", source.Address(), err)
	case undo == "":
		fmt.Fprintf(p.stdout, "%s accepts writes again, but this release does not get them: stop that server\n", source.Address())
	default:
		fmt.Fprintf(p.stdout, "%s keeps its data and refuses writes until it is restarted; to go back to it: %s\n", source.Address(), undo)
		if !state.Release.Since(migrate.RefusesScripts, 0) {
			fmt.Fprintf(p.stdout, "it is %s, which does not refuse what scripts (EVAL) write: stop clients that use them\n", state.Release)
		}
	}
}
