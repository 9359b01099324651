package cluster

import (
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
)

// FirstNodes returns the first nodes.conf of a pod's server. It gives the server an id that begins with the number
// of its shard. All servers remember the ids of others, so pods know to which shard a lost one belonged. Host names
// would tell the same, but some client libraries connect to any name that a server announces.
func FirstNodes(pod string) string {
	id := make([]byte, 18)
	_, _ = rand.Read(id) // never fails
	return fmt.Sprintf("%s%s :0@0 myself,master - 0 0 0 connected\nvars currentEpoch 0 lastVoteEpoch 0\n", Mark(pod), hex.EncodeToString(id))
}

// Mark returns the first digits of the ids that servers of a pod have.
func Mark(pod string) string { return fmt.Sprintf("%04x", Number(Shard(pod))) }

// Number returns the number of a shard: 1 for "a-shard-1".
func Number(shard string) int {
	number, _ := strconv.Atoi(shard[strings.LastIndexByte(shard, '-')+1:])
	return number
}

// shardOf returns the shard of a server with this id, in the release of a pod.
func shardOf(id, pod string) string {
	number, _ := strconv.ParseUint(id[:min(len(id), 4)], 16, 16)
	shard := Shard(pod)
	return shard[:strings.LastIndexByte(shard, '-')+1] + strconv.FormatUint(number, 10)
}
