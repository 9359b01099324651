//go:build linux

package endpoint

import (
	"errors"
	"runtime"
	"sync"
	"syscall"
	"time"
	"unsafe"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
)

// handler gets the events of a file descriptor.
type handler interface {
	event(l *loop, events uint32)
}

// loop is one thread with its clients and upstreams. Only that thread uses its fields, except
// for the posted functions and the counters.
type loop struct {
	endpoint *Endpoint
	options  *Options
	waiter   *waiter
	wakeup   int
	handlers []handler // by descriptor
	closing  []int     // descriptors to be closed after this round
	now      time.Time
	busy     time.Time // when a socket last had an event
	ticked   time.Time
	stopped  bool

	clients  map[*client]struct{}
	stuck    map[*client]struct{}   // cannot proceed
	timed    map[*upstream]struct{} // have a deadline
	next     []*client              // to be advanced
	dirty    []*upstream            // to be flushed
	resume   []*upstream            // to be read
	requests []byte                 // what is read from clients
	replies  []byte                 // what is read from upstreams
	warned   map[string]time.Time   // when a message was last logged
	memory
	handshakes
	acceptState

	backends       []*backend // of all masters
	defaultBackend *backend   // the only master without shards; with shards, it owns the slots that have no master
	pools          map[string]*pool
	slots          *slots    // nil: there are no shards
	moves          int       // counts changes of masters and of their slots
	batches        sync.Pool // to be reused
	replica        *replica  // answers reads; nil: the master does
	table          command.Table
	scripts        map[uint64]struct{} // hashes of the scripts that were reported to OnScript

	mu     sync.Mutex
	posted []func()
	closed bool
	count  counters
}

const (
	// tick is how often deadlines are checked while there are any.
	tick = 10 * time.Millisecond
	// restAfter is how long a loop without traffic sleeps in the kernel before it is parked: see waiter.wait.
	restAfter = 100 * time.Millisecond
	// linger is how long a client may take to disconnect after it was told to, and how long a
	// former master may take to end a blocked command.
	linger = 300 * time.Millisecond
)

func newLoop(e *Endpoint) (*loop, error) {
	waiter, err := newWaiter()
	if err != nil {
		return nil, err
	}
	wakeup, err := eventfd()
	if err != nil {
		waiter.close()
		return nil, err
	}
	l := &loop{
		endpoint:   e,
		options:    &e.options,
		waiter:     waiter,
		wakeup:     wakeup,
		clients:    map[*client]struct{}{},
		stuck:      map[*client]struct{}{},
		timed:      map[*upstream]struct{}{},
		pools:      map[string]*pool{},
		scripts:    map[uint64]struct{}{},
		warned:     map[string]time.Time{},
		memory:     memory{large: map[*upstream]struct{}{}},
		handshakes: handshakes{connecting: map[*client]struct{}{}},
		requests:   make([]byte, maxWhole+chunk),
		replies:    make([]byte, 2*chunk),
		now:        time.Now(),
	}
	if err := registerReadable(waiter.epoll, wakeup); err != nil {
		l.close()
		return nil, err
	}
	l.handle(wakeup, l)
	return l, nil
}

func (l *loop) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
	l.waiter.close()
	syscall.Close(l.wakeup)
}

// post runs a function on the loop's thread. It may be called from any goroutine.
func (l *loop) post(do func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed {
		return // the descriptor may have been reused
	}
	l.posted = append(l.posted, do)
	if len(l.posted) == 1 {
		one := uint64(1)
		_, _ = syscall.Write(l.wakeup, unsafe.Slice((*byte)(unsafe.Pointer(&one)), unsafe.Sizeof(one)))
	}
}

// event calls what was posted.
func (l *loop) event(*loop, uint32) {
	var count [8]byte
	_, _ = syscall.Read(l.wakeup, count[:])
	l.mu.Lock()
	posted := l.posted
	l.posted = nil
	l.mu.Unlock()
	for _, do := range posted {
		do()
	}
}

// run runs until stopped is set, and then closes all connections.
func (l *loop) run() error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	for !l.stopped {
		events, err := l.waiter.wait(l.timeout(), l.now.Sub(l.busy) >= restAfter)
		if err != nil {
			return err
		}
		l.now = time.Now()
		now := clock.Now() // once for all backends: it is a system call
		for _, b := range l.backends {
			b.fenced(now)
		}
		if l.replica != nil {
			l.replica.age(now)
		}
		for _, e := range events {
			if int(e.Fd) != l.wakeup {
				l.busy = l.now
			}
			if h := l.handlers[e.Fd]; h != nil {
				h.event(l, e.Events)
				l.evict()
			}
		}
		l.work()
		l.evict()
		if l.hasDeadlines() && l.now.Sub(l.ticked) >= tick {
			l.ticked = l.now
			l.deadlines()
			l.work()
		}
		if l.needsSweep() && l.now.Sub(l.swept) >= sweepPause {
			l.sweep()
		}
		l.release()
	}
	l.shutdown()
	return nil
}

