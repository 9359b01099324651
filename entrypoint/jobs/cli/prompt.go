//go:build linux

package cli

import (
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// prompt replaces this process by the image's valkey-cli or redis-cli, logged in to this pod's server. With --endpoint it
// connects to the write endpoint, which reaches all shards. It returns only if that fails.
func prompt(args, environ []string) error {
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("run it in the container of the server: %w", err)
	}
	server, err := engine.Find(s.Server.Binary)
	if err != nil {
		return err
	}
	program, err := exec.LookPath(strings.TrimSuffix(filepath.Base(server), "-server") + "-cli")
	if err != nil {
		return fmt.Errorf("the image has no client: %w", err)
	}
	to := []string{"-s", s.ServerSocket()}
	if len(args) > 0 && args[0] == "--endpoint" {
		args, to = args[1:], endpointFlags(s, environ)
	}
	if s.Password != nil {
		// Every process on the node can read a command line. Valkey reads this variable, too.
		environ = append(environ, "REDISCLI_AUTH="+s.Password.Latest())
	}
	// With -e, an error reply is an exit code.
	err = syscall.Exec(program, slices.Concat([]string{program, "-e"}, to, args), environ)
	return fmt.Errorf("run %s: %w", program, err)
}

// endpointFlags connect a client to this pod's write endpoint.
func endpointFlags(s settings.Settings, environ []string) []string {
	_, port, _ := net.SplitHostPort(s.Proxy.Address)
	flags := []string{"-h", "localhost", "-p", port}
	if !s.TLS.Only() {
		return flags
	}
	flags = append(flags, "--tls", "--insecure") // the connection stays in the pod, and no certificate is for localhost
	if s.TLS.Clients != certs.Yes {
		return flags
	}
	for _, variable := range environ {
		switch name, file, _ := strings.Cut(variable, "="); name {
		case "ENTRYPOINT_TLS_CERT_FILE":
			flags = append(flags, "--cert", file)
		case "ENTRYPOINT_TLS_KEY_FILE":
			flags = append(flags, "--key", file)
		}
	}
	return flags
}
