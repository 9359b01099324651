package status

import (
	"fmt"
	"slices"

	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// PromptPod returns the pod with a server that has this name. Without a name it returns the master with the latest term.
func (r *Release) PromptPod(name string) (*Pod, error) {
	if name != "" {
		i := slices.IndexFunc(r.Pods, func(p *Pod) bool { return p.Name == name && p.Component != ours.Sentinel })
		if i < 0 {
			return nil, fmt.Errorf("release %s has no pod %s with a server. To run a command, put -- before it", r.Name, name)
		}
		return r.Pods[i], nil
	}
	var master *Pod
	for _, p := range r.Pods {
		if p.Fullname != r.Pods[0].Fullname {
			return nil, fmt.Errorf("release %s has several copies of the chart: name a pod", r.Name)
		}
		if s := p.Server; s != nil && s.Leader == p.Name && s.State != "fenced" && (master == nil || s.Term > master.Server.Term) {
			master = p
		}
	}
	if master == nil {
		return nil, fmt.Errorf("no master of release %s answers. Name a pod, or see why: helm -n %s valkey status %[1]s", r.Name, r.Namespace)
	}
	return master, nil
}
