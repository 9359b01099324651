//go:build linux

package controller

import (
	"maps"
	"slices"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
)

// sharding is the state of a release with shards.
type sharding struct {
	view          cluster.View // the cluster, as the server last described it
	node          cluster.Node // this pod's server, as reported to other pods
	expectedPods  []string     // the names of all pods that the release should have
	desiredShards []string     // the shards that should own slots
	shrinking     shrinking
	otherShards   map[string]*shardState // by name
	queries       []pendingQuery         // from pods of other shards
	moving        moving                 // of slots
	growth        growth
}

// Layout is the shards that the release should have.
type Layout []peer.Shard

// shardState is the last known state of another shard.
type shardState struct {
	report ShardReport
	at     time.Duration // when it was true: the lease and all ages count from then
	route  route         // where the write endpoint sends commands for its keys
}

// ShardReport is what a pod reports about its shard to other shards.
type ShardReport struct {
	Term   mastership.Term `json:"term,omitzero"` // of the master; zero: none accepts writes
	Master Peer            `json:"master,omitzero"`
	Left   time.Duration   `json:"left,omitempty"` // of its lease
	Acks   int             `json:"acks,omitempty"` // how many replicas confirm a write
	Nodes  []cluster.Node  `json:"nodes"`          // the shard's servers
	// Seeding is true until the shard has taken over the data of SeededSlots. It reports no servers then.
	Seeding     bool     `json:"seeding,omitempty"`
	SeededSlots slot.Set `json:"seededSlots,omitzero"`
	// Restores is the backup that the shard is restored from, undecided, or "".
	Restores string        `json:"restores,omitempty"`
	Waited   time.Duration `json:"waited"` // how long the query waited for this answer
}

// slots returns the slots whose commands go to the shard.
func (r *ShardReport) slots() slot.Set { return masterSlots(r.Nodes).Or(r.SeededSlots) }

// ShardQuery asks for a ShardReport. The answer comes when the shard has another master than Term's, or after
// MaxQueryWait.
type ShardQuery struct {
	Term mastership.Term `json:"term,omitzero"`
}

// MaxQueryWait is how long a query may wait. The lease in one answer has to last until the next.
const MaxQueryWait = 2 * mastership.HeartbeatInterval

// pendingQuery is a query without an answer yet.
type pendingQuery struct {
	Incoming
	at time.Duration
}

// addQuery keeps a query until there is something new.
func (c *Controller) addQuery(r Incoming) {
	c.queries = append(c.queries, pendingQuery{r, c.now})
	c.answerQueries()
}

// postponeQueries keeps a jump of the clock out of ShardReport.Waited, by which the other shard lengthens the lease.
func (c *Controller) postponeQueries(by time.Duration) {
	for i := range c.queries {
		c.queries[i].at += by
	}
}

// answerQueries answers all queries as soon as one is due. So the number of shards does not change how often the
// pod wakes up.
func (c *Controller) answerQueries() {
	if len(c.queries) == 0 {
		return
	}
	now, latest := c.now, c.reportShard()
	due := c.queries[0].at + MaxQueryWait
	waiting := c.queries[:0]
	for _, q := range c.queries {
		if q.Query.Term == latest.Term && now < due {
			waiting = append(waiting, q)
			c.wakeAt(due)
			continue
		}
		answer := latest
		answer.Seeding, answer.Restores, answer.Waited = c.seeding(), c.restoredBackup(), now-q.at
		if answer.Seeding {
			answer.SeededSlots = c.seededSlots()
		} else {
			answer.Nodes = c.shardNodes()
		}
		q.Answer <- Envelope{Report: &answer}
	}
	c.queries = waiting
}

// reportShard reports the shard's master. The caller adds the rest.
func (c *Controller) reportShard() ShardReport {
	var n ShardReport
	target, now := c.machine.Target(), c.now
	if e := c.masterPeer(target); e != nil && target.Until > now {
		// The lease of a master without replicas has no end, until it gets some.
		left := min(target.Until-now, mastership.LeaseTime-mastership.Drift)
		n.Term, n.Master, n.Left, n.Acks = target.Term, *e, left, target.Acks
		n.Master.Server = nil
	}
	return n
}

// masterPeer returns the pod of a master that accepts writes; nil if it may not accept them.
func (c *Controller) masterPeer(t mastership.Target) *Peer {
	if t.Pod == c.Settings.PodName {
		if RoleOf(c.observed.Status) != RoleMaster || c.observed.MinReplicas == mastership.Fenced {
			return nil
		}
		self := c.self()
		return &self
	}
	if e := c.registry.pods[t.Pod]; e != nil && e.Role == RoleMaster {
		return &e.Peer
	}
	return nil
}

// serverNode describes this pod's server to other pods; nil before the server answers.
func (c *Controller) serverNode() *cluster.Node {
	observed := c.observed.Status
	if observed.State != mastership.Up || c.node.ID == "" {
		return nil
	}
	node := c.node
	s := &c.status
	node.Pod, node.IP, node.Port, node.Shards = c.Settings.PodName, c.Settings.PodIP, c.Settings.AnnouncedPort(), len(c.desiredShards)
	node.TLS, node.Leaving, node.Joining = c.Settings.Encrypts(), c.leaving.requested(), !observed.Joined
	node.Exporting = c.moving.cancel != nil || observed.Asked < c.moving.ended
	node.Master = s.Leader == c.Settings.PodName && observed.Master()
	node.Ready = node.Master && observed.MinReplicas != mastership.Fenced && c.desired.MinReplicas != mastership.Fenced || observed.Linked()
	return &node
}

