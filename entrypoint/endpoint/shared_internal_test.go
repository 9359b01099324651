//go:build linux

package endpoint

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
)

// This runs for almost every command.
func TestSharedUpstreamIsFoundWithoutAllocations(t *testing.T) {
	l := &loop{options: &Options{}}
	c := &client{born: time.Now()}
	c.backend = &backend{loop: l}
	login := []byte(command.DefaultLogin(strings.Repeat("secret", 10)))
	_, _, err := c.request.Scan(login)
	require.NoError(t, err)
	c.session.Accepted(c.session.Classify(nil, &c.request).Note, login)
	p := &pool{masters: []poolMaster{{up: [2]*upstream{{state: upstreamReady}}}}}
	require.Zero(t, testing.AllocsPerRun(100, func() { p.upstream(l, c, 0) }))
}

// Masters take over the first password one after the other. A client that comes in between has to log in.
func TestWhoCameBeforeThePasswordStays(t *testing.T) {
	now := time.Now()
	early, between := &client{stage: stageOpen, born: now.Add(-time.Hour)}, &client{stage: stageOpen, born: now.Add(30 * time.Second)}
	l := &loop{
		options: &Options{Password: func() string { return "secret" }}, pools: map[string]*pool{},
		now: now, clients: map[*client]struct{}{early: {}, between: {}},
	}
	guests := &pool{guests: true, masters: []poolMaster{{accepted: now}, {accepted: now.Add(time.Minute)}}}
	guests.loginRefused(l, &backend{index: 0})
	l.now = now.Add(time.Minute)
	guests.loginRefused(l, &backend{index: 1})
	require.True(t, early.session.LoggedIn())
	require.False(t, between.session.LoggedIn())
}

// What is left of a long pipeline must not hold the array that all of it was in.
func TestSentCommandsTakeNoMemory(t *testing.T) {
	c := &client{}
	c.keep(make([]byte, 1<<24))
	for rest := len(c.in); rest > 1; rest /= 2 {
		c.keep(c.in[len(c.in)-rest:])
		require.LessOrEqual(t, cap(c.in), max(c.room, 2*(maxWhole+chunk)))
		require.LessOrEqual(t, c.room, 4*rest)
	}
	require.Zero(t, c.room)
}
