// Package clients describes who is connected to a release: for process 1, which lists the clients of its write endpoint, and for
// the commands that show them. It knows nothing of what clients send.
package clients

import (
	"net"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Client is one connection.
type Client struct {
	Pod      string        `json:"pod,omitempty"`
	Direct   bool          `json:"direct,omitempty"` // to the server, not to the write endpoint
	Address  string        `json:"address"`
	User     string        `json:"user,omitempty"` // "": it has not logged in yet
	Name     string        `json:"name,omitempty"` // from CLIENT SETNAME
	Age      time.Duration `json:"age"`
	Idle     time.Duration `json:"idle"`               // since it last sent something
	Commands int           `json:"commands,omitempty"` // under way
	State    string        `json:"state,omitempty"`    // one of the constants; "": nothing special
}

// The states of a client.
const (
	Blocked     = "blocked" // in a command such as BLPOP
	Subscribed  = "subscribed"
	Transaction = "transaction"
	Waiting     = "waiting" // for a master
)

// Page is a part of the write endpoint's clients.
type Page struct {
	Clients []Client `json:"clients"`
	Next    int      `json:"next,omitempty"` // where the next page begins; 0: this is the last
	Error   string   `json:"error,omitempty"`
}

func (c Client) host() string {
	host, _, _ := net.SplitHostPort(c.Address)
	return host
}

// ParseList returns the direct clients in a reply to CLIENT LIST. It leaves out the release's own connections: those through the
// local socket, of internal users, and from the write endpoints of other pods, whose IP addresses are given.
func ParseList(list string, pods []string) (found []Client) {
	for line := range strings.Lines(list) {
		fields := map[string]string{}
		for field := range strings.FieldsSeq(line) {
			name, value, _ := strings.Cut(field, "=")
			fields[name] = value
		}
		seconds := func(name string) time.Duration {
			n, _ := strconv.Atoi(fields[name])
			return time.Duration(n) * time.Second
		}
		c := Client{Direct: true, Address: fields["addr"], User: fields["user"], Name: fields["name"], Age: seconds("age"), Idle: seconds("idle")}
		switch flags := fields["flags"]; {
		case strings.ContainsAny(flags, "UM"), strings.HasPrefix(c.User, "_"), slices.Contains(pods, c.host()):
			continue
		case strings.Contains(flags, "b"):
			c.State, c.Commands = Blocked, 1
		case strings.ContainsAny(flags, "PO"):
			c.State = Subscribed
		case strings.Contains(flags, "x"):
			c.State = Transaction
		}
		found = append(found, c)
	}
	return found
}
