//go:build linux

package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/clients"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// listFor is how long the write endpoint may take to list its clients, and then the server.
const listFor = 10 * time.Second

// listClients prints the clients of this pod. If some are missing, it prints the others and fails.
func listClients(ctx context.Context, args, environ []string, stdout io.Writer) error {
	write := map[string]func(io.Writer, []clients.Client) error{
		"":       clients.WriteSums,
		"--each": clients.WriteEach,
		"--json": func(w io.Writer, all []clients.Client) error { return json.NewEncoder(w).Encode(all) },
	}[strings.Join(args, " ")]
	if write == nil {
		return exit.Usage("clients takes --each or --json")
	}
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("run it in the container of the server: %w", err)
	}
	proxied, endpointErr := endpointClients(ctx, s)
	if endpointErr != nil {
		endpointErr = fmt.Errorf("clients of the write endpoint are missing: %w", endpointErr)
	}
	direct, serverErr := serverClients(ctx, s)
	if serverErr != nil {
		serverErr = fmt.Errorf("clients of the server are missing: %w", serverErr)
	}
	all := append(proxied, direct...)
	for i := range all {
		all[i].Pod = s.PodName
	}
	return errors.Join(write(stdout, all), endpointErr, serverErr)
}

func endpointClients(ctx context.Context, s settings.Settings) (all []clients.Client, err error) {
	ctx, cancel := context.WithTimeout(ctx, listFor)
	defer cancel()
	client, host, err := thisPod(s)
	if err != nil {
		return nil, err
	}
	session, err := client.Open(ctx, host)
	if err != nil {
		return nil, err
	}
	defer session.Close()
	for from := 0; ; {
		var page clients.Page
		if err := session.Ask(ctx, controller.Envelope{Clients: &from}, &page); err != nil {
			return all, err
		}
		if page.Error != "" {
			return all, errors.New(page.Error)
		}
		if all, from = append(all, page.Clients...), page.Next; from == 0 {
			return all, nil
		}
	}
}

func serverClients(ctx context.Context, s settings.Settings) ([]clients.Client, error) {
	ctx, cancel := context.WithTimeout(ctx, listFor)
	defer cancel()
	hosts, err := otherPods(ctx, s)
	if err != nil {
		return nil, err
	}
	var pods []string
	for _, host := range hosts {
		if len(host.Addresses) == 0 && !host.Absent {
			return nil, fmt.Errorf("they can't be told from the release's own connections: DNS does not answer for %s", host.Pod())
		}
		pods = append(pods, host.Addresses...)
	}
	conn, err := resp.Dial(ctx, resp.Options{Network: "unix", Addr: s.ServerSocket(), Username: acl.Replication, Password: s.PasswordOf(acl.Replication)})
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	list, err := conn.Do(ctx, "CLIENT", "LIST")
	return clients.ParseList(list.Str, pods), err
}

// otherPods looks up the other pods of the release, in all shards.
func otherPods(ctx context.Context, s settings.Settings) ([]peer.Host, error) {
	d := peer.Directory{Self: s.PodName, Address: s.PodIP, PeersFile: s.Peers.File, Witnesses: s.Sentinel.File, MayGrow: true, Services: s.Peers.Services, HostsFile: s.Peers.HostsFile}
	survey, err := d.Survey(ctx)
	return survey.Hosts, err
}
