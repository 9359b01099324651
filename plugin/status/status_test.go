package status

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/plugin/manifest"
)

var now = time.Date(2026, 6, 1, 12, 0, 0, 0, time.UTC)

// answer is what a real pod said.
func answer(t *testing.T, name string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name+".json"))
	require.NoError(t, err)
	return text
}

// healthy is a release of three pods and a Sentinel.
func healthy(t *testing.T) *Release {
	t.Helper()
	r := &Release{Name: "hv", Namespace: "shop"}
	for _, name := range []string{"master-0", "replica-0", "replica-1", "sentinel-0"} {
		component, _, _ := strings.Cut(name, "-")
		p := &Pod{Name: "hv-" + name, Component: component, Fullname: "hv", Group: "hv"}
		p.Hear(answer(t, name))
		require.Empty(t, p.Silent)
		r.Pods = append(r.Pods, p)
	}
	return r
}

// Each thing that can be wrong is found, and nothing else.
func TestJudge(t *testing.T) {
	const master, replica, sentinel = 0, 1, 3
	tests := []struct {
		name string
		harm func(p []*Pod)
		want []string // where, what, and the end of the runbook's address
	}{
		{"nothing", func([]*Pod) {}, nil},
		{"the master waits for others", func(p []*Pod) {
			for _, p := range p[:3] {
				p.Server.State, p.Server.Leader, p.Server.Reason = "waiting", "", "waiting for hv-master-0: it may hold newer data"
			}
		}, []string{"hv has no master, and writes fail: waiting for hv-master-0: it may hold newer data #there-is-no-master"}},
		{"the master can't load its data", func(p []*Pod) {
			for _, p := range p[:3] {
				p.Server.State, p.Server.Leader, p.Server.Reason = "waiting", "", "waiting for hv-master-0: it may hold newer data"
			}
			p[master].Server.Data.Damaged, p[master].Server.Reason = true, "the server can't load its data: Bad file format. To load what comes before the damage: …"
		}, []string{"hv has no master, and writes fail: the server can't load its data: Bad file format #the-data-is-damaged"}},
		{"the data is elsewhere", func(p []*Pod) {
			for _, p := range p[:3] {
				p.Server.State, p.Server.Leader, p.Server.Reason, p.Server.Elsewhere = "waiting", "", "the data of this release is in shop/old-master", true
			}
		}, []string{"hv has no master, and writes fail: the data of this release is in shop/old-master #change-the-architecture-or-a-name"}},
		{"an old master is cut off", func(p []*Pod) {
			p[master].Server.State, p[master].Server.Reason = "fenced", "most pods do not answer"
			for _, p := range p[1:3] {
				p.Server.Leader, p.Server.Term = "hv-replica-0", 9
			}
			p[replica].Server.State, p[replica].Server.Address = "master", "10.0.0.7:6379"
			p[sentinel].Sentinel.Master = "10.0.0.7:6379"
		}, []string{"hv-master-0 was master, and refuses writes: most pods do not answer #a-pod-is-cut-off"}},
		{"an old master goes on", func(p []*Pod) {
			p[replica].Server.Leader, p[replica].Server.State, p[replica].Server.Term = "hv-replica-0", "master", 9
			p[sentinel].Sentinel.Master = p[replica].Server.Address
		}, []string{"hv-master-0 is master in term 1, although hv-replica-0 has replaced it #a-pod-is-cut-off"}},
		{"a replica is cut off", func(p []*Pod) {
			p[replica].Server.State, p[replica].Server.Leader, p[replica].Server.Reason = "waiting", "", "waiting for votes"
		}, []string{"hv-replica-0 sees no master, although hv-master-0 is one: waiting for votes #a-pod-is-cut-off"}},
		{"the control port is blocked", func(p []*Pod) {
			s := p[replica].Server
			s.State, s.Leader, s.Reason, s.Peers[0].Answer = "waiting", "", "waiting for votes", "unknown"
		}, []string{
			"hv-replica-0 can't reach other pods on the control port (9122 by default), although they run #a-pod-is-cut-off",
			"hv-replica-0 sees no master, although hv-master-0 is one: waiting for votes #a-pod-is-cut-off",
		}},
		{"a backup can't be restored", func(p []*Pod) {
			for _, p := range p[:3] {
				p.Server.State, p.Server.Leader, p.Server.Reason = "waiting", "", "waiting for votes"
			}
			p[replica].Server.Reason = "can't restore backup x: NoSuchKey"
		}, []string{"hv has no master, and writes fail: can't restore backup x: NoSuchKey #restore"}},
		{"a replica copies the data", func(p []*Pod) {
			p[replica].Server.State, p[replica].Server.Unready = "syncing", "full sync from hv-master-0"
		}, []string{"hv-replica-0 is not ready: full sync from hv-master-0 #replicas-are-missing"}},
		{"a replica can't connect", func(p []*Pod) {
			s := p[replica].Server
			s.State, s.Unready, s.Reason = "syncing", "1m5s behind hv-master-0", "full sync from hv-master-0: Timeout connecting to the PRIMARY"
		}, []string{"hv-replica-0 can't connect to the server of hv-master-0 (port 6379 by default): Timeout connecting to the PRIMARY #a-pod-is-cut-off"}},
		{"a pod doesn't answer", func(p []*Pod) { p[replica].Server, p[replica].Silent = nil, "timeout of 5s" },
			[]string{"hv-replica-0 doesn't answer: timeout of 5s #a-pod-is-cut-off"}},
		// Whoever may not run commands in pods does not learn whether there is a master.
		{"no pod answers", func(p []*Pod) {
			for _, p := range p[:3] {
				p.Server, p.Silent = nil, "Forbidden"
			}
		}, []string{"hv-master-0 doesn't answer: Forbidden #a-pod-is-cut-off"}},
		{"the API server is slow", func(p []*Pod) {
			for _, p := range p {
				p.Server, p.Sentinel, p.Silent, p.Late, p.ready = nil, nil, "timeout of 5s", true, true
			}
		}, []string{"hv can't be checked: kubectl exec takes too long in all pods, so the API server or their node may be slow #something-is-wrong"}},
		{"their node is lost", func(p []*Pod) {
			for _, p := range p {
				p.Server, p.Sentinel, p.Silent, p.Late = nil, nil, "timeout of 5s", true
			}
		}, []string{"hv-master-0 doesn't answer: timeout of 5s #a-pod-is-cut-off"}},
		{"a volume is a folder on a large disk", func(p []*Pod) {
			p[master].Server.Data.Usage, p[master].claimed = &Usage{Used: 900 << 30, Size: 1000 << 30}, 8<<30
		}, nil},
		{"a Secret is missing", func(p []*Pod) {
			for _, p := range p {
				p.Server, p.Sentinel, p.Down, p.Message = nil, nil, "Pending", `MountVolume.SetUp failed for volume "secrets" : secret "mine" not found`
			}
		}, []string{"hv-master-0 can't start: the Secret mine does not exist #replicas-are-missing", "hv has no master, and writes fail: no pod with data runs #there-is-no-master"}},
		{"a volume fills up", func(p []*Pod) {
			p[master].Server.Data.Usage, p[replica].Server.Data.Usage = &Usage{Used: 7 << 30, Size: 8 << 30}, &Usage{Used: 6 << 30, Size: 8 << 30}
		}, []string{"hv-master-0 uses 7.0Gi of its volume's 8.0Gi, and refuses writes when that is full #the-disk-fails-or-is-full"}},
		{"all pods are down", func(p []*Pod) {
			for _, p := range p {
				p.Server, p.Sentinel, p.Down = nil, nil, "Pending"
			}
		}, []string{
			"hv-master-0 doesn't run: Pending #replicas-are-missing", "hv has no master, and writes fail: no pod with data runs #there-is-no-master",
		}},
		{"a bad image", func(p []*Pod) {
			p[replica].Server, p[replica].Down, p[replica].Message = nil, "ImagePullBackOff", `Back-off pulling image "x"`
		}, []string{`hv-replica-0 doesn't run: ImagePullBackOff: Back-off pulling image "x" #an-upgrade-hangs`}},
		{"a crash", func(p []*Pod) { p[replica].Server, p[replica].Down = nil, "CrashLoopBackOff" }, []string{"hv-replica-0 doesn't run: CrashLoopBackOff #the-server-crashes"}},
		{"a stop", func(p []*Pod) { p[replica].Stopping, p[replica].Server.Unready = "3m", "leaving" }, []string{"hv-replica-0 has been stopping for 3m #an-upgrade-hangs"}},
		{"out of memory before", func(p []*Pod) { p[replica].Killed = "3m" }, []string{"hv-replica-0 ran out of memory 3m ago (OOMKilled) #memory-is-almost-full"}},
		{"only the server was killed", func(p []*Pod) { p[replica].Server.Memory.Killed = now.Unix() - 180 },
			[]string{"hv-replica-0 ran out of memory 3m ago (OOMKilled) #memory-is-almost-full"}},
		{"memory is full", func(p []*Pod) {
			p[master].Server.Memory.Used, p[master].Server.Memory.Max, p[master].Server.Memory.Evicts = 95<<20, 100<<20, false
		},
			[]string{"hv-master-0 uses 95Mi of 100Mi memory, and refuses writes when that is full #memory-is-almost-full"}},
		{"a cache is full", func(p []*Pod) {
			p[master].Server.Memory.Used, p[master].Server.Memory.Max, p[master].Server.Memory.Evicts = 95<<20, 100<<20, true
		}, nil},
		{"too many clients", func(p []*Pod) { p[master].Server.Clients.Connected, p[master].Server.Clients.Proxied = 9999, 9999 }, []string{
			"hv-master-0 has 9999 of 10000 connections #connections-are-refused", "hv-master-0 has 9999 of 10000 connections at its write endpoint #connections-are-refused",
		}},
		{"the disk is full", func(p []*Pod) { p[master].Server.Data.DiskFails = true }, []string{"hv-master-0 can't write its data to disk #the-disk-fails-or-is-full"}},
		{"a certificate is valid for only a day", func(p []*Pod) { p[master].Server.Certificate = &Certificate{Expires: now.Add(20 * time.Hour)} }, nil},
		{"a certificate ends", func(p []*Pod) {
			p[master].Server.Certificate = &Certificate{Expires: now.Add(time.Hour), Problem: "the certificate expires at 13:00"}
		}, []string{"hv-master-0 has a problem with TLS: the certificate expires at 13:00 #the-certificate-expires"}},
		{"a certificate has expired", func(p []*Pod) {
			p[replica].Server.Certificate, p[replica].Server.Unready = &Certificate{Expires: now, Problem: "the certificate expired at 12:00"}, "loading"
		}, []string{"hv-replica-0 has a problem with TLS: the certificate expired at 12:00 #the-certificate-expires", "hv-replica-0 is not ready: loading #replicas-are-missing"}},
		{"a replica lags, and is still ready", func(p []*Pod) { p[replica].Server.Replication.Lag = 40 },
			[]string{"hv-replica-0 is 40s behind hv-master-0 #replicas-are-missing"}},
		{"a user is missing", func(p []*Pod) { p[master].Server.Configuration.Users = []string{"app: no password"} }, []string{"hv-master-0 lacks users: app: no password #if-a-user-doesnt-work"}},
		{"a restart is needed", func(p []*Pod) {
			p[master].Server.Configuration.Pending = []string{"databases needs a restart of the pod"}
		},
			[]string{"hv-master-0 doesn't run with its new configuration: databases needs a restart of the pod #change-the-servers-configuration"}},
		{"the old server is gone", func(p []*Pod) {
			p[master].Server.State, p[master].Server.External = "following", &External{Address: "old-redis:6379"}
		}, []string{"hv-master-0 can't copy old-redis:6379: there is no connection #the-old-server-cant-be-reached"}},
		{"a Sentinel knows nothing", func(p []*Pod) { p[sentinel].Sentinel.Reason = "there has been no master yet" },
			[]string{"hv-sentinel-0 can't tell clients where the master is: there has been no master yet #a-sentinel-doesnt-know-the-master"}},
		{"a Sentinel is wrong", func(p []*Pod) { p[sentinel].Sentinel.Master = "10.9.9.9:6379" },
			[]string{"hv-sentinel-0 tells clients that 10.9.9.9 is the master, and not hv-master-0 #a-sentinel-doesnt-know-the-master"}},
		{"a Sentinel names the host", func(p []*Pod) { p[sentinel].Sentinel.Master = "hv-master-0.hv-headless.shop.svc:6379" }, nil},
		{"slots are missing", func(p []*Pod) {
			p[master].Server.Slots, p[replica].Server.Slots = &Slots{Covered: 1}, &Slots{Covered: 16000}
		},
			[]string{"hv lacks a master for 384 of 16384 slots, and commands on their keys fail #there-is-no-master"}},
		{"slots are missing in one of two copies of the chart", func(p []*Pod) {
			p[master].Server.Slots, p[replica].Server.Slots, p[replica].Fullname = &Slots{Covered: 16384}, &Slots{Covered: 16000}, "other"
		},
			[]string{"other lacks a master for 384 of 16384 slots, and commands on their keys fail #there-is-no-master"}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			r := healthy(t)
			tt.harm(r.Pods)
			r.Judge(now)
			var got []string
			for _, p := range r.Problems {
				require.NotEmpty(t, p.Fixes)
				_, anchor, _ := strings.Cut(p.Runbook, "#")
				got = append(got, p.Where+" "+p.What+" #"+anchor)
			}
			require.Equal(t, tt.want, got)
		})
	}
}

