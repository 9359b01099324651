package lint

import (
	"embed"
	"slices"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
)

// Rules on the syntax of values files, and on the types of values. Their documentation is in rules/.
var (
	unknownKey       = finding.Rule{ID: "VK001", Severity: finding.Error}
	missingKey       = finding.Rule{ID: "VK002", Severity: finding.Error}
	wrongType        = finding.Rule{ID: "VK003", Severity: finding.Error}
	notAllowed       = finding.Rule{ID: "VK004", Severity: finding.Error}
	outOfRange       = finding.Rule{ID: "VK005", Severity: finding.Error}
	wrongForm        = finding.Rule{ID: "VK006", Severity: finding.Error}
	combined         = finding.Rule{ID: "VK007", Severity: finding.Error}
	syntax           = finding.Rule{ID: "VK010", Severity: finding.Error}
	severalDocuments = finding.Rule{ID: "VK011", Severity: finding.Error}
	duplicateKey     = finding.Rule{ID: "VK012", Severity: finding.Warning}
	topLevel         = finding.Rule{ID: "VK013", Severity: finding.Error}
	duplicateAuth    = finding.Rule{ID: "VK014", Severity: finding.Error}
	readAs           = finding.Rule{ID: "VK015", Severity: finding.Warning}
	octal            = finding.Rule{ID: "VK016", Severity: finding.Warning}
	keyReadAs        = finding.Rule{ID: "VK017", Severity: finding.Warning}
	otherChart       = finding.Rule{ID: "VK018", Severity: finding.Error}
	nullDefault      = finding.Rule{ID: "VK019", Severity: finding.Warning}
	wrongQuotes      = finding.Rule{ID: "VK020", Severity: finding.Warning}
	signOfYAML       = finding.Rule{ID: "VK021", Severity: finding.Warning}
	mergeOverwrites  = finding.Rule{ID: "VK022", Severity: finding.Warning}
	suppression      = finding.Rule{ID: "VK023", Severity: finding.Warning}
	notAnObject      = finding.Rule{ID: "VK027", Severity: finding.Error}
	brokenTemplate   = finding.Rule{ID: "VK028", Severity: finding.Error}
)

var formRules = []finding.Rule{
	unknownKey, missingKey, wrongType, notAllowed, outOfRange, wrongForm, combined,
	syntax, severalDocuments, duplicateKey, topLevel, duplicateAuth, readAs, octal, keyReadAs,
	nullDefault, wrongQuotes, signOfYAML, mergeOverwrites, suppression, notAnObject, brokenTemplate, otherChart,
}

// warnings are rules on values that the chart accepts. Only the plugin checks them.
var warnings = []valueRule{
	warning("VK110", latestTags, "name a release (9.1), or a digest"),
	warning("VK113", dataWithoutCopy, "keep a volume with the mode aof or rdb, or have a replica; for a mere cache this is all right"),
	warning("VK118", unusedServiceFields, "set the type to NodePort or LoadBalancer, or take the field out"),
	warning("VK123", missingSpareReplica, "have one replica more than has to confirm writes"),
	warning("VK128", closedPorts, "add containerPorts.proxy to the ports, if these clients may write; or both containerPorts.valkey and containerPorts.sentinel, if they ask Sentinels; with TLS valkeyTls and sentinelTls"),
	warning("VK129", singleSentinels, "set sentinel.replicaCount to 3"),
	warning("VK136", missingRoomBesideData, "raise the limit, or lower maxmemory to three quarters of it, with room for the buffers that the configuration allows"),
	warning("VK138", policiesWithoutMaxmemory, "set resources.limits.memory, or add a line: maxmemory"),
	warning("VK145", startScriptVariables, "use the chart's values (auth, persistenceMode, commonConfiguration), and take the variable out"),
	warning("VK147", smallVolumes, "have two to three times maxmemory"),
	warning("VK150", unusedPersistence, "change this role's persistence.enabled, or remove the value"),
	warning("VK151", budgetsWithTwoNumbers, "keep one of pdb.minAvailable and pdb.maxUnavailable"),
	warning("VK153", longScrapes, "set scrapeTimeout to the interval at most, or leave it empty"),
	warning("VK154", replicasSmallerThanTheMaster, "give both roles the same memory limit and the same maxmemory"),
	warning("VK156", unreadableMetrics, "name Prometheus' namespace in networkPolicy.metrics.ingressNSMatchLabels"),
	warning("VK157", emptyConstraints, "leave labelSelector out, which selects the release's pods"),
	warning("VK158", stoppingHooks, "take the hook out; the entrypoint hands mastership over and saves the data by itself"),
	warning("VK160", earlySentinels, "promote the release, then take externalMaster out"),
	warning("VK174", plaintextBesideTLS, "set tls.plaintext to false as soon as all clients use TLS"),
	warning("VK175", unusedCertificates, "switch tls.enabled on, or take the certificate out"),
	warning("VK176", certificatesForAddresses, "set sentinel.announceHostnames to true"),
	warning("VK177", incompleteCertificates, "add the key to the Secret, or correct its name in tls.certFilename, tls.certKeyFilename or tls.certCAFilename"),
	warning("VK179", certificateUsersOfServers, "use a later release; or let clients that don't use the write Service log in with a password"),
	warning("VK186", otherArchitectures, "with architecture cluster, write them at the top level or below cluster; otherwise, below master and replica"),
	warning("VK196", shutOutClients, "let their addresses in with networkPolicy.extraIngress"),
	warning("VK197", hibernationWithoutVolumes, "stop the release only if its data may go"),
	warning("VK198", usersBeyondTheirKeys, "remove the command; in rules, add the word confined after the category"),
	warning("VK199", generatedWithArgoCD, "name a Secret of your own in auth.existingSecret or tls.existingSecret"),
}

func warning(id string, check func(*settings), fix string) valueRule {
	return valueRule{finding.Rule{ID: id, Severity: finding.Warning}, fix, check}
}

//go:embed rules
var documentation embed.FS

// allRules returns the rules on syntax and types, the warnings, and the chart's own rules, in this
// order. Only the last have their documentation: reading that of the others would slow down checks.
func (c *Chart) allRules() []finding.Rule {
	all := slices.Clone(formRules)
	for _, r := range slices.Concat(warnings, c.rules) {
		all = append(all, r.Rule)
	}
	return all
}

// Rules returns all rules that Check applies, with their documentation.
func (c *Chart) Rules() []finding.Rule {
	all := c.allRules()
	for i, r := range all[:len(all)-len(c.rules)] {
		all[i] = r.Documented(documentation)
	}
	return all
}
