//go:build e2e

package e2e

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/tests/e2e/cluster"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// mistake is one that people make in a first installation.
type mistake struct {
	name   string
	create string // arguments of kubectl create, before the installation
	values values
	cause  string
}

// The first line of the status names the cause, and its fix can be pasted.
func TestStatusNamesTheCause(t *testing.T) {
	t.Parallel()
	secret := values{"auth": values{"existingSecret": "mine"}}
	huge := values{"memory": "900Gi"}
	mistakes := []mistake{
		{"no Secret", "", secret, "the Secret mine does not exist"},
		{"no key", "secret generic mine --from-literal=password=x", secret, "a Secret lacks the key valkey-password"},
		{"no ConfigMap", "", values{"existingConfigmap": "mine"}, "the ConfigMap mine does not exist"},
		{"a wrong directive", "configmap mine --from-literal=valkey.conf=maxmemroy", values{"existingConfigmap": "mine"}, "maxmemroy"},
		{"no StorageClass", "", values{"persistence": values{"storageClass": "fast"}}, "the StorageClass fast does not exist"},
		{"a quota", "quota small --hard=pods=0", nil, "the namespace's quota forbids it"},
		{"no image", "", values{"image": values{"tag": "9.9.9"}}, "9.9.9"},
		{"too much memory", "", values{"master": values{"resources": values{"requests": huge, "limits": huge}}}, "Insufficient memory"},
	}
	for _, m := range release.Few(mistakes[:1], mistakes) {
		t.Run(m.name, func(t *testing.T) {
			t.Parallel()
			r := cluster.New(t, "broken", cluster.Helm4, cluster.Newest(t, "valkey"))
			if m.create != "" {
				run(t, r, append([]string{"create"}, strings.Fields(m.create)...)...)
			}
			r.InstallInTheBackground(m.values)
			requireCause(t, r, m.cause)
			all, _ := r.Plugin("status")
			require.Regexp(t, r.Namespace+`/broken: \d+ problems?: broken-valkey-master-0 `, all)
		})
	}
}

// What an engineer on call does with a release that works, while clients write.
func TestOnCall(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in the stage long; the stage server tests the same commands without the plugin")
	}
	t.Parallel()
	r := cluster.New(t, "call", cluster.Helm4, cluster.Newest(t, "valkey"))
	r.Install(values{"timeouts": values{"failback": "1s"}})
	plugin := func(args ...string) string {
		said, err := r.Plugin(args...)
		require.NoError(t, err, said)
		t.Log("\n" + said)
		return said
	}
	chosen, lives := r.PodName(cluster.Replica, 1), r.Lives(cluster.Master)
	stopped(r, func() {
		require.Contains(t, plugin("switchover", r.Name, chosen), chosen+" is master now")
		require.Regexp(t, `\d +endpoint +\S+ +default`, plugin("clients", r.Name))
		require.Regexp(t, chosen+` .* switchover`, plugin("history", r.Name, "--timeout", "30s"))
		text, _ := r.TryKubectl(nil, "exec", r.PodName(cluster.Master, 0), "--", "/opt/entrypoint/entrypoint", "status", "--text")
		t.Log("\n" + text)
		require.Regexp(t, chosen+` +master (?s:.*)\ncall in namespace `+r.Namespace, text)
		require.Contains(t, plugin("switchover", r.Name), "in place of "+chosen)
	})
	require.Equal(t, lives, r.Lives(cluster.Master))
}

// Things that go wrong later, or only with more than values.
func TestStatusNamesWhatHappened(t *testing.T) {
	if testing.Short() {
		t.Skip("only in a long run")
	}
	t.Parallel()
	for _, p := range []part{
		{"killed for memory", killedForMemory},
		{"maxmemory", memoryAlmostFull},
		{"many clients", clientsNearLimit},
		{"a full volume", volumeFull},
		{"an endless full sync", endlessFullSync},
		{"the control port", controlPortBlocked},
		{"the replication port", replicationPortBlocked},
		{"a slow API server", slowAPIServer},
		{"a frozen master", masterFrozen},
		{"an expired certificate", certificateExpired},
		{"a bad upgrade", badUpgrade},
		{"backups", backupsFail},
		{"no such backup", noSuchBackup},
	} {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			p.do(t, cluster.New(t, "broken", cluster.Helm4, cluster.Newest(t, "valkey")))
		})
	}
}

