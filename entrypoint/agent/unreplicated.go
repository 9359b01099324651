//go:build linux

package agent

import (
	"context"
	"errors"
	"maps"
	"sync/atomic"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/unreplicated"
)

// shared holds scripts and settings of clients, which replication does not carry. The pods synchronize it.
type shared struct {
	unreplicated.Store
	changed chan struct{} // there is something that other pods may not have yet
	pods    atomic.Pointer[[]string]
	synced  atomic.Bool // one exchange has succeeded since this pod started
	full    atomic.Bool // some scripts are not kept
}

const (
	// shareEvery is the time between two exchanges with another pod. They only matter after an exchange has failed.
	shareEvery = 10 * time.Second
	// askEvery is the same for a pod that has just started: it may soon be master. If no pod answers, it gives up after
	// askFor.
	askEvery = 50 * time.Millisecond
	askFor   = 10 * time.Second
	// batchFor is how long changes are collected before they are sent: applications often load many scripts at once.
	batchFor = 5 * time.Millisecond
	// exchangeFor is how long a pod may take to answer.
	exchangeFor = 2 * time.Second
)

// loadSettings reads the settings that clients made before this pod was restarted.
func (a *Agent) loadSettings() {
	a.shared.changed = make(chan struct{}, 1)
	settings := unreplicated.Settings{}
	a.load(settingsFile, &settings)
	a.shared.Set(settings)
}

// addScript keeps a script that the write endpoint has seen.
func (a *Agent) addScript(script []byte) {
	switch {
	case a.shared.AddScript(string(script)):
		a.pushShared()
	case a.shared.Full() && !a.shared.full.Swap(true):
		a.log.Warn("clients have sent too many different scripts: the next master will not know new ones. Pass values as arguments instead")
	}
}

// pushShared sends changes to the pod's server and to the other pods.
func (a *Agent) pushShared() {
	a.server.Wake()
	select {
	case a.shared.changed <- struct{}{}:
	default:
	}
}

// syncShared synchronizes scripts and settings with the other pods until ctx is done.
func (a *Agent) syncShared(ctx context.Context) {
	var saved unreplicated.Settings
	began := clock.Now()
	for turn := 0; ; turn++ {
		if now := a.shared.Settings(); !maps.Equal(now, saved) {
			a.save(settingsFile, now, data.Cached)
			saved = now
		}
		pause := shareEvery
		if !a.shared.synced.Load() && clock.Now()-began < askFor {
			pause = askEvery
		}
		select {
		case <-ctx.Done():
			return
		case <-a.shared.changed:
			time.Sleep(batchFor)
			for _, ip := range a.peerIPs() {
				go a.shared.Sync(ip, a.exchange)
			}
		case <-time.After(pause):
			if others := a.peerIPs(); len(others) > 0 {
				go a.shared.Sync(others[turn%len(others)], a.exchange)
			}
		}
	}
}

func (a *Agent) peerIPs() []string {
	if pods := a.shared.pods.Load(); pods != nil {
		return *pods
	}
	return nil
}

// exchange synchronizes scripts and settings with another pod.
func (a *Agent) exchange(ip string) error {
	ctx, cancel := context.WithTimeout(context.Background(), exchangeFor)
	defer cancel()
	session, err := a.sender.Open(ctx, ip)
	if err != nil {
		return err
	}
	defer session.Close()
	changed, err := a.shared.Exchange(func(m unreplicated.Message) (unreplicated.Message, error) {
		var answer controller.Envelope
		err := session.Ask(ctx, controller.Envelope{Unreplicated: &m}, &answer)
		if err == nil && answer.Unreplicated == nil {
			err = errors.New("the answer has no scripts and settings")
		}
		if err != nil {
			return unreplicated.Message{}, err
		}
		return *answer.Unreplicated, nil
	})
	if changed {
		a.server.Wake()
	}
	if err == nil {
		a.shared.synced.Store(true)
	}
	return err
}

// mergeShared stores what another pod sent, and answers with what that pod lacks.
func (a *Agent) mergeShared(m unreplicated.Message) controller.Envelope {
	answer, changed := a.shared.Answer(m)
	if changed {
		a.server.Wake()
	}
	return controller.Envelope{Unreplicated: &answer}
}
