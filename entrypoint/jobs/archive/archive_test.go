package archive

import (
	"fmt"
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
)

// files is an archive. Its times are in seconds.
type files map[string]int64

func (f files) base(second int64, history string, offset int64) string {
	name := (&base{position: position{history, offset}, time: second * 1000}).name()
	f[name] = 100
	return name
}

// stream adds segments of five seconds and 100 bytes each, and returns their names.
func (f files) stream(second int64, from position, history string, keys int64, n int) (names []string) {
	for range n {
		s := segment{from: from, to: position{history, from.offset + 100}, first: second*1000 + 250, last: (second + 5) * 1000, keys: keys}
		f[s.name()], names, from, second = 10, append(names, s.name()), s.to, second+5
	}
	return names
}

func (f files) spans() (spans []string) {
	for _, s := range newCatalog(f).Spans() {
		spans = append(spans, fmt.Sprint(s.From.Unix(), "-", s.To.Unix()))
	}
	return spans
}

// restores returns the offset of the base for a time, and where each segment after it begins.
func (f files) restores(t *testing.T, second int64) (offsets []int64) {
	s, err := newCatalog(f).find(at(second * 1000))
	require.NoError(t, err)
	b, path := s.path(second * 1000)
	offsets = append(offsets, b.offset)
	for _, s := range path[1:] {
		offsets = append(offsets, s.from.offset)
	}
	return offsets
}

func (f files) prune(now, cutoff int64) {
	for _, file := range newCatalog(f).superfluous(now*1000, cutoff*1000) {
		delete(f, file)
	}
}

func TestMissingSegment(t *testing.T) {
	f := files{"stream/notes.txt": 1}
	f.base(102, "a", 50)
	names := f.stream(100, position{"a", 0}, "a", 9, 6)
	require.Equal(t, []string{"102-130"}, f.spans())
	require.Equal(t, []int64{50, 100, 200}, f.restores(t, 112))
	require.False(t, newCatalog(f).due(130_000, 0))

	delete(f, names[2])
	require.Equal(t, []string{"102-110"}, f.spans())
	_, err := newCatalog(f).Latest()
	require.ErrorContains(t, err, "It can restore 1970-01-01T00:01:42Z to 1970-01-01T00:01:50Z")
	require.True(t, newCatalog(f).due(130_000, 0))

	f.base(122, "a", 450)
	require.Equal(t, []string{"102-110", "122-130"}, f.spans())
	for _, second := range []int64{101, 111, 121, 131} {
		_, err := newCatalog(f).find(at(second * 1000))
		require.ErrorContains(t, err, "does not have", second)
	}
}

func TestBaseAfterTheTimeIsNotUsed(t *testing.T) {
	f := files{}
	f.base(100, "a", 0)
	f.base(108, "a", 170)
	f.stream(100, position{"a", 0}, "a", 9, 3)
	require.Equal(t, []int64{0, 100}, f.restores(t, 107))
	require.Equal(t, []int64{170}, f.restores(t, 109))
	require.Equal(t, []int64{170, 200}, f.restores(t, 111))
}

// One archiver has writes of the old master up to 300, and a base with some. The new master went on from 50.
func TestDiscardedWrites(t *testing.T) {
	f := files{}
	f.base(100, "a", 0)
	f.base(109, "a", 180)
	f.stream(100, position{"a", 0}, "a", 9, 3)
	f.stream(116, position{"a", 50}, "b", 9, 2)
	require.Equal(t, []int64{0, 50, 150}, f.restores(t, 126))
}

func TestPrune(t *testing.T) {
	f := files{}
	f.base(100, "a", 0)
	f.base(112, "a", 250)
	f.base(132, "a", 650)
	f.stream(100, position{"a", 0}, "a", 9, 5)
	f.stream(125, position{"a", 500}, "b", 9, 5)
	f.base(137, "b", 750)
	for _, step := range []struct {
		cutoff int64
		want   string
	}{{105, "100-150"}, {126, "112-150"}, {147, "137-150"}, {9999, "137-150"}} {
		f.prune(step.cutoff, step.cutoff)
		require.Equal(t, []string{step.want}, f.spans(), step.cutoff)
	}
	require.Len(t, f, 4)
}

