package simulation

import (
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// conformance is what happens to the servers a, b and c. Each step names a server and an action: see servers.
var conformance = map[persistence][]string{
	nothing: {
		"a start", "b start", "c start", "a write", "b follow a",
		"a promote", "a write", "b follow a", "a write", "c follow a", "a write",
		// a fence, and a minimum of replicas
		"a require 1000", "a write", "a require 2", "a write", "c detach", "a write", "a require 0", "a write",
		"c follow a", "a disconnect c", "a write",
		// a handover
		"a detach", "b promote", "a follow b", "c detach", "c follow b", "b write",
		// a failover, and an old master with a write of its own
		"a detach", "c detach", "b write", "c promote", "a follow c", "c write", "b detach", "b follow c",
		// a master comes back empty
		"c kill", "c start", "a detach", "a promote", "b detach", "b follow a", "c follow a", "a write",
	},
	snapshots: {
		"a start", "b start", "a promote", "b follow a", "a write",
		"b stop", "a write", "b start", "b follow a",
		// an old snapshot
		"b save", "a write", "b kill", "b start", "b follow a",
		"a save", "a write", "a kill", "a start", "b detach", "b promote", "a follow b",
		// the master stops, and is elected again
		"b write", "b stop", "a detach", "b start", "b promote", "a follow b", "b write",
	},
	appendOnly: {
		"a start", "b start", "a promote", "b follow a", "a write",
		"a kill", "b detach", "a start", "a promote", "a write", "b follow a",
		"b kill", "a write", "b start", "b follow a",
	},
}

// The simulation is only as good as its model of a server. So the model and real servers take the same steps, and have to
// report the same after each.
func TestModelConforms(t *testing.T) {
	for _, engine := range enginetest.Some(t) {
		for persists, steps := range conformance {
			t.Run(engine.Name+"/"+[]string{"nothing", "snapshots", "append-only"}[persists], func(t *testing.T) {
				t.Parallel()
				model := observer{servers: newModels(persists), histories: map[string]int{}}
				actual := observer{servers: &processes{t: t, engine: engine, persists: persists}, histories: map[string]int{}}
				for i, step := range steps {
					require.Equal(t, actual.take(step), model.take(step), "the result of step %d, %s", i, step)
					want := model.describe(true)
					for began := time.Now(); actual.describe(false) != want && time.Since(began) < patience; {
						time.Sleep(10 * time.Millisecond)
					}
					require.Equal(t, actual.describe(true), want, "after step %d, %s: expected are the real servers", i, step)
				}
			})
		}
	}
}

const patience = time.Minute

// servers are three servers, by their numbers.
type servers interface {
	start(n int)
	end(n int, clean bool)
	save(n int)
	address(n int) string
	do(n int, args ...string) string
	// write returns how many replicas confirm a write, or -1 if it is refused.
	write(n int) int
	// status returns nil for a server that does not run.
	status(n int) (i info.Info, writes int)
}

// observer gives servers their steps, and describes them without the names that they made up.
type observer struct {
	servers
	histories map[string]int // replication ids, numbered in the order in which they appeared
}

func (o observer) take(step string) (result int) {
	words := strings.Fields(step)
	n, other := int(words[0][0]-'a'), int(words[len(words)-1][0]-'a')
	replicaOf := func(address string) {
		host, port, _ := net.SplitHostPort(address)
		o.do(n, "REPLICAOF", host, port)
	}
	switch words[1] {
	case "start":
		o.start(n)
	case "stop", "kill":
		o.end(n, words[1] == "stop")
	case "save":
		o.save(n)
	case "write":
		return o.write(n)
	case "promote":
		o.do(n, "REPLICAOF", "NO", "ONE")
	case "detach":
		replicaOf(conf.Detached)
	case "follow":
		replicaOf(o.address(other))
	case "require":
		o.do(n, "CONFIG", "SET", "min-replicas-to-write", words[2])
	case "disconnect":
		host, _, _ := net.SplitHostPort(o.address(other))
		_, client, _ := strings.Cut(o.do(n, "CLIENT", "LIST", "TYPE", "replica"), "addr="+host+":")
		o.do(n, "CLIENT", "KILL", "ADDR", host+":"+strings.Fields(client)[0])
	default:
		panic("unknown step " + step)
	}
	return 0
}

// describe returns what the entrypoint reads from the servers. Replication ids keep their numbers only if remember is set.
func (o observer) describe(remember bool) (lines string) {
	histories := o.histories
	if !remember {
		histories = maps.Clone(histories)
	}
	number := func(id string) int {
		if strings.Trim(id, "0") != "" && histories[id] == 0 {
			histories[id] = len(histories) + 1
		}
		return histories[id]
	}
	for n := range 3 {
		i, writes := o.status(n)
		if i == nil {
			continue
		}
		role := i["role"]
		for source := range 3 {
			if o.address(source) == net.JoinHostPort(i["master_host"], i["master_port"]) {
				role += fmt.Sprintf(" of %c, link %s", 'a'+source, i["master_link_status"])
			}
		}
		lines += fmt.Sprintf("%c: %s, %d writes, history %d after %d, backlog %s, %s replicas, served %d full and %d partial syncs\n", 'a'+n, role, writes,
			number(i["master_replid"]), number(i["master_replid2"]), i["repl_backlog_active"], i["connected_slaves"], i.Int("sync_full"), i.Int("sync_partial_ok"))
	}
	return lines
}

// models are the servers of pods whose PID 1 does nothing.
type models struct{ *world }

func newModels(persists persistence) models {
	w := newWorld(1, &plan{draw: func(w *world) scenario {
		w.schedule = schedule{data: 4, persists: persists, syncTime: 50 * millisecond, giveUp: second}
		return &wild{}
	}}, false)
	w.queue = nil
	for _, p := range w.pods {
		p.stopTasks()
	}
	return models{w}
}

// settle lets so much time pass that each replica has tried to connect again.
func (m models) settle() {
	for end := m.now + 1200*millisecond; len(m.queue) > 0 && m.now < end; {
		e := m.pop()
		if m.now = e.at; e.kind < evAgent {
			m.pods[e.pod].toServer(e)
		}
	}
}

func (m models) start(n int) {
	m.pods[n].launch()
	m.settle()
}

func (m models) end(n int, clean bool) {
	m.pods[n].server.kill(clean)
	m.settle()
}

func (m models) save(n int) { m.pods[n].server.snapshot() }

func (m models) address(n int) string { return m.pods[n].address() }

func (m models) do(n int, args ...string) string {
	reply, _ := m.pods[n].server.command(args)
	m.settle()
	return reply.Str
}

func (m models) write(n int) int {
	s := &m.pods[n].server
	before := s.data
	if s.execute(&write{server: s.pod}); s.data == before {
		return -1
	}
	offset := s.offset
	m.settle()
	return s.reached(offset)
}

func (m models) status(n int) (info.Info, int) {
	s := &m.pods[n].server
	if !s.runs {
		return nil, 0
	}
	i := info.Parse(s.info())
	i["sync_full"], i["sync_partial_ok"] = strconv.Itoa(s.fullSyncs), strconv.Itoa(s.partialSyncs)
	return i, int(m.history.nodes[s.data].depth)
}

// processes are real servers.
type processes struct {
	t        *testing.T
	engine   enginetest.Engine
	persists persistence
	cluster  bool
	all      [4]struct {
		ip, dir string
		command *exec.Cmd
		conn    *resp.Conn
	}
}

func (p *processes) address(n int) string {
	s := &p.all[n]
	if s.ip == "" {
		s.ip, s.dir = enginetest.Address(p.t, "6379", "16379"), p.t.TempDir()
	}
	return s.ip + ":6379"
}

func (p *processes) start(n int) {
	s, address := &p.all[n], p.address(n)
	role := "replicaof " + strings.Replace(conf.Detached, ":", " ", 1)
	if p.cluster {
		role = clusterMode + "cluster-announce-ip " + s.ip
	}
	command := exec.Command(p.engine.Server(), "-")
	command.Stdin = strings.NewReader(fmt.Sprintf(`bind %[1]s
bind-source-addr %[1]s
protected-mode no
dir %[2]s
save ""
appendonly %[3]s
appendfsync always
repl-diskless-sync-delay 0
repl-diskless-load on-empty-db
%[4]s
`, s.ip, s.dir, map[bool]string{true: "yes", false: "no"}[p.persists == appendOnly], role))
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}
	require.NoError(p.t, command.Start())
	s.command = command
	p.t.Cleanup(func() {
		if command.ProcessState == nil {
			_ = syscall.Kill(-command.Process.Pid, syscall.SIGKILL) // with a child that would still write to the directory
			_ = command.Wait()
		}
	})
	require.EventuallyWithT(p.t, func(t *assert.CollectT) {
		conn, err := resp.Dial(p.t.Context(), resp.Options{Addr: address, Timeout: patience})
		require.NoError(t, err)
		if _, err = conn.Do(p.t.Context(), "DBSIZE"); !assert.NoError(t, err) {
			conn.Close()
		}
		s.conn = conn
	}, patience, 10*time.Millisecond)
}

