// Package settings reads and validates the configuration of a pod: environment variables, and the files that they name.
//
// Every variable carries the prefix ENTRYPOINT_, which no Service of a namespace
// injects by chance.
//
//	POD_NAME              this pod's name (required)
//	POD_IP                the address that this pod announces (required beside MASTER)
//	ANNOUNCE_HOST         the name or address by which Sentinels tell clients of this pod (default: POD_IP)
//	CLUSTER_ID            "<namespace>/<release>"; peers of another id are refused
//	RELEASE               the name of the Helm release, for commands that are shown to people (default "RELEASE")
//	ROLE                  master, replica or sentinel: which StatefulSet this pod belongs to; shard: one of a sharded release; backup: none, it makes a backup (required)
//	MASTER                host name of the master's pod, in a shard of its first; empty for a standalone server
//	PEERS_FILE            file with the host names of all expected pods, one per line, those of a shard together; read again whenever it changes
//	PEER_SERVICES         host names, comma-separated, of headless Services whose addresses add to the peers
//	PREVIOUS_SERVICES     host names, comma-separated, of headless Services of the release's pods under another architecture
//	LOCATION_FILE         file that names the StatefulSet with the release's data; it is called like the Secret that it is from
//	HOSTS_FILE            file in the form of hosts(5) that is asked instead of DNS
//	SERVER                the server's binary (default: valkey-server or redis-server in PATH)
//	DATA_DIR              the data directory. What is beside it on the volume belongs to others (default /data/valkey)
//	DATA_VOLUME           true if the data directory outlives the pod (default false)
//	REPLICA_VOLUMES       true if the replicas' do: one that does not exist may hold data all the same (default false)
//	RUN_DIR               for the written configuration and the local socket; in memory, it holds secrets (default /run/valkey)
//	PORT, BIND            the server's port (default 6379) and addresses (default "* -::*")
//	BUS_PORT              where the servers of a sharded release talk to each other (default 16379)
//	HTTP_ADDRESS          probes, metrics, status (default ":9121")
//	EXPORTER_NAMES        true to serve metrics under the names of redis_exporter, too (default false)
//	CONTROL_ADDRESS       requests between pods (default ":9122")
//	KEY_FILE              file with the key by which the pods know each other (required beside MASTER)
//	PASSWORD_FILE         file with the password of the default user; empty: no authentication
//	PASSWORD_OVERLAP      how long the old password stays valid after a change (default 1h)
//	USERS_FILES           ACL files, comma-separated, with more users of the server; read again when they change
//	EXTERNAL_MASTER       "host:port" of a server outside the release: until the release is promoted, its master's pod replicates from it
//	EXTERNAL_SHARDS       if that server is in a cluster: the number of its masters. Each is copied by one shard (default: 1)
//	EXTERNAL_USERNAME     the user name there (default: the default user)
//	EXTERNAL_PASSWORD_FILE
//	                      file with the password there; empty: no authentication
//	EXTERNAL_CA_FILE      file with the CA of its certificate; empty: that server has no TLS
//	EXTERNAL_TLS_NAMES    names, comma-separated: the certificate has to be valid for one of them; *: for any (default: the host in EXTERNAL_MASTER)
//	TLS_CERT_FILE, TLS_KEY_FILE
//	                      certificate and key of this pod's server, read again when they change; empty: no TLS
//	TLS_CA_FILE           file with the CAs of pods and clients; none or no such file: the system's
//	TLS_PORT              the server's port for TLS, the same in all pods (default 6390)
//	TLS_CLIENTS           no, optional or yes: whether clients need a certificate (default no)
//	TLS_CLIENTS_USER      CN or URI: the field of a client's certificate that names its user; empty: none
//	TLS_PLAINTEXT         true if clients may connect without TLS as well (default false)
//	CONFIG_FILES          server configuration files, comma-separated, the last one wins; read again when they change
//	MAXMEMORY_PERCENT     maxmemory as a part of the container's memory limit, unless these files set it; 0: none (default 75)
//	PERSISTENCE           aof, rdb or none (default none)
//	EMPTY_MASTER          hold or start: what a master does if it can't tell whether its peers hold newer data (default hold)
//	BOOTSTRAP_WAIT        how long to wait for peers that do not answer (default 30s)
//	MAX_LAG               a replica further behind is not ready and does not count (default 10s)
//	MIN_REPLICAS_TO_WRITE the master refuses writes with fewer replicas (default 0)
//	PROXY_ADDRESS         the write endpoint, such as ":6380"; empty: none, and mastership always goes back to the first pod
//	PROXY_HOLD_TIMEOUT    how long a command waits there for a master (default 5s)
//	PROXY_MAX_CONNECTIONS clients at once (default 10000)
//	PROXY_MAX_STALENESS   how old the data may be that a replica answers reads with; empty: the master answers them all
//	DURABILITY            async, or replicated: writes there are answered when MIN_REPLICAS_TO_WRITE replicas have them, or if that is 0 half of all (default async)
//	DURABILITY_TIMEOUT    how long they wait for that (default 2s)
//	FAILBACK              auto or never: whether the master's pod takes mastership back (default auto; without PROXY_ADDRESS always, and at once)
//	FAILBACK_AFTER        how long all pods have to be healthy first (default 60s)
//	PRIORITY              0: where masters are elected, this pod is one only while no other can be (default 100)
//	FAILOVER              true: when the master is lost, the other pods elect another (default false; with SENTINELS_FILE always true)
//	FAILOVER_POLICY       safe, or available: after BOOTSTRAP_WAIT they do so without the pods that may hold newer data (default safe)
//	SENTINELS_FILE        file with the host names of all Sentinels' pods, one per line; none: there are no Sentinels
//	SENTINEL_PORT         where they listen (default 26379)
//	SENTINEL_TLS_PORT     where they listen for TLS (default 26390)
//	SENTINEL_NAME         what they call the master (default mymaster)
//	SENTINEL_QUORUM       how many of them have to miss the master (default: most)
//	SENTINEL_DOWN_AFTER   how long it may leave them without an answer before they call it down (default and least: 1.5s)
//	BACKUP_BUCKET         the bucket with the release's backups (required for a backup)
//	BACKUP_STORE          the provider: s3 (Amazon, and others with its protocol), gcs (Google) or azure (default s3)
//	BACKUP_ENDPOINT       where it is (default: Amazon's, in the region, or Google's; required for azure)
//	BACKUP_REGION         its region (default us-east-1)
//	BACKUP_FOLDER         the folder in it (default: CLUSTER_ID)
//	BACKUP_KEEP           how many backups to keep; 0: all (default 7)
//	BACKUP_ENCRYPT        true if backups are encrypted (default false)
//	BACKUP_VERIFY         true if each backup is loaded into a server as a test; that needs SERVER and DATA_DIR (default false)
//	BACKUP_ARCHIVE_HOURS  how far back the archive reaches (default 24)
//	BACKUP_SECRET_DIR     folder with AWS_ACCESS_KEY_ID, AZURE_STORAGE_KEY and so on, one file each
//	RESTORE_FROM          the backup that a release begins with if no pod holds data: latest, a name, a time (RFC 3339), or one of
//	                      these behind the folder of another release (default: none)
//	GRACE_PERIOD          the pod's terminationGracePeriodSeconds as a duration (default 30s)
//	LOG_LEVEL             debug, info, warn or error (default info)
package settings

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
)

