package data

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

func TestWithin(t *testing.T) {
	at := func(replid string, offset int64, forks ...Fork) Position {
		return Position{HasData: true, Replid: replid, Offset: offset, Forks: forks}
	}
	tests := []struct {
		name string
		p, q Position
		want bool
	}{
		{"nothing is within nothing", Position{}, Position{}, true},
		{"nothing is within everything", Position{Replid: "b", Offset: 9}, at("a", 1), true},
		{"data is not within nothing", at("a", 1), Position{}, false},
		{"same history, equal", at("a", 2), at("a", 2), true},
		{"same history, more", at("a", 3), at("a", 2), false},
		{"before the fork", at("a", 5), at("b", 9, Fork{"a", 5}), true},
		{"past the fork", at("a", 6), at("b", 9, Fork{"a", 5}), false},
		{"two forks ago", at("a", 5), at("c", 0, Fork{"b", 9}, Fork{"a", 5}), true},
		{"a later history", at("b", 9, Fork{"a", 5}), at("a", 5), false},
		{"strangers", at("a", 1), at("b", 100), false},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) { require.Equal(t, tt.want, tt.p.Within(tt.q)) })
	}
}

func open(t *testing.T, persistence string) *Dir {
	t.Helper()
	d, err := Open(t.TempDir(), persistence, 7)
	require.NoError(t, err)
	d.bootID, d.start = "this boot", Start{Process: 7, Since: 5}
	d.timeout = time.Minute // a busy machine is no disk that stalls
	return d
}

func update(t *testing.T, d *Dir, polls ...string) {
	t.Helper()
	for _, poll := range polls {
		require.NoError(t, d.Update(info.Parse(strings.ReplaceAll(poll, " ", "\n")), Position{}))
	}
}

const aof = "role:master aof_enabled:1 aof_last_write_status:ok "

func TestNote(t *testing.T) {
	position := func(replid string, offset int64, forks ...Fork) Position {
		return Position{Replid: replid, Offset: offset, Forks: forks}
	}
	tests := []struct {
		name     string
		polls    []string
		want     Position
		complete bool
	}{
		{"a master", []string{aof + "master_replid:a master_repl_offset:5"}, position("a", 5), true},
		{"held back while the disk is busy", []string{aof + "master_replid:a master_repl_offset:5", aof + "master_replid:a master_repl_offset:9 aof_buffer_length:4"}, position("a", 5), true},
		{"the first file is being written", []string{aof + "master_replid:a master_repl_offset:5 aof_rewrite_in_progress:1"}, position("a", 5), false},
		{"a later rewrite", []string{aof + "master_replid:a master_repl_offset:5", aof + "master_replid:a master_repl_offset:6 aof_rewrite_in_progress:1"}, position("a", 6), true},
		{"writes to the file fail", []string{"role:master aof_enabled:1 aof_last_write_status:err master_replid:a master_repl_offset:5"}, position("a", 5), false},
		{"a replica without its link", []string{"role:slave master_link_status:up master_replid:a master_repl_offset:5", "role:slave master_link_status:down master_replid:z master_repl_offset:0"}, position("a", 5), false},
		{"a replica that was promoted", []string{"role:slave master_link_status:up master_replid:a master_repl_offset:5", "role:master master_replid:b master_repl_offset:7 master_replid2:a second_repl_offset:7"}, position("b", 7, Fork{"a", 6}), false},
		{"loading says nothing", []string{"role:master loading:1 master_replid:q"}, Position{}, false},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			d := open(t, settings.AOF)
			update(t, d, tt.polls...)
			require.Equal(t, tt.want, d.Position())
			require.Equal(t, tt.complete, d.meta.Complete)
		})
	}
}

func (d *Dir) writeSnapshot(t *testing.T, replid, offset string) {
	t.Helper()
	aux := func(key, value string) string {
		return "\xfa" + string(rune(len(key))) + key + string(rune(len(value))) + value
	}
	content := "REDIS0011" + aux("repl-id", replid) + aux("repl-offset", offset) + "\xfe"
	require.NoError(t, os.WriteFile(d.file(conf.SnapshotName), []byte(content), 0o600))
}

func (d *Dir) writeAOF(t *testing.T) {
	t.Helper()
	require.NoError(t, os.Mkdir(d.file(conf.AppendDir), 0o700))
}

