package lint

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// untagged matches images without a tag, or with the tag latest.
var untagged = regexp.MustCompile(`(^|/)[^/:]+(:latest)?$`)

func latestTags(s *settings) {
	for _, image := range []string{"entrypoint.image", "image"} {
		if s.text(image+".tag") == "latest" && !s.has(image+".digest") {
			s.says(image+".tag", "latest is not a fixed tag, so pods may run different versions")
		}
	}
	for _, role := range s.roles {
		for _, key := range []string{"initContainers", "sidecars"} {
			for i, container := range s.items(role + "." + key) {
				image, _ := container["image"].(string)
				if image != "" && !strings.Contains(image, "@") && untagged.MatchString(image) {
					s.says(fmt.Sprintf("%s.%s[%d].image", role, key, i), "the image %q has no fixed tag, so pods may run different versions", image)
				}
			}
		}
	}
}

// ofStartScripts lists variables that start scripts of images turn into the server's configuration.
var ofStartScripts = []string{
	"ALLOW_EMPTY_PASSWORD",
	"REDIS_AOF_ENABLED", "REDIS_ARGS", "REDIS_DISABLE_COMMANDS", "REDIS_EXTRA_FLAGS", "REDIS_MASTER_HOST", "REDIS_MAXMEMORY",
	"REDIS_MAXMEMORY_POLICY", "REDIS_PASSWORD", "REDIS_PASSWORD_FILE", "REDIS_PORT_NUMBER", "REDIS_REPLICATION_MODE",
	"VALKEY_AOF_ENABLED", "VALKEY_DISABLE_COMMANDS", "VALKEY_EXTRA_FLAGS", "VALKEY_PASSWORD", "VALKEY_PASSWORD_FILE",
	"VALKEY_PORT_NUMBER", "VALKEY_PRIMARY_HOST", "VALKEY_REPLICATION_MODE",
}

func startScriptVariables(s *settings) {
	for _, role := range s.roles {
		for i, variable := range s.items(role + ".extraEnvVars") {
			if name, _ := variable["name"].(string); slices.Contains(ofStartScripts, name) {
				s.says(fmt.Sprintf("%s.extraEnvVars[%d].name", role, i), "%s is for an image's start script, which does not run here", name)
			}
		}
	}
}

func unusedPersistence(s *settings) {
	for _, role := range s.roles {
		persistence := role + ".persistence."
		unused, state := []string{"annotations", "dataSource", "labels", "selector", "size", "storageClass"}, "false"
		if s.has(persistence + "enabled") {
			unused, state = []string{"medium"}, "true"
		}
		for _, key := range unused {
			usual := s.at("persistence." + key)
			if role == "sentinel" && key == "size" {
				usual = "64Mi"
			}
			if s.has(persistence+key) && !reflect.DeepEqual(s.at(persistence+key), usual) {
				s.says(persistence+key, "no effect while %senabled is %s", persistence, state)
			}
		}
	}
}

func otherArchitectures(s *settings) {
	architecture := s.text("architecture")
	for _, role := range []string{"master", "replica", "cluster"} {
		written, _ := s.given[role].(map[string]any)
		known := slices.ContainsFunc(slices.Collect(maps.Keys(written)), func(key string) bool {
			return s.chart.Defaults.At(values.Path{role, key}) != nil || s.chart.Defaults.At(values.Path{key}) != nil
		})
		if known && (role == "cluster") != (architecture == "cluster") && !s.has("cluster.grow") {
			s.says(role, "not used with architecture %s", architecture)
		}
	}
}

func budgetsWithTwoNumbers(s *settings) {
	for _, role := range s.roles {
		budget := role + ".pdb."
		most := s.text(budget + "maxUnavailable")
		if s.has(budget+"create") && s.text(budget+"minAvailable") != "" && most != "" && most != "1" {
			s.says(budget+"maxUnavailable", "not used, because %sminAvailable says how many pods stay", budget)
		}
	}
}

// anyValue lists labels of pods whose values depend on the release or on the pod: any may match.
var anyValue = []string{
	"app.kubernetes.io/instance", "app.kubernetes.io/managed-by", "app.kubernetes.io/version", "apps.kubernetes.io/pod-index",
	"controller-revision-hash", "helm-valkey.github.io/architecture", "helm-valkey.github.io/fullname", "helm-valkey.github.io/shard", "helm-valkey.github.io/write-endpoint", "helm.sh/chart", "statefulset.kubernetes.io/pod-name",
}

func emptyConstraints(s *settings) {
	for _, role := range s.roles {
		for i, constraint := range s.items(role + ".topologySpreadConstraints") {
			selector, _ := constraint["labelSelector"].(map[string]any)
			match, _ := selector["matchLabels"].(map[string]any)
			for _, key := range slices.Sorted(maps.Keys(match)) {
				if value := values.Text(match[key]); !s.podsHave(role, key, value) {
					path := values.Path{role, "topologySpreadConstraints", strconv.Itoa(i), "labelSelector", "matchLabels", key}
					s.says(path.String(), "no pod of this release has the label %q", key+": "+value)
				}
			}
		}
	}
}

// podsHave reports whether pods of the release may have a label. The role says whose podLabels count.
func (s *settings) podsHave(role, key, value string) bool {
	switch {
	case slices.Contains(anyValue, key):
		return true
	case key == "app.kubernetes.io/name":
		return value == cmp.Or(s.text("nameOverride"), s.chart.Metadata.Name)
	case key == "app.kubernetes.io/component":
		return slices.Contains(allRoles, value)
	}
	for _, path := range []string{role + ".podLabels", "commonLabels"} {
		labels, _ := s.at(path).(map[string]any)
		if label, ok := labels[key]; ok {
			return values.Text(label) == value
		}
	}
	return false
}

// stoppingCommand matches commands that stop the server or move mastership.
var stoppingCommand = regexp.MustCompile(`(?i)-cli\b.*\b(shutdown|failover|replicaof|slaveof)\b`)

func stoppingHooks(s *settings) {
	for _, role := range s.roles {
		hook := role + ".lifecycleHooks.preStop"
		if stoppingCommand.MatchString(s.text(hook)) {
			s.says(hook, "it stops the server, or moves mastership, before the entrypoint does")
		}
	}
}
