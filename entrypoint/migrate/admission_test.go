package migrate

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAdmission(t *testing.T) {
	const source, other = "old:6379", "other:6379"
	peer := func(p Peer) []Peer {
		p.Name = "v-replica-0"
		return []Peer{p}
	}
	tests := []struct {
		name string
		in   Admission
		says string
	}{
		{"alone", Admission{}, ""},
		{"no pod holds anything", Admission{Peers: peer(Peer{Answers: true})}, ""},
		{"a pod does not exist", Admission{Peers: peer(Peer{Absent: true})}, ""},
		{"this pod's data is its copy", Admission{Copied: source, HasData: true}, ""},
		{"this pod's data is its copy, and a pod is silent", Admission{Copied: source, HasData: true, Peers: peer(Peer{})}, ""},
		{"this pod's data is a copy of another", Admission{Copied: other, HasData: true}, "holds a copy of other:6379"},
		{"it was to copy another, and never did", Admission{Copied: other}, ""},
		{"data of its own", Admission{HasData: true}, "this pod holds data of its own"},
		{"another pod holds data", Admission{Peers: peer(Peer{Answers: true, HasData: true})}, "v-replica-0 holds data of its own"},
		{"another pod holds a copy", Admission{Peers: peer(Peer{Answers: true, HasData: true, Copied: source})}, ""},
		{"another pod holds a copy of another", Admission{Peers: peer(Peer{Answers: true, HasData: true, Copied: other})}, "a copy of other:6379"},
		{"another pod is silent", Admission{Peers: peer(Peer{})}, "v-replica-0 does not answer and may hold data"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			tt.in.Source = source
			obstacle := tt.in.Obstacle()
			require.Contains(t, obstacle, tt.says)
			require.Equal(t, tt.says == "", obstacle == "")
		})
	}
}
