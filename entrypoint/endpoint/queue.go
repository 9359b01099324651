//go:build linux

package endpoint

import "github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"

// op is a command that is to be sent to an upstream, or waits for its reply.
type op struct {
	client *client // nil: the endpoint's own
	start  uint64  // in the upstream's stream
	end    uint64
	part   int // its number in the client's batch
	kind   opKind
	note   command.Note
	traits command.Traits
	kept   bool // its bytes are kept until it is answered
	multi  bool // belongs to a transaction
	queued bool // … and only runs with its EXEC
	watch  bool // keys were watched when it was sent
	void   bool // EXEC of a transaction that must not run: the server gets DISCARD
	muted  bool // its client has the reply already
	effect command.Effect
	// refused: the server rejected it, in a reply that arrived after the lease had expired
	refused bool
}

type opKind uint8

const (
	opCommand opKind = iota
	opLogin          // part of the upstream's login
	opWait           // waits for replicas
	opIgnore         // its reply is dropped; an error closes the client's connection
	opDrop           // its reply is dropped, whatever it is
	opLast           // asks for the last entry of a stream
	opProbe          // command.Probe
)

// queue is a ring of ops: replies come in the order of commands.
type queue struct {
	ring  []op
	first int
	count int
}

const firstRing = 4

func (q *queue) push(o op) {
	if q.count == len(q.ring) {
		grown := make([]op, max(firstRing, 2*len(q.ring)))
		for i := range q.count {
			grown[i] = *q.at(i)
		}
		q.ring, q.first = grown, 0
	}
	q.count++
	*q.at(q.count - 1) = o
}

func (q *queue) at(i int) *op { return &q.ring[(q.first+i)&(len(q.ring)-1)] }

func (q *queue) pop() {
	*q.at(0) = op{}
	q.first = (q.first + 1) & (len(q.ring) - 1)
	q.count--
}

// stream is what is sent to an upstream: bytes that are still to be sent, and those before
// them that may have to be sent again elsewhere. Offsets count from its beginning.
type stream struct {
	bytes []byte
	base  uint64 // offset of the first byte that is kept
	sent  uint64
}

func (s *stream) end() uint64 { return s.base + uint64(len(s.bytes)) }

func (s *stream) unsent() []byte { return s.bytes[s.sent-s.base:] }

func (s *stream) slice(start, end uint64) []byte { return s.bytes[start-s.base : end-s.base] }

// skip counts bytes that were sent without being kept. The stream has to be empty.
func (s *stream) skip(n int) {
	s.base += uint64(n)
	s.sent = s.base
}

// trim drops what is before an offset.
func (s *stream) trim(offset uint64) {
	drop := int(offset - s.base)
	if drop == len(s.bytes) {
		s.base += uint64(drop)
		s.bytes = s.bytes[:0]
		return
	}
	// Moving the rest is only worth it once that is the smaller part.
	if drop > len(s.bytes)/2 {
		s.base += uint64(drop)
		s.bytes = s.bytes[:copy(s.bytes, s.bytes[drop:])]
	}
}
