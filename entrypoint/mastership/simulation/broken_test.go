package simulation

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// broken are mistakes that the simulation has to find: a line of package mastership is replaced, or of another package if
// file names one, and the schedules run against the result. Seed is where it was found last.
var broken = []struct {
	name, file, old, new string
	plan                 string
	seed                 int
}{
	{"elects without hearing enough of the data", "quorum.go", "case majority && m.hasConfirmedWrites():", "case majority:", "any faults", 7},
	{"one more pod may have lost its data", "quorum.go", "max(1, data-m.confirm())", "max(1, data-m.confirm()-1)", "any faults", 539},
	{"a minority elects", "quorum.go", "return 2*n > voters", "return 2*n >= voters", "any faults", 1},
	{"a pod votes for a candidate that holds less", "election.go", "!given && m.state().compare(e.State) > 0", "!given && false", "any faults", 1410},
	{"a history that went on is another one", "server.go", "h != e.History && h != e.Before &&", "h != e.History &&", directed, 0},
	{"a successor is removed from the members", "members.go", "member := i >= 0 && !successor", "member := i >= 0 && (!successor || true)", directed, 0},
	{"an earlier copy of a volume is believed", "election.go", "m.detectOldVolume(p.voterState)", "_ = p", directed, 0},
	{"offsets are compared across terms", "record.go", "return cmp.Or(p.Term.compare(q.Term), cmp.Compare(p.Offset, q.Offset))", "return cmp.Compare(p.Offset, q.Offset)", "any faults", 137},
	{"a pod votes while its promise runs", "election.go", "m.now < m.votedUntil && m.votedFor != e.From", "false", directed, 0},
	{"a promise ends before the lease", "follower.go", "m.votedFor, m.votedUntil = e.From, m.now+LeaseTime", "m.votedFor, m.votedUntil = e.From, m.now+LeaseTime/2", "any faults", 48},
	{"a jump of the clock ends a promise", "machine.go", "m.votedUntil += by", "", "any faults", 0},
	{"a pod votes twice for one number", "election.go", "e.Term.Number <= m.record.Promised.Number", "e.Term.Number < m.record.Promised.Number", directed, 0},
	{"a pod wins in the term of a former master", "election.go", "case !m.record.Promised.after(m.record.Members.Term):", "case false:", directed, 0},
	{"a late message makes a vote better", "follower.go", "m.role != candidate || !p.vote || !e.State.Intact", "true", directed, 0},
	{"terms of a pod that lost its record are the same", "election.go", "uint32(m.record.ID)}", "0}", directed, 0},
	{"a pod votes before its server is detached", "server.go", "case s.State != Up || s.Asked < m.leaderSince || s.Master:", "case s.State != Up:\n\t\treturn false\n\tcase true:\n\t\treturn true\n\tcase s.Master:", directed, 0},
	{"a pod trusts an old poll of its server", "server.go", "s.Asked < m.leaderSince || ", "", directed, 0},
	{"a pod votes for a candidate with an old list", "election.go", "m.record.Members.after(e.Members.Version)", "false", directed, 0},
	{"a pod that lost its record is the same member", "quorum.go", "p.vote && p.voterState.ID == id", "p.vote", "any faults", 3},
	{"a pod votes right after its start", "machine.go", "m.votedUntil = now + LeaseTime", "m.votedUntil = now", directed, 0},
	{"the endpoint's lease is longer than the promises", "master.go", "return min(m.leading.lease-p.arrived, LeaseTime)", "return m.leading.lease - p.arrived + 2*time.Second", directed, 0},
	{"the lease is counted from the answer", "master.go", "promised: e.Echo + LeaseTime - Drift", "promised: m.now + LeaseTime + Drift", directed, 0},
	{"members change before the last change is stored", "members.go", "if !stored && !r.alone {", "if false {", directed, 0},
	{"a list counts before it is on the master's own disk", "quorum.go", "if m.unsaved || m.out.Save {", "if false {", directed, 0},
	{"an earlier list can't win any more", "election.go", "restores: restores}", "restores: restores, joined: true}", directed, 0},
	{"members change while most do not answer", "members.go", "m.canRemove(p, e)) && m.majorityAnswers(e.Pod)", "m.canRemove(p, e))", directed, 0},
	{"a member is removed before the others have its writes", "members.go", " && (!e.Data || m.canRemove(p, e))", "", directed, 0},
	{"who is no member is not asked", "quorum.go", " && m.unknownData() == \"\"", "", "any faults", 72005038},
	{"a pod that DNS does not list is gone", "quorum.go", " && !p.sentPreVote(m.now)", "", directed, 0},
	{"a replica follows before most know it as a member", "members.go", "(p.joined || stored)", "true", directed, 0},
	{"a successor that lost its data is whole because others are", "members.go", " && h.to != p.Name", "", directed, 0},
	{"a pod that was removed and added again misses nothing", "members.go", "l.joined(m.config.Pod, m.record.ID) != m.record.Members.joined(m.config.Pod, m.record.ID)", "false", directed, 0},
	{"a restarted server has what it had", "server.go", "case !complete:\n\t\tm.recordLoss(e.Asked)", "case !complete:", directed, 0},
	{"a restarted master has what it had at the last poll", "message.go", "s.Complete != t.Complete", "false", "direct clients", 923},
	{"a pod that was removed is forgiven for what it misses", "members.go", "if i >= 0 && !p.state.Intact", "if !p.state.Intact", "any faults while the number of pods changes", 937},
	{"a full sync that was broken off leaves good data", "server.go", "s.State != Up || s.Syncing ||", "s.State != Up ||", directed, 0},
	{"a full sync that began with an earlier master counts for this one", "server.go", "e.Resynced >= m.leaderSince", "e.Resynced > 0", directed, 0},
	{"a full sync from a later mastership counts for the one before", "server.go", "f.heartbeat.Lease.Alone && ", "", directed, 0},
	{"a full sync that ended before a loss makes up for it", "server.go", "e.Resynced > m.lostAt", "e.Resynced > 0", directed, 0},
	{"an empty file has the position of the data that it replaced", "server.go", " || e.Empty && !m.record.intact()", "", directed, 0},
	{"a handover of an earlier mastership counts", "handover.go", " || e.Term != m.record.Promised {", " {", directed, 0},
	{"a full sync is taken for one of an earlier mastership", "server.go", " && s.Term == m.record.Promised {", " {", directed, 0},
	{"a link that is up is in sync", "server.go", "s.Offset >= r.Stream.Offset && ", "", directed, 0},
	{"a candidate goes on after its server has died", "election.go", "case m.server.State != Up || m.server.Process != m.record.Process:", "case false:", directed, 0},
	{"a master goes on after its server has died", "master.go", "s.State == Down || s.Process != r.process", "s.State == Down && false", directed, 0},
	{"a pod keeps following a master that it does not hear", "server.go", "// In all other cases it is detached", "if w.Role == Detached && m.server.Source != \"\" {\n\t\tw.Role, w.Source = Replica, m.server.Source\n\t}\n\t// In all other cases it is detached", directed, 0},
	{"a hung server is killed too early", "master.go", "complete && (m.wins(0) || late && m.majority())", "true", directed, 0},
	{"the data of a hung server counts when it is killed", "server.go", "Loading: !up &&", "Loading: s.State < Up &&", directed, 0},
	{"a hung server is replaced by what others said before", "master.go", "s.Polled >= m.hungSince || s.Witness && p.echo >= m.hungSince", "true", directed, 0},
	{"a replica keeps following a server that hangs", "server.go", "(!h.Lease.Hung || m.server.Syncing)", "true", directed, 0},
	{"a hung server is replaced while its replica may drop its data", "server.go", "e.Source != m.want().Source", "false", directed, 0},
	{"the first candidate with a majority stands", "election.go", "if waited < preVoteWait && !m.allSentPreVote() {", "if false {", directed, 0},
	{"the successor leaves the old master before its election", "server.go", "case m.leading.handover.running, m.successor == m.config.Pod:", "case m.leading.handover.running:", directed, 0},
	{"a pod leaves at once", "leave.go", "l.allowed || ", "true || ", "roll", 1},
	{"all pods may leave together", "leave.go", "!m.healthy(p)", "false", "roll that can't start", 2},
	{"the old master is not fenced", "master.go", "m.leading.restores, m.now >= m.leading.lease-fenceBefore:", "m.leading.restores:", directed, 0},
	{"a successor takes writes before its election", "master.go", "case m.role != master, m.leading", "case m.role != master:\n\t\treturn 0\n\tcase m.leading", directed, 0},
	{"a master counts as one that elections ask before most know it", "members.go", "n := m.leading.acks + count(!m.leading.joined)", "n := m.leading.acks", directed, 0},
	{"a replica counts twice after it came back", "members.go", "slices.Contains(m.server.Replicas[:i], replica)", "i < 0", directed, 0},
	{"a master that was replaced has everything", "quorum.go", " && !s.Replaced", "", directed, 0},
	{"a master does not hear that it was replaced", "server.go", " || m.challenged()", "", directed, 0},
	{"a master that others did without is elected at once", "election.go", "m.challenged() && ", "false && ", directed, 0},
	{"a master counts as replaced by the vote for the candidate", "machine.go", "e.State.Replaced = m.record.Replaced", "", directed, 0},
	{"a server that hangs is waited for without end", "master.go", "late := false, m.now-m.hungSince > hangTimeout", "late := false, false", "new master hangs", 144},
	{"a pod is let go before all have answered", "leave.go", "(p.echo < m.leaderSince || !m.healthy(p))", "!m.healthy(p)", directed, 0},
	{"a server that does not confirm the fence is not stopped", "master.go", "m.frozen = m.now >= r.lease && (m.frozen || !confirmed) && !r.handover.running", "m.frozen = false && confirmed", directed, 0},

	{"a message is sent before its record is on disk", "controller/messages.go", "if c.records.saving() {", "if false {", directed, 0},
	{"a message is sent once an earlier record is on disk", "controller/records.go", "r.outbox[0].record <= s.Number", "true", directed, 0},
	{"a server changes its role before the record is on disk", "controller/controller.go", "if !c.records.saving() || ", "if true || ", directed, 0},
	{"a server stays a replica until the record is on disk", "controller/controller.go", "want.Role == mastership.Detached || ", "", directed, 0},
	{"the fence waits for the disk", "controller/controller.go", "d.MinReplicas, d.Frozen = want.MinReplicas, want.Frozen", "if !c.records.saving() {\n\t\td.MinReplicas, d.Frozen = want.MinReplicas, want.Frozen\n\t}", directed, 0},
	{"replies are released after another mastership", "controller/endpoint.go", "if to == p.to && target.Term != p.term && p.until <= now {", "if false {", directed, 0},
	{"the endpoint is not sent to the same master again", "controller/endpoint.go", "c.routes.master.stale = true", "c.routes.master.stale = false", "any faults", 200},
	{"a server that was stopped stays so", "controller/controller.go", "case !freeze && c.frozen != 0:", "case false:", "any faults", 57},
	{"messages without an answer are not counted off", "controller/messages.go", "c.messages.inFlight[d.To]--", "", "any faults", 1},
	{"a master gives up while the release stops", "master.go", "lost > 0 && !m.releaseStops() && ", "lost > 0 && ", "namespace deleted", 11},
	{"a pod does not know its own StatefulSet", "controller/registry.go", "Set: statefulSet(b.self), ", "", "namespace deleted", 13},
	{"the next master does not know that a pod exits", "members.go", "p.state.Exits || ", "", "roll that can't start", 20132},
}