// Roles of a pod, by its StatefulSet.
const (
	Master   = "master"
	Replica  = "replica"
	Sentinel = "sentinel"
	Shard    = "shard"  // of a sharded release: its pods are all alike
	Backup   = "backup" // of no StatefulSet: it copies the data of the others to a bucket
)

// Kinds of persistence.
const (
	AOF  = "aof"
	RDB  = "rdb"
	None = "none"
)

// What a master does if it can't tell whether its peers have newer data.
const (
	Hold  = "hold"
	Start = "start"
)

// When a write through the write endpoint is answered: at once, or when replicas have it.
const (
	Async      = "async"
	Replicated = "replicated"
)

// Whether the first pod gets mastership back after a failover.
const (
	Auto  = "auto"
	Never = "never"
)

// Whether an election waits for pods that may have newer data.
const (
	Safe      = "safe"
	Available = "available"
)

// Settings is the validated configuration. The package comment describes the fields.
type Settings struct {
	PodName, PodIP string
	AnnounceHost   string
	ClusterID      string
	Release        string
	Role           string
	Shard          string  // the StatefulSet whose pods elect a master among them; "" if the release has no shards
	Home           string  // the host name of the pod that begins as master: see MASTER
	Key            *Secret // only the release's pods have it
	Password       *Password
	HTTPAddress    string
	ExporterNames  bool
	GracePeriod    time.Duration
	LogLevel       slog.Level

	Peers       Peers
	Server      Server
	Data        Data
	Replication Replication
	Election    Election
	Proxy       Proxy
	Sentinel    Sentinels
	External    External
	TLS         TLS
	Backup      Store
}

