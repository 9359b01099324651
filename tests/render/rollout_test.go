//go:build render

package render

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
)

// template is a StatefulSet's pod template as bytes: pods are replaced when it
// changes.
func template(t *testing.T, set *apps.StatefulSet) string {
	t.Helper()
	data, err := json.Marshal(set.Spec.Template)
	require.NoError(t, err)
	return string(data)
}

// TestWhatRollsPods changes one thing at a time: the pods that read it are
// replaced, and only these.
func TestWhatRollsPods(t *testing.T) {
	t.Parallel()
	const base = "{auth: {existingSecret: own}}"
	for name, c := range map[string]struct {
		from, to        string
		master, replica bool
	}{
		"nothing":                         {from: base, to: base},
		"live configuration":              {from: base, to: "{auth: {existingSecret: own}, commonConfiguration: \"# a\\n MaxMemory 1gb\\ntimeout 5\", replica: {configuration: hz 20}}"},
		"common configuration":            {from: base, to: "{auth: {existingSecret: own}, commonConfiguration: databases 20}", master: true, replica: true},
		"a misspelt directive":            {from: base, to: "{auth: {existingSecret: own}, commonConfiguration: search.timeout 500}", master: true, replica: true},
		"the master's configuration":      {from: base, to: "{auth: {existingSecret: own}, master: {configuration: databases 20}}", master: true},
		"the replicas' configuration":     {from: base, to: "{auth: {existingSecret: own}, replica: {configuration: databases 20}}", replica: true},
		"autoscaling":                     {from: base, to: "{auth: {existingSecret: own}, replica: {autoscaling: {enabled: true, targetCPU: 50}}}"},
		"hibernation":                     {from: base, to: "{auth: {existingSecret: own}, hibernate: true}"},
		"another common ConfigMap":        {from: base, to: "{auth: {existingSecret: own}, existingConfigmap: other}", master: true, replica: true},
		"another ConfigMap of the master": {from: base, to: "{auth: {existingSecret: own}, master: {existingConfigmap: other}}", master: true},
		"another ConfigMap of replicas":   {from: base, to: "{auth: {existingSecret: own}, replica: {existingConfigmap: other}}", replica: true},
		"another configuration Secret":    {from: base, to: "{auth: {existingSecret: own}, existingConfigSecret: other}", master: true, replica: true},
		"another Secret":                  {from: base, to: "{auth: {existingSecret: other}}", master: true, replica: true},
		"another password":                {from: "{auth: {password: a}}", to: "{auth: {password: b}}"},
		"the same password":               {from: "{auth: {password: a}}", to: "{auth: {password: a}}"},
		"a generated password":            {from: "{}", to: "{}"},
		"resources of the master":         {from: base, to: "{auth: {existingSecret: own}, master: {resources: {limits: {memory: 1Gi}}}}", master: true},
		"resources of the replicas":       {from: base, to: "{auth: {existingSecret: own}, replica: {resources: {limits: {memory: 1Gi}}}}", replica: true},
		"grace period of the replicas":    {from: base, to: "{auth: {existingSecret: own}, replica: {terminationGracePeriodSeconds: 90}}", replica: true},
		"the other way to the master":     {from: base, to: "{auth: {existingSecret: own}, master: {service: {routing: direct}}}", master: true, replica: true},
		"the write endpoint":              {from: base, to: "{auth: {existingSecret: own}, proxy: {maxConnections: 5}}", master: true, replica: true},
		"failback":                        {from: base, to: "{auth: {existingSecret: own}, master: {failback: never}}", master: true, replica: true},
		"no failover":                     {from: base, to: "{auth: {existingSecret: own}, failover: {enabled: false}}", master: true, replica: true},
		"the policy of failover":          {from: base, to: "{auth: {existingSecret: own}, failover: {policy: available}}", master: true, replica: true},
		"an external master":              {from: base, to: "{auth: {existingSecret: own}, externalMaster: {host: old}}", master: true, replica: true},
		"an external master's password":   {from: "{externalMaster: {host: old, password: a}, auth: {existingSecret: own}}", to: "{externalMaster: {host: old, password: b}, auth: {existingSecret: own}}", master: true},
		"its policy without failover":     {from: "{auth: {existingSecret: own}, failover: {enabled: false}}", to: "{auth: {existingSecret: own}, failover: {enabled: false, policy: available}}", master: true, replica: true},
		"priority":                        {from: base, to: "{auth: {existingSecret: own}, replica: {lastResort: true}}", replica: true},
		"priority without failover":       {from: "{auth: {existingSecret: own}, failover: {enabled: false}}", to: "{auth: {existingSecret: own}, failover: {enabled: false}, replica: {lastResort: true}}"},
		"a timeout that nobody waits for": {from: base, to: "{auth: {existingSecret: own}, timeouts: {durability: 9s}}"},
		"the image":                       {from: base, to: `{auth: {existingSecret: own}, image: {tag: "9.0"}}`, master: true, replica: true},
		"more replicas":                   {from: base, to: "{auth: {existingSecret: own}, replica: {replicaCount: 4}}"},
		"no replica":                      {from: base, to: "{auth: {existingSecret: own}, replica: {replicaCount: 0}}"},
		"Services":                        {from: base, to: "{auth: {existingSecret: own}, master: {service: {ports: {valkey: 1}, annotations: {a: b}}}, replica: {service: {type: NodePort}}}"},
		"metrics":                         {from: base, to: "{auth: {existingSecret: own}, metrics: {enabled: true, serviceMonitor: {enabled: true}}}"},
		"network policy":                  {from: base, to: "{auth: {existingSecret: own}, networkPolicy: {allowExternal: false}}"},
		"disruption budgets":              {from: base, to: "{auth: {existingSecret: own}, replica: {pdb: {create: false}}}"},
		"common annotations":              {from: base, to: "{auth: {existingSecret: own}, commonAnnotations: {a: b}}"},
		"StatefulSets' labels":            {from: base, to: "{auth: {existingSecret: own}, master: {labels: {a: b}}, replica: {annotations: {a: b}}}"},
		"size of the claims":              {from: base, to: "{auth: {existingSecret: own}, master: {persistence: {size: 9Gi}}}"},
		"pods' labels of the master":      {from: base, to: "{auth: {existingSecret: own}, master: {podLabels: {a: b}}}", master: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			from := rendering{values: c.from}.objects(t)
			to := rendering{values: c.to}.objects(t)
			require.Equal(t, c.master, template(t, master(t, from)) != template(t, master(t, to)), "the master's pods are replaced")
			require.Equal(t, c.replica, template(t, replica(t, from)) != template(t, replica(t, to)), "the replicas' pods are replaced")
		})
	}
}

