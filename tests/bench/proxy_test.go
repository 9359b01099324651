//go:build bench

package bench

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/csv"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

const (
	proxyTopic = "proxy"
	proxyHost  = "127.77.4.1"

	directPort  = "7000"
	haproxyPort = "7001"
	oursPort    = "7002"
	nutPort     = "7004"
	// The server's own port for TLS.
	encryptedPort = "7005"

	// Others work on the same machine, and more so in one round than in another:
	// ratios are made within a round, and the median of them counts.
	proxyRounds = 5
)

// nutConfiguration is for nutcracker, which shares connections to the server among clients, as the write endpoint does.
const nutConfiguration = "bench:\n  listen: %s:%s\n  redis: true\n  servers:\n   - %s:%s:1\n"

const haproxyConfiguration = `global
  nbthread 2
  maxconn 4000
defaults
  mode tcp
  timeout connect 5s
  timeout client 1h
  timeout server 1h
frontend f
  bind %s:%s %s
  default_backend b
backend b
  server s %s:%s
`

// TestProxyBesideHAProxy measures the write endpoint beside HAProxy, nutcracker and the
// server itself, in plain text, and with TLS without nutcracker, which has none.
func TestProxyBesideHAProxy(t *testing.T) {
	t.Run("plain", func(t *testing.T) { besideHAProxy(t, "") })
	t.Run("tls", func(t *testing.T) { besideHAProxy(t, certificate(t)) })
}

func besideHAProxy(t *testing.T, certificate string) {
	haproxy, err := exec.LookPath("haproxy")
	require.NoError(t, err, "go -C ci run ./deps bench installs it")
	what, direct := "", directPort
	var server, ssl, client []string
	if certificate != "" {
		what, direct = "TLS, ", encryptedPort
		server = []string{"--tls-port", direct, "--tls-cert-file", certificate, "--tls-key-file", certificate, "--tls-auth-clients", "no"}
		ssl = []string{"ssl", "crt", certificate}
		client = []string{"--tls", "--insecure"}
	}
	proxyServer(t, server...)
	configuration := filepath.Join(t.TempDir(), "haproxy.cfg")
	text := fmt.Sprintf(haproxyConfiguration, proxyHost, haproxyPort, strings.Join(ssl, " "), proxyHost, directPort)
	require.NoError(t, os.WriteFile(configuration, []byte(text), 0o600))
	background(t, haproxy, "-f", configuration, "-db")
	ours(t, "-certificate", certificate)
	ports := []string{direct, haproxyPort, oursPort}
	if certificate == "" {
		nutcracker, err := exec.LookPath("nutcracker")
		require.NoError(t, err, "go -C ci run ./deps bench installs it")
		path := filepath.Join(t.TempDir(), "nutcracker.yaml")
		require.NoError(t, os.WriteFile(path, fmt.Appendf(nil, nutConfiguration, proxyHost, nutPort, proxyHost, directPort), 0o600))
		background(t, nutcracker, "-c", path, "-o", filepath.Join(t.TempDir(), "log"))
		ports = append(ports, nutPort)
	}
	for _, port := range ports[1:] {
		listens(t, port)
	}
	// Larger values get fewer keys. Otherwise the server spends most of its time on getting memory from the kernel.
	for _, kind := range []struct {
		what  string
		count int
		args  []string
	}{
		{"pipeline 1", 60_000, []string{"-P", "1"}},
		{"pipeline 16", 400_000, []string{"-P", "16"}},
		{"1 KB", 60_000, []string{"-d", "1024"}},
		{"40 KB", 10_000, []string{"-d", "40960", "-r", "1000"}},
		{"64 KB", 10_000, []string{"-d", "65536", "-r", "1000"}},
		{"1 MB", 1_000, []string{"-d", "1048576", "-r", "100"}},
		{"a new connection for each command", 2_000, []string{"-k", "0"}},
	} {
		t.Run(kind.what, func(t *testing.T) {
			args := slices.Concat(kind.args, client)
			load(t, direct, kind.count, args...) // the first round must not be the one that creates the keys
			measured := map[string][]run{}
			for range proxyRounds {
				for _, port := range ports {
					for test, r := range load(t, port, kind.count, args...) {
						measured[test+port] = append(measured[test+port], r)
					}
				}
			}
			for _, test := range []string{"SET", "GET"} {
				compare(fmt.Sprintf("%s%s, 50 clients, %s", what, test, kind.what),
					measured[test+direct], measured[test+haproxyPort], measured[test+nutPort], measured[test+oursPort])
			}
		})
	}
}

