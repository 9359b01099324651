package conf

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func pod() settings.Settings {
	return settings.Settings{
		Role: settings.Master, PodIP: "10.0.0.7", Key: settings.Fixed("key"),
		Server:      settings.Server{Port: 6380, Bind: "* -::*", RunDir: "/run/valkey", MaxmemoryPercent: 75},
		Data:        settings.Data{Dir: "/data", Persistence: settings.AOF},
		Replication: settings.Replication{MinReplicasToWrite: 1, MaxLag: 1500 * time.Millisecond},
	}
}

func TestRender(t *testing.T) {
	text := Fixed(pod(), Start{AppendOnly: true, Users: []acl.User{{Name: "app", Rules: []string{"on", "#ab", "~a*"}}}})
	require.Equal(t, `# Written by the entrypoint at every start of the server: changes to this file are lost.
save ""
appendfsync everysec
repl-diskless-sync yes
repl-diskless-sync-delay 0
repl-diskless-load on-empty-db
replica-ignore-disk-write-errors yes
tcp-keepalive 60
maxmemory 805306350
timeout 5
# From here on the pod depends on it, so it comes last and wins.
bind * -::*
port 6380
protected-mode no
unixsocket /run/valkey/server.sock
unixsocketperm 700
dir /data
dbfilename dump.rdb
daemonize no
supervised no
logfile ""
appendonly yes
user app on "#ab" ~a*
masteruser _replication
masterauth 88b695150425b086bb4631a259d735882b20cb5e5bbb66f166ccb97c02d31c3e
replica-announce-ip 10.0.0.7
replica-announce-port 6380
replica-read-only yes
replica-serve-stale-data no
min-replicas-to-write 1
min-replicas-max-lag 2
replicaof 127.0.0.1 1
`, Variable(pod(), engine.Release{}, "timeout 5\n", 1<<30)+text)
}

// SCAN goes on at another master only if both have the same seed. Older servers refuse it.
func TestHashSeed(t *testing.T) {
	seed := func(role string, release engine.Release) string {
		s := pod()
		s.Role, s.ClusterID = role, "default/cache"
		text := Fixed(s, Start{Release: release})
		_, rest, _ := strings.Cut(text, "hash-seed ")
		value, _, _ := strings.Cut(rest, "\n")
		return value
	}
	latest := engine.Release{Engine: engine.Valkey, Major: 9, Minor: 1}
	require.NotEmpty(t, seed(settings.Master, latest))
	require.Equal(t, seed(settings.Master, latest), seed(settings.Replica, latest))
	require.Empty(t, seed(settings.Master, engine.Release{Engine: engine.Valkey, Major: 9}))
	require.Empty(t, seed(settings.Master, engine.Release{Engine: engine.Redis, Major: 9, Minor: 1}))
}

func TestRenderReplica(t *testing.T) {
	s := pod()
	s.Role, s.Data.Persistence, s.Key, s.PodIP = settings.Replica, settings.None, nil, ""
	text := Fixed(s, Start{})
	require.Contains(t, text, "\nreplicaof 127.0.0.1 1\n")
	require.Contains(t, text, "\nappendonly no\n")
	require.NotContains(t, text, "masterauth")
	require.NotContains(t, text, "announce")
}

// With TLS the server listens twice, or without TLS not at all.
func TestRenderTLS(t *testing.T) {
	s := pod()
	store, err := certs.Open(certstest.New("test").Write(t.TempDir(), time.Hour))
	require.NoError(t, err)
	s.TLS = settings.TLS{Certs: store, Port: 6390, Clients: certs.Optional, Plaintext: true}
	text := Fixed(s, Start{})
	require.Contains(t, text, `
port 6380
tls-port 6390
tls-cert-file /run/valkey/tls.crt
tls-key-file /run/valkey/tls.key
tls-ca-cert-file /run/valkey/ca.crt
tls-auth-clients optional
tls-replication no
`)
	require.NotContains(t, text, "replica-announce-port")
	s.TLS.Plaintext, s.TLS.ClientsUser = false, certs.URI
	text = Fixed(s, Start{Release: engine.Release{Engine: engine.Valkey, Major: 9, Minor: 1}})
	require.Contains(t, text, "\nport 0\n")
	require.Contains(t, text, "\ntls-auth-clients-user URI\n")
	text = Fixed(s, Start{Release: engine.Release{Engine: engine.Valkey, Major: 8, Minor: 1}})
	require.NotContains(t, text, "tls-auth-clients-user", "the server does not know it")
}

