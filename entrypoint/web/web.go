//go:build linux

// Package web serves a pod's probes, metrics and status to kubelets, scrapers and
// people. Nothing here changes anything, and nothing waits for the server.
package web

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"

	"github.com/helm-valkey/helm-valkey/entrypoint/agent"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/metrics"
)

// Pages are what the port serves, without authentication.
type Pages struct {
	startup, live, ready func() error
	status               func() any
	metrics              func(io.Writer) error
}

// get returns the page at a path.
func (p *Pages) get(path string) response {
	switch path {
	case "/startup":
		return probe(p.startup())
	case "/live":
		return probe(p.live())
	case "/ready":
		return probe(p.ready())
	case "/status":
		return asJSON(statusOK, p.status())
	case "/metrics":
		var body bytes.Buffer
		_ = p.metrics(&body) // writing to a buffer never fails
		return response{statusOK, "text/plain; version=0.0.4; charset=utf-8", body.Bytes()}
	default:
		return failure(statusNotFound)
	}
}

// Pod returns the probes, metrics and status of a pod.
func Pod(a *agent.Agent) *Pages {
	return &Pages{
		a.Started, a.Live, a.Ready,
		func() any { return a.Status() },
		func(w io.Writer) error { return metrics.Write(w, a.Metrics()) },
	}
}

// Blocked returns the same for a pod that can't start yet. Its startup and liveness probes succeed, because a restart would
// not help.
func Blocked(pod, reason string) *Pages {
	fine := func() error { return nil }
	return &Pages{
		fine, fine, func() error { return errors.New(reason) },
		func() any {
			return agent.Status{Pod: pod, Role: "none", State: mastership.StateWaiting, Reason: reason, Unready: reason}
		},
		func(w io.Writer) error { return metrics.Write(w, metrics.Pod{Role: "none"}) },
	}
}

// Sentinel returns the same for a Sentinel's pod.
func Sentinel(a *agent.Agent) *Pages {
	ready := func() error {
		if s := a.SentinelStatus(); !s.Ready {
			return errors.New(s.Reason)
		}
		return nil
	}
	return &Pages{
		a.Live, a.Live, ready,
		func() any { return a.SentinelStatus() },
		func(w io.Writer) error { return metrics.WriteSentinel(w, a.SentinelStatus()) },
	}
}

func probe(err error) response {
	type answer struct {
		OK     bool   `json:"ok"`
		Reason string `json:"reason,omitempty"`
	}
	if err != nil {
		return asJSON(statusUnavailable, answer{Reason: err.Error()})
	}
	return asJSON(statusOK, answer{OK: true})
}

func asJSON(status string, value any) response {
	body, err := json.Marshal(value)
	if err != nil {
		return failure(statusInternal)
	}
	return response{status, "application/json", append(body, '\n')}
}