var (
	alone = values{"architecture": "standalone"}
	pair  = values{"replica": values{"replicaCount": 1}}
)

func killedForMemory(t *testing.T, r *cluster.Release) {
	r.Install(cluster.Merge(alone, values{"maxmemoryPercent": 0, "master": values{"resources": values{"limits": values{"memory": "100Mi"}}}}))
	_, err := r.Try(r.Endpoint(cluster.Master), "SETRANGE", "key", "300000000", "x")
	require.Error(t, err)
	requireCause(t, r, "ran out of memory")
}

func memoryAlmostFull(t *testing.T, r *cluster.Release) {
	r.Install(cluster.Merge(alone, values{"commonConfiguration": "maxmemory 20mb"}))
	r.Do(cluster.Master, "SETRANGE", "key", "20000000", "x")
	requireCause(t, r, "of 20Mi memory")
}

func clientsNearLimit(t *testing.T, r *cluster.Release) {
	r.Install(cluster.Merge(alone, values{"commonConfiguration": "maxclients 100"}))
	for range 92 {
		conn, err := net.Dial("tcp", r.Endpoint(cluster.Master))
		require.NoError(t, err)
		defer conn.Close()
	}
	requireCause(t, r, "of 100 connections")
}

// At first the volume is almost full, and then writes fail.
func volumeFull(t *testing.T, r *cluster.Release) {
	r.Install(alone)
	dir := r.ShrinkVolume(r.PodName(cluster.Master, 0), 20<<20)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "other"), make([]byte, 17<<20), 0o600))
	requireCause(t, r, "uses 17Mi of its volume's 20Mi")
	keepWriting(t, r)
	requireCause(t, r, "uses 20Mi of its volume's 20Mi")
}

func endlessFullSync(t *testing.T, r *cluster.Release) {
	r.Install(pair)
	r.Fill("key", 100, 100)
	r.Do(cluster.Master, "CONFIG", "SET", "repl-backlog-size", "16kb", "client-output-buffer-limit", "replica 1mb 1mb 1", "rdb-key-save-delay", "100000")
	keepWriting(t, r)
	r.Delete(r.PodName(cluster.Replica, 0), cluster.ByForce)
	requireCause(t, r, "client-output-buffer-limit for replicas is too low")
}

func controlPortBlocked(t *testing.T, r *cluster.Release) {
	r.Install(nil)
	pods, err := r.Pods("")
	require.NoError(t, err)
	for name := range pods {
		r.Block(name, 9122)
	}
	requireCause(t, r, "can't reach other pods on the control port")
}

func replicationPortBlocked(t *testing.T, r *cluster.Release) {
	r.Install(pair)
	r.Block(r.PodName(cluster.Replica, 0), 6379)
	keepWriting(t, r)
	requireCause(t, r, "can't connect to the server of broken-valkey-master-0")
}

func slowAPIServer(t *testing.T, r *cluster.Release) {
	r.Install(pair)
	requireCause(t, r, "the API server or their node may be slow", append(r.SlowAPI(3*time.Second), "--timeout", "2s")...)
}

// Nothing is wrong afterwards, so the cause is not in the first line.
func masterFrozen(t *testing.T, r *cluster.Release) {
	r.Install(nil)
	r.Freeze(r.Leader())
	cluster.Eventually(t, "the failover in the status", func() error {
		if said, _ := r.Plugin("status", r.Name, "--timeout", "30s"); !regexp.MustCompile(`failover +broken-valkey-master-0 .* its server hung`).MatchString(said) {
			return fmt.Errorf("the status is:\n%s", said)
		}
		return nil
	})
}

