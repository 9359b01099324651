package archive

import (
	"errors"

	"github.com/helm-valkey/helm-valkey/entrypoint/info"
)

// end returns how far the stream of a server reaches.
func end(server info.Info) position {
	return position{server["master_replid"], server.Int("master_repl_offset")}
}

// fit reports whether the archiver may follow a server.
//
// The archiver never acknowledges an offset, so WAIT does not count it. It names no port, so the pods don't take it for a
// replica. But min-replicas-to-write would count it, and a server that shuts down would wait for it.
func fit(server, master info.Info) bool {
	_, counts := server["min_slaves_good_slaves"]
	_, stops := server["shutdown_in_milliseconds"]
	return server != nil && end(server).history == end(master).history && !stops && !(counts && server["role"] == "master")
}

// continues reports whether a server can send the stream after a position: whether PSYNC would succeed.
func continues(server info.Info, p position) bool {
	known := p.history == end(server).history || p.history == server["master_replid2"] && p.offset < server.Int("second_repl_offset")
	return known && server.Is("repl_backlog_active") && p.offset+1 >= server.Int("repl_backlog_first_byte_offset") && p.offset <= end(server).offset
}

// choose returns which server to follow, and whether it continues the stream after a position. The master is the last of the
// servers. One that did not answer is nil.
func choose(servers []info.Info, p position) (index int, continued bool, err error) {
	master, first := servers[len(servers)-1], -1
	for i, server := range servers {
		switch {
		case !fit(server, master):
		case continues(server, p):
			return i, true, nil
		case first < 0:
			first = i
		}
	}
	switch {
	case first < 0:
		return 0, false, errors.New("no replica is in sync, and the master shuts down or needs replicas to accept writes")
	case continues(master, p) && end(servers[first]).offset < p.offset:
		return 0, false, errors.New("the replicas are behind the archive")
	}
	return first, false, nil
}
