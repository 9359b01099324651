//go:build linux

package agent

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// The test's own binary is the server of its pods, too: one that replicates numbers.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == "--version" {
		fmt.Println("Valkey server v=9.1.2 sha=0")
		return
	}
	if len(os.Args) == 2 && filepath.Base(os.Args[1]) == "server.conf" {
		if err := serveFake(os.Args[1]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

// fake behaves as a server does towards its entrypoint and its replicas.
type fake struct {
	announce, port string

	mu       sync.Mutex
	source   string // host:port; "" for a master
	link     bool
	replid   string
	previous string
	second   int64
	offset   int64
	keys     int64
	least    int
	failover string
	saves    int
	disk     string    // aof_last_write_status; one that is not "ok" shows that there is such a file
	killed   time.Time // when a replica last was
	replicas map[string]time.Time
	scripts  chan struct{} // each keeps the server busy for 3 s
}

func serveFake(path string) error {
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	conf := map[string]string{}
	for line := range strings.Lines(string(content)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), " ")
		conf[name] = strings.Trim(value, `"`)
	}
	f := &fake{announce: conf["replica-announce-ip"], port: conf["port"], replid: id(), second: -1, failover: "no-failover", disk: "ok", replicas: map[string]time.Time{}, scripts: make(chan struct{}, 1)}
	if source := strings.Fields(conf["replicaof"]); len(source) == 2 {
		f.source = net.JoinHostPort(source[0], source[1])
	}
	local, err := net.Listen("unix", conf["unixsocket"])
	if err != nil {
		return err
	}
	public, err := net.Listen("tcp", net.JoinHostPort(f.announce, f.port))
	if err != nil {
		return err
	}
	go f.accept(public)
	go f.replicate()
	go f.accept(local)
	for range f.scripts {
		f.mu.Lock()
		for end := time.Now().Add(3 * time.Second); time.Now().Before(end); {
		}
		f.mu.Unlock()
	}
	return nil
}

// The first thread is the one whose CPU time counts.
func init() { runtime.LockOSThread() }

func id() string { return fmt.Sprintf("%016x", rand.Uint64()) }

func (f *fake) accept(l net.Listener) {
	for {
		conn, err := l.Accept()
		if err != nil {
			return
		}
		go func() {
			defer conn.Close()
			for reader := bufio.NewReader(conn); ; {
				value, err := resp.Read(reader)
				if err != nil {
					return
				}
				var words []string
				for _, word := range value.Array {
					words = append(words, word.Str)
				}
				if answer := f.do(words); answer != "" {
					if _, err := conn.Write([]byte(answer)); err != nil {
						return
					}
				}
			}
		}()
	}
}

func bulk(text string) string { return fmt.Sprintf("$%d\r\n%s\r\n", len(text), text) }

func (f *fake) do(words []string) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch strings.Join(words[:min(len(words), 2)], " ") {
	case "INFO", "INFO replication", "INFO default":
		return bulk(f.info())
	case "REPLICAOF NO":
		if f.source != "" {
			f.promote()
		}
	case "CONFIG SET":
		if words[2] == "min-replicas-to-write" || words[2] == "min-slaves-to-write" {
			f.least, _ = strconv.Atoi(words[3])
		}
	case "CONFIG GET":
		return "*2\r\n" + bulk(words[2]) + bulk(strconv.Itoa(f.least))
	case "BGSAVE":
		f.saves++
	case "REPLCONF GETACK":
		return ""
	case "CLIENT LIST":
		var lines string
		for replica := range f.replicas {
			lines += "id=1 addr=" + replica + ":1 laddr=x\n"
		}
		return bulk(lines)
	case "CLIENT KILL":
		host, _, _ := net.SplitHostPort(words[3])
		delete(f.replicas, host)
		f.killed = time.Now()
	case "SHUTDOWN NOSAVE", "SHUTDOWN SAVE":
		os.Exit(0)
	default:
		return f.more(words)
	}
	return "+OK\r\n"
}

