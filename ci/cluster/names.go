package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/helm-valkey/helm-valkey/ci/cluster/api"
	"github.com/helm-valkey/helm-valkey/ci/cluster/layout"
)

const (
	hostsFile = "/etc/hosts"
	// hostsMark ends each of our lines in it.
	hostsMark = " # helm-valkey: make down removes this\n"
)

// names makes the names of a namespace's Services work on this machine.
func names(ctx context.Context, namespace string) error {
	client, err := api.New(layout.Kubeconfig())
	if err != nil {
		return err
	}
	services, err := client.List(ctx, "/api/v1/namespaces/"+namespace+"/services")
	if err != nil {
		return err
	}
	var entries []string
	for _, s := range services {
		if address, _ := s.Spec["clusterIP"].(string); address != "" && address != "None" {
			entries = append(entries, fmt.Sprintf("%s %[2]s.%[3]s.svc.cluster.local %[2]s.%[3]s.svc", address, s.Metadata.Name, namespace))
		}
	}
	return publishNames(hostsFile, entries)
}

// publishNames replaces our lines in a hosts file. It writes in place, because in a container the
// file is a mount.
func publishNames(file string, entries []string) error {
	before, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	var after string
	for line := range strings.Lines(string(before)) {
		if !strings.HasSuffix(line, hostsMark) {
			after += line
		}
	}
	for _, entry := range entries {
		if after != "" && !strings.HasSuffix(after, "\n") {
			after += "\n"
		}
		after += entry + hostsMark
	}
	if after == string(before) {
		return nil
	}
	// It is cut last, so that the machine's own names are never missing.
	f, err := os.OpenFile(file, os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	if _, err = f.WriteString(after); err == nil {
		err = f.Truncate(int64(len(after)))
	}
	return errors.Join(err, f.Close())
}
