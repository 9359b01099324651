//go:build linux

package agent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/controller"
	"github.com/helm-valkey/helm-valkey/entrypoint/data"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine"
	"github.com/helm-valkey/helm-valkey/entrypoint/engine/enginetest"
	"github.com/helm-valkey/helm-valkey/entrypoint/migrate"
	"github.com/helm-valkey/helm-valkey/entrypoint/port"
	"github.com/helm-valkey/helm-valkey/entrypoint/process"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
)

// pod is an agent with a fake server at an address of its own.
type pod struct {
	*Agent
	ip   string
	stop context.CancelFunc
	code chan int
}

// release starts pods on loopback addresses, the first of them at home.
func release(t *testing.T, n int, change func(*settings.Settings)) []*pod {
	t.Helper()
	dir, err := os.MkdirTemp("", "ag-")
	require.NoError(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	var hosts, peers strings.Builder
	ips := make([]string, n)
	for i := range n {
		ips[i] = enginetest.Address(t, "6379", "6380", "9122")
		fmt.Fprintf(&hosts, "%s\tv-%d.v v\n", ips[i], i)
		fmt.Fprintf(&peers, "v-%d.v\n", i)
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "hosts"), []byte(hosts.String()), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "peers"), []byte(peers.String()), 0o600))
	var pods []*pod
	for i := range n {
		name := fmt.Sprintf("v-%d", i)
		s := settings.Settings{
			PodName: name, PodIP: ips[i], Role: settings.Master, Home: "v-0.v", GracePeriod: 10 * time.Second,
			Server:      settings.Server{Port: 6379, RunDir: filepath.Join(dir, name, "run")},
			Peers:       settings.Peers{ControlPort: 9122, File: filepath.Join(dir, "peers"), Services: []string{"v"}, HostsFile: filepath.Join(dir, "hosts")},
			Data:        settings.Data{Dir: filepath.Join(dir, name, "data"), Persistence: settings.None},
			Election:    settings.Election{BootstrapWait: time.Minute, Failback: settings.Never, Priority: 100},
			Replication: settings.Replication{MaxLag: 10 * time.Second},
			Proxy:       settings.Proxy{Address: ips[i] + ":6380", HoldTimeout: time.Second},
		}
		if n == 1 {
			s.Home, s.Proxy.Address = "", ""
		}
		if change != nil {
			change(&s)
		}
		require.NoError(t, os.MkdirAll(s.Data.Dir, 0o700))
		require.NoError(t, os.MkdirAll(s.Server.RunDir, 0o700))
		pods = append(pods, start(t, s))
	}
	return pods
}

// output is the test's until it ends: what a pod says later goes nowhere.
type output struct {
	mu sync.Mutex
	to io.Writer
}

func (o *output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.to.Write(b)
}

func (o *output) end() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.to = io.Discard
}

func start(t *testing.T, s settings.Settings) *pod {
	t.Helper()
	out := &output{to: t.Output()}
	t.Cleanup(out.end)
	binary, err := os.Executable()
	require.NoError(t, err)
	log := slog.New(slog.NewTextHandler(out, &slog.HandlerOptions{Level: slog.LevelDebug})).With("pod", s.PodName)
	ctx, end := context.WithCancel(context.Background())
	stopping, stop := context.WithCancel(ctx)
	p := &pod{Agent: New(s, binary, engine.Release{Engine: engine.Valkey, Major: 9, Minor: 1, Patch: 2}, &process.Children{}, log, out), ip: s.PodIP, stop: stop, code: make(chan int, 1)}
	require.NoError(t, p.Listen(ctx))
	require.NoError(t, port.Serve(ctx, net.JoinHostPort(s.PodIP, "9122"), log, p.PeerHandler()))
	go func() { p.code <- p.Run(stopping) }()
	t.Cleanup(func() {
		p.server.Signal(9)
		stop()
		end()
	})
	return p
}

func (p *pod) kill(t *testing.T) {
	t.Helper()
	p.replace(t, func() { p.server.Signal(syscall.SIGKILL) })
}