func (f *fake) more(words []string) string {
	switch words[0] {
	case "REPLICAOF":
		f.source, f.link = net.JoinHostPort(words[1], words[2]), false
	case "SET":
		if f.source != "" {
			return "-READONLY You can't write against a read only replica.\r\n"
		}
		if f.least >= 1000 {
			return "-NOREPLICAS Not enough good replicas to write.\r\n"
		}
		f.keys++
		f.offset += 10
	case "DBSIZE":
		return fmt.Sprintf(":%d\r\n", f.keys)
	case "FOLLOW":
		// A replica's own word: its address, and where it is.
		if f.source != "" && !f.link {
			return "-NOMASTERLINK Can't SYNC while not connected with my master\r\n"
		}
		if f.replicas[words[1]].IsZero() && time.Since(f.killed) < time.Second {
			return "-ERR it would try again only after a second\r\n"
		}
		f.replicas[words[1]] = time.Now()
		return bulk(fmt.Sprintf("%s %d %d", f.replid, f.offset, f.keys))
	case "DISK":
		f.disk = words[1]
	case "SPIN":
		f.scripts <- struct{}{}
	}
	return "+OK\r\n"
}

func (f *fake) promote() {
	f.previous, f.second = f.replid, f.offset+1
	f.replid, f.source, f.link = id(), "", false
}

func (f *fake) info() string {
	role, extra := "master", ""
	if f.source != "" {
		host, port, _ := net.SplitHostPort(f.source)
		role, extra = "slave", "master_host:"+host+"\r\nmaster_port:"+port+"\r\nmaster_link_status:"+map[bool]string{true: "up", false: "down"}[f.link]+"\r\n"
	}
	n := 0
	for replica, seen := range f.replicas {
		if time.Since(seen) < 200*time.Millisecond && (f.source == "" || f.link) {
			extra += fmt.Sprintf("slave%d:ip=%s,port=%s,state=online,offset=%d,lag=0\r\n", n, replica, f.port, f.offset)
			n++
		}
	}
	if f.least > 0 {
		extra += "min_slaves_good_slaves:0\r\n"
	}
	return fmt.Sprintf("redis_version:7.2.4\r\nvalkey_version:9.1.2\r\nrun_id:%d\r\nslave_repl_offset:%d\r\nrole:%s\r\n%sconnected_slaves:%d\r\nmaster_failover_state:%s\r\nmaster_replid:%s\r\nmaster_replid2:%s\r\nmaster_repl_offset:%d\r\nsecond_repl_offset:%d\r\nrepl_backlog_active:1\r\ndb0:keys=%d\r\nrdb_saves:%d\r\nrdb_last_bgsave_status:ok\r\naof_enabled:%d\r\naof_last_write_status:%s\r\n",
		os.Getpid(), f.offset, role, extra, n, f.failover, f.replid, f.previous, f.offset, f.second, f.keys, f.saves, len(f.disk)-2, f.disk)
}

// replicate copies the master again and again.
func (f *fake) replicate() {
	for ; ; time.Sleep(10 * time.Millisecond) {
		f.mu.Lock()
		source := f.source
		f.mu.Unlock()
		if source == "" || source == "127.0.0.1:1" {
			continue
		}
		reply, err := tell(source, "FOLLOW", f.announce)
		f.mu.Lock()
		var replid string
		var offset, keys int64
		if err == nil {
			_, err = fmt.Sscan(reply.Str, &replid, &offset, &keys)
		}
		switch {
		case f.source != source, errors.Is(err, os.ErrDeadlineExceeded):
		case err != nil:
			f.link = false
		default:
			if f.replid != replid {
				f.previous, f.second = f.replid, f.offset+1
			}
			f.link, f.replid, f.offset, f.keys = true, replid, offset, keys
		}
		f.mu.Unlock()
	}
}

func tell(address string, words ...string) (resp.Value, error) {
	conn, err := resp.Dial(context.Background(), resp.Options{Addr: address, Timeout: time.Second})
	if err != nil {
		return resp.Value{}, err
	}
	defer conn.Close()
	reply, err := conn.Do(context.Background(), words...)
	if err != nil {
		return reply, errors.Join(errors.New(strconv.Quote(words[0])), err)
	}
	return reply, nil
}
