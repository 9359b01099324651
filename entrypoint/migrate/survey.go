//go:build linux

package migrate

import (
	"context"
	"errors"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs"
	"github.com/helm-valkey/helm-valkey/entrypoint/clock"
)

// Survey is what is known about the external master.
type Survey struct {
	State  SourceStatus  // the last one that was read
	Err    error         // of the last attempt
	At     time.Duration // when that was, by package clock; 0: never
	Good   time.Duration // when it last had data
	Proven bool          // it has answered, and since then no other server has in its place
}

const surveyEvery = 500 * time.Millisecond

// Watch reports a Survey periodically until ctx is done. Each one has a new connection: its name may lead to another server
// by now, to which the release's server would connect, too. That server does not check the name in a certificate.
func (s *Source) Watch(ctx context.Context, report func(Survey)) {
	var last Survey
	for ctx.Err() == nil {
		last.At = clock.Now()
		state, err := s.FindMaster(ctx)
		if last.Err = err; err == nil {
			last.State = state
		}
		s.Close()
		var another *certs.NameError
		last.Proven = last.Err == nil || last.Proven && !errors.As(last.Err, &another)
		if last.Err == nil && last.State.HasData && !last.State.Loading {
			last.Good = last.At
		}
		report(last)
		_ = clock.Sleep(ctx, surveyEvery)
	}
}

// Lost reports whether the external master answers, and has lost its data.
func (s *Survey) Lost() bool { return s.At > 0 && s.Err == nil && !s.State.Loading && !s.State.HasData }

// Problem returns why the release can't follow the external master; "" if it can.
func (s *Survey) Problem(t Target) string {
	if s.Err != nil {
		return s.Err.Error()
	}
	if s.At == 0 {
		return ""
	}
	return s.State.Problem(t)
}
