//go:build linux

package agent

import (
	"os"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// observe reports a status. It reads a file, which the controller must not.
func (a *Agent) observe(l *server.Status) {
	o := controller.Observed{Status: l}
	if l.Info != nil {
		o.DataLocation = dataLocation(a.settings)
	}
	a.report(o)
}

// dataLocation returns where the data of the release is, or "" if that is here.
func dataLocation(s settings.Settings) string {
	location, _ := os.ReadFile(s.Data.LocationFile) // without the file, there is no other data
	if text := strings.TrimSpace(string(location)); text != s.Location() {
		return text
	}
	return ""
}
