package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// What another chart took and this one refuses is changed or left out, and said: a result has no errors.
func TestMigrateMakesValuesThatFit(t *testing.T) {
	tests := []struct {
		name, from, values string
		want, said         string
		code               int
	}{
		{"a budget that blocks drains", "bitnami-redis", "master: {pdb: {create: true, minAvailable: 1}}",
			"# minAvailable: 1\n", "master.pdb.minAvailable: left out, because no pod could be evicted", Clean},
		{"a budget that allows nothing", "bitnami-redis", "replica: {pdb: {create: true, maxUnavailable: 0%}}",
			"# maxUnavailable: 0%\n", "replica.pdb.maxUnavailable: left out", Clean},
		{"one claim for several pods", "bitnami-redis", "replica: {persistence: {existingClaim: redis}}",
			" existingClaim: redis", "replica.persistence.existingClaim: the data on this volume", Findings},
		{"the old server's volume", "bitnami-redis", "architecture: standalone\nmaster: {persistence: {existingClaim: redis}}",
			" existingClaim: redis", "You would lose:\n- master.persistence.existingClaim: the data on this volume", Findings},
		{"the same from CloudPirates", "cloudpirates-redis", "persistence: {enabled: true, existingClaim: redis}", " existingClaim: redis", "the old server still writes there", Findings},
		{"the same from valkey-helm", "valkey-helm-0", "dataStorage: {enabled: true, persistentVolumeClaimName: valkey}", " existingClaim: valkey", "the old server still writes there", Findings},
		{"the old Service's addresses", "bitnami-redis", "master: {service: {type: LoadBalancer, clusterIP: 10.96.0.7, loadBalancerIP: 10.0.0.7, nodePorts: {redis: 31379}}}",
			"valkey: 31379", "master.service.nodePorts.valkey: left out, because the old release uses it", Clean},
		{"the old service account", "bitnami-redis", "serviceAccount: {create: true, name: redis}", "# name: redis\n", "serviceAccount.name: left out, because the old release uses it", Clean},
		{"a service account of your own", "bitnami-redis", "serviceAccount: {create: false, name: redis}", "  name: redis\n", "", Clean},
		{"more replicas to wait for than there are", "bitnami-redis", "commonConfiguration: min-replicas-to-write 3\nreplica: {replicaCount: 2}",
			"  # min-replicas-to-write 3 (", "there are only 2 replicas", Clean},
		{"a load balancer for everybody", "bitnami-redis", "auth: {enabled: false}\nmaster: {service: {type: LoadBalancer}}",
			"      - 10.0.0.0/8\n", "only they may use the load balancer", Clean},
		{"a port of all nodes for everybody", "bitnami-redis", "auth: {enabled: false}\nmaster: {service: {type: NodePort, nodePorts: {redis: 30000}}}",
			"# type: NodePort\n", "access from outside the cluster: a NodePort needs a password", Findings},
		{"a password that nobody asked for", "redis-ha", "redisPassword: x",
			"password: x\n", "auth.password: left out, because auth.enabled is off", Clean},
		{"a Redis that is too old", "bitnami-redis", "image: {tag: 6.2.7-debian-11-r3}", "  tag: \"7.0\"\n", "it reads the data of 6.2.7", Clean},
		{"the oldest Redis", "bitnami-redis", "image: {tag: 7.0.15-debian-11-r3}", "  tag: 7.0.15\n", "", Clean},
		{"Sentinels with one pod", "bitnami-redis", "sentinel: {enabled: true}\nreplica: {replicaCount: 1}", "  replicaCount: 1\n", "Sentinels need a replica that can take over", Clean},
		{"a monitor without metrics", "bitnami-redis", "metrics: {serviceMonitor: {enabled: true}}", "# enabled: true\n", "", Clean},
		{"a key in a wrong place", "bitnami-redis", "persistence: {enabled: true}\nmaster: {persistence: {size: 1Gi}}", "# persistence: {enabled: true}\n", "Unknown to the old chart: persistence", Clean},
		{"an empty mapping for a list", "bitnami-redis", "master: {topologySpreadConstraints: {}}\nreplica: {podManagementPolicy: ''}", "topologySpreadConstraints: {}\n", "", Clean},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			stdout, stderr, code := execute(tt.values+"\n", "migrate", "--from", tt.from, "-")
			require.Equal(t, tt.code, code, stderr)
			require.Contains(t, stdout, tt.want)
			require.Contains(t, stderr+strings.Join(strings.Fields(strings.ReplaceAll(stdout, "#", "")), " "), tt.said, "in the report, or in a comment")
			_, stderr, code = execute(stdout, "lint", "-f", "-")
			require.Equal(t, Clean, code, stderr)
		})
	}
}