func TestFixesCanBeCopied(t *testing.T) {
	r := healthy(t)
	r.Pods[1].Server, r.Pods[1].Down = nil, "CrashLoopBackOff"
	r.Pods[2].Server, r.Pods[2].Down, r.Pods[2].upgrading = nil, "ErrImagePull", true
	r.Judge(now)
	require.Equal(t, "kubectl -n shop logs hv-replica-0 --tail=50 -c valkey", r.Problems[0].Fixes[0])
	require.Equal(t, "correct the values and upgrade again, or go back: helm -n shop rollback hv", r.Problems[1].Fixes[0])
}

// Pods with the same problem share one entry, which has the fix for each of them.
func TestEachPodHasItsFix(t *testing.T) {
	fixes := func(harm func(p *Pod)) (lines []string) {
		r := healthy(t)
		harm(r.Pods[1])
		harm(r.Pods[2])
		r.Judge(now)
		require.Len(t, r.Problems, 1)
		var text strings.Builder
		require.NoError(t, r.Text(&text))
		for line := range strings.Lines(text.String()) {
			if fix, ok := strings.CutPrefix(line, "  fix: "); ok {
				lines = append(lines, strings.TrimSpace(fix))
			}
		}
		return lines
	}
	require.Equal(t, []string{"kubectl -n shop logs hv-replica-0 --tail=50 -c valkey", "kubectl -n shop logs hv-replica-1 --tail=50 -c valkey"},
		fixes(func(p *Pod) { p.Server, p.Down = nil, "CrashLoopBackOff" }))
	full := &Usage{Used: 7 << 30, Size: 8 << 30}
	require.Equal(t, []string{"helm -n shop valkey resize hv 16Gi --component replica"},
		fixes(func(p *Pod) { p.Server.Data.Usage, p.claimed = full, 8<<30 }))
	require.Equal(t, []string{"enlarge its claim: kubectl -n shop describe pvc hv-replica-0", "enlarge its claim: kubectl -n shop describe pvc hv-replica-1"},
		fixes(func(p *Pod) { p.Server.Data.Usage, p.claims = full, []string{p.Name} }))
}

