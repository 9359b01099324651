//go:build linux

package cli

import (
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/web"
)

// check calls a probe of this pod, for use as an exec probe.
func check(ctx context.Context, args, environ []string) error {
	probe := "ready"
	if len(args) > 0 {
		probe = args[0]
	}
	if len(args) > 1 || !slices.Contains([]string{"startup", "live", "ready"}, probe) {
		return exit.Usage("check takes one of startup, live, ready")
	}
	answer, ok, err := ask(ctx, environ, probe)
	if err == nil && !ok {
		err = fmt.Errorf("not %s: %s", probe, strings.TrimSpace(string(answer)))
	}
	return err
}

// status prints this pod's /status. It works with kubectl exec, even if the HTTP port is not reachable.
func status(ctx context.Context, args, environ []string, stdout io.Writer) error {
	if len(args) > 0 {
		return exit.Usage("status takes nothing but --text")
	}
	answer, _, err := ask(ctx, environ, "status")
	if err == nil {
		_, err = stdout.Write(answer)
	}
	return err
}

// ask sends a GET request to this pod's HTTP port.
func ask(ctx context.Context, environ []string, what string) (answer []byte, ok bool, err error) {
	address := ":9121"
	for _, variable := range environ {
		if value, ok := strings.CutPrefix(variable, "ENTRYPOINT_HTTP_ADDRESS="); ok && value != "" {
			address = value
		}
	}
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, false, exit.Usage(fmt.Sprintf("ENTRYPOINT_HTTP_ADDRESS is %q: use an address to listen at, such as :9121", address))
	}
	if ip := net.ParseIP(host); host == "" || ip.IsUnspecified() {
		host = "localhost"
	}
	if answer, ok, err = web.Get(ctx, net.JoinHostPort(host, port), "/"+what); err != nil {
		err = fmt.Errorf("ask this pod: %w", err)
	}
	return answer, ok, err
}