// enough is in how many schedules a mistake has to show if it does not at the seed given.
const enough = 10_000

// directed are the tests of the package itself, for mistakes that no schedule shows because
// another rule covers them.
const directed = "directed"

// A simulation that finds nothing proves nothing: each of these has to be found.
func TestFindsMistakes(t *testing.T) {
	if testing.Short() || *seed > 0 {
		t.Skip("builds and runs each broken variant")
	}
	for _, b := range broken {
		t.Run(b.name, func(t *testing.T) {
			t.Parallel() // a linker keeps one core busy
			if b.plan == directed {
				program := build(t, dirOf(b.file), b.file, b.old, b.new)
				output, err := exec.Command(program).CombinedOutput()
				require.Error(t, err, "the directed tests pass")
				t.Log(strings.Join(regexp.MustCompile(`--- FAIL: \S+`).FindAllString(string(output), -1), ", "))
				return
			}
			program := build(t, ".", b.file, b.old, b.new)
			if b.seed > 0 && caught(t, program, b.plan, b.seed, 1) {
				return
			}
			require.True(t, caught(t, program, b.plan, 1, enough), "not found in %d schedules", enough)
		})
	}
}

// The pieces are where the table says.
func TestMistakesApply(t *testing.T) {
	for _, b := range broken {
		t.Run(b.name, func(t *testing.T) { broke(t, b.file, b.old, b.new) })
	}
}

