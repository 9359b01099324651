//go:build linux

// Package agent runs a pod. Package controller makes the decisions, and package server runs the pod's server. The agent
// connects them to the outside: it passes events to the controller, one at a time, and its workers carry out the
// controller's orders:
//
//	messages.go      sends messages to other pods, and answers theirs
//	records.go       saves the machine's record; files.go has the agent's other files
//	workers.go       runs handovers, and shuts the pod down
//	endpoint.go      opens the write endpoint
//	reload.go        reloads passwords, users and certificates
//	unreplicated.go  shares the scripts and settings of clients with the other pods
//	sentinel.go      serves the Sentinel protocol
//	external.go      polls an external master, and runs the promote command
//	shards.go        votes in the elections of other shards, and polls them (othershards.go)
//	reshard.go       moves slots to other shards
//	backup.go        answers backup jobs, and downloads a backup to restore
//	probes.go        probes and metrics, from a controller.Snapshot; status.go does the same for people
package agent

import (
	"context"
	"log/slog"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/endpoint"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/process"
	"github.com/helm-valkey/helm-valkey/entrypoint/sentinel"
	"github.com/helm-valkey/helm-valkey/entrypoint/server"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// Agent is one pod.
type Agent struct {
	settings   settings.Settings
	release    engine.Release
	children   *process.Children
	log        *slog.Logger
	key        peer.Key
	controller *controller.Controller // only the goroutine of Run uses it, but for its snapshot
	events     chan any
	notMaster  chan struct{} // the write endpoint reached a server that is not master
	ended      chan struct{} // closed when Run has ended
	jumps      time.Duration // of the clock, as far as the controller knows them

	server        *server.Server
	sender        *peer.Sender
	discovery     *peer.Discovery
	directory     peer.Directory
	records       *records
	endpoint      *endpoint.Endpoint         // the write endpoint; nil if there is none
	sentinel      *sentinel.Server           // tells clients where the master is; nil unless this is a Sentinel's pod
	cancelSurveys context.CancelFunc         // of the external master
	clientsGone   atomic.Bool                // this pod is shutting down, and its clients use other pods
	promoting     sync.Mutex                 // held while the operator's promote command runs
	shards        shards                     // the other shards of the release
	volume        atomic.Pointer[data.Usage] // nil without a volume
	killed        atomic.Int64               // see Memory.Killed
	shared        shared                     // scripts and settings of clients
}

// report passes an event to the controller.
func (a *Agent) report(event any) {
	select {
	case a.events <- event:
	case <-a.ended:
	}
}

func (a *Agent) snapshot() *controller.Snapshot { return a.controller.Snapshot() }

func (a *Agent) witness() bool { return a.settings.Role == settings.Sentinel }

// Run runs the pod until stopping is done or the server can't be kept alive, and returns the exit code.
func (a *Agent) Run(stopping context.Context) int {
	ctx, cancel := context.WithCancel(context.WithoutCancel(stopping))
	defer cancel()
	a.shards.voting, a.shards.withdraw = context.WithCancel(ctx)
	defer a.records.end()
	go a.records.run()
	go a.everySecond(ctx)
	if a.settings.Role == settings.Shard {
		go a.shards.run(stopping, ctx, a)
	}
	if !a.witness() {
		go func() { a.report(controller.Gone{Code: a.server.Run()}) }()
		if a.settings.Data.Volume {
			go a.measureVolume(ctx)
		}
		saved := make(chan struct{})
		go func() {
			defer close(saved)
			a.saveHistory(ctx)
		}()
		defer func() {
			cancel()
			select {
			case <-saved:
			case <-time.After(lastSaveFor):
			}
		}()
	}
	if a.endpoint != nil {
		go a.syncShared(ctx)
	}
	a.watchExternal(ctx)
	if a.settings.Standalone() {
		a.controller.Handle(clock.Now(), mastership.Pods{{Name: a.settings.PodName, Expected: true, Volume: a.settings.Data.Volume, Presence: mastership.Exists}})
	} else {
		go a.discovery.Run(ctx)
	}
	return a.loop(stopping.Done())
}

// loop passes all events to the controller until the pod has nothing left to do.
func (a *Agent) loop(stop <-chan struct{}) (code int) {
	defer close(a.ended)
	timer, due := time.NewTimer(time.Hour), time.Duration(0)
	for {
		if code, ended := a.controller.Ended(); ended {
			return code
		}
		if at := a.controller.Wake(); at > 0 && at != due {
			due = at
			timer.Reset(max(at-clock.Now(), 0))
		}
		var event any
		select {
		case <-stop:
			stop, event = nil, controller.Stop{}
		case <-timer.C:
			due, event = 0, mastership.Tick{}
		case <-a.notMaster:
			event = controller.NotMaster{}
		case event = <-a.events:
		}
		now, sum := clock.Read()
		if sum > a.jumps {
			a.log.Warn("the wall clock jumped ahead: this machine may have been paused", "by", (sum - a.jumps).Round(time.Millisecond).String())
			a.controller.Handle(now, mastership.ClockJumped{By: sum - a.jumps})
			a.jumps, due = sum, 0
		}
		a.controller.Handle(now, event)
	}
}

// observe reports a status of the server. It also reads a file, which the controller must not do.
func (a *Agent) observe(observed *server.Status) {
	o := controller.Observed{Status: observed}
	if observed.Info != nil {
		o.DataLocation = dataLocation(a.settings)
	}
	a.report(o)
}

// dataLocation returns where the data of the release is, or "" if that is here.
func dataLocation(s settings.Settings) string {
	location, _ := os.ReadFile(s.Data.LocationFile) // without the file, there is no other data
	if text := strings.TrimSpace(string(location)); text != s.Location() {
		return text
	}
	return ""
}
