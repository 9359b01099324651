//go:build linux

package process

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strconv"
	"sync"
	"syscall"
)

// Children are the processes that this process has started and waits for.
type Children struct {
	// Inherited is a file that each child keeps open. So a lock on it lasts until all of them have ended, even if
	// this process ends first.
	Inherited *os.File

	mu   sync.Mutex
	pids map[int]bool
}

// Start runs a program. What it prints goes to output, all of it before Done is closed.
func (c *Children) Start(path string, output io.Writer, args ...string) (*Process, error) {
	p := &Process{done: make(chan struct{})}
	started := make(chan error)
	command := newCommand(path, args)
	if c.Inherited != nil {
		command.ExtraFiles = []*os.File{c.Inherited}
	}
	// Hold the mutex until the child is registered: if it exits at once, Reap must not take its exit code.
	c.mu.Lock()
	defer c.mu.Unlock()
	go p.run(command, output, started, func() { c.forget(p.Pid) })
	if err := <-started; err != nil {
		return nil, fmt.Errorf("start %s: %w", path, err)
	}
	if c.pids == nil {
		c.pids = map[int]bool{}
	}
	c.pids[p.Pid] = true
	return p, nil
}

func (c *Children) forget(pid int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.pids, pid)
}

// Reap collects the orphans that end as children of process 1, until ctx ends.
func (c *Children) Reap(ctx context.Context) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGCHLD)
	defer signal.Stop(signals)
	for {
		select {
		case <-ctx.Done():
			return
		case <-signals:
			c.reap()
		}
	}
}

func (c *Children) reap() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, pid := range zombies() {
		if !c.pids[pid] {
			var status syscall.WaitStatus
			_, _ = syscall.Wait4(pid, &status, syscall.WNOHANG, nil)
		}
	}
}

// zombies are the ended children of this process that nobody has waited for.
func zombies() []int {
	entries, err := os.ReadDir("/proc")
	if err != nil {
		return nil
	}
	parent := strconv.Itoa(os.Getpid())
	var pids []int
	for _, entry := range entries {
		pid, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		stat, err := os.ReadFile("/proc/" + entry.Name() + "/stat")
		if err != nil {
			continue
		}
		if fields := fieldsOf(stat); len(fields) > 1 && fields[0] == "Z" && fields[1] == parent {
			pids = append(pids, pid)
		}
	}
	return pids
}