// certificate writes a file with a certificate and its key.
func certificate(t *testing.T) string {
	t.Helper()
	cert, key := certstest.New("benchmark").Pair("endpoint", time.Hour)
	path := filepath.Join(t.TempDir(), "both.pem")
	require.NoError(t, os.WriteFile(path, append(cert, key...), 0o600))
	return path
}

// run is one run of the load generator: commands a second, and milliseconds.
type run struct{ rate, p99 float64 }

func compare(what string, direct, haproxy, nutcracker, ours []run) {
	rate := func(r run) float64 { return r.rate }
	p99 := func(r run) float64 { return r.p99 }
	for _, side := range []struct {
		name string
		runs []run
	}{{"direct", direct}, {"HAProxy", haproxy}, {"nutcracker", nutcracker}, {"ours", ours}} {
		if side.runs == nil {
			continue
		}
		record(
			Figure{Topic: proxyTopic, What: what + ": " + side.name, Value: middle(side.runs, rate), Unit: "1/s", Runs: proxyRounds},
			Figure{Topic: proxyTopic, What: what + ", p99: " + side.name, Value: middle(side.runs, p99), Unit: "ms", Runs: proxyRounds},
		)
	}
	record(
		Figure{Topic: proxyTopic, What: what + ": ours / direct", Value: ratio(ours, direct, rate), Unit: "x", Goal: ">= 0.95", Runs: proxyRounds},
		Figure{Topic: proxyTopic, What: what + ": ours / HAProxy", Value: ratio(ours, haproxy, rate), Unit: "x", Goal: ">= 1", Runs: proxyRounds},
		Figure{Topic: proxyTopic, What: what + ", p99: ours / HAProxy", Value: ratio(ours, haproxy, p99), Unit: "x", Goal: "<= 1", Runs: proxyRounds},
	)
	if nutcracker != nil {
		record(Figure{Topic: proxyTopic, What: what + ": nutcracker / direct", Value: ratio(nutcracker, direct, rate), Unit: "x", Runs: proxyRounds})
	}
}

func middle(runs []run, of func(run) float64) float64 {
	values := make([]float64, 0, len(runs))
	for _, r := range runs {
		values = append(values, of(r))
	}
	slices.Sort(values)
	return values[len(values)/2]
}

// ratio is the median of the rounds' ratios.
func ratio(a, b []run, of func(run) float64) float64 {
	ratios := make([]run, 0, len(a))
	for i := range a {
		ratios = append(ratios, run{rate: of(a[i]) / of(b[i])})
	}
	return middle(ratios, func(r run) float64 { return r.rate })
}

func load(t *testing.T, port string, count int, args ...string) map[string]run {
	t.Helper()
	runs := generate(t, append([]string{"-h", proxyHost, "-p", port, "-c", "50", "-n", strconv.Itoa(count), "-t", "set,get"}, args...)...)
	require.Len(t, runs, 2)
	return runs
}

// generate runs the load generator, and returns its figures for each command.
func generate(t *testing.T, args ...string) map[string]run {
	t.Helper()
	generator := filepath.Join(filepath.Dir(release.DefaultEngine(t).Server()), "benchmark")
	var said bytes.Buffer
	command := exec.Command(generator, append([]string{"-d", "16", "-r", "100000", "--csv"}, args...)...)
	command.Stderr = &said
	output, err := command.Output()
	require.NoError(t, err, "%s", &said)
	_, table, _ := bytes.Cut(output, []byte(`"test"`)) // in cluster mode it lists the servers first
	rows, err := csv.NewReader(bytes.NewReader(table)).ReadAll()
	require.NoError(t, err)
	runs := map[string]run{}
	for _, row := range rows[1:] {
		rate, err := strconv.ParseFloat(row[1], 64)
		require.NoError(t, err)
		p99, err := strconv.ParseFloat(row[6], 64)
		require.NoError(t, err)
		runs[row[0]] = run{rate, p99}
	}
	return runs
}

// TestProxyIdle measures what connections cost that do nothing.
func TestProxyIdle(t *testing.T) {
	t.Run("plain", func(t *testing.T) {
		idle(t, "", func(address string) (net.Conn, error) { return net.Dial("tcp", address) })
	})
	t.Run("tls", func(t *testing.T) {
		idle(t, "TLS, ", func(address string) (net.Conn, error) {
			return tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true})
		}, "-certificate", certificate(t))
	})
}

