package command

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/wire"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// Split is a command that several shards run, each a part of it.
type Split struct {
	Parts []Part
	// Merge makes one reply of those to the parts.
	Merge func(replies [][]byte) []byte
}

// Part is a command for the master of a slot.
type Part struct {
	Command []byte
	Slot    int
}

// splitter splits a command; nil if one server can run it. Each shard is named by a slot.
type splitter func(args [][]byte, shards []int) *Split

// keyed are the commands that are split by their keys, with the number of arguments for each.
var keyed = map[string]uint8{"del": 1, "unlink": 1, "exists": 1, "touch": 1, "mget": 1, "mset": 2}

var splitters = map[string]splitter{
	"del": byKey(1, sum), "unlink": byKey(1, sum), "exists": byKey(1, sum), "touch": byKey(1, sum),
	"mset": byKey(2, first), "mget": splitMget,
	"dbsize": everywhere(sum), "keys": everywhere(concat), "scan": splitScan, "randomkey": everywhere(anyKey),
	"flushall": everywhere(first), "flushdb": everywhere(first),
	"wait": everywhere(lowest), "waitaof": everywhere(lowest),
	"script":   subcommands{"load": first, "flush": first, "exists": lowest, "kill": firstSuccess}.split,
	"function": subcommands{"load": first, "delete": first, "flush": first, "restore": first, "kill": firstSuccess}.split,
	"acl":      subcommands{"setuser": first, "deluser": first}.split,
	"config":   subcommands{"set": first}.split,
	"pubsub":   subcommands{"numsub": sum, "shardnumsub": sum, "numpat": sum, "channels": union, "shardchannels": union}.split,
}

// Split returns the parts of a command, if it has any.
func (c Command) Split(r *wire.Request, command []byte, shards []int) *Split {
	if !c.Splits(r) || (r.Inline && bytes.ContainsAny(command, `"'`)) {
		return nil
	}
	return splitters[string(r.Name())](slices.Collect(wire.Arguments(command)), shards)
}

func everywhere(merge func([][]byte) []byte) splitter {
	return func(args [][]byte, shards []int) *Split {
		s := &Split{Merge: merge}
		command := join(args)
		for _, shard := range shards {
			s.Parts = append(s.Parts, Part{command, shard})
		}
		return s
	}
}

// subcommands are those that all shards run.
type subcommands map[string]func([][]byte) []byte

func (s subcommands) split(args [][]byte, shards []int) *Split {
	if len(args) < 2 {
		return nil
	}
	merge := s[string(bytes.ToLower(args[1]))]
	if merge == nil {
		return nil
	}
	return everywhere(merge)(args, shards)
}

// byKey splits a command whose arguments are keys, each followed by others up to a step.
func byKey(step int, merge func([][]byte) []byte) splitter {
	return func(args [][]byte, _ []int) *Split {
		parts, _ := group(args, step)
		if len(parts) < 2 {
			return nil
		}
		return &Split{parts, merge}
	}
}

func splitMget(args [][]byte, _ []int) *Split {
	parts, places := group(args, 1)
	if len(parts) < 2 {
		return nil
	}
	return &Split{parts, func(replies [][]byte) []byte {
		if failure := firstError(replies); failure != nil {
			return failure
		}
		values := make([][]byte, len(places))
		next := make([][][]byte, len(replies))
		for i, reply := range replies {
			next[i] = elements(reply)
		}
		for i, part := range places {
			if len(next[part]) == 0 {
				return errMerge
			}
			values[i], next[part] = next[part][0], next[part][1:]
		}
		return array(values)
	}}
}

// group makes a part for each slot, and returns which one each key is in. There are no parts if
// the number of arguments is wrong.
func group(args [][]byte, step int) (parts []Part, places []int) {
	if (len(args)-1)%step != 0 {
		return nil, nil
	}
	bySlot := map[int]int{}
	var grouped [][][]byte
	for at := 1; at < len(args); at += step {
		s := slot.Of(args[at])
		part, ok := bySlot[s]
		if !ok {
			part = len(parts)
			bySlot[s] = part
			parts = append(parts, Part{Slot: s})
			grouped = append(grouped, [][]byte{args[0]})
		}
		places = append(places, part)
		grouped[part] = append(grouped[part], args[at:at+step]...)
	}
	if len(parts) > 1 {
		for i := range parts {
			parts[i].Command = join(grouped[i])
		}
	}
	return parts, places
}

// maxShards is how many a cursor of SCAN can tell apart.
const maxShards = 1 << 10