func TestLossOfAllData(t *testing.T) {
	const day = 24 * 3600
	f := files{}
	f.base(100, "a", 0)
	f.stream(100, position{"a", 0}, "a", 1000, 2)
	flushed, restarted := maps.Clone(f), maps.Clone(f)
	flushed.stream(110, position{"a", 200}, "a", 0, 1)
	restarted.base(200, "b", 0)
	restarted.stream(200, position{"b", 0}, "b", 990, 1)
	for _, f := range []files{flushed, restarted} {
		_, err := newCatalog(f).Latest()
		require.NoError(t, err)
	}

	f.base(200, "b", 0)
	f.stream(200, position{"b", 0}, "b", 3, 1)
	f.stream(205, position{"b", 100}, "b", 1000, 1)
	_, err := newCatalog(f).Latest()
	require.ErrorContains(t, err, "had 1000 keys at 1970-01-01T00:01:50Z")

	f.base(2*day, "b", 900)
	f.stream(2*day, position{"b", 900}, "b", 1000, 1)
	for range 2 {
		f.prune(29*day, 28*day)
		require.Contains(t, f.spans(), "100-110")
	}
	_, err = newCatalog(f).Latest()
	require.NoError(t, err)
	f.prune(31*day, 30*day)
	require.Equal(t, []string{"172800-172805"}, f.spans())
}

func TestCut(t *testing.T) {
	c := cutter{from: position{"a", 10}, history: "b", stream: make([]byte, 50), marks: []mark{{Time: 1000, Offset: 20}, {Time: 2000, Offset: 30}}}
	_, ok := c.cut(2000, false)
	require.False(t, ok)

	c.marks = append(c.marks, mark{Time: 5500, Offset: 40}, mark{Time: 5750, Offset: 3 * maxSegment})
	p, _ := c.cut(5750, false)
	require.Equal(t, segment{from: position{"a", 10}, to: position{"b", 30}, first: 1000, last: 2000}, *p.segment, "it ends before a gap")
	p, _ = c.cut(5750, true)
	require.Equal(t, segment{from: position{"b", 30}, to: position{"b", 40}, first: 5500, last: 5500}, *p.segment, "and at a mark that the stream has reached")
	_, ok = c.cut(99000, true)
	require.False(t, ok)

	c.stream = make([]byte, maxSegment+1)
	p, _ = c.cut(6000, false)
	require.Equal(t, segment{from: position{"b", 40}, to: position{"b", 40 + maxSegment}, last: 6000}, *p.segment, "a large command needs no large buffer")
}

func TestChoose(t *testing.T) {
	server := func(role string, first, offset int, more string) info.Info {
		return info.Parse(fmt.Sprintf("role:%s\nmaster_replid:b\nmaster_replid2:a\nsecond_repl_offset:501\nrepl_backlog_active:1\n"+
			"repl_backlog_first_byte_offset:%d\nmaster_repl_offset:%d\n%s", role, first, offset, more))
	}
	const counts = "min_slaves_good_slaves:1"
	replica, master := server("slave", 101, 900, counts), server("master", 1, 1000, "")
	for name, c := range map[string]struct {
		servers []info.Info
		at      position
		want    string
	}{
		"a replica":                     {[]info.Info{nil, replica, master}, position{"b", 900}, "1 true false"},
		"over a failover":               {[]info.Info{replica, master}, position{"a", 500}, "0 true false"},
		"with discarded writes":         {[]info.Info{replica, master}, position{"a", 501}, "0 false false"},
		"only the master has it":        {[]info.Info{replica, master}, position{"a", 99}, "1 true false"},
		"the master would count it":     {[]info.Info{server("master", 1, 1000, counts)}, position{"b", 900}, "0 false true"},
		"the master shuts down":         {[]info.Info{server("master", 1, 1000, "shutdown_in_milliseconds:9")}, position{"b", 900}, "0 false true"},
		"the replica will soon have it": {[]info.Info{replica, server("master", 1, 1000, counts)}, position{"b", 950}, "0 false true"},
	} {
		i, continued, err := choose(c.servers, c.at)
		require.Equal(t, c.want, fmt.Sprint(i, continued, err != nil), name)
	}
}

func TestNoLaterWriteIsRestored(t *testing.T) {
	b := &base{position: position{"a", 15}, time: 1100}
	marks := []mark{{Time: 1000, Offset: 10}, {Time: 1250, Offset: 20}, {Time: 1500, Offset: 30}}
	for time, offset := range map[int64]int64{1100: 15, 1249: 15, 1250: 20, 1499: 20, 1500: 30, 1700: 30} {
		require.Equal(t, offset, lastMark(b, marks, time).Offset, "at %d", time)
	}
}

func TestBasesAreSpread(t *testing.T) {
	var p pace
	bases := 0
	for now := 24 * hour; now < 25*hour; now += 1000 {
		if p.allows(now) {
			p.ended(now)
			bases++
		}
	}
	require.Equal(t, 14, bases, "in an hour in which one is always due")
	p.ended(31 * hour)
	require.True(t, p.allows(31*hour+firstBaseRest), "after a calm time")
}

func TestWrongClock(t *testing.T) {
	server := info.Info{"server_time_usec": "100000000"}
	require.NoError(t, checkClock(server, 90_000, 110_000), "a slow answer")
	require.NoError(t, checkClock(server, 102_000, 102_001))
	require.Error(t, checkClock(server, 104_000, 104_001))
	require.Error(t, checkClock(server, 96_000, 96_001))
}
