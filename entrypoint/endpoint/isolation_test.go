package endpoint_test

import (
	"bufio"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// TestNobodyGetsAnothersBytes has many clients, each with keys and values of its
// own, while targets change at random and connections to them are killed.
func TestNobodyGetsAnothersBytes(t *testing.T) {
	for name, durability := range map[string]endpoint.Durability{
		"async": {},
		// Nobody confirms anything: every reply to a write is replaced.
		"replicated": {Replicas: 1, Timeout: 2 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			mixUp(t, durability)
		})
	}
}

// mixUp disturbs the servers.
func mixUp(t *testing.T, durability endpoint.Durability) {
	servers := []*server{start(t), start(t), start(t)}
	e := serve(t, endpoint.Options{Threads: 2, HoldTimeout: time.Second, Durability: durability})
	require.NoError(t, e.Point(servers[0].target()))
	e.chat(true, func(random *rand.Rand) {
		time.Sleep(time.Duration(random.IntN(30)) * time.Millisecond)
		s := servers[random.IntN(len(servers))]
		switch random.IntN(24) {
		case 19:
			s.kill()
			s.run()
		case 20, 21, 22, 23:
			e.Abandon()
			require.NoError(t, e.Point(s.target()))
		case 0, 1, 2, 3, 4:
			e.Hold()
			time.Sleep(time.Duration(random.IntN(10)) * time.Millisecond)
			require.NoError(t, e.Point(s.target()))
		case 5, 6, 7, 8, 9:
			_, _ = s.try("CLIENT", "KILL", "TYPE", "normal")
		case 10, 11, 12, 13, 14:
			_, _ = s.try("REPLICAOF", "127.0.0.1", "1")
			time.Sleep(time.Duration(random.IntN(10)) * time.Millisecond)
			_, _ = s.try("REPLICAOF", "NO", "ONE")
			require.NoError(t, e.Point(s.target()))
		default:
			require.NoError(t, e.Point(s.target()))
		}
	})
}

func TestNobodyGetsAnothersBytesFromShards(t *testing.T) {
	t.Parallel()
	c := shard(t, enginetest.DefaultEngine(t), 3, endpoint.Options{Threads: 2, HoldTimeout: time.Second})
	c.chat(!testing.Short(), func(random *rand.Rand) {
		time.Sleep(time.Duration(random.IntN(30)) * time.Millisecond)
		n := random.IntN(len(c.servers))
		switch random.IntN(6) {
		case 0:
			c.masters[n].Abandon()
		case 1:
			c.masters[n].Hold()
			time.Sleep(time.Duration(random.IntN(10)) * time.Millisecond)
		case 2:
			_, _ = c.servers[n].try("CLIENT", "KILL", "TYPE", "normal")
		case 3: // the servers know better
			owners := c.owners
			for s := range owners {
				if random.IntN(4) == 0 {
					owners[s] = c.masters[n]
				}
			}
			c.Assign(&owners)
		case 4:
			c.Assign(&c.owners)
		}
		require.NoError(t, c.masters[n].Point(c.servers[n].announced()))
	})
}

// chat has many clients talk, who may watch keys, and others misbehave, while something disturbs them again and again.
func (e *instance) chat(watch bool, disturb func(*rand.Rand)) {
	t := e.t
	var stop atomic.Bool
	var done sync.WaitGroup
	var exchanged, broken atomic.Int64
	for n := range 40 {
		done.Go(func() {
			random := rand.New(rand.NewPCG(uint64(n), 1))
			for !stop.Load() {
				if err := talk(e.address, fmt.Sprintf("client-%d:", n), watch, random, &stop, &exchanged); err != nil {
					broken.Add(1)
					if strings.Contains(err.Error(), "foreign") {
						t.Errorf("client %d: %v", n, err)
						stop.Store(true)
					}
				}
			}
		})
	}
	random := rand.New(rand.NewPCG(7, 7))
	// The clients set the pace: after each burst of trouble they get some replies, however busy the
	// machine is. Only an endpoint that stops answering ends the test early.
	const bursts, disturbances, replies = 20, 10, 50
	for burst := 0; burst < bursts && !t.Failed(); burst++ {
		var calm atomic.Bool
		for n := range 10 {
			done.Go(func() { misbehave(e.address, phrases, uint64(10*burst+n), &calm) })
		}
		for range disturbances {
			disturb(random)
		}
		calm.Store(true)
		want := exchanged.Load() + replies
		assert.Eventually(t, func() bool { return exchanged.Load() >= want || stop.Load() }, 2*time.Minute, 2*time.Millisecond, "the endpoint stopped answering")
	}
	stop.Store(true)
	done.Wait()
	t.Logf("%d replies, %d connections ended, %+v", exchanged.Load(), broken.Load(), e.Stats())
}

