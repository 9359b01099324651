package status

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

var podName = regexp.MustCompile(`^(.+)-(master|replica|sentinel|shard-\d+)-\d+$`)

// ByName is Pods for a caller that can't ask Kubernetes. It completes and sorts pods of one copy of the chart by their names. The
// first must have one. Others may only have an address: those are replicas that were added by scaling.
func ByName(pods []*Pod) []*Pod {
	fullname := podName.ReplaceAllString(pods[0].Name, "$1")
	grows := slices.ContainsFunc(pods, func(p *Pod) bool { return p.Name == fullname+"-master-0" })
	for _, p := range pods {
		p.Fullname, p.Group, p.byName = fullname, fullname, true
		switch set := podName.ReplaceAllString(p.Name, "$2"); set {
		case p.Name:
			p.Component = ours.Replica
		case ours.Master, ours.Replica, ours.Sentinel:
			p.Component = set
		default:
			if p.Component = ours.Cluster; set != "shard-0" || !grows {
				p.Group += "-" + set
			}
		}
	}
	slices.SortFunc(pods, func(a, b *Pod) int { return cmp.Or(a.compare(b), len(a.Name)-len(b.Name), cmp.Compare(a.Name, b.Name)) })
	return pods
}