// formCluster runs the commands that make one cluster of all shards' servers.
func (c *Controller) formCluster() {
	if len(c.expectedPods) == 0 || c.observed.CommandsID != c.desired.CommandsID || c.seeding() {
		return
	}
	if commands := cluster.Plan(c.Settings.PodName, c.expectedPods, c.nodes(), c.view); len(commands) > 0 {
		c.Log.Info("changing the cluster", "commands", commands)
		c.desired.CommandsID++
		c.desired.Commands = commands
		c.Server.SetDesired(c.desired)
		c.Server.Wake()
		return
	}
	c.startMove()
}

// nodes returns the servers of all shards, as their pods last reported them.
func (c *Controller) nodes() []cluster.Node {
	nodes := c.shardNodes()
	for _, shard := range slices.Sorted(maps.Keys(c.otherShards)) {
		other := c.otherShards[shard]
		for _, node := range other.report.Nodes {
			node.Age += c.now - other.at
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// shardNodes returns the servers of this pod's shard.
func (c *Controller) shardNodes() (nodes []cluster.Node) {
	if own := c.serverNode(); own != nil {
		nodes = append(nodes, *own)
	}
	for _, pod := range c.registry.sorted {
		if e := c.registry.pods[pod]; e.Server != nil && !e.witness {
			node := *e.Server
			node.Age = c.now - e.lastHeard
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// ShardReported is the event that another shard has answered a query.
type ShardReported struct {
	Shard  string
	Report ShardReport
	At     time.Duration // the earliest time at which the report may be from
}

// updateShard stores the report of another shard.
func (c *Controller) updateShard(d ShardReported) {
	n := c.otherShards[d.Shard]
	if n == nil {
		n = &shardState{}
		c.otherShards[d.Shard] = n
	}
	before := n.report.slots()
	n.report, n.at = d.Report, d.At
	if c.moving.move.LostTarget(n.report.Nodes) {
		c.cancelMove()
	}
	c.trust(&n.report.Master)
	c.setShardRoute(d.Shard, n)
	if n.report.slots() != before {
		c.assignSlots()
	}
}

// masterSlots returns the slots of the masters among these servers.
func masterSlots(nodes []cluster.Node) (slots slot.Set) {
	for _, node := range nodes {
		if node.Master {
			slots = slots.Or(node.Slots)
		}
	}
	return slots
}

// setShardRoute points the write endpoint to the master of another shard.
func (c *Controller) setShardRoute(shard string, n *shardState) {
	if c.Endpoint == nil {
		return
	}
	target := mastership.Target{Pod: n.report.Master.Name, Term: n.report.Term, Acks: n.report.Acks, Until: n.at + n.report.Left}
	to := endpoint.Target{}
	if target.Pod != "" {
		to = c.remoteTarget(&n.report.Master, "")
	}
	c.setRoute(&n.route, shard, target, to)
}

// refreshShardRoutes does the same as refreshRoutes for the masters of other shards.
func (c *Controller) refreshShardRoutes() {
	for shard, n := range c.otherShards {
		n.route.stale = true
		c.setShardRoute(shard, n)
	}
}

// assignSlots tells the write endpoint which shard has which slots, as the masters report it.
func (c *Controller) assignSlots() {
	if c.Endpoint == nil {
		return
	}
	assigned := map[string]slot.Set{cluster.Shard(c.Settings.PodName): masterSlots(c.shardNodes())}
	if c.seeding() {
		assigned[c.Settings.Shard] = c.seededSlots()
	}
	for shard, n := range c.otherShards {
		assigned[shard] = n.report.slots()
	}
	if c.routes.assigned != nil && maps.Equal(assigned, c.routes.assigned) {
		return
	}
	c.routes.assigned = assigned
	c.Endpoint.Assign(assigned)
}

// setLayout stores which pods the release should have.
func (c *Controller) setLayout(l Layout) {
	c.expectedPods = nil
	for _, shard := range l {
		for _, host := range shard.Hosts {
			c.expectedPods = append(c.expectedPods, peer.PodOf(host))
		}
	}
	c.chooseShards()
}

// updateView stores the server's view of the cluster, and acts on it.
func (c *Controller) updateView(observed *server.Status) {
	c.chooseShards()
	if c.leaving.requested() && c.emptied() {
		c.leave()
	}
	if observed.State != mastership.Up {
		c.view, c.node = c.view.Silent(), cluster.Node{}
		return
	}
	view, err := cluster.ParseView(observed.Nodes)
	if err != nil {
		c.Log.Warn("can't parse the server's CLUSTER NODES", "error", err)
		return
	}
	now := c.now
	c.view = view.After(c.view, now)
	c.node = c.view.Report(c.Settings.PodName, c.nodes(), now)
	c.assignSlots()
	c.formCluster()
}

// clusterMaster returns the id of the server's master in the cluster, and whether it belongs to another shard.
func (c *Controller) clusterMaster() (master string, inOtherShard bool) {
	master = c.view.Self().Follows
	for _, other := range c.otherShards {
		inOtherShard = inOtherShard || slices.ContainsFunc(other.report.Nodes, func(n cluster.Node) bool { return n.ID == master && master != "" })
	}
	return master, inOtherShard
}
