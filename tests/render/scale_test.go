//go:build render

package render

import (
	"net/url"
	"strings"
	"testing"

	monitoring "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	autoscaling "k8s.io/api/autoscaling/v2"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// statefulSets are all of them.
func statefulSets(all objects) (sets []*apps.StatefulSet) {
	for _, o := range all {
		if set, ok := o.(*apps.StatefulSet); ok {
			sets = append(sets, set)
		}
	}
	return sets
}

// The number of replicas is the autoscaler's: an upgrade must not set it back.
func TestAutoscaling(t *testing.T) {
	t.Parallel()
	all := rendering{values: "replica: {replicaCount: 3, autoscaling: {enabled: true, targetCPU: 60, targetOperations: 20000, maxReplicas: 7}}"}.objects(t)
	set := replica(t, all)
	require.Nil(t, set.Spec.Replicas)
	scaler := get[*autoscaling.HorizontalPodAutoscaler](t, all, set.Name)
	require.Equal(t, autoscaling.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "StatefulSet", Name: set.Name}, scaler.Spec.ScaleTargetRef)
	require.EqualValues(t, 3, *scaler.Spec.MinReplicas)
	require.EqualValues(t, 7, scaler.Spec.MaxReplicas)
	require.Len(t, scaler.Spec.Metrics, 2)
	require.Contains(t, get[*core.ConfigMap](t, all, "rel-valkey-topology").Data["peers"], "rel-valkey-replica-2.", "those that are always there")
}

// Without pods nothing may depend on them: no alert may fire, and no backup fail. Their volumes stay,
// whatever else is said of them.
func TestHibernation(t *testing.T) {
	t.Parallel()
	const watched = "\nmetrics: {enabled: true, prometheusRule: {enabled: true}}\nbackup: {enabled: true, s3: {bucket: b}}"
	archived := rendering{values: "hibernate: true\nbackup: {archive: {enabled: true}, s3: {bucket: b}}"}.objects(t)
	require.Zero(t, *get[*apps.Deployment](t, archived, "rel-valkey-archive").Spec.Replicas)
	for _, values := range []string{
		"hibernate: true\npersistentVolumeClaimRetentionPolicy: {whenScaled: Delete}\nsentinel: {enabled: true}\nreplica: {autoscaling: {enabled: true, targetCPU: 60}}",
		"hibernate: true\narchitecture: cluster",
	} {
		all := rendering{values: values + watched}.objects(t)
		require.NotEmpty(t, statefulSets(all))
		require.True(t, *get[*batch.CronJob](t, all, "rel-valkey-backup").Spec.Suspend)
		_, alerts := find[*monitoring.PrometheusRule](all, "rel-valkey")
		require.False(t, alerts)
		for _, set := range statefulSets(all) {
			require.Zero(t, *set.Spec.Replicas, set.Name)
			require.EqualValues(t, "Retain", set.Spec.PersistentVolumeClaimRetentionPolicy.WhenScaled, set.Name)
		}
		for _, o := range all {
			require.False(t, strings.HasSuffix(o.GetName(), "-headless"), "pods that stop take the release for gone when their names are")
			_, scales := o.(*autoscaling.HorizontalPodAutoscaler)
			require.False(t, scales)
		}
	}
}

// An application gets the password that the servers have.
func TestServiceBinding(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ values, scheme, port string }{
		"generated password": {"serviceBindings: {enabled: true}", "redis", "6379"},
		"odd password":       {"{serviceBindings: {enabled: true}, auth: {password: 'a b+/@:%ä'}, master: {service: {ports: {valkey: 7000}}}}", "redis", "7000"},
		"TLS beside none":    {"{serviceBindings: {enabled: true}, tls: {enabled: true, existingSecret: c, plaintext: true}}", "rediss", "6390"},
		"no password":        {"{serviceBindings: {enabled: true}, auth: {enabled: false}, architecture: cluster}", "redis", "6379"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := rendering{values: c.values}.objects(t)
			binding := get[*core.Secret](t, all, "rel-valkey-svcbind")
			text := func(key string) string { return string(binding.Data[key]) }
			uri, err := url.Parse(text("uri"))
			require.NoError(t, err)
			require.Equal(t, []string{"redis", "rel-valkey-master.space.svc.cluster.local", c.port}, []string{text("type"), text("host"), text("port")})
			require.Equal(t, c.scheme+"://"+text("host")+":"+c.port, (&url.URL{Scheme: uri.Scheme, Host: uri.Host}).String())
			if secret, ok := find[*core.Secret](all, "rel-valkey"); ok {
				require.Equal(t, string(secret.Data["valkey-password"]), text("password"))
				password, _ := uri.User.Password()
				require.Equal(t, []string{"default", text("password")}, []string{uri.User.Username(), password})
			} else {
				require.Nil(t, uri.User)
			}
		})
	}
}

// Clients outside are told names that lead to the pods, and that their certificate has.
func TestExternalAccess(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		values string
		pods   []string
	}{
		"Sentinel": {"{sentinel: {enabled: true}, replica: {replicaCount: 1}}", []string{"rel-valkey-master-0", "rel-valkey-replica-0"}},
		"shards":   {"{architecture: cluster, cluster: {replicasPerShard: 0}}", []string{"rel-valkey-shard-0-0", "rel-valkey-shard-1-0", "rel-valkey-shard-2-0"}},
		"TLS": {"{architecture: cluster, cluster: {replicasPerShard: 0}, tls: {enabled: true, certManager: {enabled: true, issuerRef: {name: i}}}}",
			[]string{"rel-valkey-shard-0-0", "rel-valkey-shard-1-0", "rel-valkey-shard-2-0"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := rendering{values: c.values[:len(c.values)-1] + ", externalAccess: {domain: example.org}}"}.objects(t)
			var pods []string
			for _, o := range all {
				service, ok := o.(*core.Service)
				if !ok || !strings.HasSuffix(service.Name, "-external") {
					continue
				}
				pod := service.Spec.Selector[podLabel]
				pods = append(pods, pod)
				require.Equal(t, pod+".example.org", service.Annotations["external-dns.alpha.kubernetes.io/hostname"])
				require.Equal(t, core.ServiceTypeLoadBalancer, service.Spec.Type)
				require.Len(t, service.Spec.Ports, 1)
			}
			require.Equal(t, c.pods, pods)
			for _, set := range statefulSets(all) {
				told := environment(server(t, set))["ENTRYPOINT_ANNOUNCE_HOST"]
				require.Equal(t, !strings.HasSuffix(set.Name, "sentinel"), told == "$(ENTRYPOINT_POD_NAME).example.org", told)
			}
			for _, o := range all {
				if certificate, ok := o.(*unstructured.Unstructured); ok {
					names, _, err := unstructured.NestedStringSlice(certificate.Object, "spec", "dnsNames")
					require.NoError(t, err)
					require.Contains(t, names, "*.example.org")
				}
			}
		})
	}
}