// replace ends the pod's server, and waits until the pod has the status of another process.
func (p *pod) replace(t *testing.T, end func()) {
	t.Helper()
	killed := p.snapshot().Observed.Process
	end()
	eventually(t, "another server", func() error {
		if now := p.snapshot().Observed.Process; now == 0 || now == killed {
			return errors.New("not yet")
		}
		return nil
	})
}

func eventually(t *testing.T, what string, try func() error) {
	t.Helper()
	for end := time.Now().Add(15 * time.Second); ; time.Sleep(10 * time.Millisecond) {
		err := try()
		if err == nil {
			return
		}
		if time.Now().After(end) {
			require.FailNow(t, what, "%v", err)
		}
	}
}

// settled waits until one pod is master and all others follow it, and returns it.
func settled(t *testing.T, pods []*pod) (master *pod) {
	t.Helper()
	eventually(t, "one master, and the others in sync", func() error {
		master = nil
		for _, p := range pods {
			s := p.Status()
			switch {
			case s.State == "master" && s.Role == "master" && master == nil && len(s.Replication.InSync) == len(pods)-1:
				master = p
			case s.State != "replica" || !s.Replication.LinkUp:
				return fmt.Errorf("%s is %s (%s): %s", s.Pod, s.State, s.Role, s.Reason)
			}
		}
		if master == nil {
			return errors.New("no master")
		}
		return nil
	})
	return master
}

func TestAlone(t *testing.T) {
	p := release(t, 1, nil)[0]
	settled(t, []*pod{p})
	_, err := tell(controller.Address(p.settings), "SET", "a", "1")
	require.NoError(t, err)
	require.NoError(t, p.Ready())
	p.stop()
	require.Zero(t, <-p.code)
}

// If the downloaded backup is missing, the server does not count as restored. Otherwise the release would begin empty.
func TestRestoredSnapshotIsMissing(t *testing.T) {
	p := release(t, 1, nil)[0]
	settled(t, []*pod{p})
	p.replace(t, p.server.LoadBackup)
	require.False(t, p.snapshot().Observed.Restored)
}

func TestThree(t *testing.T) {
	for _, failover := range []bool{false, true} {
		t.Run(fmt.Sprintf("failover %t", failover), func(t *testing.T) {
			pods := release(t, 3, func(s *settings.Settings) { s.Election.Failover, s.GracePeriod = failover, time.Hour })
			master := settled(t, pods)
			require.Equal(t, pods[0], master)
			for _, p := range pods {
				_, err := tell(p.ip+":6380", "SET", "a", "1")
				require.NoError(t, err)
			}
			master.server.Signal(9)
			eventually(t, "another master", func() error {
				if settled(t, pods) == master {
					return errors.New("the same")
				}
				return nil
			})
			master = settled(t, pods)
			_, err := tell(master.ip+":6380", "SET", "a", "1")
			require.NoError(t, err)
			master.stop()
			select {
			case code := <-master.code:
				require.Zero(t, code)
			case <-time.After(time.Minute):
				t.Fatal("it waits for others, although they are in sync")
			}
		})
	}
}

// Pods that have nothing to decide talk to each other all the same: a failover finds their
// connections open.
func TestPodsStayInTouch(t *testing.T) {
	pods := release(t, 3, nil)
	settled(t, pods)
	time.Sleep(4 * time.Second)
	for _, p := range pods {
		for _, other := range p.Status().Peers {
			require.Equal(t, "ok", other.Answer, "%s of %s", p.settings.PodName, other.Name)
		}
	}
}

// A server that hangs is replaced, one that is busy is not.
func TestHungServer(t *testing.T) {
	pods := release(t, 3, func(s *settings.Settings) { s.Election.Failover = true })
	master := settled(t, pods)
	_, err := tell(controller.Address(master.settings), "SET", "a", "1")
	require.NoError(t, err)
	go func() { _, _ = tell(controller.Address(master.settings), "SPIN") }()
	time.Sleep(4 * time.Second)
	require.Equal(t, master, settled(t, pods))

	master.server.Signal(syscall.SIGSTOP)
	eventually(t, "another master", func() error {
		if settled(t, pods) == master {
			return errors.New("the same")
		}
		return nil
	})
	_, err = tell(master.ip+":6380", "SET", "a", "1")
	require.NoError(t, err)
}

