package status

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/manifest"
	"github.com/helm-valkey/helm-valkey/plugin/ours"
)

// ReadEvents finds out why a pod doesn't start, from the last warnings about it, its claims and its StatefulSet.
func (p *Pod) ReadEvents(events []manifest.Object) {
	var own, claim manifest.Object
	newer := func(e, than manifest.Object) bool { return eventTime(e) >= eventTime(than) }
	for _, e := range events {
		switch kind, name := e.Text("involvedObject", "kind"), e.Text("involvedObject", "name"); {
		case kind == "PersistentVolumeClaim" && slices.Contains(p.claims, name) && newer(e, claim):
			claim = e
		case e.Text("involvedObject", "uid") == p.uid && newer(e, own):
			own = e
		}
	}
	switch {
	case strings.Contains(p.Message, "unbound") || strings.Contains(p.Message, "VolumeBinding"):
		p.Message = cmp.Or(claim.Text("message"), p.Message)
	case p.Message == "":
		p.Message = own.Text("message")
	}
}

// Events returns the events about objects of the release, one in each line, the oldest first.
func (r *Release) Events(events []manifest.Object) string {
	var lines []string
	for _, e := range events {
		name := e.Text("involvedObject", "name")
		if slices.ContainsFunc(r.Pods, func(p *Pod) bool { return strings.Contains(name, p.Fullname) }) {
			lines = append(lines, fmt.Sprintf("%s %s %s %s: %s\n", eventTime(e), e.Text("type"), e.Text("reason"), name, e.Text("message")))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}

// eventTime returns when an event last happened, in a form that can be compared.
func eventTime(e manifest.Object) string {
	return cmp.Or(e.Text("series", "lastObservedTime"), e.Text("lastTimestamp"), e.Text("eventTime"))
}

// Crashed returns the container whose log says why the pod doesn't run, or "".
func (p *Pod) Crashed() string {
	if p.Down != "CrashLoopBackOff" && p.Down != "Error" {
		return ""
	}
	return cmp.Or(p.container, ours.ServerContainer)
}

// ReadLog finds out why the container that Crashed returns has ended.
func (p *Pod) ReadLog(log []byte) { p.Message = cmp.Or(lastWords(string(log)), p.Message) }

// lastWords returns the last error of the entrypoint in a log, or the last lines of a server that has died.
func lastWords(log string) string {
	var lastError, lineBefore, lastLine string
	for line := range strings.Lines(log) {
		var record struct{ Level, Msg, Error string }
		switch err := json.Unmarshal([]byte(line), &record); {
		case strings.TrimSpace(line) == "":
		case err != nil:
			lineBefore, lastLine = lastLine, line
		case strings.HasPrefix(record.Msg, "the server died"):
			lastError = lineBefore + lastLine
		case record.Level == "ERROR":
			lastError = strings.TrimSuffix(record.Msg+": "+record.Error, ": ")
		}
	}
	return strings.Join(strings.Fields(cmp.Or(lastError, lastLine)), " ")
}

// causes are messages of Kubernetes about pods that don't run. In what and fix, $1 is the first group of the pattern.
var causes = []struct {
	pattern   *regexp.Regexp
	what, fix string
}{
	{regexp.MustCompile(`secret "([^"]+)" not found`), "the Secret $1 does not exist", "create it, or correct its name in the values. These exist: kubectl get secrets"},
	{regexp.MustCompile(`configmap "([^"]+)" not found`), "the ConfigMap $1 does not exist", "create it, or correct its name in the values. These exist: kubectl get configmaps"},
	{regexp.MustCompile(`non-existent secret key: (\S+)`), "a Secret lacks the key $1", "add the key, or correct its name in the values. These exist: kubectl describe secrets"},
	{regexp.MustCompile(`storageclass\S* "([^"]+)" not found`), "the StorageClass $1 does not exist", "create it. Or uninstall the release, delete its pending claims, and install it with one of these: kubectl get storageclasses"},
	{regexp.MustCompile(`(?:exceeded|failed) quota: (.*)`), "the namespace's quota forbids it: $1", "raise the quota, or change resources in the values: kubectl describe resourcequotas"},
}

func (r *Release) down(p *Pod) {
	for _, c := range causes {
		if match := c.pattern.FindStringSubmatch(p.Message); match != nil {
			r.add(p.Name, missing, c.fix, "can't start: %s", strings.ReplaceAll(c.what, "$1", match[1]))
			return
		}
	}
	runbook, fix := missing, "kubectl describe pod POD"
	switch p.Down {
	case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "CreateContainerConfigError", "CreateContainerError":
		runbook, fix = upgradeHangs, "correct the values and upgrade again. They are: helm get values RELEASE"
		if p.upgrading {
			fix = "correct the values and upgrade again, or go back: helm rollback RELEASE"
		}
	case "CrashLoopBackOff", "Error", "RunContainerError", "Failed", "Unknown":
		runbook, fix = crashes, "kubectl logs POD --tail=50 -c "+cmp.Or(p.container, ours.ServerContainer)
	case "Missing":
		fix = "kubectl describe statefulset " + p.Name[:strings.LastIndexByte(p.Name, '-')]
	}
	r.add(p.Name, runbook, fix, "doesn't run: %s", strings.TrimSuffix(p.Down+": "+p.Message, ": "))
}
