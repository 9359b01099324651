//go:build linux

package cli

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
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
	followers := slices.DeleteFunc(slices.Clone(all), func(f *follower) bool { return f.status.Source == "" && !f.status.Copies })
	if len(followers) == 0 {
		return errors.New("this release follows no external master: it has its own master, " + all[0].status.Leader)
	}
	err = p.cutOver(ctx, client, followers, order)
	for _, f := range followers {
		if !f.status.Copies {
			p.explain(ctx, f)
		}
	}
	if err == nil {
		fmt.Fprintln(p.stdout, "take externalMaster out of the values with the next upgrade")
	}
	return err
}

// firstPods returns the first pod of each shard.
func (p promotion) firstPods(ctx context.Context) (all []*follower, err error) {
	shards, err := peer.Shards(p.settings.Peers.File)
	if err != nil || len(shards) == 0 {
		return nil, errors.Join(errors.New("can't read the list of shards"), err)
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

// plan gives orders to the pods that are not promoted yet, and returns these.
func (p promotion) plan(all []*follower, order migrate.Order) (pending []*follower) {
	someGone := slices.ContainsFunc(all, func(f *follower) bool { return f.status.Gone })
	for _, f := range all {
		s := f.status
		if !s.Copies {
			fmt.Fprintf(p.stdout, "already promoted: %s is master, and %s is not followed any more\n", s.Leader, s.Source)
			continue
		}
		fmt.Fprintf(p.stdout, "%s follows %s, %d bytes behind; promoting it\n", s.Pod, s.Source, s.Lag)
		f.order, pending = order, append(pending, f)
		if order.Fence == migrate.FenceGone && someGone && !s.Gone {
			f.order.Fence = migrate.FenceRest // it may still have clients
		}
	}
	return pending
}

// cutOver promotes the pods that still follow. A promotion can't be undone, so shards first check that all of them are in sync.
func (p promotion) cutOver(ctx context.Context, client *peer.Client, all []*follower, order migrate.Order) error {
	pending := p.plan(all, order)
	if len(pending) == 0 {
		return nil
	}
	if order.Fence == migrate.FenceSource && len(pending) == 1 { // a cluster has no Sentinels
		deadline := time.Now().Add(order.Timeout)
		if err := p.checkSentinels(ctx, pending[0].shard, deadline); err != nil {
			return notPromoted(all, " "+err.Error())
		}
		pending[0].order.Timeout = max(time.Until(deadline), time.Second)
	}
	missing := 0
	if p.settings.Sharded() {
		setDryRun(pending, true)
		if err := cmp.Or(ask(ctx, client, pending), failures(all)); err != nil {
			return err
		}
		var overlap bool
		if missing, overlap = coverage(all); overlap || missing == slot.Count || missing > 0 && order.Fence != migrate.FenceGone {
			return notPromoted(all, " the shards have not copied each slot exactly once. Check externalMaster.shards, and the status of the pods")
		}
		setDryRun(pending, false)
	}
	began := time.Now()
	if err := ask(ctx, client, pending); err != nil {
		return fmt.Errorf("it is not known whether the release was promoted: run the command again: %w", err)
	}
	if err := failures(all); err != nil {
		return err
	}
	for _, f := range pending {
		fmt.Fprintf(p.stdout, "promoted: %s is master (%s)\n", f.status.Leader, time.Since(began).Round(time.Millisecond))
	}
	if missing > 0 {
		return fmt.Errorf("promoted, but nothing was copied for %d slots: if they had keys, these are lost", missing)
	}
	return nil
}

func setDryRun(pods []*follower, dryRun bool) {
	for _, f := range pods {
		f.order.DryRun = dryRun
	}
}

// coverage returns how many slots no shard has copied, and whether two shards have the same slot. An empty shard counts only if its
// old master can confirm that.
func coverage(all []*follower) (missing int, overlap bool) {
	var claimed, copied slot.Set
	for _, f := range all {
		slots := migrate.ParseOrigin(f.status.Source).Slots
		overlap = overlap || claimed.And(slots) != slot.Set{}
		if claimed = claimed.Or(slots); !f.status.Empty || f.order.Fence != migrate.FenceGone {
			copied = copied.Or(slots)
		}
	}
	return slot.Count - copied.Len(), overlap
}

// failures returns what went wrong in the last orders.
func failures(all []*follower) error {
	text := ""
	for _, f := range all {
		if f.status.Error != "" && len(all) > 1 {
			text += "\n  " + f.shard + ": " + f.status.Error
		} else if f.status.Error != "" {
			text += " " + f.status.Error
		}
	}
	if text == "" {
		return nil
	}
	return notPromoted(all, text)
}

// notPromoted returns an error that says how far the release has come.
func notPromoted(all []*follower, reason string) error {
	promoted := len(slices.DeleteFunc(slices.Clone(all), func(f *follower) bool { return f.status.Copies }))
	switch promoted {
	case 0:
		return errors.New("not promoted:" + reason)
	case len(all):
		return errors.New("promoted, but there is no master yet:" + reason)
	default:
		return fmt.Errorf("only %d of %d shards are promoted:%s\nRun the command again soon. "+
			"Don't delete any volume if clients have written to this release: the old masters don't have these writes", promoted, len(all), reason)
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

// explain prints the state of the old master of a promoted pod.
func (p promotion) explain(ctx context.Context, f *follower) {
	if f.order.Fence == migrate.FenceGone {
		fmt.Fprintf(p.stdout, "if %s comes back, it accepts writes that this release does not get\n", f.status.Source)
	}
	if f.order.Fence == migrate.FenceGone || f.order.Fence == migrate.FenceNone || migrate.ParseOrigin(f.status.Source).Address != p.settings.External.Address {
		return
	}
	source := migrate.At(p.settings, f.shard)
	defer source.Close()
	state, err := source.FindMaster(ctx)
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
