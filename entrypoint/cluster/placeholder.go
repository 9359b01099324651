package cluster

import (
	"fmt"
	"net"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

// A server in cluster mode refuses REPLICAOF. But it replicates from whatever its nodes.conf names as its master, even from a
// server without cluster mode. Such an entry is a placeholder: it has slots, and no bus. When the replica takes over, it is a
// shard with these slots, and moves them to the other shards as usual.

// noBus is the bus port of a placeholder. Nothing listens there.
const noBus = 1

// Placeholder stands for a master that is not in the cluster, or not yet.
type Placeholder struct {
	Address string // "ip:port"
	ID      string // that it will have in the cluster; if it never joins, ExternalID or OldPodID
	Slots   slot.Set
}

// Nodes returns the nodes.conf of a pod's server with this id that replicates from the placeholder. Releases since 7.2 need
// more fields.
func (p Placeholder) Nodes(pod, id string, since72 bool) string {
	ip, port, _ := net.SplitHostPort(p.Address)
	var own, its string
	if since72 {
		// With different shard ids, a master would delete its keys when a replica replaces it.
		own = ",,shard-id=" + Mark(pod) + strings.Repeat("0", 36)
		its = own + ",tls-port=" + port
	}
	return fmt.Sprintf("%s %s:%s@%d%s master - 0 0 0 connected %s\n%s :0@0%s myself,slave %[1]s 0 0 0 connected\nvars currentEpoch 0 lastVoteEpoch 0\n",
		p.ID, ip, port, noBus, its, p.Slots, id, own)
}

// ExternalID returns the id of the external master in a pod's server.
func ExternalID(pod string) string { return Mark(pod) + strings.Repeat("f", 36) }

// OldPodID returns the id of the old master in a pod's server, while the release grows into shards.
func OldPodID(pod string) string { return Mark(pod) + strings.Repeat("e", 36) }

// FollowsPlaceholder reports whether the server is a replica of a placeholder.
func (v View) FollowsPlaceholder() bool { return v.Member(v.Self().Follows).Bus == noBus }
