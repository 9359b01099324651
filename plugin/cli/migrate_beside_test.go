package cli

import (
	"testing"

	"github.com/stretchr/testify/require"
	helmyaml "sigs.k8s.io/yaml"
)

// migration is a case for migrate, for an old release called "old".
type migration struct {
	name, from, values string
	want               string   // values in the result by their paths, as YAML; null: not set
	said               []string // in the report
	unsaid             string
	code               int
}

func (tt migration) run(t *testing.T) {
	stdout, stderr, code := execute(tt.values+"\n", "migrate", "--release=old", "--from="+tt.from, "-")
	require.Equal(t, tt.code, code, stderr)
	var got, want map[string]any
	require.NoError(t, helmyaml.Unmarshal([]byte(stdout), &got))
	require.NoError(t, helmyaml.Unmarshal([]byte(tt.want), &want))
	for path, value := range want {
		require.Equal(t, value, at(got, path), "%s\n%s", path, stdout)
	}
	for _, text := range tt.said {
		require.Contains(t, stderr, text)
	}
	if tt.unsaid != "" {
		require.NotContains(t, stderr, tt.unsaid)
	}
	require.NotContains(t, stderr, "[VK0", "the result fits the schema")
}

// The new release runs beside the old one, and has neither its image nor its volumes.
func TestMigrateBesideTheOldRelease(t *testing.T) {
	const bitnami = "bitnami-redis"
	for _, tt := range []migration{
		{name: "addresses in annotations", from: bitnami,
			values: "master: {service: {type: LoadBalancer, annotations: {external-dns.alpha.kubernetes.io/hostname: r.example.org, metallb.io/loadBalancerIPs: 10.0.0.7, team: shop}}}",
			want:   "master.service.annotations: {team: shop}", said: []string{"hostname, master.service.annotations.metallb"}},
		{name: "the service account of a role", from: bitnami, values: "master: {serviceAccount: {name: redis}}", want: "master.serviceAccount:"},
		{name: "a claim among the volumes", from: bitnami, values: "master: {extraVolumes: [{name: b, persistentVolumeClaim: {claimName: b}}]}", said: []string{"both releases mount this claim"}},
		{name: "volumes by their labels", from: bitnami, values: "master: {persistence: {selector: {matchLabels: {a: b}}}}", said: []string{"create more volumes"}},
		{name: "a module of the old image", from: bitnami, code: Findings,
			values: "commonConfiguration: |\n  loadmodule /opt/bitnami/redis/lib/redis/modules/rejson.so\nmaster: {disableCommands: []}",
			want:   `commonConfiguration: "# loadmodule /opt/bitnami/redis/lib/redis/modules/rejson.so\n"`, said: []string{"You would lose:\n- commonConfiguration: your modules"}},
		{name: "a module on a volume", from: bitnami,
			values: "master: {configuration: loadmodule /opt/bitnami/m/a.so, extraVolumes: [{name: m, emptyDir: {}}], extraVolumeMounts: [{name: m, mountPath: /opt/bitnami/m}]}",
			want:   `master.configuration: "loadmodule /opt/bitnami/m/a.so\n"`},
		{name: "the old name of the data volume", from: "bitnami-valkey",
			values: "primary: {initContainers: [{name: i, image: 'a:1', volumeMounts: [{name: valkey-data, mountPath: /d}]}]}",
			want:   "master.initContainers: [{name: i, image: 'a:1', volumeMounts: [{name: data, mountPath: /d}]}]", said: []string{"the folder valkey"}},
		{name: "another volume of the old chart", from: bitnami, code: Findings,
			values: "master: {sidecars: [{name: a, image: 'a:1', volumeMounts: [{name: redis-password, mountPath: /p}]}, {name: b, image: 'b:1'}]}",
			want:   "master.sidecars: [{name: b, image: 'b:1'}]", said: []string{"what mounts redis-password"}},
		{name: "a hook with a script of the old chart", from: bitnami,
			values: "master: {lifecycleHooks: {postStart: {exec: {command: [sh, -c, /health/ping.sh]}}}}", want: "master.lifecycleHooks:", said: []string{"/health/ping.sh"}},
		{name: "a hook with a variable of the old chart", from: bitnami,
			values: "master: {lifecycleHooks: {postStart: {exec: {command: [sh, -c, 'redis-cli -a $REDIS_PASSWORD ping']}}}}", want: "master.lifecycleHooks:", said: []string{"$REDIS_PASSWORD"}},
		{name: "objects of the old release", from: bitnami,
			values: "{master: {extraEnvVars: [{name: A, valueFrom: {secretKeyRef: {name: old-redis, key: k}}}], extraVolumes: [{name: s, configMap: {name: old-redis-scripts}}]}, auth: {existingSecret: old-redis-mine}}",
			said:   []string{"if old-redis belongs to the old release", "if old-redis-scripts belongs"}, unsaid: "old-redis-mine belongs"},
		{name: "a named port of Sentinels", from: bitnami, values: "{sentinel: {enabled: true}, networkPolicy: {extraIngress: [{ports: [{port: redis-sentinel}]}]}}",
			want: "networkPolicy.extraIngress: [{ports: [{port: 26379}]}]"},
		{name: "other ports", from: "redis-ha", values: "{redis: {port: 7000}, sentinel: {port: 27000}, networkPolicy: {enabled: true, ingressRules: [{selectors: [{podSelector: {}}]}]}}",
			want: "networkPolicy.extraIngress: [{from: [{podSelector: {}}], ports: [{port: 7000}, {port: 27000}, {port: 6380, protocol: TCP}]}]", said: []string{", port 7000,", "old-redis-ha:27000"}},
		{name: "a probe that reads the old Secret", from: "valkey-helm-0",
			values: "livenessProbe: {customProbe: {exec: {command: [cat, /valkey-users-secret/default]}}}", want: "master.customLivenessProbe:"},
		{name: "a probe with the old name of a port", from: bitnami, values: "master: {customLivenessProbe: {tcpSocket: {port: redis}}}", want: "master.customLivenessProbe:"},
		{name: "a field of the pod in a container", from: "bitnami-redis-cluster", values: "containerSecurityContext: {runAsUser: 1001, sysctls: null}",
			want: "containerSecurityContext: {runAsUser: 1001}"},
		{name: "a field of containers in the pod", from: bitnami, values: "master: {podSecurityContext: {fsGroup: 7, readOnlyRootFilesystem: true}}",
			want: "master.podSecurityContext: {fsGroup: 7}"},
		{name: "a command of your own", from: bitnami, values: "master: {args: [--maxmemory, 1gb]}", code: Findings, said: []string{"master.args: your own command"}},
	} {
		t.Run(tt.name, tt.run)
	}
}

