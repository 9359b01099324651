// Package reshard moves slots with their keys from this pod's server to another one, while clients read and write. It can
// be interrupted at any time: a slot that is partly moved shows in the servers' views, and cluster.NextMove returns it
// again.
package reshard

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// Source is the server that slots are moved from.
type Source struct {
	// Open connects to it. An answer can take as long as timeout.
	Open func(context.Context) (*resp.Conn, error)
	// Atomic: it moves any number of slots at once (Valkey 9.0 and later). It then uses its replication login.
	Atomic bool
	// AtOnce is the largest number of slots that move at once, at least 1. After each such part, the old server deletes
	// the keys, and the new server's replicas catch up. Clients wait during that time, so parts must be small.
	AtOnce int

	// Dial connects to the other server as a user that may run CLUSTER and FUNCTION.
	Dial func(context.Context, cluster.Node) (*resp.Conn, error)
	// Username and Password are the login with which the server writes keys to the other one.
	Username, Password string
}

const (
	timeout      = 5 * time.Second
	pollInterval = 100 * time.Millisecond
	batch        = 100 // keys
	atOnce       = 16  // slots
)

// link is a pair of connections, to both servers.
type link struct {
	Source
	source, target *resp.Conn
}

func (s Source) link(ctx context.Context, to cluster.Node) (link, error) {
	own, err := s.Open(ctx)
	if err != nil {
		return link{}, err
	}
	target, err := s.Dial(ctx, to)
	if err != nil {
		own.Close()
	}
	return link{s, own, target}, err
}

func (l link) close() {
	l.source.Close()
	l.target.Close()
}

// Move moves slots, and returns when all have moved.
func (s Source) Move(ctx context.Context, move cluster.Move) error {
	l, err := s.link(ctx, move.To)
	if err != nil {
		return err
	}
	defer l.close()
	if move.To.Slots.Len() == 0 {
		if err := l.copyFunctions(ctx); err != nil {
			return err
		}
	}
	if s.Atomic && !move.Open {
		return l.moveAtOnce(ctx, move)
	}
	if err := l.checkOwner(ctx, move); err != nil {
		return err
	}
	if err := l.raiseEpoch(ctx); err != nil {
		return err
	}
	return s.moveEach(ctx, move)
}

// checkOwner makes sure that the other server knows an owner of the slots, or it would refuse their keys. It learns that from
// the cluster, except for slots that it is importing.
func (l link) checkOwner(ctx context.Context, move cluster.Move) error {
	nodes, err := l.target.Do(ctx, "CLUSTER", "NODES")
	if err != nil {
		return err
	}
	view, err := cluster.ParseView(nodes.Str)
	unknown := move.Slots.Without(view.Owned())
	switch {
	case err != nil, unknown.Len() == 0:
		return err
	case !move.Open:
		return fmt.Errorf("move slots: the other server does not know the owner of %d slots yet", unknown.Len())
	}
	id, err := l.source.Do(ctx, "CLUSTER", "MYID")
	if err == nil {
		_, err = l.target.Do(ctx, "CLUSTER", "SETSLOT", unknown.String(), "NODE", id.Str)
	}
	return err
}

// copyFunctions copies functions to a new shard, because clients call them in every shard.
func (l link) copyFunctions(ctx context.Context) error {
	functions, err := l.source.Do(ctx, "FUNCTION", "DUMP")
	if err != nil {
		return fmt.Errorf("read functions: %w", err)
	}
	if _, err := l.target.Do(ctx, "FUNCTION", "RESTORE", functions.Str, "REPLACE"); err != nil {
		return fmt.Errorf("copy functions: %w", err)
	}
	return nil
}

// raiseEpoch gives the other server a later configuration epoch than this one has. For a moment after a slot has moved,
// some cluster messages still name its old owner. If the old owner had the later epoch, the new one would give the slot
// back and delete its keys.
func (l link) raiseEpoch(ctx context.Context) error {
	for began := time.Now(); ; {
		own, err := epoch(ctx, l.source)
		if err != nil {
			return err
		}
		// It may not know this server's epoch yet.
		if _, err := l.target.Do(ctx, "CLUSTER", "BUMPEPOCH"); err != nil {
			return err
		}
		target, err := epoch(ctx, l.target)
		switch {
		case err != nil:
			return err
		case target > own:
			return nil
		case time.Since(began) > timeout:
			return fmt.Errorf("move slots: the other server does not learn of epoch %d", own)
		}
		if err := clock.Sleep(ctx, pollInterval); err != nil {
			return err
		}
	}
}

func epoch(ctx context.Context, server *resp.Conn) (int64, error) {
	answer, err := server.Do(ctx, "CLUSTER", "INFO")
	return info.Parse(answer.Str).Int("cluster_my_epoch"), err
}

// moveEach moves slots one by one, several at a time. Before a server answers SETSLOT, it and its replicas write to
// their disks: once for all that have come together.
func (s Source) moveEach(ctx context.Context, move cluster.Move) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	slots := make(chan string)
	var workers sync.WaitGroup
	for range min(atOnce, move.Slots.Len()) {
		workers.Go(func() {
			if err := s.moveFrom(ctx, slots, move.To); err != nil {
				cancel(err)
			}
		})
	}
	for _, r := range move.Slots.Ranges() {
		for i := r[0]; i <= r[1] && ctx.Err() == nil; i++ {
			select {
			case slots <- strconv.Itoa(i):
			case <-ctx.Done():
			}
		}
	}
	close(slots)
	workers.Wait()
	return context.Cause(ctx)
}

