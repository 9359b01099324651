//go:build linux

package agent

import (
	"errors"
	"log/slog"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// RecordFile is the name of the machine's record, beside the data.
const RecordFile = "entrypoint-record"

// records saves the machine's record. A disk that stalls delays what depends on it, and
// nothing else.
type records struct {
	file   data.Pair
	pod    string
	log    *slog.Logger
	report func(event any)

	next chan numbered // the latest record that is not saved yet
}

type numbered struct {
	mastership.Record
	number int
}

// recordOfPod is the content of the file. A volume may come from another release, whose pods this one must not wait for.
type recordOfPod struct {
	mastership.Record
	Pod string `json:"pod"`
}

func newRecords(path, pod string, log *slog.Logger, report func(any)) *records {
	return &records{file: data.Pair{Path: path}, pod: pod, log: log, report: report, next: make(chan numbered, 1)}
}

// load returns the record of the previous process. An unreadable record is treated as missing: the pod is then
// another member.
func (r *records) load() mastership.Record {
	var found recordOfPod
	err := r.file.Load(&found)
	if err == nil && found.Pod != r.pod && found.Pod != "" {
		err = errors.New("it belongs to " + found.Pod)
	}
	if err != nil {
		r.log.Warn("can't read the record of mastership: starting without it", "error", err)
		return mastership.Record{}
	}
	return found.Record
}

// save queues a record, in place of one that still waits.
func (r *records) save(record mastership.Record, number int) {
	select {
	case <-r.next:
	default:
	}
	r.next <- numbered{record, number}
}

// end stops run once the last record is saved. Do not call save after it.
func (r *records) end() { close(r.next) }

const retrySave = time.Second

func (r *records) run() {
	for n := range r.next {
		for {
			err := r.file.Save(recordOfPod{n.Record, r.pod}, data.Durable)
			if err == nil {
				break
			}
			r.report(controller.Unsaved{Problem: err.Error()})
			r.log.Error("can't save the record of mastership: this pod neither votes nor changes its role", "error", err)
			select {
			case later, more := <-r.next:
				if !more {
					return
				}
				n = later
			case <-time.After(retrySave):
			}
		}
		r.report(controller.Saved{Number: n.number})
	}
}

func (w workers) SaveRecord(record mastership.Record, number int) {
	w.agent.records.save(record, number)
}
