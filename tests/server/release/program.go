//go:build linux

package release

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/stretchr/testify/require"
)

// serviceAddress is the write Service's in a release with a network. Its port is the pods'.
const serviceAddress = "10.0.255.1"

// serve has the kernel send each new connection of a client to one of these pods, as
// kube-proxy does.
func (n *network) serve(pods []string) error {
	if slices.Equal(pods, n.served) {
		return nil
	}
	n.served = pods
	var to string
	for i, address := range pods {
		to += fmt.Sprintf("%d : %s, ", i, address)
	}
	rules := "table ip service\ndelete table ip service\n"
	if to != "" {
		rules += fmt.Sprintf("table ip service {\nchain output {\ntype nat hook output priority -100\nip daddr %s dnat to numgen random mod %d map { %s }\n}\n}\n",
			serviceAddress, len(pods), to)
	}
	return n.hub.run(rules, "nft", "-f", "-")
}

// Program is a client in a process of its own. It reads commands, one a line, and writes an
// answer to each.
type Program struct {
	command *exec.Cmd
	in      io.Writer
	out     *bufio.Reader
	said    output
}

// output may be read while a program writes to it.
type output struct {
	mu sync.Mutex
	bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.Buffer.Write(p)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.Buffer.String()
}

// Program starts a program where clients are. It knows the write Service by these names.
func (r *Release) Program(names []string, name string, args ...string) *Program {
	r.TB.Helper()
	r.write("names", "127.0.0.1 localhost\n"+serviceAddress+" "+strings.Join(names, " ")+"\n")
	p := &Program{command: exec.Command("/bin/sh", append([]string{"-c", `mount --bind "$0" /etc/hosts && exec "$@"`, filepath.Join(r.dir, "names"), name}, args...)...)}
	p.command.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL, Setpgid: true}
	p.command.Stderr = &p.said
	in, err := p.command.StdinPipe()
	require.NoError(r.TB, err)
	out, err := p.command.StdoutPipe()
	require.NoError(r.TB, err)
	p.in, p.out = in, bufio.NewReader(out)
	require.NoError(r.TB, r.AsClient(p.command.Start))
	r.TB.Cleanup(p.Close)
	return p
}

// Said is what the program wrote to standard error, and its answers that are errors.
func (p *Program) Said() string { return p.said.String() }

// Close ends the program and its workers. They share its output, so Wait would not return without them.
func (p *Program) Close() {
	if p.command.ProcessState == nil {
		p.kill()
		_ = p.command.Wait()
	}
}

func (p *Program) kill() { _ = syscall.Kill(-p.command.Process.Pid, syscall.SIGKILL) }

// Do has the program send a command. If the answer takes too long, the program is killed.
func (p *Program) Do(ctx context.Context, args ...string) (string, error) {
	defer context.AfterFunc(ctx, p.kill)()
	if _, err := fmt.Fprintln(p.in, strings.Join(args, " ")); err != nil {
		return "", fmt.Errorf("%w: %s", err, p.Said())
	}
	answer, err := p.out.ReadString('\n')
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, p.Said())
	}
	answer = strings.TrimSpace(answer)
	if failure, ok := strings.CutPrefix(answer, "error: "); ok {
		fmt.Fprintln(&p.said, failure)
		return "", errors.New(failure)
	}
	return answer, nil
}

// Set is Do for writers.
func (p *Program) Set(ctx context.Context, key, value string, _ time.Duration) (replicas int, err error) {
	_, err = p.Do(ctx, "SET", key, value)
	return 0, err
}