func TestStart(t *testing.T) {
	const (
		alone    = aof + "master_replid:b master_repl_offset:50 db0:keys=1"
		replicas = alone + " connected_slaves:1 slave0:ip=1,port=1,state=online,lag=0"
		rdb      = "role:master master_replid:b master_repl_offset:50 db0:keys=1"
	)
	b := Position{HasData: true, Replid: "b", Offset: 50}
	tests := []struct {
		name, mode, poll string
		files            func(t *testing.T, d *Dir)
		want             Start
	}{
		{"nothing", settings.AOF, "", nil, Start{AppendOnly: true}},
		{"nothing, snapshots", settings.RDB, "", nil, Start{}},
		{"append-only file, nobody else can have more", settings.AOF, alone, func(t *testing.T, d *Dir) { d.writeAOF(t) }, Start{AppendOnly: true, Since: 5, Position: b}},
		{"append-only file, a replica may have more", settings.AOF, replicas, func(t *testing.T, d *Dir) { d.writeAOF(t) }, Start{AppendOnly: true, Position: b}},
		{"append-only file of another boot", settings.AOF, alone, func(t *testing.T, d *Dir) { d.writeAOF(t); d.bootID = "the next" }, Start{AppendOnly: true}},
		{"append-only file after a clean stop", settings.AOF, replicas, func(t *testing.T, d *Dir) {
			d.writeAOF(t)
			require.NoError(t, d.MarkStopped(false))
			d.bootID = "the next"
		}, Start{AppendOnly: true, Since: 5, Position: b}},
		{"snapshot of a clean stop", settings.RDB, rdb, func(t *testing.T, d *Dir) { d.writeSnapshot(t, "b", "51"); require.NoError(t, d.MarkStopped(true)) }, Start{Since: 5}},
		{"snapshot that is older than the data was", settings.RDB, rdb, func(t *testing.T, d *Dir) { d.writeSnapshot(t, "b", "30") }, Start{}},
		{"another volume's snapshot", settings.RDB, rdb, func(t *testing.T, d *Dir) { d.writeSnapshot(t, "q", "90"); require.NoError(t, d.MarkStopped(true)) }, Start{}},
		{"replica that left a snapshot beside its append-only file", settings.AOF, alone, func(t *testing.T, d *Dir) {
			d.writeAOF(t)
			d.writeSnapshot(t, "b", "50")
			require.NoError(t, d.MarkStopped(true))
		}, Start{Since: 5}},
		{"replica that left a snapshot right after it had followed another master", settings.AOF, alone, func(t *testing.T, d *Dir) {
			d.writeAOF(t)
			d.writeSnapshot(t, "c", "60")
			require.NoError(t, d.MarkStopped(true))
		}, Start{}},
		{"replica that could not save another snapshot as it stopped", settings.AOF, alone, func(t *testing.T, d *Dir) {
			d.writeAOF(t)
			d.writeSnapshot(t, "b", "30")
			require.NoError(t, d.MarkStopped(false))
		}, Start{AppendOnly: true, Since: 5, Position: b}},
		{"from append-only file to snapshots", settings.RDB, alone, func(t *testing.T, d *Dir) { d.writeAOF(t); d.writeSnapshot(t, "b", "30") }, Start{AppendOnly: true, Since: 5, Position: b}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			d := open(t, tt.mode)
			if tt.poll != "" {
				update(t, d, tt.poll)
			}
			if tt.files != nil {
				tt.files(t, d)
			}
			got := d.Start()
			require.Equal(t, uint64(8), got.Process)
			if got.Since == got.Process {
				got.Since = 0
			}
			got.Process = 0
			require.Equal(t, tt.want, got)
		})
	}
}

// The writes that a server took as master are known by the histories that went on from them,
// also after a restart under an id that it made up.
func TestDiverged(t *testing.T) {
	d := open(t, settings.AOF)
	update(t, d, aof+"master_replid:a master_repl_offset:50 db0:keys=1 rdb_changes_since_last_save:1")
	// No write, but what replicas are told every few seconds.
	update(t, d, aof+"master_replid:a master_repl_offset:64 db0:keys=1 rdb_changes_since_last_save:1")
	successor := func(end int64) Position {
		return Position{HasData: true, Replid: "n", Offset: 99, Forks: []Fork{{"a", end}}}
	}
	require.False(t, d.Diverged(successor(50)))
	require.True(t, d.Diverged(successor(49)))

	d.writeAOF(t)
	d.Start()
	update(t, d, aof+"master_replid:c master_repl_offset:9 master_replid2:made-up second_repl_offset:1 db0:keys=1")
	require.Equal(t, []Fork{{"a", 64}}, d.Position().Forks)
	require.Equal(t, []Fork{{"a", 64}}, d.Start().Forks)
}

