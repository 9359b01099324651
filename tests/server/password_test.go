//go:build server

package server

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/acl"
	"github.com/helm-valkey/helm-valkey/entrypoint/peer"
	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/entrypoint/settings"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// Pods take over another password while they run. Clients may use the one before for a while,
// also at pods that were started since, and then no more.
func TestPasswordChanges(t *testing.T) {
	t.Parallel()
	modes := []release.Options{watched(1, 1), failover("safe")}
	for _, options := range release.Few(modes[:1], modes) {
		t.Run(fmt.Sprintf("%d Sentinels", options.Sentinels), func(t *testing.T) {
			t.Parallel()
			options.Password = password
			options.Env = map[string]string{"PASSWORD_OVERLAP": "20s"}
			r := release.Run(t, options)
			load := confirmedLoad(r) // with the password before
			r.WaitReplicated(load, 50)
			r.ChangePassword("another")
			replica := r.Replicas[0]
			replica.Delete()
			replica.Create()
			everywhere(t, r, func(p *release.Pod) error {
				return errors.Join(r.LogIn(p.Address(), password), r.LogIn(p.Address(), "another"))
			})
			r.WaitSettled()
			r.WaitReplicated(load, 50)
			ledger := load.Stop()
			everywhere(t, r, func(p *release.Pod) error {
				if err := r.LogIn(p.Address(), password); !resp.IsCode(err, "WRONGPASS") {
					return fmt.Errorf("%s with the password before: %w", p.Name, err)
				}
				return nil
			})
			for _, p := range append(r.Pods(), r.Sentinels...) {
				if p != replica {
					p.Delete()
					p.Create()
				}
			}
			r.WaitSettled()
			r.RequireKept(ledger)
			require.Equal(t, "0", r.Master.Metric("valkey_old_password_connections"))
		})
	}
}

// Without an overlap a leaked password ends everywhere as soon as one pod has seen the change, also for those who are
// logged in.
func TestLeakedPasswordEndsAtOnce(t *testing.T) {
	t.Parallel()
	options := watched(1, 1)
	options.Env = map[string]string{"PASSWORD_OVERLAP": "0s"}
	r := release.Run(t, options)
	var ports []string
	var thieves []*resp.Conn
	for _, p := range r.Pods() {
		ports = append(ports, p.Address(), p.Endpoint())
	}
	for _, p := range r.Sentinels {
		ports = append(ports, net.JoinHostPort(p.IP, release.SentinelPort))
	}
	for _, address := range ports {
		conn, err := r.Connect(t.Context(), address)
		require.NoError(t, err)
		defer conn.Close()
		thieves = append(thieves, conn)
	}
	r.ChangePassword("another")
	release.Eventually(t, release.Patience, "another password on every port", func() error {
		for _, address := range ports {
			if err := r.LogIn(address, password); !resp.IsCode(err, "WRONGPASS") {
				return fmt.Errorf("%s with the leaked password: %w", address, err)
			}
			if err := r.LogIn(address, "another"); err != nil {
				return err
			}
		}
		return nil
	})
	for _, thief := range thieves {
		release.Eventually(t, release.Patience, "the connection is closed, or may do nothing", func() error {
			if _, err := thief.Do(t.Context(), "INFO"); err == nil {
				return errors.New("it is still logged in")
			}
			return nil
		})
	}
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 50)
	require.Zero(t, r.RequireKept(load.Stop()).Lost)
}

// Who knows the password is a client, and no pod: neither other pods nor servers take him for one.
func TestPasswordIsNoKey(t *testing.T) {
	t.Parallel()
	for _, options := range []release.Options{{Replicas: 1, Password: password}, {Replicas: 1}} {
		r := release.Run(t, options)
		known := settings.Settings{ClusterID: release.ClusterID, Key: settings.Fixed(options.Password)}
		port, err := strconv.Atoi(release.ControlPort)
		require.NoError(t, err)
		for _, p := range r.Pods() {
			_, err := peer.NewClient(peer.NewKey(known.ClusterID, known.Key.Values), port).Open(t.Context(), p.IP)
			require.ErrorIs(t, err, peer.ErrForeign)
			for _, user := range []string{acl.Replication, acl.Test, acl.Shard} {
				require.True(t, resp.IsCode(try(p.Address(), user, known.PasswordOf(user)), "WRONGPASS"), user)
			}
		}
	}
}

// waitKey waits until all pods know the latest key.
func waitKey(t *testing.T, r *release.Release) {
	t.Helper()
	key, err := settings.ReadSecret(r.KeyFile())
	require.NoError(t, err)
	login := settings.Settings{ClusterID: release.ClusterID, Key: settings.Fixed(key)}.PasswordOf(acl.Test)
	release.Eventually(t, release.Patience, "the new key everywhere", func() error {
		var errs []error
		for _, p := range r.Pods() {
			errs = append(errs, r.LogInAs(acl.Test, p.Address(), login))
		}
		return errors.Join(errs...)
	})
}

func TestKeyChanges(t *testing.T) {
	t.Parallel()
	r := release.Run(t, failover("safe"))
	load := r.LoadWith(r.Clients())
	r.WaitAcknowledged(load, 50)
	r.ChangeKey()
	waitKey(t, r)
	for _, p := range r.Pods() {
		p.Replace()
		r.WaitAcknowledged(load, 50)
	}
	r.WaitSettled()
	ledger := load.Stop()
	require.Empty(t, ledger.Errors, "what clients were told: %v", ledger.Said)
	require.Zero(t, r.RequireKept(ledger).Lost)
}
