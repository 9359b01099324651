//go:build linux

package agent

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/metrics"
	"github.com/helm-valkey/helm-valkey/entrypoint/sentinel"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// NewSentinel makes the agent of a Sentinel's pod. It has a vote and no data, and tells clients where the master is.
func NewSentinel(s settings.Settings, release engine.Release, log *slog.Logger) *Agent {
	a := NewWitness(s, log)
	options := sentinel.Options{
		ID: sentinel.ID(s.ClusterID, s.PodName), Engine: release.Engine, Version: release.Version(), Port: s.Sentinel.Port,
		Users: a.server, Failover: a.failoverWithRetry, Log: log,
	}
	if s.TLS.Certs != nil {
		options.Encryption = s.TLS.Certs.Server()
	}
	a.sentinel = sentinel.New(options)
	a.controller.SetSentinel(a.sentinel)
	return a
}

// listenAsSentinel serves the Sentinel protocol, with and without TLS like the servers.
func (a *Agent) listenAsSentinel(ctx context.Context) error {
	host, _, _ := strings.Cut(a.settings.Server.Bind, " ")
	host = strings.TrimPrefix(host, "*")
	var errs []error
	if !a.settings.TLS.Only() {
		errs = append(errs, a.sentinel.Listen(ctx, net.JoinHostPort(host, strconv.Itoa(a.settings.Sentinel.Port)), false))
	}
	if a.settings.TLS.Certs != nil {
		errs = append(errs, a.sentinel.Listen(ctx, net.JoinHostPort(host, strconv.Itoa(a.settings.TLS.SentinelPort)), true))
	}
	return errors.Join(errs...)
}

// SentinelStatus returns the status of a Sentinel's pod. It is ready once it knows a master.
func (a *Agent) SentinelStatus() metrics.Sentinel {
	v, s := a.sentinel.View(), a.snapshot()
	status := metrics.Sentinel{Pod: a.settings.PodName, State: s.State, Down: v.Master.Down, Epoch: v.Epoch, Replicas: len(v.Replicas), Quorum: v.Quorum}
	for _, other := range v.Sentinels {
		if !other.Down {
			status.Sentinels++
		}
	}
	if v.Master.Host == "" {
		status.Reason = "there has been no master yet"
		return status
	}
	port := v.Master.Port
	if port == 0 {
		port = v.Master.TLSPort
	}
	status.Ready, status.Master = true, net.JoinHostPort(v.Master.Host, strconv.Itoa(port))
	return status
}

const (
	// failoverFor is how long the master may take to answer a failover request.
	failoverFor = 3 * time.Second
	// readyFor is how long a failover waits for a replica that can take over. Clients only wait a few seconds.
	readyFor = time.Second
)

// failoverWithRetry handles SENTINEL FAILOVER. It retries, because replicas need a moment after another failover.
func (a *Agent) failoverWithRetry(ctx context.Context) error {
	for began := clock.Now(); ; time.Sleep(readyFor / 20) {
		err := a.requestFailover(ctx)
		if err == nil || !strings.HasPrefix(err.Error(), controller.NoReplica) || clock.Now()-began > readyFor {
			return err
		}
	}
}

func (a *Agent) requestFailover(ctx context.Context) error {
	f := controller.Failover{Answer: make(chan error, 1)}
	a.report(f)
	select {
	case err := <-f.Answer:
		return err
	case <-time.After(failoverFor):
		return errors.New("ERR the master does not answer")
	case <-ctx.Done():
		return ctx.Err()
	}
}

// handOverNow handles a failover request that another pod forwarded. The answer has an error if the handover can't start.
func (a *Agent) handOverNow() controller.Envelope {
	if err := a.requestFailover(context.Background()); err != nil {
		return controller.Envelope{HandOver: err.Error()}
	}
	return controller.Envelope{}
}
