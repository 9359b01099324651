//go:build linux

package cli

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
)

// demotedAfter is how long Sentinels may take to turn a master that they have replaced into a replica. They poll it
// every 10 seconds, and wait 8 seconds before they act.
const demotedAfter = 30 * time.Second

// checkSentinels returns an error if Sentinels can replace the external master, or may have done so. Its fence would not stop
// the writes to its successor.
func (p promotion) checkSentinels(ctx context.Context, shard string, deadline time.Time) error {
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	source := migrate.At(p.settings, shard)
	defer source.Close()
	replicas, watched := source.Watched(ctx)
	if watched && len(replicas) == 0 { // a replaced master looks like this, too
		fmt.Fprintf(p.stdout, "%s has Sentinels, but no replica: waiting %s to see whether they have replaced it\n", source.Address(), demotedAfter)
	}
	for began := time.Now(); watched && len(replicas) == 0 && time.Since(began) < demotedAfter; {
		source.Close() // its name may lead to the successor by now
		_ = clock.Sleep(ctx, time.Second)
		if replicas, watched = source.Watched(ctx); ctx.Err() != nil {
			return fmt.Errorf("the Sentinels of %s may have replaced it: run the command again with a longer --timeout", source.Address())
		}
	}
	var electable []string
	for _, replica := range replicas {
		if yes, err := source.Electable(ctx, replica); err != nil {
			fmt.Fprintf(p.stdout, "can't check that Sentinels will not fail over to %s: %v\n", replica, err)
		} else if yes {
			electable = append(electable, replica)
		}
	}
	if electable != nil {
		return fmt.Errorf("the Sentinels of %s can fail over to %s, whose writes nobody would copy: run CONFIG SET replica-priority 0 there, wait 30 seconds, and promote again",
			source.Address(), strings.Join(electable, " and "))
	}
	return nil
}