// An umbrella chart has its values in a manifest.
func TestMigrateAnUmbrellaInAManifest(t *testing.T) {
	stdout, stderr, code := execute(`apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
spec:
  chart: {spec: {chart: shop}}
  values:
    global: {storageClass: fast, redis: {password: s3cret}}
    redis:
      architecture: standalone
      master: {persistence: {size: 20Gi}}
`, "migrate", "-")
	require.Equal(t, Clean, code, stderr)
	require.NotContains(t, stderr, "Unknown to the old chart")
	require.Contains(t, stdout, "password: s3cret")
	require.Contains(t, stdout, "storageClass: fast")
	require.Contains(t, stderr, "Keep the old values below redis")
}

// The report says what clients need, with the names that the old release has.
func TestMigrateTellsWhatClientsNeed(t *testing.T) {
	const bitnami = "bitnami-redis"
	for _, tt := range []migration{
		{name: "one server", from: bitnami, values: "architecture: standalone", said: []string{
			"copy the key redis-password of the Secret old-redis", "Copy the data from old-redis-master ", "Move clients from old-redis-master to <new>-valkey-master.\n"}},
		{name: "a password in the values", from: bitnami, values: "auth: {password: p}", unsaid: "Keep the password"},
		{name: "a cache", from: "valkey-helm-0", values: "fullnameOverride: cache", said: []string{"from cache to"}, unsaid: "Copy the data"},
		{name: "a release with the chart's name", from: bitnami, values: "nameOverride: ol", said: []string{"from old-master to"}},
		{name: "Sentinel", from: bitnami, values: "sentinel: {enabled: true}", unsaid: "old-redis-master", said: []string{
			"from old-redis-node-N.old-redis-headless ", "#with-sentinel", "from old-redis:26379 to <new>-valkey-sentinel:26379"}},
		{name: "Sentinel with a Service for the master", from: "bitnami-valkey", values: "sentinel: {enabled: true, service: {createPrimary: true}}",
			want: "sentinel.masterSet: myprimary", said: []string{"Copy the data from old-valkey-primary "}, unsaid: "NOAUTH"},
		{name: "Sentinels without a password", from: bitnami, values: "{sentinel: {enabled: true}, auth: {sentinel: false}}", said: []string{"NOAUTH"}},
		{name: "the same in redis-ha", from: "redis-ha", values: "{auth: true, existingSecret: s}", said: []string{"NOAUTH", "from old-redis-ha-server-N.old-redis-ha "}},
		{name: "the TLS ports of redis-ha", from: "redis-ha", values: "{redis: {port: 0, tlsPort: 6385}, sentinel: {port: 0, tlsPort: 26385}, tls: {secretName: s}}",
			said: []string{"(the master's pod), port 6385,", "from old-redis-ha:26385 to"}},
		{name: "a Service with a port for TLS", from: "cloudpirates", values: "tls: {enabled: true, existingSecret: s}",
			said: []string{"from old-valkey, port 6380, with", "from old-valkey:6380 to <new>-valkey-master:6379"}},
		{name: "one that has it only in its pods", from: "cloudpirates-redis", values: "tls: {enabled: true, existingSecret: s}", unsaid: "6380"},
		{name: "labels", from: bitnami, values: "networkPolicy: {enabled: true, allowExternal: false}", said: []string{
			`add old-redis-client: "true" to podLabels`, `Give clients the label <new>-valkey-client: "true"`}},
		{name: "a policy that was off", from: "cloudpirates-redis", values: "networkPolicy: {allowExternal: false}", want: "networkPolicy:", unsaid: "label"},
		{name: "the same before Bitnami changed its default", values: "kind: HelmRelease\nspec:\n  chart: {spec: {chart: redis, version: 17.3.2, sourceRef: {name: bitnami}}}\n  values:\n    architecture: standalone\n    networkPolicy: {allowExternal: false}",
			want: "{spec.values.networkPolicy: null, spec.values.master: null}", said: []string{"Keep the old manifest"}},
		{name: "the port of a rule", from: bitnami, values: "networkPolicy: {allowExternal: false, extraIngress: [{ports: [{port: 6379}]}]}",
			want: "networkPolicy.extraIngress: [{ports: [{port: 6379}, {port: 6380, protocol: TCP}]}]", unsaid: "VK128"},
		{name: "the same with TLS", from: "valkey-helm-0", values: "{tls: {enabled: true, existingSecret: s}, networkPolicy: {ingress: [{ports: [{port: 6379}]}]}}",
			want: "networkPolicy.extraIngress: [{ports: [{port: 6390}, {port: 6380, protocol: TCP}]}]", unsaid: "VK128"},
		{name: "the same with TLS ports of their own", from: "redis-ha",
			values: "{redis: {tlsPort: 6385}, sentinel: {tlsPort: 26385}, tls: {secretName: s}, networkPolicy: {enabled: true, ingressRules: [{selectors: [{podSelector: {}}], ports: [{port: 6385}, {port: 26385}]}]}}",
			want:   "networkPolicy.extraIngress: [{from: [{podSelector: {}}], ports: [{port: 6390}, {port: 26390}, {port: 6380, protocol: TCP}]}]", unsaid: "VK128"},
		{name: "the same with a port for both the Service and the pods", from: "valkey-helm-0", values: "{service: {port: 7000}, networkPolicy: {ingress: [{ports: [{port: 7000}]}]}}",
			want: "networkPolicy.extraIngress: [{ports: [{port: 6379}, {port: 6380, protocol: TCP}]}]", unsaid: "VK128"},
	} {
		t.Run(tt.name, tt.run)
	}
}