// Peers says how a pod finds and reaches the others.
type Peers struct {
	File                       string
	Services, PreviousServices []string
	HostsFile                  string
	ControlAddress             string
	ControlPort                int
}

// Server configures the pod's server.
type Server struct {
	Binary                  string
	RunDir                  string
	Bind                    string
	Port, BusPort           int
	ConfigFiles, UsersFiles []string
	MaxmemoryPercent        int
}

// Data says where the data is kept, and how.
type Data struct {
	Dir                    string
	Volume, ReplicaVolumes bool
	Persistence            string
	LocationFile           string
	RestoreFrom            string
}

// Replication says how replicas sync, and when they count.
type Replication struct {
	MaxLag             time.Duration
	MinReplicasToWrite int
}

// Election says when another pod becomes master, and which.
type Election struct {
	Failover       bool
	FailoverPolicy string
	EmptyMaster    string
	BootstrapWait  time.Duration
	Failback       string
	FailbackAfter  time.Duration
	Priority       int
}

// Proxy configures the write endpoint.
type Proxy struct {
	Address           string // "": there is none
	HoldTimeout       time.Duration
	MaxConnections    int
	MaxStaleness      time.Duration // 0: no reads from replicas
	Durability        string
	DurabilityTimeout time.Duration
}

// Sentinels configures the release's Sentinels.
type Sentinels struct {
	File      string // "": there are none
	Port      int
	Name      string
	Quorum    int
	DownAfter time.Duration
}

// External is a master outside the release.
type External struct {
	Address            string // "": there is none
	Username, Password string
	Shards             int // how many masters its cluster has; 1 without a cluster
}

const prefix = "ENTRYPOINT_"

