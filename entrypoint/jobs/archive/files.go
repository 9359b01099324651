package archive

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/bucket"
	"github.com/helm-valkey/helm-valkey/entrypoint/jobs/dump"
)

// key returns where a file of the archive is in the bucket.
func key(store bucket.Store, file string) string { return store.Folder + "/archive/" + file }

// List returns what the archive of a release has.
func List(ctx context.Context, store bucket.Store) (Catalog, error) {
	objects, err := store.Bucket.List(ctx, key(store, ""))
	sizes := make(map[string]int64, len(objects))
	for object, size := range objects {
		sizes[strings.TrimPrefix(object, key(store, ""))] = size
	}
	return newCatalog(sizes), err
}

// mark says that the master's stream had no write up to Offset that came after Time.
type mark struct {
	Time   int64 `json:"time"`
	Offset int64 `json:"offset"`
	Keys   int64 `json:"-"`
}

// header is the first line of a segment. The stream follows.
type header struct {
	Server string `json:"server"` // engine and version
	Marks  []mark `json:"marks"`
}

// maxSegment is how many bytes of the stream a segment has at most.
const maxSegment = 2 << 20

func packSegment(store bucket.Store, s *segment, h header, stream []byte) ([]byte, error) {
	line, err := json.Marshal(h)
	if err != nil {
		return nil, err
	}
	var packed bytes.Buffer
	err = store.Pack(&packed, s.name(), io.MultiReader(bytes.NewReader(append(line, '\n')), bytes.NewReader(stream)))
	return packed.Bytes(), err
}

func readSegment(ctx context.Context, store bucket.Store, s *segment) (h header, stream []byte, err error) {
	var content bounded
	if err = read(ctx, store, s.name(), &content); err == nil {
		var line []byte
		line, stream, _ = bytes.Cut(content, []byte("\n"))
		err = json.Unmarshal(line, &h)
	}
	if err == nil && int64(len(stream)) != s.to.offset-s.from.offset {
		err = errors.New("it has another length than its name says")
	}
	if err != nil {
		return h, nil, fmt.Errorf("read the segment that ends at %s (%s): %w", at(s.last).Format(time.RFC3339), s.name(), err)
	}
	return h, stream, nil
}

// bounded is a buffer for one segment.
type bounded []byte

func (b *bounded) Write(p []byte) (int, error) {
	if *b = append(*b, p...); len(*b) > 2*maxSegment {
		return 0, errors.New("it is too large")
	}
	return len(p), nil
}

func read(ctx context.Context, store bucket.Store, file string, to io.Writer) error {
	body := store.Bucket.Read(ctx, key(store, file))
	defer body.Close()
	return store.Unpack(to, body, file)
}

// saveBase uploads a snapshot, and reads it back.
func saveBase(ctx context.Context, store bucket.Store, b *base, from io.Reader) error {
	_, err := store.Bucket.Upload(ctx, key(store, b.name()), func(to io.Writer) error {
		var verifier dump.Verifier
		if err := store.Pack(to, b.name(), io.TeeReader(from, &verifier)); err != nil {
			return err
		}
		return verifier.Check()
	})
	if err != nil {
		return err
	}
	if err = readBase(ctx, store, b, io.Discard); err != nil && ctx.Err() == nil {
		err = errors.Join(err, store.Bucket.Delete(ctx, key(store, b.name())))
	}
	return err
}

func readBase(ctx context.Context, store bucket.Store, b *base, to io.Writer) error {
	var verifier dump.Verifier
	err := read(ctx, store, b.name(), io.MultiWriter(to, &verifier))
	if err == nil {
		err = verifier.Check()
	}
	if err != nil {
		return fmt.Errorf("read the base of %s (%s): %w", at(b.time).Format(time.RFC3339), b.name(), err)
	}
	return nil
}

// Point is a state of the data that an archive can restore.
type Point struct {
	Time   time.Time // it has no later write
	Server string    // engine and version

	store bucket.Store
	base  *base
	path  []*segment
	end   int64 // the offset
}

// Find returns the last known state up to a time. The error for a time that the archive lacks names those that it has.
func Find(ctx context.Context, store bucket.Store, c Catalog, t time.Time) (Point, error) {
	s, err := c.find(t)
	if err != nil {
		return Point{}, err
	}
	h, _, err := readSegment(ctx, store, s)
	if err != nil {
		return Point{}, err
	}
	b, path := s.path(t.UnixMilli())
	last := lastMark(b, h.Marks, t.UnixMilli())
	if last.Offset < s.from.offset || last.Offset > s.to.offset {
		return Point{}, fmt.Errorf("the segment %s has other marks than its name says", s.name())
	}
	return Point{Time: at(last.Time), Server: h.Server, store: store, base: b, path: path, end: last.Offset}, nil
}

// lastMark returns the last state up to a time: that of a mark, or that of the base if no mark comes after it.
func lastMark(b *base, marks []mark, t int64) mark {
	last := mark{Time: min(b.time, t), Offset: b.offset}
	for _, m := range marks {
		if m.Time <= t && m.Offset >= last.Offset {
			last.Time, last.Offset = max(last.Time, m.Time), m.Offset
		}
	}
	return last
}

// Base downloads the snapshot that the point builds on.
func (p Point) Base(ctx context.Context, to io.Writer) error {
	return readBase(ctx, p.store, p.base, to)
}

// readAhead is how many segments are downloaded at once. Most are small, and each costs a round trip.
const readAhead = 8

// Stream downloads the commands between that snapshot and the point.
func (p Point) Stream(ctx context.Context, to io.Writer) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type result struct {
		stream []byte
		err    error
	}
	var downloads []chan result
	offset := p.base.offset
	for i, s := range p.path {
		for _, s := range p.path[len(downloads):min(i+readAhead, len(p.path))] {
			done := make(chan result, 1)
			downloads = append(downloads, done)
			go func() {
				_, stream, err := readSegment(ctx, p.store, s)
				done <- result{stream, err}
			}()
		}
		r := <-downloads[i]
		if r.err != nil {
			return fmt.Errorf("%w. Earlier times don't need it, nor do those after the next base", r.err)
		}
		end := p.end
		if i+1 < len(p.path) {
			end = p.path[i+1].from.offset // what lies beyond may be writes that a failover has discarded
		}
		if _, err := to.Write(r.stream[offset-s.from.offset : end-s.from.offset]); err != nil {
			return err
		}
		offset = end
	}
	return nil
}
