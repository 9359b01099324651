package peer

import (
	"context"
	"errors"
	"sync"
	"time"
)

// Sender sends requests to other pods: for the agent of this pod's server, and for its witnesses in other
// shards. Each pod has its own connection, so a slow pod does not delay the others.
type Sender struct {
	*Client

	mu          sync.Mutex
	connections map[string]*connection // by address
}

// connection is a queue of messages to another pod, and the workers that send them.
type connection struct {
	queue   chan request
	workers int
	idle    int  // workers that wait for a message
	opening bool // a worker opens a session
}

// request is a message in the queue.
type request struct {
	value, answer any
	at            time.Time
	done          func(error)
}

const (
	// AnswerTimeout is how long a pod may take to answer.
	AnswerTimeout = time.Second
	// OpenTimeout is longer: on a busy machine, opening sessions again and again would keep it busy forever.
	OpenTimeout = 5 * time.Second
	// idleTimeout is how long a worker keeps its session without a message.
	idleTimeout = 5 * time.Second
	// maxWorkers is how many messages may wait for an answer from the same pod.
	maxWorkers = 4
	// maxQueued is how many messages may wait for a session.
	maxQueued = 8
)

var (
	errFull = errors.New("too many messages are queued")
	errLate = errors.New("timed out waiting for a connection")
)

// NewSender returns a sender that opens its sessions with a client.
func NewSender(c *Client) *Sender {
	return &Sender{Client: c, connections: map[string]*connection{}}
}

// Send queues a request to the pod at an IP address, and calls done once the answer is there. It does not block.
func (s *Sender) Send(ip string, value, answer any, done func(error)) {
	r := request{value, answer, time.Now(), done}
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.connections[ip]
	if c == nil {
		c = &connection{queue: make(chan request, maxQueued)}
		s.connections[ip] = c
	}
	select {
	case c.queue <- r:
	default:
		go done(errFull)
		return
	}
	if c.idle < len(c.queue) && !c.opening && c.workers < maxWorkers {
		c.workers++
		c.opening = true
		go s.work(c, ip)
	}
}

// work opens a session and sends messages, one after another, until idleTimeout.
func (s *Sender) work(c *connection, ip string) {
	ctx, cancel := context.WithTimeout(context.Background(), OpenTimeout)
	session, err := s.Open(ctx, ip)
	cancel()
	s.mu.Lock()
	c.opening = false
	s.mu.Unlock()
	for err == nil {
		r, ok := s.next(c)
		if !ok {
			break
		}
		if time.Since(r.at) >= AnswerTimeout {
			r.done(errLate)
			continue
		}
		ctx, cancel := context.WithDeadline(context.Background(), r.at.Add(AnswerTimeout))
		if err = session.Ask(ctx, r.value, r.answer); err != nil && ctx.Err() == nil {
			// The pod may have restarted since the last message.
			session.Close()
			if session, err = s.Open(ctx, ip); err == nil {
				err = session.Ask(ctx, r.value, r.answer)
			}
		}
		cancel()
		r.done(err)
	}
	if session != nil {
		session.Close()
	}
	s.removeWorker(c, ip, err)
}

// next waits for a message.
func (s *Sender) next(c *connection) (r request, ok bool) {
	s.mu.Lock()
	c.idle++
	s.mu.Unlock()
	rest := time.NewTimer(idleTimeout)
	defer rest.Stop()
	select {
	case r, ok = <-c.queue:
	case <-rest.C:
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	c.idle--
	if !ok && len(c.queue) > 0 {
		r, ok = <-c.queue // Send saw this worker idle, and started no other
	}
	return r, ok
}

// removeWorker removes a worker. If it was the last, the messages that are left fail.
func (s *Sender) removeWorker(c *connection, ip string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c.workers--
	if c.workers > 0 {
		return
	}
	delete(s.connections, ip)
	close(c.queue)
	for r := range c.queue {
		go r.done(err)
	}
}