func TestHistory(t *testing.T) {
	r := healthy(t)
	at := now.Unix()
	// The old master was cut off for an hour, and has missed a change.
	r.Pods[0].Server.History = []Change{{Time: at, Term: 3, Ended: 1, From: "hv-master-0", To: "hv-replica-1", Reason: "most pods did not answer it", Gap: time.Hour}}
	first := Change{Time: at - 3600, Term: 2, Ended: 1, From: "hv-master-0", To: "hv-replica-0", Gap: 1500 * time.Millisecond}
	second := Change{Time: at - 60, Term: 3, Ended: 2, From: "hv-replica-0", To: "hv-replica-1", Planned: true}
	r.Pods[1].Server.History, r.Pods[2].Server.History = []Change{first, second}, []Change{first, second}
	r.Pods[1].Server.History[1].Reason = "it was told to stop"
	r.Judge(now)
	var text strings.Builder
	require.NoError(t, r.Text(&text))
	require.Contains(t, text.String(), `
TIME (UTC)           CHANGE    FROM          TO            GAP   REASON
2026-06-01 11:00:00  failover  hv-master-0   hv-replica-0  1.5s  most pods did not answer it
2026-06-01 11:59:00  handover  hv-replica-0  hv-replica-1  0.0s  it was told to stop
`)
}

