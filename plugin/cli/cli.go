// Package cli is the command line of the plugin.
package cli

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"
)

// Exit codes.
const (
	Clean    = 0
	Findings = 1
	Usage    = 2
	Failure  = 3
)

// Run runs the command and returns its exit code.
func Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	a := app{streams: streams{in: newInterruptible(ctx, stdin), out: stdout, err: stderr}, stdin: stdin}
	root := a.root()
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	called, err := root.ExecuteContextC(ctx)
	if err == nil {
		return a.code
	}
	if ctx.Err() != nil {
		err = errors.New("interrupted") // whatever that looked like where it happened
	}
	fmt.Fprintf(stderr, "Error: %v\n", err)
	var usage *usageError
	if a.started && !errors.As(err, &usage) {
		return Failure
	}
	fmt.Fprintf(stderr, "Run '%s --help' for usage.\n", called.CommandPath())
	return Usage
}

// streams are the command's input, which ends when it is interrupted, and outputs.
type streams struct {
	in       io.Reader
	out, err io.Writer
}

// usageError is a command line that makes no sense.
type usageError struct {
	text string
}

func (e *usageError) Error() string { return e.text }

// app is one run of the program.
type app struct {
	streams
	stdin   io.Reader // as it was given, for programs that need a terminal
	started bool      // the command line was read, and its command called
	code    int
}

const about = `Shows how releases of the valkey chart are, and checks values for it.

Exit codes: 0 nothing is wrong (or only warnings), 1 something is wrong,
2 the command line is wrong, 3 it could not be done.`

func (a *app) root() *cobra.Command {
	root := &cobra.Command{
		Use:               "helm-valkey",
		Annotations:       map[string]string{cobra.CommandDisplayNameAnnotation: "helm valkey"},
		Short:             "Show how releases of the valkey chart are, and check values for it",
		Long:              about,
		SilenceErrors:     true,
		SilenceUsage:      true,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true}, // "helm completion" has the plugin's
	}
	root.AddCommand(
		a.status(),
		a.history(),
		a.switchover(),
		a.clients(),
		a.logs(),
		a.prompt(),
		a.report(),
		a.lint(),
		a.migrate(),
		a.postRender(),
		a.diffCheck(),
		a.promote(),
		a.checkShards(),
		a.backup(),
		a.backups(),
		a.restore(),
		a.resize(),
		a.explain(),
		a.rules(),
		a.version(),
	)
	return root
}

// does makes a command of a function that returns the exit code.
func (a *app) does(do func(ctx context.Context, args []string) (int, error)) func(*cobra.Command, []string) error {
	return func(c *cobra.Command, args []string) error {
		a.started = true
		var err error
		a.code, err = do(c.Context(), args)
		return err
	}
}