// Read reads the settings from an environment in the form of os.Environ. Its error names all mistakes, except settings that do
// not go together: the chart has rules against those.
func Read(environ []string) (Settings, error) {
	r := reader{values: map[string]string{}}
	for _, variable := range environ {
		if name, value, ok := strings.Cut(variable, "="); ok && strings.HasPrefix(name, prefix) {
			r.values[strings.TrimPrefix(name, prefix)] = value
		}
	}
	s := Settings{
		PodName:       r.required("POD_NAME"),
		PodIP:         r.address("POD_IP"),
		ClusterID:     r.text("CLUSTER_ID", ""),
		Release:       r.text("RELEASE", "RELEASE"),
		Role:          r.oneOf("ROLE", "", Master, Replica, Sentinel, Shard, Backup),
		Home:          r.text("MASTER", ""),
		HTTPAddress:   r.text("HTTP_ADDRESS", ":9121"),
		ExporterNames: r.boolean("EXPORTER_NAMES"),
		Key:           r.secret("KEY_FILE", keyOverlap),
		TLS:           r.encryption(r.values["EXTERNAL_MASTER"]),
		GracePeriod:   r.duration("GRACE_PERIOD", 30*time.Second, 5*time.Second),
		LogLevel:      r.level("LOG_LEVEL"),
		Peers: Peers{
			File:             r.text("PEERS_FILE", ""),
			Services:         r.list("PEER_SERVICES"),
			PreviousServices: r.list("PREVIOUS_SERVICES"),
			HostsFile:        r.text("HOSTS_FILE", ""),
			ControlAddress:   r.text("CONTROL_ADDRESS", ":9122"),
		},
		Data: Data{
			LocationFile:   r.text("LOCATION_FILE", ""),
			Dir:            r.text("DATA_DIR", "/data/valkey"),
			Volume:         r.boolean("DATA_VOLUME"),
			ReplicaVolumes: r.boolean("REPLICA_VOLUMES"),
			Persistence:    r.oneOf("PERSISTENCE", None, AOF, RDB, None),
			RestoreFrom:    r.text("RESTORE_FROM", ""),
		},
		Server: Server{
			Binary:           r.text("SERVER", ""),
			RunDir:           r.text("RUN_DIR", "/run/valkey"),
			Bind:             r.text("BIND", "* -::*"),
			Port:             r.number("PORT", 6379, 1, 65535),
			BusPort:          r.number("BUS_PORT", 16379, 1, 65535),
			UsersFiles:       r.list("USERS_FILES"),
			ConfigFiles:      r.files("CONFIG_FILES"),
			MaxmemoryPercent: r.number("MAXMEMORY_PERCENT", 75, 0, 100),
		},
		External: External{
			Address:  r.text("EXTERNAL_MASTER", ""),
			Shards:   r.number("EXTERNAL_SHARDS", 1, 1, 1000),
			Username: r.text("EXTERNAL_USERNAME", ""),
			Password: r.password("EXTERNAL_PASSWORD_FILE"),
		},
		Replication: Replication{
			MaxLag:             r.duration("MAX_LAG", 10*time.Second, time.Second),
			MinReplicasToWrite: r.number("MIN_REPLICAS_TO_WRITE", 0, 0, 1000),
		},
		Election: Election{
			EmptyMaster:    r.oneOf("EMPTY_MASTER", Hold, Hold, Start),
			BootstrapWait:  r.duration("BOOTSTRAP_WAIT", 30*time.Second, 0),
			Failback:       r.oneOf("FAILBACK", Auto, Auto, Never),
			Priority:       r.number("PRIORITY", 100, 0, 1000000),
			FailbackAfter:  r.duration("FAILBACK_AFTER", 60*time.Second, 0),
			Failover:       r.boolean("FAILOVER"),
			FailoverPolicy: r.oneOf("FAILOVER_POLICY", Safe, Safe, Available),
		},
		Proxy: Proxy{
			Address:           r.text("PROXY_ADDRESS", ""),
			HoldTimeout:       r.duration("PROXY_HOLD_TIMEOUT", 5*time.Second, 100*time.Millisecond),
			MaxConnections:    r.number("PROXY_MAX_CONNECTIONS", 10000, 1, 1000000),
			MaxStaleness:      r.duration("PROXY_MAX_STALENESS", 0, 100*time.Millisecond),
			Durability:        r.oneOf("DURABILITY", Async, Async, Replicated),
			DurabilityTimeout: r.duration("DURABILITY_TIMEOUT", 2*time.Second, 10*time.Millisecond),
		},
		Sentinel: Sentinels{
			File:      r.text("SENTINELS_FILE", ""),
			Port:      r.number("SENTINEL_PORT", 26379, 1, 65535),
			Name:      r.text("SENTINEL_NAME", "mymaster"),
			Quorum:    r.number("SENTINEL_QUORUM", 0, 0, 1000),
			DownAfter: r.duration("SENTINEL_DOWN_AFTER", 1500*time.Millisecond, 1500*time.Millisecond),
		},
	}
	if password := r.secret("PASSWORD_FILE", r.duration("PASSWORD_OVERLAP", time.Hour, 0)); password != nil {
		s.Password = NewPassword(password)
	}
	if s.Home != "" && s.Key == nil {
		r.fail("KEY_FILE", "is required beside %sMASTER: the pods know each other by this key", prefix)
	}
	s.Election.Failover = s.Election.Failover || s.Sentinel.File != ""
	s.AnnounceHost = r.host("ANNOUNCE_HOST", s.PodIP)
	s.Peers.ControlPort = r.portOf("CONTROL_ADDRESS", s.Peers.ControlAddress)
	r.portOf("HTTP_ADDRESS", s.HTTPAddress)
	if s.Role != Master && s.Home == "" {
		r.fail("MASTER", "is required for a %s: the host name of the pod that begins as master", s.Role)
	}
	if s.Home != "" && s.Peers.File == "" && s.Role != Backup {
		r.fail("PEERS_FILE", "is required beside %sMASTER: the master asks all of them before it starts", prefix)
	}
	if s.Home != "" && s.PodIP == "" {
		r.fail("POD_IP", "is required beside %sMASTER: peers and servers know a pod by the address that it announces", prefix)
	}
	if s.Proxy.Address != "" {
		r.portOf("PROXY_ADDRESS", s.Proxy.Address)
	}
	if s.Role == Shard {
		s.Shard = cluster.Shard(s.PodName)
	}
	r.checkExternal(s)
	s.Backup = r.store(s)
	if (s.Role == Replica || s.Role == Shard) && !s.Data.Volume {
		// Its files would be lost with the pod anyway.
		s.Data.Persistence = None
	}
	return s, errors.Join(r.errs...)
}

