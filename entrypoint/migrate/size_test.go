package migrate

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
)

func TestMisfit(t *testing.T) {
	size := SizeOf(info.Parse("used_memory:13631488\nused_memory_startup:1048576\nmem_replication_backlog:2097152\ndb0:keys=5\ndb3:keys=200,expires=0\n"))
	require.Empty(t, size.Misfit(Room{}), "a release without shards")
	require.Empty(t, size.Misfit(Room{Databases: 4, Memory: 10 << 20}))
	require.Contains(t, size.Misfit(Room{Databases: 3}), "it has 200 keys in database 3")
	require.Contains(t, size.Misfit(Room{Databases: 4, Memory: 9 << 20}), "need 10 MiB of memory, and a shard has room for 9")
}
