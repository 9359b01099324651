//go:build linux

package agent

import (
	"context"
	"net"
	"strconv"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/reshard"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
)

// moveAnswer is how long the server may take to move some keys.
const moveAnswer = 10 * time.Second

func (w workers) MoveSlots(move controller.SlotMove) (cancel func()) {
	ctx, cancel := context.WithCancel(context.Background())
	go func() { w.agent.report(controller.Moved{Move: move.Move, Err: w.agent.move(ctx, move)}) }()
	return cancel
}

func (a *Agent) move(ctx context.Context, move controller.SlotMove) error {
	login := a.server.Login()
	login.Username, login.Password, login.Timeout = acl.Shard, a.settings.PasswordOf(acl.Shard), moveAnswer
	open := func(ctx context.Context) (*resp.Conn, error) { return resp.Dial(ctx, login) }
	own, err := open(ctx)
	if err != nil {
		return err
	}
	defer own.Close()
	// A server moves slots with its replication login. A master has none.
	for name, value := range map[string]string{"masteruser": acl.Shard, "masterauth": login.Password} {
		if _, err := own.Do(ctx, "CONFIG", "SET", name, value); err != nil {
			return err
		}
	}
	return reshard.Source{
		Open: open, Atomic: a.release.MovesSlots(), AtOnce: move.AtOnce, Username: acl.Shard, Password: login.Password,
		Dial: func(ctx context.Context, to cluster.Node) (*resp.Conn, error) {
			address := net.JoinHostPort(to.IP, strconv.Itoa(to.Port))
			return resp.Dial(ctx, resp.Options{Addr: address, TLS: a.settings.TLSTo(address), Username: acl.Shard, Password: login.Password, Timeout: moveAnswer})
		},
	}.Move(ctx, move.Move)
}

// shrink handles an order from the shrink command, and returns the pod's state, or nil if the pod has stopped.
func (a *Agent) shrink(o cluster.Order) any {
	e := controller.ShrinkOrder{Order: o, Memory: server.MemoryLimit(server.ControlGroup), Answer: make(chan cluster.ShrinkStatus, 1)}
	a.report(e)
	select {
	case state := <-e.Answer:
		return state
	case <-a.ended:
		return nil
	}
}
