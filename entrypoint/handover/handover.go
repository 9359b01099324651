// Package handover brings a replica fully up to date with its master, so that it can be the next master.
package handover

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

const (
	askEvery = time.Millisecond
	// syncWait limits how long writes are paused for the target to catch up.
	syncWait = 3 * time.Second
	// MaxPause is how long the master may pause writes. Within Margin after that, the caller has to resume or refuse them:
	// the server soon executes them by itself.
	MaxPause = 2 * syncWait
	Margin   = time.Second
)

// Run makes a master pause writes, and returns once one of its replicas has all earlier ones. The replica's address is as
// the master lists it. Run calls paused as soon as writes are paused. They stay paused until CLIENT UNPAUSE, also after an error,
// but not for much longer than MaxPause.
func Run(ctx context.Context, from, to resp.Options, paused func()) error {
	server, err := resp.Dial(ctx, from)
	if err != nil {
		return fmt.Errorf("reach the master: %w", err)
	}
	defer server.Close()
	// This is the login that the master itself will need as a replica.
	target, err := resp.Dial(ctx, to)
	if err != nil {
		return fmt.Errorf("reach the target: %w", err)
	}
	defer target.Close()
	return Transfer(ctx, server, target, to.Addr, clock{time.Now()}, paused)
}

// Conn is a connection to a server: see resp.Conn.
type Conn interface {
	Do(ctx context.Context, args ...string) (resp.Value, error)
	Send(ctx context.Context, args ...string) error
}

// Clock provides the time. The simulation has its own.
type Clock interface {
	Now() time.Duration
	Sleep(time.Duration)
}

type clock struct{ began time.Time }

func (c clock) Now() time.Duration { return time.Since(c.began) }

func (c clock) Sleep(d time.Duration) { time.Sleep(d) }

// Transfer is Run with connections to the master and to the target, whose address is given.
func Transfer(ctx context.Context, server, target Conn, address string, clock Clock, paused func()) error {
	if _, err := checkSync(ctx, server, target, address); err != nil {
		return err
	}
	pause := strconv.FormatInt((MaxPause + 2*Margin).Milliseconds(), 10)
	_, err := server.Do(ctx, "CLIENT", "PAUSE", pause, "WRITE")
	paused() // also if the answer is late: the server may have done it
	if err != nil {
		return fmt.Errorf("pause writes: %w", err)
	}
	last, err := checkSync(ctx, server, target, address)
	if err != nil {
		return err
	}
	for deadline := clock.Now() + syncWait; clock.Now() < deadline; clock.Sleep(askEvery) {
		if err := target.Send(ctx, "REPLCONF", "GETACK", "*"); err != nil {
			return fmt.Errorf("ask the target for an acknowledgement: %w", err)
		}
		// Clients may wait for that acknowledgement, too: the master has to get it while it is master.
		master, err := replicationInfo(ctx, server)
		if err != nil {
			return fmt.Errorf("read the master's status: %w", err)
		}
		if acknowledged(master, address) >= last {
			return nil
		}
	}
	return fmt.Errorf("the target did not catch up within %s", syncWait)
}

// checkSync checks that the target is an in-sync replica, and returns the master's offset.
func checkSync(ctx context.Context, server, target Conn, address string) (offset int64, err error) {
	master, err := replicationInfo(ctx, server)
	if err != nil {
		return 0, fmt.Errorf("read the master's status: %w", err)
	}
	replica, err := replicationInfo(ctx, target)
	if err != nil {
		return 0, fmt.Errorf("read the target's status: %w", err)
	}
	switch {
	case master["role"] != "master":
		return 0, errors.New("this server is not master")
	case acknowledged(master, address) < 0:
		return 0, fmt.Errorf("%s is not an in-sync replica of this master", address)
	case replica["master_link_status"] != "up" || replica.Is("master_sync_in_progress"):
		return 0, errors.New("the target's link to this master is not up")
	case replica["master_replid"] != master["master_replid"]:
		return 0, errors.New("the target has another replication history")
	case replica.Int("master_repl_offset") <= 0:
		return 0, errors.New("the target has no data of this replication history")
	}
	return master.Int("master_repl_offset"), nil
}

// acknowledged returns the offset up to which a replica in sync has acknowledged the master's data; -1 if it is not in sync.
// The port does not matter: a replica announces another one with TLS.
func acknowledged(master info.Info, address string) int64 {
	host, _, _ := net.SplitHostPort(address)
	for _, r := range master.Replicas() {
		if r.IP == host && r.State == "online" && r.Lag <= 1 {
			return r.Offset
		}
	}
	return -1
}

func replicationInfo(ctx context.Context, conn Conn) (info.Info, error) {
	value, err := conn.Do(ctx, "INFO", "replication")
	if err != nil {
		return nil, err
	}
	return info.Parse(value.Str), nil
}
