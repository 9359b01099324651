//go:build linux

package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/shrink"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const askFor = 3 * time.Second

// runShrink makes the pods of a release move all slots to the first shards. It returns when the other shards
// are empty and can be removed.
func runShrink(ctx context.Context, args []string, stdout io.Writer) error {
	flags := flag.NewFlagSet("shrink", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	shards := flags.Int("shards", 0, "")
	pods := flags.String("pods", "", "")
	port := flags.Int("port", 9122, "")
	clusterID := flags.String("cluster-id", "", "")
	keyFile := flags.String("release-key-file", "", "")
	patience := flags.Duration("patience", time.Minute, "")
	if err := flags.Parse(args); err != nil {
		return exit.Usage("shrink: " + err.Error())
	}
	if *shards < 1 || *pods == "" || flags.NArg() > 0 {
		return exit.Usage("shrink takes --shards N and --pods HOST,…, and --port, --cluster-id, --release-key-file, --patience if you like")
	}
	text, err := settings.ReadSecret(*keyFile)
	if err != nil {
		return fmt.Errorf("read the release's key: %w", err)
	}
	key := peer.NewKey(*clusterID, settings.Fixed(text).Values)
	s := shrinking{hosts: strings.Split(*pods, ","), client: peer.NewClient(key, *port), stdout: stdout}
	return s.run(ctx, shrink.Progress{Shards: *shards, Timeout: *patience})
}

type shrinking struct {
	hosts  []string // the name of a headless Service stands for all its pods
	client *peer.Client
	stdout io.Writer
}

func (s shrinking) run(ctx context.Context, progress shrink.Progress) error {
	var problem error
	send := func(order cluster.Order) (states []cluster.ShrinkStatus) {
		states, problem = s.ask(ctx, order)
		return states
	}
	for began, before := time.Now(), -1; ; before = progress.Left() {
		switch done, err := progress.Step(time.Since(began), send); {
		case err != nil:
			return errors.Join(err, problem)
		case done:
			fmt.Fprintf(s.stdout, "%d shards have all keys (%s)\n", progress.Shards, time.Since(began).Round(time.Second))
			return nil
		case progress.Left() != before:
			fmt.Fprintf(s.stdout, "%d slots have to move to the first %d shards\n", progress.Left(), progress.Shards)
		}
		if err := clock.Sleep(ctx, shrink.Interval); err != nil {
			return err
		}
	}
}

// ask sends an order to all pods, and returns their states. The error names the pods that did not answer.
func (s shrinking) ask(ctx context.Context, order cluster.Order) (states []cluster.ShrinkStatus, problem error) {
	ctx, cancel := context.WithTimeout(ctx, askFor)
	defer cancel()
	var addresses []string
	for _, host := range s.hosts {
		addresses = append(addresses, peer.Directory{}.Lookup(ctx, host).Addresses...)
	}
	if len(addresses) == 0 {
		return nil, fmt.Errorf("no address is known for %s", strings.Join(s.hosts, ", "))
	}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, ip := range addresses {
		all.Go(func() {
			var state cluster.ShrinkStatus
			err := s.client.Ask(ctx, ip, cluster.Message{Shrink: &order}, &state)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				problem = errors.Join(problem, err)
			} else {
				states = append(states, state)
			}
		})
	}
	all.Wait()
	return states, problem
}
