//go:build render

package render

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	network "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// opened reports whether one of the rules that let a pod with these labels connect has the port.
func opened(t *testing.T, rules []network.NetworkPolicyIngressRule, from map[string]string, port int32) bool {
	t.Helper()
	return slices.ContainsFunc(rules, func(rule network.NetworkPolicyIngressRule) bool {
		return slices.ContainsFunc(rule.Ports, func(p network.NetworkPolicyPort) bool { return p.Port.IntVal == port }) &&
			(len(rule.From) == 0 || slices.ContainsFunc(rule.From, func(p network.NetworkPolicyPeer) bool {
				return p.PodSelector != nil && selector(t, p.PodSelector).Matches(labels.Set(from))
			}))
	})
}

// Linkerd sends connections to any port through 4143, and Istio's ambient mode through 15008. There the kubelet's
// probes come from an address that some network plugins don't let in by themselves.
func TestNetworkPolicyLetsServiceMeshesThrough(t *testing.T) {
	t.Parallel()
	for _, values := range []string{"{}", "networkPolicy: {allowExternal: false, allowExternalEgress: false}"} {
		all := rendering{values: values}.objects(t)
		policy := get[*network.NetworkPolicy](t, all, "rel-valkey").Spec
		for _, port := range []int32{4143, 15008} {
			require.True(t, opened(t, policy.Ingress, replica(t, all).Spec.Template.Labels, port), values)
			require.True(t, opened(t, policy.Ingress, map[string]string{"rel-valkey-client": "true"}, port), values)
			require.Equal(t, values == "{}", opened(t, policy.Ingress, nil, port), values)
		}
		probes := policy.Ingress[2]
		require.EqualValues(t, 9121, probes.Ports[0].Port.IntVal)
		require.True(t, slices.ContainsFunc(probes.From, func(p network.NetworkPolicyPeer) bool {
			return p.IPBlock != nil && p.IPBlock.CIDR == "169.254.7.127/32"
		}))
	}
}

// Policies see the port of the DNS pods, not that of their Service. It is 5353 on OpenShift.
func TestNamesCanBeLookedUp(t *testing.T) {
	t.Parallel()
	all := rendering{values: "networkPolicy: {allowExternalEgress: false}"}.objects(t)
	for _, name := range []string{"rel-valkey", "rel-valkey-tasks"} {
		rule := get[*network.NetworkPolicy](t, all, name).Spec.Egress[0]
		require.Empty(t, rule.To)
		require.True(t, slices.ContainsFunc(rule.Ports, func(p network.NetworkPolicyPort) bool {
			return p.Port.IntVal == 5353 && *p.Protocol == core.ProtocolUDP
		}), name)
	}
}

// In a namespace where no pod may connect by default, tests and backups still can.
func TestTasksMayConnect(t *testing.T) {
	t.Parallel()
	all := rendering{values: "backup: {enabled: true, archive: {enabled: true}, s3: {bucket: b}}"}.objects(t)
	policy := get[*network.NetworkPolicy](t, all, "rel-valkey-tasks").Spec
	for _, pod := range []map[string]string{
		get[*core.Pod](t, all, "rel-valkey-test").Labels,
		get[*batch.CronJob](t, all, "rel-valkey-backup").Spec.JobTemplate.Spec.Template.Labels,
		get[*apps.Deployment](t, all, "rel-valkey-archive").Spec.Template.Labels,
	} {
		require.True(t, selector(t, &policy.PodSelector).Matches(labels.Set(pod)), pod)
	}
	require.Equal(t, []network.NetworkPolicyEgressRule{{}}, policy.Egress)
}
