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

const (
	shrinkEvery = time.Second
	// shrinkFor is how long the pods follow an order. If this process dies, the slots move back after
	// that.
	shrinkFor = 20 * time.Second
	// shrunkFor is how long they follow the last order: until Helm has removed the pods, and the others
	// know it.
	shrunkFor = 5 * time.Minute
	askFor    = 3 * time.Second
)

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
	began := time.Now()
	before := -1
	// The first order is empty. It only reads the state, to check that the keys fit before any slot
	// moves.
	for order := (cluster.Order{}); ; order = (cluster.Order{Shards: progress.Shards, For: shrinkFor}) {
		states, problem := s.ask(ctx, order)
		if progress.Done(states) {
			_, _ = s.ask(ctx, cluster.Order{Shards: progress.Shards, For: shrunkFor})
			fmt.Fprintf(s.stdout, "%d shards have all keys (%s)\n", progress.Shards, time.Since(began).Round(time.Second))
			return nil
		}
		left, err := progress.Update(time.Since(began), states)
		if err != nil {
			return errors.Join(err, problem)
		}
		if left != before {
			fmt.Fprintf(s.stdout, "%d slots have to move to the first %d shards\n", left, progress.Shards)
		}
		before = left
		if err := clock.Sleep(ctx, shrinkEvery); err != nil {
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
