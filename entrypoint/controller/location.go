//go:build linux

package controller

import (
	"fmt"
	"path/filepath"

	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
)

// elsewhere returns why this release must not elect a master yet: its data is under another name or architecture, or pods
// of another architecture still run behind the same address. That happens if the values change where the chart can't look
// into the cluster. Once there is a master, it doesn't matter.
func (c *Controller) elsewhere() string {
	switch {
	case c.growth.state != peer.NotGrowing: // see awaitsOldPods
	case c.observed.DataLocation != "":
		return fmt.Sprintf("the data of this release is in %s. Set architecture and names back in the values, or delete Secret %s to go on without that data",
			c.observed.DataLocation, filepath.Base(c.Settings.Data.LocationFile))
	case c.registry.survey.Previous != "":
		return fmt.Sprintf("pods of another architecture still run (%s). Delete their StatefulSets", c.registry.survey.Previous)
	}
	return ""
}

// waitsForData reports whether this pod must not be elected, because the data is elsewhere.
func (c *Controller) waitsForData() bool { return c.status.Leader == "" && c.elsewhere() != "" }