func TestDisklessLoad(t *testing.T) {
	tests := []struct {
		name, role, persistence string
		volume                  bool
		want                    string
	}{
		{"replica without a volume", settings.Replica, settings.None, false, "on-empty-db"},
		{"replica with a volume and snapshots", settings.Replica, settings.RDB, true, "disabled"},
		{"replica with a volume and AOF", settings.Replica, settings.AOF, true, "on-empty-db"},
		{"master", settings.Master, settings.RDB, true, "on-empty-db"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			got := disklessLoad(settings.Settings{Role: tt.role, Data: settings.Data{Persistence: tt.persistence, Volume: tt.volume}})
			require.Equal(t, tt.want, got)
		})
	}
}

func TestQuote(t *testing.T) {
	tests := map[string]string{"": `""`, "plain": "plain", "two words": `"two words"`, "\x00\n": `"\x00\x0a"`, `a\b`: `"a\\b"`, "é": `"\xc3\xa9"`, "it's": `"it's"`}
	for in, want := range tests {
		require.Equal(t, want, Quote(in), in)
	}
}

// Whatever a password holds, it stays on its own line of the file.
func FuzzQuote(f *testing.F) {
	f.Add("a\nreplicaof evil 1\r")
	f.Fuzz(func(t *testing.T, s string) {
		require.False(t, strings.ContainsAny(Quote(s), "\r\n\x00"))
	})
}

func TestOwned(t *testing.T) {
	for name, want := range map[string]bool{
		"maxmemory": true, "maxmemory-policy": false, "min-slaves-to-write": true, "replica-read-only": true, "tls-port": true, "dir": true,
		"notify-keyspace-events": false, "slowlog-log-slower-than": false, "timeout": false, "save": true, "appendfsync": true,
	} {
		require.Equal(t, want, Owned(name), name)
	}
}

func TestLine(t *testing.T) {
	const lines = "timeout 1\n # timeout 2\n TIMEOUT 3\ntimeout-x 4\n"
	require.Equal(t, "timeout 1\nTIMEOUT 3\n", Line(lines, "timeout"))
	require.Empty(t, Line(lines, "save"))
	require.Equal(t, " # timeout 2\ntimeout-x 4\ntimeout 5\n", Replace(lines, "timeout", "save 1 1\ntimeout 5"))
}

func TestChanged(t *testing.T) {
	const before = "timeout 1\nport 1\n# a comment\nsave 1 1\nhz 10\n"
	require.Equal(t, []string{"hz", "save", "tcp-backlog", "timeout"}, Changed(before, "timeout 2\n# another\nport 2\n\nsave 1 2\ntcp-backlog 3\nrequirepass x\nmin-slaves-to-write 3\n", "port 6379\n"))
	require.Empty(t, Changed(before, before, ""))
}

func TestValue(t *testing.T) {
	for lines, want := range map[string]string{
		"maxmemory 1gb\nmaxmemory 2gb": "2gb",
		`notify-keyspace-events "Ex"`:  "Ex",
		`notify-keyspace-events ''`:    "",
		"client-output-buffer-limit normal 0 0 0\nclient-output-buffer-limit pubsub 1 2 3": "normal 0 0 0 pubsub 1 2 3",
		"save 3600 1\nsave \"\"\nsave 60 1\nsave 10 2":                                     "60 1 10 2",
	} {
		value, found := Value(lines, directive(lines))
		require.True(t, found)
		require.Equal(t, want, value, lines)
	}
	_, found := Value("timeout 1", "save")
	require.False(t, found)
}