// splitScan scans one shard after the other. The client's cursor is the server's, and the shard's
// number in its last bits.
func splitScan(args [][]byte, shards []int) *Split {
	if len(args) < 2 {
		return nil
	}
	cursor, err := strconv.ParseUint(string(args[1]), 10, 64)
	if err != nil {
		return nil // the server says so
	}
	shard := int(cursor % maxShards)
	if shard >= len(shards) {
		return &Split{Merge: func([][]byte) []byte { return []byte("*2\r\n$1\r\n0\r\n*0\r\n") }}
	}
	args = slices.Clone(args)
	args[1] = strconv.AppendUint(nil, cursor/maxShards, 10)
	return &Split{[]Part{{join(args), shards[shard]}}, func(replies [][]byte) []byte {
		found := elements(replies[0])
		if len(found) != 2 {
			return replies[0]
		}
		_, text, _ := bytes.Cut(found[0], []byte("\r\n"))
		next, _ := strconv.ParseUint(string(bytes.TrimSpace(text)), 10, 64)
		switch {
		case next != 0:
			next = next*maxShards + uint64(shard)
		case shard+1 < len(shards):
			next = uint64(shard + 1)
		}
		return array([][]byte{resp.Append(nil, strconv.FormatUint(next, 10))[len("*1\r\n"):], found[1]})
	}}
}

var errMerge = []byte("-ERR the shards gave replies that do not fit together\r\n")

// firstError returns the first error.
func firstError(replies [][]byte) []byte {
	for _, reply := range replies {
		if reply[0] == '-' {
			return reply
		}
	}
	return nil
}

func first(replies [][]byte) []byte {
	if failure := firstError(replies); failure != nil {
		return failure
	}
	return replies[0]
}

// firstSuccess returns the first reply that is no error, if there is one.
func firstSuccess(replies [][]byte) []byte {
	for _, reply := range replies {
		if reply[0] != '-' {
			return reply
		}
	}
	return replies[0]
}

func sum(replies [][]byte) []byte {
	if failure := firstError(replies); failure != nil {
		return failure
	}
	switch replies[0][0] {
	case '*':
		return places(replies, sum)
	case ':':
		total := int64(0)
		for _, reply := range replies {
			total += integer(reply)
		}
		return number(total)
	default: // the name before a number
		return replies[0]
	}
}

// lowest returns the lowest number, in arrays that of each place.
func lowest(replies [][]byte) []byte {
	if failure := firstError(replies); failure != nil {
		return failure
	}
	if replies[0][0] != '*' {
		lowest := integer(replies[0])
		for _, reply := range replies {
			lowest = min(lowest, integer(reply))
		}
		return number(lowest)
	}
	return places(replies, lowest)
}

// places merges arrays of the same length, place by place.
func places(replies [][]byte, merge func([][]byte) []byte) []byte {
	all := make([][][]byte, len(replies))
	for i, reply := range replies {
		if all[i] = elements(reply); len(all[i]) != len(all[0]) {
			return errMerge
		}
	}
	merged := make([][]byte, len(all[0]))
	for place := range merged {
		column := make([][]byte, len(all))
		for i := range all {
			column[i] = all[i][place]
		}
		merged[place] = merge(column)
	}
	return array(merged)
}

func concat(replies [][]byte) []byte {
	if failure := firstError(replies); failure != nil {
		return failure
	}
	var all [][]byte
	for _, reply := range replies {
		all = append(all, elements(reply)...)
	}
	return array(all)
}

// union returns each element of several arrays once.
func union(replies [][]byte) []byte {
	if failure := firstError(replies); failure != nil {
		return failure
	}
	var all [][]byte
	seen := map[string]bool{}
	for _, reply := range replies {
		for _, element := range elements(reply) {
			if !seen[string(element)] {
				seen[string(element)] = true
				all = append(all, element)
			}
		}
	}
	return array(all)
}

// anyKey returns one of the keys that the shards have picked.
func anyKey(replies [][]byte) []byte {
	if failure := firstError(replies); failure != nil {
		return failure
	}
	keys := slices.DeleteFunc(slices.Clone(replies), func(reply []byte) bool { return reply[0] == '_' || reply[1] == '-' })
	if len(keys) == 0 {
		return replies[0]
	}
	return keys[rand.IntN(len(keys))]
}

// elements returns those of an array.
func elements(reply []byte) (all [][]byte) {
	_, rest, _ := bytes.Cut(reply, []byte("\r\n"))
	for len(rest) > 0 {
		var r wire.Reply
		n, done, err := r.Scan(rest)
		if err != nil || !done {
			return nil
		}
		all = append(all, rest[:n])
		rest = rest[n:]
	}
	return all
}

func integer(reply []byte) int64 {
	n, _ := strconv.ParseInt(string(bytes.TrimSpace(reply[1:])), 10, 64)
	return n
}

func number(n int64) []byte { return append(strconv.AppendInt([]byte(":"), n, 10), "\r\n"...) }

func array(elements [][]byte) []byte {
	b := append(strconv.AppendInt([]byte("*"), int64(len(elements)), 10), "\r\n"...)
	for _, element := range elements {
		b = append(b, element...)
	}
	return b
}

func join(args [][]byte) []byte {
	b := append(strconv.AppendInt([]byte("*"), int64(len(args)), 10), "\r\n"...)
	for _, arg := range args {
		b = append(strconv.AppendInt(append(b, '$'), int64(len(arg)), 10), "\r\n"...)
		b = append(append(b, arg...), "\r\n"...)
	}
	return b
}
