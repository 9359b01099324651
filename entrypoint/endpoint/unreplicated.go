//go:build linux

package endpoint

import (
	"bytes"
	"hash/maphash"

	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint/command"
)

// maxScripts bounds how many scripts a loop remembers.
const maxScripts = 10_000

var scriptSeed = maphash.MakeSeed()

// reportUnreplicated tells the owner about an effect of a command that is not replicated.
func (l *loop) reportUnreplicated(o *op, data, reply []byte) {
	denied := bytes.HasPrefix(reply, []byte("-NO")) // NOPERM, NOAUTH
	switch {
	case o.effect == command.Setting && reply[0] == '+' && !o.queued:
		for name, value := range command.Settings(data) {
			l.options.OnSetting(name, value)
		}
	case o.effect == command.Script && !denied:
		text := command.ScriptOf(data)
		id := maphash.Bytes(scriptSeed, text)
		if _, known := l.scripts[id]; known || len(text) == 0 {
			return
		}
		if len(l.scripts) >= maxScripts {
			clear(l.scripts)
		}
		l.scripts[id] = struct{}{}
		l.options.OnScript(text)
	}
}
