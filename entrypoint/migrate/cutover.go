//go:build linux

package migrate

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

const (
	fenceTimeout    = 10 * time.Second       // a cutover that takes longer fails, and removes the fence
	maxMissing      = 1 << 20                // how many bytes may be missing when the fence is set
	pollInterval    = 100 * time.Millisecond // between two polls before that
	catchUpInterval = 5 * time.Millisecond   // between two polls after that
	quietFor        = time.Second            // how long no client may have written to a server without a fence
	undoTimeout     = 5 * time.Second
	replicasTimeout = 3 * time.Second // limits the wait for this pod's replicas
)

// Cutover makes this pod master in place of the external one. Before that, the external master stops acknowledging writes,
// and this pod gets all writes that it has acknowledged.
type Cutover struct {
	Source      *Source      // nil if the values no longer name it
	Login       resp.Options // of this pod's server
	Target      Target
	Persistence string // as in the settings
	Replicas    bool   // the release has other pods
	WrongCopy   bool   // an earlier process of this pod's server has found that its copy is wrong
	Log         *slog.Logger
	// Writable returns an error if the promotion can't be saved to disk.
	Writable func(ctx context.Context) error
	// Commit makes this pod's server master, if its process still has this run_id. After ErrCommitted, the release may be
	// promoted, and can't go back.
	Commit func(ctx context.Context, runID string) error

	server connection
	runID  string // of the server process that is in sync
}

// ErrCommitted means that the release is promoted, or will be, in spite of a later error.
var ErrCommitted = errors.New("the release is promoted once that is over, and does not follow again")

// ErrWrongCopy means that a shard has failed to run a command of the external master.
var ErrWrongCopy = errors.New("the copy is wrong, most likely because a client of the old server has selected a database that the shards don't have: " +
	"the server's log names the command. Stop that client, " + installAgain)

// Run runs the cutover. After an error other than ErrCommitted, the release still follows the external master, and that
// accepts writes again.
func (c *Cutover) Run(ctx context.Context, o Order) error {
	ctx, cancel := context.WithTimeout(ctx, o.Timeout)
	defer cancel()
	c.server = connection{options: c.Login}
	defer c.server.Close()
	if c.Source != nil {
		defer c.Source.Close()
	} else if o.Fence != FenceGone {
		return errors.New("no value names the server that the data comes from: set externalMaster again, or promote with --source-is-gone")
	}
	if c.WrongCopy && o.Fence != FenceGone {
		return ErrWrongCopy
	}
	if err := c.Writable(ctx); err != nil {
		return err
	}
	if o.Fence == FenceGone {
		if err := c.checkGone(ctx); err != nil || o.DryRun {
			return err
		}
		return c.Commit(ctx, c.runID)
	}
	state, err := c.awaitSync(ctx)
	switch {
	case err != nil:
		return err
	case state.CutOff && o.Fence != FenceRest:
		return fmt.Errorf("%s does not reach most masters of its cluster, which may have replaced it", c.Source.Address())
	case o.Fence == FenceNone && o.DryRun:
		return nil
	case o.Fence == FenceNone:
		return c.takeOver(ctx, quietFor)
	case o.DryRun:
		_, err = c.Source.Fenced(ctx)
		return c.fenceError(err)
	default:
		return c.withFence(ctx, state)
	}
}

// withFence makes the external master refuse writes before the release takes over.
func (c *Cutover) withFence(ctx context.Context, state SourceStatus) (err error) {
	ctx, cancel := context.WithTimeout(ctx, fenceTimeout)
	defer cancel()
	address := c.Source.Address()
	c.Log.Info("fencing the external master", "address", address)
	defer func() {
		after, cancel := context.WithTimeout(context.WithoutCancel(ctx), undoTimeout)
		defer cancel()
		if err == nil || errors.Is(err, ErrCommitted) {
			// Its clients get an error now, and need not wait. An error here doesn't matter: the external master may be
			// gone.
			_ = c.Source.Unpause(after, state.Release)
			return
		}
		if undone := c.Source.Unfence(after, state.Release); undone != nil {
			err = errors.Join(err, fmt.Errorf("and %s could not be told to accept writes as before: promote again when it answers: %w", address, undone))
		}
	}()
	if err = c.Source.Fence(ctx, state.Release); err != nil {
		return c.fenceError(err)
	}
	now, err := c.Source.Status(ctx)
	if err == nil && !now.Guarded {
		err = fmt.Errorf("%s accepts writes however few replicas it has: set its min-slaves-max-lag to 10", address)
	}
	if err != nil {
		return err
	}
	return c.takeOver(ctx, 0)
}