// checkExternal checks the settings for an external master.
func (r *reader) checkExternal(s Settings) {
	if s.External.Address == "" {
		return
	}
	host, port, err := net.SplitHostPort(s.External.Address)
	number, portErr := strconv.Atoi(port)
	if err != nil || portErr != nil || host == "" || number < 1 || number > 65535 || strings.ContainsAny(host, " ,\"'\\\r\n\t") {
		r.fail("EXTERNAL_MASTER", "is %q: use a host and a port, such as old-redis:6379", s.External.Address)
	}
	if (s.Role == Master || s.Role == Shard) && !s.Data.Volume {
		r.fail("EXTERNAL_MASTER", "needs %sDATA_VOLUME: a pod that forgets that it was promoted would follow the old master again", prefix)
	}
}

// HasSentinels reports whether the release has Sentinels.
func (s Settings) HasSentinels() bool { return s.Sentinel.File != "" }

// Sharded reports whether the release has several masters, each for a part of the keys.
func (s Settings) Sharded() bool { return s.Shard != "" }

// Location returns the name of the place where this release keeps its data: see LOCATION_FILE.
func (s Settings) Location() string {
	role := Master
	if s.Sharded() {
		role = Shard
	}
	return s.ClusterID + "-" + role
}

// HasEndpoint reports whether clients reach the master through the write endpoint. Then any pod can be master.
func (s Settings) HasEndpoint() bool { return s.Proxy.Address != "" }

// AnnouncesNames reports whether Sentinels tell clients names, not addresses.
func (s Settings) AnnouncesNames() bool { return s.AnnounceHost != s.PodIP }

// keyOverlap is how long a key is valid after it was replaced: longer than any pod needs to read the new one.
const keyOverlap = 10 * time.Minute

// PasswordsOf returns the passwords of one of the release's internal users, the newest first. Each is derived from one of
// the release's keys and the user's name.
func (s Settings) PasswordsOf(user string) []string {
	var all []string
	for _, key := range s.Key.Values() {
		mac := hmac.New(sha256.New, []byte(key))
		mac.Write([]byte(user + "\n" + s.ClusterID))
		all = append(all, hex.EncodeToString(mac.Sum(nil)))
	}
	return all
}

// PasswordOf returns the latest of PasswordsOf.
func (s Settings) PasswordOf(user string) string { return s.PasswordsOf(user)[0] }

// ServerSocket returns the path of the server's local socket.
func (s Settings) ServerSocket() string { return filepath.Join(s.Server.RunDir, "server.sock") }

// HomePod returns the name of the pod that begins as master; "" for a standalone server.
func (s Settings) HomePod() string {
	pod, _, _ := strings.Cut(s.Home, ".")
	return pod
}