// What has a counterpart is converted, without a question.
func TestMigrateConverts(t *testing.T) {
	const alerts = "metrics:\n  enabled: true\n  prometheusRule:\n    enabled: true\n    rules:\n      - "
	for _, tt := range []migration{
		{name: "global of an umbrella chart", values: "global: {storageClass: fast, redis: {password: s3cret}, imagePullSecrets: [a]}\nredis: {architecture: standalone, auth: {enabled: true}}",
			want: "{redis.auth.password: s3cret, redis.global: {defaultStorageClass: fast}, global.storageClass: fast}", unsaid: "Keep the password"},
		{name: "its registry", values: "global: {imageRegistry: r.example.org}\nredis: {architecture: standalone}", said: []string{"global.imageRegistry: copy"}},
		{name: "a dependency that is no cluster", values: "global: {storageClass: fast}\nredis: {master: {persistence: {size: 20Gi, storageClass: ignored}}}",
			want: "{redis.master.persistence: {size: 20Gi}, redis.architecture: null}"},
		{name: "Bitnami's keys among common ones", values: "{replicaCount: 3, auth: {sentinel: true}, sentinel: {enabled: true, masterSet: mymaster}, resources: {limits: {memory: 1Gi}}}",
			want: "persistenceMode:", said: []string{"values for bitnami/redis"}},
		{name: "keys that this chart has too", values: "{enabled: true, master: {replicaCount: 1}, service: {ports: {redis: 6379}}, auth: {enabled: false}}", said: []string{"values for bitnami/redis"}},
		{name: "a number whose meaning has changed", from: "bitnami-redis-13", values: "{sentinel: {enabled: true}, cluster: {slaveCount: 3}}",
			want: "replica.replicaCount: 2", said: []string{"cluster.slaveCount: add 1 if your chart is older"}},
		{name: "a key twice", from: "bitnami-redis", values: "auth: {password: a}\nauth: {password: b}", want: "auth.password: b"},
		{name: "a key that the old chart never had", from: "bitnami-redis", values: "master: {persistence: {storageClassName: fast}}", said: []string{"Unknown to the old chart: master.persistence.storageClassName"}},
		{name: "Bitnami's default limit", from: "bitnami-redis", values: "{master: {resourcesPreset: none}}",
			want: "{replica.resources.limits: {memory: 192Mi}, master.resources: null}", said: []string{"replica.resources: Bitnami's default limit"}},
		{name: "alerts", from: "bitnami-redis", values: alerts + "{alert: Down, expr: redis_up == 0, annotations: {a: '{{ \"{{ $labels.pod }}\" }} and {{`{{ $value }}`}}'}}",
			want: "metrics.prometheusRule: {enabled: true, rules: [{alert: Down, expr: redis_up == 0, annotations: {a: '{{ $labels.pod }} and {{ $value }}'}}]}"},
		{name: "alerts that need the old chart", from: "bitnami-redis", values: alerts + `{alert: Down, expr: 'up{service="{{ template "common.names.fullname" . }}"}'}`,
			code: Findings, said: []string{"metrics.prometheusRule.rules: your alert rules"}},
		{name: "rules of valkey-helm's policy", from: "valkey-helm-0", values: "networkPolicy: {ingress: [{from: [{podSelector: {}}]}]}",
			want: "networkPolicy: {allowExternal: false, extraIngress: [{from: [{podSelector: {}}]}]}"},
		{name: "rules of redis-ha's policy", from: "redis-ha", values: "networkPolicy: {enabled: true, ingressRules: [{selectors: [{podSelector: {}}]}]}",
			want: "networkPolicy: {enabled: true, allowExternal: false, extraIngress: [{from: [{podSelector: {}}], ports: [{port: 6379}, {port: 26379}, {port: 6380, protocol: TCP}]}]}"},
	} {
		t.Run(tt.name, tt.run)
	}
}
