//go:build server

package server

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	monitoring "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// program is one that `go -C ci run ./images monitoring` or `./tools helm` puts into the cache.
func program(t *testing.T, name string) string {
	t.Helper()
	path := filepath.Join(release.Cache(), "bin", name)
	require.FileExists(t, path, "run: go -C ci run ./images monitoring, and ./tools helm")
	return path
}

// rendered is a template of the chart for a release that is named as those of these tests are.
func rendered(t *testing.T, template string, into any) {
	t.Helper()
	command := exec.Command(program(t, "helm4"), "template", "hv", "../../charts/valkey", "--namespace=test", "--show-only=templates/"+template,
		"--set=fullnameOverride=hv,metrics.enabled=true,metrics.prometheusRule.enabled=true,metrics.dashboard.enabled=true,backup.enabled=true,backup.archive.enabled=true,backup.s3.bucket=backups")
	var failure bytes.Buffer
	command.Stderr = &failure
	manifest, err := command.Output()
	require.NoError(t, err, failure.String())
	require.NoError(t, yaml.Unmarshal(manifest, into))
}

func alerts(t *testing.T) []monitoring.Rule {
	t.Helper()
	var rule monitoring.PrometheusRule
	rendered(t, "metrics-prometheusrule.yaml", &rule)
	require.Len(t, rule.Spec.Groups, 1)
	return rule.Spec.Groups[0].Rules
}

// rulesFile writes alerts as Prometheus reads them.
func rulesFile(t *testing.T, rules []monitoring.Rule) string {
	t.Helper()
	text, err := yaml.Marshal(map[string]any{"groups": []any{map[string]any{"name": "valkey", "rules": rules}}})
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "rules.yaml")
	require.NoError(t, os.WriteFile(file, text, 0o600))
	return file
}

// symptoms are the series of a pod that is healthy for 70 minutes and then has the fault of an alert.
var symptoms = map[string][]string{
	"ValkeyNoMaster":                  {"valkey_holding 0x70 1x70"},
	"ValkeyWritesTimedOut":            {"valkey_endpoint_hold_timeouts_total 0x70 1+1x70"},
	"ValkeyFenced":                    {"valkey_fenced 0x70 1x70"},
	"ValkeyDown":                      {"valkey_up 1x70 0x70"},
	"ValkeyGone":                      {"valkey_up 1x70 _x70"},
	"ValkeyDiskFailing":               {"valkey_aof_last_write_ok 1x70 0x70"},
	"ValkeyVolumeAlmostFull":          {"valkey_volume_used_bytes 70x70 85x70", "valkey_volume_size_bytes 100x140"},
	"ValkeyFailoversRepeat":           {"valkey_failovers_total 0x30 2x40 5x70"},
	"ValkeyFullSyncsFail":             {"valkey_failed_full_syncs_total 0x50 1x20 2+1x70"},
	"ValkeyFullSyncsRepeat":           {"valkey_full_resyncs_total 0x20 8x20 8+1x100"},
	"ValkeyReplicaLags":               {"valkey_master_lag_seconds 60x140", "valkey_master_link_up 0x70 1x70"},
	"ValkeyKilledForMemory":           {"kube_pod_container_status_restarts_total 0x30 1x40 2x70", "kube_pod_container_status_last_terminated_reason{reason='OOMKilled'} _x70 1x70"},
	"ValkeyClientsNearLimit":          {"valkey_connected_clients 80x70 95x70", "valkey_max_clients 100x140"},
	"ValkeyBackupFailed":              {"valkey_backup_last_attempt_timestamp_seconds 1x5 2x140", "valkey_backup_last_success_timestamp_seconds 1x145"},
	"ValkeyWritesUnconfirmed":         {"valkey_endpoint_unconfirmed_writes_total 0x70 1+1x70"},
	"ValkeyReplicasMissing":           {"valkey_underreplicated 0x70 1x70"},
	"ValkeyRestarted":                 {"valkey_restarts_total 0x70 1x70"},
	"ValkeyMemoryAlmostFull":          {"valkey_memory_used_bytes 80x70 95x70", "valkey_memory_max_bytes 100x140", "valkey_evicted_keys_total 7x140"},
	"ValkeyConnectionsRefused":        {"valkey_rejected_connections_total 0x70 1+1x70"},
	"ValkeyUnreplicatedWritesSaved":   {"valkey_divergences_total 0x70 1x70"},
	"ValkeyWritesLost":                {"valkey_writes_lost_timestamp_seconds -3600x70 4200x70"}, // time begins at 0 here
	"ValkeyCertificateExpires":        {"valkey_certificate_expiry_seconds 2000000x70 600000x70"},
	"ValkeyExternalMasterUnreachable": {"valkey_external_master_link_up 1x70 0x70"},
	"ValkeySlotsMissing":              {"valkey_cluster_slots_covered 16384x70 16000x70"},
	"ValkeySentinelUnready":           {"valkey_sentinel_ready 1x70 0x70"},
	"ValkeyArchiveBehind":             {"valkey_backup_archived_timestamp_seconds 0+60x70 4200x70"},
	"ValkeyBackupTooOld":              {"valkey_backup_last_success_timestamp_seconds 0x70 -200000x70"}, // time begins at 0 here
}

