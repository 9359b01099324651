//go:build server

package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// An application loads its script and changes a setting once, and runs the script in transactions. A connection that outlives a
// master never gets an error, whoever is master next, and each transaction runs once.
func TestApplicationsNoticeNothing(t *testing.T) {
	t.Parallel()
	for name, options := range map[string]release.Options{"one master": failover("safe"), "shards": sharded(1)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := release.Run(t, options)
			a := &application{t: t, counts: map[string]int64{}}
			a.connect(r, r.Pods()[0], r.Pods()[1])
			var err error
			a.script, err = a.conn.Do(t.Context(), "SCRIPT", "LOAD", "return redis.call('INCR', KEYS[1])")
			require.NoError(t, err)
			_, err = a.conn.Do(t.Context(), "CONFIG", "SET", "notify-keyspace-events", "Ex")
			require.NoError(t, err)
			for round := range release.Few(4, 15) {
				leader := r.Pods()[0]
				if r.Options.Shards > 0 {
					r.WaitSharded()
					leader = r.LeaderOf(round % r.Options.Shards)
				} else {
					leader = r.WaitSettled()
				}
				killed := round%3 == 2
				stay := r.Others(leader)
				a.connect(r, stay[round%2], stay[1-round%2])
				done := make(chan struct{})
				go func() {
					defer close(done)
					if killed {
						leader.KillServer()
					} else {
						leader.Replace()
					}
				}()
				for more := 200; more > 0; more-- {
					select {
					case <-done:
					default:
						more++
					}
					// With shards, a message may be missing while a subscription moves.
					if err := a.work(r.Options.Shards == 0 || more <= 100); err != nil {
						var refused resp.Error
						require.True(t, killed && !errors.As(err, &refused), "round %d: %v", round, err)
						a.connect(r, stay[round%2], stay[1-round%2])
					}
				}
				setting, err := a.conn.Do(t.Context(), "CONFIG", "GET", "notify-keyspace-events")
				require.NoError(t, err)
				require.Equal(t, "xE", setting.Array[1].Str)
			}
			release.Eventually(t, release.Patience, "the setting in the status", func() error {
				status, err := r.Pods()[0].Status()
				if err == nil && status.Configuration.Changed["notify-keyspace-events"] != "Ex" {
					err = fmt.Errorf("the status has the settings %v", status.Configuration.Changed)
				}
				return err
			})
		})
	}
}

// application counts keys up, one transaction for each, and hears of each on a channel.
type application struct {
	t                *testing.T
	conn, subscriber *resp.Conn
	script           resp.Value
	counts           map[string]int64
	done             int
}

// connect begins connections to two pods, and finds out whether the last transaction ran.
func (a *application) connect(r *release.Release, p, other *release.Pod) {
	a.t.Helper()
	dial := func(old *resp.Conn, p *release.Pod) (conn *resp.Conn) {
		if old != nil {
			old.Close()
		}
		release.Eventually(a.t, release.Patience, "a connection", func() (err error) {
			conn, err = r.Connect(a.t.Context(), p.Endpoint())
			return err
		})
		return conn
	}
	a.conn, a.subscriber = dial(a.conn, p), dial(a.subscriber, other)
	_, err := a.subscriber.Do(a.t.Context(), "SUBSCRIBE", "done")
	require.NoError(a.t, err)
	for key, count := range a.counts {
		value, err := a.conn.Do(a.t.Context(), "INCRBY", key, "0")
		require.NoError(a.t, err)
		require.Contains(a.t, []int64{count, count + 1}, value.Int)
		a.counts[key] = value.Int
	}
}

// work does one transaction, and waits for its message if that has to come.
func (a *application) work(heard bool) error {
	ctx, cancel := context.WithTimeout(a.t.Context(), release.Patience)
	defer cancel()
	a.done++
	key := fmt.Sprint("count:", a.done%20)
	for _, command := range [][]string{{"MULTI"}, {"EVALSHA", a.script.Str, "1", key}, {"EXEC"}, {"PUBLISH", "done", strconv.Itoa(a.done)}} {
		if err := a.conn.Send(ctx, command...); err != nil {
			return err
		}
	}
	for _, want := range []string{"OK", "QUEUED", "", ""} {
		value, err := a.conn.Receive(ctx)
		if err != nil {
			return err
		}
		switch {
		case len(value.Array) == 1 && value.Array[0].Int == a.counts[key]+1:
			a.counts[key]++
		case value.Kind != ':' && (want == "" || value.Str != want):
			return resp.Error(fmt.Sprintf("%q: %+v instead of %s %d", key, value, want, a.counts[key]+1))
		}
	}
	for heard {
		message, err := a.subscriber.Receive(ctx)
		if err != nil {
			return fmt.Errorf("message %d: %w", a.done, err)
		}
		number, err := strconv.Atoi(message.Array[2].Str)
		if number >= a.done || err != nil {
			require.Equal(a.t, a.done, number, message)
			return nil
		}
		// A message may come again: a former master that refuses a transaction still publishes what is behind it.
	}
	return nil
}

