package upgrade

import (
	"fmt"
	"strconv"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

const wantedVariable = "ENTRYPOINT_MIN_REPLICAS_TO_WRITE"

func findTooFewReplicas(c change, report *finding.Report) {
	o, ok := c.current.of(ours.Master)
	if !ok || c.current.replicas(o) == 0 { // no pod, no writes: the release hibernates
		return
	}
	wanted, err := strconv.Atoi(ours.Setting(o, wantedVariable))
	before, after := c.old.copies(), c.current.copies()
	if err != nil || after >= wanted || after >= before {
		return
	}
	on := o
	if r, ok := c.current.of(ours.Replica); ok {
		on = r
	}
	report.On(on.ID(), "spec.replicas",
		fmt.Sprintf("%d → %d copies beside the master, and %d have to confirm each write", before, after, wanted),
		fmt.Sprintf("keep %d, or lower minReplicasToWrite", wanted))
}
