//go:build linux

package server

import (
	"errors"
	"os"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/mastership"
)

// Repair is an operator's order to a pod whose server can't load its data.
type Repair struct {
	SetAside bool `json:"setAside,omitempty"` // go on without the damaged files
}

// Repaired is the answer to a Repair.
type Repaired struct {
	data.Repaired
	Error       string `json:"error,omitempty"`       // why nothing was done
	NothingLeft bool   `json:"nothingLeft,omitempty"` // no part of the data can be loaded
}

type repairRequest struct {
	Repair
	answer chan Repaired
}

// handleExit finds out why a process has ended, and repairs the data if it can.
func (w *watcher) handleExit() {
	if !w.refusedData() {
		return
	}
	if w.status.Restored {
		w.dir.Drop()
		return
	}
	done, err := w.dir.Recover()
	if done != "" && err == nil {
		w.log.Warn("the server can't load its newest files, but nothing is lost: starting it again", "reason", done)
		return
	}
	if w.canDropData() {
		w.setAside()
		return
	}
	w.lasting.Damaged, w.lasting.Problem = true, w.output.warnings(w.started, "")
	w.log.Error("the server can't load its data, and no other pod holds any: it stays off until this is repaired", "reason", w.lasting.Problem, "error", err)
}

// refusedData reports whether a server ended because of its data: it had listened, which
// comes after all else that may be wrong, and never served.
func (w *watcher) refusedData() bool {
	_, err := os.Stat(w.settings.ServerSocket())
	return err == nil && w.process.Code() == 1 && (w.status.Info == nil || w.status.Loading())
}

// canDropData reports whether another pod has the data.
func (s *Server) canDropData() bool {
	d := s.desired.Load()
	return d.OthersHoldData || d.Role == mastership.Replica && d.MasterReady
}

func (s *Server) setAside() {
	s.log.Error("the server can't load its data, and another pod holds some: setting the files aside")
	if err := s.dir.SetAside(); err != nil {
		s.log.Error("can't set the files aside", "error", err)
	}
}

const (
	awaitEvery = time.Second
	loadAgain  = 5 * time.Minute  // after this time, the server tries again: perhaps it was only the disk that failed
	repairFor  = 10 * time.Second // how long an order may wait for a server that starts or ends
)

// awaitData waits until there may be data that the server can load. It returns false if the pod ends meanwhile.
func (s *Server) awaitData() bool {
	for since := s.now(); !s.canDropData(); {
		if s.now()-since >= loadAgain {
			s.resume()
			return true
		}
		select {
		case <-s.stopping:
			return false
		case r := <-s.repairs:
			answer := s.repairData(r.Repair)
			r.answer <- answer
			if answer.Error == "" {
				s.resume()
				return true
			}
		case <-time.After(awaitEvery):
		}
	}
	s.setAside()
	s.resume()
	return true
}

func (s *Server) resume() {
	s.lasting.Damaged, s.lasting.Problem = false, ""
	s.report(Status{Asked: s.now()})
}

func (s *Server) repairData(r Repair) Repaired {
	var done data.Repaired
	var err error
	if r.SetAside {
		err = s.dir.SetAside()
	} else {
		done, err = s.dir.Repair()
	}
	if err != nil {
		return Repaired{Error: err.Error(), NothingLeft: errors.Is(err, data.ErrNothingLeft)}
	}
	s.log.Warn("repaired the data on an operator's order: starting the server again", "file", done.File, "kept", done.Kept, "lost", done.Lost, "setAside", r.SetAside)
	return Repaired{Repaired: done}
}

// Repair carries out an operator's order.
func (s *Server) Repair(r Repair) Repaired {
	late := time.After(repairFor)
	order := repairRequest{r, make(chan Repaired, 1)}
	select {
	case s.repairs <- order:
		return <-order.answer
	case <-late:
		return Repaired{Error: "the server is being started: try again"}
	}
}
