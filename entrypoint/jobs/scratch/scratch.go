//go:build linux

// Package scratch runs a throw-away server that loads a snapshot, and the commands after it.
//
// The server loads both as an append-only file. So no key expires before the last command has run: a later command may
// extend its time to live.
package scratch

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/conf"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/info"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// The files in the data directory. If the job is killed, the pod's next start deletes their folder.
const (
	folder       = "temp-scratch.aof"
	snapshotFile = "snapshot.rdb"
	commandsFile = "commands.aof"
	manifest     = "file " + snapshotFile + " seq 1 type b\nfile " + commandsFile + " seq 1 type i\n"
)

// inherited matches the lines of the user's configuration that decide whether data can be loaded, and how much memory it needs.
var inherited = regexp.MustCompile(`(?im)^[ \t]*(databases|loadmodule|proto-max-bulk-len|rename-command|list-compress-depth|(hash|list|z?set)-max-\S+)[ \t].*`)

const (
	// silence is how long the server may make no progress while it loads, and how long it may take to save.
	silence   = 25 * time.Minute
	pollEvery = 100 * time.Millisecond
)

// Server describes one run.
type Server struct {
	Settings settings.Settings
	// Fill writes the snapshot, and the commands that follow it.
	Fill     func(snapshot *os.File, commands io.Writer) error
	Progress func() // if set, it is called while the server loads
	Save     bool   // the result goes to the file data.Restored
}

// Run loads the data, and returns how many keys the snapshot had.
func (s Server) Run(ctx context.Context) (keys int64, err error) {
	dir := filepath.Join(s.Settings.Data.Dir, folder)
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o700)); err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	if err := s.write(dir); err != nil {
		return 0, err
	}
	socket := filepath.Join(s.Settings.Server.RunDir, "scratch.sock")
	command, err := s.command(socket)
	if err != nil {
		return 0, err
	}
	var log tail
	command.Stdout, command.Stderr = &log, &log
	if err := command.Start(); err != nil {
		return 0, fmt.Errorf("start a server: %w", err)
	}
	running, ended := context.WithCancel(ctx)
	exit := make(chan error, 1)
	go func() { exit <- command.Wait(); ended() }()
	keys, err = s.load(running, socket, dir)
	if err != nil || !s.Save {
		_ = command.Process.Kill()
	}
	timer := time.AfterFunc(silence, func() { _ = command.Process.Kill() })
	defer timer.Stop()
	if how := <-exit; err != nil || s.Save && how != nil {
		return 0, fmt.Errorf("a throw-away server has failed (%w). It needs the memory, version and modules of the server that had the data. Its last words: %s", errors.Join(err, how), log.String())
	}
	return keys, nil
}

func (s Server) write(dir string) error {
	snapshot, err := os.Create(filepath.Join(dir, snapshotFile))
	if err != nil {
		return err
	}
	commands, err := os.Create(filepath.Join(dir, commandsFile))
	if err != nil {
		return errors.Join(err, snapshot.Close())
	}
	return errors.Join(s.Fill(snapshot, commands), snapshot.Close(), commands.Close(),
		os.WriteFile(filepath.Join(dir, conf.AppendFile+".manifest"), []byte(manifest), 0o600))
}

func (s Server) command(socket string) (*exec.Cmd, error) {
	binary, err := engine.Find(s.Settings.Server.Binary)
	if err != nil {
		return nil, err
	}
	lines := fmt.Sprintf("port 0\nunixsocket %s\nunixsocketperm 700\ndir %s\ndbfilename %s\nsave \"\"\nloglevel warning\n"+
		"appendonly yes\nappenddirname %s\nappendfsync no\naof-load-truncated no\nauto-aof-rewrite-percentage 0\n",
		conf.Quote(socket), conf.Quote(s.Settings.Data.Dir), data.Restored, folder)
	for _, file := range s.Settings.Server.ConfigFiles {
		content, err := os.ReadFile(file)
		if err != nil {
			return nil, fmt.Errorf("read the configuration: %w", err)
		}
		for _, line := range inherited.FindAllString(string(content), -1) {
			lines += line + "\n"
		}
	}
	command := exec.Command(binary, "-")
	command.Stdin = strings.NewReader(lines)
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return command, nil
}

// load waits until the server has loaded its files. With Save, it then tells the server to save and exit.
func (s Server) load(ctx context.Context, socket, dir string) (keys int64, err error) {
	server := resp.Options{Network: "unix", Addr: socket, Timeout: silence}
	var state info.Info
	for loaded, since := int64(0), time.Now(); state["loading"] != "0"; {
		select {
		case <-ctx.Done():
			return 0, errors.New("it did not load the data")
		case <-time.After(pollEvery):
		}
		reply, _ := do(ctx, server, "INFO") // it may not listen yet
		state = info.Parse(reply.Str)
		if now := state.Int("loading_loaded_bytes"); now != loaded {
			if loaded, since = now, time.Now(); s.Progress != nil {
				s.Progress()
			}
		} else if time.Since(since) > silence {
			return 0, errors.New("it hangs")
		}
	}
	if state.Diverges() {
		return 0, errors.New("it has refused commands")
	}
	if s.Save {
		// This makes room for the result. The server keeps one file open, so deleting it would free nothing.
		if err := errors.Join(os.Truncate(filepath.Join(dir, snapshotFile), 0), os.Truncate(filepath.Join(dir, commandsFile), 0)); err != nil {
			return 0, err
		}
		// A server that has saved exits without a reply.
		if _, err := do(ctx, server, "SHUTDOWN", "SAVE"); errors.As(err, new(resp.Error)) {
			return 0, fmt.Errorf("it can't save: %w", err)
		}
	}
	return state.Int("rdb_last_load_keys_loaded"), nil
}

func do(ctx context.Context, server resp.Options, args ...string) (resp.Value, error) {
	conn, err := resp.Dial(ctx, server)
	if err != nil {
		return resp.Value{}, err
	}
	defer conn.Close()
	return conn.Do(ctx, args...)
}

// tail keeps the end of a log.
type tail []byte

func (t *tail) Write(p []byte) (int, error) {
	const length = 600
	*t = append(*t, p...)
	*t = (*t)[max(0, len(*t)-length):]
	return len(p), nil
}

func (t *tail) String() string { return string(bytes.Join(bytes.Fields(*t), []byte(" "))) }
