package status

import (
	"cmp"
	"time"

	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// Backups is the state of the backups of one copy of the chart.
type Backups struct {
	CronJob   string    `json:"cronJob"`
	Due       time.Time `json:"due,omitzero"`      // when the last one was scheduled
	LastGood  time.Time `json:"lastGood,omitzero"` // when the last successful one ended
	Suspended bool      `json:"suspended,omitempty"`
	Failed    string    `json:"failed,omitempty"` // the pod of the last one, if that has failed
	Message   string    `json:"message,omitempty"`
}

// lateAfter is how long a backup may take, as in the alert ValkeyBackupFailed.
const lateAfter = 2 * time.Hour

// backupsOf reads the CronJobs of a release, and their pods.
func backupsOf(objects []manifest.Object) (all []Backups) {
	for _, o := range objects {
		if o.Kind() != "CronJob" || o.Label(ours.ComponentLabel) != ours.Backup {
			continue
		}
		b := Backups{CronJob: o.Name(), Suspended: o.Text("spec", "suspend") == "true"}
		b.Due, _ = time.Parse(time.RFC3339, o.Text("status", "lastScheduleTime"))
		b.LastGood, _ = time.Parse(time.RFC3339, o.Text("status", "lastSuccessfulTime"))
		if last := lastBackup(objects, o.Label(ours.FullnameLabel)); last.Text("status", "phase") == "Failed" {
			container, _ := last.Item(ours.Backup, "status", "containerStatuses")
			end := container.Part("state", "terminated")
			b.Failed, b.Message = last.Name(), cmp.Or(lastWords(end.Text("message")), end.Text("reason"), last.Text("status", "reason"))
		}
		all = append(all, b)
	}
	return all
}

// lastBackup returns the newest pod that has made a backup, or has failed to.
func lastBackup(objects []manifest.Object, fullname string) (last manifest.Object) {
	created := func(o manifest.Object) string { return o.Text("metadata", "creationTimestamp") }
	for _, o := range objects {
		_, backsUp := o.Item(ours.Backup, "spec", "containers")
		phase := o.Text("status", "phase")
		if backsUp && o.Label(ours.FullnameLabel) == fullname && (phase == "Failed" || phase == "Succeeded") && created(o) >= created(last) {
			last = o
		}
	}
	return last
}

func (r *Release) backups(b Backups, now time.Time) {
	switch {
	case b.Failed != "":
		r.add(b.Failed, backupFails, "correct the values or the Secret, and try it: helm valkey backup RELEASE", "could not make a backup: %s", b.Message)
	case b.Suspended:
		r.add(b.CronJob, backupFails, `kubectl patch cronjob POD --patch '{"spec":{"suspend":false}}'`, "is suspended, and makes no backups")
	case b.LastGood.Before(b.Due) && now.Sub(b.Due) > lateAfter:
		r.add(b.CronJob, backupFails, "kubectl describe jobs,pods -l app.kubernetes.io/instance=RELEASE,app.kubernetes.io/component=backup",
			"is late: the backup that was due %s ago is not complete", age(now.Sub(b.Due)))
	}
}
