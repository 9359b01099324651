package archive

// cutEvery is how old the first mark of a segment gets before it is uploaded. That much is lost with the whole cluster.
const cutEvery = 5000

// cutter cuts the stream of one connection into segments.
type cutter struct {
	from    position // where the next segment begins
	history string   // of the connection
	stream  []byte   // from there on
	marks   []mark   // those at the end may be ahead of the stream
}

// piece is a segment with its content.
type piece struct {
	*segment
	marks  []mark
	stream []byte
}

// cut returns the next segment, if one is due. With flush, each mark that the stream has reached makes one due.
// A segment ends at its last mark, and has no gap between its marks.
func (c *cutter) cut(now int64, flush bool) (piece, bool) {
	length := min(len(c.stream), maxSegment)
	n, due := 0, flush || length == maxSegment
	for ; n < len(c.marks) && c.marks[n].Offset <= c.from.offset+int64(length); n++ {
		if n > 0 && c.marks[n].Time-c.marks[n-1].Time > precision {
			due = true
			break
		}
	}
	s := &segment{from: c.from, last: now}
	switch {
	case n > 0 && (due || now-c.marks[0].Time >= cutEvery):
		last := c.marks[n-1]
		s.first, s.last, s.keys, length = c.marks[0].Time, last.Time, last.Keys, int(last.Offset-c.from.offset)
	case n > 0 || length < maxSegment:
		return piece{}, false
	}
	s.to = position{c.history, c.from.offset + int64(length)}
	p := piece{s, c.marks[:n], c.stream[:length]}
	c.from, c.marks, c.stream = s.to, c.marks[n:], c.stream[length:]
	return p, true
}
