//go:build linux

package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
)

// watchExternal surveys the external master for as long as the release follows it.
func (a *Agent) watchExternal(ctx context.Context) {
	if a.settings.External.Address == "" || !a.settings.IsHome() || !a.snapshot().Copies {
		return
	}
	ctx, a.cancelSurveys = context.WithCancel(ctx)
	go migrate.At(a.settings, a.settings.Shard).Watch(ctx, func(s migrate.Survey) { a.report(s) })
}

func (w workers) StopSurveys() {
	if w.agent.cancelSurveys != nil {
		w.agent.cancelSurveys()
	}
}

const (
	writableFor = 2 * time.Second // how long the disk may take to save a record
	commitFor   = 5 * time.Second // how long the server may take to become master after that
	commitEvery = 5 * time.Millisecond
)

// promote runs the promote command.
func (a *Agent) promote(o migrate.Order) migrate.Status {
	var err error
	if s := a.snapshot(); o.Timeout > 0 && (s.Copies || s.Source == "") {
		err = a.cutOver(o)
	}
	s := a.snapshot()
	status := migrate.Status{Pod: a.settings.PodName, Leader: s.Leader, Source: s.Source, Copies: s.Copies, Empty: !s.Observed.Info.HasData()}
	if s.Copies {
		status.Source, status.Lag = cmp.Or(s.Source, a.settings.External.Address), s.Lag()
		status.Gone = s.Survey.Err != nil || !s.Observed.Linked()
	}
	if err != nil {
		status.Error = err.Error()
	}
	return status
}

func (a *Agent) cutOver(o migrate.Order) error {
	if err := a.snapshot().MayPromote(a.settings.PodName); err != nil {
		return err
	}
	if !a.promoting.TryLock() {
		return errors.New("the release is being promoted already")
	}
	defer a.promoting.Unlock()
	s := a.settings
	c := migrate.Cutover{
		Login: a.server.Login(), Persistence: s.Data.Persistence, Replicas: !s.Standalone(), Log: a.log,
		Target: a.snapshot().Target, WrongCopy: a.snapshot().Observed.WrongCopy, Writable: a.checkDisk, Commit: a.commit,
	}
	if s.External.Address != "" {
		c.Source = migrate.At(s, s.Shard)
		if last := a.snapshot().Survey.State; last.Cluster {
			c.Source.Fallback = last.Address
		}
	}
	began := time.Now()
	err := c.Run(context.Background(), o)
	a.log.Info("the cutover has ended", "dryRun", o.DryRun, "took", time.Since(began).String(), "error", err)
	return err
}

// checkDisk checks that the disk works: it waits until the record of mastership is saved again.
func (a *Agent) checkDisk(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, writableFor)
	defer cancel()
	f := controller.Flush{Done: make(chan struct{})}
	a.report(f)
	select {
	case <-f.Done:
		return nil
	case <-ctx.Done():
		return errors.New("this pod can't write the record of its mastership: its log says why")
	}
}

// commit waits until the release has a master of its own. That is this pod, unless it fails now.
func (a *Agent) commit(ctx context.Context, runID string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	c := controller.Commit{RunID: runID, Answer: make(chan error, 1)}
	a.report(c)
	for began := time.Now(); ; time.Sleep(commitEvery) {
		select {
		case err := <-c.Answer:
			if err != nil {
				return err
			}
		default:
		}
		if s := a.snapshot(); !s.Copies && s.Leader != "" && (s.Leader != a.settings.PodName || s.Observed.Master()) {
			return nil
		}
		if time.Since(began) > commitFor {
			return fmt.Errorf("its record can't be saved, or its server does not answer: %w", migrate.ErrCommitted)
		}
	}
}
