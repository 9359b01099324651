package command

import (
	"iter"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
)

// Effect is a change to a server that is not replicated.
type Effect uint8

const (
	Script  Effect = iota + 1 // the text of a script
	Setting                   // of CONFIG SET
)

// EffectOf returns the effect of a command; 0: it has none.
func EffectOf(r *wire.Request) Effect {
	if r.Inline {
		return 0 // there may be quotes
	}
	switch string(r.Name()) {
	case "eval", "eval_ro":
		return Script
	case "script":
		if string(r.Subcommand()) == "load" {
			return Script
		}
	case "config":
		if string(r.Subcommand()) == "set" {
			return Setting
		}
	}
	return 0
}

// ScriptOf returns the text of the script that a command gives the server.
func ScriptOf(command []byte) []byte {
	args := slices.Collect(wire.Arguments(command))
	switch {
	case len(args) > 1 && !strings.EqualFold(string(args[0]), "script"):
		return args[1]
	case len(args) > 2:
		return args[2]
	}
	return nil
}

// Settings yields the names of directives that a command sets, in lower case, and their values.
func Settings(command []byte) iter.Seq2[string, string] {
	return func(yield func(name, value string) bool) {
		args := slices.Collect(wire.Arguments(command))
		for at := 2; at+1 < len(args); at += 2 {
			if !yield(strings.ToLower(string(args[at])), string(args[at+1])) {
				return
			}
		}
	}
}