// dirOf returns the package of a file.
func dirOf(file string) string {
	if dir := filepath.Dir(file); dir != "." {
		return filepath.Join("../..", dir)
	}
	return ".."
}

// broke returns the path of a file, and its text with a piece replaced.
func broke(t *testing.T, file, old, new string) (path, text string) {
	t.Helper()
	path, err := filepath.Abs(filepath.Join(dirOf(file), filepath.Base(file)))
	require.NoError(t, err)
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, 1, strings.Count(string(content), old), "%q in %s", old, file)
	return path, strings.Replace(string(content), old, new, 1)
}

// build compiles a package's tests against a copy of a file in which a piece is replaced.
func build(t *testing.T, tests, file, old, new string) string {
	t.Helper()
	path, text := broke(t, file, old, new)
	dir := t.TempDir()
	copied, overlay, program := filepath.Join(dir, filepath.Base(file)), filepath.Join(dir, "overlay.json"), filepath.Join(dir, "test")
	require.NoError(t, os.WriteFile(copied, []byte(text), 0o600))
	replace, err := json.Marshal(map[string]map[string]string{"Replace": {path: copied}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(overlay, replace, 0o600))
	output, err := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", overlay, "-o", program, tests).CombinedOutput()
	require.NoError(t, err, string(output))
	return program
}

var foundAt = regexp.MustCompile(`but was (.*)\n(?s:.*)-seed (\d+)`)

// caught reports whether a program fails in one of so many schedules.
func caught(t *testing.T, program, plan string, first, schedules int) bool {
	t.Helper()
	run := "TestSchedules/^" + regexp.QuoteMeta(strings.ReplaceAll(plan, " ", "_")) + "$"
	output, err := exec.Command(program, "-test.run", run, "-first", fmt.Sprint(first), "-schedules", fmt.Sprint(schedules)).CombinedOutput()
	if err == nil {
		return false
	}
	found := foundAt.FindStringSubmatch(string(output))
	require.NotNil(t, found, string(output))
	t.Logf("seed %s: %s", found[2], found[1])
	return true
}