// Each alert fires for its fault, and not before.
func TestAlerts(t *testing.T) {
	t.Parallel()
	rules := alerts(t)
	check, err := exec.Command(program(t, "promtool"), "check", "rules", "--lint=all", "--lint-fatal", rulesFile(t, rules)).CombinedOutput()
	require.NoError(t, err, "%s", check)
	const pod = `namespace="test",pod="hv-master-0"`
	var tests []any
	for i, rule := range rules {
		require.Contains(t, symptoms, rule.Alert)
		rules[i].Annotations = nil // promtool would have them here word by word
		series := []any{map[string]string{"series": `valkey_up{namespace="other",pod="hv-master-0"}`, "values": "0x140"}}
		for _, line := range symptoms[rule.Alert] {
			name, values, _ := strings.Cut(line, " ")
			name, more, _ := strings.Cut(strings.TrimSuffix(name, "}"), "{")
			series = append(series, map[string]string{"series": name + "{" + pod + "," + more + "}", "values": values})
		}
		labels := map[string]string{"severity": rule.Labels["severity"], "namespace": "test"}
		if rule.Alert != "ValkeyGone" && !strings.Contains(rule.Expr.String(), "by (namespace)") {
			labels["pod"] = "hv-master-0"
		}
		firesAt := "90m"
		if rule.Alert == "ValkeyBackupFailed" {
			firesAt = "130m" // until then, it may still run
		}
		tests = append(tests, map[string]any{"interval": "1m", "input_series": series, "alert_rule_test": []any{
			map[string]any{"eval_time": "65m", "alertname": rule.Alert},
			map[string]any{"eval_time": firesAt, "alertname": rule.Alert, "exp_alerts": []any{map[string]any{"exp_labels": labels}}},
		}})
	}
	require.Len(t, rules, len(symptoms))
	text, err := yaml.Marshal(map[string]any{"rule_files": []string{rulesFile(t, rules)}, "evaluation_interval": "1m", "tests": tests})
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "tests.yaml")
	require.NoError(t, os.WriteFile(file, text, 0o600))
	said, err := exec.Command(program(t, "promtool"), "test", "rules", file).CombinedOutput()
	require.NoError(t, err, "%s", said)
}

// prometheus is a real one that scrapes all pods of a release every second.
type prometheus struct{ http *http.Client }

const prometheusAddress = "127.0.0.1:9090"

func startPrometheus(t *testing.T, r *release.Release) prometheus {
	t.Helper()
	var targets []any
	for _, p := range r.Pods() {
		targets = append(targets, map[string]any{
			"targets": []string{net.JoinHostPort(p.IP, release.HTTPPort)}, "labels": map[string]string{"namespace": "test", "pod": p.Name},
		})
	}
	config, err := yaml.Marshal(map[string]any{
		"global":         map[string]string{"scrape_interval": "1s", "evaluation_interval": "1s"},
		"rule_files":     []string{rulesFile(t, alerts(t))},
		"scrape_configs": []any{map[string]any{"job_name": "valkey", "static_configs": targets}},
	})
	require.NoError(t, err)
	dir := t.TempDir()
	file := filepath.Join(dir, "prometheus.yaml")
	require.NoError(t, os.WriteFile(file, config, 0o600))
	r.Program(nil, program(t, "prometheus"), "--config.file="+file, "--storage.tsdb.path="+filepath.Join(dir, "data"), "--web.listen-address="+prometheusAddress)
	return prometheus{&http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{
		DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return r.Dial(ctx, address) },
	}}}
}

