//go:build e2e

package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/tests/e2e/cluster"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// The last release can be upgraded under load. And what the plugin says that Kubernetes refuses, it refuses.
func TestUpgradeChecked(t *testing.T) {
	t.Parallel()
	for _, helm := range release.Few([]string{cluster.Helm4}, []string{cluster.Helm3, cluster.Helm4}) {
		t.Run(helm, func(t *testing.T) {
			t.Parallel()
			r := cluster.New(t, "checked", helm, cluster.Newest(t, "valkey"))
			r.InstallLastRelease(size("2Gi"))
			r.Fill("precious", 500, 100)
			life(t, r, []part{
				{"the upgrade from the last release passes unnoticed", func(t *testing.T, r *cluster.Release) {
					stopped(r, func() { r.Upgrade(checked(t, r, annotated("2Gi"))) })
					requireKeys(t, r, "precious", 500)
				}},
				{"a smaller volume is found", func(t *testing.T, r *cluster.Release) {
					foundBefore(t, r, annotated("1Gi"), "volumes cannot shrink [VK303]")
				}},
				{"another key is found", func(t *testing.T, r *cluster.Release) {
					foundBefore(t, r, cluster.Merge(annotated("2Gi"), values{"auth": values{"existingKeySecret": "another"}}), "[VK309]")
				}},
				{"an address of one's own is found", func(t *testing.T, r *cluster.Release) {
					foundBefore(t, r, cluster.Merge(annotated("2Gi"), values{"master": values{"service": values{"clusterIP": "10.96.255.254"}}}), "[VK313]")
				}},
				{"a larger volume is found, and made as the plugin says", grown},
			})
		})
	}
}

func size(size string) values {
	return values{"master": values{"persistence": values{"size": size}}, "timeouts": values{"failback": "5s"}}
}

// annotated is size with an annotation that replaces all pods, even if the chart has not changed them since the last release.
func annotated(volume string) values {
	return cluster.Merge(size(volume), values{"podAnnotations": values{"example.com/upgraded": "true"}})
}

// foundBefore requires that something is found in an upgrade before it is sent.
func foundBefore(t *testing.T, r *cluster.Release, to values, want string) {
	t.Helper()
	output, err := r.CheckUpgrade(to)
	require.Error(t, err)
	require.Contains(t, output, want)
}

// checked requires that nothing is found in an upgrade to the values, and returns them.
func checked(t *testing.T, r *cluster.Release, to values) values {
	t.Helper()
	output, err := r.CheckUpgrade(to)
	require.NoError(t, err, output)
	return to
}

func grown(t *testing.T, r *cluster.Release) {
	foundBefore(t, r, annotated("4Gi"), "2Gi → 4Gi: Kubernetes refuses this change of the template [VK302]")
	output, err := r.TryUpgrade(annotated("4Gi"))
	require.Error(t, err)
	require.Contains(t, output, "helm valkey resize "+r.Name+" 4Gi", "the chart says so, too")

	enlarged(t, r, "4Gi", func() values { return checked(t, r, annotated("4Gi")) })
	set, err := r.StatefulSet(cluster.Master)
	require.NoError(t, err)
	require.Equal(t, "4Gi", set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests.Storage().String())
	requireKeys(t, r, "precious", 500)
}

// enlarged enlarges the volumes, which neither clients nor pods notice. Then Helm accepts the new size.
func enlarged(t *testing.T, r *cluster.Release, size string, to func() values) {
	lives := r.Lives("")
	stopped(r, func() {
		r.Resize(size)
		r.Upgrade(to())
	})
	require.Equal(t, lives, r.Lives(""), "pods go on")
}
