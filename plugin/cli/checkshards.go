package cli

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
)

func (a *app) checkShards() *cobra.Command {
	var watch time.Duration
	c := &cobra.Command{
		Use:   "check-shards RELEASE",
		Short: "Find what clients do that would not work with shards",
		Long: `Looks at the keys of a release with one master, and at the commands that it runs
for a while: other databases, commands and transactions with keys of several
slots, scripts with undeclared keys, and job queues without a tag.

It uses MONITOR, which slows the server down, for 20,000 commands at most. It
needs kubectl, and the right to run commands in the release's pods.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: a.does(func(ctx context.Context, args []string) (int, error) {
			if watch < time.Second {
				return 0, &usageError{fmt.Sprintf("--watch %s is too short: give a second or more", watch)}
			}
			return a.runInFirstPod(ctx, args[0], entrypoint, "check-shards", "--watch", watch.String())
		}),
	}
	c.Flags().DurationVar(&watch, "watch", 30*time.Second, "how long to watch the commands")
	return c
}
