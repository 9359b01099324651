package simulation

import (
	"context"
	"errors"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/unreplicated"
)

// watched is the pod's server as package server runs it. That package ships: it polls the model of a server, and gives it
// commands.
type watched struct {
	*server.Server
	pod      *pod
	task     *task         // runs it
	polling  bool          // not in a pause between two polls
	answered time.Duration // when the server last did
	stopBy   time.Duration // the server has to end by then; 0: it does not have to
}

func (p *pod) newServer(o controller.Options) *watched {
	s := &watched{pod: p, answered: p.world.now}
	s.Server = server.New(server.Options{
		Settings: o.Settings, Log: o.Log, Dir: files{pod: p}, Shared: &unreplicated.Store{}, Now: p.clock,
		Report: func(status *server.Status) {
			p.checker.watcherReports(status)
			p.report(10*time.Microsecond, controller.Observed{Status: status, DataLocation: p.dataLocation()})
		},
		Dial: func(context.Context, resp.Options) (server.Conn, error) {
			if !p.server.runs {
				return nil, errClosed
			}
			return &session{task: s.task, to: p, gen: p.server.gen}, nil
		},
	})
	return s
}

// run starts one process after another until the pod ends.
func (s *watched) run(t *task) {
	p := s.pod
	for s.stopBy == 0 && !t.ended {
		var process *process
		launch := func(users []acl.User) (server.Process, data.Start) {
			process, p.logins = p.launch(), p.firstLogins(users)
			return process, p.disk.start
		}
		s.Watch(launch, func(pause time.Duration) bool {
			if s.polling = false; process.runs() && s.stopBy == 0 {
				t.Sleep(pause)
			}
			s.polling = true
			return process.runs() && s.stopBy == 0 && !t.ended
		})
		if !t.ended && !process.runs() && !s.ReplacesData() {
			p.report(10*time.Microsecond, controller.Observed{Status: &server.Status{Asked: p.clock()}})
			t.Sleep(time.Millisecond)
		}
	}
	p.server.goOn(fenced)
	for !t.ended && p.server.runs && !p.server.responds() && p.world.now < s.stopBy {
		t.Sleep(100 * millisecond)
	}
	if !t.ended {
		p.server.kill(p.server.responds())
		p.report(5*millisecond, controller.Gone{})
	}
}

// Stop ends the server. One that does not answer is killed at the deadline.
func (s *watched) Stop(deadline time.Duration) {
	s.stopBy = s.pod.world.now + deadline - s.pod.clock()
	s.task.wake()
}

// Signal sends the server a signal.
func (s *watched) Signal(signal syscall.Signal) {
	p := s.pod
	p.world.trace(p, "%s", signal)
	switch signal {
	case syscall.SIGSTOP:
		p.server.stop(fenced)
	case syscall.SIGCONT:
		p.server.goOn(fenced)
	case syscall.SIGKILL:
		p.world.harmed(p)
		p.server.kill(false)
	}
}

// process is a server's process.
type process struct {
	pod  *pod
	done chan struct{}
}

func (p *process) Done() <-chan struct{} { return p.done }

func (p *process) runs() bool {
	select {
	case <-p.done:
		return false
	default:
		return true
	}
}

func (p *process) Code() int { return 0 }

func (p *process) Signal(syscall.Signal) {}

// CPU grows while the server runs a script.
func (p *process) CPU() (used time.Duration, runs bool, err error) {
	return 0, p.pod.server.halted == 0 || p.pod.server.halted == scripts, nil
}

// files is the pod's data directory. What no schedule needs is missing: it would panic.
type files struct {
	server.Dir
	pod *pod
}

// Update notes how far the data reaches.
func (f files) Update(i info.Info, _ data.Position) error {
	if i["role"] == "master" || i["master_link_status"] == "up" {
		seen := &f.pod.disk.seen
		if before := i["master_replid2"]; before != "" || i["master_replid"] != seen.replid {
			seen.before = before
		}
		seen.replid, seen.offset = i["master_replid"], i.Int("master_repl_offset")
	}
	return nil
}

func (f files) Position() data.Position {
	if before := f.pod.disk.seen.before; before != "" {
		return data.Position{Forks: []data.Fork{{Replid: before}}}
	}
	return data.Position{}
}

func (f files) Diverged(data.Position) bool { return false }

func (f files) Preserve() (string, error) { return "diverged.rdb", nil }

// session is a connection to a server, of a task.
type session struct {
	task *task
	to   *pod
	gen  uint32 // of the server's process
}

var errClosed = errors.New("the connection was closed")

// Ask sends a command to this pod's own server. While that does not answer, it calls silent again and again.
func (c *session) Ask(every time.Duration, silent func() error, args ...string) (resp.Value, error) {
	w, s := c.to.world, &c.to.server
	late := time.Duration(0)
	if args[0] == "INFO" && w.slowPolls && w.chance(10) {
		late = w.between(0, 400*millisecond)
	}
	var reply resp.Value
	var refused error
	for done := false; ; {
		if !done && s.gen == c.gen && s.halted == 0 {
			if reply, refused = s.command(args); refused == nil {
				c.to.logins.apply(args)
			}
			done = true
			c.to.checker.serverAnswers(args)
		}
		switch {
		case c.task.ended, s.gen != c.gen, c.to.watched.stopBy > 0:
			return resp.Value{}, errClosed
		case done && late <= 0:
			c.to.watched.answered = w.now
			return reply, refused
		case done:
			c.task.Sleep(min(every, late))
			late -= every
		default:
			c.task.Sleep(every)
		}
		if err := silent(); err != nil {
			return resp.Value{}, err
		}
	}
}

// answerFor is how long a command may take on a connection to another pod.
const answerFor = 2 * second

// Do sends a command to any pod's server.
func (c *session) Do(_ context.Context, args ...string) (resp.Value, error) {
	from, w, s := c.task.pod, c.to.world, &c.to.server
	if from != c.to {
		c.task.Sleep(w.delay())
	}
	for began := w.now; c.task.ended || s.gen != c.gen || !s.responds() || !w.reaches(from, c.to) || !w.reaches(c.to, from); {
		if c.task.Sleep(10 * millisecond); c.task.ended || s.gen != c.gen || w.now-began > answerFor {
			return resp.Value{}, errClosed
		}
	}
	reply, err := s.command(args)
	if from != c.to {
		c.task.Sleep(w.delay())
	}
	return reply, err
}

// Send sends a command that has no reply.
func (c *session) Send(ctx context.Context, args ...string) error {
	if c.task.pod != c.to {
		_, err := c.Do(ctx, args...)
		return err
	}
	if s := &c.to.server; s.gen == c.gen && s.halted == 0 {
		_, _ = s.command(args)
	}
	return nil
}

func (c *session) Close() error { return nil }

// HandOver runs package handover, which ships, between two models of servers.
func (w workers) HandOver(address string, term mastership.Term) { w.pod.handOver(address, term) }
