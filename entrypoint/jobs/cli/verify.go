//go:build linux

package cli

import (
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"os"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	verifyEvery = 20 * time.Millisecond
	verifyTTL   = "60" // after which the key expires, in seconds
)

// verify writes a key through one endpoint and reads it through another, as a client would. Where there are Sentinels, it also
// writes the key to the master that they name.
func verify(ctx context.Context, args []string, stdout io.Writer) error {
	flags := flag.NewFlagSet("verify", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	write := flags.String("write", "", "")
	read := flags.String("read", "", "")
	sentinel := flags.String("sentinel", "", "")
	masterSet := flags.String("master-set", "mymaster", "")
	clusterID := flags.String("cluster-id", "", "")
	releaseKeyFile := flags.String("release-key-file", "", "")
	var files certs.Files
	flags.StringVar(&files.CA, "ca-file", "", "")
	flags.StringVar(&files.Cert, "cert-file", "", "")
	flags.StringVar(&files.Key, "key-file", "", "")
	timeout := flags.Duration("timeout", 30*time.Second, "")
	if err := flags.Parse(args); err != nil {
		return exit.Usage("verify: " + err.Error())
	}
	if *write == "" || flags.NArg() > 0 {
		return exit.Usage("verify takes --write HOST:PORT, and --read, --sentinel, --master-set, --cluster-id, --release-key-file, --ca-file with --cert-file and --key-file, --timeout if you like")
	}
	var c client
	if *releaseKeyFile != "" {
		text, err := settings.ReadSecret(*releaseKeyFile)
		if err != nil {
			return fmt.Errorf("read the release's key: %w", err)
		}
		c.password = settings.Settings{ClusterID: *clusterID, Key: settings.Fixed(text)}.PasswordOf(acl.Test)
	}
	if files.CA != "" {
		var err error
		if c.certs, err = certs.Open(files); err != nil {
			return err
		}
		c.name = certs.AnyName // a public CA knows no names that only exist within the cluster
		if _, err := os.Stat(files.CA); err == nil {
			c.name, _, _ = net.SplitHostPort(*write)
		}
	}

	ctx, cancel := context.WithTimeout(ctx, *timeout)
	defer cancel()
	key, value := acl.TestKeys+rand.Text(), rand.Text()
	set := func(address string) error { return c.expect(ctx, address, "OK", "SET", key, value, "EX", verifyTTL) }
	err := repeat(ctx, stdout, "write through "+*write, func() error { return set(*write) })
	if err == nil && *read != "" {
		err = repeat(ctx, stdout, "read through "+*read, func() error { return c.expect(ctx, *read, value, "GET", key) })
	}
	if err == nil && *sentinel != "" {
		err = repeat(ctx, stdout, "write to the master of "+*masterSet+" that Sentinel "+*sentinel+" names", func() error {
			master, err := c.master(ctx, *sentinel, *masterSet)
			if err == nil {
				err = set(master)
			}
			return err
		})
	}
	return err
}

// client connects to the servers and Sentinels of a release. All have the same certificate.
type client struct {
	password string
	certs    *certs.Store // nil: no TLS
	name     string       // in the certificate
}

func (c client) do(ctx context.Context, address string, command ...string) (resp.Value, error) {
	login := resp.Options{Addr: address, Username: acl.Test, Password: c.password}
	if c.certs != nil {
		login.TLS = c.certs.Outside(c.name)
	}
	conn, err := resp.Dial(ctx, login)
	if err != nil {
		return resp.Value{}, err
	}
	defer conn.Close()
	return conn.Do(ctx, command...)
}

// expect runs a command that has to have a certain answer.
func (c client) expect(ctx context.Context, address, want string, command ...string) error {
	answer, err := c.do(ctx, address, command...)
	if err == nil && answer.Str != want {
		err = fmt.Errorf("%s answered %q to %s", address, answer.Str, command[0])
	}
	return err
}

// master asks a Sentinel for the address of the master.
func (c client) master(ctx context.Context, sentinel, masterSet string) (string, error) {
	answer, err := c.do(ctx, sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", masterSet)
	if err != nil {
		return "", err
	}
	if len(answer.Array) != 2 {
		return "", errors.New("it knows no master of that name")
	}
	return net.JoinHostPort(answer.Array[0].Str, answer.Array[1].Str), nil
}

// repeat tries a step until it succeeds or ctx ends.
func repeat(ctx context.Context, stdout io.Writer, step string, try func() error) error {
	began := time.Now()
	for last := error(nil); ; {
		err := try()
		if err == nil {
			fmt.Fprintf(stdout, "%s: ok (%s)\n", step, time.Since(began).Round(time.Millisecond))
			return nil
		}
		// What the deadline cut off says less than the error before. A connection notices the deadline before ctx does.
		var late net.Error
		if last == nil || !errors.As(err, &late) || !late.Timeout() {
			last = err
		}
		if clock.Sleep(ctx, verifyEvery) != nil {
			return fmt.Errorf("%s: %w", step, last)
		}
	}
}