// In planned stops, job queues lose no job, run none twice, and get no error. After a crash, all but what was in flight is there.
func TestJobQueues(t *testing.T) {
	if testing.Short() {
		t.Skip("needs the queues' own libraries")
	}
	t.Parallel()
	const folder = "../library/program/"
	for name, command := range map[string][]string{
		"BullMQ":    {"node", folder + "bullmq.js"},
		"Celery":    {"/usr/bin/python3", folder + "celery-tasks.py"},
		"Predis":    {"php", folder + "predis.php"},
		"RQ":        {"/usr/bin/python3", folder + "rq-jobs.py"},
		"Sidekiq":   {"ruby", folder + "sidekiq-jobs.rb"},
		"Socket.IO": {"node", folder + "socket-io.js"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := release.Run(t, failover("safe"))
			r.WaitSettled()
			planned := jobs(r, command, 10, func() { r.Leader().Replace() })
			require.Empty(t, planned.Errors)
			require.Zero(t, planned.Twice)
			// Subscribers at the pod that stops have to connect again, and miss what comes in between.
			subscribes := name == "Socket.IO"
			require.True(t, subscribes || planned.Added == planned.Ran)
			const kills = 5
			killed := jobs(r, command, kills, func() { r.Leader().KillServer() })
			require.True(t, subscribes || killed.Added-killed.Ran <= kills)
			require.LessOrEqual(t, killed.Twice, kills)
		})
	}
}

// outcome is what became of jobs.
type outcome struct {
	Added, Ran, Twice int
	Errors            []string
}

// jobs runs an application that adds jobs and does them, while something happens again and again.
func jobs(r *release.Release, command []string, times int, happens func()) (last outcome) {
	t := r.TB
	t.Helper()
	program := r.Program([]string{"valkey"}, command[0], command[1], "valkey", release.ProxyPort, password)
	defer program.Close()
	report := func(what string) {
		ctx, cancel := context.WithTimeout(context.Background(), 2*release.Patience)
		defer cancel()
		said, err := program.Do(ctx, what)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal([]byte(said), &last))
	}
	for range times {
		report("")
		enough := last.Ran + 20
		release.Eventually(t, release.Patience, "more jobs", func() error {
			if report(""); last.Ran < enough {
				return fmt.Errorf("%+v, %s", last, program.Said())
			}
			return nil
		})
		happens()
		r.WaitSettled()
	}
	report("end")
	t.Logf("%s: %+v", command[1], last)
	return last
}

// Spring and others enable keyspace events once, and end sessions when the server says that their keys have expired. The next
// master says so too: over the same connection after a planned stop, and over a new one after a crash.
func TestExpiredKeysAreReportedByTheNextMaster(t *testing.T) {
	t.Parallel()
	r := release.Run(t, failover("safe"))
	_, err := r.Others(r.WaitSettled())[0].Connect().Do(t.Context(), "CONFIG", "SET", "notify-keyspace-events", "Ex")
	require.NoError(t, err)
	subscribe := func(p *release.Pod) *resp.Conn {
		conn := p.Connect()
		_, err := conn.Do(t.Context(), "PSUBSCRIBE", "__keyevent@*__:expired")
		require.NoError(t, err)
		return conn
	}
	for round := range release.Few(1, 15) {
		leader := r.WaitSettled()
		stay := r.Others(leader)[0]
		var subscriber *resp.Conn
		if round%3 == 2 {
			leader.KillServer()
			r.WaitSettled()
			subscriber = subscribe(stay)
		} else {
			subscriber = subscribe(stay)
			leader.Replace()
			r.WaitSettled()
		}
		client := stay.Connect()
		for n := range 10 {
			session := fmt.Sprint("session:", round, ":", n)
			_, err = client.Do(t.Context(), "SET", session, "x", "PX", "1")
			require.NoError(t, err)
			ctx, cancel := context.WithTimeout(t.Context(), release.Patience)
			message, err := subscriber.Receive(ctx)
			cancel()
			require.NoError(t, err, session)
			require.Equal(t, session, message.Array[3].Str)
		}
	}
}
