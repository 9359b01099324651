package endpoint_test

import (
	"context"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// A blocking command waits for the rest of its time at the next master.
func TestTimeoutsGoOn(t *testing.T) {
	for _, engine := range enginetest.Engines(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			a, b := startEngine(t, engine), startEngine(t, engine)
			b.follow(a)
			e := front(t, a, endpoint.Options{})
			monitor, err := resp.Dial(t.Context(), resp.Options{Addr: b.address})
			require.NoError(t, err)
			defer monitor.Close()
			_, err = monitor.Do(t.Context(), "MONITOR")
			require.NoError(t, err)
			for _, command := range [][]string{
				{"BLPOP", "l", "1000"}, {"BLMPOP", "1000", "1", "l", "LEFT"}, {"BZPOPMIN", "z", "1000.5"},
				{"XREAD", "COUNT", "1", "BLOCK", "1000000", "STREAMS", "s", "0"},
			} {
				u := e.dial()
				u.says("0", "LLEN", "l")
				e.passes(func() { u.send(command...) })
			}
			time.Sleep(100 * time.Millisecond)
			hand(t, a, b)
			require.NoError(t, e.Point(b.target()))
			blocks := regexp.MustCompile(`(?i)"(?:blpop" "l"|blmpop"|bzpopmin" "z"|block") "([0-9.]+)"`)
			for seen := 0; seen < 4; {
				ctx, cancel := context.WithTimeout(t.Context(), patience)
				line, err := monitor.Receive(ctx)
				cancel()
				require.NoError(t, err)
				if found := blocks.FindStringSubmatch(line.Str); found != nil {
					left, err := strconv.ParseFloat(found[1], 64)
					require.NoError(t, err)
					if left > 10_000 {
						left /= 1000 // milliseconds
					}
					require.Less(t, left, 999.95+0.5)
					require.Greater(t, left, 900.0)
					seen++
				}
			}
		})
	}
}

// What is added to a stream before its reader has come to the next master is not missed.
func TestReadersOfAStreamGoOn(t *testing.T) {
	for _, engine := range enginetest.Engines(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel()
			a, b := startEngine(t, engine), startEngine(t, engine)
			b.follow(a)
			e := front(t, a, endpoint.Options{})
			u, three := e.dial(), e.dial()
			u.do("XADD", "s", "1-1", "old", "x")
			three.do("HELLO", "3")
			for _, user := range []*user{u, three} {
				e.passes(func() { user.send("XREAD", "BLOCK", "0", "STREAMS", "none", "s", "$", "$") })
			}
			hand(t, a, b)
			b.do("XADD", "s", "1-2", "new", "y")
			b.do("XADD", "none", "0-1", "first", "z")
			require.NoError(t, e.Point(b.target()))
			for _, user := range []*user{u, three} {
				require.Equal(t, "none 0-1 first z s 1-2 new y", text(user.read()))
			}
		})
	}
}

// What a command without an answer has left behind concerns no later one.
func TestCommandAfterABlockedOneExpired(t *testing.T) {
	t.Parallel()
	s := start(t)
	e := front(t, s, endpoint.Options{HoldTimeout: 100 * time.Millisecond})
	u := e.dial()
	u.says("0", "LLEN", "l")
	e.refuses(s, u, "BLPOP l 5\r\n")
	require.Contains(t, text(u.read()), "was not run")
	s.do("REPLICAOF", "NO", "ONE")
	require.NoError(t, e.Point(s.target()))
	require.Contains(t, text(u.do("BLMPOP")), "wrong number of arguments")
}

// The time that a command was blocked at a master does not count as waiting for one.
func TestBlockedThroughTwoHandovers(t *testing.T) {
	if testing.Short() {
		t.Skip("waits for HoldTimeout")
	}
	t.Parallel()
	const hold = 5 * time.Second
	a, b := start(t), start(t)
	b.follow(a)
	e := front(t, a, endpoint.Options{HoldTimeout: hold})
	u := e.dial()
	u.says("0", "LLEN", "l")
	e.passes(func() { u.send("BLPOP", "l", "0") })
	hand(t, a, b)
	require.NoError(t, e.Point(b.target()))
	time.Sleep(hold + time.Second)
	hand(t, b, a)
	require.NoError(t, e.Point(a.target()))
	a.do("RPUSH", "l", "job")
	require.Equal(t, "l job", text(u.read()))
}
