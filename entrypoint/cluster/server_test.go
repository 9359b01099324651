//go:build linux

package cluster_test

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/reshard"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

const (
	port     = 6391
	patience = 60 * time.Second
)

// machine starts real servers, each on an address that was never used before.
type machine struct {
	testing.TB
	engine enginetest.Engine
	began  time.Time
}

// movesAtOnce reports whether a server has a command that moves slots.
func movesAtOnce(engine enginetest.Engine) bool { return engine.Name >= "valkey-9" }

// process is one real server.
type process struct {
	command *exec.Cmd
	conn    *resp.Conn
	dir     string
}

func (p *process) Do(args ...string) (string, error) {
	v, err := p.conn.Do(context.Background(), args...)
	return v.Str, err
}

func (m *machine) start(p *pod, dir string) {
	m.Helper()
	p.ip, p.port = enginetest.Address(m, strconv.Itoa(port), strconv.Itoa(port+10000)), port
	nodes := filepath.Join(dir, "nodes.conf")
	if _, err := os.Stat(nodes); errors.Is(err, fs.ErrNotExist) {
		require.NoError(m, os.WriteFile(nodes, []byte(cluster.FirstNodes(p.name)), 0o600))
	}
	server := exec.Command(m.engine.Server(), "--port", strconv.Itoa(port), "--bind", p.ip, "--dir", dir, "--save", "",
		"--cluster-enabled", "yes", "--cluster-port", strconv.Itoa(port+10000), "--cluster-announce-ip", p.ip,
		"--cluster-node-timeout", "2000", "--cluster-replica-no-failover", "yes", "--cluster-allow-replica-migration", "no",
		"--cluster-require-full-coverage", "no", "--repl-diskless-sync-delay", "0")
	var output bytes.Buffer
	server.Stdout, server.Stderr = &output, &output
	require.NoError(m, server.Start())
	started := &process{command: server, dir: dir}
	m.Cleanup(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
		if m.Failed() {
			m.Logf("%s, last at %s: %s", p.name, p.ip, output.String())
		}
	})
	require.Eventually(m, func() bool {
		var err error
		started.conn, err = resp.Dial(context.Background(), resp.Options{Addr: net.JoinHostPort(p.ip, strconv.Itoa(port)), Timeout: 10 * time.Second})
		if err != nil {
			return false
		}
		_, err = started.Do("DBSIZE")
		return err == nil
	}, patience, 5*time.Millisecond)
	p.process = started
}

// stop ends a pod's server, which saves its data.
func (m *machine) stop(p *pod) {
	server := p.process
	_, _ = server.Do("SHUTDOWN", "SAVE")
	_ = server.command.Wait()
}

func (m *machine) poll(w *world) {
	m.Helper()
	w.now = time.Since(m.began)
	w.elect()
	for _, p := range w.pods {
		require.NoError(m, w.poll(p))
	}
}

