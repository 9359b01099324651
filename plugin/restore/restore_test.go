package restore

import (
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func TestValues(t *testing.T) {
	for name, tt := range map[string]struct{ given, want string }{
		"the default folder": {
			`{backup: {enabled: true, s3: {bucket: b}}, restore: {from: older/latest}, replica: {replicaCount: 4}}`,
			`{backup: {enabled: true, s3: {bucket: b}}, restore: {from: shop/old-valkey/latest}, replica: {replicaCount: 4}}`,
		},
		"a folder of its own, in the store that the chart uses": {
			`{backup: {s3: {bucket: b, prefix: unused}, azure: {container: c, prefix: /prod/cache/}}}`,
			`{backup: {s3: {bucket: b, prefix: unused}, azure: {container: c, prefix: prod/cache-new}}, restore: {from: prod/cache/latest}}`,
		},
		"what only one release can have": {
			`{backup: {gcs: {bucket: b}}, fullnameOverride: cache, hibernate: true, externalMaster: {host: h}, serviceAccount: {name: cache},
			  master: {persistence: {size: 1Gi, existingClaim: c, dataSource: {name: s}}, service: {type: NodePort, nodePorts: {valkey: 30000}, routing: direct}},
			  service: {type: LoadBalancer, annotations: {internal: "true"}, loadBalancerIP: 10.0.0.1}}`,
			`{backup: {gcs: {bucket: b}}, restore: {from: shop/old-valkey/latest}, serviceAccount: {}, master: {persistence: {size: 1Gi}, service: {routing: direct}}, service: {}}`,
		},
		"a service account of the user": {
			`{backup: {s3: {bucket: b}}, serviceAccount: {create: false, name: mine}}`,
			`{backup: {s3: {bucket: b}}, serviceAccount: {create: false, name: mine}, restore: {from: shop/old-valkey/latest}}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var given, want map[string]any
			require.NoError(t, yaml.Unmarshal([]byte(tt.given), &given))
			require.NoError(t, yaml.Unmarshal([]byte(tt.want), &want))
			_, err := Values(given, "shop/old-valkey", "latest", "new")
			require.NoError(t, err)
			require.Equal(t, want, given)
		})
	}
	_, err := Values(nil, "shop/old-valkey", "latest", "new")
	require.ErrorContains(t, err, "no bucket")
}
