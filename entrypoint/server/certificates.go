//go:build linux

package server

import (
	"errors"
	"path/filepath"
	"strconv"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
)

// encryptReplication sets whether the server connects to its next master with TLS.
func (w *watcher) encryptReplication(encrypt bool) bool {
	if w.settings.TLS.Certs == nil {
		return true
	}
	encrypted := "no"
	if encrypt {
		encrypted = "yes"
	}
	return w.command("CONFIG", "SET", "tls-replication", encrypted)
}

// reloadCertificate makes the server load a new certificate and new CAs. A certificate that it refuses is not used by the pod
// either.
func (w *watcher) reloadCertificate() {
	store, dir := w.settings.TLS.Certs, w.settings.Server.RunDir
	if store == nil || store.Bundle() == w.certs {
		return
	}
	next := store.Bundle()
	if err := next.Write(dir); err != nil {
		w.log.Warn("can't give the server another certificate", "error", err)
		return
	}
	_, err := w.do("CONFIG", "SET", "tls-cert-file", filepath.Join(dir, certs.CertFile))
	var refused resp.Error
	switch {
	case err == nil:
		if w.certs = next; store.Use(next) {
			w.log.Info("the certificate has changed", "expires", store.Expires())
		}
	case errors.As(err, &refused) && !resp.IsCode(err, "BUSY") && !resp.IsCode(err, "LOADING"):
		w.certs = next
		store.Refuse(next, err)
	}
}

// setPlainPort opens or closes the server's port without TLS. While any server of a cluster has no TLS, all of them
// talk to each other without it.
func (w *watcher) setPlainPort(plain bool) {
	port, encrypted := 0, "yes"
	if plain {
		port, encrypted = w.settings.Server.Port, "no"
	}
	if port == w.plainPort {
		return
	}
	command := []string{"CONFIG", "SET", "port", strconv.Itoa(port)}
	if w.settings.Sharded() {
		command = append(command, "tls-cluster", encrypted)
	}
	if w.command(command...) {
		w.plainPort = port
	}
}
