package lint

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"
)

// outside lists the fields that only Services for clients outside the cluster have.
var outside = []string{
	"externalTrafficPolicy", "loadBalancerClass", "loadBalancerIP", "loadBalancerSourceRanges", "nodePorts.sentinel", "nodePorts.valkey",
}

func unusedServiceFields(s *settings) {
	kind := func(role string) string { return cmp.Or(s.text(role+".service.type"), "ClusterIP") }
	for _, field := range outside {
		uses := func(role string) bool {
			return kind(role) == "LoadBalancer" || kind(role) == "NodePort" && !strings.HasPrefix(field, "loadBalancer")
		}
		for _, role := range allRoles {
			path := role + ".service." + field
			elsewhere := slices.ContainsFunc(s.roles, uses) && reflect.DeepEqual(s.at(path), s.at("service."+field))
			if s.has(path) && !uses(role) && !elsewhere {
				s.says(path, "not used by a Service of type %s", kind(role))
			}
		}
	}
}

func closedPorts(s *settings) {
	if !s.has("networkPolicy.enabled") || s.has("networkPolicy.allowExternal") {
		return
	}
	server := cmp.Or(s.number("containerPorts.valkey"), 6379)
	proxy := cmp.Or(s.number("containerPorts.proxy"), 6380)
	sentinel := cmp.Or(s.number("containerPorts.sentinel"), 26379)
	plain, suffix := 0.0, ""
	if s.ask("valkey.tlsOnly") != "" {
		plain, suffix = server, "-tls"
		server, sentinel = cmp.Or(s.number("containerPorts.valkeyTls"), 6390), cmp.Or(s.number("containerPorts.sentinelTls"), 26390)
	}
	for i, rule := range s.items("networkPolicy.extraIngress") {
		ports := items(rule["ports"])
		reads, writes := opens(ports, "valkey"+suffix, server), opens(ports, "proxy", proxy)
		asks := s.hasSentinels() && opens(ports, "sentinel"+suffix, sentinel)
		path := fmt.Sprintf("networkPolicy.extraIngress[%d].ports", i)
		switch {
		case plain > 0 && !reads && opens(ports, "valkey", plain):
			s.says(path, "they have port %v, which is closed with TLS, and not %v", plain, server)
		case !s.proxy:
		case asks && !reads:
			s.says(path, "they have port %v, where Sentinels tell which pod is master, and not %v, at which that pod is reached", sentinel, server)
		case reads && !writes && !asks:
			nor := ""
			if s.hasSentinels() {
				nor = fmt.Sprintf(", nor %v, where Sentinels tell which pod is master", sentinel)
			}
			s.says(path, "they have port %v, for reading, and not %v, to which the write endpoint leads%s", server, proxy, nor)
		}
	}
}

// opens reports whether ports of a NetworkPolicy include a container's port, by its name or number.
func opens(ports []map[string]any, name string, number float64) bool {
	return slices.ContainsFunc(ports, func(p map[string]any) bool {
		first, last := numberOf(p["port"]), numberOf(p["endPort"])
		return p["port"] == nil || p["port"] == name || first <= number && number <= max(first, last)
	})
}

func longScrapes(s *settings) {
	const general = "metrics.serviceMonitor." // a PodMonitor has these settings, too
	for _, monitor := range []string{general, "metrics.podMonitor."} {
		path := monitor + "scrapeTimeout"
		if !s.has(path) {
			path = general + "scrapeTimeout"
		}
		interval, timeout := cmp.Or(s.text(monitor+"interval"), s.text(general+"interval")), s.text(path)
		every, errEvery := time.ParseDuration(interval)
		longest, errLongest := time.ParseDuration(timeout)
		if s.has("metrics.enabled") && s.has(monitor+"enabled") && errEvery == nil && errLongest == nil && longest > every {
			s.says(path, "%s is longer than the interval, %s, and Prometheus takes no such monitor", timeout, interval)
			return
		}
	}
}

func unreadableMetrics(s *settings) {
	const policy = "networkPolicy.metrics."
	anybody := s.at(policy+"allowExternal") != false || s.has(policy+"ingressNSMatchLabels") || s.has(policy+"ingressNSPodMatchLabels") || s.has("networkPolicy.extraIngress")
	if anybody || !s.has("metrics.enabled") || !s.has("networkPolicy.enabled") {
		return
	}
	s.says(policy+"allowExternal", "with metrics.enabled, and no namespace or pod named that may read them, Prometheus cannot")
}

func shutOutClients(s *settings) {
	if !s.has("networkPolicy.enabled") || s.has("networkPolicy.allowExternal") || s.has("networkPolicy.extraIngress") {
		return
	}
	const why = "clients outside the cluster can't connect, because networkPolicy.allowExternal is false"
	for _, role := range s.roles {
		if kind := s.text(role + ".service.type"); kind == "NodePort" || kind == "LoadBalancer" {
			s.says(role+".service.type", why)
		}
	}
	if s.has("externalAccess.domain") {
		s.says("externalAccess.domain", why)
	}
}
