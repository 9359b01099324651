package command

import (
	"bufio"
	"bytes"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// WaitChannel gets an empty message when a client's WAIT has to count writes that it sent over
// another connection. Every user needs the right to publish there.
const WaitChannel = "__entrypoint:wait"

// MarkChannel is the prefix of the channels for marks, which show how up to date a replica is.
const MarkChannel = "__entrypoint:mark:"

// MoveChannel is the prefix of the channels for marks that tell a subscriber's messages from two masters apart. Every user
// needs the right to use them.
const MoveChannel = "__entrypoint:move:"

// HelloChannel is where Sentinels greet each other.
const HelloChannel = "__sentinel__:hello"

// Session is what a client's connection has become by its commands.
type Session struct {
	Own      bool // needs an upstream of its own from now on
	Multi    bool // a transaction is open
	Blocking bool // a command that may wait for other clients is under way
	Opaque   bool // replies no longer pair with commands: bytes pass as they are
	// Listening is set if the session is opaque because the client changed its subscriptions. Such a command can have
	// several replies, and messages come in between. The reply to Probe says whether each command has one reply again.
	Listening  bool
	subscribed bool // by the last reply to Probe, the server refuses most commands
	// Certified is set while the client is the user that its certificate names: it has not logged in.
	Certified bool

	Subscriptions Subscriptions

	// By their notes, the last commands that the server accepted, as they are sent to the next one.
	accepted [noteReset][]byte

	last     Note // of the last command that was sent
	watching bool // keys may be watched
	watched  bool // … and were before the last WATCH
	sticky   bool // has state that cannot be restored
	void     bool // watched keys may have changed: the next transaction must not run
	scripts  bool // the open transaction has scripts
}

// Movable reports whether the connection can go on at another server. An open transaction has to be sent there again.
func (s *Session) Movable() bool { return !s.Fixed() && !s.Blocking }

// Pinned reports whether the next command has to go to the same server as the last.
func (s *Session) Pinned() bool { return s.Multi || (s.watching && !s.void) || s.Fixed() }

// Fixed reports whether the connection has state that only one server can have.
func (s *Session) Fixed() bool { return s.sticky || s.Opaque }

// Listens reports whether the connection has no other state than its login and subscriptions that can go on at another server.
func (s *Session) Listens() bool {
	return s.Listening && !s.sticky && !s.watching && !s.Subscriptions.fixed
}

// Watches reports whether keys may be watched.
func (s *Session) Watches() bool { return s.watching }

// Forget updates the session when the server no longer watches its keys: the next transaction must not run.
func (s *Session) Forget() { s.watching, s.void = true, true }

// Unwatch updates the session when the server watches no keys.
func (s *Session) Unwatch() { s.watching = false }

// Restart updates the session when an open transaction is to be sent again.
func (s *Session) Restart() { s.Multi, s.last = false, 0 }

// NullArray is what EXEC returns if a watched key has changed.
func (s *Session) NullArray() []byte {
	if s.accepted[noteHello] != nil {
		return []byte("_\r\n")
	}
	return []byte("*-1\r\n")
}

// Login returns the commands that make a new upstream the same as the one before.
func (s *Session) Login() (commands [][]byte) {
	for _, command := range s.accepted {
		if command != nil {
			commands = append(commands, command)
		}
	}
	return commands
}

// Alone reports whether all commands before this one have to be answered before it is
// sent. Servers up to Valkey 8.1 and Redis 8.0 do not answer a failed login while other
// replies are still to be sent. UNWATCH releases the connection from its shard, and commands such as
// CLIENT CACHING tie it to one, but only if the server accepts them.
func (s *Session) Alone(i Intent) bool {
	return i.Opaque || i.Note == noteAuth || i.Note == noteHello || s.last == noteReset || s.last == noteUnwatch || s.last == noteSticky
}

// Opening reports whether this command or the one before it opens a transaction.
func (s *Session) Opening(i Intent) bool { return i.Note == noteMulti || s.last == noteMulti }

// Sent updates the session for a command that is on its way.
func (s *Session) Sent(i Intent) {
	switch {
	case i.Reset:
		*s = Session{Own: true, Opaque: true, Listening: true}
	case s.subscribed:
		s.Listening = false // the server answers with an error that looks like the reply to Probe
	}
	s.last = i.Note
	s.Own = s.Own || i.keep
	s.sticky = s.sticky || i.sticky
	s.Listening = s.Listening || (i.listen && !s.Opaque && !s.Multi)
	s.Opaque = s.Opaque || i.Opaque
	s.Blocking = s.Blocking || i.Traits&blocking != 0
	s.Multi = (s.Multi && !i.ends) || i.Note == noteMulti
	s.scripts = (s.scripts && !i.ends) || i.script
	s.void = s.void && !i.ends
	if i.watch {
		s.watched = s.watching
	}
	s.watching = (s.watching && !i.ends) || i.watch
}

// Probe is sent when a client that has changed its subscriptions sends another command. Every user may run it, and no
// other command has the same reply.
var Probe = resp.Append(nil, "HELLO", "1")

// Probed reports whether a line is the reply to Probe. Old servers don't know HELLO, nor some of the commands before it.
func Probed(line []byte) bool {
	for _, prefix := range [...]string{"-ERR Can't execute 'hello'", "-ERR unknown command 'HELLO'", "-ERR unknown command `HELLO`"} {
		if bytes.HasPrefix(line, []byte(prefix)) {
			return true
		}
	}
	return subscriptionsEnded(line)
}

func subscriptionsEnded(line []byte) bool { return bytes.HasPrefix(line, []byte("-NOPROTO")) }

// MayPass reports whether the next command can be sent without waiting for the reply to Probe.
func (s *Session) MayPass(r *wire.Request) bool {
	return !s.Listening || s.subscribed || listeningCommands[string(r.Name())] || string(r.Name()) == "ping"
}

// ProbeAnswered updates the session for the reply to Probe.
func (s *Session) ProbeAnswered(line []byte) {
	if s.subscribed = !subscriptionsEnded(line); s.subscribed {
		return
	}
	s.Opaque, s.Listening = false, false
	s.sticky = s.sticky || s.accepted[noteHello] != nil // with RESP3 the client may still be subscribed
}

// Denied updates the session for a command that the server answered with an error.
func (s *Session) Denied(n Note) {
	switch {
	case n == noteMulti:
		s.Multi = false
	case n == noteWatch && s.last == noteWatch:
		s.watching = s.watched
	}
}

// Accepted updates the session for a command that succeeded. The command is nil if it was
// too long to be kept.
func (s *Session) Accepted(n Note, command []byte) {
	switch n {
	case noteMulti, noteWatch:
		return
	case noteUnwatch:
		s.watching, s.void = false, false
		return
	case noteSticky:
		s.sticky, s.Own = true, true
		return
	case noteReset:
		*s = Session{Own: true}
		return
	}
	args := split(command)
	if len(args) == 0 {
		s.sticky = true
		return
	}
	switch n {
	case noteAuth:
		s.authenticated(args[1:])
	case noteHello:
		s.greeted(args[1:])
	case noteTracking:
		// With OPTIN the server tracks nothing before CLIENT CACHING.
		if len(args) != 4 || !strings.EqualFold(args[3], "OPTIN") {
			s.sticky = true
			return
		}
		fallthrough
	default:
		s.accepted[n] = bytes.Clone(command)
	}
}

// Size is how many bytes are kept to make a new upstream the same as the one before.
func (s *Session) Size() (bytes int) {
	for _, command := range s.accepted {
		bytes += cap(command)
	}
	return bytes + s.Subscriptions.size
}

// LoggedIn reports whether there was a login.
func (s *Session) LoggedIn() bool { return s.accepted[noteAuth] != nil }

// LogIn makes new upstreams log in as the default user.
func (s *Session) LogIn(password string) { s.authenticated([]string{password}) }

// Auth is the last login, in the form of DefaultLogin for the default user; "" if there was none.
func (s *Session) Auth() string { return string(s.accepted[noteAuth]) }

// Names returns the user of the last login, and the name that the client has given itself. Either may be "".
func (s *Session) Names() (user, name string) {
	if args := split(s.accepted[noteAuth]); len(args) == 3 {
		user = args[1]
	}
	if args := split(s.accepted[noteName]); len(args) == 3 {
		name = args[2]
	}
	return user, name
}

// DefaultLogin is the command that logs in as the default user.
func DefaultLogin(password string) string { return string(UserLogin("default", password)) }

// IsDefaultLogin reports whether a command is a DefaultLogin.
func IsDefaultLogin(command string) bool {
	before, _, _ := strings.Cut(DefaultLogin(""), "$0")
	return strings.HasPrefix(command, before)
}

// UserLogin is the command that logs in as a user.
func UserLogin(user, password string) []byte { return resp.Append(nil, "AUTH", user, password) }

// authenticated keeps the arguments of the last AUTH. The default user's name may be
// left out, except where any password is accepted.
func (s *Session) authenticated(args []string) {
	s.Certified = false
	switch {
	case len(args) == 1:
		s.accepted[noteAuth] = []byte(DefaultLogin(args[0]))
	case len(args) == 2:
		s.accepted[noteAuth] = UserLogin(args[0], args[1])
		s.Own = s.Own || args[0] != "default"
	}
}

// greeted takes HELLO apart: HELLO protover [AUTH user password] [SETNAME name].
func (s *Session) greeted(args []string) {
	if len(args) == 0 {
		return
	}
	s.accepted[noteHello] = nil
	if args[0] != "2" {
		s.accepted[noteHello] = resp.Append(nil, "HELLO", args[0])
	}
	for at := 1; at < len(args); {
		switch {
		case strings.EqualFold(args[at], "AUTH") && at+2 < len(args):
			s.authenticated(args[at+1 : at+3])
			at += 3
		case strings.EqualFold(args[at], "SETNAME") && at+1 < len(args):
			s.accepted[noteName] = resp.Append(nil, "CLIENT", "SETNAME", args[at+1])
			s.Own = true
			at += 2
		default:
			s.sticky = true
			return
		}
	}
}

// split returns the arguments of a whole command. It returns none if there may be quotes,
// which inline commands can have.
func split(command []byte) (args []string) {
	if !bytes.HasPrefix(command, []byte("*")) {
		if bytes.ContainsAny(command, `"'`) {
			return nil
		}
		for word := range wire.Arguments(command) {
			args = append(args, string(word))
		}
		return args
	}
	v, _ := resp.Read(bufio.NewReaderSize(bytes.NewReader(command), len(command)))
	for _, arg := range v.Array {
		args = append(args, arg.Str)
	}
	return args
}
