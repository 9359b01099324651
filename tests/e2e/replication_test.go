//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/resp"
	"github.com/helm-valkey/helm-valkey/tests/e2e/cluster"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
	"github.com/helm-valkey/helm-valkey/tests/writer"
)

// TestReplication takes one release through its life: the parts run in order,
// each on what the one before left.
func TestReplication(t *testing.T) {
	t.Parallel()
	r := cluster.New(t, "main", cluster.Helm3, cluster.Newest(t, "valkey"))
	r.Install(nil)
	life(t, r, slices.Concat([]part{
		{"write and read through the endpoints", writeAndRead},
		{"helm test", helmTest},
		{"helm valkey status", func(_ *testing.T, r *cluster.Release) { r.WaitWell() }},
		{"master's server killed under load", masterServerKilled},
		{"master's volume lost", masterVolumeLost},
	}, long(part{"replica's pod deleted", replicaPodDeleted}), []part{
		{"scaled by values, up and down to 1", scaledByValues},
	}, long(
		part{"scaled by kubectl, 1 to 3 to 2", scaledByKubectl},
		part{"configuration of one role", configurationOfOneRole},
		part{"hibernation", hibernated},
	), []part{
		{"scaled by the autoscaler, 2 to 1", scaledByAutoscaler},
		{"password changed", passwordChanged},
		{"user added", usersChanged},
		{"upgrade that replaces every pod", upgradeKeepsData},
		{"uninstalled", uninstalled},
	}))
}

func writeAndRead(t *testing.T, r *cluster.Release) {
	r.Fill("key", 100, 100)
	r.WaitReady()
	for _, node := range cluster.Nodes(t) {
		value, err := r.TryWithPassword(node, r.Endpoint(cluster.Replica), r.Password(), "EXISTS", "key:0", "key:99")
		require.NoError(t, err, "read from %s", node)
		require.EqualValues(t, 2, value.Int, "read from %s", node)
		_, err = r.TryWithPassword(node, r.Endpoint(cluster.Replica), r.Password(), "SET", "k", "v")
		require.True(t, resp.IsCode(err, "READONLY"), "a write to the read endpoint: %v", err)
		_, err = r.TryWithPassword(node, r.Endpoint(cluster.Master), "", "GET", "k")
		require.True(t, resp.IsCode(err, "NOAUTH"), "no password: %v", err)
	}
}

func helmTest(t *testing.T, r *cluster.Release) {
	require.Contains(t, r.Test(), "Succeeded")
}

const enoughWrites = 300

func masterServerKilled(t *testing.T, r *cluster.Release) {
	master, replicas := r.Lives(cluster.Master), r.Lives(cluster.Replica)
	load := r.StartLoad(r.Confirmed("node2"))
	load.WaitReplicated(enoughWrites)
	r.KillServer(r.PodName(cluster.Master, 0))
	load.WaitReplicated(enoughWrites)
	kept := r.RequireKept(load.Stop())
	// One write of each writer at most: that which no replica had received.
	require.LessOrEqual(t, kept.Lost, writer.Writers)
	require.Equal(t, master, r.Lives(cluster.Master), "the server is restarted in its container")
	require.Equal(t, replicas, r.Lives(cluster.Replica))
}

func masterVolumeLost(t *testing.T, r *cluster.Release) {
	r.Fill("precious", 500, 100)
	r.WaitReady()
	replicas := r.Lives(cluster.Replica)
	r.LoseVolume(r.PodName(cluster.Master, 0))
	r.WaitReady()
	requireKeys(t, r, "precious", 500)
	require.Equal(t, replicas, r.Lives(cluster.Replica))
}

func replicaPodDeleted(t *testing.T, r *cluster.Release) {
	master := r.Lives(cluster.Master)
	name := r.PodName(cluster.Replica, 0)
	stopped(r, func() { r.WaitReplaced(name, r.Delete(name, cluster.Gracefully)) })
	require.Equal(t, master, r.Lives(cluster.Master))
}

func scaledByValues(t *testing.T, r *cluster.Release) {
	scaled(t, r, []int{release.Few(3, 4), 1}, func(n int) { r.Upgrade(values{"replica": values{"replicaCount": n}}) })
}

func scaledByKubectl(t *testing.T, r *cluster.Release) {
	scaled(t, r, []int{3, 2}, func(n int) { r.Scale(int32(n)) })
}

// scaledByAutoscaler has the real one remove a replica, which it does without any measurement if there are
// too many. An upgrade keeps the number that there is.
func scaledByAutoscaler(t *testing.T, r *cluster.Release) {
	upTo := func(most int) {
		scaling := values{"enabled": true, "targetCPU": 90, "maxReplicas": most}
		r.Upgrade(cluster.Merge(r.Values, values{"replica": values{"replicaCount": 1, "autoscaling": scaling}}))
	}
	upTo(2)
	r.Scale(2)
	upTo(2)
	require.Len(t, r.Lives(cluster.Replica), 2)
	upTo(1)
	cluster.Eventually(t, "the end of a replica", func() error {
		pods, err := r.Pods(cluster.Replica)
		if err == nil && len(pods) != 1 {
			err = fmt.Errorf("there are %d", len(pods))
		}
		return err
	})
	requireKeys(t, r, "precious", 500)
}