func (c *Cutover) fenceError(err error) error {
	switch {
	case err == nil:
		return nil
	case isServerError(err):
		return fmt.Errorf("%s can't be kept from accepting writes: %w: give the user the right to it; or stop all clients that write to it, and promote with --no-fence", c.Source.Address(), err)
	default:
		return fmt.Errorf("%s does not answer: %w", c.Source.Address(), err)
	}
}

// takeOver waits for the last writes, and makes this pod master.
func (c *Cutover) takeOver(ctx context.Context, quiet time.Duration) error {
	if err := c.catchUp(ctx, quiet); err != nil {
		return err
	}
	if err := c.awaitReplicas(ctx); err != nil {
		return err
	}
	return c.Commit(ctx, c.runID)
}

// awaitSync waits until this pod's server is nearly in sync, and its data is on disk.
func (c *Cutover) awaitSync(ctx context.Context) (SourceStatus, error) {
	var last error
	for {
		state, err := c.Source.FindMaster(ctx)
		if err == nil {
			err = c.checkSync(ctx, state)
		}
		if err == nil {
			return state, nil
		}
		var late net.Error
		if last == nil || !errors.As(err, &late) || !late.Timeout() {
			// A timeout is often caused by the deadline. The error before it says more.
			last = err
		}
		if clock.Sleep(ctx, pollInterval) != nil {
			return state, fmt.Errorf("not in sync with %s: %w", c.Source.named, last)
		}
	}
}

// checkSync returns an error if this pod's server can't replace the external master yet.
func (c *Cutover) checkSync(ctx context.Context, outside SourceStatus) error {
	if problem := outside.Problem(c.Target); problem != "" {
		return errors.New(problem)
	}
	i, err := c.info(ctx)
	if err != nil {
		return err
	}
	c.runID = i["run_id"]
	switch missing := outside.Offset - i.Int("slave_repl_offset"); {
	case i.Is("loading"), i.Is("master_sync_in_progress"):
		return errors.New("the full sync from it is still running")
	case i["master_link_status"] != "up":
		return errors.New("there is no link to it")
	case i["master_replid"] != outside.Replid:
		return errors.New("its replication history differs from that of the data here")
	case missing > maxMissing:
		return fmt.Errorf("%d bytes are missing", missing)
	}
	return c.checkPersistence(i)
}

// checkPersistence returns an error if the server would lose replicated data in a crash.
func (c *Cutover) checkPersistence(i info.Info) error {
	switch c.Persistence {
	case settings.AOF:
		if !i.Is("aof_enabled") || i.Is("aof_rewrite_in_progress") || i.Is("aof_rewrite_scheduled") || i["aof_last_write_status"] != "ok" {
			return errors.New("the append-only file is not complete yet")
		}
	case settings.RDB:
		if i.Is("rdb_bgsave_in_progress") || i["rdb_last_bgsave_status"] != "ok" || i.Int("rdb_last_bgsave_time_sec") < 0 {
			return errors.New("no snapshot is saved yet")
		}
	}
	return c.checkReplicas(i)
}

// checkReplicas returns an error if the loss of this server would lose data: only an append-only file has everything, so
// otherwise a replica must have it.
func (c *Cutover) checkReplicas(i info.Info) error {
	online := func(r info.Replica) bool { return r.State == "online" }
	if c.Persistence != settings.AOF && c.Replicas && !slices.ContainsFunc(i.Replicas(), online) {
		return errors.New("no replica has the data yet, and it is not all on disk")
	}
	return nil
}

