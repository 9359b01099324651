package archive

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/dump"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

const (
	markEvery = 250 * time.Millisecond
	// silence is how long a server may send nothing. A master sends a PING every ten seconds.
	silence = time.Minute
	// maxBehind is how many marks may wait for the stream.
	maxBehind = int(silence / markEvery)
	// readPause lets the stream collect in the socket. Otherwise each write of a client would wake this process.
	readPause = 10 * time.Millisecond
)

// follow reads the stream, from one server after the other. It tries again with each survey.
func (a *archiver) follow(ctx context.Context) {
	for said := ""; ; {
		var s survey
		select {
		case <-ctx.Done():
			return
		case s = <-a.surveys:
		}
		if s.err == nil && a.queued.Load() <= maxQueued/2 && len(a.queue) <= maxWaiting/2 {
			s.err = a.session(ctx, s.pods)
		}
		if followed := a.source.Swap(nil) != nil; s.err != nil && ctx.Err() == nil && (followed || s.err.Error() != said) {
			said = s.err.Error()
			a.log.Warn("not following any pod", "reason", said)
		}
	}
}

// ask returns the state of a server.
func ask(ctx context.Context, conn *resp.Conn) (info.Info, error) {
	reply, err := conn.Do(ctx, "INFO", "server", "replication", "keyspace")
	if err != nil {
		return nil, err
	}
	return info.Parse(reply.Str), nil
}

// session follows one of the pods until something changes.
func (a *archiver) session(ctx context.Context, pods []backup.Pod) error {
	conns, servers, master := make([]*resp.Conn, len(pods)), make([]info.Info, len(pods)), len(pods)-1
	for i, pod := range pods {
		conn, err := a.dial(ctx, pod)
		if err == nil {
			defer conn.Close()
			conns[i] = conn
			servers[i], err = ask(ctx, conn)
		}
		if err != nil && i == master {
			return fmt.Errorf("%s: %w", pod.Name, err)
		}
	}
	i, continued, err := choose(servers, a.position)
	if err != nil {
		return err
	}
	if !continued {
		if err := a.beginAnew(ctx, pods[i], servers[i]); err != nil {
			return err
		}
	}
	stream, history, err := a.psync(ctx, pods[i])
	if err != nil {
		return fmt.Errorf("%s: %w", pods[i].Name, err)
	}
	defer stream.Close()
	a.log.Info("following a pod", "pod", pods[i].Name, "continued", continued)
	if a.source.Store(&pods[i]); !a.sound() {
		select {
		case a.wake <- struct{}{}:
		default:
		}
	}
	l := link{archiver: a, pod: pods[i], masterPod: pods[master], stream: stream, source: conns[i], master: conns[master]}
	l.cutter = cutter{from: a.position, history: history}
	return errors.Join(l.run(ctx), l.enqueue(true))
}

func (a *archiver) dial(ctx context.Context, pod backup.Pod) (*resp.Conn, error) {
	login := bucket.Login(a.settings, pod)
	return resp.DialAny(ctx, login, a.settings.PasswordsOf(login.Username))
}

// beginAnew moves the position to the end of a server's stream. What follows can be restored once there is a new base.
func (a *archiver) beginAnew(ctx context.Context, pod backup.Pod, server info.Info) error {
	p := end(server)
	if !server.Is("repl_backlog_active") { // a master has no stream until somebody asks it for a snapshot
		snapshot, err := dump.Open(ctx, bucket.Login(a.settings, pod), pod.Version)
		if err != nil {
			return err
		}
		snapshot.Close()
		p = position{snapshot.History, snapshot.Offset}
	}
	if a.marked != 0 {
		a.log.Warn("no server can continue the stream: the archive has a gap until the next base", "since", at(a.marked))
	}
	a.position = p
	a.broken.Store(now())
	return nil
}

// psync asks a server for the stream after the position, and returns its history.
func (a *archiver) psync(ctx context.Context, pod backup.Pod) (conn *resp.Conn, history string, err error) {
	if conn, err = a.dial(ctx, pod); err != nil {
		return nil, "", err
	}
	var reply resp.Value
	if _, err = conn.Do(ctx, "REPLCONF", "capa", "psync2"); err == nil {
		reply, err = conn.Do(ctx, "PSYNC", a.position.history, strconv.FormatInt(a.position.offset+1, 10))
	}
	history, continued := strings.CutPrefix(reply.Str, "CONTINUE ")
	if err == nil && !continued {
		err = errors.New("it can't continue the stream any more")
	}
	if err != nil {
		conn.Close()
	}
	return conn, history, err
}

