//go:build server

package server

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/rdb"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// A master that took its data from a replica saves it: the snapshot on its disk is an old one.
func TestOldSnapshotIsReplaced(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Replicas: 2, Persistence: "rdb"})
	r.Fill("key", 100, 100)
	require.Zero(t, r.Master.Delete())
	r.Master.Create()
	r.WaitInSync()
	dump := filepath.Join(r.Master.Data(), "dump.rdb")
	before, err := rdb.ReadFile(dump)
	require.NoError(t, err)

	r.Fill("more", 100, 100)
	r.Master.KillServer()
	r.WaitInSync()
	release.Eventually(t, release.Patience, "a new snapshot in the place of the old", func() error {
		after, err := rdb.ReadFile(dump)
		if err == nil && after.Replid == before.Replid {
			err = errors.New("the snapshot is the old one")
		}
		return err
	})
	for _, p := range r.Pods() {
		p.RequireFilled("key", 100)
		p.RequireFilled("more", 100)
	}
}
