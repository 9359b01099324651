package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster/slot"
)

func TestParseView(t *testing.T) {
	view, err := ParseView("" +
		"aa 10.0.0.1:6379@16379,a-0.example,shard-id=9 myself,master - 0 1426238317239 4 connected 0-5459 5461 [5459->-bb] [7000-<-cc]\n" +
		"bb fd00::2:6379@16379 slave,fail? aa 0 0 4 connected\n" +
		"cc :0@0 master,noaddr - 0 0 3 disconnected 7000\n" +
		"dd 10.0.0.4:6379@16379 handshake - 0 0 0 disconnected\n")
	require.NoError(t, err)
	require.Equal(t, []Member{
		{ID: "aa", IP: "10.0.0.1", Port: 6379, Bus: 16379, Self: true, Connected: true, Answered: true, Slots: slots(t, "0-5459 5461")},
		{ID: "bb", IP: "fd00::2", Port: 6379, Bus: 16379, Connected: true, Failed: true, Replica: true, Follows: "aa"},
		{ID: "cc", Failed: true, Slots: slots(t, "7000")},
		{ID: "dd", IP: "10.0.0.4", Port: 6379, Bus: 16379, Handshake: true},
	}, view.Members)
	require.Equal(t, map[int]string{5459: "bb"}, view.Migrating)
	require.Equal(t, map[int]string{7000: "cc"}, view.Importing)
}

func TestParseViewRefuses(t *testing.T) {
	for name, text := range map[string]string{
		"nothing":          "",
		"an error":         "ERR This instance has cluster support disabled",
		"not itself":       "aa 10.0.0.1:6379@16379 master - 0 0 4 connected\n",
		"no bus port":      "aa 10.0.0.1:6379 myself,master - 0 0 4 connected\n",
		"unknown slot":     "aa 10.0.0.1:6379@16379 myself,master - 0 0 4 connected 16384\n",
		"half a migration": "aa 10.0.0.1:6379@16379 myself,master - 0 0 4 connected [5->]\n",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := ParseView(text)
			require.Error(t, err)
		})
	}
}

func TestReportOfOwners(t *testing.T) {
	view := View{Members: []Member{
		{ID: "a", Self: true}, {ID: "b", Slots: slots(t, "0-9")},
		{ID: Mark("a-17-0") + "c", Failed: true, Slots: slots(t, "20")},
		{ID: Mark("a-17-1") + "d", Failed: true, Slots: slots(t, "30")},
	}}
	view = view.After(View{}, time.Second)
	require.Equal(t, map[string]slot.Set{"a-17": slots(t, "20 30")}, view.Report("a-1-0", nil, 0).Lost)
	owned := func(now time.Duration) string {
		return view.Report("a-1-0", []Node{{ID: "b", Slots: slots(t, "0-7")}}, now).Owned.String()
	}
	require.Equal(t, "0-9", owned(2*time.Second), "the owner may have got slots after its report")
	require.Equal(t, "0-7", owned(5*time.Second))
	view = view.After(view, 2*time.Second)
	require.Equal(t, "0-7", owned(5*time.Second), "nothing has changed")
	view.Members[0].Follows = "b"
	for master, moved := range map[bool]string{true: "8-9", false: ""} { // it may have restarted with an old file
		require.Equal(t, moved, view.Report("a-1-0", []Node{{ID: "b", Master: master, Slots: slots(t, "0-7")}}, 5*time.Second).Outdated.String())
	}
}

// The replica's own view is too new to tell that the master's report is newer.
func TestReplicaHearsOfAMoveFromItsMaster(t *testing.T) {
	view := func(owns string) View { return View{Members: []Member{{ID: "a", Self: true, Slots: slots(t, owns)}}} }
	master := view("0-7").After(view("0-8").After(view("0-9").After(View{}, time.Second), 2*time.Second), 3*time.Second)
	report := master.Report("a-1-0", nil, 3*time.Second)
	report.Master = true
	replica := View{Members: []Member{{ID: "a", Slots: slots(t, "0-9")}, {ID: "b", Self: true, Follows: "a"}}}.After(View{}, 3*time.Second)
	require.Equal(t, "8-9", replica.Report("a-1-1", []Node{report}, 3*time.Second).Outdated.String())
	require.Empty(t, view("0-7").After(master, time.Minute).Report("a-1-0", nil, time.Minute).Exported, "they may come back")
}

// The cluster made the server a replica right before it ran CLUSTER ADDSLOTSRANGE.
func TestReplicaWithSlotsOfItsOwn(t *testing.T) {
	view := View{Members: []Member{{ID: "a"}, {ID: "b", Self: true, Replica: true, Follows: "a", Slots: slots(t, "0-9")}}}
	require.Equal(t, "0-9", view.Report("a-1-1", nil, 0).Outdated.String())
}

func TestMoved(t *testing.T) {
	replica, master := Member{ID: "a", Self: true, Replica: true, Follows: "b"}, Member{ID: "b", Slots: slots(t, "0-9")}
	view := View{Members: []Member{replica, master}}.After(View{}, 1)
	require.EqualValues(t, 1, view.Moved)
	view = View{Members: []Member{{ID: "a", Self: true, Slots: master.Slots}, {ID: "b"}}}.After(view, 2)
	require.EqualValues(t, 1, view.Moved, "a failover moves no slot to another shard")
	view = view.After(view.Silent(), 2)
	require.EqualValues(t, 1, view.Moved, "nor does a server that was busy")
	view.Importing = map[int]string{10: "c"}
	view = view.After(view, 3)
	require.EqualValues(t, 3, view.Moved, "some keys of a slot may have moved")
	view = View{Members: []Member{{ID: "a", Self: true, Slots: slots(t, "0-10")}}}.After(view, 4)
	require.EqualValues(t, 4, view.Moved)
}

func TestAbandonedSlots(t *testing.T) {
	report := Node{Lost: map[string]slot.Set{"a-1": slots(t, "20"), "a-2": slots(t, "30-39")}}
	require.Empty(t, report.Abandoned(nil), "the pod has not read the list yet")
	require.Empty(t, report.Abandoned([]string{"a-1-0", "a-2-0"}), "the shards can elect another master")
	require.Equal(t, "a-2 was removed before it had moved its last 10 slots: set the old number of shards again", report.Abandoned([]string{"a-1-0"}))
}

func TestVacant(t *testing.T) {
	tests := map[string]struct {
		self, master Member
		want         bool
	}{
		"a master without slots":        {Member{}, Member{ID: "b"}, true},
		"a master with slots":           {Member{Slots: slots(t, "1")}, Member{ID: "b"}, false},
		"a replica":                     {Member{Replica: true}, Member{ID: "b"}, false},
		"it does not know the other":    {Member{}, Member{ID: "c"}, false},
		"the other is a replica itself": {Member{}, Member{ID: "b", Replica: true}, false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			test.self.ID, test.self.Self = "a", true
			require.Equal(t, test.want, View{Members: []Member{test.self, test.master}}.Vacant("b"))
		})
	}
}

func FuzzParseView(f *testing.F) {
	f.Add("aa 10.0.0.1:6379@16379 myself,master - 0 0 4 connected 0-5 [5->-bb]\n")
	f.Add("aa :@1 myself - 0 0 4 connected []\n")
	f.Fuzz(func(t *testing.T, text string) {
		if view, err := ParseView(text); err == nil {
			require.NotEmpty(t, view.Self().ID)
		}
	})
}
