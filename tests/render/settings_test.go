//go:build render

package render

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	core "k8s.io/api/core/v1"
)

// shared has an example for each setting that can be made once for all pods.
var shared = map[string]string{
	"annotations":                          "{a: b}",
	"affinity":                             "{nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}",
	"containerSecurityContext":             "{readOnlyRootFilesystem: false, capabilities: {add: [NET_BIND_SERVICE]}}",
	"customLivenessProbe":                  "{tcpSocket: {port: 1}}",
	"customReadinessProbe":                 "{tcpSocket: {port: 1}}",
	"customStartupProbe":                   "{tcpSocket: {port: 1}}",
	"extraEnvVars":                         "[{name: A, value: 1000000}]",
	"extraEnvVarsCM":                       "a",
	"extraEnvVarsSecret":                   "a",
	"extraVolumeMounts":                    "[{name: run, mountPath: /a}]",
	"extraVolumes":                         "[{name: a, emptyDir: {}}]",
	"hostAliases":                          "[{ip: 10.0.0.1, hostnames: [a]}]",
	"initContainers":                       "[{name: a, image: 'a:1'}]",
	"labels":                               "{a: b}",
	"lifecycleHooks":                       "{preStop: {sleep: {seconds: 1}}}",
	"livenessProbe":                        "{enabled: false}",
	"nodeSelector":                         "{a: b}",
	"pdb":                                  "{create: false}",
	"persistence":                          "{size: 9Gi, sizeLimit: 9Gi, labels: {a: b}}",
	"persistentVolumeClaimRetentionPolicy": "{whenDeleted: Delete}",
	"podAnnotations":                       "{a: b}",
	"podAntiAffinityPreset":                "hard",
	"podLabels":                            "{a: b}",
	"podSecurityContext":                   "{runAsUser: 1000680000}",
	"priorityClassName":                    "a",
	"readinessProbe":                       "{periodSeconds: 7}",
	"resources":                            "{limits: {cpu: 1}}",
	"runtimeClassName":                     "a",
	"schedulerName":                        "a",
	"service":                              "{type: LoadBalancer, loadBalancerClass: a, ipFamilyPolicy: PreferDualStack, annotations: {a: b}, headless: {annotations: {c: d}}}",
	"sidecars":                             "[{name: a, image: 'a:1'}]",
	"startupProbe":                         "{failureThreshold: 7}",
	"terminationGracePeriodSeconds":        "99",
	"tolerations":                          "[{operator: Exists}]",
	"topologySpreadConstraints":            "[{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule}]",
	"topologySpreadPreset":                 "''",
	"updateStrategy":                       "{type: OnDelete}",
}

// all returns every setting of shared but those left out, as part of a mapping.
func all(except ...string) string {
	var lines []string
	for _, key := range slices.Sorted(maps.Keys(shared)) {
		if !slices.Contains(except, key) {
			lines = append(lines, key+": "+shared[key])
		}
	}
	return strings.Join(lines, ", ")
}

// TestSharedSettings sets everything once for all pods, and once for each role. Both render the same.
// For some settings Sentinels have defaults of their own, which take precedence.
func TestSharedSettings(t *testing.T) {
	t.Parallel()
	const base = "{auth: {existingSecret: own}, sentinel: {enabled: true"
	want := rendering{values: base + "}, " + all() + "}"}.manifests(t)
	each := rendering{values: base + ", " + all("resources", "persistence") + "}, master: {" + all() + "}, replica: {" + all() + "}}"}.manifests(t)
	requireText(t, each, want, "a setting for all pods")
}

// TestOwnSettings checks that a role's own setting takes precedence over the one for all pods, even if
// it is empty or false. Some mappings are merged, such as labels and probes.
func TestOwnSettings(t *testing.T) {
	t.Parallel()
	all := rendering{values: `
tolerations: [{operator: Exists}]
nodeSelector: {disk: fast}
resources: {limits: {memory: 2Gi}}
podLabels: {team: shop, tier: data}
hostAliases: [{ip: 10.0.0.1, hostnames: [a]}]
replica:
  tolerations: []
  nodeSelector: {zone: a}
  resources: {requests: {cpu: 1}}
  podLabels: {tier: cache}
  livenessProbe: {enabled: false}
  startupProbe: {periodSeconds: 5}
  containerSecurityContext: {capabilities: {add: [CHOWN]}}
  hostAliases: null
`}.objects(t)
	pod := replica(t, all).Spec.Template
	require.Empty(t, pod.Spec.Tolerations)
	require.Equal(t, map[string]string{"zone": "a"}, pod.Spec.NodeSelector)
	require.Equal(t, "shop cache", pod.Labels["team"]+" "+pod.Labels["tier"])
	require.Len(t, pod.Spec.HostAliases, 1)
	container := server(t, replica(t, all))
	require.Empty(t, container.Resources.Limits)
	require.Nil(t, container.LivenessProbe)
	require.EqualValues(t, 5, container.StartupProbe.PeriodSeconds)
	require.EqualValues(t, 180, container.StartupProbe.FailureThreshold)
	require.Equal(t, &core.Capabilities{Add: []core.Capability{"CHOWN"}, Drop: []core.Capability{"ALL"}}, container.SecurityContext.Capabilities)

	container = server(t, master(t, all))
	require.Equal(t, "2Gi", container.Resources.Limits.Memory().String())
	require.NotNil(t, container.LivenessProbe)
}

// TestServiceTypes checks that the type for all Services is for those without a type of their own.
func TestServiceTypes(t *testing.T) {
	t.Parallel()
	for values, want := range map[string]string{
		"master: {service: {type: LoadBalancer}}":                            "LoadBalancer ClusterIP ClusterIP ClusterIP",
		"{service: {type: NodePort}, replica: {service: {type: ClusterIP}}}": "NodePort ClusterIP NodePort ClusterIP",
	} {
		all := rendering{values: values, args: []string{"--set", "sentinel.enabled=true,metrics.enabled=true"}}.objects(t)
		var got []string
		for _, name := range []string{"master", "replica", "sentinel", "metrics"} {
			got = append(got, string(get[*core.Service](t, all, "rel-valkey-"+name).Spec.Type))
		}
		require.Equal(t, want, strings.Join(got, " "), values)
	}
}

// TestEverySharedSettingIsTested compares shared with the schema, which has all such settings.
func TestEverySharedSettingIsTested(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../schema/values.schema.json")
	require.NoError(t, err)
	var schema struct {
		Definitions struct {
			PodSettings struct {
				Properties map[string]any `json:"properties"`
			} `json:"podSettings"`
		} `json:"definitions"`
	}
	require.NoError(t, json.Unmarshal(data, &schema))
	want := schema.Definitions.PodSettings.Properties
	delete(want, "serviceAccount") // each role gets an account of its own: the objects differ
	require.Equal(t, slices.Sorted(maps.Keys(want)), slices.Sorted(maps.Keys(shared)))
}
