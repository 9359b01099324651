//go:build linux

package server

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"sync"
	"time"
)

// output passes the server's log on line by line, and remembers the latest warnings. They explain best why something failed.
type output struct {
	to        io.Writer
	onWarning func() // called after each warning
	now       func() time.Duration

	mu     sync.Mutex
	line   []byte // the last one, if it is not complete
	recent []warning
}

type warning struct {
	at   time.Duration
	text string
}

const (
	maxWarnings = 20
	maxLine     = 4 << 10 // a longer one is passed on in parts
)

func (w *output) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.line = append(w.line, p...)
	for len(w.line) > 0 {
		end := bytes.IndexByte(w.line, '\n') + 1
		if end == 0 && len(w.line) < maxLine {
			break
		} else if end == 0 {
			end = len(w.line)
		}
		if text := warningIn(string(w.line[:end])); text != "" {
			w.recent = append(w.recent[max(0, len(w.recent)-maxWarnings+1):], warning{w.now(), text})
			w.onWarning()
		}
		_, _ = w.to.Write(w.line[:end]) // there is no other place to report that
		w.line = w.line[end:]
	}
	return len(p), nil
}

// warningIn returns the text of a warning that may explain something; "" for other lines. Valkey has two formats.
func warningIn(line string) string {
	before, text, found := strings.Cut(line, " # ")
	found = found && !strings.Contains(before, " * ") && !strings.Contains(before, " - ") && !strings.Contains(before, " . ")
	if strings.Contains(line, " level=warning ") {
		_, text, found = strings.Cut(line, " message=")
	}
	text = strings.Trim(strings.TrimSpace(text), `"`)
	if !found || slices.ContainsFunc(ignoredWarnings, func(start string) bool { return strings.HasPrefix(text, start) }) {
		return ""
	}
	return text
}

// ignoredWarnings are the beginnings of warnings that explain nothing. A server logs them at each start, or each second while
// it has no master.
var ignoredWarnings = []string{"WARNING", "oO0OoO0", "Redis version", "Configuration loaded", "Server initialized", "Error condition on socket for SYNC"}

// warnings returns the latest warnings since a time that contain a text.
func (w *output) warnings(at time.Duration, text string) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	var all []string
	for _, entry := range w.recent {
		if entry.at >= at && strings.Contains(entry.text, text) && !slices.Contains(all, entry.text) {
			all = append(all, entry.text)
		}
	}
	return strings.Join(all[max(0, len(all)-3):], "; ")
}

// diskFull reports whether the server has just found its disk full.
func (w *output) diskFull() bool {
	at := w.now() - time.Minute
	return w.warnings(at, "No space left on device")+w.warnings(at, "hort write") != ""
}

// overflows reports whether the server has just closed the link of a replica that could not read as fast as it was sent
// new writes. The replica itself does not know why.
func (w *output) overflows() bool {
	return strings.Contains(w.warnings(w.now()-lastResync, " flags=S "), "output buffer limits")
}
