//go:build linux

package release

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// Outside is a server that belongs to no release: what people had before.
type Outside struct {
	Engine   Engine
	Password string

	tb      testing.TB
	ip      string
	dir     string
	config  string
	flags   []string
	command *exec.Cmd
	inside  func(work func() error) error // runs work in the server's network
}

// RunOutside starts a server outside, with its data on disk, and more lines of configuration.
// It ends with the test.
func RunOutside(tb testing.TB, engine Engine, password, configuration string) *Outside {
	tb.Helper()
	o := NewOutside(tb, engine, password, configuration)
	o.Start()
	return o
}

// NewOutside is RunOutside for a server that is started later.
func NewOutside(tb testing.TB, engine Engine, password, configuration string) *Outside {
	tb.Helper()
	dir, err := os.MkdirTemp("", "hv-outside-")
	require.NoError(tb, err)
	o := &Outside{Engine: engine, Password: password, tb: tb, ip: freeAddress(tb), dir: dir, config: configuration, inside: func(work func() error) error { return work() }}
	tb.Cleanup(func() {
		o.Kill()
		if tb.Failed() {
			log, err := os.ReadFile(filepath.Join(dir, "log"))
			tb.Logf("the server outside at %s (%v): its log:\n%s", o.Address(), err, log)
		}
		os.RemoveAll(dir)
	})
	return o
}

// RunOutside starts a server that the pods of a release with a network of its own can reach, and has the release follow it.
func (r *Release) RunOutside(engine Engine, password, configuration string) *Outside {
	r.TB.Helper()
	o := NewOutside(r.TB, engine, password, configuration)
	o.ip, o.inside = "10.0.0.1", r.AsClient
	o.Start()
	r.Follow(o)
	return o
}

// Watch starts a Sentinel for the server, which calls it "old". It fails over only when it is told to.
func (o *Outside) Watch() *Outside {
	o.tb.Helper()
	s := NewOutside(o.tb, o.Engine, "", fmt.Sprintf("sentinel monitor old %s %s 2\nsentinel auth-pass old %q\nsentinel down-after-milliseconds old 1000", o.ip, Port, o.Password))
	s.flags = []string{"--sentinel"}
	s.Start()
	s.Do("SENTINEL", "DEBUG", "info-period", "200", "publish-period", "100", "tilt-trigger", "600000")
	return s
}

// Address is "host:port".
func (o *Outside) Address() string { return net.JoinHostPort(o.ip, Port) }

// Host is its address without the port.
func (o *Outside) Host() string { return o.ip }

