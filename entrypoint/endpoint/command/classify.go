package command

import (
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
)

// Note is what a command means for its session once the server has answered it. Zero:
// nothing.
type Note uint8

const (
	noteAuth Note = iota + 1
	noteSelect
	noteName
	noteEvict
	noteTouch
	noteHello
	noteTracking
	noteReset
	noteMulti
	noteWatch
	noteUnwatch
	noteSticky
)

// Login reports whether the command changes what Login returns.
func (n Note) Login() bool { return n >= noteAuth && n <= noteReset }

// Watches reports whether the command watches keys.
func (n Note) Watches() bool { return n == noteWatch }

// Selects reports whether the command selects a database.
func (n Note) Selects() bool { return n == noteSelect }

// Opens reports whether the command opens a transaction.
func (n Note) Opens() bool { return n == noteMulti }

// Intent is what one command needs.
type Intent struct {
	Traits
	About  Command // what the server's table says
	Note   Note
	Own    bool // an upstream of its own
	Opaque bool // makes the session opaque
	Wait   bool // WAIT, which is about the connection's own writes
	Multi  bool // belongs to a transaction
	Queued bool // … and only runs with its EXEC
	Void   bool // EXEC of a transaction that must not run
	Reset  bool // RESET of a subscriber: its reply is passed on like a message

	keep   bool // all commands after it need an upstream of their own, too
	listen bool // changes subscriptions
	sticky bool
	watch  bool
	ends   bool // ends a transaction
	script bool // queues a script
}

// After these commands the server sends a stream of data. REPLCONF may have no reply.
var opaqueCommands = map[string]bool{"monitor": true, "sync": true, "psync": true, "replconf": true}

// Commands that change subscriptions. The server sends a reply for each argument.
var listeningCommands = map[string]bool{
	"subscribe": true, "psubscribe": true, "ssubscribe": true,
	"unsubscribe": true, "punsubscribe": true, "sunsubscribe": true,
}

// Subcommands of CLIENT that leave nothing on the connection that matters.
var passingClient = map[string]bool{
	"capa": true, "getname": true, "getredir": true, "help": true, "id": true, "info": true, "kill": true, "list": true,
	"pause": true, "trackinginfo": true, "unblock": true, "unpause": true,
}

// Classify returns what a command needs. The table is nil until the server has sent it.
func (s *Session) Classify(t Table, r *wire.Request) Intent {
	if s.Listening {
		return Intent{Own: true, Opaque: true, Reset: string(r.Name()) == "reset"}
	}
	about, listed := t[string(r.Name())]
	i := classify(t, about, listed, r)
	if i.Note == noteHello && string(r.Subcommand()) == "2" && s.Subscriptions.any() {
		// In RESP2 a message looks like a reply, so the connection is a subscriber again.
		i = Intent{Own: true, keep: true, Opaque: true, listen: true}
	}
	i.About = about
	if !s.Multi {
		return i
	}
	i.Multi, i.Queued = true, !i.ends
	if i.Queued {
		// It neither runs nor blocks yet.
		i.script = i.Traits.Scripted()
		i.Traits &^= scripted | blocking
	} else if i.Traits&Writes != 0 {
		i.Void = s.void
		if s.scripts {
			i.Traits |= scripted
		}
	}
	if i.Queued && i.Note != noteReset {
		// That it is queued does not mean that it will run. The server refuses WATCH and another MULTI.
		i.sticky = i.sticky || (i.Note != 0 && i.Note != noteWatch && i.Note != noteUnwatch && i.Note != noteMulti)
		i.Note, i.Wait = 0, false
	}
	return i
}

// classify knows the commands that concern the connection: they are the same in all releases.
// The others are in the server's table.
func classify(t Table, about Command, listed bool, r *wire.Request) Intent {
	name := r.Name()
	known := about.Traits
	if known&stateless != 0 {
		return Intent{Traits: known, Own: r.Inline}
	}
	switch string(name) {
	case "auth":
		return Intent{Own: true, Note: noteAuth}
	case "hello":
		return Intent{Own: true, Note: noteHello}
	case "select":
		return Intent{Own: true, keep: true, Note: noteSelect}
	case "reset":
		return Intent{Own: true, keep: true, Note: noteReset}
	case "client":
		return classifyClient(string(r.Subcommand()))
	case "multi":
		return Intent{Own: true, keep: true, Multi: true, Note: noteMulti}
	case "exec":
		return Intent{Own: true, keep: true, ends: true, Traits: Writes}
	case "discard":
		return Intent{Own: true, keep: true, ends: true}
	case "watch":
		return Intent{Own: true, keep: true, watch: true, Note: noteWatch}
	case "unwatch":
		return Intent{Own: true, keep: true, Note: noteUnwatch}
	case "wait", "waitaof":
		return Intent{Own: true, keep: true, Wait: true, Traits: blocking}
	case "readonly", "readwrite", "asking":
		return Intent{Own: true, keep: true, sticky: true}
	case "script":
		return Intent{Own: true, keep: true, sticky: string(r.Subcommand()) == "debug"}
	}
	if listen := listeningCommands[string(name)]; listen || opaqueCommands[string(name)] {
		return Intent{Own: true, keep: true, Opaque: true, listen: listen}
	}
	if !listed {
		known = Writes
		if t != nil || strings.HasPrefix(string(name), "eval") || strings.HasPrefix(string(name), "fcall") {
			known |= scripted // it may have been renamed
		}
	}
	return Intent{Traits: known, Own: true, keep: t != nil}
}

// Subcommands of CLIENT that are sent to the next server, too.
var clientNotes = map[string]Note{"setname": noteName, "no-evict": noteEvict, "no-touch": noteTouch, "tracking": noteTracking}

func classifyClient(subcommand string) Intent {
	i := Intent{Own: true, keep: true}
	switch {
	case subcommand == "setinfo":
		// The name of the client's library: almost every client sends it, and it is no
		// reason for an upstream of its own.
		i.keep = false
	case clientNotes[subcommand] != 0:
		i.Note = clientNotes[subcommand]
	case subcommand == "reply" || strings.ContainsAny(subcommand, `"'`): // an inline command may quote it
		i.Opaque = true
	case !passingClient[subcommand]:
		// Many clients begin with one that their server may not know. If it fails, nothing has changed.
		i.Note, i.keep = noteSticky, false
	}
	return i
}