func TestReadLog(t *testing.T) {
	for log, want := range map[string]string{
		"{\"level\":\"ERROR\",\"msg\":\"invalid settings\",\"error\":\"no file\"}\n":                                 "invalid settings: no file",
		"at line 9\n>>> 'maxmemroy'\nBad directive\n\n{\"level\":\"ERROR\",\"msg\":\"the server died too often\"}\n": ">>> 'maxmemroy' Bad directive",
		"": "back-off",
	} {
		p := Pod{Message: "back-off"}
		p.ReadLog([]byte(log))
		require.Equal(t, want, p.Message)
	}
}

func TestBackups(t *testing.T) {
	pod := func(name, day, phase string) string {
		return `{"kind":"Pod","metadata":{"name":"` + name + `","creationTimestamp":"2026-05-` + day + `T00:00:00Z"},"spec":{"containers":[{"name":"backup"}]},` +
			`"status":{"phase":"` + phase + `","containerStatuses":[{"name":"backup","state":{"terminated":{"reason":"Error","message":"copying\nentrypoint: no such bucket\n"}}}]}}`
	}
	problems := func(state string, pods ...string) (found string) {
		cronJob := `{"kind":"CronJob","metadata":{"name":"hv-backup","labels":{"app.kubernetes.io/component":"backup"}},` + state + `}`
		objects, err := manifest.Parse([]byte(`{"kind":"List","items":[` + strings.Join(append(pods, cronJob), ",") + `]}`))
		require.NoError(t, err)
		r := healthy(t)
		r.Backups = backupsOf(objects)
		r.Judge(now)
		for _, p := range r.Problems {
			found += p.Where + " " + p.What
		}
		return found
	}
	const weekly = `"status":{"lastScheduleTime":"2026-05-26T03:00:00Z","lastSuccessfulTime":"2026-05-26T03:01:00Z"}`
	require.Empty(t, problems(`"status":{}`), "none was due yet")
	require.Empty(t, problems(`"status":{"lastScheduleTime":"2026-06-01T11:00:00Z"}`), "the first one runs")
	require.Empty(t, problems(weekly, pod("a", "01", "Failed"), pod("b", "02", "Succeeded")), "only the last one counts")
	require.Equal(t, "b could not make a backup: entrypoint: no such bucket", problems(weekly, pod("a", "01", "Succeeded"), pod("b", "02", "Failed"), pod("c", "03", "Running")))
	require.Equal(t, "hv-backup is late: the backup that was due 9h ago is not complete",
		problems(`"status":{"lastScheduleTime":"2026-06-01T03:00:00Z","lastSuccessfulTime":"2026-05-31T03:01:00Z"}`))
	require.Equal(t, "hv-backup is suspended, and makes no backups", problems(`"spec":{"suspend":true},`+weekly))
}