// link is the connection to one server.
type link struct {
	*archiver
	pod, masterPod         backup.Pod
	stream, source, master *resp.Conn // the last two are for INFO, and may be the same
	cutter                 cutter
}

func (l *link) run(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	chunks := make(chan []byte, 16)
	go func() { cancel(receive(ctx, l.stream.Stream(silence), chunks)) }()
	ticker := time.NewTicker(markEvery)
	defer ticker.Stop()
	for began := now(); ; {
		var err error
		select {
		case <-ctx.Done():
			for len(chunks) > 0 {
				l.cutter.stream = append(l.cutter.stream, <-chunks...)
			}
			return context.Cause(ctx)
		case chunk := <-chunks:
			l.cutter.stream = append(l.cutter.stream, chunk...)
		case <-ticker.C:
			err = l.mark(ctx)
		case s := <-l.surveys:
			err = l.confirm(ctx, s, now()-began > cutEvery)
		}
		if err = errors.Join(err, l.enqueue(false)); err != nil {
			return err
		}
		if l.queued.Load() > maxQueued || len(l.queue) > maxWaiting {
			return errors.New("the bucket does not keep up")
		}
	}
}

func receive(ctx context.Context, stream io.Reader, chunks chan<- []byte) error {
	buffer := make([]byte, 256<<10)
	for {
		n, err := stream.Read(buffer)
		if err != nil {
			return fmt.Errorf("the stream has ended: %w", err)
		}
		select {
		case chunks <- slices.Clone(buffer[:n]):
		case <-ctx.Done():
			return nil
		}
		if n < 1<<10 {
			time.Sleep(readPause)
		}
	}
}

// mark notes how far the master's stream reaches now. A replica's offset would not do: it may lag.
func (l *link) mark(ctx context.Context) error {
	asked := now()
	master, err := ask(ctx, l.master)
	if err == nil {
		err = checkClock(master, asked, now())
	}
	if err != nil {
		return fmt.Errorf("%s: %w", l.masterPod.Name, err)
	}
	// The time is taken after the reply, so no write up to the offset is later. It goes on even if the clock went back.
	m := mark{Time: max(now(), l.marked+1), Offset: end(master).offset, Keys: master.Keys()}
	source := master
	if l.source != l.master {
		if source, err = ask(ctx, l.source); err != nil {
			return fmt.Errorf("%s: %w", l.pod.Name, err)
		}
	}
	switch {
	case end(master).history != l.cutter.history || !fit(source, master):
		return errors.New("the role of " + l.pod.Name + " has changed")
	case len(l.cutter.marks) > maxBehind:
		return errors.New(l.pod.Name + " is more than a minute behind its master")
	}
	l.marked, l.cutter.marks = m.Time, append(l.cutter.marks, m)
	return nil
}

// checkClock compares the time in a server's answer with the times around it. Marks with a wrong time would restore another
// moment than the operator asks for.
func checkClock(server info.Info, asked, answered int64) error {
	if t := server.Int("server_time_usec") / 1000; t < asked-precision || t > answered+precision {
		return errors.New("its clock and that of the archiver are more than three seconds apart")
	}
	return nil
}

// confirm checks that the pods still have their roles, and only then keeps the link alive. With mayMove, it leaves a
// master that has a replica again.
func (l *link) confirm(ctx context.Context, s survey, mayMove bool) error {
	switch {
	case s.err != nil:
		return s.err
	case s.pods[len(s.pods)-1].Address != l.masterPod.Address:
		return errors.New("there is a new master")
	case !slices.ContainsFunc(s.pods, func(p backup.Pod) bool { return p.Address == l.pod.Address }):
		return errors.New(l.pod.Name + " is not in sync")
	case l.pod.Master && len(s.pods) > 1 && mayMove:
		return errors.New("moving from the master to a replica")
	}
	return l.stream.Reply(ctx, "REPLCONF", "ACK", "0")
}

// enqueue passes the segments that are due to upload.
func (l *link) enqueue(flush bool) error {
	for {
		p, ok := l.cutter.cut(now(), flush)
		if !ok {
			return nil
		}
		content, err := packSegment(l.store, p.segment, header{l.pod.Engine + " " + l.pod.Version, p.marks}, p.stream)
		if err != nil {
			return err
		}
		l.position = p.to
		l.queued.Add(int64(len(content)))
		l.queue <- upload{p.segment, content} // it has room for twice as many as run lets wait
	}
}
