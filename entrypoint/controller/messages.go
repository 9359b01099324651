//go:build linux

package controller

import (
	"errors"

	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
	"github.com/helm-valkey/helm-valkey/entrypoint/unreplicated"
)

// maxInFlight limits the number of messages to a pod that does not answer.
const maxInFlight = 4

// Envelope is a request from one pod to another, and also the response.
type Envelope struct {
	Shard    string               `json:"shard,omitempty"` // the shard that the messages are about
	Sender   Peer                 `json:"sender"`
	Messages []mastership.Message `json:"messages,omitempty"`
	Query    *ShardQuery          `json:"query,omitempty"`  // from another shard
	Report   *ShardReport         `json:"report,omitempty"` // the answer to Query
	Shrink   *cluster.Order       `json:"shrink,omitempty"` // see cluster.Order
	Repair   *server.Repair       `json:"repair,omitempty"`
	HandOver string               `json:"handOver,omitempty"` // asks the master for a handover; in the answer: why it refuses
	Replaced bool                 `json:"replaced,omitempty"` // in an answer: a later pod has the receiver's name
	// Switchover asks the master to hand over to a pod, or to the best one. The answer is a mastership.Switchover.
	Switchover *string `json:"switchover,omitempty"`
	Status     bool    `json:"status,omitempty"`  // asks for what /status shows
	Clients    *int    `json:"clients,omitempty"` // asks for the clients.Page that begins there
	// Unreplicated carries scripts and settings of clients.
	Unreplicated *unreplicated.Message `json:"unreplicated,omitempty"`
	migrate.Message
	backup.Note
}

// Peer is what a pod reports about itself to the others.
type Peer struct {
	Name    string `json:"name"`
	Address string `json:"address"` // of its server, "host:port"
	Created int64  `json:"created"` // see Start.Created
	// Announced is "host:port" by which the servers of a sharded release name it to clients.
	Announced string `json:"announced,omitempty"`
	TLS       bool   `json:"tls,omitempty"` // the server accepts TLS
	// Certificates are those of its server.
	Certificates []certs.Reported    `json:"certificates,omitempty"`
	Role         string              `json:"role"` // of its server
	Term         uint64              `json:"term"`
	Position     data.Position       `json:"position"`
	Loading      bool                `json:"loading,omitempty"`   // its data is not known yet
	Linked       bool                `json:"linked,omitempty"`    // its server follows the stream of a master
	Server       *cluster.Node       `json:"server,omitempty"`    // in the cluster of a sharded release
	Copied       string              `json:"copied,omitempty"`    // the external master that its data is a copy of
	GaveUp       bool                `json:"gaveUp,omitempty"`    // see giveup.go
	Leaving      bool                `json:"leaving,omitempty"`   // told to stop
	ReadOnly     bool                `json:"readOnly,omitempty"`  // its disk is read-only or gone
	Overflows    bool                `json:"overflows,omitempty"` // its server closes the links of replicas that read too slowly
	Passwords    settings.Validities `json:"passwords,omitempty"`
	Backup       backup.Record       `json:"backup,omitzero"`
	Restores     string              `json:"restores,omitempty"` // the backup that its shard is restored from
	Size         *migrate.Size       `json:"size,omitempty"`     // of its data. Only the old pods of a growing release report it
}

// messages is the state of the exchange with other pods.
type messages struct {
	replyTo  string               // the pod whose message is being answered
	replies  []mastership.Message // to that pod
	inFlight map[string]int       // the number of messages without an answer, by receiver
	silent   map[string]bool      // pods that did not answer the last message
}

// Incoming is a request from another pod.
type Incoming struct {
	Envelope
	Answer chan Envelope // has room for the answer
}

// Delivered is the result of sending a message.
type Delivered struct {
	To     string
	Answer Envelope
	Err    error
}

// maxUnsent limits the number of messages that wait for a record. If the disk stalls, only the latest messages matter.
const maxUnsent = 256

// sendMessages sends messages. Those that depend on a record wait until that is saved.
func (c *Controller) sendMessages(messages []mastership.Message) {
	if c.leaving.withdrawn() || len(messages) > 0 && c.copyProblem() != "" {
		return
	}
	for _, m := range messages {
		if c.records.saving() {
			c.records.outbox = append(c.records.outbox[max(0, len(c.records.outbox)-maxUnsent):], unsent{m, c.records.last})
		} else {
			c.dispatch(m)
		}
	}
}

// dispatch sends a message: in the answer if its receiver waits for one, otherwise as a new request.
func (c *Controller) dispatch(m mastership.Message) {
	if c.messages.replyTo == m.To {
		c.messages.replies = append(c.messages.replies, m)
		return
	}
	c.send(m.To, m)
}

// send sends messages to another pod. Without messages, it only exchanges Peer.
func (c *Controller) send(to string, messages ...mastership.Message) {
	ip := c.registry.ip(to)
	if ip == "" || c.messages.inFlight[to] >= maxInFlight {
		return
	}
	c.messages.inFlight[to]++
	c.Workers.Send(to, ip, Envelope{Shard: c.Settings.Shard, Sender: c.self(), Messages: messages}, nil)
}

// delivered handles the answer to a message.
func (c *Controller) delivered(d Delivered) {
	c.messages.inFlight[d.To]--
	if silent := d.Err != nil; silent != c.messages.silent[d.To] {
		c.messages.silent[d.To] = silent
		c.Log.Info("the reachability of a peer has changed", "peer", d.To, "answers", !silent, "error", d.Err)
	}
	if errors.Is(d.Err, peer.ErrForeign) {
		c.registry.entry(d.To).foreign = true
	}
	if d.Err == nil {
		c.registry.entry(d.To).lastAnswer = c.now
		c.receive(d.Answer)
	}
}

// receive handles what another pod sent.
func (c *Controller) receive(l Envelope) {
	if l.Sender.Name == "" || l.Sender.Name == c.Settings.PodName || c.registry.replaced(&l.Sender) {
		return
	}
	if c.ignores(&l.Sender) {
		return
	}
	if l.Replaced {
		c.leaveReplaced(l.Sender.Name)
	}
	c.trust(&l.Sender)
	c.registry.update(l.Sender)
	c.backups = c.backups.Join(l.Sender.Backup)
	c.Settings.Password.Learn(l.Sender.Passwords)
	if c.copyProblem() != "" {
		return
	}
	for i := range l.Messages {
		c.step(&l.Messages[i])
	}
}

// reply handles a request and answers it.
func (c *Controller) reply(r Incoming) {
	c.messages.replyTo, c.messages.replies = r.Sender.Name, nil
	c.receive(r.Envelope)
	c.messages.replyTo = ""
	r.Answer <- Envelope{Sender: c.self(), Messages: c.messages.replies, Replaced: c.registry.replaced(&r.Sender)}
}

// node returns the id of the pod's server in the cluster.
func (p *Peer) node() string {
	if p.Server == nil {
		return ""
	}
	return p.Server.ID
}
