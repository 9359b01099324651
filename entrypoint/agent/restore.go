//go:build linux

package agent

import (
	"github.com/helm-valkey/helm-valkey/entrypoint/backup"
	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/image"
)

func (w workers) FetchBackup(name string, shard, shards int) {
	go func() { w.agent.report(w.agent.fetch(name, shard, shards)) }()
}

// fetch downloads the snapshot of one shard. An empty name means the backup from the settings.
func (a *Agent) fetch(name string, shard, shards int) controller.Fetched {
	program, err := image.Path(image.Jobs)
	if err != nil {
		return controller.Fetched{Err: err}
	}
	var chosen backup.Chosen
	job := backup.Restore{Program: program, Children: a.children, Log: a.log, Chosen: func(c backup.Chosen) {
		chosen = c
		a.report(c)
	}}
	f := controller.Fetched{}
	if f.Empty, f.Err = job.Fetch(name, shard, shards); f.Err == nil {
		f.Err = data.Save(a.path(restoreFile), chosen, data.Durable)
	}
	return f
}