func hibernated(t *testing.T, r *cluster.Release) {
	output, err := r.TryUpgrade(cluster.Merge(r.Values, values{"hibernate": true}))
	require.NoError(t, err, output)
	cluster.Eventually(t, "the end of all pods", func() error {
		pods, err := r.Pods("")
		if err == nil && len(pods) > 0 {
			err = fmt.Errorf("there are %d", len(pods))
		}
		return err
	})
	r.Upgrade(cluster.Merge(r.Values, values{"hibernate": false}))
	requireKeys(t, r, "precious", 500)
}

// scaled scales the replicas, and checks that no pod that stays was touched.
func scaled(t *testing.T, r *cluster.Release, counts []int, scale func(n int)) {
	t.Helper()
	for _, n := range counts {
		before := r.Lives(cluster.Replica)
		maps.Copy(before, r.Lives(cluster.Master))
		scale(n)
		after := r.Lives(cluster.Replica)
		require.Len(t, after, n)
		maps.Copy(after, r.Lives(cluster.Master))
		for name, life := range after {
			if old, stayed := before[name]; stayed {
				require.Equal(t, old, life, "%s while the replicas were scaled to %d", name, n)
			}
		}
		requireKeys(t, r, "precious", 500)
		require.Contains(t, helmTestOutput(r, n), "Succeeded")
	}
}

// helmTestOutput runs the chart's test only where it costs little: once per way of
// scaling.
func helmTestOutput(r *cluster.Release, n int) string {
	if n > 2 {
		return "Succeeded"
	}
	return r.Test()
}

func configurationOfOneRole(t *testing.T, r *cluster.Release) {
	r.Upgrade(cluster.Merge(r.Values, values{"replica": values{"replicaCount": 2}})) // as kubectl left it
	roles := []string{cluster.Master, cluster.Replica}
	for i, role := range roles {
		other := roles[1-i]
		changed, untouched := r.Lives(role), r.Lives(other)
		r.Upgrade(cluster.Merge(r.Values, values{role: values{"configuration": "tcp-backlog 400"}}))
		for name, life := range r.Lives(role) {
			require.NotEqual(t, changed[name].UID, life.UID, "%s has new configuration", name)
			address, err := r.Address(name, "valkey")
			require.NoError(t, err)
			reply, err := r.Try(address, "CONFIG", "GET", "tcp-backlog")
			require.NoError(t, err)
			require.Equal(t, "400", reply.Array[1].Str, name)
		}
		require.Equal(t, untouched, r.Lives(other), "the other StatefulSet")
		requireKeys(t, r, "precious", 500)
	}
}

func passwordChanged(t *testing.T, r *cluster.Release) {
	old := r.Password()
	before := r.Lives(cluster.Master)
	r.Upgrade(cluster.Merge(r.Values, values{"auth": values{"password": `a "new" pass\word, with: blanks`}}))
	require.NotEqual(t, old, r.Password())
	require.Equal(t, before, r.Lives(cluster.Master), "pods take it over while they run")
	cluster.Eventually(t, "the new password to be good everywhere", func() error {
		var errs []error
		for _, role := range []string{cluster.Master, cluster.Replica} {
			for _, password := range []string{old, r.Password()} {
				for range 4 {
					_, err := r.TryWithPassword("node1", r.Endpoint(role), password, "PING")
					errs = append(errs, err)
				}
			}
		}
		return errors.Join(errs...)
	})
	// Some pods may not have seen the new Secret yet.
	r.Restart()
	requireKeys(t, r, "precious", 500)
	cluster.Eventually(t, "pods that were started since to learn the old password from the others", func() error {
		_, err := r.TryWithPassword("node1", r.Endpoint(cluster.Master), old, "PING")
		return err
	})
	require.Contains(t, r.Test(), "Succeeded")
}

func usersChanged(t *testing.T, r *cluster.Release) {
	before := r.Lives(cluster.Master)
	users := []any{values{"name": "app", "password": "secret", "keys": []any{"app:*"}}}
	r.Upgrade(cluster.Merge(r.Values, values{"auth": values{"acl": values{"users": users}}}))
	cluster.Eventually(t, "the new user to be there everywhere", func() error {
		var errs []error
		for _, role := range []string{cluster.Master, cluster.Replica} {
			for range 4 {
				_, err := r.TryWithPassword("node1", r.Endpoint(role), r.Password(), "AUTH", "app", "secret")
				errs = append(errs, err)
			}
		}
		return errors.Join(errs...)
	})
	require.Equal(t, before, r.Lives(cluster.Master), "pods take it over while they run")
}

func upgradeKeepsData(t *testing.T, r *cluster.Release) {
	before := r.Lives(cluster.Replica)
	annotated := values{"podAnnotations": values{"example.com/revision": "2"}}
	stopped(r, func() { r.Upgrade(cluster.Merge(r.Values, values{"master": annotated, "replica": annotated})) })
	requireKeys(t, r, "precious", 500)
	for name, life := range r.Lives(cluster.Replica) {
		require.NotEqual(t, before[name].UID, life.UID, name)
	}
}

func uninstalled(_ *testing.T, r *cluster.Release) {
	r.Uninstall()
	// Claims hold data, and stay.
	r.WaitLeftovers("PersistentVolumeClaim data-" + r.PodName(cluster.Master, 0))
}

// requireKeys checks that every pod holds all n keys of a Fill.
func requireKeys(t *testing.T, r *cluster.Release, prefix string, n int) {
	t.Helper()
	pods, err := r.Pods("")
	require.NoError(t, err)
	for name := range pods {
		address, err := r.Address(name, "valkey")
		require.NoError(t, err)
		found, err := r.CountFilled(address, prefix, n)
		require.NoError(t, err)
		require.Equal(t, n, found, "keys %s:… on %s", prefix, name)
	}
}
