// Package migrate moves the data of an external master, a server outside the release, into the release. source.go sends
// commands to the external master, origin.go finds it in a cluster, survey.go polls it, admission.go decides whether the release may follow it, and
// cutover.go makes the release the new master.
package migrate

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const timeout = 2 * time.Second

// Source is the external master.
type Source struct {
	connection
	named string // the address in the values. In a cluster, any server may answer there
	part  Part
	// Fallback is the last known address of the master in its cluster. FindMaster tries it when the named address fails.
	Fallback string
}

// At returns the external master that a shard follows. Without a password there is no login.
func At(s settings.Settings, shard string) *Source {
	e := s.External
	options := resp.Options{Addr: e.Address, Username: e.Username, Password: e.Password, TLS: s.TLS.External, Timeout: timeout}
	return &Source{connection: connection{options: options}, named: e.Address, part: Part{min(cluster.Number(shard), e.Shards-1), e.Shards}}
}

// Address returns "host:port".
func (s *Source) Address() string { return s.options.Addr }

// SourceStatus is the state of the external master.
type SourceStatus struct {
	Address     string // "ip:port" at which it answered
	Upstream    string // its own master, if it is a replica
	Replid      string
	Offset      int64
	Changes     string // changes with each write of a client
	HasData     bool
	Guarded     bool // it refuses writes while it has too few replicas
	Loading     bool
	Cluster     bool     // it is in cluster mode
	Slots       slot.Set // that it serves; all without a cluster
	CutOff      bool     // it does not reach most masters of its cluster, which may have replaced it
	Master      string   // "ip:port" of the shard's master, according to this server; "" without a cluster
	SlotProblem string   // why its slots can't be copied; "" if they can
	Release     engine.Release
	Size
}

// FindMaster connects to the master that the shard follows, and returns its state. All later commands go there.
func (s *Source) FindMaster(ctx context.Context) (SourceStatus, error) {
	s.moveTo(s.named)
	state, err := s.Status(ctx)
	next := state.Master // also if that master has answered: a Service leads to another server next time
	if err != nil {
		next = s.Fallback
	}
	if next != "" && next != s.named {
		s.moveTo(next)
		state, err = s.Status(ctx)
	}
	if state.Cluster && state.Slots.Len() > 0 {
		s.Fallback = s.Address()
	}
	return state, err
}

func (s *Source) moveTo(address string) {
	s.Close()
	s.options.Addr = address
}

// Status reads the state of the server at Address.
func (s *Source) Status(ctx context.Context) (SourceStatus, error) {
	state, err := s.serverStatus(ctx)
	switch {
	case err != nil:
		return state, err
	case !state.Cluster && s.part.Shards > 1:
		state.SlotProblem = s.part.mismatch("it is not in a cluster")
		return state, nil
	case !state.Cluster:
		state.Slots = slot.All()
		return state, nil
	}
	nodes, err := s.do(ctx, "CLUSTER", "NODES")
	if err != nil {
		return SourceStatus{}, err
	}
	view, err := cluster.ParseView(nodes)
	if err != nil {
		return SourceStatus{}, err
	}
	master, problem := s.part.masterIn(view)
	if master.IP != "" {
		state.Master = net.JoinHostPort(master.IP, strconv.Itoa(master.Port))
	}
	switch {
	case problem != "":
		state.SlotProblem = problem
	case !master.Self:
		state.SlotProblem = "its slots have another master now, " + state.Master
	default:
		state.Slots, state.CutOff = master.Slots, cutOff(view)
		if len(view.Migrating)+len(view.Importing) > 0 {
			state.SlotProblem = "slots are being moved in its cluster: finish that"
		}
	}
	return state, nil
}

func (s *Source) serverStatus(ctx context.Context) (SourceStatus, error) {
	text, err := s.do(ctx, "INFO")
	var another *certs.NameError
	if errors.As(err, &another) {
		err = fmt.Errorf("%w: if it is the right server, set externalMaster.tls.serverName to a name in its certificate, or to %q", err, certs.AnyName)
	}
	if err != nil {
		return SourceStatus{}, err
	}
	state, err := read(info.Parse(text))
	_, port, _ := net.SplitHostPort(s.options.Addr)
	state.Address = net.JoinHostPort(s.conn.RemoteIP(), port)
	return state, err
}

