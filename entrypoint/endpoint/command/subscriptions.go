package command

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// Subscriptions are what a client is subscribed to.
type Subscriptions struct {
	channels map[subscription]struct{}
	size     int  // bytes that they take
	fixed    bool // some can't be repeated elsewhere
}

type subscription struct {
	pattern bool
	name    string
}

// subscriptionSize is what one takes beside its name.
const subscriptionSize = 64

// Subscribed reports whether a message may say that subscriptions have changed.
func Subscribed(message []byte) bool {
	if len(message) < 6 || (message[0] != '*' && message[0] != '>') {
		return bytes.HasPrefix(message, []byte("+RESET"))
	}
	return message[1] == '3' && (message[5] == '9' || message[5] == '1') // other kinds are shorter: "message", "pmessage"
}

// Update takes in such a message.
func (s *Subscriptions) Update(message []byte) {
	if message[0] == '+' {
		*s = Subscriptions{}
		return
	}
	lines := bytes.SplitN(message, []byte("\r\n"), 5)
	if len(lines) < 5 {
		s.fixed = true
		return
	}
	kind := string(lines[2])
	header, bulk := strings.CutPrefix(string(lines[3]), "$")
	length, err := strconv.Atoi(header)
	switch {
	case kind == "sunsubscribe", !bulk, err == nil && length < 0: // it had no subscriptions to end
		return
	case err != nil || length > len(lines[4]) || kind == "ssubscribe": // only its own shard has such a channel
		s.fixed = true
		return
	}
	one := subscription{kind[0] == 'p', string(lines[4][:length])}
	_, has := s.channels[one]
	switch {
	case strings.HasSuffix(kind, "unsubscribe"):
		if has {
			delete(s.channels, one)
			s.size -= subscriptionSize + length
		}
	case !has:
		if s.channels == nil {
			s.channels = map[subscription]struct{}{}
		}
		s.channels[one] = struct{}{}
		s.size += subscriptionSize + length
	}
}

// None reports whether there are no subscriptions.
func (s *Subscriptions) None() bool { return len(s.channels) == 0 }

// any reports whether there may be a subscription, also one that can't be repeated elsewhere.
func (s *Subscriptions) any() bool { return s.fixed || !s.None() }

// Commands returns the commands that subscribe another connection to the same.
func (s *Subscriptions) Commands() (commands [][]byte) {
	for one := range s.channels {
		name := "SUBSCRIBE"
		if one.pattern {
			name = "PSUBSCRIBE"
		}
		commands = append(commands, resp.Append(nil, name, one.name))
	}
	return commands
}
