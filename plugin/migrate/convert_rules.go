package migrate

import (
	"encoding/json"
	"regexp"
)

var (
	// quotedAction is how a template of Prometheus is hidden from Helm: {{ "{{ $value }}" }}. It matches in JSON.
	quotedAction = regexp.MustCompile("\\{\\{-? *(?:\\\\\"(.*?)\\\\\"|`(.*?)`) *-?\\}\\}")
	helmAction   = regexp.MustCompile(`\{\{[^}]*(\.(Release|Values|Chart)\b|\b(include|template) )`)
)

// alerts converts Prometheus' rules. The old chart rendered them as a template, and this one doesn't.
func alerts(in input) result {
	text, err := json.Marshal(in.value)
	var rules any
	if err != nil || helmAction.Match(text) || json.Unmarshal(quotedAction.ReplaceAll(text, []byte("$1$2")), &rules) != nil {
		return result{absent: "they use Helm's templates. Write them out in metrics.prometheusRule.rules"}
	}
	r := result{same: !quotedAction.Match(text), todo: "check that these rules select the new release's metrics"}
	if !r.same {
		r.value = cloned(rules)
	}
	return r
}

// policyRules converts rules of a NetworkPolicy, which also close it for everything else. The table names the
// switch for that. Rules of redis-ha have selectors in place of from and to.
func policyRules(in input) result {
	if templateUseOf(in.value) != noTemplate {
		return result{absent: "they use Helm's templates. Write them out in " + dotted(in.to[0])}
	}
	r := result{same: true, also: []setting{{[]string{"networkPolicy", in.word}, false}}}
	peers := "from"
	if in.word == "allowExternalEgress" {
		peers = "to"
	}
	rules := cloned(in.value)
	for _, rule := range mappings(rules) {
		if rule["selectors"] == nil {
			continue
		}
		rule[peers] = rule["selectors"]
		delete(rule, "selectors")
		if rule["ports"] == nil && peers == "from" {
			old := options(in.given)
			rule["ports"] = []any{map[string]any{"port": old.count("redis.port", 6379)}, map[string]any{"port": old.count("sentinel.port", 26379)}}
		}
		r.same, r.value = false, rules
	}
	return r
}