// What Kubernetes says of pods that don't run.
func TestPods(t *testing.T) {
	const set = `{"kind":"StatefulSet","metadata":{"name":"hv-replica","labels":{"helm.sh/chart":"valkey-0.1.0","app.kubernetes.io/component":"replica"}},"spec":{"replicas":1}}`
	const running = `"containerStatuses":[{"name":"valkey","state":{"running":{"startedAt":"2026-06-01T11:00:00Z"}}`
	tests := []struct {
		name, pod string
		want      Pod
	}{
		{"it runs", `"status":{"phase":"Running",` + running + `}]}`, Pod{}},
		{"it was killed", `"status":{"phase":"Running",` + running + `,"lastState":{"terminated":{"reason":"OOMKilled","finishedAt":"2026-06-01T11:55:00Z"}}}]}`, Pod{Killed: "5m"}},
		{"it was killed long ago", `"status":{"phase":"Running",` + running + `,"lastState":{"terminated":{"reason":"OOMKilled","finishedAt":"2026-05-01T11:55:00Z"}}}]}`, Pod{}},
		{"it fits nowhere", `"status":{"phase":"Pending","conditions":[{"type":"PodScheduled","status":"False","reason":"Unschedulable","message":"0/3 nodes are available"}]}`,
			Pod{Down: "Pending", Message: "0/3 nodes are available"}},
		{"it crashes", `"status":{"phase":"Running","containerStatuses":[{"name":"valkey","state":{"waiting":{"reason":"CrashLoopBackOff","message":"back-off 5m0s"}}}]}`,
			Pod{Down: "CrashLoopBackOff", Message: "back-off 5m0s", container: "valkey"}},
		{"its first image is missing", `"status":{"phase":"Pending","initContainerStatuses":[{"name":"entrypoint","state":{"waiting":{"reason":"ErrImagePull","message":"not found"}}}],"containerStatuses":[{"name":"valkey","state":{"waiting":{"reason":"PodInitializing"}}}]}`,
			Pod{Down: "ErrImagePull", Message: "not found", container: "entrypoint"}},
		{"it was evicted", `"status":{"phase":"Failed","reason":"Evicted","message":"low on memory"}`, Pod{Down: "Evicted", Message: "low on memory"}},
		{"it stops", `"status":{"phase":"Running",` + running + `}]}`, Pod{Stopping: "3m"}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			metadata := `"name":"hv-replica-0"`
			if tt.want.Stopping != "" {
				// Kubernetes writes down when the time ends.
				metadata += `,"deletionTimestamp":"2026-06-01T12:07:00Z","deletionGracePeriodSeconds":600`
			}
			list := `{"kind":"List","items":[` + set + `,{"kind":"Pod","metadata":{` + metadata + `},"spec":{"nodeName":"n1"},` + tt.pod + `}]}`
			require.True(t, json.Valid([]byte(list)), list)
			objects, err := manifest.Parse([]byte(list))
			require.NoError(t, err)
			tt.want.Name, tt.want.Component, tt.want.Group, tt.want.Node = "hv-replica-0", "replica", "hv", "n1"
			require.Equal(t, []*Pod{&tt.want}, Pods(objects, now))
			missing := Pods(objects[:1], now)
			require.Equal(t, "Missing", missing[0].Down)
		})
	}
}