// Start starts the server, at the same address, with what it had written.
func (o *Outside) Start() {
	o.tb.Helper()
	config := fmt.Sprintf("bind %s\nport %s\nprotected-mode no\ndir %s\nappendonly yes\nappendfsync always\nsave \"\"\nrepl-diskless-sync-delay 0\n", o.ip, Port, o.dir)
	if o.Password != "" {
		config += fmt.Sprintf("requirepass %q\n", o.Password)
	}
	path := filepath.Join(o.dir, "server.conf")
	require.NoError(o.tb, os.WriteFile(path, []byte(config+o.config+"\n"), 0o600))
	log, err := os.OpenFile(filepath.Join(o.dir, "log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	require.NoError(o.tb, err)
	defer log.Close()
	o.command = exec.Command(o.Engine.Server(), append([]string{path}, o.flags...)...)
	o.command.Stdout, o.command.Stderr = log, log
	o.command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}
	require.NoError(o.tb, o.inside(o.command.Start))
	Eventually(o.tb, Patience, "the server outside", func() error {
		_, err := o.Try("PING")
		return err
	})
}

// Kill ends the server at once, if it runs.
func (o *Outside) Kill() {
	if o.command == nil {
		return
	}
	_ = o.command.Process.Kill()
	// How it ended is known.
	_ = o.command.Wait()
	o.command = nil
}

// Freeze stops the server: it keeps its connections, and nothing answers.
func (o *Outside) Freeze() {
	o.tb.Helper()
	require.NoError(o.tb, o.command.Process.Signal(syscall.SIGSTOP))
}

// Thaw ends Freeze.
func (o *Outside) Thaw() {
	o.tb.Helper()
	require.NoError(o.tb, o.command.Process.Signal(syscall.SIGCONT))
}

// Forget removes what the server has on disk, as a volume that is lost does.
func (o *Outside) Forget() {
	o.tb.Helper()
	emptyDir(o.tb, o.dir)
}

// Try sends one command, on a connection of its own.
func (o *Outside) Try(args ...string) (resp.Value, error) {
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	var conn *resp.Conn
	err := o.inside(func() (err error) {
		conn, err = resp.Dial(ctx, resp.Options{Addr: o.Address(), Password: o.Password, Timeout: commandTimeout})
		return err
	})
	if err != nil {
		return resp.Value{}, err
	}
	defer conn.Close()
	return conn.Do(ctx, args...)
}

// Do is Try for a command that has to succeed.
func (o *Outside) Do(args ...string) resp.Value {
	o.tb.Helper()
	value, err := o.Try(args...)
	require.NoError(o.tb, err, "the server outside: %v", args)
	return value
}

// Follow has the master's pod be told of the server outside, from its next start on.
func (r *Release) Follow(o *Outside) {
	r.TB.Helper()
	r.FollowAddress(o.Address(), o.Password)
}

// FollowAddress is Follow for any server.
func (r *Release) FollowAddress(address, password string) {
	r.TB.Helper()
	pods := []*Pod{r.Master}
	if r.Options.Shards > 0 {
		pods = r.Shard(0)
	}
	for _, p := range pods {
		p.Env["EXTERNAL_MASTER"] = address
		delete(p.Env, "EXTERNAL_PASSWORD_FILE")
		if password != "" {
			r.write("external-password", password+"\n")
			p.Env["EXTERNAL_PASSWORD_FILE"] = filepath.Join(r.dir, "external-password")
		}
	}
}

// Promote promotes the release.
func (p *Pod) Promote(args ...string) (string, error) {
	p.release.TB.Helper()
	return p.Exec(append([]string{"promote"}, args...)...)
}

// Exec runs a command of the entrypoint in the pod, as kubectl exec does, and returns what it printed.
func (p *Pod) Exec(args ...string) (string, error) {
	p.release.TB.Helper()
	command := exec.Command(Entrypoint(p.release.TB), args...)
	command.Env = p.environ()
	var stdout, stderr bytes.Buffer
	command.Stdout, command.Stderr = &stdout, &stderr
	if err := p.inside(command.Start); err != nil {
		return "", err
	}
	if err := command.Wait(); err != nil {
		return stdout.String(), errors.New(stderr.String())
	}
	return stdout.String(), nil
}

// WaitFollowing waits until the master's pod has all keys of the server outside, and all
// others have the same from it.
func (r *Release) WaitFollowing(o *Outside) {
	r.TB.Helper()
	Eventually(r.TB, Patience, "a release in sync with the server outside", func() error { return r.following(o) })
}

func (r *Release) following(o *Outside) error {
	want := map[*Pod]string{r.Master: o.Address()}
	replicas := r.Replicas
	if r.Options.Shards > 0 {
		replicas = r.Shard(0)[1:]
	}
	for _, p := range replicas {
		want[p] = r.Master.Address()
	}
	value, err := o.Try("DBSIZE")
	if err != nil {
		return err
	}
	for p, source := range want {
		info, err := p.Info()
		if err != nil {
			return err
		}
		if got := net.JoinHostPort(info["master_host"], info["master_port"]); info["role"] != "slave" || got != source || info["master_link_status"] != "up" {
			return fmt.Errorf("%s is %s of %s, link %s, not of %s", p.Name, info["role"], got, info["master_link_status"], source)
		}
		if err := p.Ready(); err != nil {
			return err
		}
		if size, err := p.Try("DBSIZE"); err != nil || size.Int != value.Int {
			return fmt.Errorf("%s has %d keys of %d: %w", p.Name, size.Int, value.Int, err)
		}
	}
	return nil
}
