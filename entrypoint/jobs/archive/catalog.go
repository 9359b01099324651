// Package archive copies the replication stream of a release to a bucket, and restores any point in time from it.
//
// An archive has two kinds of files. A base is a snapshot. A segment is a few seconds of the stream, with marks: each says
// how far the master's stream reached at a time. The master's offset is always between two commands and outside of
// a transaction, so nothing here parses the stream.
//
// Files never change, and their names say where in which stream they are. So a listing is enough to decide what can be
// restored and what can be deleted, and two archivers at once only store some bytes twice.
package archive

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// position is a place in a replication stream. Each promotion of a server begins a new history.
type position struct {
	history string
	offset  int64
}

// base is a snapshot. All times in this package are Unix milliseconds.
type base struct {
	position
	time int64 // the snapshot has no later write
	size int64 // in the bucket
}

// segment is the stream between two positions. They have different histories after a failover or handover.
type segment struct {
	from, to    position
	first, last int64 // the times of its first and last mark. Without marks, first is 0 and last is when it was cut
	keys        int64 // of the master, at the last mark
	size        int64 // in the bucket

	base     *base    // one that lies within it
	previous *segment // one that has the stream up to from, and leads back to a base
}

const (
	baseName    = "base/%d %s %d .rdb.gz"
	segmentName = "stream/%d %d %s %d %s %d %d .gz"
)

// name formats the name of a file. The formats have spaces because Sscanf needs them.
func name(format string, fields ...any) string {
	return strings.NewReplacer(" .", ".", " ", "_").Replace(fmt.Sprintf(format, fields...))
}

func scan(file, format string, fields ...any) bool {
	_, err := fmt.Sscanf(strings.Replace(strings.ReplaceAll(file, "_", " "), ".", " .", 1), format, fields...)
	return err == nil
}

func (b *base) name() string { return name(baseName, b.time, b.history, b.offset) }

func (s *segment) name() string {
	return name(segmentName, s.last, s.first, s.from.history, s.from.offset, s.to.history, s.to.offset, s.keys)
}

// rooted reports whether the data at an offset of the segment can be restored.
func (s *segment) rooted(offset int64) bool { return s.previous != nil || s.based(offset) }

func (s *segment) based(offset int64) bool { return s.base != nil && s.base.offset <= offset }

// since returns the first time that the segment can restore; false if there is none.
func (s *segment) since() (int64, bool) {
	switch {
	case s.first == 0:
		return 0, false
	case s.previous != nil:
		return s.first, true
	case s.base != nil:
		return max(s.first, s.base.time), s.base.time <= s.last
	}
	return 0, false
}

func (s *segment) restorable() bool {
	_, ok := s.since()
	return ok
}

// Catalog is what an archive has.
type Catalog struct {
	bases    []*base    // the oldest first
	segments []*segment // each after its previous one
	marked   []*segment // those with marks, the oldest first
}

// newCatalog takes the size of each file in an archive. It ignores files that it does not know.
func newCatalog(sizes map[string]int64) (c Catalog) {
	for file, size := range sizes {
		if s := (&segment{size: size}); scan(file, segmentName, &s.last, &s.first, &s.from.history, &s.from.offset, &s.to.history, &s.to.offset, &s.keys) {
			if s.name() == file && s.from.offset <= s.to.offset {
				c.segments = append(c.segments, s)
			}
		} else if b := (&base{size: size}); scan(file, baseName, &b.time, &b.history, &b.offset) && b.name() == file {
			c.bases = append(c.bases, b)
		}
	}
	slices.SortFunc(c.bases, func(a, b *base) int { return cmp.Compare(a.time, b.time) })
	slices.SortFunc(c.segments, func(a, b *segment) int {
		return cmp.Or(cmp.Compare(a.from.offset, b.from.offset), cmp.Compare(a.to.offset, b.to.offset), cmp.Compare(a.last, b.last))
	})
	furthest := map[string]*segment{} // of those that lead back to a base, by history
	for _, s := range c.segments {
		if i := slices.IndexFunc(c.bases, func(b *base) bool {
			return s.from.offset <= b.offset && b.offset <= s.to.offset && (b.history == s.to.history || b.position == s.from)
		}); i >= 0 {
			s.base = c.bases[i]
		}
		if p := furthest[s.from.history]; p != nil && p.to.offset >= s.from.offset && p.rooted(s.from.offset) {
			s.previous = p
		}
		if p := furthest[s.to.history]; s.rooted(s.to.offset) && (p == nil || p.to.offset <= s.to.offset) {
			furthest[s.to.history] = s
		}
		if s.first != 0 {
			c.marked = append(c.marked, s)
		}
	}
	slices.SortStableFunc(c.marked, func(a, b *segment) int { return cmp.Compare(a.last, b.last) })
	return c
}

// newest returns the last segment with marks; nil if there is none.
func (c Catalog) newest() *segment {
	if len(c.marked) == 0 {
		return nil
	}
	return c.marked[len(c.marked)-1]
}

// End returns the time of the last mark; zero if there is none.
func (c Catalog) End() time.Time {
	if s := c.newest(); s != nil {
		return at(s.last)
	}
	return time.Time{}
}

func at(milliseconds int64) time.Time { return time.UnixMilli(milliseconds).UTC() }

// precision is how far two marks may be apart. A longer time without one is a gap: nobody knows which writes came before
// a moment in it.
const precision = 3000

// Span is a time without a gap. Each moment in it can be restored.
type Span struct{ From, To time.Time }

// String rounds inwards to seconds, so that both times can be pasted.
func (s Span) String() string {
	if from, to := s.From.Add(time.Second-1).Truncate(time.Second), s.To.Truncate(time.Second); !from.After(to) {
		s = Span{from, to}
	}
	return s.From.Format(time.RFC3339Nano) + " to " + s.To.Format(time.RFC3339Nano)
}