// Releases with shards, more than nine of them, in one order.
func TestGroups(t *testing.T) {
	var items []string
	for _, name := range []string{"hv-shard-10", "hv-shard-2"} {
		items = append(items, `{"kind":"StatefulSet","metadata":{"name":"`+name+`","labels":{"helm.sh/chart":"valkey-0.1.0","app.kubernetes.io/component":"cluster"}},"spec":{"replicas":1}}`)
	}
	items = append(items, `{"kind":"StatefulSet","metadata":{"name":"web","labels":{"helm.sh/chart":"web-0.1.0"}}}`)
	objects, err := manifest.Parse([]byte(`{"kind":"List","items":[` + strings.Join(items, ",") + `]}`))
	require.NoError(t, err)
	pods := Pods(objects, now)
	require.Len(t, pods, 2)
	require.Equal(t, "hv-shard-2", pods[0].Group)
	require.Equal(t, "hv-shard-10-0", pods[1].Name)
}

// What the README shows is what comes out.
func TestReadme(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	require.NoError(t, err)
	_, shown, found := strings.Cut(string(readme), "$ helm valkey status my-cache\n")
	require.True(t, found)
	shown, _, _ = strings.Cut(shown, "```")
	r := healthy(t)
	r.Name, r.Pods = "my-cache", r.Pods[:3]
	r.Pods[0].Server.Configuration.Changed = nil
	for _, p := range r.Pods {
		p.Name, p.Group = "my-cache-valkey"+strings.TrimPrefix(p.Name, "hv"), "my-cache-valkey"
		p.Server.Leader, p.Server.Term, p.Server.Data.Keys, p.Server.Memory.Used, p.Server.Memory.Max = "my-cache-valkey-master-0", 7, 4810233, 2150<<20, 3<<30
	}
	master, replica, pending := r.Pods[0], r.Pods[1], r.Pods[2]
	master.Server.Clients.Connected, master.Server.Clients.Proxied, master.Server.Clients.Operations = 14, 310, 5200
	replica.Server.Clients.Connected, replica.Server.Clients.Proxied, replica.Server.Clients.Operations = 9, 295, 1900
	pending.Server, pending.Down, pending.Message = nil, "Pending", "0/3 nodes are available: 3 Insufficient memory."
	r.Judge(now)
	var text strings.Builder
	require.NoError(t, r.Text(&text))
	require.Equal(t, shown, text.String())
}