// A master whose disk is broken refuses writes until another one takes over.
func TestBrokenDisk(t *testing.T) {
	pods := release(t, 3, func(s *settings.Settings) { s.Election.Failover = true })
	master := settled(t, pods)
	state := filepath.Join(master.settings.Data.Dir, data.MetadataFile)
	require.NoError(t, os.Remove(state))
	require.NoError(t, os.Symlink("/proc/self/mem", state)) // no memory is at its beginning: EIO, as on a broken disk
	_, err := tell(controller.Address(master.settings), "SET", "a", "1")
	require.NoError(t, err)
	_, err = tell(controller.Address(master.settings), "DISK", "err")
	require.NoError(t, err)
	eventually(t, "another master", func() error {
		if settled(t, pods) == master {
			return errors.New("the same")
		}
		return nil
	})
}

// A release follows an external master until it is promoted, and never again.
func TestExternalMaster(t *testing.T) {
	old := release(t, 1, nil)[0]
	settled(t, []*pod{old})
	write := func(address string) error {
		_, err := tell(address, "SET", "a", "1")
		return err
	}
	require.NoError(t, write(controller.Address(old.settings)))
	pods := release(t, 3, func(s *settings.Settings) {
		if s.PodName == "v-0" {
			s.External.Address = controller.Address(old.settings)
		}
	})
	home := pods[0]
	eventually(t, "a release that follows", func() error {
		for _, p := range pods {
			if err := p.Ready(); err != nil {
				return fmt.Errorf("%s: %w", p.settings.PodName, err)
			}
		}
		return nil
	})
	require.Zero(t, home.Status().Term)
	for _, p := range pods {
		require.ErrorContains(t, write(p.ip+":6380"), "READONLY this release still follows "+controller.Address(old.settings))
	}
	home.kill(t)
	eventually(t, "a copy again", home.Ready)

	// The disk is full.
	record := filepath.Join(home.settings.Data.Dir, RecordFile)
	require.NoError(t, os.Rename(record, record+".kept"))
	require.NoError(t, os.Symlink("/dev/full", record))
	s := home.promote(migrate.Order{Timeout: 10 * time.Second})
	require.Contains(t, s.Error, "can't write the record")
	require.True(t, s.Copies)
	require.NoError(t, write(controller.Address(old.settings)), "it was not fenced")
	require.NoError(t, os.Rename(record+".kept", record))

	s = home.promote(migrate.Order{Timeout: 10 * time.Second})
	require.Empty(t, s.Error)
	require.Equal(t, home, settled(t, pods))
	require.ErrorContains(t, write(controller.Address(old.settings)), "NOREPLICAS")
	for _, p := range pods {
		require.NoError(t, write(p.ip+":6380"))
	}
	require.Equal(t, migrate.Status{Pod: "v-0", Leader: "v-0", Source: controller.Address(old.settings)}, home.promote(migrate.Order{Timeout: time.Second}))
}

// A server that was made master by hand has promoted the release.
func TestExternalMasterIsLeftByHand(t *testing.T) {
	old := release(t, 1, nil)[0]
	settled(t, []*pod{old})
	home := release(t, 1, func(s *settings.Settings) { s.External.Address = controller.Address(old.settings) })[0]
	eventually(t, "a copy", home.Ready)
	_, err := tell(controller.Address(home.settings), "REPLICAOF", "NO", "ONE")
	require.NoError(t, err)
	settled(t, []*pod{home})
	require.Equal(t, controller.Address(old.settings), home.Status().Origin)
	home.kill(t)
	eventually(t, "a master again", func() error {
		if s := home.Status(); s.State != "master" || s.Role != "master" {
			return errors.New(s.Reason)
		}
		return nil
	})
}

// A pod that can't find the others must not advise the operator to go on without them.
func TestPodThatIsNotInDNSSaysSo(t *testing.T) {
	pods := release(t, 2, func(s *settings.Settings) {
		s.Election.Failover, s.Data.Volume, s.Election.BootstrapWait = true, true, time.Millisecond
		s.Peers.HostsFile = os.DevNull
	})
	require.Eventually(t, func() bool { return strings.Contains(pods[0].Status().Reason, "DNS does not know this pod") }, 10*time.Second, 10*time.Millisecond)
	require.NotContains(t, pods[0].Status().Reason, "policy to available")
}