// Spans returns the times that can be restored, the oldest first.
func (c Catalog) Spans() (spans []Span) {
	for _, s := range c.marked {
		since, ok := s.since()
		if !ok {
			continue
		}
		span := Span{at(since), at(s.last)}
		for len(spans) > 0 && since-spans[len(spans)-1].To.UnixMilli() <= precision {
			span.From = at(min(span.From.UnixMilli(), spans[len(spans)-1].From.UnixMilli()))
			spans = spans[:len(spans)-1]
		}
		spans = append(spans, span)
	}
	return spans
}

// available names the spans around a time.
func (c Catalog) available(t time.Time) string {
	const around = 3
	spans := c.Spans()
	if len(spans) == 0 {
		return "It can restore no time"
	}
	i, _ := slices.BinarySearchFunc(spans, t, func(s Span, t time.Time) int { return s.From.Compare(t) })
	var names []string
	for _, s := range spans[max(0, i-around):min(len(spans), i+around)] {
		names = append(names, s.String())
	}
	if more := len(spans) - len(names); more > 0 {
		names = append(names, fmt.Sprintf("and %d more between %s", more, Span{spans[0].From, spans[len(spans)-1].To}))
	}
	return "It can restore " + strings.Join(names, ", ")
}

// find returns the segment with the last mark up to a time.
func (c Catalog) find(t time.Time) (found *segment, err error) {
	now := t.UnixMilli()
	if !slices.ContainsFunc(c.Spans(), func(s Span) bool { return !t.Before(s.From) && now <= s.To.UnixMilli() }) {
		return nil, fmt.Errorf("the archive does not have %s. %s", t.UTC().Format(time.RFC3339Nano), c.available(t))
	}
	for _, s := range c.marked {
		if since, ok := s.since(); ok && since <= now && (found == nil || found.last < now) {
			found = s
		}
	}
	return found, nil
}

// path returns the base and the segments that restore a time of a segment.
func (s *segment) path(t int64) (*base, []*segment) {
	path := []*segment{s}
	for done := s.base != nil && s.base.time <= t; !done; {
		done = s.previous.based(s.from.offset)
		s = s.previous
		path = append(path, s)
	}
	slices.Reverse(path)
	return s.base, path
}

// lost reports whether the release has lost its data between two segments: the stream begins anew, with less than half
// of the keys.
func lost(before, after *segment) bool {
	return after.from.history != before.to.history && after.previous == nil && 2*after.keys < before.keys
}

const (
	hour = int64(time.Hour / time.Millisecond)
	// After a loss of all data, "latest" is refused for doubtFor, and the last state before it is kept for keepLostFor.
	doubtFor    = 24 * hour
	keepLostFor = 30 * 24 * hour
)

// Latest returns the end of the archive. If that is not clearly what the operator wants, they have to choose a time.
func (c Catalog) Latest() (time.Time, error) {
	if s := c.newest(); s == nil || !s.restorable() {
		return time.Time{}, fmt.Errorf("the end of the archive lacks a base or a segment before it: give restore.from a time or a backup instead of latest. %s", c.available(c.End()))
	}
	for i := len(c.marked) - 1; i > 0 && c.newest().last-c.marked[i].last < doubtFor; i-- {
		if before, after := c.marked[i-1], c.marked[i]; lost(before, after) {
			return time.Time{}, fmt.Errorf("the release had %d keys at %s, and then began anew with %d: give restore.from a time instead of latest. %s",
				before.keys, at(before.last).Format(time.RFC3339Nano), after.keys, c.available(at(before.last)))
		}
	}
	return c.End(), nil
}

// A restore replays the stream since the last base, and needs room for it on disk. So a new base is due after baseEvery, or
// when that stream is larger than the base. But a server forks for it, so there are lower limits.
const (
	baseEvery   = 6 * hour
	baseAtMost  = hour / 6
	smallStream = 32 << 20
)

// due reports whether the archive needs a new base. The stream was broken at a time, so earlier bases don't count.
func (c Catalog) due(now, broken int64) bool {
	if len(c.bases) == 0 || c.bases[len(c.bases)-1].time < broken {
		return true
	}
	s := c.newest()
	if s == nil || s.last < c.bases[len(c.bases)-1].time+precision {
		return false // the segment with the last base may still be on its way
	}
	if !s.restorable() {
		return true
	}
	b, path := s.path(s.last)
	var size int64
	for _, s := range path {
		size += s.size
	}
	return now-b.time > baseEvery || now-b.time > baseAtMost && size > max(b.size, smallStream)
}

// superfluous returns the files that no time from the cutoff on needs. The last time that can be restored always stays.
func (c Catalog) superfluous(now, cutoff int64) (files []string) {
	wanted, kept := map[*segment]bool{}, map[*base]bool{}
	var good *segment // the last one so far that can be restored
	for i, s := range c.marked {
		if i > 0 && lost(c.marked[i-1], s) && now-s.last < keepLostFor {
			wanted[good], wanted[c.marked[i-1]], wanted[s] = true, true, true // the last two show the loss next time
		}
		if s.restorable() {
			good = s
		}
	}
	wanted[good] = true
	needed := map[*segment]int64{} // the lowest offset that a later segment builds on
	for _, s := range slices.Backward(c.segments) {
		offset, builtOn := needed[s]
		own := wanted[s] || s.last >= cutoff
		if !own && !builtOn {
			files = append(files, s.name())
			continue
		}
		kept[s.base] = true
		if own || !s.based(offset) {
			needed[s.previous] = s.from.offset
		}
	}
	for _, b := range c.bases {
		if !kept[b] && b.time < cutoff {
			files = append(files, b.name())
		}
	}
	return files
}
