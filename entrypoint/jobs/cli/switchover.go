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
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/agent"
	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	switchoverEvery = 200 * time.Millisecond
	// maxHandovers limits the attempts, because each one may pause writes for seconds.
	maxHandovers = 3
)

// switchover makes a pod of this pod's shard or release master, and waits until it is.
type switchover struct {
	client    *peer.Client
	host      string // of this pod
	from, to  string // pods; "" until they are known
	handovers int    // that have begun
}

// refusal is an error that waiting does not help.
type refusal struct{ error }

func runSwitchover(ctx context.Context, args, environ []string, stdout io.Writer) error {
	flags := flag.NewFlagSet("switchover", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	timeout := flags.Duration("timeout", 30*time.Second, "")
	if err := flags.Parse(args); err != nil || flags.NArg() > 1 || *timeout < time.Second {
		return exit.Usage("switchover takes --timeout 30s, and then the name of a pod")
	}
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("run it in the container of the server: %w", err)
	}
	if s.Role == settings.Sentinel {
		return fmt.Errorf("%s is a Sentinel: it has no data", s.PodName)
	}
	o := switchover{to: flags.Arg(0)}
	if o.client, o.host, err = thisPod(s); err != nil {
		return err
	}
	if err := o.run(ctx, *timeout); err != nil {
		return err
	}
	if o.from == o.to {
		fmt.Fprintf(stdout, "%s is master already\n", o.to)
	} else {
		fmt.Fprintf(stdout, "%s is master now, in place of %s\n", o.to, o.from)
	}
	if !s.Sharded() && s.Election.Failback == settings.Auto && o.to != s.HomePod() {
		fmt.Fprintf(stdout, "mastership does not move back to %s until %s stops or fails, or until the next switchover\n", s.HomePod(), o.to)
	}
	return nil
}

func (o *switchover) run(ctx context.Context, timeout time.Duration) error {
	for deadline := time.Now().Add(timeout); ; {
		err := o.step(ctx)
		switch {
		case err == nil:
			return nil
		case errors.As(err, &refusal{}):
			return fmt.Errorf("no switchover: %w", err)
		case time.Now().After(deadline) && o.handovers == 0:
			return fmt.Errorf("no switchover within %s: %w", timeout, err)
		case time.Now().After(deadline):
			return fmt.Errorf("the switchover to %s has not ended within %s, and may still happen: %w", o.to, timeout, err)
		}
		if err := clock.Sleep(ctx, switchoverEvery); err != nil {
			return err
		}
	}
}

// step gives the order to the current master. It returns nil when that is the chosen pod.
func (o *switchover) step(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, peer.OpenTimeout)
	defer cancel()
	own, err := o.status(ctx, o.host)
	if err != nil {
		return err
	}
	if own.Leader == "" {
		return fmt.Errorf("%s sees no master: %s", own.Pod, own.Reason)
	}
	if o.from = cmp.Or(o.from, own.Leader); o.to == "" && own.Leader != o.from {
		o.to = own.Leader // mastership has moved meanwhile: don't move it back
	}
	master := o.host
	for _, p := range own.Peers {
		if p.Name == own.Leader {
			master, _, _ = net.SplitHostPort(p.Address)
		}
	}
	if o.handovers == maxHandovers && own.Leader != o.to {
		return o.lastHandover(ctx, master)
	}
	var answer mastership.Switchover
	switch err := o.client.Ask(ctx, master, controller.Envelope{Switchover: &o.to}, &answer); {
	case err != nil:
		return fmt.Errorf("ask %s: %w", own.Leader, err)
	case answer.Final:
		return refusal{errors.New(answer.Refusal)}
	case answer.Refusal != "":
		return errors.New(answer.Refusal)
	case answer.To == own.Leader:
		return nil
	}
	o.to = answer.To
	o.handovers++
	return fmt.Errorf("%s is handing over", own.Leader)
}

// lastHandover waits for the end of the last attempt.
func (o *switchover) lastHandover(ctx context.Context, master string) error {
	s, err := o.status(ctx, master)
	switch {
	case err != nil:
		return err
	case s.State == mastership.StateMaster:
		return refusal{fmt.Errorf("%d handovers to %s have failed. %s is master, and its log says why", o.handovers, o.to, s.Pod)}
	default:
		return fmt.Errorf("%s is handing over", s.Pod)
	}
}

func (o *switchover) status(ctx context.Context, host string) (s agent.Status, err error) {
	err = o.client.Ask(ctx, host, controller.Envelope{Status: true}, &s)
	return s, err
}
