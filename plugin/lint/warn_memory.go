package lint

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

func missingRoomBesideData(s *settings) {
	percent, purpose := 90.0, "for clients' buffers"
	if s.copies > 0 || s.text("persistenceMode") != "none" {
		percent, purpose = 75, "for a snapshot's copies of pages and for replicas' buffers"
	}
	for _, role := range s.servers() {
		path := role + ".resources.limits.memory"
		limit, data := s.quantity(path), s.maxmemory(role)
		switch {
		case limit == 0 || data <= 0:
		case 100*data > percent*limit:
			s.says(path, "maxmemory is %.0f %% of the limit, %s; more than %.0f %% leaves too little %s, and the kernel ends the server", math.Floor(100*data/limit), s.text(path), percent, purpose)
		case data+s.replicaBuffers(role) > limit:
			s.says(path, "maxmemory and the buffers for replicas (client-output-buffer-limit, repl-backlog-size) are more than the limit, %s: a replica that needs all data gets the server killed", s.text(path))
		}
	}
}

func policiesWithoutMaxmemory(s *settings) {
	bounded := slices.ContainsFunc(s.lines, func(l line) bool { return l.Directive == "maxmemory" }) ||
		slices.ContainsFunc(s.servers(), func(role string) bool { return s.maxmemory(role) >= 0 })
	if bounded || s.has("existingConfigmap") || s.has("existingConfigSecret") {
		return
	}
	for _, l := range s.lines {
		if l.Directive == "maxmemory-policy" && !strings.EqualFold(l.first(), "noeviction") {
			s.says(l.At, "nothing is ever evicted, because there is no maxmemory")
		}
	}
}

func smallVolumes(s *settings) {
	for _, role := range s.servers() {
		persistence := role + ".persistence."
		size, mode := persistence+"size", s.text("persistenceMode")
		if !s.has(persistence + "enabled") {
			size = persistence + "sizeLimit"
			if role != "master" {
				mode = "none"
			}
		}
		theirs := s.has(persistence+"enabled") && s.has(persistence+"existingClaim")
		if cmp.Or(s.text(role+".persistenceMode"), mode) == "none" || theirs {
			continue
		}
		if room := s.quantity(size); room > 0 && room < s.maxmemory(role) {
			s.says(size, "%s is less than maxmemory, so that the data do not fit on the disk", s.text(size))
		}
	}
}

func replicasSmallerThanTheMaster(s *settings) {
	if !slices.Contains(s.roles, "replica") || s.number("replica.replicaCount") == 0 {
		return
	}
	const ofReplica, ofMaster = "replica.resources.limits.memory", "master.resources.limits.memory"
	if limit := s.quantity(ofReplica); limit > 0 && limit < s.quantity(ofMaster) {
		s.says(ofReplica, "%s is less than the master's %s, whose data a replica holds too", s.text(ofReplica), s.text(ofMaster))
		return
	}
	data, masters := s.maxmemory("replica"), s.maxmemory("master")
	if data > 0 && (masters == 0 || data < masters) {
		s.says("replica.configuration", "maxmemory is less than the master's: a replica that becomes master drops or refuses what the old one held")
	}
}