// run lets all pods act until the cluster is whole.
func (m *machine) run(w *world) {
	m.Helper()
	before, last := w.now, ""
	for {
		m.poll(w)
		err := w.whole()
		if err == nil {
			m.Logf("whole after %d ms", (w.now - before).Milliseconds())
			return
		}
		if err.Error() != last {
			last = err.Error()
			m.Logf("%6d ms: %s", w.now.Milliseconds(), last)
		}
		if w.now-before > patience {
			require.NoError(m, err)
		}
		for _, p := range w.pods {
			w.act(p)
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// grow adds empty servers for pods that don't have one yet, and makes all expect these shards.
func (m *machine) grow(w *world, shards int) {
	m.Helper()
	for _, name := range names(shards, 2)[len(w.pods):] {
		p := &pod{name: name}
		m.start(p, m.TempDir())
		w.pods = append(w.pods, p)
	}
	w.expect(shards)
}

// remove ends the pods of shards that are to go.
func (m *machine) remove(w *world, shards int) {
	for _, p := range w.pods[2*shards:] {
		m.stop(p)
		delete(w.reports, p.name)
	}
	w.pods = w.pods[:2*shards]
	w.expect(shards)
}

// balance lets all masters give away slots until the expected shards have the same. Moves are
// interrupted at first.
func (m *machine) balance(w *world) {
	m.Helper()
	start := time.Now()
	for limit := 20 * time.Millisecond; !w.balanced(); limit = min(2*limit, patience) {
		for _, p := range w.pods {
			m.poll(w)
			w.act(p)
			if move, _ := cluster.NextMove(p.name, p.expected, w.nodes(), p.view); move.To.ID != "" {
				err := m.move(p, move, limit)
				m.Logf("%s gives %d slots to %s within %v: %v", p.name, move.Slots.Len(), move.To.Pod, limit, err)
			}
		}
		require.Less(m, time.Since(start), patience)
		m.poll(w)
	}
	m.run(w)
}

func (m *machine) move(p *pod, move cluster.Move, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	dial := func(_ context.Context, n cluster.Node) (*resp.Conn, error) {
		return resp.Dial(context.Background(), resp.Options{Addr: net.JoinHostPort(n.IP, strconv.Itoa(n.Port)), Timeout: patience})
	}
	open := func(ctx context.Context) (*resp.Conn, error) { return dial(ctx, cluster.Node{IP: p.ip, Port: p.port}) }
	source := reshard.Source{Open: open, Dial: dial, Atomic: movesAtOnce(m.engine), AtOnce: 1000}
	return source.Move(ctx, move)
}

const keys = 3000

// write writes all keys, and check reads them from their present owners.
func (m *machine) write(w *world) {
	m.Helper()
	for i := range keys {
		key := "key" + strconv.Itoa(i)
		m.do(w, key, "SET", key, strconv.Itoa(i))
	}
	for _, p := range w.pods {
		if !p.view.Self().Replica {
			m.send(p, "FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('f', function() return 1 end)")
		}
	}
}

// do runs a command for a key. A server that has just started refuses commands for some seconds.
func (m *machine) do(w *world, key string, command ...string) string {
	m.Helper()
	var answer string
	require.Eventually(m, func() bool {
		var err error
		answer, err = w.owner(slot.Of([]byte(key))).Do(command...)
		return err == nil
	}, patience, 10*time.Millisecond)
	return answer
}

func (m *machine) check(w *world) {
	m.Helper()
	for i := range keys {
		key := "key" + strconv.Itoa(i)
		require.Equal(m, strconv.Itoa(i), m.do(w, key, "GET", key))
	}
	total := 0
	for _, p := range w.pods {
		if !p.view.Self().Replica {
			total += p.keys()
			m.send(p, "FCALL", "f", "0")
		}
	}
	require.Equal(m, keys, total)
}

func (m *machine) release(shards int) *world {
	m.Helper()
	m.began = time.Now()
	w := newWorld(m.Logf)
	m.grow(w, shards)
	return w
}

func TestServersFormOneCluster(t *testing.T) {
	for _, engine := range enginetest.Some(t) {
		t.Run(engine.Name, func(t *testing.T) {
			t.Parallel() // servers wait most of the time
			m := &machine{TB: t, engine: engine}
			w := m.release(3)
			m.run(w)
			m.write(w)

			t.Log("all restart with other addresses")
			for _, p := range w.pods {
				m.stop(p)
			}
			for _, p := range w.pods {
				m.start(p, p.process.dir)
			}
			m.run(w)
			m.check(w)

			t.Log("one shard loses all data")
			for _, p := range w.pods[2:4] {
				m.stop(p)
				m.start(p, t.TempDir())
			}
			delete(w.elected, cluster.Shard(w.pods[2].name))
			m.run(w)

			t.Log("a master takes over without the shard's slots")
			m.send(w.pods[1], "CLUSTER", "RESET", "SOFT")
			w.elected[cluster.Shard(w.pods[1].name)] = w.pods[1].name
			m.run(w)
		})
	}
}

func TestShardsAreAddedAndRemoved(t *testing.T) {
	m := &machine{TB: t, engine: enginetest.DefaultEngine(t)}
	w := m.release(3)
	m.run(w)
	m.write(w)

	m.grow(w, 4)
	m.run(w)
	m.balance(w)
	m.check(w)

	w.expect(2)
	m.balance(w)
	m.remove(w, 2)
	m.run(w)
	m.check(w)
}

// oneByOne runs a test with each engine that moves slots one by one.
func oneByOne(t *testing.T, test func(*machine)) {
	for _, engine := range enginetest.Some(t) {
		if !movesAtOnce(engine) {
			t.Run(engine.Name, func(t *testing.T) {
				t.Parallel()
				test(&machine{TB: t, engine: engine})
			})
		}
	}
}

// A master is replaced while it moves a slot: the new master moves the remaining keys.
func TestHalfMovedSlotIsFinished(t *testing.T) {
	oneByOne(t, func(m *machine) {
		w := m.release(2)
		source, target := w.pods[0], w.pods[2]
		m.send(source, "CLUSTER", "ADDSLOTSRANGE", "0", "8291")
		m.send(target, "CLUSTER", "ADDSLOTSRANGE", "8292", "16383")
		m.run(w)
		m.write(w)

		half := strconv.Itoa(slot.Of([]byte("key2")))
		m.send(target, "CLUSTER", "SETSLOT", half, "IMPORTING", source.view.Self().ID)
		m.send(source, "CLUSTER", "SETSLOT", half, "MIGRATING", target.view.Self().ID)
		m.send(source, "MIGRATE", target.ip, strconv.Itoa(port), "key2", "0", "5000")
		m.send(source, "WAIT", "1", "5000")

		w.elected[cluster.Shard(source.name)] = w.pods[1].name
		m.balance(w)
		m.check(w)
	})
}

// Messages that are under way still name the old owner of a slot. The new one has to win over them, although it may not
// have heard yet that the old one has just become master.
func TestNewOwnerHasTheLaterEpoch(t *testing.T) {
	oneByOne(t, func(m *machine) {
		w := m.release(3)
		m.run(w)
		source, target := w.pods[0], w.pods[2]
		for source.epoch(m) <= target.epoch(m) {
			m.send(source, "CLUSTER", "BUMPEPOCH")
			m.send(w.pods[4], "CLUSTER", "BUMPEPOCH") // each bump needs another server that is ahead
			time.Sleep(time.Millisecond)
		}
		nodes := w.nodes()
		to := nodes[slices.IndexFunc(nodes, func(n cluster.Node) bool { return n.Pod == target.name })]
		move := cluster.Move{To: to, Slots: source.view.Self().Slots.Part(0, 1)}
		require.NoError(m, m.move(source, move, patience))
		require.Greater(m, target.epoch(m), source.epoch(m))
	})
}

func (p *pod) epoch(m *machine) int64 {
	m.Helper()
	answer, err := p.Do("CLUSTER", "INFO")
	require.NoError(m, err)
	return info.Parse(answer).Int("cluster_my_epoch")
}

func (m *machine) send(p *pod, command ...string) {
	m.Helper()
	_, err := p.Do(command...)
	require.NoError(m, err)
}