// work handles what events have put into the lists. What is added meanwhile may have to wait
// until sockets were polled again.
func (l *loop) work() {
	resume := l.resume
	l.resume = nil
	for _, u := range resume {
		u.receive(l)
	}
	// One client's progress may unblock another.
	for round := 0; len(l.next) > 0 && round < fairRounds; round++ {
		next := l.next
		l.next = nil
		for _, c := range next {
			c.queued = false
			if !c.closed {
				c.advance(l)
				l.evict()
			}
		}
	}
	for i := 0; i < len(l.dirty); i++ {
		u := l.dirty[i]
		u.dirty = false
		u.flush(l)
	}
	clear(l.dirty)
	l.dirty = l.dirty[:0]
	l.count.waiting.Store(int64(len(l.stuck)))
}

// timeout returns how long to sleep: forever, unless there is work left or a deadline.
func (l *loop) timeout() time.Duration {
	switch {
	case len(l.next) > 0 || len(l.resume) > 0 || len(l.dirty) > 0:
		return 0
	case l.hasDeadlines():
		return tick
	}
	timeout := forever
	if l.needsSweep() {
		timeout = sweepPause
	}
	now := clock.Now()
	for _, b := range l.backends {
		if left := b.master.left(now); left < timeout && !b.leaseExpired {
			timeout = left + time.Millisecond
		}
	}
	return timeout
}

func (l *loop) hasDeadlines() bool {
	return len(l.stuck) > 0 || len(l.timed) > 0 || (!l.dismissedAt.IsZero() && len(l.clients) > 0) ||
		(l.listener != nil && l.listener.paused)
}

var errDeadline = errors.New("no answer in time")

func (l *loop) deadlines() {
	for c := range l.stuck {
		switch {
		case c.since.IsZero():
		case l.now.Sub(c.since) >= l.options.HoldTimeout:
			c.expire(l)
			l.evict()
		case c.backend.open() && !l.now.Before(c.backend.retryAt) && !c.paused(l):
			l.schedule(c)
		}
	}
	for u := range l.timed {
		if l.now.Before(u.deadline) {
			continue
		}
		switch {
		case u.state != upstreamReady:
			l.unreachable(u, errDeadline)
		default:
			l.lost(u, errDeadline)
		}
	}
	if !l.dismissedAt.IsZero() {
		quiet := l.quiet()
		for c := range l.clients {
			switch {
			case !c.delayedSince.IsZero() && l.now.Sub(c.delayedSince) >= leaveDelay:
				c.drainOut(l)
			case c.leaving && l.now.Sub(c.since) >= linger, quiet && c.stage != stageOpen:
				c.close(l)
			case quiet && !c.leaving && l.dismissed(c):
				l.schedule(c)
			}
		}
	}
	if l.listener != nil {
		l.listener.resume(l)
	}
}

// schedule advances a client once the events of this round are handled.
func (l *loop) schedule(c *client) {
	if !c.queued && !c.closed {
		c.queued = true
		l.next = append(l.next, c)
	}
}

// wake schedules all stuck clients.
func (l *loop) wake() {
	for c := range l.stuck {
		l.schedule(c)
	}
}

// markDirty flushes an upstream at the end of this round.
func (l *loop) markDirty(u *upstream) {
	if !u.dirty && u.state != upstreamClosed {
		u.dirty = true
		l.dirty = append(l.dirty, u)
	}
}

func (l *loop) handle(fd int, h handler) {
	for fd >= len(l.handlers) {
		l.handlers = append(l.handlers, nil)
	}
	l.handlers[fd] = h
}

func (l *loop) watch(fd int, h handler) error {
	if err := register(l.waiter.epoll, fd); err != nil {
		return err
	}
	l.handle(fd, h)
	return nil
}

// unwatch closes a socket after this round. If it was reused before, a late event could
// reach the wrong connection.
func (l *loop) unwatch(s *socket) {
	s.endTLS(l.waiter.epoll)
	l.handlers[s.fd] = nil
	l.closing = append(l.closing, s.fd)
}

func (l *loop) release() {
	for _, fd := range l.closing {
		syscall.Close(fd)
	}
	l.closing = l.closing[:0]
}

func (l *loop) closeClients() {
	for c := range l.clients {
		c.close(l)
	}
}

func (l *loop) shutdown() {
	l.closeClients()
	for _, b := range l.backends {
		for u := range b.upstreams {
			u.close(l)
		}
	}
	l.release()
}