// catchUp waits until this pod's server has everything that the external master has, and no client has written there for
// a while.
func (c *Cutover) catchUp(ctx context.Context, quiet time.Duration) error {
	before, err := c.Source.Status(ctx)
	for err == nil {
		if problem := before.Problem(c.Target); problem != "" {
			return errors.New(problem) // a slot may have moved just before the fence
		}
		if err = c.awaitOffset(ctx, before); err != nil {
			break
		}
		_ = clock.Sleep(ctx, quiet)
		var now SourceStatus
		if now, err = c.Source.Status(ctx); err == nil && now.Changes == before.Changes && now.Replid == before.Replid && now.Problem(c.Target) == "" {
			return nil
		}
		if quiet == 0 && err != nil && ctx.Err() == nil {
			// It was fenced when it last answered, so every write that it acknowledged is here.
			return nil
		}
		before = now
	}
	if ctx.Err() != nil {
		return fmt.Errorf("%s still accepts writes, or this server does not catch up with it: %w", c.Source.Address(), err)
	}
	return err
}

// awaitOffset waits until this pod's server has reached the offset of the external master.
func (c *Cutover) awaitOffset(ctx context.Context, outside SourceStatus) error {
	for {
		i, err := c.info(ctx)
		switch missing := outside.Offset - i.Int("slave_repl_offset"); {
		case err != nil:
			return err
		case i["run_id"] != c.runID:
			return errRestarted
		case i["master_replid"] != outside.Replid:
			return errors.New("the replication history there differs from that of the data here")
		case c.Target.Room != Room{} && i.Diverges():
			return ErrWrongCopy
		case i["role"] == "slave" && missing <= 0:
			return nil
		case ctx.Err() != nil:
			return fmt.Errorf("%d bytes are missing: %w", missing, ctx.Err())
		}
		_ = clock.Sleep(ctx, catchUpInterval)
	}
}

var errRestarted = errors.New("this pod's server was restarted")

// awaitReplicas waits until the replicas of this pod's server have all its data: the server may fail as soon as it is
// master. They acknowledge it once a second.
func (c *Cutover) awaitReplicas(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, replicasTimeout)
	defer cancel()
	own, err := c.info(ctx)
	for err == nil {
		var now info.Info
		if now, err = c.info(ctx); err != nil {
			break
		}
		late := c.checkReplicas(now)
		for _, r := range now.Replicas() {
			if r.State == "online" && r.Offset < own.Int("slave_repl_offset") {
				late = fmt.Errorf("replica %s does not catch up with this pod", r.IP)
			}
		}
		if late == nil || ctx.Err() != nil {
			return late
		}
		_ = clock.Sleep(ctx, catchUpInterval)
	}
	return err
}

// checkGone returns an error unless the external master is lost, and this pod's server has a copy of its data.
func (c *Cutover) checkGone(ctx context.Context) error {
	i, err := c.info(ctx)
	if err != nil {
		return err
	}
	if c.Source != nil {
		state, err := c.Source.FindMaster(ctx)
		lost := err == nil && !state.Loading && !state.HasData && i.HasData() && i["master_link_status"] != "up"
		if (err == nil || isServerError(err)) && !lost {
			return fmt.Errorf("%s is not gone: it answers; promote without --source-is-gone", c.Source.Address())
		}
	}
	switch {
	case i.Is("loading"), i.Is("master_sync_in_progress"):
		return errors.New("a full sync is running, or data is being loaded")
	case !i.HasData() && c.Target.Slots == slot.All(): // one master of a cluster may have had no keys
		return errors.New("no data was copied from there: this release is empty")
	}
	c.runID = i["run_id"]
	return nil
}

func (c *Cutover) info(ctx context.Context) (info.Info, error) {
	i, err := c.server.info(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the status of this pod's server: %w", err)
	}
	return i, nil
}