func (p prometheus) get(path string, into any) error {
	response, err := p.http.Get("http://" + prometheusAddress + path)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	answer := struct {
		Error string
		Data  any
	}{Data: into}
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		return err
	}
	if answer.Error != "" {
		return errors.New(answer.Error)
	}
	return nil
}

// hasData returns nil if a query returns data.
func (p prometheus) hasData(query string) error {
	var data struct{ Result []struct{ Value [2]any } }
	if err := p.get("/api/v1/query?query="+url.QueryEscape(strings.ReplaceAll(query, "$__rate_interval", "15s")), &data); err != nil {
		return fmt.Errorf("%s: %w", query, err)
	}
	for _, sample := range data.Result {
		if sample.Value[1] != "NaN" {
			return nil
		}
	}
	return fmt.Errorf("%s: no data", query)
}

// raised returns nil if these alerts are pending or firing.
func (p prometheus) raised(names ...string) error {
	var data struct {
		Alerts []struct{ Labels map[string]string }
	}
	if err := p.get("/api/v1/alerts", &data); err != nil {
		return err
	}
	var found []string
	for _, alert := range data.Alerts {
		found = append(found, alert.Labels["alertname"])
	}
	for _, name := range names {
		if !slices.Contains(found, name) {
			return fmt.Errorf("no %s among %v", name, found)
		}
	}
	return nil
}

// TestMonitoring runs a real Prometheus. Each query of the dashboard must return data before and after a
// failover, and the failover must be visible.
func TestMonitoring(t *testing.T) {
	t.Parallel()
	r := release.New(t, release.Options{Replicas: 2, Failover: "safe", Persistence: "aof", Password: password, Configuration: "maxmemory 100mb"})
	r.OnlyTLS(certstest.New("test"))
	r.Start()
	r.WaitInSync()
	p := startPrometheus(t, r)
	said, err := r.Backup(release.RunStore(t).Beside(r))
	require.NoError(t, err, said)
	panels, annotations := queries(t)
	load := r.LoadWith(r.Clients())
	draw := func() {
		t.Helper()
		release.Eventually(t, release.Patience, "data for all panels", func() error {
			r.Replicas[0].Do("GET", "key")
			var errs []error
			for _, query := range panels {
				errs = append(errs, p.hasData(query))
			}
			return errors.Join(errs...)
		})
	}
	draw()
	require.NoError(t, p.raised())
	require.Error(t, p.hasData(annotations[0]), "there was no failover")
	old := r.Leader()
	r.Isolate(release.Drop, old)
	release.Eventually(t, release.Patience, "alerts on a master that was cut off", func() error { return p.raised("ValkeyFenced", "ValkeyReplicasMissing") })
	draw()
	release.Eventually(t, release.Patience, "an annotation of the failover", func() error { return p.hasData(annotations[0]) })
	for _, pod := range r.Pods() {
		r.Isolate(release.Drop, pod)
	}
	release.Eventually(t, release.Patience, "alerts on a lack of a master", func() error { return p.raised("ValkeyNoMaster", "ValkeyWritesTimedOut") })
	r.Heal()
	draw()
	load.Stop()
	for _, pod := range r.Pods() {
		pod.Kill()
	}
	release.Eventually(t, release.Patience, "an alert on the end of all pods", func() error { return p.raised("ValkeyGone") })
}

// queries returns those of the dashboard.
func queries(t *testing.T) (panels, annotations []string) {
	t.Helper()
	var file struct{ Data map[string]string }
	rendered(t, "metrics-dashboard.yaml", &file)
	for _, content := range file.Data {
		var dashboard struct {
			Panels      []struct{ Targets []struct{ Expr string } }
			Annotations struct{ List []struct{ Expr string } }
		}
		require.NoError(t, json.Unmarshal([]byte(content), &dashboard))
		for _, panel := range dashboard.Panels {
			for _, target := range panel.Targets {
				panels = append(panels, target.Expr)
			}
		}
		for _, annotation := range dashboard.Annotations.List {
			annotations = append(annotations, annotation.Expr)
		}
	}
	require.NotEmpty(t, panels)
	require.NotEmpty(t, annotations)
	return panels, annotations
}

