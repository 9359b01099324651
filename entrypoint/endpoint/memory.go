//go:build linux

package endpoint

import (
	"bytes"
	"container/list"
	"crypto/tls"
	"reflect"
	"time"
	"unsafe"
)

const (
	// How many bytes and ops an idle upstream of one client keeps.
	idleCapacity = 512
	idleRing     = 64
	// … and a shared one, after a sweep.
	largeCapacity = 16 << 10
	largeRing     = 512
	// Buffers that upstreams of one client take turns to use.
	spareCapacity = 2 * chunk
	maxSpare      = 64
	// The buffer for long replies that a shared upstream keeps until a sweep.
	maxPart = 4 * chunk
	// sweepPause is the time between two sweeps for unused memory.
	sweepPause = time.Second
)

// memory tracks the memory that a loop keeps for clients.
type memory struct {
	used      int       // bytes
	logins    list.List // clients that have to log in, as *pendingLogin, in the order in which they came
	loginUsed int       // their part of used
	shared    int       // upstreams that clients share

	spare    [][]byte               // buffers to be reused
	large    map[*upstream]struct{} // keep more than they may need
	largeTLS []*encryption          // have large buffers
	swept    time.Time
}

// shrink frees unused memory: that of one client's upstream at once, that of a shared one in
// the next sweep.
func (u *upstream) shrink(l *loop) {
	if u.owner == nil {
		if cap(u.out.bytes) > largeCapacity || len(u.ops.ring) > largeRing {
			l.large[u] = struct{}{}
		}
		return
	}
	if !u.idle() {
		return
	}
	if cap(u.out.bytes) > idleCapacity {
		if cap(u.out.bytes) <= spareCapacity && len(l.spare) < maxSpare {
			l.spare = append(l.spare, u.out.bytes[:0])
		}
		u.out.bytes = nil
	}
	if len(u.ops.ring) > idleRing {
		u.ops = queue{}
	}
}

// largeBuffer is the size from which the buffers of crypto/tls are freed in the next sweep.
const largeBuffer = 4 << 10

// tlsBuffers are the fields in which a tls.Conn keeps its buffers. These never shrink: 10,000 idle
// connections that once had a large value would take 400 MB. An empty bytes.Buffer can be replaced at
// any time, and there is no other way to free it.
var tlsBuffers = offsets("rawInput", "hand")

func offsets(fields ...string) []uintptr {
	var all []uintptr
	for _, name := range fields {
		field, ok := reflect.TypeFor[tls.Conn]().FieldByName(name)
		if ok && field.Type == reflect.TypeFor[bytes.Buffer]() {
			all = append(all, field.Offset)
		}
	}
	return all
}

// buffers yields those of crypto/tls.
func (e *encryption) buffers(yield func(*bytes.Buffer) bool) {
	for _, offset := range tlsBuffers {
		if !yield((*bytes.Buffer)(unsafe.Add(unsafe.Pointer(e.conn), offset))) {
			return
		}
	}
}

// shrink frees the buffers of crypto/tls.
func (e *encryption) shrink() {
	e.large = false
	for b := range e.buffers {
		if b.Len() == 0 {
			*b = bytes.Buffer{}
		}
	}
}

const (
	// opSize is what a command costs beside its bytes, partSize one in a batch, and heldSize a reply that is held.
	opSize   = int(unsafe.Sizeof(op{}))
	partSize = int(unsafe.Sizeof(part{}))
	heldSize = int(unsafe.Sizeof(heldEnd{}) + unsafe.Sizeof(uintptr(0)))
)

// account updates how many bytes are kept for a client, and for all of them. Idle clients
// use next to nothing: MaxConnections limits them.
func (c *client) account(l *loop) {
	used := 0
	if !c.closed {
		used = max(cap(c.in), c.room) + cap(c.out) + cap(c.replay) + cap(c.transaction.commands) + c.session.Size() + c.tls.size()
		used += cap(c.held.bytes) + cap(c.held.ends)*heldSize
		for u := range c.owned {
			used += u.size()
		}
		if c.batch != nil {
			used += c.batch.size + len(c.batch.parts)*partSize
		}
	}
	l.used += used - c.used
	if c.pending != nil {
		l.loginUsed += used - c.used
	}
	c.used = used
}

// size is how many bytes an upstream keeps while something is under way.
func (u *upstream) size() int {
	if u.idle() {
		return 0
	}
	return cap(u.out.bytes) + len(u.ops.ring)*opSize + cap(u.withheld) + u.tls.size()
}

// free drops everything at the end of the connection: something may refer to it for another second.
func (e *encryption) free() {
	e.out = nil
	for b := range e.buffers {
		*b = bytes.Buffer{}
	}
}

// size is how many bytes TLS keeps because it waits for the other side.
func (e *encryption) size() int {
	if e == nil || e.ready != nil {
		return 0
	}
	size := cap(e.out)
	for b := range e.buffers {
		if b.Len() > 0 {
			size += b.Cap()
		}
	}
	return size
}

// sharedPart is the part of MaxMemory that is for upstreams that clients share.
const sharedPart = 4

// room is how many bytes an upstream may keep, for each direction.
func (l *loop) room(u *upstream) int {
	if u.owner != nil {
		return l.options.MaxPending
	}
	share := l.options.MaxMemory / len(l.endpoint.loops) / sharedPart / max(1, l.shared)
	return max(min(l.options.MaxPending, share), 2*chunk)
}

// backlog is how many bytes of replies are kept because the client does not read, or because earlier
// ones have not come.
func (c *client) backlog() int {
	if c.batch != nil && c.batch.merge == nil {
		return len(c.out) + c.batch.size
	}
	return len(c.out)
}

// evict closes the largest clients until the others are within the limit, like
// maxmemory-clients in a server. Those that have to log in go first.
func (l *loop) evict() {
	limit := l.options.MaxMemory / len(l.endpoint.loops)
	for l.loginUsed > limit/loginPart || (l.loginUsed > 0 && l.used > limit-limit/sharedPart) {
		l.count.evicted.Add(1)
		l.oldestLogin().close(l)
	}
	for l.used > limit-limit/sharedPart && len(l.clients) > 0 {
		var largest *client
		for c := range l.clients {
			if largest == nil || c.used > largest.used {
				largest = c
			}
		}
		l.count.evicted.Add(1)
		largest.close(l)
	}
}

// idle reports whether nothing is under way.
func (u *upstream) idle() bool { return u.ops.count == 0 && len(u.out.bytes) == 0 }

// reserve gives a spare buffer to an upstream that has none.
func (u *upstream) reserve(l *loop) {
	last := len(l.spare) - 1
	if last >= 0 && cap(u.out.bytes) == 0 {
		u.out.bytes, l.spare[last] = l.spare[last], nil
		l.spare = l.spare[:last]
	}
}

// needsSweep reports whether there may be unused memory, or a client that takes too long to begin.
func (l *loop) needsSweep() bool {
	return len(l.large) > 0 || len(l.spare) > 0 || len(l.largeTLS) > 0 || len(l.connecting) > 0 || l.logins.Len() > 0
}

func (l *loop) sweep() {
	l.swept = l.now
	clear(l.spare)
	l.spare = l.spare[:0]
	for u := range l.large {
		if u.idle() {
			u.out.bytes, u.part, u.ops = nil, nil, queue{}
			delete(l.large, u)
		}
	}
	for _, e := range l.largeTLS {
		e.shrink()
	}
	l.largeTLS = nil
	l.closeSlow()
	l.closeLateLogins()
}