// moveFrom moves the slots that it receives.
func (s Source) moveFrom(ctx context.Context, slots <-chan string, to cluster.Node) error {
	l, err := s.link(ctx, to)
	if err != nil {
		return err
	}
	defer l.close()
	id, err := l.source.Do(ctx, "CLUSTER", "MYID")
	if err != nil {
		return err
	}
	for i := range slots {
		if err := l.moveSlot(ctx, id.Str, to, i); err != nil {
			return fmt.Errorf("move slot %s: %w", i, err)
		}
	}
	return nil
}

// moveSlot moves one slot in steps. Each can be repeated.
func (l link) moveSlot(ctx context.Context, own string, to cluster.Node, i string) error {
	if _, err := l.target.Do(ctx, "CLUSTER", "SETSLOT", i, "IMPORTING", own); err != nil {
		return err
	}
	if _, err := l.source.Do(ctx, "CLUSTER", "SETSLOT", i, "MIGRATING", to.ID); err != nil {
		return err
	}
	for {
		keys, err := l.source.Do(ctx, "CLUSTER", "GETKEYSINSLOT", i, strconv.Itoa(batch))
		if err != nil {
			return err
		}
		if len(keys.Array) == 0 {
			break
		}
		// A key on both servers was copied by an interrupted MIGRATE: this server's copy is newer.
		command := []string{"MIGRATE", to.IP, strconv.Itoa(to.Port), "", "0", strconv.FormatInt(timeout.Milliseconds(), 10), "REPLACE"}
		if l.Password != "" {
			command = append(command, "AUTH2", l.Username, l.Password)
		}
		command = append(command, "KEYS")
		for _, key := range keys.Array {
			command = append(command, key.Str)
		}
		if _, err := l.source.Do(ctx, command...); err != nil {
			return err
		}
	}
	// The new owner first. Otherwise the slot would have no owner for a moment.
	if _, err := l.target.Do(ctx, "CLUSTER", "SETSLOT", i, "NODE", to.ID); err != nil {
		return err
	}
	_, err := l.source.Do(ctx, "CLUSTER", "SETSLOT", i, "NODE", to.ID)
	return err
}

// moveAtOnce lets the server move the slots, part by part. If a move is already running, it only waits for that.
func (l link) moveAtOnce(ctx context.Context, move cluster.Move) error {
	last, err := l.job(ctx)
	if err != nil {
		return err
	}
	if !last.ended() {
		return l.watch(ctx, last)
	}
	for moved := 0; moved < move.Slots.Len(); moved += l.AtOnce {
		command := []string{"CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"}
		for _, r := range move.Slots.Part(moved, l.AtOnce).Ranges() {
			command = append(command, strconv.Itoa(r[0]), strconv.Itoa(r[1]))
		}
		if _, err := l.source.Do(ctx, append(command, "NODE", move.To.ID)...); err != nil {
			return fmt.Errorf("move slots: %w", err)
		}
		if err := l.watch(ctx, job{}); err != nil {
			return err
		}
	}
	return nil
}

// watch waits until the server has moved the slots.
func (l link) watch(ctx context.Context, last job) error {
	for since := time.Now(); ; {
		if err := clock.Sleep(ctx, pollInterval); err != nil {
			return errors.Join(err, l.cancel(context.WithoutCancel(ctx)))
		}
		now, err := l.job(ctx)
		switch {
		case err != nil:
			return err
		case now.state == "success":
			return nil
		case now.ended():
			return fmt.Errorf("move slots: %s: %s", now.state, now.message)
		case now != last:
			last, since = now, time.Now()
		case time.Since(since) > 2*timeout:
			return errors.Join(fmt.Errorf("move slots: no progress in state %q", now.state), l.cancel(ctx))
		}
	}
}

func (l link) cancel(ctx context.Context) error {
	_, err := l.source.Do(ctx, "CLUSTER", "CANCELSLOTMIGRATIONS")
	if resp.IsCode(err, "ERR") {
		return nil // it has just ended
	}
	return err
}

// job is the server's last move. Acknowledged is when the other server last answered.
type job struct{ state, message, acknowledged string }

func (j job) ended() bool {
	return slices.Contains([]string{"", "success", "failed", "cancelled"}, j.state)
}

func (l link) job(ctx context.Context) (job, error) {
	all, err := l.source.Do(ctx, "CLUSTER", "GETSLOTMIGRATIONS")
	if err != nil || len(all.Array) == 0 {
		return job{}, err
	}
	var j job
	fields := all.Array[0].Array
	for i := 0; i+1 < len(fields); i += 2 {
		switch value := fields[i+1].Str; fields[i].Str {
		case "state":
			j.state = value
		case "message":
			j.message = value
		case "last_ack_time":
			j.acknowledged = value
		}
	}
	return j, nil
}