// Writes that ended with the server's memory are in no file, and none is to be kept of them.
func TestDivergedAfterMemoryIsLost(t *testing.T) {
	d := open(t, settings.None)
	update(t, d, "role:master master_replid:a master_repl_offset:50 db0:keys=1 rdb_changes_since_last_save:1")
	other := Position{HasData: true, Replid: "n", Offset: 99, Forks: []Fork{{"a", 40}}}
	require.True(t, d.Diverged(other))
	d.Start()
	require.False(t, d.Diverged(other))
}

func TestSetAside(t *testing.T) {
	d := open(t, settings.RDB)
	for range 2 {
		d.writeSnapshot(t, "a", "1")
		require.NoError(t, d.SetAside())
	}
	files, err := filepath.Glob(filepath.Join(d.path, "dump*"))
	require.NoError(t, err)
	require.Equal(t, []string{d.file(conf.SnapshotName + ".damaged")}, files)
	start := d.Start()
	require.False(t, start.AppendOnly)
	require.Equal(t, uint64(8), start.Since, "a lower number would say that nothing is lost")
}

// Files that a killed server left, and the oldest of those that were kept, would fill the volume.
func TestRemovesFiles(t *testing.T) {
	d := open(t, settings.RDB)
	for _, name := range []string{"temp-12.rdb", "temp-rewriteaof-12.aof"} {
		require.NoError(t, os.WriteFile(d.file(name), []byte("x"), 0o600))
	}
	d.Start()
	var last string
	for i := range maxPreserved + 2 {
		d.writeSnapshot(t, "a", "1")
		d.meta.Written = int64(i)
		var err error
		last, err = d.Preserve()
		require.NoError(t, err)
		at := time.Now().Add(time.Duration(i-10) * time.Second)
		require.NoError(t, os.Chtimes(d.file(last), at, at))
	}
	files, err := filepath.Glob(d.file("[td]*-*"))
	require.NoError(t, err)
	require.Len(t, files, maxPreserved)
	require.Contains(t, files, d.file(last))
}

func TestLoad(t *testing.T) {
	path := filepath.Join(t.TempDir(), "state")
	var got Metadata
	require.NoError(t, Load(path, &got))
	want := Metadata{Position: Position{Replid: "a", Offset: 3}, Process: 1<<63 + 1}
	require.NoError(t, Save(path, want, Durable))
	require.NoError(t, Load(path, &got))
	require.Equal(t, want, got)
	require.NoError(t, os.WriteFile(path, []byte("{"), 0o600))
	require.ErrorContains(t, Load(path, &got), path)
}

// An outdated Metadata would say that nothing was lost since. No new file can be created here, as on a full disk.
func TestNoteOnAFullDisk(t *testing.T) {
	d := open(t, settings.RDB)
	update(t, d, "role:master master_replid:a master_repl_offset:1")
	require.NoError(t, d.MarkStopped(false))
	require.NoError(t, os.Mkdir(d.file(MetadataFile)+".new", 0o700))
	update(t, d, "role:master master_replid:a master_repl_offset:2")
	again, err := Open(d.path, settings.RDB, 0)
	require.NoError(t, err)
	require.Equal(t, int64(2), again.Position().Offset)
}

// If the machine crashes soon after the server has started, the Metadata on disk must no longer say that the server shut
// down cleanly.
func TestFirstNoteIsDurable(t *testing.T) {
	d := open(t, settings.AOF)
	update(t, d, "role:master master_replid:a master_repl_offset:1")
	require.Equal(t, d.start.Process, d.durable)
}

// The disk is busy with the backup that was just downloaded. If that were an error, the backup would be downloaded again.
func TestAdoptOnADiskThatStalls(t *testing.T) {
	d := open(t, settings.RDB)
	require.NoError(t, os.WriteFile(d.file(Restored), nil, 0o600))
	d.writing.Lock()
	time.AfterFunc(2*saveTimeout, d.writing.Unlock)
	require.NoError(t, d.LoadRestored())
	require.FileExists(t, d.file(conf.SnapshotName))
}

// A disk that stalls does not block the caller of Update.
func TestUpdateOnADiskThatStalls(t *testing.T) {
	d := open(t, settings.RDB)
	d.timeout = saveTimeout
	stalled := d.file(MetadataFile)
	require.NoError(t, syscall.Mkfifo(stalled, 0o600)) // opened for writing, it waits for a reader
	for _, offset := range []string{"1", "2"} {
		poll := info.Parse("role:master\nmaster_replid:a\nmaster_repl_offset:" + offset)
		require.ErrorIs(t, d.Update(poll, Position{}), errDiskStalls)
	}
	reader, err := os.Open(stalled)
	require.NoError(t, err)
	d.writing.Lock()
	require.NoError(t, reader.Close())
	require.Equal(t, int64(2), d.Position().Offset)
}