// MayGrow reports whether this pod takes part when a release grows into shards. The old pods and the pods of the first shard then
// elect one master together.
func (s Settings) MayGrow() bool {
	return s.Role != Sentinel && (!s.Sharded() || strings.HasSuffix(s.Shard, "-0"))
}

// IsHome reports whether this pod begins as master.
func (s Settings) IsHome() bool { return s.Standalone() || s.PodName == s.HomePod() }

// Standalone reports whether the release has only this server.
func (s Settings) Standalone() bool { return s.Home == "" }

type reader struct {
	values map[string]string
	errs   []error
}

func (r *reader) fail(name, format string, args ...any) {
	r.errs = append(r.errs, fmt.Errorf("%s%s %s", prefix, name, fmt.Sprintf(format, args...)))
}

func (r *reader) text(name, fallback string) string {
	if value := r.values[name]; value != "" {
		return value
	}
	return fallback
}

func (r *reader) required(name string) string {
	if r.values[name] == "" {
		r.fail(name, "is required and not set")
	}
	return r.values[name]
}

func (r *reader) oneOf(name, fallback string, allowed ...string) string {
	value := r.text(name, fallback)
	for _, a := range allowed {
		if value == a {
			return value
		}
	}
	r.fail(name, "is %q: use one of %s", value, strings.Join(allowed, ", "))
	return fallback
}

func (r *reader) number(name string, fallback, low, high int) int {
	value := r.values[name]
	if value == "" {
		return fallback
	}
	n, err := strconv.Atoi(value)
	if err != nil || n < low || n > high {
		r.fail(name, "is %q: use a whole number from %d to %d", value, low, high)
		return fallback
	}
	return n
}

func (r *reader) duration(name string, fallback, low time.Duration) time.Duration {
	value := r.values[name]
	if value == "" {
		return fallback
	}
	d, err := time.ParseDuration(value)
	if err != nil || d < low {
		r.fail(name, "is %q: use a duration of at least %s, such as 30s or 2m", value, low)
		return fallback
	}
	return d
}

func (r *reader) boolean(name string) bool { return r.oneOf(name, "false", "true", "false") == "true" }

func (r *reader) list(name string) []string {
	var items []string
	for item := range strings.SplitSeq(r.values[name], ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}

func (r *reader) files(name string) []string {
	files := r.list(name)
	for _, file := range files {
		if _, err := os.Stat(file); err != nil {
			r.fail(name, "names %q: %v", file, err)
		}
	}
	return files
}

func (r *reader) address(name string) string {
	value := r.values[name]
	if value != "" && net.ParseIP(value) == nil {
		r.fail(name, "is %q: use an IP address", value)
	}
	return value
}

func (r *reader) host(name, fallback string) string {
	value := r.text(name, fallback)
	if strings.ContainsAny(value, " ,\"'\\\r\n\t") {
		r.fail(name, "is %q: use a host name or an IP address", value)
	}
	return value
}

// portOf returns the port of an address to listen at, which has to be fixed:
// peers and probes must know it beforehand.
func (r *reader) portOf(name, address string) int {
	_, port, err := net.SplitHostPort(address)
	n, portErr := strconv.Atoi(port)
	if err != nil || portErr != nil || n < 1 || n > 65535 {
		r.fail(name, "is %q: use an address to listen at, such as :9121", address)
		return 1
	}
	return n
}

func (r *reader) level(name string) slog.Level {
	var level slog.Level
	if value := r.values[name]; value != "" {
		if err := level.UnmarshalText([]byte(value)); err != nil {
			r.fail(name, "is %q: use one of debug, info, warn, error", value)
		}
	}
	return level
}

func (r *reader) secret(name string, overlap time.Duration) *Secret {
	text := r.password(name)
	if text == "" {
		return nil
	}
	return NewSecret(text, r.values[name], ReadSecret, overlap)
}

// password reads the file that the variable names.
func (r *reader) password(name string) string {
	path := r.values[name]
	if path == "" {
		return ""
	}
	password, err := ReadSecret(path)
	if err != nil {
		r.fail(name, "names no password: %v", err)
	}
	return password
}