// Slow commands are counted, also beyond what the slow log keeps, and after it was emptied.
func TestSlowCommands(t *testing.T) {
	t.Parallel()
	p := release.Run(t, release.Options{Standalone: true, Configuration: "slowlog-max-len 1"}).Master
	count := func() int {
		n, err := strconv.Atoi(p.Metric("valkey_slow_commands_total"))
		require.NoError(t, err)
		return n
	}
	// With this limit, every command is slow.
	p.Do("CONFIG", "SET", "slowlog-log-slower-than", "0")
	for range 20 {
		p.Do("GET", "key")
	}
	p.Do("CONFIG", "SET", "slowlog-log-slower-than", "-1")
	release.Eventually(t, release.Patience, "20 slow commands", func() error {
		if n := count(); n < 20 {
			return fmt.Errorf("there are %d", n)
		}
		return nil
	})
	p.Do("SLOWLOG", "RESET")
	p.Do("SET", "key", "value")
	release.Eventually(t, release.Patience, "newer metrics", func() error {
		if scrape(t, p)["valkey_db_keys"] == nil {
			return errors.New("they have no key")
		}
		return nil
	})
	require.GreaterOrEqual(t, count(), 20)
}

// expected are the metrics in the dashboards of redis_exporter's repository, and in the alerts that people
// have for it (awesome-prometheus-alerts).
var expected = []string{
	"redis_blocked_clients", "redis_commands_duration_seconds_total", "redis_commands_total", "redis_connected_clients", "redis_connected_slaves",
	"redis_db_keys", "redis_db_keys_expiring", "redis_evicted_keys_total", "redis_expired_keys_total", "redis_instance_info",
	"redis_keyspace_hits_total", "redis_keyspace_misses_total", "redis_memory_max_bytes", "redis_memory_used_bytes", "redis_memory_used_rss_bytes",
	"redis_net_input_bytes_total", "redis_net_output_bytes_total", "redis_rdb_last_save_timestamp_seconds", "redis_rejected_connections_total",
	"redis_total_system_memory_bytes", "redis_up", "redis_uptime_in_seconds",
}

// redis_exporter serves the same metrics of the same servers, with the same types and labels.
func TestNamesOfRedisExporter(t *testing.T) {
	t.Parallel()
	r := release.Run(t, release.Options{Replicas: 1, Persistence: "aof", Env: map[string]string{"EXPORTER_NAMES": "true"}})
	r.Fill("key", 10, 10)
	for _, p := range r.Pods() {
		theirs := exporter(t, p)
		release.Eventually(t, release.Patience, "the same metrics", func() error {
			ours := scrape(t, p)
			var errs []error
			for _, name := range expected {
				if ours[name] == nil {
					errs = append(errs, fmt.Errorf("%s of %s is missing", name, p.Name))
				}
			}
			for name, family := range ours {
				if here, there := shape(family), shape(theirs[name]); strings.HasPrefix(name, "redis_") && !slices.Equal(here, there) {
					errs = append(errs, fmt.Errorf("%s of %s is %v, and there %v", name, p.Name, here, there))
				}
			}
			return errors.Join(errs...)
		})
	}
}

// shape is the type of a metric, and the labels of its samples. The statistics of commands change with each look.
func shape(family *dto.MetricFamily) []string {
	var all []string
	for _, metric := range family.GetMetric() {
		labels := []string{family.GetType().String()}
		for _, label := range metric.GetLabel() {
			switch {
			case label.GetName() == "cmd":
				labels = append(labels, "cmd")
			case label.GetValue() != "": // Prometheus drops those that are empty
				labels = append(labels, label.GetName()+"="+label.GetValue())
			}
		}
		slices.Sort(labels)
		all = append(all, strings.Join(labels, " "))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// exporter scrapes a pod's server with redis_exporter.
func exporter(t *testing.T, p *release.Pod) map[string]*dto.MetricFamily {
	t.Helper()
	address := net.JoinHostPort(p.IP, "9123")
	command := exec.Command(program(t, "prometheus-redis-exporter"), "--redis.addr=redis://"+p.Address(),
		"--include-system-metrics", "--include-metrics-for-empty-databases=false", "--web.listen-address="+address)
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(t, command.Start())
	defer func() {
		_ = command.Process.Kill()
		_ = command.Wait()
	}()
	var families map[string]*dto.MetricFamily
	release.Eventually(t, release.Patience, "metrics of redis_exporter", func() error {
		response, err := http.Get("http://" + address + "/metrics")
		if err != nil {
			return err
		}
		defer response.Body.Close()
		parser := expfmt.NewTextParser(model.LegacyValidation)
		families, err = parser.TextToMetricFamilies(response.Body)
		return err
	})
	return families
}
