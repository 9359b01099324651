//go:build linux

package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/exit"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
	"github.com/helm-valkey/helm-valkey/plugin/status"
)

// printStatus prints the text of "helm valkey status", from what the pods of this release answer.
func printStatus(ctx context.Context, args, environ []string, stdout io.Writer) error {
	if !slices.Equal(args, []string{"--text"}) {
		return exit.Usage("status takes nothing but --text")
	}
	s, err := settings.Read(environ)
	if err != nil {
		return fmt.Errorf("run it in the container of the server: %w", err)
	}
	client, own, err := thisPod(s)
	if err != nil {
		return err
	}
	others, err := otherPods(ctx, s)
	if err != nil {
		return err
	}
	r := status.Release{Name: s.Release, Pods: askPods(ctx, client, append([]peer.Host{{Name: s.PodName, Addresses: []string{own}}}, others...))}
	r.Namespace, _, _ = strings.Cut(s.ClusterID, "/")
	r.Judge(time.Now())
	if err := r.Text(stdout); err != nil || len(r.Problems) == 0 {
		return err
	}
	return fmt.Errorf("something is wrong, as far as %s can tell", s.PodName)
}

// askPods asks all pods for their status at the same time.
func askPods(ctx context.Context, client *peer.Client, hosts []peer.Host) []*status.Pod {
	ctx, cancel := context.WithTimeout(ctx, peer.OpenTimeout)
	defer cancel()
	pods, answers := make([]*status.Pod, len(hosts)), make([]json.RawMessage, len(hosts))
	var all sync.WaitGroup
	for i, host := range hosts {
		all.Go(func() { pods[i], answers[i] = askPod(ctx, client, host) })
	}
	all.Wait()
	// A pod with two addresses may have answered twice.
	sorted := slices.CompactFunc(status.ByName(slices.Clone(pods)), func(a, b *status.Pod) bool { return a.Name == b.Name })
	for i, answer := range answers {
		if answer != nil {
			pods[i].Hear(answer)
		}
	}
	return sorted
}

func askPod(ctx context.Context, client *peer.Client, host peer.Host) (p *status.Pod, answer json.RawMessage) {
	switch {
	case host.Absent:
		return &status.Pod{Name: host.Pod(), Down: "no address", Message: "it is Pending, or does not exist"}, nil
	case len(host.Addresses) == 0:
		return &status.Pod{Name: host.Pod(), Silent: "DNS does not answer"}, nil
	}
	var named struct{ Pod string }
	err := client.Ask(ctx, host.Addresses[0], controller.Envelope{Status: true}, &answer)
	err = cmp.Or(err, json.Unmarshal(answer, &named))
	p = &status.Pod{Name: cmp.Or(named.Pod, host.Pod(), host.Addresses[0])}
	if err != nil {
		p.Silent, answer = err.Error(), nil
	}
	return p, answer
}
