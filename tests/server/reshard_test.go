//go:build server

package server

import (
	"context"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/reshard"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// A server refuses the keys of a slot whose owner it does not know. Once it imports the slot, it never learns the owner.
func TestMoveToAServerThatDoesNotKnowTheOwner(t *testing.T) {
	t.Parallel()
	r := release.New(t, release.Options{Shards: 3})
	servers := r.RunOutsideCluster(engineNamed(t, "redis-8.0"), release.Port, "", "cluster-require-full-coverage no", "0-16382", "16383-16383").Servers
	from, to, i := servers[0], servers[1], slot.Of([]byte("key"))
	from.Do("SET", "key", "value")
	to.Do("CLUSTER", "SETSLOT", strconv.Itoa(i), "IMPORTING", from.ID())
	to.Do("CLUSTER", "DELSLOTS", strconv.Itoa(i))
	source := reshard.Source{
		Open: func(ctx context.Context) (*resp.Conn, error) { return r.Connect(ctx, from.Address()) },
		Dial: func(ctx context.Context, _ cluster.Node) (*resp.Conn, error) { return r.Connect(ctx, to.Address()) },
	}
	move := cluster.Move{To: cluster.Node{ID: to.ID(), IP: to.Host(), Port: 6379}}
	move.Slots.Add(i, i)
	require.ErrorContains(t, source.Move(t.Context(), move), "does not know the owner of 1 slots")
	move.Open = true
	require.NoError(t, source.Move(t.Context(), move))
	require.Equal(t, "value", to.Do("GET", "key").Str)
}
