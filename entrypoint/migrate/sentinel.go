package migrate

import (
	"context"
	"net"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
)

// Watched reports whether the server is a master with Sentinels, and returns the addresses of its replicas outside the release.
// A server that does not tell counts as one without Sentinels.
func (s *Source) Watched(ctx context.Context) (replicas []string, watched bool) {
	i, err := s.info(ctx)
	if err != nil || i["role"] != "master" {
		return nil, false
	}
	// Each Sentinel subscribes to this channel.
	if reply, err := s.conn.Do(ctx, "PUBSUB", "NUMSUB", "__sentinel__:hello"); err != nil || len(reply.Array) != 2 || reply.Array[1].Int == 0 {
		return nil, false
	}
	for _, r := range i.Replicas() {
		if r.Port != strconv.Itoa(conf.ClosedPort) {
			replicas = append(replicas, net.JoinHostPort(r.IP, r.Port))
		}
	}
	return replicas, true
}

// Electable reports whether Sentinels may promote the replica at an address.
func (s *Source) Electable(ctx context.Context, address string) (bool, error) {
	replica := connection{options: s.options}
	replica.options.Addr = address
	defer replica.Close()
	i, err := replica.info(ctx)
	return err == nil && i["slave_priority"] != "0", err
}
