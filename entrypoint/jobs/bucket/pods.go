package bucket

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// shard is the pods that have the same data. A release without shards is one without a name.
type shard struct {
	name string
	pods []backup.Pod
}

func (s shard) String() string { return cmp.Or(s.name, "the release") }

func (s shard) master() (backup.Pod, error) {
	var states []string
	for _, p := range s.pods {
		if p.Master {
			return p, nil
		}
		states = append(states, p.Name+": "+p.State)
	}
	return backup.Pod{}, fmt.Errorf("no master of %s answers (%s)", s, strings.Join(states, ", "))
}

// sources returns the pods that have all data: replicas first, to spare the master.
func (s shard) sources() []backup.Pod {
	var masters, replicas []backup.Pod
	for _, p := range s.pods {
		switch {
		case p.Master:
			masters = append(masters, p)
		case p.InSync:
			replicas = append(replicas, p)
		}
	}
	return append(replicas, masters...)
}

// settleTime is the time until every pod has seen a change of its server.
const settleTime = 3 * time.Second

// settled reports whether every slot has belonged to the same shard for a time. If one moved while the shards were copied,
// its keys could be in no snapshot, or in two.
func settled(shards []shard, since time.Duration) error {
	var all slot.Set
	for _, s := range shards {
		master, err := s.master()
		if err != nil {
			return err
		}
		if master.Settled < since+settleTime {
			return fmt.Errorf("slots move to or from %s, or its pod has just started, so keys could be missing", s)
		}
		all = all.Or(master.Slots)
	}
	if missing := slot.All().Without(all); missing != (slot.Set{}) {
		return fmt.Errorf("no shard serves the slots %s", missing)
	}
	return nil
}

// survey sends a Record to all pods, and returns their answers.
func (j Job) survey(ctx context.Context, record backup.Record) ([]shard, error) {
	s := j.Settings
	directory := peer.Directory{PeersFile: s.Peers.File, HostsFile: s.Peers.HostsFile}
	hosts, err := directory.Names()
	if err != nil {
		return nil, err
	}
	if len(hosts) == 0 {
		hosts = []string{s.Home}
	}
	answers, errs := make([]backup.Pod, len(hosts)), make([]error, len(hosts))
	done := make(chan struct{})
	for i, host := range hosts {
		go func() {
			answers[i], errs[i] = j.ask(ctx, directory.Lookup(ctx, host), record)
			done <- struct{}{}
		}()
	}
	for range hosts {
		<-done
	}
	return byShard(hosts, answers, errs)
}

// Sources sends a Record to all pods of a release without shards. It returns those that have all data, the master last.
func Sources(ctx context.Context, s settings.Settings, record backup.Record) ([]backup.Pod, error) {
	shards, err := Job{Settings: s}.survey(ctx, record)
	if err != nil {
		return nil, err
	}
	if shards[0].name != "" {
		return nil, errors.New("the release has shards")
	}
	if _, err := shards[0].master(); err != nil {
		return nil, err
	}
	return shards[0].sources(), nil
}

// Login returns how a job connects to the server of a pod.
func Login(s settings.Settings, pod backup.Pod) resp.Options {
	if store := s.TLS.Certs; store != nil {
		store.Trust(pod.Certificates)
	}
	return resp.Options{Addr: pod.Address, TLS: s.TLSTo(pod.Address), Username: acl.Replication, Password: s.PasswordOf(acl.Replication)}
}

// byShard groups the answers of all pods. At least one pod of each shard has to answer.
func byShard(hosts []string, answers []backup.Pod, errs []error) (shards []shard, err error) {
	sharded := slices.ContainsFunc(answers, func(p backup.Pod) bool { return p.Shard != "" })
	silent := map[string]error{}
	for i, host := range hosts {
		name := ""
		if sharded {
			name = cluster.Shard(host)
		}
		at := slices.IndexFunc(shards, func(s shard) bool { return s.name == name })
		if at < 0 {
			at, shards = len(shards), append(shards, shard{name: name})
		}
		if errs[i] == nil {
			shards[at].pods = append(shards[at].pods, answers[i])
		} else {
			silent[name] = errors.Join(silent[name], errs[i])
		}
	}
	for _, s := range shards {
		if len(s.pods) == 0 {
			err = errors.Join(err, fmt.Errorf("no pod of %s answers: %w", s, silent[s.name]))
		}
	}
	return shards, err
}

func (j Job) ask(ctx context.Context, host peer.Host, record backup.Record) (pod backup.Pod, err error) {
	ctx, cancel := context.WithTimeout(ctx, askFor)
	defer cancel()
	if len(host.Addresses) == 0 {
		return pod, fmt.Errorf("%s has no address", host.Name)
	}
	client := peer.NewClient(peer.NewKey(j.Settings.ClusterID, j.Settings.Key.Values), j.Settings.Peers.ControlPort)
	err = client.Ask(ctx, host.Addresses[0], backup.Note{Backup: &record}, &pod)
	return pod, err
}