func idle(t *testing.T, what string, dial func(address string) (net.Conn, error), args ...string) {
	const connections = 10_000
	proxyServer(t)
	pid := ours(t, args...)
	before := resident(t, pid, "VmRSS")
	address := net.JoinHostPort(proxyHost, oursPort)
	for range connections {
		conn, err := dial(address)
		require.NoError(t, err)
		defer conn.Close()
		_, err = conn.Write(resp.Append(nil, "PING"))
		require.NoError(t, err)
		answer := make([]byte, 7)
		_, err = conn.Read(answer)
		require.NoError(t, err)
	}
	after := resident(t, pid, "VmRSS")
	used := processorTime(t, pid)
	const rest = 5 * time.Second
	time.Sleep(rest)
	share := 100 * (processorTime(t, pid) - used).Seconds() / rest.Seconds()
	record(
		Figure{Topic: proxyTopic, What: what + "resident, no client", Value: before, Unit: "MiB", Runs: 1},
		Figure{Topic: proxyTopic, What: what + "memory of an idle connection, of 10,000", Value: (after - before) * (1 << 20) / connections, Unit: "bytes", Runs: 1},
		Figure{Topic: proxyTopic, What: what + "processor time with 10,000 idle connections", Value: share, Unit: "% of a core", Goal: "0", Runs: 1},
	)
}

// TestProxyBigValue measures the memory that a value of 256 MB takes on its way.
func TestProxyBigValue(t *testing.T) {
	const size = 256_000_000
	proxyServer(t)
	pid := ours(t)
	before := resident(t, pid, "VmRSS")
	conn, err := resp.Dial(context.Background(), resp.Options{Addr: net.JoinHostPort(proxyHost, oursPort), Timeout: time.Minute})
	require.NoError(t, err)
	defer conn.Close()
	begin := time.Now()
	_, err = conn.Do(context.Background(), "SET", "big", strings.Repeat("x", size))
	require.NoError(t, err)
	took := time.Since(begin)
	record(
		Figure{Topic: proxyTopic, What: "a value of 256 MB: memory for it", Value: resident(t, pid, "VmRSS") - before, Unit: "MiB", Runs: 1},
		Figure{Topic: proxyTopic, What: "a value of 256 MB: rate", Value: size / 1e6 / took.Seconds(), Unit: "MB/s", Runs: 1},
	)
}

// TestProxyDurability measures what it costs to wait for a replica.
func TestProxyDurability(t *testing.T) {
	proxyServer(t)
	proxyReplicas(t, "127.77.4.2")
	ours(t)
	const replicatedPort = "7003"
	background(t, binary(t), "-listen", net.JoinHostPort(proxyHost, replicatedPort),
		"-target", net.JoinHostPort(proxyHost, directPort), "-replicas", "1")
	reach(t, replicatedPort)
	for _, clients := range []int{1, 50, 500} {
		async, replicated := only(t, "set", oursPort, clients), only(t, "set", replicatedPort, clients)
		what := fmt.Sprintf("SET, %d clients", clients)
		record(
			Figure{Topic: proxyTopic, What: what + ": async", Value: async.rate, Unit: "1/s", Runs: 1},
			Figure{Topic: proxyTopic, What: what + ": replicated", Value: replicated.rate, Unit: "1/s", Runs: 1},
			Figure{Topic: proxyTopic, What: what + ": replicated / async", Value: replicated.rate / async.rate, Unit: "x", Runs: 1},
			Figure{Topic: proxyTopic, What: what + ", p99: replicated", Value: replicated.p99, Unit: "ms", Runs: 1},
		)
	}
}

// TestProxyReplicaReads measures reads through two write endpoints: all from the master, and each from a
// replica. The master is written to meanwhile.
func TestProxyReplicaReads(t *testing.T) {
	proxyServer(t)
	ports := map[string][]string{"master": {"7010", "7011"}, "replicas": {"7012", "7013"}}
	hosts := []string{"127.77.4.2", "127.77.4.3"}
	proxyReplicas(t, hosts...)
	proxy := binary(t)
	for i, host := range hosts {
		target := []string{"-target", net.JoinHostPort(proxyHost, directPort)}
		background(t, proxy, append(target, "-listen", net.JoinHostPort(proxyHost, ports["master"][i]))...)
		background(t, proxy, append(target, "-listen", net.JoinHostPort(proxyHost, ports["replicas"][i]), "-replica", net.JoinHostPort(host, directPort))...)
	}
	measured := map[string][]run{}
	for range proxyRounds {
		for from, ports := range ports {
			var reads [2]run
			var writes run
			var done sync.WaitGroup
			done.Go(func() { writes = only(t, "set", directPort, 10) })
			for i, port := range ports {
				reach(t, port)
				done.Go(func() { reads[i] = only(t, "get", port, 50) })
			}
			done.Wait()
			measured[from] = append(measured[from], run{reads[0].rate + reads[1].rate, max(reads[0].p99, reads[1].p99)})
			measured["writes beside "+from] = append(measured["writes beside "+from], writes)
		}
	}
	rate := func(r run) float64 { return r.rate }
	p99 := func(r run) float64 { return r.p99 }
	record(
		Figure{Topic: proxyTopic, What: "GET at two endpoints: from the master", Value: middle(measured["master"], rate), Unit: "1/s", Runs: proxyRounds},
		Figure{Topic: proxyTopic, What: "GET at two endpoints: from two replicas", Value: middle(measured["replicas"], rate), Unit: "1/s", Runs: proxyRounds},
		Figure{Topic: proxyTopic, What: "GET at two endpoints: replicas / master", Value: ratio(measured["replicas"], measured["master"], rate), Unit: "x", Goal: ">= 1", Runs: proxyRounds},
		Figure{Topic: proxyTopic, What: "GET at two endpoints, p99: replicas / master", Value: ratio(measured["replicas"], measured["master"], p99), Unit: "x", Goal: "<= 1", Runs: proxyRounds},
		Figure{Topic: proxyTopic, What: "SET at the master meanwhile: replicas / master", Value: ratio(measured["writes beside replicas"], measured["writes beside master"], rate), Unit: "x", Goal: ">= 1", Runs: proxyRounds},
	)
}