func (p *processes) end(n int, clean bool) {
	s := &p.all[n]
	if clean {
		_, _ = s.conn.Do(p.t.Context(), "SHUTDOWN", "SAVE") // there is no reply
	} else {
		p.waitForFiles(n)
		require.NoError(p.t, s.command.Process.Kill())
	}
	_ = s.command.Wait()
	s.conn.Close()
	s.conn = nil
	if p.persists == nothing {
		require.NoError(p.t, os.RemoveAll(filepath.Join(s.dir, conf.SnapshotName)))
	}
}

// waitForFiles waits for the child processes that a server starts for a full sync, and after one.
func (p *processes) waitForFiles(n int) {
	require.Eventually(p.t, func() bool {
		i := info.Parse(p.do(n, "INFO", "persistence"))
		return !i.Is("rdb_bgsave_in_progress") && !i.Is("aof_rewrite_in_progress") && !i.Is("aof_rewrite_scheduled")
	}, patience, 10*time.Millisecond)
}

func (p *processes) save(n int) {
	p.waitForFiles(n)
	p.do(n, "SAVE")
}

func (p *processes) do(n int, args ...string) string {
	reply, err := p.all[n].conn.Do(p.t.Context(), args...)
	require.NoError(p.t, err)
	return reply.Str
}

func (p *processes) write(n int) int {
	conn := p.all[n].conn
	if _, err := conn.Do(p.t.Context(), "INCR", "writes"); resp.IsCode(err, "READONLY") || resp.IsCode(err, "NOREPLICAS") {
		return -1
	}
	confirmed, err := conn.Do(p.t.Context(), "WAIT", info.Parse(p.do(n, "INFO", "replication"))["connected_slaves"], "30000")
	require.NoError(p.t, err)
	return int(confirmed.Int)
}

func (p *processes) status(n int) (info.Info, int) {
	conn := p.all[n].conn
	if conn == nil {
		return nil, 0
	}
	reply, _ := conn.Do(p.t.Context(), "GET", "writes") // it is refused during a full sync
	writes, _ := strconv.Atoi(reply.Str)
	return info.Parse(p.do(n, "INFO")), writes
}
