//go:build linux

package agent

import (
	"context"
	"fmt"
	"maps"
	"net"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// everySecond reloads the password, the key, the users and the certificate.
func (a *Agent) everySecond(ctx context.Context) {
	var problem, lastError string
	var known settings.Validities
	for {
		select {
		case <-ctx.Done():
			return
		case <-a.settings.Password.Learned(): // clients may log in with it here, too
		case <-time.After(time.Second):
		}
		changed, err := a.settings.Password.Reload()
		if changed {
			a.log.Info("the password has changed", "overlap", a.settings.Password.Overlap())
		}
		if changed, _ := a.settings.Key.Reload(); changed {
			a.log.Info("the release's key has changed")
			a.report(controller.Renewed{})
		}
		before := lastError
		if lastError = fmt.Sprint(err); err != nil && lastError != before {
			a.log.Warn("the password can't be read any more: the latest stays valid, but no pod can start", "error", err)
		}
		known = a.savePasswords(known)
		a.server.ReloadUsers()
		_ = a.server.ReloadConfiguration() // after an error it stays as it is
		if a.sentinel != nil {
			a.sentinel.CloseOutdated()
		}
		if store := a.settings.TLS.Certs; store != nil {
			problem = a.reloadCertificate(store, problem)
		}
		a.report(controller.Second{})
	}
}

// loadPasswords reads which passwords were valid when the pod stopped. So clients can use the old password for a
// while, even if it was changed while every pod restarted.
func (a *Agent) loadPasswords() {
	if a.settings.Password == nil {
		return
	}
	before := settings.Validities{}
	a.load(passwordFile, &before)
	a.settings.Password.Restore(before)
}

// savePasswords saves which passwords are valid when that changes.
func (a *Agent) savePasswords(before settings.Validities) settings.Validities {
	known := a.settings.Password.Known()
	if a.witness() || maps.Equal(known, before) {
		return known
	}
	a.save(passwordFile, known, data.Cached)
	return known
}

// oldLogins counts the clients that still use an old password. The write endpoint counts its own clients.
func (a *Agent) oldLogins(s *controller.Snapshot) int {
	n := 0
	for host, connections := range s.Observed.OutdatedLogins {
		if net.ParseIP(host) != nil && s.Names[host] == "" && host != a.settings.PodIP {
			n += connections
		}
	}
	if a.endpoint != nil && !a.settings.Password.Since().IsZero() {
		n += a.endpoint.OldLogins(a.settings.Password.Latest())
	}
	return n
}

// reloadCertificate reloads the certificate and returns what is wrong with it. It logs a new problem.
func (a *Agent) reloadCertificate(store *certs.Store, before string) string {
	store.Reload()
	if a.witness() { // it has no server that has to load the certificate first
		store.Use(store.Bundle())
	}
	problem := store.Problem()
	if problem != "" && problem != before {
		a.log.Warn("there is a problem with the certificate", "problem", problem)
	}
	return problem
}