// TestScaling: the list of expected pods follows, and nothing else does.
func TestScaling(t *testing.T) {
	t.Parallel()
	four := rendering{values: "{replica: {replicaCount: 4}, clusterDomain: example.org}"}.objects(t)
	require.Equal(t, `rel-valkey-master-0.rel-valkey-master-headless.space.svc.example.org
rel-valkey-replica-0.rel-valkey-replica-headless.space.svc.example.org
rel-valkey-replica-1.rel-valkey-replica-headless.space.svc.example.org
rel-valkey-replica-2.rel-valkey-replica-headless.space.svc.example.org
rel-valkey-replica-3.rel-valkey-replica-headless.space.svc.example.org
`, get[*core.ConfigMap](t, four, "rel-valkey-topology").Data["peers"])
	require.EqualValues(t, 4, *replica(t, four).Spec.Replicas)
	require.EqualValues(t, 1, *master(t, four).Spec.Replicas)
}

// TestClaimTemplatesStay: Kubernetes refuses an upgrade that changes them.
func TestClaimTemplatesStay(t *testing.T) {
	t.Parallel()
	from := master(t, rendering{}.objects(t)).Spec.VolumeClaimTemplates
	to := master(t, rendering{values: `{commonLabels: {a: b}, commonAnnotations: {a: b}, image: {tag: "9.0"}, master: {podLabels: {a: b}, labels: {a: b}}}`}.objects(t)).Spec.VolumeClaimTemplates
	require.Equal(t, from, to)
	for _, label := range []string{"helm.sh/chart", "app.kubernetes.io/version", "app.kubernetes.io/managed-by"} {
		require.NotContains(t, from[0].Labels, label)
	}
}