// proxyReplicas starts replicas of proxyServer, and waits until they are in sync.
func proxyReplicas(t *testing.T, hosts ...string) {
	t.Helper()
	for _, host := range hosts {
		background(t, release.DefaultEngine(t).Server(), "--port", directPort, "--bind", host, "--save", "", "--dir", t.TempDir(),
			"--replicaof", proxyHost, directPort, "--repl-diskless-sync-delay", "0")
	}
	release.Eventually(t, release.Patience, "the replicas are in sync", func() error {
		conn, err := resp.Dial(context.Background(), resp.Options{Addr: net.JoinHostPort(proxyHost, directPort)})
		if err != nil {
			return err
		}
		defer conn.Close()
		reply, err := conn.Do(context.Background(), "INFO", "replication")
		if err == nil && strings.Count(reply.Str, "state=online") != len(hosts) {
			err = fmt.Errorf("not online")
		}
		return err
	})
}

// only measures one command.
func only(t *testing.T, command, port string, clients int) run {
	t.Helper()
	count := min(4000*clients, 60_000)
	runs := generate(t, "-h", proxyHost, "-p", port, "-c", strconv.Itoa(clients), "-n", strconv.Itoa(count), "-t", command)
	return runs[strings.ToUpper(command)]
}

func proxyServer(t *testing.T, args ...string) {
	t.Helper()
	background(t, release.DefaultEngine(t).Server(), append([]string{"--port", directPort, "--bind", proxyHost, "--save", "", "--dir", t.TempDir()}, args...)...)
	reach(t, directPort)
}

func binary(t *testing.T) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "proxy")
	require.NoError(t, release.Build(path, "github.com/helm-valkey/helm-valkey/tests/bench/proxy"))
	return path
}

// ours starts the write endpoint and returns its process id.
func ours(t *testing.T, args ...string) int {
	t.Helper()
	pid := background(t, binary(t), append([]string{"-listen", net.JoinHostPort(proxyHost, oursPort), "-target", net.JoinHostPort(proxyHost, directPort)}, args...)...)
	listens(t, oursPort)
	return pid
}

// background runs a command until the test ends.
func background(t *testing.T, name string, args ...string) int {
	t.Helper()
	command := exec.Command(name, args...)
	require.NoError(t, command.Start())
	t.Cleanup(func() {
		_ = command.Process.Kill()
		_ = command.Wait()
	})
	return command.Process.Pid
}

func listens(t *testing.T, port string) {
	t.Helper()
	release.Eventually(t, release.Patience, "connect to port "+port, func() error {
		conn, err := net.Dial("tcp", net.JoinHostPort(proxyHost, port))
		if err == nil {
			conn.Close()
		}
		return err
	})
}

func reach(t *testing.T, port string) {
	t.Helper()
	release.Eventually(t, release.Patience, "answer at port "+port, func() error {
		conn, err := resp.Dial(context.Background(), resp.Options{Addr: net.JoinHostPort(proxyHost, port)})
		if err != nil {
			return err
		}
		defer conn.Close()
		_, err = conn.Do(context.Background(), "PING")
		return err
	})
}

// processorTime is what a process has used.
func processorTime(t *testing.T, pid int) time.Duration {
	t.Helper()
	content, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	require.NoError(t, err)
	fields := strings.Fields(string(content[bytes.LastIndexByte(content, ')')+1:]))
	const ticksPerSecond = 100
	var ticks int
	for _, field := range fields[11:13] {
		n, err := strconv.Atoi(field)
		require.NoError(t, err)
		ticks += n
	}
	return time.Duration(ticks) * time.Second / ticksPerSecond
}
