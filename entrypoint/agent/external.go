//go:build linux

package agent

import (
	"context"

	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
)

// watchExternal surveys the external master for as long as the release follows it.
func (a *Agent) watchExternal(ctx context.Context) {
	if a.settings.External.Address == "" || !a.snapshot().Copies {
		return
	}
	ctx, a.stopSurveys = context.WithCancel(ctx)
	go a.source().Watch(ctx, func(s migrate.Survey) { a.report(s) })
}

func (a *Agent) source() *migrate.Source {
	return migrate.At(a.settings)
}