// talk is one connection of a client whose every key and value bears its tag, with
// commands of all kinds in pipelines of any length.
func talk(address, tag string, watch bool, random *rand.Rand, stop *atomic.Bool, exchanged *atomic.Int64) error {
	conn, err := connect(address)
	if err != nil {
		return err
	}
	defer conn.Close()
	reader := bufio.NewReader(conn)
	for round := 0; !stop.Load(); round++ {
		if err := conn.SetDeadline(time.Now().Add(3 * time.Second)); err != nil {
			return err
		}
		var wire []byte
		var want []string // how the answers may begin
		for range 1 + random.IntN(12) {
			command, answers := sentence(tag, round, random)
			wire = resp.Append(wire, command...)
			want = append(want, answers)
		}
		if random.IntN(3) == 0 {
			commands, answers := transaction(tag, round, watch, random)
			wire, want = append(wire, commands...), append(want, answers...)
		}
		if _, err := conn.Write(wire); err != nil {
			return err
		}
		if random.IntN(50) == 0 {
			return nil // leaves with commands under way
		}
		for _, answers := range want {
			reply, err := resp.Read(reader)
			if err != nil {
				return err
			}
			if !expected(text(reply), answers) {
				return fmt.Errorf("foreign: %.60q instead of %.60q", text(reply), answers)
			}
			exchanged.Add(1)
		}
	}
	return nil
}

// transaction makes up one, which may be watched.
func transaction(tag string, round int, watch bool, random *rand.Rand) (commands []byte, answers []string) {
	key, value, result := tag+"1", fmt.Sprint(tag, round), "OK "+tag
	if watch && random.IntN(3) == 0 {
		commands, answers, result = resp.Append(nil, "WATCH", key), []string{"OK"}, result+",(null)"
	}
	for _, command := range [][]string{{"MULTI"}, {"SET", key, value}, {"EVAL", "return redis.call('GET', KEYS[1])", "1", key}, {"EXEC"}} {
		commands = resp.Append(commands, command...)
	}
	return commands, append(answers, "OK", "QUEUED", "QUEUED", result)
}

// sentence makes up a command and says how its answer may begin.
func sentence(tag string, round int, random *rand.Rand) (command []string, answers string) {
	value := fmt.Sprint(tag, round, ":", random.IntN(1_000_000), ":")
	switch random.IntN(30) {
	case 0:
		value += strings.Repeat("x", 100_000)
	case 1, 2:
		value += strings.Repeat("y", 3000)
	case 3:
		return []string{"SELECT", "0"}, "OK"
	case 4:
		return []string{"CLIENT", "SETNAME", strings.TrimRight(tag, ":")}, "OK"
	}
	key := fmt.Sprint(tag, random.IntN(4))
	switch random.IntN(5) {
	case 0:
		answers = tag + ",(null)"
		if len(value) > 32<<10 {
			answers += ",TRYAGAIN" // too long to be kept and sent again
		}
		return []string{"SET", key, value, "GET"}, answers
	case 1:
		return []string{"GET", key}, tag + ",(null)"
	case 2:
		return []string{"MGET", key, tag + "2"}, tag + ",(null)"
	case 3:
		return []string{"MSET", key, value, tag + "2", value}, "OK,TRYAGAIN"
	default:
		return []string{"ECHO", value}, value
	}
}

func expected(got, answers string) bool {
	for answer := range strings.SplitSeq(answers+",MASTERDOWN,NOREPLICAS,TRYAGAIN the key is moving", ",") {
		if strings.HasPrefix(got, answer) {
			return true
		}
	}
	return false
}