func read(fields info.Info) (SourceStatus, error) {
	release, err := engine.FromInfo(fields["valkey_version"], fields["redis_version"])
	if err != nil {
		return SourceStatus{}, fmt.Errorf("read its INFO: %w", err)
	}
	state := SourceStatus{
		Replid:  fields["master_replid"],
		Offset:  fields.Int("master_repl_offset"),
		Changes: fields["rdb_changes_since_last_save"] + " " + fields["rdb_last_save_time"],
		HasData: fields.HasData(),
		Loading: fields.Is("loading") || fields.Is("async_loading"),
		Cluster: fields.Is("cluster_enabled"),
		Release: release,
		Size:    SizeOf(fields),
	}
	_, state.Guarded = fields["min_slaves_good_slaves"]
	if fields["role"] == "slave" {
		state.Upstream = fields["master_host"] + ":" + fields["master_port"]
	}
	return state, nil
}

// Target is the server that copies an external master.
type Target struct {
	Release engine.Release
	Room    Room
	Slots   slot.Set // that it copies
}

// Problem returns why the target can't replicate from a server in this state; "" if it can.
func (s SourceStatus) Problem(t Target) string {
	switch {
	case !t.Release.Reads(s.Release):
		return fmt.Sprintf("it is %s, whose data %s can't read: take an image of that release, or a later one", s.Release, t.Release)
	case s.SlotProblem != "":
		return s.SlotProblem
	case s.Slots != t.Slots:
		return "slots have moved in its cluster since the copy began: move them back, or " + installAgain
	case s.Upstream != "":
		return "it is a replica itself: name its master, " + s.Upstream
	default:
		return s.Misfit(t.Room)
	}
}

// directive is a setting that all releases know by this name.
const directive = "min-slaves-to-write"

// fence is added to the previous value of directive. No server has so many replicas, and the previous value can be
// calculated from the sum.
const fence = 1000000

// pause is how long the server pauses writes, in milliseconds, while the fence is set and the release catches up. It ends
// by itself if this pod fails.
const pause = "30000"

// Fence makes the server stop accepting writes until Unfence: it first pauses them, and then refuses them. When Fence returns,
// no write is acknowledged any more. Servers before 6.2 can't pause only writes, and refuse them at once.
func (s *Source) Fence(ctx context.Context, release engine.Release) error {
	if release.Since(6, 2) {
		_, err := s.do(ctx, "CLIENT", "PAUSE", pause, "WRITE")
		var refused resp.Error
		if err != nil && !(errors.As(err, &refused) && release.Since(RefusesScripts, 0)) {
			return err
		}
	}
	before, err := s.Fenced(ctx)
	if err != nil || before >= fence {
		return err
	}
	_, err = s.do(ctx, "CONFIG", "SET", directive, strconv.Itoa(before+fence))
	return err
}

// RefusesScripts is the first release whose servers also refuse writes of scripts when they have too few replicas.
const RefusesScripts = 7

// Fenced returns the number of replicas that the server needs to accept writes.
func (s *Source) Fenced(ctx context.Context) (int, error) {
	text, err := s.do(ctx, "CONFIG", "GET", directive)
	if err != nil {
		return 0, err
	}
	n, err := strconv.Atoi(text)
	if err != nil {
		return 0, fmt.Errorf("CONFIG GET %s: %w", directive, err)
	}
	return n, nil
}

// Undo returns the command that removes a fence, given the result of Fenced; "" if there is no fence.
func Undo(fenced int) string {
	if fenced < fence {
		return ""
	}
	return "CONFIG SET " + directive + " " + strconv.Itoa(fenced-fence)
}

// unfenceAgainAfter is when an earlier command, whose answer did not arrive in time, has certainly run. A server that was busy
// handles its connections in any order, so that command may run after the first attempt.
const unfenceAgainAfter = 200 * time.Millisecond

// Unfence removes the fence, and restores the previous setting.
func (s *Source) Unfence(ctx context.Context, release engine.Release) error {
	err := s.unfence(ctx, release)
	if clock.Sleep(ctx, unfenceAgainAfter) != nil {
		return err
	}
	return s.unfence(ctx, release)
}

func (s *Source) unfence(ctx context.Context, release engine.Release) error {
	fenced, err := s.Fenced(ctx)
	if err == nil && fenced >= fence {
		_, err = s.do(ctx, "CONFIG", "SET", directive, strconv.Itoa(fenced-fence))
	}
	return errors.Join(err, s.Unpause(ctx, release))
}

// Unpause ends the pause of writes. With a fence, the server then refuses them.
func (s *Source) Unpause(ctx context.Context, release engine.Release) error {
	if !release.Since(6, 2) {
		return nil
	}
	_, err := s.do(ctx, "CLIENT", "UNPAUSE")
	return err
}
