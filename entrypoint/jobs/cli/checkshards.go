//go:build linux

package cli

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/sharding"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	// The job runs in the server's container, and MONITOR slows the server down. So it takes a sample.
	maxCommands = 20_000
	maxLine     = 1 << 10
	maxKeys     = 1_000_000
)

// checkShards prints what clients of this release do that would not work with shards.
func checkShards(ctx context.Context, args, environ []string, stdout io.Writer) error {
	flags := flag.NewFlagSet("check-shards", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	watch := flags.Duration("watch", 30*time.Second, "")
	if err := flags.Parse(args); err != nil || flags.NArg() > 0 || *watch <= 0 {
		return exit.Usage("check-shards takes --watch 30s")
	}
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("run it in the container of the server: %w", err)
	}
	login, state, err := findMaster(ctx, s)
	if err != nil {
		return err
	}
	lines, took, err := monitor(ctx, login, *watch)
	if err != nil {
		return fmt.Errorf("watch the master's commands: %w", err)
	}
	conn, err := resp.Dial(ctx, login)
	if err != nil {
		return fmt.Errorf("connect to the master: %w", err)
	}
	defer conn.Close()
	var check sharding.Check
	size := migrate.SizeOf(state)
	for database, keys := range size.Keys {
		check.Database(database, keys)
	}
	keys, err := scanKeys(ctx, conn, &check)
	if err = errors.Join(err, checkCommands(ctx, conn, lines, &check)); err != nil {
		return err
	}
	fmt.Fprintf(stdout, "checked %d keys, and %d commands of %s. The first shard needs room for %d MiB of keys.\n", keys, len(lines), took.Round(time.Second), size.Memory>>20+1)
	findings := check.Findings()
	for _, f := range findings {
		fmt.Fprintf(stdout, "\n%d × %s\n", f.Count, f.Problem)
		if f.Example != "" {
			fmt.Fprintf(stdout, "  such as: %s\n", f.Example)
		}
		fmt.Fprintf(stdout, "  fix: %s\n", f.Fix)
	}
	if len(findings) > 0 {
		return errors.New("these would fail with shards")
	}
	fmt.Fprintln(stdout, "Nothing of that would fail with shards. Commands that did not run in this time were not checked.")
	return nil
}

// findMaster returns how the default user connects to the release's master, and its INFO.
func findMaster(ctx context.Context, s settings.Settings) (login resp.Options, state info.Info, err error) {
	login = resp.Options{Network: "unix", Addr: s.ServerSocket(), Password: s.Password.Latest()}
	for range 2 {
		conn, err := resp.Dial(ctx, login)
		if err != nil {
			return login, nil, fmt.Errorf("connect to %s as the default user: %w", login.Addr, err)
		}
		reply, err := conn.Do(ctx, "INFO")
		conn.Close()
		if state = info.Parse(reply.Str); err != nil || state["role"] == "master" {
			return login, state, err
		}
		login.Network, login.Addr = "tcp", net.JoinHostPort(state["master_host"], state["master_port"])
		login.TLS = s.TLSTo(login.Addr)
	}
	return login, nil, errors.New("the release has no master")
}

// monitor returns the beginning of each command that the server runs for a while.
func monitor(ctx context.Context, login resp.Options, watch time.Duration) (lines []string, took time.Duration, err error) {
	conn, err := resp.Dial(ctx, login)
	if err != nil {
		return nil, 0, err
	}
	ctx, cancel := context.WithTimeout(ctx, watch)
	defer cancel()
	context.AfterFunc(ctx, func() { conn.Close() })
	began := time.Now()
	if _, err := conn.Do(ctx, "MONITOR"); err != nil {
		return nil, 0, err
	}
	for reader := bufio.NewReaderSize(conn.Stream(watch), maxLine); len(lines) < maxCommands; {
		line, more, err := reader.ReadLine()
		text := string(line)
		for more && err == nil {
			_, more, err = reader.ReadLine()
		}
		if err != nil && ctx.Err() == nil && !errors.Is(err, os.ErrDeadlineExceeded) {
			return nil, 0, err
		} else if err != nil {
			break
		}
		lines = append(lines, text)
	}
	return lines, time.Since(began), nil
}

func scanKeys(ctx context.Context, conn *resp.Conn, check *sharding.Check) (keys int, err error) {
	for cursor := ""; cursor != "0" && keys < maxKeys; {
		reply, err := conn.Do(ctx, "SCAN", cmp.Or(cursor, "0"), "COUNT", "1000")
		if err != nil || len(reply.Array) != 2 {
			return keys, fmt.Errorf("list the keys: %w", err)
		}
		for _, key := range reply.Array[1].Array {
			check.Key(key.Str)
		}
		cursor, keys = reply.Array[0].Str, keys+len(reply.Array[1].Array)
	}
	return keys, nil
}

// checkCommands asks the server for the keys of each command. It refuses that for one without keys, or one that was cut off.
func checkCommands(ctx context.Context, conn *resp.Conn, lines []string, check *sharding.Check) error {
	for _, line := range lines {
		command, ok := sharding.ParseMonitored(line)
		if !ok {
			continue
		}
		reply, err := conn.Do(ctx, append([]string{"COMMAND", "GETKEYS"}, command.Args...)...)
		var refused resp.Error
		if err != nil && (!errors.As(err, &refused) || strings.HasPrefix(string(refused), "NOPERM")) {
			return fmt.Errorf("ask for the keys of a command: %w", err)
		}
		var keys []string
		for _, key := range reply.Array {
			keys = append(keys, key.Str)
		}
		check.Command(command, keys)
	}
	return nil
}