func certificateExpired(t *testing.T, r *cluster.Release) {
	files := certstest.New("authority").Write(t.TempDir(), time.Minute)
	run(t, r, "create", "secret", "generic", "mine", "--from-file="+files.Cert, "--from-file="+files.Key, "--from-file="+files.CA)
	r.InstallInTheBackground(cluster.Merge(pair, values{"tls": values{"enabled": true, "existingSecret": "mine"}}))
	requireCause(t, r, "the certificate expired at")
}

func badUpgrade(t *testing.T, r *cluster.Release) {
	r.Install(alone)
	said, err := r.Paste(fmt.Sprintf("helm -n %s upgrade broken %s/charts/valkey --reuse-values --set image.tag=9.9.9", r.Namespace, cluster.Root(t)))
	require.NoError(t, err, said)
	requireCause(t, r, "9.9.9")
	r.WaitWell()
}

// The key is wrong, and later somebody suspends the CronJob.
func backupsFail(t *testing.T, r *cluster.Release) {
	r.Install(withBucket(t, r, "wrong", values{"backup": values{"enabled": true}}))
	_, err := r.Backup()
	require.Error(t, err)
	fix := awaitCause(t, r, "could not make a backup: .*[Ss]ignature")
	run(t, r, "patch", "secret", "bucket", "--patch", `{"stringData":{"AWS_SECRET_ACCESS_KEY":"secret"}}`)
	paste(t, r, fix)
	r.WaitWell()
	run(t, r, "patch", "cronjob", r.Fullname()+"-backup", "--patch", `{"spec":{"suspend":true}}`)
	requireCause(t, r, "is suspended")
	r.WaitWell()
}

func noSuchBackup(t *testing.T, r *cluster.Release) {
	r.InstallInTheBackground(withBucket(t, r, "secret", values{"restore": values{"from": "2020-01-01T000000Z"}}))
	requireCause(t, r, "can't restore backup 2020-01-01T000000Z")
}

// withBucket starts a store, and returns the values of one server that logs in there with this key.
func withBucket(t *testing.T, r *cluster.Release, key string, more values) values {
	run(t, r, "create", "secret", "generic", "bucket", "--from-literal=AWS_ACCESS_KEY_ID=key", "--from-literal=AWS_SECRET_ACCESS_KEY="+key)
	return cluster.Merge(values{"architecture": "standalone", "backup": values{"s3": cluster.RunStore(t).Values("bucket")}}, more)
}

// keepWriting writes 2 MB a second until the test ends, and ignores errors.
func keepWriting(t *testing.T, r *cluster.Release) {
	address, password := r.Endpoint(cluster.Master), r.Password()
	go func() {
		for ; t.Context().Err() == nil; time.Sleep(250 * time.Millisecond) {
			_, _ = r.TryWithPassword("node1", address, password, "SET", "busy", strings.Repeat("x", 500_000))
		}
	}()
}

// requireCause waits until the first line of the status matches the cause, and pastes the command in its fix.
func requireCause(t *testing.T, r *cluster.Release, cause string, flags ...string) {
	t.Helper()
	paste(t, r, awaitCause(t, r, cause, flags...))
}

func awaitCause(t *testing.T, r *cluster.Release, cause string, flags ...string) (fix string) {
	t.Helper()
	var said string
	cluster.Eventually(t, "the cause", func() error {
		said, _ = r.Plugin(append([]string{"status", r.Name, "--timeout", "30s"}, flags...)...)
		if first, _, _ := strings.Cut(said, "\n"); !regexp.MustCompile(cause).MatchString(first) {
			return fmt.Errorf("the status is:\n%s", said)
		}
		return nil
	})
	t.Log(said)
	return regexp.MustCompile(`  fix: .*`).FindString(said)
}

func paste(t *testing.T, r *cluster.Release, fix string) {
	t.Helper()
	command := regexp.MustCompile(`(kubectl|helm) -n .*`).FindString(fix)
	require.NotEmpty(t, command, fix)
	output, err := r.Paste(command)
	require.NoError(t, err, "%s\n%s", command, output)
}
