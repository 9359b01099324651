package lint

import "fmt"

func dataWithoutCopy(s *settings) {
	mode, volume := "persistenceMode", s.roles[0]+".persistence.enabled"
	if s.has("master.persistenceMode") && s.roles[0] == "master" {
		mode = "master.persistenceMode"
	}
	switch {
	case s.copies > 0:
	case s.at(volume) == false:
		s.says(volume, "without a volume and without a replica all data is gone with the master's pod")
	case s.text(mode) == "none":
		s.says(mode, "with nothing on disk and no replica all data is gone when the master stops")
	}
}

func missingSpareReplica(s *settings) {
	if s.text("durability") != "replicated" || !s.proxy || s.copies == 0 || s.confirms != s.copies {
		return
	}
	path, needed, there := "replica.replicaCount", "1 replica has", "is 1"
	if s.roles[0] == "cluster" {
		path = "cluster.replicasPerShard"
	}
	if s.confirms > 1 {
		path, needed, there = "minReplicasToWrite", fmt.Sprintf("%d replicas have", s.confirms), fmt.Sprintf("are %d", s.copies)
	}
	s.says(path, "%s to confirm each write and there %s: while any pod is away, every write gets an error", needed, there)
}

func singleSentinels(s *settings) {
	if s.hasSentinels() && s.number("sentinel.replicaCount") < 2 {
		s.says("sentinel.replicaCount", "while the only Sentinel restarts, clients that ask for the master get no answer")
	}
}

func earlySentinels(s *settings) {
	if s.has("externalMaster.host") && s.has("sentinel.enabled") {
		s.says("sentinel.enabled", "Sentinels tell clients which pod is master, and until the promotion none is: they start with the upgrade that takes externalMaster out")
	}
}

func hibernationWithoutVolumes(s *settings) {
	if s.has("hibernate") && !s.has(s.roles[0]+".persistence.enabled") {
		s.says("hibernate", "no pod keeps the data on a volume: all of it is gone")
	}
}
