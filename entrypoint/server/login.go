//go:build linux

package server

import (
	"net"
	"strconv"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
)

const countEvery = 10 * time.Second

// countOldLogins counts the clients that logged in before the password changed, by address.
func (w *watcher) countOldLogins() {
	since := w.settings.Password.Since()
	if since.IsZero() {
		w.lasting.OutdatedLogins = nil
		return
	}
	if w.lasting.OutdatedLogins != nil && w.now()-w.loginsCounted < countEvery {
		return
	}
	w.loginsCounted = w.now()
	clients := w.clients("normal")
	if clients == nil {
		return
	}
	old := map[string]int{}
	for _, client := range clients {
		age, _ := strconv.Atoi(client["age"])
		host, _, _ := net.SplitHostPort(client["addr"])
		if client["user"] == acl.Default && time.Duration(age)*time.Second > time.Since(since) {
			old[host]++
		}
	}
	w.lasting.OutdatedLogins = old
}

// renewPassword makes the server log in to its master with the password of the latest key.
func (w *watcher) renewPassword() {
	if password := w.settings.PasswordOf(acl.Replication); password != w.masterPassword && (w.externalLogin || w.gateClosed() || w.command("CONFIG", "SET", "masterauth", password)) {
		w.masterPassword = password
	}
}

// gateClosed reports whether the server is in a cluster, and must not replicate.
func (w *watcher) gateClosed() bool { return w.settings.Sharded() && !w.gate.replicates }

// setMasterLogin sets how the server logs in to its master: to an external one as in the settings, otherwise as the user
// for replication. A server that must not replicate gets a login that no master accepts.
func (w *watcher) setMasterLogin(external, replicates bool) bool {
	username, password := acl.Replication, w.masterPassword
	switch {
	case !replicates:
		username, password = acl.Nobody, acl.Nobody
	case external:
		username, password = w.settings.External.Username, w.settings.External.Password
	}
	if !w.command(append(loginAs(username, password), "replica-announce-port", strconv.Itoa(w.announcedPort(external)))...) {
		return false
	}
	w.externalLogin = external
	w.loginChanged.Store(false)
	return true
}

// announcedPort returns the port that the server names to its master.
func (w *watcher) announcedPort(external bool) int {
	if external {
		return conf.ClosedPort
	}
	return conf.AnnouncedPort(w.settings)
}

// loginAs returns the command that sets the server's login to its master.
func loginAs(username, password string) []string {
	return []string{"CONFIG", "SET", "masteruser", username, "masterauth", password}
}
